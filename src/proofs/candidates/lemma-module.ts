// Sets up lemma mining for a model: the types of its variables, the miner, and a printer for the lemmas.
import { sampleOf, statesWithin } from "../../engines/shared/cross-check/sample.ts";
import { namedValues } from "../certificate/invariant/named-values.ts";
import { hasEffect } from "../../core/ir/effects.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { domainList, equalValues, isFunction, isInteger, makeSet, type Value } from "../../core/value/index.ts";
import { type Model, takenNames } from "../../frontend/model/index.ts";
import { printExpression } from "../../frontend/print/index.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import type { Glossary } from "../integers/glossary.ts";
import type { Row } from "../integers/scopes.ts";
import { statedCandidates } from "../integers/stated-candidates.ts";
import { typeOf } from "../integers/type-of.ts";
import { type Conjecture, LemmaMiner } from "../lemmas/lemma-miner.ts";
import type { TableSource } from "../lemmas/kept-tables.ts";
import { specLanguage } from "../lemmas/spec-language.ts";
import { spread } from "../lemmas/vocabulary.ts";
import { effectLemmas } from "../predicates/effect-lemmas.ts";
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

/** The number of states that are inspected to recognize the domains of functions, and sets of quorums. */
const statesForDomains = 20;
const statesForQuorums = 12;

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

/**
 * The miner prefers cheap formulas. A predicate that the spec's author wrote costs less than any mined one. A predicate
 * that is derived from the effect of an action costs more than most.
 */
const costs = { stated: 0.5, effect: 3.5 };

/** Returns a miner whose clauses compete with the spec's own predicates, the effects of its actions and `more`. */
export function minerFor(
  { problem, glossary, stated: predicates }: ProofModule,
  types: readonly StateType[],
  samples: readonly Row[],
  canPrint: (e: Expr) => boolean,
  {
    more = [],
    tables,
    ...mode
  }: {
    readonly more?: readonly Conjecture[];
    readonly isBasic?: boolean;
    readonly isAdvice?: boolean;
    readonly tables?: TableSource | undefined;
  },
): LemmaMiner {
  const stated = statedCandidates(problem, predicates());
  const effects = problem.next === null ? [] : effectLemmas(problem.program, problem.next);
  const given = [
    ...stated.map((expr) => ({ expr, cost: costs.stated })),
    ...effects.map((expr) => ({ expr, cost: costs.effect })),
    ...more,
  ].filter(({ expr }) => !hasEffect(problem.program, expr));
  const language = specLanguage(problem, glossary, spread(samples, statesForQuorums), canPrint);
  return new LemmaMiner({ language: { ...language, ...mode }, types, samples, given, canPrint, tables });
}

/** Whether the spec names a set of quorums. */
export function hasQuorums({ model, problem, glossary }: ProofModule): boolean {
  const states = sampleOf(problem)
    .walks.flatMap(statesWithin)
    .slice(0, 1)
    .map(({ values }) => values);
  const print = specPrinter(model, problem);
  return states.length > 0 && specLanguage(problem, glossary, states, (e) => print(e) !== null).quorums.length > 0;
}
