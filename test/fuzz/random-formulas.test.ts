import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Budget } from "../../src/runtime/index.ts";
import { compareEngines, pointsOf } from "../../src/analysis/compare/index.ts";
import { explore } from "../with-verdict.ts";
import { judgeLasso, truthOverLasso } from "../../src/semantics/lasso/index.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../src/semantics/verdict/verdict.ts";
import { createEvaluator, type Evaluator } from "../../src/semantics/evaluator/index.ts";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../src/core/ir/ir.ts";
import type { Trace } from "../../src/core/trace/trace.ts";
import { printValue } from "../../src/core/value/print.ts";
import type { Value } from "../../src/core/value/value.ts";
import { problemOf } from "./problem-of.ts";
import { temporalArbitrary, withActionParameters } from "./temporal-arbitrary.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { isLong } from "../long-checks.ts";
import { strategies } from "../../src/commands/portfolio/strategies.ts";
import { runRow } from "../../src/commands/runner/run-alone.ts";
import { modelOf } from "../frontend/model/project.ts";

const runs = isLong ? 1000 : 25;
const options = { ...plainOptions, seed: 0 };
const nothing = (): void => undefined;

/** Behaviours that repeat themselves, with at most `most` states in the way once around. If it `stutters`,
 *  a state may follow itself anywhere. */
function* lassos(problem: Problem, evaluator: Evaluator, most: number, stutters: boolean): Generator<Trace> {
  const { init, next } = problem;
  if (init === null || next === null) return;
  const key = (values: readonly Value[]): string => values.map(printValue).join();
  const kept = (values: readonly Value[]): boolean =>
    checksOf(problem, "restriction", "state").every((c) => evaluator.state(c.expr, values) === true);
  const followers = new Map<string, readonly (readonly Value[])[]>();
  const after = (values: readonly Value[]): readonly (readonly Value[])[] => {
    const known = followers.get(key(values));
    if (known !== undefined) return known;
    const found = new Map(evaluator.successors(next, values).map((s) => [key(s.values), s.values] as const));
    if (stutters) found.set(key(values), values);
    else found.delete(key(values));
    const list = [...found.values()].filter(kept);
    followers.set(key(values), list);
    return list;
  };
  const variables = problem.program.variables.map((v) => v.name);
  const trace = (states: readonly (readonly Value[])[], loop: number): Trace => ({
    variables,
    states: states.map((values) => ({ values, action: null })),
    loop,
  });
  const open = evaluator
    .initialStates(init)
    .map((s) => [s.values])
    .filter(([s]) => kept(s));
  for (let way = open.shift(); way !== undefined; way = open.shift()) {
    const end = after(way[way.length - 1]);
    yield trace(way, way.length - 1);
    for (let loop = 0; loop < way.length - 1; loop++)
      if (end.some((s) => key(s) === key(way[loop]))) yield trace(way, loop);
    if (way.length < most) open.push(...end.map((s) => [...way, s]));
  }
}

/** The first short behaviour of the spec that violates the property, by the definition of both. */
function bruteForce(problem: Problem, property: NamedExpr, stutters = false): Trace | null {
  const evaluator = createEvaluator(problem.program);
  for (const lasso of lassos(problem, evaluator, 5, stutters)) {
    if (
      truthOverLasso(problem, evaluator, lasso, property.expr, nothing).kind === "false" &&
      judgeLasso(problem, evaluator, lasso, nothing).kind === "accepted"
    )
      return lasso;
  }
  return null;
}

/** P as it was written, and not the parts of it that are checked one by one. */
function propertyOf(problem: Problem): NamedExpr {
  const definition = problem.program.definitions.find((d) => d.name === "P");
  if (definition === undefined) throw new Error("the spec defines P");
  return { name: "P", expr: definition.body, span: definition.span };
}

function told(verdict: Verdict): string {
  return verdict.kind === "unknown"
    ? `unknown ${verdict.detail}`
    : verdict.kind === "error"
      ? verdict.diagnostics.map((d) => d.message).join()
      : verdict.kind;
}

test("what explore says of random temporal properties is what enumerating short behaviours says", async () => {
  const seen = { holds: 0, violated: 0 };
  await fc.assert(
    fc.property(temporalArbitrary(), async ({ spec, config }) => {
      const problem = problemOf(spec, config);
      const { verdict } = await explore(problem, options, silentReporter);
      const found = bruteForce(problem, propertyOf(problem));
      expect(["holds", "violated"], `${spec}\n${told(verdict)}`).toContain(verdict.kind);
      if (verdict.kind === "holds") seen.holds++;
      if (verdict.kind === "violated") seen.violated++;
      // A violation was confirmed by definition already, unless it is one of safety: then a finite behaviour is enough,
      // and it may not be fair.
      if (found !== null)
        expect(
          verdict.kind,
          `${spec}\n${JSON.stringify(found.states.map((s) => s.values.map(printValue)))} back to ${found.loop}`,
        ).toBe("violated");
    }),
    { numRuns: runs },
  );
  expect(seen.holds).toBeGreaterThan(runs / 20);
  expect(seen.violated).toBeGreaterThan(runs / 20);
}, 3_600_000);

/** Null if a conjunct of the property is an action, which is rejected. */
function unlessAnAction(spec: string, config: string): Problem | null {
  try {
    return problemOf(spec, config);
  } catch (error) {
    if (error instanceof Error && error.message.startsWith("E325 ")) return null;
    throw error;
  }
}

test("no engine passes a property with action parameters that a short behaviour violates", async () => {
  let violated = 0;
  await fc.assert(
    fc.property(withActionParameters(), async ({ spec, config }) => {
      const problem = unlessAnAction(spec, config);
      if (problem === null || bruteForce(problem, propertyOf(problem), true) === null) return;
      violated++;
      const model = await modelOf({ "Spec.tla": spec, "Spec.cfg": config }, { spec: "Spec.tla" });
      for (const engine of ["explore", "bounded", "diagrams", "proof"] as const) {
        const { verdict } = await runRow(strategies[engine], model, { workers: 1, length: 5, crossCheck: false });
        expect(["violated", "unknown"], `${engine}\n${spec}`).toContain(verdict.kind);
      }
    }),
    { numRuns: runs },
  );
  expect(violated).toBeGreaterThan(runs / 20);
}, 3_600_000);

const bounded = {
  length: 5,
  maxErrors: 1,
  view: null,
  seed: 0,
  solver: "auto",
  encoding: "auto",
  budget: new Budget(),
  states: 1000,
  now: () => 0,
};

test("check and explore agree on random temporal properties, and accept each other's counterexamples", async () => {
  let accepted = 0;
  await fc.assert(
    fc.property(temporalArbitrary(), async ({ spec, config }) => {
      const comparison = await compareEngines(problemOf(spec, config), bounded, silentReporter);
      const points = pointsOf(comparison);
      const open = points.filter((p) => p.agree === false || Object.values(p.said).includes("cannot tell"));
      expect(open, spec).toEqual([]);
      accepted += comparison.liveness.points.length;
    }),
    { numRuns: runs },
  );
  expect(accepted).toBeGreaterThan(runs / 10);
}, 3_600_000);
