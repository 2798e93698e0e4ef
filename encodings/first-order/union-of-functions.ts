// Recognizes the types that are written as a UNION of sets of functions. Encoded by their structure, these would need a
// quantifier over all functions, to compare the sets with each other.
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Argument, Expr } from "../../src/core/ir/ir.ts";
import { forMembership, lazyFunctions } from "../../src/core/ir/lazy-functions.ts";
import { partialFunctions } from "./bags.ts";
import { integer } from "./integers.ts";
import { functionOf, type LiftedSet, test } from "./lifted.ts";
import { sequenceOf, sequences } from "./sequences.ts";
import { filtered } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** A type, as a function of some sets. It can be evaluated wherever they can. */
export interface UnionOfFunctions {
  readonly operands: readonly Expr[];
  build(sets: readonly LiftedSet[], vocabulary: Vocabulary): LiftedSet;
}

/** Returns the meaning of `UNION {S}`, `UNION {[d -> T] : d \in SUBSET S}` or `UNION {[1..n -> T] : n \in 0..k}`; null for
 *  any other expression. */
export function unionOfFunctions(e: Extract<Expr, { kind: "builtin" }>): UnionOfFunctions | null {
  const partial = lazyFunctions(forMembership(e, true));
  const [keys] = partial === null ? [] : operandsOf("SUBSET", partial.domains);
  if (partial !== null && keys !== undefined)
    return { operands: [keys, partial.range], build: ([a, b], vocabulary) => partialFunctions(a, b, vocabulary) };
  const [sets] = operandsOf("UNION", e);
  if (sets?.kind === "set" && sets.elements.length === 1) return { operands: sets.elements, build: ([set]) => set };
  return sets?.kind === "map" && sets.bindings.length === 1 ? boundedSequences(sets) : null;
}

/** The least length must be a numeral that is not negative, since `1..n` has n elements only then. */
function boundedSequences({ bindings, body }: Extract<Expr, { kind: "map" }>): UnionOfFunctions | null {
  const [{ variable, set: lengths }] = bindings;
  const [domain, range] = operandsOf("->", body);
  if (range === undefined || variable.tuple !== null || freeLocals(range).has(variable.id)) return null;
  const [[first, last], [least]] = [operandsOf("..", domain), operandsOf("..", lengths)];
  const isLength = first?.kind === "literal" && first.value === 1 && last.kind === "local" && last.id === variable.id;
  if (!isLength || least?.kind !== "literal" || typeof least.value !== "number" || least.value < 0) return null;
  return {
    operands: [lengths, range],
    build([allowed, items], vocabulary) {
      const all = sequences(vocabulary, items);
      const hasLength: LiftedSet["has"] = (value) => allowed.has(integer(sequenceOf(value).length));
      const bounded = filtered(all, hasLength);
      const has: LiftedSet["has"] = (value) => test(value, (v) => (functionOf(v) === null ? all : bounded).has(v));
      return { ...bounded, has, arbitrary: all.arbitrary };
    },
  };
}

/** Returns the operands of an application of this operator; none for any other expression. */
const operandsOf = (operator: string, e: Argument): readonly Expr[] =>
  e.kind === "builtin" && e.operator === operator ? e.arguments.filter((x) => x.kind !== "lambda") : [];
