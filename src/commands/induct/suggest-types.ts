import { bind, call, literal, local, select } from "../../core/ir/build.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { isElement, isFunction, isInteger, makeSet, rangeList, type Value } from "../../core/value/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Row } from "../../proofs/inference/sources/templates/scopes.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import { typeSet } from "../../frontend/types/type-set.ts";
import type { Glossary } from "../../proofs/inference/types/glossary.ts";
import { withLengths } from "./with-lengths.ts";
import { typeInvariant } from "../../proofs/inference/types/type-invariant.ts";
import { isSubset, typeOf } from "../../proofs/inference/types/type-of.ts";
import { sampledTypes, specPrinter } from "../../proofs/inference/lemma-module.ts";
import { proofModule } from "../../proofs/inference/proof-module.ts";
import { splitVariants } from "./split-variants.ts";
import { unlessUnsupported } from "../../proofs/inference/unless-unsupported.ts";
import { Probe } from "../../engines/shared/cross-check/index.ts";

/** The walks for each variable that tell a counter from a process number: enough to count past five processes. */
const restarts = { count: 8, length: 15 } as const;

/** Returns type conjuncts for these variables that hold in a sample of the reachable states, except those that cannot
 *  be written in the spec. Unlike finite domains, they exist for counters. */
export function suggestTypes(
  model: Model,
  problem: Problem,
  candidate: NamedExpr,
  variables: readonly number[],
  samples: readonly Row[],
): readonly string[] {
  if (samples.length === 0) return [];
  const { glossary } = proofModule(model, problem);
  const sampled = sampledTypes(glossary, samples);
  // a counter may stay within the process numbers in all reachable states
  const widened = variables.some((v) => hasFiniteIntegers(sampled[v]))
    ? sampledTypes(glossary, [...samples, ...restartedWalks(problem, candidate, samples[0])])
    : sampled;
  const types = sampled.map((type, v) => (hasFiniteIntegers(type) ? widened[v] : type));
  const named = glossary.sets.filter((set) => !set.elements.some(isInteger));
  const print = specPrinter(model, problem);
  /** Writes a set that the spec cannot list as a named set and the rest, as in `Node \union {Nil}`. */
  const withUnions = (e: Expr): Expr => {
    if (e.kind !== "literal") return mapParts(e, withUnions);
    const { value } = e;
    if (typeof value !== "object" || value.kind !== "set" || print(e) !== null) return e;
    const largest = glossary.sets.findLast(
      (set) => set.elements.length > 0 && isSubset(set, value) && print(literal(set)) !== null,
    );
    if (largest === undefined) return e;
    const rest = makeSet(value.elements.filter((v) => !isElement(v, largest)));
    return call("\\union", literal(largest), withUnions(literal(rest)));
  };
  return variables.flatMap((v) => {
    const values = samples.map((state) => state[v]);
    const conjuncts =
      types[v].length === 0
        ? []
        : (unlessUnsupported(() =>
            conjunctsFor(glossary.variables[v], splitVariants(types[v], values, named), values, glossary),
          ) ?? []);
    const texts = conjuncts.map((conjunct) => print(withUnions(conjunct)));
    return texts.every((text) => text !== null) ? texts : [];
  });
}

function hasFiniteIntegers(type: StateType): boolean {
  return type.some((variant) => {
    if (variant.kind === "integers") return false;
    if (variant.kind === "finite") return variant.values.elements.some(isInteger);
    if (variant.kind === "record") return variant.fields.some(hasFiniteIntegers);
    return hasFiniteIntegers(variant.kind === "function" ? variant.range : variant.element);
  });
}

function conjunctsFor(variable: Expr, type: StateType, values: readonly Value[], glossary: Glossary): readonly Expr[] {
  const [only] = type;
  // a sampled length is rarely inductive
  if (type.length > 1 || only.kind !== "function" || only.isPartial !== true)
    return typeInvariant([withLengths(type, () => undefined)], { ...glossary, variables: [variable] });
  // the sample has only some keys of a bag
  const domain = call("DOMAIN", variable);
  const key = glossary.bound(variable, []);
  const isBag = values.every((f) => isFunction(f) && rangeList(f).every((n) => isInteger(n) && n > 0));
  const range = isBag
    ? call("\\", glossary.standard("Nat"), literal(makeSet([0])))
    : typeSet(only.range, glossary, [key]);
  return [
    call("\\subseteq", domain, typeSet(typeOf(only.keys.elements, glossary.sets), glossary)),
    bind("forall", [{ variable: key, set: domain }], call("\\in", select(variable, local(key)), range)),
  ];
}

/**
 * Returns the states of random walks that restart from `initial`, while one variable keeps its value. Each walk starts
 * and ends within the candidate. The states may be unreachable, but an inductive type has to contain them: a counter
 * that only another variable bounds grows with each restart, and so do its copies in messages.
 */
function restartedWalks(problem: Problem, candidate: NamedExpr, initial: Row): readonly Row[] {
  const { next } = problem;
  if (next === null) return [];
  const { count, length } = restarts;
  const probe = new Probe(problem);
  const mayHold = (state: Row): boolean => (probe.truth(candidate, 1, state) ?? true) === true;
  const walkFrom = (start: Row): readonly Row[] => {
    const walk = [start];
    while (walk.length <= length) {
      const step = probe.successor(next, walk.length, walk[walk.length - 1]);
      if (step == null || !("values" in step)) break;
      walk.push(step.values);
    }
    return walk;
  };
  return initial.flatMap((_, v) => {
    const states: Row[] = [];
    for (let i = 0, start = initial; i < count; i++) {
      const walk = walkFrom(start);
      const last = walk[walk.length - 1];
      if (!mayHold(last)) break;
      states.push(...walk);
      start = initial.with(v, last[v]);
      if (!mayHold(start)) break;
    }
    return states;
  });
}
