// Guess of the module Apalache is a free choice where Init or Next makes it, and unknown anywhere else.
import { expect, test } from "vitest";
import { printValue } from "../../src/core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../src/semantics/evaluator/index.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { check, exitCodeOf, explore, memoryHost, type Model, prove, simulate } from "../../src/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { module } from "../apps/cli/talus.ts";

const library = module(
  "Lib",
  "LOCAL INSTANCE Apalache",
  "CONSTANT S",
  "VARIABLE v",
  "LOCAL Any(T) == Guess(T)",
  "Step == v' = Any(S)",
);

function modelOf(lines: readonly string[], config = "INIT Init NEXT Next"): Model {
  const text = module("M", "EXTENDS Integers, Sequences, Option", "VARIABLE x", ...lines);
  return readModel({ spec: "M.tla" }, memoryHost({ "M.tla": text, "M.cfg": config, "Lib.tla": library }));
}

/** Operators that reach Guess in various ways: through parameters, instances and recursion. */
const definitions = [
  "Pick(S) == Guess(S)",
  "Constant == Guess({1, 2})",
  "Above == Guess({x + 1, x + 2})",
  "Set(v) == x' = v",
  "Pair(v) == x' = <<v, v>>",
  "Apply(F(_)) == x' = F({1, 2})",
  "Step == x' = Guess({1, 2})",
  "L == INSTANCE Lib WITH S <- {1, 2}, v <- x",
  "P(T) == INSTANCE Lib WITH S <- T, v <- x",
  "RECURSIVE Down(_)",
  "Down(n) == IF n = 0 THEN Step ELSE Down(n - 1)",
];

/** Returns the values of x after one step from 0. Returns "unknown" if a Guess cannot be made a choice there (E532),
 *  and "error" for any other evaluation error. */
function successors(next: string): string {
  const { problem, diagnostics } = pose(modelOf([...definitions, "Init == x = 0", `Next == ${next}`]));
  if (problem?.next == null) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  try {
    const steps = createEvaluator(problem.program).successors(problem.next, [0]);
    return [...new Set(steps.map(({ values }) => printValue(values[0])))].sort().join(" ");
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return error.diagnostic.code === "E532" ? "unknown" : "error";
  }
}

