import type { Induction } from "../../answer/answer.ts";
import { type Obligation, unfinished } from "../../certificate/induction/obligation.ts";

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

/** Arranges the obligations, in their order. */
export function proofTable({ obligations }: Induction): ProofTable<Obligation> {
  const listed = obligations.filter((o) => o.reason !== unfinished);
  const isOther = (o: Obligation): boolean =>
    o.kind === "safety" || o.isPlaceholder === true || o.conjunct.name.endsWith(" can be evaluated");
  const inTable = listed.filter((o) => !isOther(o));
  const actionOf = (o: Obligation): string | null => (o.kind === "initiation" ? null : (o.action ?? "Next"));
  const actions = [...new Set([null, ...inTable.map(actionOf)])];
  const rows = [...new Set(inTable.map((o) => o.conjunct.name))].map((lemma) => {
    const ofLemma = inTable.filter((o) => o.conjunct.name === lemma);
    return { lemma, cells: actions.map((action) => ofLemma.filter((o) => actionOf(o) === action)) };
  });
  return { columns: actions.map((action) => action ?? "Init"), rows, others: listed.filter(isOther) };
}
