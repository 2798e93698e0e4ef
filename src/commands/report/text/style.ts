/** Layout options for human-readable text. */
export interface Style {
  /** Whether to use terminal colours. */
  readonly color: boolean;
  /** The width in columns. A longer value is truncated if it is shown in full elsewhere. */
  readonly width: number;
  /** Whether to show every variable in every state of a trace. Default: the first state, then what each step
   *  changes. */
  readonly full?: boolean;
  /** Show only the essentials. */
  readonly brief?: boolean;
  /** Also show the engines, each check in a row of its own, and every counterexample to induction. */
  readonly verbose?: boolean;
  /** The client prints the next command after the text, which therefore leaves it out. */
  readonly hasNextCommand?: boolean;
  /** Use only ASCII for marks. */
  readonly ascii?: boolean;
}
