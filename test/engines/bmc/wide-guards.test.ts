// Counterexamples that need "no element of a wide interval fits", which has no witness.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { pose } from "../../../src/frontend/model/index.ts";
import { check } from "../../../src/index.ts";
import { createEvaluator, EvaluationError } from "../../../src/semantics/evaluator/index.ts";
import { definitionOf } from "../../core/ir/lowered-program.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const r = String.raw;

function checkTank(guard: string, config: string) {
  const lines = [
    "VARIABLE level",
    "Most == 1000000000",
    "Fits(amount) == LET total == level + amount IN total <= 2 * Most",
    "Init == level = 0",
    r`Fill == \E d \in 1..Most : ${guard} /\ level' = level + d`,
    "HasRoom == ENABLED Fill",
    r`Some == \E d \in level..level + Most : ${guard}`,
    r`NotAll == ~\A d \in 1..Most : (${guard}) => FALSE`,
  ];
  return check(modelOfLines(lines, `INIT Init NEXT Fill ${config}`), { engines: ["bounded"], length: 3, workers: 1 });
}

const unchecked = "CHECK_DEADLOCK FALSE";

test.each([
  ["level + d <= 2 * Most", "", "deadlock", 2],
  ["level + d <= 2 * Most", `INVARIANT HasRoom ${unchecked}`, "violated", 2],
  [r`level >= 0 /\ Fits(d)`, `INVARIANT NotAll ${unchecked}`, "violated", 2],
  ["Fits(d)", `INVARIANT Some ${unchecked}`, "violated", 2],
])("a linear guard is replayed: %s, %s", async (guard, config, kind, steps) => {
  expect((await checkTank(guard, config)).verdict).toMatchObject({ kind, trace: { states: { length: steps + 1 } } });
});

test("any other guard leaves the trace unconfirmed, and names the quantifier", async () => {
  const guard = r`(level + d <= 2 * Most \/ level < 0)`;
  const { verdict, warnings, model } = await withTuning({ "integers.replay": 1 }, () =>
    checkTank(guard, `INVARIANT HasRoom ${unchecked}`),
  );
  const span = (verdict.kind === "unknown" ? verdict.span : undefined) ?? expect.unreachable();
  expect(model.sources.get(span.file)?.slice(span.start, span.end)).toBe("1..Most");
  expect(warnings).toMatchObject([{ code: "W618", message: expect.stringContaining("level = 2000000000"), span }]);
});

test("narrowing changes neither the successors nor the errors", async () => {
  const term = fc.constantFrom(
    "d",
    "x",
    "3 * d",
    "d * (-2)",
    "(x - d)",
    "(-d)",
    "0 * d",
    "7",
    "(d % 3)",
    r`(5 \div x)`,
    '"a"',
  );
  const side = fc.oneof(
    term,
    fc.tuple(term, term).map((terms) => terms.join(" + ")),
  );
  const guard = fc.tuple(side, fc.constantFrom("=", "#", "<", ">", "<=", ">="), side).map((parts) => parts.join(" "));
  for (const guards of await fc.sample(fc.array(guard, { minLength: 1, maxLength: 3 }), { numRuns: 40 })) {
    const next = r`Next == \E d \in (-9000)..9000 : ${guards.join(r` /\ `)} /\ d * d < 400 /\ x' = d`;
    const { problem, diagnostics } = pose(modelOfLines(["VARIABLE x", "Init == x = 0", next], "INIT Init NEXT Next"));
    const { program } = problem ?? expect.unreachable(`${next}: ${diagnostics[0].message}`);
    const [plain, narrowed] = [false, true].map((narrowsIntervals) => {
      const evaluator = createEvaluator(program, { narrowsIntervals });
      return [-5, 0, 4].map((x) => {
        try {
          return evaluator.successors(definitionOf(program, "Next").body, [x]).map(({ values }) => values[0]);
        } catch (error) {
          if (error instanceof EvaluationError) return error.diagnostic.message;
          throw error;
        }
      });
    });
    expect(narrowed, next).toEqual(plain);
  }
});
