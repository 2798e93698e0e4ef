// The parts of the cross-check that compare an encoding with concrete values, against enumeration.
import { expect, test } from "vitest";
import { Matcher } from "../../../../src/engines/shared/cross-check/matcher.ts";
import { PartialEvaluator } from "../../../../src/engines/shared/cross-check/partial-evaluator.ts";
import { RandomInputs } from "../../../../src/engines/shared/cross-check/random-inputs.ts";
import { decodability, Probe } from "../../../../src/engines/shared/cross-check/index.ts";
import { equalValues, makeTuple, modelValue, type Value } from "../../../../src/core/value/index.ts";
import { printValue } from "../../../../src/core/value/print.ts";
import { createEvaluator } from "../../../../src/semantics/evaluator/index.ts";
import { initialStep } from "../../../../encodings/tla/index.ts";
import { createMachine } from "../../../../encodings/unrolling/create-machine.ts";
import { pose } from "../../../../src/frontend/model/index.ts";
import { createSolver } from "../../../../src/solver/index.ts";
import { Evaluator } from "../../../../src/solver/term/evaluate.ts";
import { not, TermTable, TRUE } from "../../../../src/solver/term/term-table.ts";
import { randomSource, randomTerms } from "../../../solver/circuits.ts";
import { modelOfLines } from "../../../soundness/model-of-lines.ts";
import { rows } from "../../../tables/rows-of.ts";

function problemOf(init: string, constants = "A = a B = b") {
  const lines = ["CONSTANTS A, B, C", "VARIABLE x", `Init == ${init}`, "Next == x' = x"];
  const { problem } = pose(modelOfLines(lines, `INIT Init NEXT Next CONSTANTS C = c ${constants}`));
  return problem?.init == null ? expect.unreachable(init) : { ...problem, init: problem.init };
}

function valuesOf(text: string, constants?: string): readonly Value[] {
  const { program, init } = problemOf(text, constants);
  return createEvaluator(program)
    .initialStates(init)
    .map(({ values }) => values[0]);
}

const inits = rows`
  x \in BOOLEAN ;; \E v \in 0..2 : x = <<v, v = 1>> ;; x \in {0, 1} \X BOOLEAN ;; x \in {A, C} ;; x \in SUBSET {A, C} ;; x = "a"
  \E v \in {A, C} : x = {v, B} ;; x \in [{A, C} -> {B, C}] ;; \E S \in SUBSET {A, B} : x = [v \in S |-> A] ;; x = <<A, B>>
  x = <<A, A>> ;; x = <<A>> ;; x = {A} ;; x = {{A}, {A, B}} ;; x = {{A}, {B}} ;; x = (A :> {B}) ;; x = (A :> {A}) ;; x = [a |-> A]
  x = 1 \/ x \in SUBSET {A} \/ x \in [{1} -> {A, C}] ;; \E v \in 0..300 : v < 2 /\ x = v + 1`;

const swapped = "A = b B = a";
const universe = [undefined, swapped].flatMap((constants) =>
  valuesOf(inits.map((init) => `(${init})`).join(" \\/ "), constants),
);

test.each(inits)("the encoding of %s matches its own values, or their permutations", async (text) => {
  const { program, init } = problemOf(text);
  const machine = createMachine(program, "bits");
  const { inputs, taken, state } = initialStep(machine, init);
  const solver = await createSolver("sat", machine.m.terms);
  for (const term of [...inputs, taken]) solver.assert(term);
  expect(decodability(machine)(state[0])).toBe(true);
  for (const groups of [[], [["a", "b"].map(modelValue)]]) {
    const own = [...valuesOf(text), ...groups.flatMap(() => valuesOf(text, swapped))];
    const matcher = new Matcher(machine.m, groups);
    for (const value of universe) {
      const { kind } = await solver.check([
        matcher.isPermutation,
        matcher.matches(state[0] ?? expect.unreachable(), value),
      ]);
      expect(kind === "sat", printValue(value)).toBe(own.some((other) => equalValues(other, value)));
    }
  }
  solver.dispose();
});

test("a placeholder matches only the string with its number", () => {
  const { m } = createMachine(problemOf("x = 0").program, "bits");
  for (const number of [0n, 120n, -3n]) {
    const numbered = new Map([["?", { prefix: "k", number: m.integers.constant(number), suffix: "z" }]]);
    const matcher = new Matcher(m, [], { unmentioned: [], fresh: [], numbered });
    const texts = ["k#z", "j#z", "k#y", "k0#z", "k#.z", "k7z", "kz"].map((text) => text.replace("#", `${number}`));
    const isMatch = (value: Value): boolean => matcher.matches(m.ground(makeTuple(["?"])), makeTuple([value])) === TRUE;
    expect([...texts, 0].filter(isMatch)).toEqual([texts[0]]);
  }
});

test("partial evaluation excludes exactly the terms that no input of the step makes true", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const table = new TermTable();
    const { integers } = table;
    const [old, number] = [table.fresh(), integers.fresh("n", { low: null, high: null }).value];
    const age = { nodes: table.size, integers: integers.size };
    const free = [table.fresh(), table.fresh()];
    const a = integers.ite(free[0], number, integers.constant(4n));
    const b = integers.ite(free[1], integers.constant(2n), integers.constant(3n));
    const results = [integers.add(a, b), integers.multiply(a, b), integers.div(a, b), integers.mod(a, b)];
    const atoms = results.flatMap((result) => [integers.le(result, b), integers.eq(a, result)]);
    const terms = [...atoms, ...randomTerms(table, randomSource(seed), [old, ...free, ...atoms], 30)];
    const models = [0, 1, 2, 3].map(
      (row) =>
        new Evaluator(table, {
          boolean: (node) => (node === old >> 1 ? seed % 2 : node === free[0] >> 1 ? row % 2 : row >> 1) === 1,
          integer: () => BigInt(seed - 10),
        }),
    );
    const partial = new PartialEvaluator(table, models[0], age);
    const literals = terms.flatMap((term) => [term, not(term)]);
    const possible = literals.filter((term) => models.some((model) => model.truth(term)));
    expect(literals.filter((term) => !partial.excludes([term]))).toEqual(possible);
    expect(partial.notFalse(possible, (term) => term)).toEqual(possible);
    expect(literals.filter((term) => !partial.excludes([term], () => true))).toEqual(
      literals.filter((term) => models[3].truth(term)),
    );
    const unknown = integers.le(integers.fresh("m", { low: null, high: null }).value, number);
    const cases = [[unknown], [not(unknown)], [unknown, free[0], not(free[0])]];
    expect(cases.map((all) => partial.excludes(all))).toEqual([false, false, true]);
  }
});

test("steering reports the value of a term, and keeps integers in their range", () => {
  const { sampler } = new Probe(problemOf("x = 0"));
  for (let seed = 1; seed <= 40; seed++) {
    const table = new TermTable();
    const { integers } = table;
    const narrow = integers.fresh("n", { low: 1n, high: 2n }).value;
    const wide = integers.fresh("w", { low: null, high: null }).value;
    const rare = integers.eq(integers.add(wide, integers.constant(5n)), integers.constant(10n ** 6n));
    const terms = randomTerms(table, randomSource(seed), [table.fresh(), table.fresh(), table.fresh(), rare], 20);
    const inputs = new RandomInputs(table, new Map(), sampler);
    expect(inputs.steer(rare)).toBe(true);
    const steered = terms.toReversed().map((term) => inputs.steer(term));
    expect(steered).toEqual(terms.toReversed().map((term) => inputs.model.truth(term)));
    expect([1n, 2n]).toContain(inputs.model.value(narrow));
  }
});
