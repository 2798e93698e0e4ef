import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import type { Argument, DefId, Definition, Expr } from "../../../core/ir/ir.ts";
import { isElement, makeSet, type ModelValue, modelValue, printValue } from "../../../core/value/index.ts";
import { chosenFrom } from "../../../../encodings/first-order/chosen-subsets.ts";
import { areSubsets, type FreeSet, haveCommonMembers, mentions } from "../../../../encodings/first-order/free-sets.ts";
import type { ClaimedSet } from "../../../../encodings/first-order/claimed-sets.ts";
import { changedWith, type IntegerConstant } from "../../../../encodings/first-order/open-constants.ts";
import type { NameSupply } from "../../../frontend/print/name-supply.ts";
import { definitionsIn, partsOf } from "./behaviour.ts";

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

/** The constants that a theorem leaves open, with their conditions. */
export type Claimed = readonly (ClaimedSet | IntegerConstant)[];

/** The entries of a configuration. */
export interface Configured {
  /** The names that have an entry. */
  readonly given: ReadonlySet<string>;
  /** The CONSTANT and the definition of each entry `C <- D`. */
  readonly replaced: readonly { readonly name: string; readonly definition: Definition }[];
}

/**
 * Returns the assumptions for a proof about the formula `whole`, in which the `open` constants only meet their
 * conditions. Quorums become arbitrary subsets that intersect wherever the configured ones do, and every other constant keeps
 * its value.
 */
export function constantFacts(
  whole: Expr,
  { given, replaced }: Configured,
  open: Claimed,
  evaluator: Evaluator,
  supply: NameSupply,
): ConstantFacts {
  const { program } = evaluator;
  const resized = changedWith(program, open);
  const parts = partsOf(program, whole, resized);
  // TLAPS knows no configuration, so after `Node <- MCNode` the facts must be about Node
  const constantsFor = (id: DefId): readonly string[] =>
    replaced.filter(({ definition }) => definition.id === id).map(({ name }) => name);
  const renamed = open.map((c) => ({ ...c, name: constantsFor(c.definition)[0] ?? c.name }));
  const free = renamed.filter((c) => c.kind === "set");
  const isCounted = parts.some(counts);
  const facts = renamed.flatMap((c) => conditionsOf(c, isCounted, supply));
  const opaque = new Set(resized);
  const named = new Map<ModelValue, string>();
  const quorums: FreeSet[] = [];
  for (const definition of new Set(definitionsIn(program, parts))) {
    const { id, parameters, body, level } = definition;
    const isUsedByName = !resized.has(id) || parts.some((e) => e.kind === "apply" && e.definition === id && !e.anew);
    const [name = definition.name, ...aliases] = [...constantsFor(id), ...(isUsedByName ? [definition.name] : [])];
    facts.push(...aliases.map((alias) => equation(name, alias, boundNames(parameters.length, supply))));
    if (open.some((c) => c.definition === id) || parameters.length > 0) continue;
    const isGiven = given.has(definition.name);
    // a constant that the spec defines matters only if it may be a set of quorums
    if (!isGiven && !resized.has(id) && (level !== 0 || chosenFrom(body) === null)) continue;
    const value = evaluator.constant(body);
    const superset = free.find((set) => areSubsets(value, set));
    if (superset !== undefined && typeof value === "object" && value.kind === "set" && value.elements.length > 0) {
      quorums.push({ kind: "set", definition: id, name, elements: value.elements });
      facts.push(`${name} \\subseteq SUBSET ${superset.name}`, `${name} # {}`);
    } else if (!isGiven) continue;
    else if (typeof value === "object" && value.kind === "model") {
      if (!named.has(value)) named.set(value, name);
      if (named.get(value) !== name) facts.push(`${name} = ${named.get(value)}`);
    } else {
      for (const element of program.modelValues.map(modelValue)) {
        if (!mentions(value, new Set([element]))) continue;
        const other = named.get(element) ?? element.name;
        if (other !== element.name) facts.push(`${other} = ${element.name}`);
        named.set(element, element.name);
      }
      facts.push(`${name} = ${printValue(value)}`);
    }
    opaque.add(id);
  }
  const bound = boundNames(3, supply);
  facts.push(...intersectionFacts(quorums, bound), ...modelValueFacts(named, free));
  if (parts.some((e) => e.kind === "literal" && typeof e.value === "string"))
    facts.push(...notStringFacts(free, bound[2]));
  const declared = [...named.values()].filter((name) => !given.has(name));
  return { declared, facts, hasQuorums: quorums.length > 0, opaque };
}

/** Returns fresh names for this many bound variables. */
export function boundNames(count: number, supply: NameSupply): readonly string[] {
  const names: string[] = [];
  while (names.length < count) names.push(supply.bound(["q", "r"][names.length] ?? "x", names));
  return names;
}

/** Whether the expression is defined for finite sets only. */
export const counts = (e: Argument): boolean =>
  e.kind === "builtin" && (e.operator === "Cardinality" || e.operator === "IsFiniteSet");

/** States the conditions of an open constant. A set must be finite if the spec counts. */
function conditionsOf(c: Claimed[number], isCounted: boolean, supply: NameSupply): readonly string[] {
  const { name } = c;
  if (c.kind === "integer") return [`${name} \\in Nat`, `${name} >= ${c.min}`];
  const ofSet = [sizeFact(c, supply), ...(isCounted || c.kind === "integers" ? [`IsFiniteSet(${name})`] : [])];
  if (c.kind === "set") return [...ofSet, ...(c.excludes ?? []).map((text) => `${text} \\notin ${name}`)];
  const [x] = boundNames(1, supply);
  const members = c.contains.map((n) => `${n} \\in ${name}`);
  return [...ofSet, `\\A ${x} \\in ${name} : ${x} \\in Int /\\ ${x} >= ${c.min}`, ...members];
}

/** States the least size of a set. */
function sizeFact({ name, minSize }: Pick<ClaimedSet, "name" | "minSize">, supply: NameSupply): string {
  if (minSize === 1) return `${name} # {}`;
  const elements = boundNames(minSize, supply);
  const distinct = elements.flatMap((a, i) => elements.slice(i + 1).map((b) => `${a} # ${b}`));
  return `\\E ${elements.join(", ")} \\in ${name} : ${distinct.join(" /\\ ")}`;
}

/** States that two operators are equal. */
function equation(left: string, right: string, parameters: readonly string[]): string {
  const list = parameters.join(", ");
  return list === "" ? `${left} = ${right}` : `\\A ${list} : ${left}(${list}) = ${right}(${list})`;
}

/** States that model values differ from strings such as `"nobody"`. This is omitted for sets that consist of
 *  strings. */
const notStringFacts = (free: readonly FreeSet[], x: string): readonly string[] =>
  free
    .filter(({ elements }) => elements.every((v) => typeof v !== "string"))
    .map(({ name }) => `\\A ${x} \\in ${name} : ${x} \\notin STRING`);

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
