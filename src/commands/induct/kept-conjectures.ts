// Caches the lemmas that `induct` suggests, so that the next run on an edited spec need not derive them again.
import { keyOf, type Obligation } from "../../proofs/induction/obligation.ts";
import type { ResultCache } from "../../proofs/induction/result-cache.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { exactText } from "../../core/value/print.ts";
import type { Row } from "../../proofs/inference/sources/templates/scopes.ts";

/** A failed obligation, with the states of its counterexample. */
export interface Failed {
  readonly obligation: Obligation;
  readonly state: Row;
  readonly successor: Row | undefined;
}

/** The result of a search for lemmas. */
export interface Conjectures {
  readonly found: readonly Expr[];
  /** For each, the action from whose precondition it was derived; null if it has another source. */
  readonly actions: readonly (string | null)[];
  /** The states in which they were tested. */
  readonly sampledStates: number;
  /** The search ran out of work. */
  readonly isCutShort: boolean;
  /** The solver has found that so many of the first suffice together; 0 if it has not. */
  readonly sufficient: number;
  /** That holds only for states with small integers, sets and sequences. */
  readonly isForSmallStates: boolean;
  /** The search for sufficient ones ran out of work. */
  readonly isUnranked: boolean;
}

/** The result of a search that was not made. */
export const noConjectures: Conjectures = {
  found: [],
  actions: [],
  sampledStates: 0,
  sufficient: 0,
  isForSmallStates: false,
  isUnranked: false,
  isCutShort: false,
};

/** An expression that can be carried over to another program, with the names of the definitions that it applies. */
interface PortableExpr {
  readonly expr: Expr;
  readonly names: Readonly<Record<number, string>>;
  readonly digest: string | null;
}

interface CachedConjectures extends Omit<Conjectures, "found"> {
  readonly found: readonly PortableExpr[];
}

/**
 * Returns the cached conjectures of an earlier run if they still apply, and otherwise those of `derive`, which returns null
 * if it was interrupted.
 *
 * They apply if Init, Next, the hypothesis and the counterexample are unchanged, and each conjecture reaches the same
 * definitions and still `isPlausible`. Deriving them again might prefer a predicate that the spec has gained since.
 */
export async function keptConjectures(
  program: Program,
  cache: ResultCache,
  hypothesis: Expr,
  { obligation, state }: Failed,
  isPlausible: (conjecture: Expr) => boolean,
  derive: () => Promise<Conjectures | null>,
): Promise<Conjectures> {
  const data = ["conjectures", keyOf(obligation), state.map(exactText)];
  const entry = cache.reachableEntry<CachedConjectures>(data, [hypothesis, obligation.conjunct.expr]);
  const cached = entry.get();
  if (cached !== undefined) {
    const found = cached.found.flatMap((portable) => fromPortable(program, portable, cache) ?? []);
    if (found.length === cached.found.length && found.every(isPlausible)) return { ...cached, found };
  }
  const derived = await derive();
  if (derived === null) return noConjectures;
  entry.set({ ...derived, found: derived.found.map((e) => toPortable(program, e, cache)) });
  return derived;
}

function toPortable({ definitions }: Program, expr: Expr, cache: ResultCache): PortableExpr {
  const applied = [...reachable(expr)].flatMap((e) => (e.kind === "apply" ? [definitions[e.definition]] : []));
  return { expr, names: Object.fromEntries(applied.map(({ id, name }) => [id, name])), digest: cache.digestOf(expr) };
}

/** Resolves a stored expression in this program. Returns null unless it has the same meaning here. */
function fromPortable(
  { definitions }: Program,
  { expr, names, digest }: PortableExpr,
  cache: ResultCache,
): Expr | null {
  let isResolved = true;
  const resolved = (e: Expr): Expr => {
    const mapped = mapParts(e, resolved);
    if (mapped.kind !== "apply") return mapped;
    const definition = definitions.find(({ name }) => name === names[mapped.definition]);
    isResolved &&= definition !== undefined;
    return definition === undefined ? mapped : { ...mapped, definition: definition.id };
  };
  const result = resolved(expr);
  return isResolved && digest !== null && cache.digestOf(result) === digest ? result : null;
}
