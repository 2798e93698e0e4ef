// With `skipsUndefined`, a search goes on past undefined values such as `<<2, 1>>[0]`, instead of stopping at the first
// as TLC does. The bounded and the explicit search must then agree, and a verdict other than "undefined" must hold
// whatever the undefined value is.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import type { Value } from "../../src/core/value/index.ts";
import { StateMap } from "../../src/core/value/state-map.ts";
import { checkBounded, type WithVerdict } from "../with-verdict.ts";
import { createEvaluator, EvaluationError, isUndefinedValue, Judge } from "../../src/semantics/evaluator/index.ts";
import { type CheckOptions, silentReporter } from "../../src/semantics/verdict/report.ts";
import { Budget } from "../../src/runtime/index.ts";
import { disagreementIn } from "./agreement.ts";
import { mostlyDecided } from "./mostly-decided.ts";
import { problemOf } from "./problem-of.ts";
import { expressionModels, models } from "./wide/spec.ts";
import { isLong } from "../long-checks.ts";

const scale = isLong ? 100 : 1;
const length = 3;

const skipping = (problem: Problem): Problem => ({ ...problem, program: { ...problem.program, skipsUndefined: true } });

function search(problem: Problem, more: Partial<CheckOptions> = {}): Promise<WithVerdict> {
  const options = { length, maxErrors: 1, view: null, seed: 0, solver: "auto", encoding: "auto" };
  return checkBounded(problem, { ...options, budget: new Budget({ timeoutSeconds: 30 }), ...more }, silentReporter);
}

/** The outcome of a search, from the strongest to the weakest. */
type Finding = "counterexample" | "undefined" | "none";

/**
 * The strongest finding of the explicit evaluator within the bound. An error that is never skipped is a counterexample.
 */
function enumerated(problem: Problem): Finding {
  const { program, init, next, checkDeadlock } = problem;
  if (init === null || next === null) throw new Error("there are behaviours");
  const evaluator = createEvaluator(program);
  const judge = new Judge(problem, evaluator);
  const found = new Set<Finding>();
  const note = (error: EvaluationError | null): void =>
    void found.add(error !== null && isUndefinedValue(error.diagnostic) ? "undefined" : "counterexample");
  const statesAfter = (state: readonly Value[] | null): (readonly Value[])[] => {
    const states: Value[][] = [];
    try {
      if (state === null) evaluator.visitInitial(init, (values) => states.push([...values]));
      else evaluator.visitSuccessors(next, state, (values) => states.push([...values]));
      if (state !== null && states.length === 0 && checkDeadlock) note(null);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      note(error);
    }
    for (const successor of states) {
      judge.state(successor, (_, error) => note(error));
      if (state !== null) judge.step(state, successor, (_, error) => note(error));
    }
    return states;
  };
  const seen = new StateMap<true>();
  const isNew = (state: readonly Value[]): boolean => {
    const isKnown = seen.get(state) === true;
    seen.set(state, true);
    return !isKnown;
  };
  let level = statesAfter(null);
  for (let k = 0; k < length; k++) level = level.filter(isNew).flatMap(statesAfter);
  return found.has("counterexample") ? "counterexample" : found.has("undefined") ? "undefined" : "none";
}

function findingOf({ verdict }: WithVerdict): Finding {
  if (verdict.kind === "evaluation-error" && isUndefinedValue(verdict.diagnostic)) return "undefined";
  return verdict.kind === "holds" ? "none" : "counterexample";
}

