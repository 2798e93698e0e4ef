// The constants that a first-order query leaves open: parameter sets (see free-sets.ts), integers that give a size, as
// N does in `1..N`, and constant sets of integers. Each has conditions, which its configured value satisfies.
import type { Argument, DefId, Definition, Expr, Program, VariableId } from "../../src/core/ir/ir.ts";
import { perProgram } from "../../src/core/ir/per-program.ts";
import { evaluatedParts, reachable } from "../../src/core/ir/reachable.ts";
import { claimedName } from "./claimed-name.ts";
import { type FreeSet, hasCopy, isShadowed, listedQuorums } from "./free-sets.ts";

/** An integer constant that may have any value from `min` on. */
export interface OpenInteger {
  readonly kind: "integer";
  readonly definition: DefId;
  readonly name: string;
  readonly value: number;
  readonly min: number;
}

/** A constant that may be any finite set of at least `minSize` integers from `min` on that `contains` these. */
export interface OpenIntegerSet {
  readonly kind: "integers";
  readonly definition: DefId;
  readonly name: string;
  /** The configured ones, in ascending order. */
  readonly elements: readonly number[];
  readonly minSize: number;
  readonly min: number;
  readonly contains: readonly number[];
}

export type IntegerConstant = OpenInteger | OpenIntegerSet;

export type OpenConstant = FreeSet | IntegerConstant;

export const setsAmong = (open: readonly OpenConstant[]): readonly FreeSet[] => open.filter((c) => c.kind === "set");

export const integersAmong = (open: readonly OpenConstant[]): readonly IntegerConstant[] =>
  open.filter((c) => c.kind !== "set");

/** Returns the definitions that change with the `open` constants: their own, and those of their listed quorums. */
export const changedWith = (program: Program, open: readonly OpenConstant[]): ReadonlySet<DefId> =>
  new Set([...open, ...listedQuorums(program, setsAmong(open))].map(({ definition }) => definition));

/** Returns the integers and sets of integers that a user can change by editing one definition or one entry of the
 *  configuration, with their weakest conditions. Each has its own name, and no copy. */
export const integerConstants = perProgram((program: Program): readonly IntegerConstant[] =>
  program.definitions.flatMap((definition) => {
    const constant = definition.parameters.length === 0 ? integerConstant(program, definition) : null;
    if (constant === null || hasCopy(program, definition.id) || isShadowed(program, constant)) return [];
    const { definitions, constants } = program.namespace;
    const isNamed = definitions.get(definition.id)?.length === 1 || constants.has(definition.id);
    return isNamed && definition.instance === undefined ? [constant] : [];
  }),
);

function integerConstant(program: Program, definition: Definition): IntegerConstant | null {
  const { id, body } = definition;
  const name = claimedName(program, definition);
  const value = naturalIn(body);
  if (value !== null) return { kind: "integer", definition: id, name, value, min: Math.min(value, 1) };
  const elements = integersIn(body);
  if (elements === null || elements.length === 0 || !standsForConstant(program, id)) return null;
  return { kind: "integers", definition: id, name, elements, minSize: 1, min: Math.min(elements[0], 0), contains: [] };
}

/** Whether a set is the value of a CONSTANT: by the configuration, or by an INSTANCE. `Bit == {0, 1}` alone is part of the
 *  spec. */
export function standsForConstant({ definitions, namespace }: Program, id: DefId): boolean {
  const isAlias = ({ instance, body }: Definition): boolean =>
    instance !== undefined && body.kind === "apply" && body.definition === id;
  const isGiven = definitions[id].body.kind === "literal" || namespace.constants.has(id);
  return isGiven || namespace.substituted.has(id) || definitions.some(isAlias);
}

const naturalIn = (e: Argument): number | null =>
  e.kind === "literal" && typeof e.value === "number" && e.value >= 0 ? e.value : null;

/** The longest interval whose elements are listed. */
const maxElements = 1000;

/** Returns the elements of `{0, 1, 2}` or `0..2` in ascending order; null for any other expression. */
function integersIn(e: Expr): readonly number[] | null {
  if (e.kind === "builtin" && e.operator === "..") {
    const [low, high] = e.arguments.map(naturalIn);
    if (low === null || high === null || high - low >= maxElements) return null;
    return Array.from({ length: Math.max(0, high - low + 1) }, (_, i) => low + i);
  }
  const isSet = e.kind === "literal" && typeof e.value === "object" && e.value.kind === "set";
  const values = e.kind === "set" ? e.elements.map(naturalIn) : isSet ? e.value.elements : null;
  if (values === null || !values.every((v) => typeof v === "number")) return null;
  return [...new Set(values)].sort((a, b) => a - b);
}

/** Returns the constants of `integerConstants` that give a size in these formulas: the sets that they use, and the
 *  integers in the upper bounds of their intervals. */
export function integerSizes(program: Program, formulas: readonly Expr[]): readonly IntegerConstant[] {
  const partsOf = (e: Argument): readonly Argument[] => [...reachable(e, (part) => evaluatedParts(part, program))];
  const definitionsIn = (parts: readonly Argument[]): ReadonlySet<DefId> =>
    new Set(parts.flatMap((e) => (e.kind === "apply" ? [e.definition] : [])));
  const all = formulas.flatMap(partsOf);
  const bounds = all.flatMap((e) => (e.kind === "builtin" && e.operator === ".." ? [e.arguments[1]] : []));
  // an operator may take the bound as an argument, as in `Range(n) == 1..n`
  const takesBound = (id: DefId): boolean =>
    bounds.some((b) => b.kind === "local" && program.definitions[id].parameters.some((p) => p.id === b.id));
  const passed = all.flatMap((e) => (e.kind === "apply" && takesBound(e.definition) ? e.arguments : []));
  const [used, inBounds] = [definitionsIn(all), definitionsIn([...new Set([...bounds, ...passed])].flatMap(partsOf))];
  return integerConstants(program).filter((c) => (c.kind === "integer" ? inBounds : used).has(c.definition));
}

/** Returns the program in which the i-th of these constants is the i-th variable after those of the spec. Its
 *  configured value is gone, so no part of the encoder can use it by accident. */
export function withOpenIntegers(program: Program, open: readonly IntegerConstant[]): Program {
  const added = open.map(({ name, definition }, i) => ({
    id: (program.variables.length + i) as VariableId, // the next unused ids
    name,
    span: program.definitions[definition].span,
  }));
  const definitions = program.definitions.map((definition): Definition => {
    const i = open.findIndex((c) => c.definition === definition.id);
    return i < 0
      ? definition
      : { ...definition, body: { kind: "variable", variable: added[i].id, span: added[i].span } };
  });
  return { ...program, definitions, variables: [...program.variables, ...added] };
}
