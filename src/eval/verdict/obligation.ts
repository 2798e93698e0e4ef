// Obligations: the list of everything that a run must check, each with its result. A run succeeds only if none is
// unmet.
/** One thing that a model or a command line asks to check. Plain data: it crosses threads and machines. `kind` and `name`
 *  identify it; a PROPERTY with conjuncts of several kinds has one obligation for each kind. */
export interface Obligation {
  readonly kind: ObligationKind;
  readonly name: string;
  /** False if the configuration has it but the command does not check it, such as deadlock in `induct`. */
  readonly required: boolean;
  readonly result: ObligationResult;
}

/** A "property" is an action property, or a predicate on initial states. "inductive" is the candidate invariant of
 *  `induct`. */
export type ObligationKind =
  | "assumption"
  | "invariant"
  | "property"
  | "temporal"
  | "deadlock"
  | "postcondition"
  | "possible"
  | "periodic"
  | "inductive";

/** "holds" is bounded by `depth`, and "proved" is not. `within` lists what qualifies the claim, such as "CONSTRAINT
 *  Bound", "VIEW Small" or "the visited states". */
export type ObligationResult =
  | { readonly status: "violated" }
  | { readonly status: "proved"; readonly within: readonly string[] }
  | { readonly status: "holds"; readonly depth: number; readonly within: readonly string[] }
  | { readonly status: "unchecked"; readonly reason: string };

/** Merges lists by obligation, in order of first appearance. A violation always wins. Otherwise "strongest" is for answers
 *  to the same question (engines), and "weakest" for parts that must all hold (jobs, the models of a sweep).
 *  Precondition of "weakest": every part lists all obligations that it is responsible for, even without an answer. */
export function mergeObligations(
  lists: readonly (readonly Obligation[])[],
  keep: "strongest" | "weakest",
): readonly Obligation[] {
  const merged = new Map<string, Obligation>();
  for (const next of lists.flat()) {
    const key = `${next.kind} ${next.name}`;
    const known = merged.get(key) ?? next;
    const result = mergeResults(known.result, next.result, keep);
    merged.set(key, { ...known, required: known.required || next.required, result });
  }
  return [...merged.values()];
}

function mergeResults(a: ObligationResult, b: ObligationResult, keep: "strongest" | "weakest"): ObligationResult {
  if (a.status === "violated") return a;
  if (b.status === "violated") return b;
  if (keep === "strongest") return depthOf(b) > depthOf(a) ? b : a;
  if (a.status === "unchecked") return a;
  if (b.status === "unchecked") return b;
  return { ...(depthOf(b) < depthOf(a) ? b : a), within: [...new Set([...a.within, ...b.within])] };
}

/** Returns the depth up to which the obligation is known to hold; -1 if there is none. */
function depthOf(result: ObligationResult): number {
  if (result.status === "proved") return Infinity;
  return result.status === "holds" ? result.depth : -1;
}

/** Returns the required obligations that are violated or unchecked, which prevent exit code 0. */
export function unmet(obligations: readonly Obligation[] = []): readonly Obligation[] {
  return obligations.filter(({ required, result }) => required && depthOf(result) < 0);
}

/** Marks all obligations as unchecked, for this reason. */
export function allUnchecked(obligations: readonly Obligation[], reason: string): readonly Obligation[] {
  return obligations.map((obligation) => ({ ...obligation, result: { status: "unchecked", reason } }));
}
