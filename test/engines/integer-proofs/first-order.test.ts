import { afterAll, expect, test } from "vitest";
import { createEvaluator } from "../../../src/eval/explicit/index.ts";
import { SizeQuestions } from "../../../src/eval/first-order/size-questions.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../../src/solver/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

function follows(type: string, claim: string): Promise<boolean> {
  const lines = ["CONSTANT None", "VARIABLE x", `Init == x \\in ${type}`, "Next == x' = x", `Inv == ${claim}`];
  const { problem } = pose(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv CONSTANT None = None"));
  if (problem === null) throw new Error("the row is a spec");
  return new SizeQuestions(problem, "arithmetic", createEvaluator(problem.program), solver.refutes).holdsAtFirst(
    problem.checks[0],
  );
}

// a type, a claim that holds, and a similar one that is false or cannot be evaluated for some value
test.each([
  ["Int", "x = -7 => x \\div 2 = -4 /\\ x % 2 = 1 /\\ 8 \\div x = 8 \\div (-7)", "1 \\div x = 1 \\div x"],
  ["Int \\ {0}", "x > 0 => 5 % x >= 0", "5 % x >= 0"],
  ["0..2^256", "x - 1 < 2^256", "x < 2^256"],
  ["Nat \\union {None}", "x = None \\/ x >= 0", "x >= 0"],
  ['[{"a", "b"} -> Nat \\union {-1}]', 'x["a"] + x["b"] >= -2', 'x["a"] + x["b"] # -1'],
  ["Seq(Nat)", "x # <<>> => <<Head(x)>> \\o Tail(x) = x", "Head(x) = Head(x)"],
  ["Seq(Nat)", "Append(x, 3)[Len(x) + 1] = 3", "Len(Tail(x)) < Len(x)"],
  ["Seq(Nat)", "Len(x) > 2 => SubSeq(x, 2, 3) = <<x[2], x[3]>>", "Len(SubSeq(x, 2, 3)) = 2"],
  ["Seq(Nat)", "\\A i \\in DOMAIN x : [x EXCEPT ![i] = @ + 1][i] > 0", "Len(x) < 9"],
  [
    'SUBSET ([t : {"a", "b"}, n : Nat] \\union [t : {"c"}])',
    '\\A m \\in x : m.t # "c" => m.n >= 0',
    "\\A m \\in x : m.n = m.n",
  ],
  ['SUBSET ({"a", "b"} \\X Nat)', "\\A m \\in x : <<m[1], m[2]>> \\in x", '<<"a", 1>> \\in x => <<"b", 1>> \\in x'],
  ["Seq({<<n, n + 1>> : n \\in Nat})", "\\A i \\in DOMAIN x : x[i][2] > 0", "\\A i \\in DOMAIN x : x[i][2] > 1"],
  ["SUBSET {a + b : a \\in Nat, b \\in {1, 2}}", "0 \\notin x", "~({1, 5} \\subseteq x)"],
  ["[{1, 2} -> {s \\in Seq(Nat) : Len(s) > 0}]", "x[1][1] >= 0", "x[1][1] = x[2][1]"],
  ["{<<>>}", "\\A i \\in 1..Len(x) : x[i].n > 0", "\\A i \\in 0..Len(x) : x[i].n = x[i].n"],
  ["{<<1>>}", "x \\in {s \\in Seq(Nat) : s = <<>> \\/ s[1] > 0}", "<<>> \\notin {s \\in Seq(Nat) : s[1] > 0}"],
  ["SUBSET (1..5)", "Cardinality(x \\union {1}) <= 5", "Cardinality(x) <= 4"],
])("x \\in %s implies %s, and not %s", async (type, valid, invalid) => {
  expect([await follows(type, valid), await follows(type, invalid)]).toEqual([true, false]);
});

test("a subset of Nat is not taken to be finite", async () => {
  await expect(follows("SUBSET Nat", "IsFiniteSet(x)")).rejects.toThrow("a set may be infinite");
});
