// The first-order encoding with arithmetic proves true claims, and not similar false ones.
import { afterAll, expect, test } from "vitest";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../../src/solver/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

/** Calls Z3 on a small budget, because it never ends on a claim whose only counterexamples are infinite. */
const refutes = (lines: readonly string[]): Promise<boolean> => solver.refutes(lines, 0.05);

/** Whether the encoding proves the claim for every x in the type. */
function follows(type: string, claim: string): Promise<boolean> {
  const lines = [
    "INSTANCE SequencesExt",
    "CONSTANT None",
    "VARIABLE x",
    `Init == x \\in ${type}`,
    "Next == x' = x",
    `Inv == ${claim}`,
  ];
  const { problem } = pose(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv CONSTANT None = None"));
  if (problem === null) throw new Error("the row is a spec");
  return new SizeQuestions(problem, [], createEvaluator(problem.program), refutes).holdsAtFirst(problem.checks[0]);
}

// Columns: the type of x, a claim that holds, and a similar one that is false or cannot be evaluated for some x.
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
  // CHOOSE: TLC's choice among listed elements, and otherwise any fixed one
  ["SUBSET (1..5)", "{2, 4} = x => (CHOOSE k \\in x : TRUE) = 2", "(CHOOSE k \\in x : TRUE) > 0"],
  ["Nat \\X Nat", "(CHOOSE k \\in {x[1], x[2]} : TRUE) <= x[2]", "(CHOOSE k \\in {x[1], x[2]} : k > 0) > 0"],
  [
    "SUBSET Nat",
    "3 \\in x => (CHOOSE k \\in x : k > 2) = (CHOOSE j \\in x : j > 2)",
    "3 \\in x => (CHOOSE k \\in x : k > 2) = (CHOOSE j \\in x : j > 1)",
  ],
  ["Int", "(CHOOSE k \\in Int : k < x) < x", "(CHOOSE k \\in Int : k < x) = x - 1"],
  [
    "SUBSET [a : Nat, b : Nat]",
    "\\A m \\in x : (CHOOSE k \\in x : k.a = m.a).a = m.a",
    "\\A m \\in x : (CHOOSE k \\in x : k.a = m.a).b = m.b",
  ],
  [
    "Nat",
    "\\A i \\in 0..x : (CHOOSE p \\in {<<i, 1>>, <<1, 2>>} : TRUE)[2] > 0",
    "\\A i, j \\in 0..x : LET C(k) == (CHOOSE p \\in {<<k, 1>>, <<1, 2>>} : TRUE)[2] IN C(i) = C(j)",
  ],
  [
    "Seq(Nat)",
    "x # <<>> => LET S == {x[i] : i \\in DOMAIN x} IN (CHOOSE k \\in S : \\A j \\in S : j <= k) >= x[1]",
    "x # <<>> => (CHOOSE k \\in Nat : \\A j \\in Nat : j <= k) >= x[1]",
  ],
  // folds and recursion
  ["Seq(Nat)", "\\A i \\in DOMAIN x : Max({x[j] : j \\in DOMAIN x}) >= x[i]", "Max(DOMAIN x) >= 0"],
  ["Seq(Nat)", "x # <<>> => Min(DOMAIN x) = 1", "x # <<>> => Min(DOMAIN x) = Len(x)"],
  ["SUBSET (1..3)", "SumSet(x) <= 6", "SumSet(x) <= 5"],
  ["Nat \\X Nat", "SumSet({x[1], x[2]}) <= x[1] + x[2]", "SumSet({x[1], x[2]}) = x[1] + x[2]"],
  [
    "Nat",
    "FoldLeft(LAMBDA a, k : 2 * a + k, 0, <<x, 1>>) = 2 * x + 1",
    "FoldLeft(LAMBDA a, k : k \\div a, x, <<1>>) >= 0",
  ],
  [
    "[1..3 -> Nat]",
    "LET RECURSIVE S(_) S(k) == IF k = 0 THEN 0 ELSE x[k] + S(k - 1) IN S(3) >= x[2]",
    "LET RECURSIVE S(_) S(k) == IF k = 0 THEN 0 ELSE x[k] + S(k - 1) IN S(4) >= x[2]",
  ],
  [
    "Seq(Nat)",
    "LET Zeros(n) == Cardinality({k \\in 1..n : x[k] = 0}) IN x # <<>> => Zeros(Len(x)) - Zeros(Len(x) - 1) \\in 0..1",
    "LET Zeros(n) == Cardinality({k \\in 1..n : x[k] = 0}) IN x # <<>> => Zeros(Len(x)) = Zeros(Len(x) - 1)",
  ],
  [
    "Seq(Nat)",
    "LET Count(v) == Cardinality({k \\in DOMAIN x : x[k] = v}) IN x # <<>> /\\ x[1] = 3 => Count(x[1]) = Count(3)",
    "LET Count(v) == Cardinality({k \\in DOMAIN x : x[k] = v}) IN x # <<>> => Count(x[1]) = Count(3)",
  ],
  [
    "SUBSET (1..2)",
    "LET f[T \\in SUBSET x] == IF T = {} THEN 0 ELSE 1 + f[T \\ {CHOOSE k \\in {1, 2} : k \\in T}] IN f[x] = Cardinality(x)",
    "LET f[k \\in 1..3] == IF k = 0 THEN 0 ELSE Cardinality(x) + f[k - 1] IN f[3] >= 0",
  ],
  [
    "Seq(Nat)",
    "\\A k \\in DOMAIN x : \\E i \\in DOMAIN x : x[i] = x[k] /\\ \\A j \\in 1..(i - 1) : x[j] # x[i]",
    "\\A i \\in DOMAIN x : \\A j \\in 1..(i - 1) : x[j] # x[i]",
  ],
  [
    '[{"a", "b"} -> Seq(Nat)]',
    "\\A k \\in DOMAIN x.a : \\E i \\in DOMAIN x.a : x.a[i] = x.a[k] /\\ \\A j \\in 1..(i - 1) : x.a[j] # x.a[i]",
    "\\A i \\in DOMAIN x.a : \\A j \\in 1..(i - 1) : x.a[j] # x.a[i]",
  ],
  // SelectSeq, @@, and elements that carry sequences
  [
    "Seq(Nat)",
    "LET s == SelectSeq(x, LAMBDA k : k > 2) IN Len(s) <= Len(x) /\\ \\A i \\in DOMAIN s : s[i] > 2",
    "Len(SelectSeq(x, LAMBDA k : 1 \\div k > 0)) >= 0",
  ],
  ["Nat", "SelectSeq(<<x, 1>>, LAMBDA k : k > 0)[1] > 0", "Len(SelectSeq(<<x, 1>>, LAMBDA k : k > 0)) = 2"],
  ["Seq(Nat)", "((0 :> 7) @@ x)[0] = 7 /\\ (x @@ (1 :> 7))[1] >= 0", "(x @@ (1 :> 7))[1] = 7"],
  [
    "SUBSET [term : Nat, log : Seq(Nat)]",
    "\\A m \\in x : [term |-> m.term, log |-> m.log \\o <<>>] \\in x",
    "\\A m, k \\in x : m.term = k.term => m.log = k.log",
  ],
])("x \\in %s implies %s, and not %s", async (type, valid, invalid) => {
  expect([await follows(type, valid), await follows(type, invalid)]).toEqual([true, false]);
});

