// The axioms of the first-order encoding exclude no real state. An axiom that is false for some state would make every
// claim about that state provable, so these tests check that false claims about k = 3 stay unproved.
import { afterAll, expect, test } from "vitest";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { freeVariables } from "../../encodings/first-order/bound-variables.ts";
import { NotLifted } from "../../encodings/first-order/lifted.ts";
import { SizeQuestions } from "../../encodings/first-order/size-questions.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(() => solver.dispose());

/** Whether the encoding proves the claim in all states that satisfy `known`. */
async function follows(claim: string, known = "k \\in Nat /\\ k = 3", refutes = solver.refutes): Promise<boolean> {
  const model = modelOfLines(
    [
      "VARIABLE k",
      "Items == {<<5, 7>>[i] : i \\in {j \\in {1, 2, k} : j <= 2}}",
      "Prefix(i) == SubSeq(<<k, k, k>>, 1, i + k - 3)",
      "Price(i) == CASE i = 1 -> 5 [] i = 2 -> 9",
      "Offers == {[kind |-> i, cost |-> k + Price(i)] : i \\in {j \\in {1, 2, 3} : j = k}}",
      "Flags(S) == {IsFiniteSet(A) : A \\in S}",
      "Init == k = 0",
      "Next == k' = k + 1",
      `Known == ${known}`,
      `Claim == ${claim}`,
    ],
    "INIT Init NEXT Next INVARIANTS Known Claim",
  );
  const problem = pose(model).problem ?? expect.unreachable("the model is valid");
  const [hypothesis, goal] = checksOf(problem, "required", "state");
  const queries = new SizeQuestions(problem, [], createEvaluator(problem.program), refutes);
  return queries.follows(hypothesis.expr, goal);
}

// <<5, 7>>[k] is a possible element of Items, but has no value for k = 3
test.each([
  "Cardinality(Items) = 2",
  "(CHOOSE x \\in Items \\union {k + 9} : x # 5 /\\ x # 7) = 12",
  "\\A A \\in SUBSET Items : \\A x \\in A : x = 5 \\/ x = 7",
  // the length of Tail(<<>>) is -1, so its domain is empty, and yet differs from other empty domains
  "Cardinality({DOMAIN Tail(Prefix(i)) : i \\in {j \\in {0, 1} : j > 3 - k}} \\union {{}}) = 1",
  "Cardinality({DOMAIN Tail(Prefix(i)) : i \\in {0, 1} \\ {k - 3}} \\union {{}}) = 1",
  "\\A A \\in SUBSET ({DOMAIN Tail(Prefix(i)) : i \\in {0, 1} \\intersect {k - 2}} \\union {{}}) : Cardinality(A) < 2",
])("an undefined value is not an element: %s", async (claim) => {
  expect(await follows(`~(${claim})`)).toBe(false);
  expect(await follows(claim)).toBe(true);
});

// Each claim would be true if its unused part had a value.
test.each([
  "DOMAIN [i \\in 1..2 |-> TRUE /\\ k] = 1..2",
  "DOMAIN [[i \\in 1..k |-> i] EXCEPT ![1] = (TRUE /\\ @)] = 1..k",
  "IsFiniteSet({i \\in 1..k : i})",
  '{} \\subseteq (1..k) \\ {"a"}',
  '{} \\subseteq {"a"} \\intersect (1..k)',
  "Assert(TRUE, <<5, 7>>[k])",
  "Assert(TRUE, TRUE /\\ k)",
])("an error counts although the formula does not use the value: %s", async (claim) => {
  const isProved = await follows(claim).catch((error) => (error instanceof NotLifted ? false : Promise.reject(error)));
  expect(isProved).toBe(false);
});

/** A condition that has no value for i = 3. */
const undefinedAt3 = "SubSeq(<<k, k>>, 1, 2)[i] # k";

