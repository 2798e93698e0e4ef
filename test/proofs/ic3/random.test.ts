import * as fc from "fast-check";
import { expect, test } from "vitest";
import { pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { begin } from "../../../src/commands/task/run.ts";
import { Pipeline } from "../../../src/proofs/provers/pipeline.ts";
import { proveBySamples } from "../../../src/proofs/provers/samples.ts";
import { type Overrides, withTuning } from "../../override-tuning.ts";
import { indexSetArbitrary } from "../../fuzz/index-set-arbitrary.ts";
import { specArbitrary } from "../../fuzz/spec-arbitrary.ts";
import { enumerate } from "./enumerate.ts";
import { provingOf } from "./prove-text.ts";
import { isLong } from "../../long-checks.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

const runs = isLong ? 1000 : 50;

const invariants = [
  "x <= 2 /\\ y <= 2",
  "x + y < 5",
  "s # P \\/ x = 0",
  "Len(q) <= 2",
  "h # N => h.n <= 2",
  "\\A r \\in P : f[r] <= 2",
  "\\A i \\in DOMAIN q : q[i] \\in P",
  "~(x = 2 /\\ y = 2 /\\ s = P)",
  "\\A r \\in P : r \\in s => f[r] < 3",
  "h = N \\/ h.o \\in P",
  "x # 3",
  "f[CHOOSE r \\in P : TRUE] < 2 \\/ s # {}",
  "q = <<>> \\/ Head(q) \\in P",
  "~(h # N /\\ Len(q) = 2)",
  "TRUE",
];
const properties = [
  "TRUE",
  "x' # x + 2",
  "Len(q') <= Len(q) + 1",
  "s' # P \\/ s # {}",
  "h' # N \\/ h # N => TRUE",
  "y' <= y + 2",
];
const actionConstraints = ["TRUE", "TRUE", "x' # 1", "s' # s \\/ x' # x", "Len(q') < 2", "h' = N \\/ h = N"];

const byNext = { limits: { rounds: 60, bits: 4000 }, queries: 0 };
const byReachable = { limits: { rounds: 0, bits: 4000 }, queries: 30_000 };
const byBothInTurn = [
  { limits: { rounds: 60, bits: 4000, terms: 0 }, queries: 1 },
  { limits: { rounds: 60, bits: 4000, terms: 0 }, queries: 40 },
  { limits: { rounds: 60, bits: 4000 }, queries: 30_000 },
];

/** A random spec with an invariant, an action property and perhaps an action constraint; and its config. */
const problems = fc
  .tuple(
    specArbitrary(),
    fc.constantFrom(...invariants),
    fc.constantFrom(...properties),
    fc.constantFrom(...actionConstraints),
    fc.boolean(),
  )
  .map(([spec, invariant, property, kept, deadlock]) => ({
    spec: spec.replace(/====$/, `Inv == ${invariant}\nProp == [][${property}]_vars\nKept == ${kept}\n====\n`),
    config: `INIT Init\nNEXT Next\nCONSTRAINT Bound\n${kept === "TRUE" ? "" : "ACTION_CONSTRAINT Kept\n"}INVARIANT Inv\nPROPERTY Prop\nCONSTANTS P = {p1, p2}\n N = N\nCHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}\n`,
  }));

test("a proof is found exactly where enumeration finds nothing bad", async () => {
  const answers = { proved: 0, inductive: 0, bad: 0, unknown: 0 };
  await fc.assert(
    fc.property(
      problems,
      fc.constantFrom([byNext], [byReachable], byBothInTurn),
      fc.constantFrom(0, 1, 3),
      async ({ spec, config }, turns, induction) => {
        const { problem, prove } = provingOf(spec, config);
        const expected = enumerate(problem, 4000);
        if (expected.kind === "large") return;
        const { engine, verdict } = await prove(turns, induction);
        const what = `${spec}\n${config}`;
        if (verdict.kind === "unknown") answers.unknown++;
        else if (verdict.kind === "proved") {
          answers.proved++;
          if (engine === "k-induction") answers.inductive++;
          expect(expected.kind, what).toBe("safe");
        } else {
          answers.bad++;
          expect(expected, what).toEqual({
            kind: "bad",
            steps: "trace" in verdict ? verdict.trace.states.length - 1 : 0,
          });
        }
      },
    ),
    { numRuns: runs },
  );
  expect(answers.proved).toBeGreaterThan(runs / 3);
  expect(answers.inductive).toBeGreaterThan(runs / 6);
  expect(answers.bad).toBeGreaterThan(runs / 6);
  expect(answers.unknown, "specs of finite shape are decided").toBe(0);
}, 3_600_000);

test("a proof that speaks of the guards of actions is found where enumeration finds nothing bad", async () => {
  const answers = new Map<string, number>();
  await fc.assert(
    fc.property(problems, async ({ spec, config }) => {
      const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config }));
      const { problem } = pose(model);
      if (problem === null) return expect.unreachable(spec);
      const expected = enumerate(problem, 4000);
      if (expected.kind === "large") return;
      const report = await new Pipeline().guards({ model, problem, options: {}, run: begin({}) });
      if (report === null) return; // no guard can be spoken of
      const verdict = verdictOf(report);
      answers.set(verdict.kind, (answers.get(verdict.kind) ?? 0) + 1);
      expectSame(verdict, expected, `${spec}\n${config}`);
    }),
    { numRuns: runs },
  );
  expect(answers.get("proved")).toBeGreaterThan(runs / 3);
}, 3_600_000);

