/** How text is laid out for people. */
export interface Style {
  /** With the colours of a terminal. */
  readonly color: boolean;
  /** Columns; longer values are cut where the rest is said elsewhere. */
  readonly width: number;
  /** Every variable in every state of a trace. Default: the first state, then what each step changes. */
  readonly full?: boolean;
}
