import type { Evaluator } from "../../eval/explicit/index.ts";
import type { DefId, Definition, Program } from "../../core/ir/ir.ts";
import { isElement, makeSet, type ModelValue, modelValue, printValue } from "../../core/value/index.ts";
import { chosenFrom } from "../../eval/first-order/chosen-subsets.ts";
import { areSubsets, type FreeSet, haveCommonMembers, mentions } from "../../eval/first-order/free-sets.ts";

/** The assumptions of a proof about the constants. */
export interface ConstantFacts {
  /** The model values that the facts mention, and that the proof must declare. */
  readonly declared: readonly string[];
  /** The facts, as conjuncts. */
  readonly facts: readonly string[];
  /** Whether some facts are about quorums. */
  readonly hasQuorums: boolean;
  /** Definitions that the proof must not expand, since the facts replace them. */
  readonly opaque: ReadonlySet<DefId>;
}

/**
 * Returns the assumptions for a proof in which the sets `free` have any size. Quorums become arbitrary subsets that
 * intersect wherever the configured ones do, and every other constant keeps its value.
 *
 * `used` are the definitions that the proof needs, `given` the names of the configured constants, and `boundNames`
 * three fresh names for bound variables.
 */
export function constantFacts(
  { modelValues }: Program,
  used: readonly Definition[],
  given: ReadonlySet<string>,
  free: readonly FreeSet[],
  evaluator: Evaluator,
  boundNames: readonly string[],
): ConstantFacts {
  const facts: string[] = [];
  const opaque = new Set(free.map(({ definition }) => definition));
  const named = new Map<ModelValue, string>();
  const quorums: FreeSet[] = [];
  for (const { id, name, parameters, body, level } of used) {
    if (opaque.has(id) || parameters.length > 0) continue;
    // a constant that the spec defines matters only if it may be a set of quorums
    if (!given.has(name) && (level !== 0 || chosenFrom(body) === null)) continue;
    const value = evaluator.constant(body);
    const superset = free.find((set) => areSubsets(value, set));
    if (superset !== undefined && typeof value === "object" && value.kind === "set" && value.elements.length > 0) {
      quorums.push({ definition: id, name, elements: value.elements });
      facts.push(`${name} \\subseteq SUBSET ${superset.name}`);
    } else if (!given.has(name)) continue;
    else if (typeof value === "object" && value.kind === "model") named.set(value, name);
    else {
      for (const element of modelValues.map(modelValue))
        if (mentions(value, new Set([element])) && !named.has(element)) named.set(element, element.name);
      facts.push(`${name} = ${printValue(value)}`);
    }
    opaque.add(id);
  }
  facts.push(...intersectionFacts(quorums, boundNames), ...modelValueFacts(named, free));
  const declared = [...named.values()].filter((name) => !given.has(name));
  return { declared, facts, hasQuorums: quorums.length > 0, opaque };
}

/** States that any two quorums intersect, for each pair of quorum sets for which the configured ones do. */
function intersectionFacts(quorums: readonly FreeSet[], [q, r, x]: readonly string[]): readonly string[] {
  return quorums.flatMap((a, i) =>
    quorums
      .slice(i)
      .filter((b) => haveCommonMembers(a.elements, b.elements))
      .map((b) => `\\A ${q} \\in ${a.name}, ${r} \\in ${b.name} : \\E ${x} \\in ${q} : ${x} \\in ${r}`),
  );
}

/** States which of the sets each named model value belongs to, and that the model values are distinct. */
function modelValueFacts(named: ReadonlyMap<ModelValue, string>, sets: readonly FreeSet[]): readonly string[] {
  const entries = [...named];
  return entries.flatMap(([value, name], i) => [
    ...sets.map((set) => `${name} ${isElement(value, makeSet(set.elements)) ? "\\in" : "\\notin"} ${set.name}`),
    ...entries.slice(i + 1).map(([, other]) => `${name} # ${other}`),
  ]);
}