test("a subset of Nat is not taken to be finite", async () => {
  await expect(follows("SUBSET Nat", "IsFiniteSet(x)")).rejects.toThrow("a set may be infinite");
  await expect(follows("SUBSET Nat", "Cardinality(x) >= 0")).rejects.toThrow("the cardinality of an unbounded set");
});

test("a recursion that depends on the state is not unfolded forever", async () => {
  const claim = "LET RECURSIVE S(_) S(k) == IF k = 0 THEN 0 ELSE S(k - 1) IN S(x) = 0";
  await expect(follows("Nat", claim)).rejects.toThrow("the recursion of S is too deep, or depends on the state");
});

/** Whether the encoding proves that `type` implies the claim, in a spec with this Next. Next decides whether the sets
 *  in a state may be assumed finite. */
function followsFrom(next: string, type: string, claim: string): Promise<boolean> {
  const lines = [
    "VARIABLE x",
    "Wide == Nat",
    "Init == x = {}",
    `Next == ${next}`,
    `Type == ${type}`,
    `Inv == ${claim}`,
  ];
  const { problem } = pose(modelOfLines(lines, "INIT Init NEXT Next INVARIANTS Type Inv"));
  if (problem === null) throw new Error("the row is a spec");
  const [known, goal] = problem.checks;
  const queries = new SizeQuestions(problem, [], createEvaluator(problem.program), refutes);
  return queries.follows(known.expr, goal);
}

