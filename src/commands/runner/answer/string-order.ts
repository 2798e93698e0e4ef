// CHOOSE, folds over sets and SetToSeq take strings in alphabetical order, whereas TLC takes them in the order in which
// it first read them. The same goes for the fields by which records are compared. This file looks for an evaluation
// whose result depends on that order, since TLC may then check other behaviours.
import { Probe } from "../../../engines/shared/cross-check/probe.ts";
import { Walker } from "../../../engines/shared/cross-check/walker.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import type { Argument, Problem } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { domainList, rangeList, somePart } from "../../../core/value/apply.ts";
import { compareValues } from "../../../core/value/compare.ts";
import { makeFunction, makeSet } from "../../../core/value/construct.ts";
import { Unlisted } from "../../../core/value/unlisted.ts";
import type { Value } from "../../../core/value/value.ts";
import { Asymmetry, type Interchange, type Variants } from "../../../semantics/evaluator/index.ts";
import { mentionedStrings } from "../../../semantics/problem/mentioned-strings.ts";
import { NotCheckable } from "../../../semantics/temporal/quantifier-scopes.ts";
import { Translator } from "../../../semantics/temporal/translate.ts";
import { engineDiagnostic } from "../../../semantics/verdict/catalogue.ts";
import { formulasOf } from "../../../frontend/config/assemble.ts";
import { tuning } from "../../../runtime/index.ts";

/** Warns if an evaluation on random walks of up to `length` steps has another result when the order of strings is
 *  reversed. It is a test: it misses a choice that has several candidates only in states that no walk visits. */
export function stringOrderWarnings(problem: Problem, length: number): readonly Diagnostic[] {
  const parts = formulasOf(problem).flatMap((e) => [...reachable(e, (part) => evaluatedParts(part, problem.program))]);
  if (!parts.some(usesOrder) || (mentionedStrings(problem).size === 0 && !parts.some(makesString))) return [];
  try {
    evaluateOnWalks(problem, length);
    return [];
  } catch (error) {
    if (!(error instanceof Asymmetry)) throw error;
    return [engineDiagnostic("W611", { construct: error.construct }, error.span)];
  }
}

const usesOrder = (e: Argument): boolean =>
  e.kind === "choose" || (e.kind === "builtin" && (e.operator === "FoldElements" || e.operator === "SetToSeq"));

const mayUseOrder = reaches(usesOrder);

const makesString = (e: Argument): boolean => e.kind === "builtin" && e.operator === "ToString";

/** Evaluates Init, Next, the checks and the temporal atoms. Throws `Asymmetry` where a result depends on the order. */
function evaluateOnWalks(problem: Problem, length: number): void {
  const { program, checks, liveness, fairness } = problem;
  const { ticks, ticksAtOnce, orderStates } = tuning.crossCheck;
  const probe = new Probe(problem, ticksAtOnce, ticks, { interchange: reversal });
  const translator = new Translator(program, probe.levelled.evaluator);
  for (const formula of liveness.length === 0 ? [] : [...liveness.map(({ expr }) => expr), ...fairness]) {
    try {
      probe.attempt(formula, () => translator.translate(formula, true));
    } catch (error) {
      if (!(error instanceof NotCheckable)) throw error;
    }
  }
  // each is compiled once more, which is costly if there are many
  const predicates = [
    ...checks.map((check) => ({ ...check, ofStep: check.about === "step" })),
    ...translator.atoms.map(({ expr, ofStep }) => ({ name: "an atom", expr, span: expr.span, ofStep })),
  ].filter(({ expr }) => mayUseOrder(program, expr));
  for (const { states } of new Walker(problem, probe).walks(length, [[]], orderStates))
    for (const [i, { values }] of states.entries())
      for (const predicate of predicates) {
        const next = predicate.ofStep ? states.at(i + 1)?.values : null;
        if (next !== undefined) probe.truth(predicate, i + 1, values, next);
      }
}

/** The real order of values, and the one in which strings are reversed. */
const reversal: Interchange = {
  comparedOrders: null,
  keepsValues: true,
  moves: hasString,
  changes: () => false,
  firsts: (values) => variants(0, reversedOrder(values)[0], (a, b) => a === b),
  orders: (values) => variants([...values.keys()], reversedOrder(values), (a, b) => a.every((n, i) => n === b[i])),
};

const variants = <T>(real: T, reversed: T, areEqual: (a: T, b: T) => boolean): Variants<T> =>
  areEqual(real, reversed) ? { all: [real], indexes: [0, 0] } : { all: [real, reversed], indexes: [0, 1] };

/** Returns the positions of the values when they are sorted with the strings in reverse order. */
function reversedOrder(values: readonly Value[]): number[] {
  const keys = values.map(mirrored);
  return [...values.keys()].sort((a, b) => compareValues(keys[a], keys[b]));
}

/** Replaces each string by one whose alphabetical order is the opposite. */
function mirrored(value: Value): Value {
  if (typeof value === "string")
    return `${value.replace(/[\s\S]/g, (unit) => String.fromCharCode(0xfffe - unit.charCodeAt(0)))}\uffff`;
  if (typeof value !== "object" || value.kind === "model" || value instanceof Unlisted) return value;
  if (value.kind === "set") return makeSet(value.elements.map(mirrored));
  const range = rangeList(value);
  return makeFunction(domainList(value).map((key, i) => [mirrored(key), mirrored(range[i])] as const));
}

function hasString(value: Value): boolean {
  if (typeof value !== "object" || value.kind === "model" || value instanceof Unlisted)
    return typeof value === "string";
  return value.kind === "record" || somePart(value, hasString);
}
