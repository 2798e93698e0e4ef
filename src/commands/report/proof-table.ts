import type { Induction } from "../answer/answer.ts";
import { type Obligation, unfinished } from "../../proofs/induction/obligation.ts";

/** The obligations of an induction by lemma and action. */
export interface ProofTable<Cell> {
  /** "Init", then the actions. */
  readonly columns: readonly string[];
  /** A cell is empty if its obligation was not reached. It has several obligations under k-induction, or if lemmas
   *  share a name. */
  readonly rows: readonly { readonly lemma: string; readonly cells: readonly (readonly Cell[])[] }[];
  /** The obligations outside the table, such as the safety properties. */
  readonly others: readonly Cell[];
}

/** Arranges the obligations in a table, with a row for each lemma and a column for each action. Rows and columns keep
 *  the order in which they first occur. */
export function proofTable({ obligations }: Induction): ProofTable<Obligation> {
  const listed = obligations.filter(({ reason }) => reason !== unfinished);
  const inTable = listed.filter((obligation) => !isOutsideTable(obligation));
  const actions = [...new Set([null, ...inTable.map(actionOf)])];
  const rows = [...Map.groupBy(inTable, ({ conjunct }) => conjunct.name)].map(([lemma, ofLemma]) => {
    const cells = Map.groupBy(ofLemma, actionOf);
    return { lemma, cells: actions.map((action) => cells.get(action) ?? []) };
  });
  return { columns: actions.map((action) => action ?? "Init"), rows, others: listed.filter(isOutsideTable) };
}

/** Whether an obligation is about something other than a lemma under Init or an action. */
function isOutsideTable({ kind, isPlaceholder, conjunct }: Obligation): boolean {
  return kind === "safety" || isPlaceholder === true || conjunct.name.endsWith(" can be evaluated");
}

/** Returns the action of an obligation's column; null for Init. */
function actionOf({ kind, action }: Obligation): string | null {
  return kind === "initiation" ? null : (action ?? "Next");
}