// Columns: Next, and the expected result of `successors`.
test.each([
  ["x' = Guess({1, 2})", "1 2"],
  ["x' := Guess(1..2)", "1 2"],
  ["x' = Guess({1, 2}) + Guess({1, 2})", "2 3 4"],
  ["x' = [<<0, 0>> EXCEPT ![Guess(1..2)] = @ + Guess({5, 6})]", "<<0, 5>> <<0, 6>> <<5, 0>> <<6, 0>>"],
  ["x' \\in Guess({{1}, {2, 3}})", "1 2 3"],
  ["x' = IF x = 0 THEN Guess({1, 2}) ELSE Guess({})", "1 2"],
  ["x' = Pick({1, 2}) /\\ x' > 1", "2"],
  ["x' = Above", "1 2"],
  ["x' = OptionGuess({1, 2})", "[Some |-> 1] [Some |-> 2]"],
  ["Set(Guess({1, 2}))", "1 2"],
  ["L!Step", "1 2"],
  ["P({3, 4})!Step", "3 4"],
  ["Down(2)", "1 2"],
  ["x = 0 => \\A i \\in {1} : Step", "1 2"],
  ["LET g == Guess({1, 2}) IN Pair(g)", "<<1, 1>> <<2, 2>>"],
  ["LET g == Guess({1, 2})  h == Guess({g, 3}) IN x' = 10 * g + h", "11 13 22 23"],
  ["LET A(k) == x' = Guess({k, 5})  B == A(1) IN B \\/ A(2)", "1 2 5"],
  ["LET g == Guess(1..x) IN IF x > 0 THEN x' = g ELSE x' = 7", "7"],
  ["LET g == Guess(1..x) IN x > 0 /\\ x' = g", ""],
  // an empty set must not disable the step
  ["x' = Guess(1..x)", "error"],
  ["x' = Guess({x} \\ {0})", "error"],
  ["x' = Guess([{1} -> 1..x])", "error"],
  ["x' = Guess([1..x -> 1..x])", "<<>>"],
  ["LET g == Guess({}) IN x' = (IF x > 0 THEN g ELSE 7)", "7"],
  ["x' = Constant", "1 2"],
  ["Pair(Guess({1, 2}))", "<<1, 1>> <<1, 2>> <<2, 1>> <<2, 2>>"],
  ["x' = [i \\in 1..2 |-> Guess({1, 2})]", "<<1, 1>> <<1, 2>> <<2, 1>> <<2, 2>>"],
  ["x' = [i \\in 1..2 |-> Guess(1..i)]", "<<1, 1>> <<1, 2>>"],
  ["x' = [i \\in 1..x |-> Guess({1 \\div x})]", "<<>>"],
  ["x' = {Guess({a, b}) : <<a, b>> \\in {<<1, 2>>}}", "{1} {2}"],
  ["x' = CASE x = 0 -> Guess({1, 2}) [] OTHER -> Guess({1 \\div x})", "1 2"],
  ["x' = Guess({Guess({1, 2})})", "1 2"],
  ["x' \\in 1..2 /\\ ~Step", "1 2"],
  ["x' \\in 1..2 /\\ x' # Guess({1})", "2"],
  ["IF x = Guess({0, 1}) THEN x' = 1 ELSE x' = 2", "1 2"],
  ["ENABLED Step /\\ x' = 1", "1"],
  ["LET b == Guess({1, 2}) = 1 IN x' = <<b, b>>", "<<FALSE, FALSE>> <<TRUE, TRUE>>"],
  ["LET Both(w) == <<w, w>> IN x' = Both(Guess({1, 2}))", "<<1, 1>> <<1, 2>> <<2, 1>> <<2, 2>>"],
  ["Apply(Guess)", "unknown"],
  ["x' = [<<0>> EXCEPT ![1] = Guess({@, 1})]", "unknown"],
  // the set is not evaluated before its guard
  ["x' = (x > 0 /\\ Guess({1 \\div x}) = 1)", "FALSE"],
  ["LET g == Guess({1 \\div x}) IN x' = (IF x > 0 THEN g ELSE 7)", "7"],
  ["LET g == Guess({x, 5}) IN x' = 1 /\\ g' = 1", "unknown"],
])("the successors under %s are %j", (next, expected) => {
  expect(successors(next)).toBe(expected);
});

const counter = [
  "Init == x = Guess({0, 1})",
  "Next == x' = Guess({n \\in 0..3 : n <= x + 1})",
  "Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
  "Small == x < 3",
  "Typed == x \\in 0..3",
  "Guessed == x # Guess({4, 2})",
  "Same == [][Next]_x",
  "Moves == []<>(x # 1)",
  "Top == <>(x = 3)",
];
const bounded = (model: Model) => check(model, { engines: ["bounded"], length: 3, workers: 1 });
const explicit = (model: Model) => explore(model, { workers: 1 });
const proved = (model: Model) => prove(model, { workers: 1 });

// Columns: the command, the check, the exit code, and the function that runs the command. Exit code 0 is success, 12 a
// violated invariant, 13 a violated property, and 20 unknown.
test.each([
  ["bounded", "INVARIANT Small", 12, bounded],
  ["explore", "INVARIANT Small", 12, explicit],
  ["simulate", "INVARIANT Small", 12, simulate],
  ["prove", "INVARIANT Small", 12, proved],
  ["prove", "INVARIANT Typed", 0, proved],
  ["bounded", "INVARIANT Guessed", 20, bounded],
  ["explore", "INVARIANT Guessed", 20, explicit],
  ["explore", "PROPERTY Same", 20, explicit],
  ["explore", "PROPERTY Moves", 0, explicit],
  ["prove", "PROPERTY Moves", 0, proved],
  ["prove", "PROPERTY Top", 13, proved],
  ["explore", "PROPERTY Top", 13, explicit],
])("%s, %s: exit code %d", async (_, checked, code, run) => {
  expect(exitCodeOf(await run(modelOf(counter, `SPECIFICATION Spec ${checked}`)))).toBe(code);
});
