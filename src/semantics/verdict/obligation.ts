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
  /** The property is only about the initial states, whatever depth its result has. */
  readonly isInitial?: true;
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

export interface ObligationId {
  readonly kind: ObligationKind | "evaluation";
  readonly name: string;
}

/** Init and Next can be evaluated, and no Assert fails. Every success requires it, so no answer lists it. */
export const evaluation: ObligationId = { kind: "evaluation", name: "no evaluation error" };

export const isSame = (a: ObligationId, b: ObligationId): boolean => a.kind === b.kind && a.name === b.name;

const keyOf = ({ kind, name }: ObligationId): string => `${kind} ${name}`;

export const distinctIds = (ids: readonly ObligationId[]): readonly ObligationId[] => [
  ...new Map(ids.map(({ kind, name }) => [keyOf({ kind, name }), { kind, name }])).values(),
];

/** Whether the obligation is about every behaviour, so that it holds up to a depth. The others are true or false. */
export const isAboutBehaviours = ({ kind }: ObligationId): boolean =>
  kind !== "assumption" && kind !== "postcondition" && kind !== "possible";

export const isSafety = (id: ObligationId): boolean => isAboutBehaviours(id) && id.kind !== "temporal";

/** Returns each obligation once, in order of first appearance. Of several entries, the first unchecked one counts. */
export function distinctObligations(list: readonly Obligation[]): readonly Obligation[] {
  const distinct = new Map<string, Obligation>();
  for (const next of list) {
    const known = distinct.get(keyOf(next)) ?? next;
    const { result } = known.result.status === "unchecked" ? known : next;
    distinct.set(keyOf(next), { ...known, required: known.required || next.required, result });
  }
  return [...distinct.values()];
}

/** Returns the required obligations that are violated or unchecked, which prevent exit code 0. */
export function unmet(obligations: readonly Obligation[] = []): readonly Obligation[] {
  return obligations.filter(({ required, result }) => required && !("within" in result));
}

/** Returns the depth up to which all these obligations hold: `Infinity` if they are proved, and -1 if there are none. */
export function leastDepth(obligations: readonly Pick<Obligation, "result">[]): number {
  const depths = obligations.map(({ result }) =>
    result.status === "proved" ? Infinity : result.status === "holds" ? result.depth : -1,
  );
  return depths.length === 0 ? -1 : Math.min(...depths);
}