/** Specs over x, y and z in 0..2, in which `At(0)` is undefined. */
function partialSpecs(): fc.Arbitrary<{ readonly text: string; readonly deadlock: boolean }> {
  /** Generates `shape` with `$1`, `$2` and so on replaced by the parts. */
  const filled = (shape: string, ...parts: fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
    fc.tuple(...parts).map((texts) => shape.replace(/\$(\d)/g, (_, i) => texts[i - 1]));
  const variable = fc.constantFrom("x", "y", "z", "1");
  const int = fc.oneof(variable, filled("At($1)", variable), filled("(($1 + At($2)) % 3)", variable, variable));
  const bool = (depth: number): fc.Arbitrary<string> => {
    const atom = fc.oneof(filled("$1 = $2", int, int), filled("$1 # 0", variable), filled("$1 < 2", int));
    if (depth === 0) return atom;
    const [less, v] = [bool(depth - 1), `v${depth}`];
    const shapes = [
      "($1 /\\ $2)",
      "($1 \\/ $2)",
      "($1 => $2)",
      "~($1)",
      "Either($1, $2)",
      "(IF $1 THEN $2 ELSE x = 1)",
    ];
    const quantified = ["\\A", "\\E"].map((q) => `(${q} ${v} \\in {x, 2} : At(${v}) = y \\/ ($1 /\\ ${v} = 0))`);
    return fc.oneof({ arbitrary: atom, weight: 4 }, ...[...shapes, ...quantified].map((s) => filled(s, less, less)));
  };
  /** Generates the ways to assign the variable `v`, with a random integer `$1` and a random condition `$2`. */
  const assignment = (v: string): fc.Arbitrary<string> =>
    fc.oneof(
      ...[`${v}' = $1`, `${v}' \\in {$1, 0}`, `UNCHANGED ${v}`, `${v}' = (${v} + 1) % 3`, `Put(${v}, $1, $2)`]
        .concat(`(${v}' = $1 \\/ ($2 /\\ ${v}' = 2))`, `(\\E e \\in 0..2 : At(e) # $1 /\\ ${v}' = e)`)
        .concat(`(IF $2 THEN ${v}' = $1 ELSE ${v}' = 1)`, `(\\A e \\in {1, x} : ${v}' = At(e))`)
        .map((shape) => filled(shape, int, bool(1))),
    );
  const guard = fc.oneof(fc.constant("TRUE"), bool(2));
  const after = fc.constantFrom("TRUE", "TRUE", "(x' = 0 \\/ At(x') > 0)", "(At(y') = 1 \\/ y' = 0)");
  const action = filled(
    "$1 /\\ $2 /\\ $3 /\\ $4 /\\ $5 /\\ $6",
    guard,
    guard,
    assignment("x"),
    assignment("y"),
    assignment("z"),
    after,
  );
  const invariant = fc.oneof(
    fc.constant("TRUE \\/ x = 0"),
    filled("x + y + z < 6 \\/ $1", bool(1)),
    filled("z < 2 \\/ ENABLED A \\/ $1", bool(0)),
    filled("x # 2 \\/ ~ENABLED <<B>>_z"),
  );
  const text = filled(
    "Init == x \\in {1, $1} /\\ y = 1 /\\ (At(x) = 2 \\/ x < 3) /\\ z = 1\nA == $2\nB == $3\nNext == A \\/ B\nInv == $4",
    fc.constantFrom("0", "1", "2"),
    action,
    action,
    invariant,
  );
  return fc.record({ text, deadlock: fc.boolean() });
}

/** Completes a spec of `partialSpecs`. `outside` is the value of `At(0)`; null leaves it undefined. */
function problemWith(
  { text, deadlock }: { readonly text: string; readonly deadlock: boolean },
  outside: number | null,
) {
  const head = "---- MODULE Spec ----\nEXTENDS Integers\nVARIABLES x, y, z";
  const at = `At(i) == ${outside === null ? "" : `IF i = 0 THEN ${outside} ELSE `}<<2, 1>>[i]`;
  const operators = "Either(a, b) == a \\/ b\nPut(v, e, c) == (c \\/ e = 1) /\\ v' = e";
  const config = `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}`;
  return problemOf([head, at, operators, text, "===="].join("\n"), config);
}

const valuesForUndefined = [0, 1, 2];

test("both evaluators skip the same steps, and what they conclude holds whatever the undefined value is", async () => {
  const findings = new Set<Finding>();
  const agrees = fc.property(partialSpecs(), async (spec) => {
    const problem = skipping(problemWith(spec, null));
    const found = findingOf(await search(problem));
    findings.add(found);
    expect(found).toBe(enumerated(problem));
    if (found !== "undefined")
      for (const value of valuesForUndefined) expect(enumerated(problemWith(spec, value))).toBe(found);
  });
  await fc.assert(agrees, { numRuns: 25 * scale });
  expect(findings.size).toBe(3); // every kind of finding has occurred
}, 3_600_000);

test("a search that chooses undefined values freely succeeds only if every value does", async () => {
  let successes = 0;
  const isRight = fc.property(partialSpecs(), async ({ text }) => {
    const spec = { text, deadlock: false };
    const { verdict } = await search(skipping(problemWith(spec, null)), { choosesUndefined: true });
    fc.pre(verdict.kind === "holds"); // only a success counts as a run
    successes++;
    for (const value of valuesForUndefined) expect(enumerated(problemWith(spec, value))).toBe("none");
  });
  await fc.assert(isRight, { numRuns: 4 * scale });
  expect(successes).toBeGreaterThan(0);
}, 3_600_000);

test("expressions of all kinds are undefined in the same states for both evaluators", async () => {
  await mostlyDecided(expressionModels(), 20 * scale, async ({ spec, config }) => {
    const found = await disagreementIn(skipping(problemOf(spec, config)));
    if (found !== "unsupported") expect(found, spec).toBe(null);
    return found !== "unsupported";
  });
}, 3_600_000);

test("both evaluators skip the same steps of models of all kinds", async () => {
  await mostlyDecided(models(), 20 * scale, async ({ spec, config }) => {
    const text = spec.replace(/^ASSUME .*/m, "").replace(/^Inv == (.*)/m, "Inv == vars = vars /\\ ($1)");
    const problem = skipping(problemOf(text, config.replace(/^(ACTION_)?CONSTRAINT.*/gm, "")));
    const result = await search(problem);
    const isDecided = [result.verdict, ...result.others].every(({ kind }) => kind !== "unknown");
    if (isDecided) expect(findingOf(result), text).toBe(enumerated(problem));
    return isDecided;
  });
}, 3_600_000);
