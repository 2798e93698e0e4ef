// Differential tests of symbolic paths against enumeration, on random specs. Observations are partial, so most variables
// stay hidden.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  emptyPath,
  extend,
  hasTruth,
  hasValues,
  type Move,
  solveSync,
  type State,
  type SymbolicPath,
  statesOf,
} from "../../src/analysis/symbolic-path/index.ts";
import { Follower, HybridFollower, type LineAnswer } from "../../src/analysis/trace-validation/index.ts";
import { splitTransitions } from "../../src/commands/api/explorer/split-transitions.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { type Json, jsonOf, type LogLine } from "../../src/core/log/index.ts";
import { equalValues, printValue, type Value } from "../../src/core/value/index.ts";
import { createLevelled, EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { problemOf } from "./problem-of.ts";
import { edgeCases, specArbitrary } from "./spec-arbitrary.ts";

const runs = isLong ? 500 : 60;
const config = "INIT Init\nNEXT Next\nINVARIANT Bound\nCONSTANTS P = {p1, p2}\n N = N\n";

/** Choices that the encoder makes by integer inputs, with arithmetic on them. */
const integers = {
  ...edgeCases,
  x: [...edgeCases.x, "\\E t \\in 0..299 : t > 290 + y /\\ x' = t % 3", "\\E t \\in 1..280 : x' = (y + 2) \\div t % 3"],
  y: [...edgeCases.y, "\\E t \\in 0..270 : t + x = 269 /\\ y' = t - 267"],
};

const cases = fc.tuple(specArbitrary(integers), fc.array(fc.nat(1000), { minLength: 60, maxLength: 90 }));

function picker(choices: readonly number[]): (below: number) => number {
  let position = 0;
  return (below) => choices[position++ % choices.length] % Math.max(1, below);
}

const keyOf = (state: State): string => state.map(printValue).join("|");

const distinct = (states: readonly State[]): readonly State[] => [
  ...new Map(states.map((s) => [keyOf(s), s])).values(),
];

/** A path, and the last states of its behaviours by enumeration. */
interface Pair {
  readonly path: SymbolicPath;
  readonly states: readonly State[];
  readonly length: number;
}

/** Returns a random move, and the states after it. Throws `EvaluationError`. */
function randomMove(problem: Problem, pair: Pair, seen: readonly State[], pick: (below: number) => number) {
  const { program, init, next, checks } = problem;
  const { evaluator, atLevel } = createLevelled(program);
  atLevel(pair.length);
  const kind = pair.length === 0 ? 0 : pick(6);
  const formula = pair.length === 0 ? init : next;
  if (kind <= 2 && formula !== null) {
    const parts = [formula, ...splitTransitions(program, formula, pair.length === 0)];
    const action = parts[pick(2) * pick(parts.length)];
    const found =
      pair.length === 0 ? evaluator.initialStates(action) : pair.states.flatMap((s) => evaluator.successors(action, s));
    return { move: { kind: "step", action } satisfies Move, states: distinct(found.map(({ values }) => values)) };
  }
  if (kind === 3) {
    const [{ expr }, truth] = [checks[0], pick(2) === 0];
    const move: Move = { kind: "assume", condition: hasTruth(expr, truth, "state") };
    return { move, states: pair.states.filter((state) => evaluator.state(expr, state) === truth) };
  }
  // each value is mostly a possible one, but their combination need not be
  const source = (): State => (pick(5) === 0 ? seen[pick(seen.length)] : pair.states[pick(pair.states.length)]);
  const values = new Map<number, Value>(
    program.variables.flatMap(({ id }) => (pick(3) === 0 ? [[id, source()[id]]] : [])),
  );
  const move: Move = { kind: "assume", condition: hasValues(values, "state") };
  return { move, states: pair.states.filter((state) => [...values].every(([id, v]) => equalValues(state[id], v))) };
}

test("a path is possible exactly if enumeration leaves a state, also after going back", async () => {
  const counts = { possible: 0, impossible: 0, unknown: 0 };
  await fc.assert(
    fc.property(cases, ([spec, choices]) => {
      const [problem, pick] = [problemOf(spec, config), picker(choices)];
      const pairs: Pair[] = [{ path: emptyPath(problem.program), states: [], length: 0 }];
      for (let moves = 0; moves < 12; moves++) {
        const from = pairs[pick(4) === 0 ? pick(pairs.length) : pairs.length - 1];
        let next: ReturnType<typeof randomMove>;
        try {
          next = randomMove(
            problem,
            from,
            pairs.flatMap((pair) => pair.states),
            pick,
          );
        } catch (error) {
          if (error instanceof EvaluationError) return;
          throw error;
        }
        const { move, states } = next;
        const path = solveSync(extend(from.path, [move]));
        counts[path.kind]++;
        if (path.kind === "unknown") expect(path.reason, spec).not.toMatch(/cannot confirm/);
        else expect(path.kind, spec).toBe(states.length > 0 ? "possible" : "impossible");
        if (path.kind !== "possible" || states.length > 500) continue;
        const length = from.length + (move.kind === "step" ? 1 : 0);
        const behaviour = statesOf(path.witness);
        expect(behaviour).toHaveLength(length);
        expect(states.map(keyOf), spec).toContain(keyOf(behaviour[length - 1].values));
        pairs.push({ path, states, length });
      }
    }),
    { numRuns: runs },
  );
  expect(counts.impossible).toBeGreaterThan(runs / 2);
  expect(counts.unknown).toBeLessThan(counts.possible / 20);
});

/** Logs a random walk with gaps. Some lines get the action, the arguments or the values of another step. */
function randomLog({ program, init, next }: Problem, pick: (below: number) => number): readonly LogLine[] {
  const { evaluator, atLevel } = createLevelled(program);
  const initial = init === null ? [] : evaluator.initialStates(init);
  const lines: LogLine[] = [];
  let state = initial.at(pick(initial.length))?.values;
  for (let line = 1; line <= 6 && state !== undefined && next !== null; line++) {
    atLevel(line);
    const steps = evaluator.successors(next, state);
    if (steps.length === 0) break;
    const step = steps[pick(steps.length)];
    const source = (): typeof step => (pick(8) === 0 ? steps[pick(steps.length)] : step);
    const values = program.variables.flatMap(({ id, name }) =>
      pick(3) === 0 ? [[name, jsonOf(source().values[id])]] : [],
    );
    const action = pick(4) === 0 ? null : source().action.name;
    const given: Json =
      action === null || pick(2) === 0 ? null : source().action.arguments.map((one) => jsonOf(one.value));
    const logged = { file: "", line, action, arguments: given, process: null, clock: null };
    if (pick(8) > 0) lines.push({ ...logged, values: Object.fromEntries(values) });
    state = step.values;
  }
  return lines;
}

const verdictOf = (answer: LineAnswer): string =>
  answer.kind === "refused" && answer.refusal.reason.kind === "invariant" ? "violated" : answer.kind;

test("a log has the same verdicts on the path, with bound arguments and by enumeration", async () => {
  const counts = new Map<string, number>();
  await fc.assert(
    fc.property(cases, async ([spec, choices]) => {
      const [problem, pick] = [problemOf(spec, config), picker(choices)];
      const options = { unlogged: pick(3) === 0 ? 1 : 0 };
      let log: readonly LogLine[];
      try {
        log = randomLog(problem, pick);
      } catch (error) {
        if (error instanceof EvaluationError) return;
        throw error;
      }
      const expected = await withTuning({ "logs.maxUnbound": 1000 }, () => {
        const follower = new Follower(problem, options);
        return log.map((line) => verdictOf(follower.accepts(line)));
      });
      if (expected.some((verdict) => !["accepted", "refused", "violated"].includes(verdict))) return;
      const tuning = { "paths.enumeration.maxSuccessors": [0, 0, 3, 1000][pick(4)], "logs.maxUnbound": 0 };
      const found = await withTuning(tuning, () => {
        const follower = new HybridFollower(problem, options);
        return log.map((line) => {
          const verdict = verdictOf(solveSync(follower.accepts(line)));
          const key = `${verdict} ${follower.snapshot.symbolic === null ? "explicitly" : "on the path"}`;
          counts.set(key, (counts.get(key) ?? 0) + 1);
          return verdict;
        });
      });
      expect(found, `${spec}\n${JSON.stringify([options, tuning, log])}`).toEqual(expected);
    }),
    { numRuns: runs },
  );
  for (const verdict of ["accepted", "refused", "violated"])
    expect(counts.get(`${verdict} on the path`)).toBeGreaterThan(0);
});
