// What a search for lemmas needs of a model: the types of its variables, and a printer for the lemmas.
import { choosesQuorums } from "../../../encodings/first-order/free-sets.ts";
import { spread } from "../../base/spread.ts";
import { namedValues } from "../certificate/invariant/named-values.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { domainList, equalValues, isFunction, isInteger, makeSet, type Value } from "../../core/value/index.ts";
import { type Model, takenNames } from "../../frontend/model/index.ts";
import { printExpression } from "../../frontend/print/index.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import type { Glossary } from "./types/glossary.ts";
import type { Row } from "./sources/templates/scopes.ts";
import { typeOf } from "./types/type-of.ts";
import { NameSupply } from "../../frontend/print/name-supply.ts";
import type { ProofModule } from "./proof-module.ts";

/** Prints a closed expression on one line, for the spec's own module. Returns null if the expression needs a name or a
 *  module that the spec lacks. */
export type SpecPrinter = (e: Expr) => string | null;

/** Returns a printer that uses only names which the spec already has. */
export function specPrinter(model: Model, { program }: Problem): SpecPrinter {
  const { names, made } = namedValues(program, namesFor(model, program));
  const nameOf = (v: Value): string | null => {
    const name = names(v);
    return made().some(({ value }) => value === v) ? null : name;
  };
  return (e) => {
    const printed = printExpression(program, e, { width: Infinity, nameOf });
    return printed.kind === "printed" && printed.modules.length === 0 ? printed.text : null;
  };
}

/** Returns a supply of names that the spec does not use. */
export const namesFor = (model: Model, { variables }: Problem["program"]): NameSupply =>
  new NameSupply(new Set([...takenNames(model), ...variables.map(({ name }) => name)]));

/** The number of states that are inspected to recognize the domains of functions. */
const statesForDomains = 20;

/** Returns the types of the states. Integers are finite only where they index a variable, as process numbers do. */
export function sampledTypes(glossary: Glossary, states: readonly Row[]): readonly StateType[] {
  const inspected = spread(states, statesForDomains);
  const isDomain = (set: Value): boolean =>
    glossary.variables.some((_, v) =>
      inspected.every((state) => isFunction(state[v]) && equalValues(makeSet(domainList(state[v])), set)),
    );
  const sets = glossary.sets.filter((set) => !set.elements.some(isInteger) || isDomain(set));
  return glossary.variables.map((_, v) => typeOf([...new Set(states.map((state) => state[v]))], sets));
}

/** Whether an action chooses a quorum. */
export const hasQuorums = ({ problem: { program, next } }: ProofModule): boolean =>
  next !== null && choosesQuorums(program, next);
