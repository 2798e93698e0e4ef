import { EvaluationError, type Evaluator } from "../../../semantics/evaluator/index.ts";
import { evaluationDiagnostic } from "../../../semantics/evaluator/catalogue.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { makeRecord, makeSet } from "../../../core/value/construct.ts";
import { printValue } from "../../../core/value/print.ts";
import type { Value } from "../../../core/value/value.ts";
import { limitOrError } from "../../../semantics/verdict/limit-verdict.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import type { Counts } from "./counters.ts";
import type { Facts } from "./facts.ts";
import { specRecord } from "./spec-record.ts";
import { cover, idsOf, type Reach } from "../../../semantics/verdict/coverage.ts";
import { type Evidence, evidenceOf } from "../../../semantics/verdict/evidence.ts";

/** A search that has found nothing wrong. */
export interface Finished {
  readonly problem: Problem;
  readonly evaluator: Evaluator;
  readonly facts: Facts;
  readonly possible: Counts["possible"];
  readonly reach: Reach;
}

/** Checks the states as a whole: the POSTCONDITION, and then that something satisfies each _POSSIBLE. As in TLC, the
 *  POSTCONDITION is evaluated if no state is left, or if the spec has ended the search. */
export function afterSearch(finished: Finished): Pick<Evidence, "findings" | "covered"> {
  const { problem, reach } = finished;
  keepCounts(finished);
  keep(
    finished.evaluator,
    counterexampleKey,
    makeRecord([
      ["action", makeSet([])],
      ["state", makeSet([])],
    ]),
  );
  const isDue = reach.extent === "all" || reach.extent === "exit";
  const due = isDue && problem.postcondition !== null ? [problem.postcondition] : [];
  const wrong = due.flatMap((wanted) => postcondition(finished, wanted) ?? []);
  const findings = wrong.length > 0 ? wrong : impossible(finished);
  const reached = checksOf(problem, "possible").filter((_, i) => (finished.possible[i] ?? 0) > 0);
  const met = [...idsOf("postcondition", wrong.length > 0 ? [] : due), ...idsOf("possible", reached)];
  const isOpen = findings.length > 0 && reach.extent !== "all";
  return evidenceOf(findings, isOpen || met.length === 0 ? [] : [cover(met, reach)]);
}

/** Whether a POSTCONDITION is all that the problem asks, so that a search may end wherever the spec says. */
export function asksOnlyPostcondition(problem: Problem): boolean {
  const hasProperties = problem.liveness.length > 0 || checksOf(problem, "required").length > 0;
  return problem.postcondition !== null && !hasProperties && !problem.checkDeadlock;
}

/** The register behind the operator CounterExample of TLCExt. */
const counterexampleKey = "counterexample";

const mayReadCounterexample = reaches(
  (e) => e.kind === "builtin" && e.arguments.some((key) => key.kind === "literal" && key.value === counterexampleKey),
);

/** Whether the POSTCONDITION may depend on whether the search has found an error. */
export const readsCounterexample = ({ program, postcondition }: Problem): boolean =>
  postcondition !== null && mayReadCounterexample(program, postcondition.expr);

/** The register in which TLC counts for _POSSIBLE. */
const register = "s:_possible";

function keepCounts({ problem, evaluator, possible }: Finished): void {
  const counts = checksOf(problem, "possible").flatMap(({ name }, i): [string, Value][] => {
    const count = possible[i];
    return count === null ? [] : [[name, count]];
  });
  if (counts.length > 0) keep(evaluator, register, makeRecord(counts));
}

function keep(evaluator: Evaluator, key: string, value: Value): void {
  evaluator.registers.set(printValue(key), { key, value });
}

function postcondition({ problem, evaluator, facts, reach }: Finished, wanted: NamedExpr): Verdict | null {
  facts.level = 0;
  try {
    if (reach.extent === "all") facts.spec = specRecord(problem, wanted.expr);
    if (evaluator.constant(wanted.expr) === true) return null;
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const depth = Math.max(0, facts.diameter - 1);
    return limitOrError(error.diagnostic, depth, `POSTCONDITION ${wanted.name} was not checked: `);
  }
  return {
    kind: "assumption",
    of: "postcondition",
    name: wanted.name,
    diagnostic: evaluationDiagnostic("E535", { name: wanted.name }, wanted.span),
  };
}

function impossible({ problem, facts, possible, reach }: Finished): readonly Verdict[] {
  const depth = Math.max(0, facts.diameter - 1);
  return checksOf(problem, "possible")
    .filter((_, i) => (possible[i] ?? 0) === 0)
    .map(({ name, span, about: what }) =>
      reach.extent === "all"
        ? { kind: "assumption", of: "possible", name, diagnostic: evaluationDiagnostic("E538", { name, what }, span) }
        : {
            kind: "unknown",
            depth,
            reason: "incomplete",
            cause: "bound",
            detail: `no ${what} so far makes ${name} true, as _POSSIBLE requires`,
            span,
          },
    );
}
