// The syntactic tests on which a first-order proof rests: finite states, parameter sets and quorums.
import { afterAll, expect, test } from "vitest";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { commonOffset, freeVariables, withCanonicalNames } from "../../../encodings/first-order/bound-variables.ts";
import { hasFiniteStates, mapsSubsets } from "../../../encodings/first-order/finite-states.ts";
import { choosesQuorums, freeSets, listedQuorums } from "../../../encodings/first-order/free-sets.ts";
import { holdForAll, SizeObligations } from "../../../src/proofs/sizes/hold-for-all.ts";
import { SizeProof } from "../../../src/proofs/sizes/size-proof.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import { partForAll } from "../../../src/proofs/sizes/part-for-all.ts";
import { SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { mentionsWideSet } from "../../../encodings/first-order/unenumerated.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { quantifiedSolver } from "../../../src/solver/index.ts";
import { definitionOf } from "../../core/ir/lowered-program.ts";
import { wellFormed } from "../../fuzz/pinned-state.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { rows } from "../../tables/rows-of.ts";

const r = String.raw;
const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

const prelude = r`CONSTANTS Node, Key, A, B, N
VARIABLE x
Id(v) == v
Second(v, w) == w
Wide(v) == Nat \ v
Rest(S, v) == {Nat \ T : T \in S}
RECURSIVE Loop(_)
Loop(v) == IF v = 0 THEN {} ELSE Loop(v - 1)
Init == x = {}
Next == \E v \in Node : x' = x \union {v}`;

/** Returns a problem with further definitions, and the texts as formulas. */
function read(texts: readonly string[], definitions = "", config = "") {
  const lines = [prelude, definitions, ...texts.map((text, i) => `E${i} == ${text}`)];
  const constants = "CONSTANTS Node = {n1, n2, n3} Key = {k1, k2} A = n1 B = n2 N = 3";
  const posed = pose(modelOfLines(lines, `INIT Init NEXT Next ${constants} ${config}`));
  const problem = posed.problem ?? expect.unreachable(posed.diagnostics.map(({ message }) => message).join());
  const { program } = problem;
  const formulas = texts.map((name, i) => {
    const { body, span } = definitionOf(program, `E${i}`);
    return { name, expr: body, span };
  });
  return { problem, program, formulas, free: freeSets(program), evaluator: createEvaluator(program) };
}

const names = (items: readonly { readonly name: string }[]): readonly string[] => items.map(({ name }) => name);

test("states are finite only if no infinite set can be stored", () => {
  const finite = rows`
    x' \in Int ;; x' \in STRING ;; x' \in Seq(Nat) ;; x \notin Nat ;; \A v \in Nat : x' = v ;; x' \in Wide({1})
    x' \in {v \in Nat : v > 0} ;; x' \in {{v} : v \in Nat} ;; x' \in Nat \X Int ;; x' \in [a : Nat] ;; x' \in [{1} -> Nat]
    x' \in Nat \union Int ;; x' \in Nat \intersect Int ;; x' \in Loop(2) ;; x' = CHOOSE v \in {1} : TRUE ;; x' \in {1}`;
  const infinite = rows`
    x' = Int ;; x' = STRING ;; x' = Seq({1}) ;; x' = Any ;; \E v : x' = v ;; x' = CHOOSE v : TRUE ;; x' = Second(1, Nat)
    \E v \in Nat, w \in {Nat} : x' = w ;; \E v \in Nat : x' = Nat ;; x' \in Second(1, {Nat}) ;; x' = Wide({}) ;; Nat \in x'
    x' \in {v \in {Nat} : TRUE} ;; x' \in {w : v \in Nat, w \in {Nat}} ;; x' \in {Nat : v \in {1}} ;; x' \in Nat \X {Nat}
    x' \in [Nat -> {1}] ;; x' \in [{1} -> {Nat}] ;; x' \in {{}} \union {Nat} ;; x' \in SUBSET Nat ;; x' \in Rest({{}}, 1)`;
  const { problem, formulas } = read([...finite, ...infinite]);
  for (const part of ["init", "next"])
    expect(names(formulas.filter(({ expr }) => hasFiniteStates({ ...problem, [part]: expr })))).toEqual(finite);
});

test("a type that computes its elements from subsets is recognized", () => {
  const computing = rows`
    {Nat \ T : v \in {1}, T \in SUBSET Nat} ;; UNION {T \in SUBSET Nat : 1 \in T} ;; Rest(SUBSET Nat, 1)
    LET v == 1 S == SUBSET Nat IN {T : w \in {1}, T \in S} ;; LET F(S) == UNION S IN F(SUBSET Nat)
    [<<SUBSET Nat>> EXCEPT ![1] = {T : T \in @}] ;; [S \in {SUBSET Nat} |-> {T : T \in S}][x]
    SelectSeq(<<SUBSET Nat>>, LAMBDA S : {T : T \in S} = x)`;
  const plain = rows`
    SUBSET {v + 1 : v \in Nat} ;; {T \in SUBSET Nat : 1 \in T} ;; UNION {SUBSET Nat} ;; UNION {T \in {x} : 1 \in T}
    Id(SUBSET {v : v \in Nat}) ;; SUBSET Rest({x}, 1) ;; LET S == Nat IN SUBSET {v : v \in S} ;; Id(SUBSET UNION {x})
    SUBSET {T \in SUBSET Nat : 1 \in T} ;; Wide(SUBSET Nat) ;; [a : SUBSET Rest(x[1], 1)]
    SUBSET Rest(SelectSeq(x, LAMBDA v : v), 1)`;
  const { program, formulas } = read([...computing, ...plain]);
  expect(names(formulas.filter(({ expr }) => mapsSubsets(program, expr)))).toEqual(computing);
});

test("infinite sets and long constant intervals are wide", () => {
  const wide = rows`Nat ;; Int ;; Seq({1}) ;; 0..100 ;; (-100)..0 ;; (2^70)..(2^70 + 100) ;; Wide({})`;
  const narrow = rows`100..110 ;; x..100 ;; (-100)..x ;; {v..100 : v \in {1}} ;; (1 \div 0)..100 ;; 1 + 100`;
  const { evaluator, formulas } = read([...wide, ...narrow]);
  expect(names(formulas.filter(({ expr }) => mentionsWideSet(evaluator)(expr)))).toEqual(wide);
});

test.each([
  ["D == A", "", "Node,Key", ""],
  ["D == Node", "", "Node,Key", ""],
  ["D == {1, N} F(v) == {A} G == {A, x} H == {}", "", "Node,Key", ""],
  ["D == {A}", "", "Key", ""],
  ["D == <<1, A>>", "", "Key", ""],
  ["D == {{A}, {A, B}}", "", "Node,Key", "D"],
  ["D == {{A}, {}}", "", "Key", ""],
  ["CONSTANT D", "D = {{n1, k1}}", "", ""],
  ["CONSTANT D", "D = {{k1}}", "Node,Key", "D"],
  ["CONSTANT D", "D = {T_a, T_b}", "Node,Key", ""],
  ["CONSTANT D", "D = {d1, 1}", "Node,Key", ""],
  ["CONSTANT D", 'D = {"d1", "d2"}', "Node,Key,D", ""],
])("with %s %s, the parameter sets are %j and the quorums %j", (definitions, config, sets, quorums) => {
  const { program, free } = read([], definitions, config);
  expect([names(free).join(), names(listedQuorums(program, free)).join()]).toEqual([sets, quorums]);
});

test("listed quorums and filtered subsets are choices of quorums", () => {
  const choices = rows`x \in D ;; {T \in SUBSET Node : A \in T}`;
  const others = rows`x \in Node ;; {v \in Node : v = A} ;; {v \in DOMAIN x : v = A}`;
  const { program, formulas } = read([...choices, ...others], "D == {{A}}");
  expect(names(formulas.filter(({ expr }) => choosesQuorums(program, expr)))).toEqual(choices);
});

test.each([
  ["TRUE", ["Node", "Key"]],
  [r`{T \in SUBSET Key : Cardinality(T) % 2 = 0} # {}`, ["Node"]],
  [r`\A S \in SUBSET Node : S \subseteq Node`, ["Key"]],
])("%s can be encoded for any size of %j", async (text, expected) => {
  const { problem, formulas, free, evaluator } = read([r`x \subseteq Node /\ ${text}`]);
  const askable = async (sets: typeof free) => {
    const proof = new SizeProof(sets, () => false);
    await proof.encode(new SizeObligations(problem, formulas[0], evaluator, solver));
    return names(proof.open);
  };
  expect([await askable(free), await askable(free.slice(0, 1))]).toEqual([
    expected,
    expected.filter((name) => name === "Node"),
  ]);
});

test.each([
  [r`x \intersect Key = {}`, [r`x \subseteq Node`]],
  ["Cardinality(x) < 4", null],
])("the lemmas that prove %s for any size are %j", async (invariant, expected) => {
  const lemmas = rows`x \subseteq Node ;; x # {} ;; Cardinality(x) < 2 ;; x = {} ;; Cardinality(x) % 9 < 9 ;; N \notin x`;
  const { problem, formulas, free, evaluator } = read(lemmas, `Inv == ${invariant}`, "INVARIANT Inv");
  const part = await partForAll(problem, formulas, free, evaluator, solver, () => false);
  expect(part && names(part)).toEqual(expected);
});

/** Whether the claim is proved for each subset x of any set of nodes. `|S|` is the cardinality of S. */
function holdsForAnySize(claim: string): Promise<boolean | "unsupported"> {
  const texts = [r`x \subseteq Node`, claim.replaceAll(/\|([^|]+)\|/g, "Cardinality($1)")];
  const { problem, formulas, free, evaluator } = read(texts, "Meeting == {{A}, {A, B}} Apart == {{A}, {B}}");
  return new SizeQuestions(problem, free, evaluator, (lines) => solver.refutes(wellFormed(lines), 0.05))
    .follows(formulas[0].expr, formulas[1])
    .catch((error) => (error instanceof NotLifted ? "unsupported" : Promise.reject(error)));
}

const counted = (condition: string): string => r`{Q \in SUBSET Node : ${condition}}`;
const majority = counted("2 * |Q| > |Node|");

test.each([
  [counted(r`|Q| >= |Node| \div 2 + 1 /\ Id(|Node|) - |Q| < |Q|`), majority, true],
  [counted(r`|Q| = |Node| \/ ~(|Q| + |Q| + (-1) <= |Node| - 1)`), counted("|Q| > 0 => |Q| > 0"), false],
  [counted("|Node| > 0 => |Node| + (-1) < |Q|"), counted("|Q| > 0"), true],
  [counted("2 * |Q| >= |Node|"), counted("2 * |Q| >= |Node|"), false],
  [counted("2 * |Q| >= |Node|"), majority, true],
  [counted("|Q| > 1"), majority, "unsupported"],
  [counted(r`|Q| = 1 \/ |Q| = |Node|`), majority, "unsupported"],
  [counted("2 * |Q| > |Key|"), majority, "unsupported"],
  [counted(r`|Q| > |Node| \div (-2)`), majority, "unsupported"],
  [counted(r`2 * |Q| > |Node| /\ A \in Q`), majority, "unsupported"],
  [r`{Q \in SUBSET x : |Q| > 0}`, majority, "unsupported"],
  [r`{Q \in SUBSET Key : 2 * |Q| > |Key|}`, majority, false],
  ["Meeting", "Meeting", true],
  ["Meeting", "Apart", false],
  ["Meeting", majority, false],
  [majority, "Meeting", false],
])("the quorums %s intersect %s: %s", async (first, second, expected) => {
  expect(await holdsForAnySize(r`\A S \in ${first}, T \in ${second} : S \intersect T # {}`)).toBe(expected);
});

test.each([
  [r`2 * |x| > |Node| => 2 * |Node \ x| <= |Node|`, true],
  [r`|Node| < 2 * |x| => |Node| >= 2 * |Node \ x|`, true],
  [r`2 * |x| >= |Node| => 2 * |Node \ x| < |Node|`, false],
  [r`x = {} => 2 * |x| < |Node| + 1 /\ |Node| + 1 > 2 * |x|`, true],
  [r`x = Node => |Node| <= |x| /\ x \in ${majority} /\ x \union Key \notin ${majority}`, true],
  [r`\A S \in Meeting : S = x => x \in Meeting`, true],
  [r`\A S \in Meeting : S \subseteq x => x \in Meeting`, false],
  [r`2 * |x \union Key| > |Node|`, false],
  [r`|x| + |Node \ x| > |Node|`, false],
  [r`|x \X x| + 1 > |x|`, "unsupported"],
  ["3 * |x| > |Node| + |Key|", false],
  [r`\A S \in Meeting : \A T \in ${majority} : S \intersect T # {}`, false],
  ["LET RECURSIVE F(_) F(v) == IF TRUE THEN v ELSE F(v) IN F(x) = x", true],
  ["Loop(IF x = x THEN 0 ELSE 1) = {}", true],
  ["|x| = |Node|", false],
  ["|x| = |Node| <=> x = Node", true],
])("%s is proved for any size: %s", async (claim, expected) => {
  expect(await holdsForAnySize(claim)).toBe(expected);
});

test.each([
  [r`x \subseteq x'`, "holds"],
  [r`x' \subseteq x`, "unknown"],
])("for any size, the action property %s: %s", async (action, expected) => {
  const { problem, formulas, free, evaluator } = read([r`x \subseteq Node`], `P == [][${action}]_x`, "PROPERTY P");
  expect((await holdForAll(problem, formulas[0], free, evaluator, solver)).kind).toBe(expected);
});

test.each([
  ["(f1 x1 x12 ax3 x4a)", "x1,x12", "(f1 x0 x1 ax3 x4a)"],
  ["(and (exists ((x12 Int)) (f1 x12 x3)) x12)", "x3,x12", "(and (exists ((x0 Int)) (f1 x0 x1)) x0)"],
  ["(let ((x2 0)) (f1 x2 x11))", "x11", "(let ((x0 0)) (f1 x0 x1))"],
])("%s has the free variables %s", (formula, ...expected) => {
  expect([freeVariables(formula).join(), withCanonicalNames(formula)]).toEqual(expected);
});

test.each([
  ["(f1 (+ x1 12))", "12"],
  ["(= (f1 (+ x1 1)) (f1 (+ x1 2)))", null],
  ["(= (f1 (+ x1 1)) (f12 x2 x1))", null],
])("the trigger in %s is shifted by %s", (body, offset) => {
  expect(commonOffset(body, "x1")).toBe(offset);
});