// Each formula adds axioms, in most rows about an expression that is undefined for k = 3. Its conjunction with the
// false `k # 3` must not be provable.
test.each([
  "\\A d \\in 1..k : <<>> \\in {s \\in Seq({d}) : \\A i, j \\in DOMAIN s : s[i] = s[j] => s[i] > 0}",
  `k > 3 => (CHOOSE i \\in {3} \\union 4..k : ${undefinedAt3}) > 0`,
  `k > 3 => (CHOOSE x \\in {i \\in {3} \\union 4..k : ${undefinedAt3}} : \\A y \\in {1} : x > y) > 0`,
  `k > 3 => Cardinality({i \\in (k - 1)..3 : ${undefinedAt3}}) = Cardinality({i \\in (k - 1)..k : ${undefinedAt3}})`,
  "k > 3 => (CHOOSE i \\in {k} \\union 4..k : (CASE i # k -> 1 [] k > 3 -> 2) = 2) > 0",
  "k < 3 => \\A y \\in {<<5, 7>>[k]} : (CHOOSE v \\in {<<1, 9>>, <<2, k>>} : y \\in v[1]..v[2])[1] > 0",
  "k < 3 => \\A y \\in {CASE k = 1 -> 5 [] k = 2 -> 7} : (CHOOSE v \\in {<<1, 9>>, <<2, k>>} : y \\in v[1]..v[2])[1] > 0",
  "k < 3 => \\A S \\in {Offers} : (CHOOSE o \\in S : \\A p \\in S : o.cost <= p.cost).cost > 0",
  "k < 3 => \\A S \\in {Offers \\union {[kind |-> 0, cost |-> k]}} : (CHOOSE o \\in S : o.kind > 0).cost > 0",
  "k < 3 => \\A S \\in {{<<o.cost, i>> : o \\in Offers, i \\in 1..k}} : (CHOOSE o \\in S : TRUE)[1] > 0",
])("the axioms of %s exclude no state", async (formula) => {
  expect(await follows(`(${formula}) /\\ k # 3`)).toBe(false);
});

// Columns: a set, and a predicate that two of its elements satisfy.
test.each([
  ["{<<k, 1>>, <<k, 2>>, <<k, 3>>}", "o[2] < 3"],
  ["{<<k, 1>>} \\union {<<k, i>> : i \\in 2..k}", "o[2] < 3"],
  ["{k} \\X (0..k)", "o[2] \\in {1, 2}"],
  ["IF k = 3 THEN {k} \\X {1, 2} ELSE {}", "TRUE"],
  ["UNION {{<<k, i>>} : i \\in 1..k}", "o[2] < 3"],
])("a CHOOSE from %s is any match, and nothing else", async (set, predicate) => {
  const second = `(CHOOSE o \\in ${set} : ${predicate})[2]`;
  const proved = [
    await follows(`${second} \\in {1, 2}`),
    await follows(`${second} = 1`),
    await follows(`${second} = 2`),
  ];
  expect(proved).toEqual([true, false, false]);
});

test.each([
  "<<k>> # [a |-> k]",
  "[a |-> k] # <<k, k>>",
  "(TRUE :> k) # <<k>>",
  "<<k>> \\notin {[a |-> k]}",
  "[a |-> k] \\notin Nat \\X Nat",
  "<<k>> \\notin [a : Nat, b : Nat]",
  "Cardinality({<<k>>, [a |-> k]}) = 2",
  "<<1, <<k>>>> # <<1, [a |-> k]>>",
])("functions whose keys cannot be compared are not different: %s", async (claim) => {
  await expect(follows(claim)).rejects.toThrow("values of different kinds are compared");
});

test.each([
  "Flags(SUBSET Nat)",
  "LET S == SUBSET Nat IN {IsFiniteSet(A) : A \\in S}",
  "UNION {A \\in SUBSET Nat : ~IsFiniteSet(A)}",
])("a subset from which the type %s computes a value may be infinite", async (type) => {
  await expect(follows("k", `k \\in ${type}`)).rejects.toThrow(NotLifted);
});

test("an unchanged integer needs no solver", async () => {
  const model = modelOfLines(
    ["VARIABLE k", "Init == k = 0", "Next == UNCHANGED k", "Type == k \\in Nat", "Claim == k < 9"],
    "INIT Init NEXT Next INVARIANTS Type Claim",
  );
  const problem = pose(model).problem ?? expect.unreachable("the model is valid");
  const [type, claim] = checksOf(problem, "required", "state");
  const queries = new SizeQuestions(problem, [], createEvaluator(problem.program), () => Promise.resolve(false));
  // the solver above refutes no query, so only the frame rule can prove the claim
  const framed = { ...claim, primed: true, frame: problem.program.variables.map(({ id }) => id) };
  expect(await queries.holdsAfter(type.expr, problem.next ?? expect.unreachable(), [framed])).toBe(true);
});

test("the name of an element contains no variable and no parenthesis", () => {
  expect(freeVariables('(and (exists ((x2 S)) (= x2 |element "("|)) (= x2 |element x1|))')).toEqual(["x2"]);
});

test.each([
  ["\\A n \\in k : n > 3", true],
  ["~\\E n \\in k : n = 3 \\/ n = 2", true],
  ["\\A n \\in k : n > 4", false],
  ["\\E n \\in k : n > 3", false],
])("by instances, a lemma over Nat applies to the witnesses of the goal %s: %s", async (claim, isProved) => {
  const known = "k \\in SUBSET Nat /\\ \\A b \\in Nat : \\A m \\in k : m = b => b > 3";
  const byInstances = async (lines: readonly string[]) =>
    (await solver.instantiate(lines, [], 2, 0)).kind === "refuted";
  expect(await follows(claim, known, byInstances)).toBe(isProved);
});