test("functions over named sets are proved where enumeration finds nothing bad", async () => {
  const answers = new Map<string, number>();
  await fc.assert(
    fc.property(indexSetArbitrary(), fc.constantFrom(0, 1), async ({ spec, config }, induction) => {
      const { problem, prove, recheck } = provingOf(spec, config);
      const expected = enumerate(problem, 4000);
      if (expected.kind === "large") return;
      const rejected: string[] = [];
      const { verdict } = await prove(undefined, induction, async (certificate) => {
        const report = await recheck(certificate);
        if (!report.proved) rejected.push(certificate.text);
        return report;
      });
      // only of model values it is a guess that they are interchangeable
      if (!config.includes("CONSTANTS")) expect(rejected, spec).toEqual([]);
      answers.set(verdict.kind, (answers.get(verdict.kind) ?? 0) + 1);
      expectSame(verdict, expected, `${spec}\n${config}`);
    }),
    { numRuns: runs },
  );
  expect(answers.get("proved")).toBeGreaterThan(runs / 3);
  expect(answers.get("violated")).toBeGreaterThan(runs / 10);
}, 3_600_000);

/** Without walks, each false lemma must be refuted through those that support it. */
const samplings = fc.constantFrom<Overrides>(
  {},
  { "samples.maxBits": 1, "samples.initialStates": 1 },
  { "samples.first.states": 3, "samples.burst.states": 2, "samples.clauses.nodes": 1, "samples.maxGroup": 1 },
);

test("clauses from sampled states are a proof where enumeration finds nothing bad", async () => {
  const answers = new Map<string, number>();
  await fc.assert(
    fc.property(fc.oneof(problems, indexSetArbitrary()), samplings, async ({ spec, config }, sampling) => {
      const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config }));
      const { problem } = pose(model);
      if (problem === null) return expect.unreachable(spec);
      const expected = enumerate(problem, 4000);
      if (expected.kind === "large") return;
      const task = { model, problem, options: {}, run: begin({}) };
      const verdict = verdictOf(await withTuning(sampling, () => proveBySamples(task)));
      answers.set(verdict.kind, (answers.get(verdict.kind) ?? 0) + 1);
      expectSame(verdict, expected, `${spec}\n${config}`);
    }),
    { numRuns: runs },
  );
  expect(answers.get("proved")).toBeGreaterThan(runs / 3);
  expect(answers.get("violated")).toBeGreaterThan(runs / 20);
}, 3_600_000);

/** Expects the verdict that enumeration gives. */
function expectSame(verdict: Verdict, expected: ReturnType<typeof enumerate>, what: string): void {
  expect(verdict.kind, what).not.toBe("unknown");
  const steps = "trace" in verdict ? verdict.trace.states.length - 1 : 0;
  const found = verdict.kind === "proved" ? { kind: "safe" } : { kind: "bad", steps };
  expect(expected, what).toMatchObject(found);
}
