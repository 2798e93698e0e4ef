// The candidates that a spec states itself, and the type invariant among them.
import { children } from "../../../../core/ir/children.ts";
import type { Expr, NamedExpr, Problem, Program } from "../../../../core/ir/ir.ts";
import { reaches } from "../../../../core/ir/reaches.ts";
import { Probe } from "../../../../engines/shared/cross-check/probe.ts";
import { sampleOf, statesWithin } from "../../../../engines/shared/cross-check/sample.ts";
import { hashOf } from "../../../../core/value/state-map.ts";
import { createMachine } from "../../../../../encodings/unrolling/create-machine.ts";
import { ticksPerSecond, tuning } from "../../../../runtime/index.ts";
import { splitConjuncts } from "../../../../semantics/problem/split-conjuncts.ts";
import { conjunction } from "../../steps/typed-system.ts";
import { boundsLength, mentionsSequences } from "../../../induction/bound-sequences.ts";
import { assignmentsAndTests, untypedVariables } from "../../../induction/candidate-states.ts";
import type { Row } from "../templates/scopes.ts";

/** Returns the distinct conjuncts of the predicates. */
export function distinctConjuncts(program: Program, predicates: readonly NamedExpr[]): readonly NamedExpr[] {
  const all = predicates.flatMap((predicate) => splitConjuncts(program, predicate));
  return [...new Map(all.map((conjunct) => [conjunct.expr, conjunct])).values()];
}

/** Returns a test that is false for a predicate if one of the `refuters`, or a state of the cross-check's walks,
 *  refutes it. Each call has a budget, and a state that is left over refutes nothing. */
export function plausibleIn(problem: Problem, refuters: readonly Row[] = []): (predicate: NamedExpr) => boolean {
  const states = sampleOf(problem).walks.flatMap((walk) =>
    statesWithin(walk).map(({ values }, i) => ({ values, level: i + 1 })),
  );
  // late states refute the most
  const distinct = [...new Map(states.map((state) => [hashOf(state.values), state])).values()].sort(
    (a, b) => b.level - a.level,
  );
  const maxTicks = Math.ceil(tuning.prove.candidate.sample * ticksPerSecond);
  return (predicate) => {
    const probe = new Probe(problem, maxTicks, maxTicks);
    const allows = (values: Row, level: number): boolean => (probe.truth(predicate, level, values) ?? true) === true;
    return (
      distinct.every(({ values, level }) => allows(values, level)) && refuters.every((values) => allows(values, 1))
    );
  };
}

/** Returns the conjuncts that assign a variable or bound the length of a sequence, and those that may assign the
 *  remaining variables. They are encoded with the step whatever they cost, so a set with a predicate is left to the
 *  candidates if the variable has another type. */
export function typesAmong(program: Program, conjuncts: readonly Expr[], size: number): readonly Expr[] {
  const untypedBy = (exprs: readonly Expr[]): Program["variables"] => untypedVariables(program, conjunction(exprs));
  const untyped = new Set(untypedBy(conjuncts).map(({ id }) => id));
  const tests = new Set(assignmentsAndTests(program, conjunction(conjuncts)).tests.map(({ written }) => written));
  let types = conjuncts.filter((conjunct) => !tests.has(conjunct));
  for (const type of types.filter((one) => hasFilter(program, one)).toReversed()) {
    const rest = types.filter((other) => other !== type);
    if (untypedBy(rest).length === untyped.size) types = rest;
  }
  const mentionsUntyped = reaches((e) => e.kind === "variable" && untyped.has(e.variable));
  const hasSequences = types.flatMap(children).some((side) => mentionsSequences(program, side));
  const machine = hasSequences ? createMachine(program, "mixed", { size }) : null;
  const isNeeded = (test: Expr): boolean =>
    (untyped.size > 0 && mentionsUntyped(program, test)) || (machine !== null && boundsLength(machine, test));
  return conjuncts.filter((conjunct) => (tests.has(conjunct) ? isNeeded(conjunct) : types.includes(conjunct)));
}

const hasFilter = reaches((e) => e.kind === "filter");
