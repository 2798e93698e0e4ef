import { EvaluationError, type Evaluator } from "../../eval/explicit/index.ts";
import { evaluationDiagnostic } from "../../eval/explicit/catalogue.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { makeRecord, makeSet } from "../../core/value/construct.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { limitVerdict } from "../../eval/verdict/limit-verdict.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import type { Counts } from "../../search/counters.ts";
import type { Facts } from "../../search/facts.ts";

/** A search that has found nothing wrong. `complete`: it has seen all states. */
export interface Finished {
  readonly problem: Problem;
  readonly evaluator: Evaluator;
  readonly facts: Facts;
  readonly possible: Counts["possible"];
  readonly complete: boolean;
  /** The spec has ended the search. TLC evaluates the POSTCONDITION then too. */
  readonly isExit?: boolean;
}

/** What is wrong with the states as a whole: a POSTCONDITION, or else what _POSSIBLE names and nothing makes true.
 *  Empty where all is well. */
export function afterSearch(finished: Finished): readonly Verdict[] {
  keepCounts(finished);
  keep(
    finished.evaluator,
    "counterexample",
    makeRecord([
      ["action", makeSet([])],
      ["state", makeSet([])],
    ]),
  );
  const wrong = postcondition(finished);
  return wrong === null ? impossible(finished) : [wrong];
}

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

function postcondition({ problem, evaluator, facts, complete, isExit = false }: Finished): Verdict | null {
  const { postcondition: wanted } = problem;
  if (wanted === null || !(complete || isExit)) return null; // until then its obligation stays open
  facts.level = 0;
  try {
    if (evaluator.constant(wanted.expr) === true) return null;
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const depth = Math.max(0, facts.diameter - 1);
    const unknown = limitVerdict(error.diagnostic, depth, `POSTCONDITION ${wanted.name} was not checked: `);
    if (unknown === null) throw error;
    return unknown;
  }
  return {
    kind: "assumption",
    name: wanted.name,
    diagnostic: evaluationDiagnostic("E535", { name: wanted.name }, wanted.span),
  };
}

function impossible({ problem, facts, possible, complete }: Finished): readonly Verdict[] {
  const depth = Math.max(0, facts.diameter - 1);
  return checksOf(problem, "possible")
    .filter((_, i) => (possible[i] ?? 0) === 0)
    .map(({ name, span, about: what }) =>
      complete
        ? { kind: "assumption", name, diagnostic: evaluationDiagnostic("E538", { name, what }, span) }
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