/** A claim about a set of integers that is provable only if the set is known to be finite. */
const hasMaximum = "x # {} => (CHOOSE k \\in x : \\A j \\in x : j <= k) \\in x";

// Columns: Next, and whether it keeps x finite.
test.each([
  ["\\E k \\in Nat : x' = x \\union {k}", true],
  ["\\E m \\in [a : Wide, b : Seq(Nat)] : x' = {m.a}", true],
  ["\\E k \\in Nat : x' \\in SUBSET (0..k)", true],
  ["x' = Wide", false],
  ["x' \\subseteq Nat", false],
  ["x' \\in SUBSET Wide", false],
  ["x' \\in {Nat \\ {k} : k \\in Nat}", false],
  ["\\E f \\in [Nat -> {0}] : x' = DOMAIN f", false],
  ["LET Put(S) == x' = S IN Put({k \\in Nat : k > 0})", false],
])("with the step %s, the sets of a state are finite: %s", async (next, isFinite) => {
  expect(await followsFrom(next, "x \\subseteq Nat", hasMaximum)).toBe(isFinite);
});

test("the subset from which a state is computed is not taken to be finite", async () => {
  const type = "x \\in {{k % 2 : k \\in A} : A \\in SUBSET Nat}";
  await expect(followsFrom("x' = x", type, "IsFiniteSet(x)")).rejects.toThrow("a set may be infinite");
});

test.each([
  ["Few", true],
  ["Nat", false],
])(
  "behind an INSTANCE, a step that stores a constant overridden by %s keeps sets finite: %s",
  async (set, isFinite) => {
    const inner = [
      "---- MODULE Inner ----",
      "EXTENDS Integers",
      "CONSTANT S",
      "VARIABLE x",
      "LOCAL Stored == S",
      "Step == x' = Stored",
      `Top == ${hasMaximum}`,
      "====",
    ];
    const lines = [
      "CONSTANT S",
      "VARIABLE x",
      "I == INSTANCE Inner",
      "Few == 0..3",
      "Init == x = {}",
      "Next == I!Step",
    ];
    const checks = ["Type == x \\subseteq Nat", "Inv == I!Top"];
    const config = `INIT Init NEXT Next INVARIANTS Type Inv CONSTANT S <- ${set}`;
    const { problem } = pose(modelOfLines([...lines, ...checks], config, { "Inner.tla": inner.join("\n") }));
    if (problem === null) throw new Error("the lines are a spec");
    const queries = new SizeQuestions(problem, [], createEvaluator(problem.program), refutes);
    expect(await queries.follows(problem.checks[0].expr, problem.checks[1])).toBe(isFinite);
  },
);

test("a definition is encoded once, however often it is used", async () => {
  // without a cache, D20 would expand to 2^20 copies of D0
  const chain = Array.from({ length: 20 }, (_, i) => `D${i + 1} == D${i} /\\ D${i}`);
  expect(await follows("Seq(Nat)", `LET D0 == x = <<>> \\/ x[1] >= 0 ${chain.join(" ")} IN D20`)).toBe(true);
});
