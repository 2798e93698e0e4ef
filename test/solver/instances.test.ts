import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { confirmUnsat } from "../../bench/proofs/witness/confirm-unsat.ts";
import { Budget, workwatch } from "../../src/runtime/index.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { temporaryFolder } from "../temporary-folder.ts";
import { hasCvc5 } from "../with-cvc5.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(() => solver.dispose());

const declarations = [
  "(declare-sort Node 0) (declare-sort Quorum 0) (declare-datatype Role ((follower) (leader)))",
  "(declare-fun has (Quorum Node) Bool) (declare-fun vote (Node) Node) (declare-fun role (Node) Role)",
  "(declare-fun s (Int) Int) (declare-const n Int) (declare-const a Node) (declare-const b Node)",
];

const scriptOf = (...facts: readonly string[]): string[] => [...declarations, ...facts.map((f) => `(assert ${f})`)];

const intersect = "(forall ((p Quorum) (q Quorum)) (exists ((x Node)) (and (has p x) (has q x))))";
const elected =
  "(forall ((l Node)) (=> (= (role l) leader) (exists ((q Quorum)) (forall ((x Node)) (=> (has q x) (= (vote x) l))))))";
const twoLeaders = "(and (distinct a b) (= (role a) (role b) leader))";

const refutable: readonly (readonly [string, ...string[]])[] = [
  ["a quorum argument", intersect, elected, twoLeaders],
  ["an index with an offset", "(forall ((i Int)) (< (s (+ i n)) (s (+ i n 1))))", "(> (s 3) (s 5))"],
  ["the edge of an inequality", "(forall ((i Int)) (=> (< n i) (< 9 i)))", "(< n 9)"],
  ["a sort without a term", "(forall ((q Quorum)) (and (has q a) (not (has q b))))", "(= a b)"],
  ["an enumeration", "(forall ((r Role)) (distinct (role a) r))"],
  ["a quantifier in a term", "(= 1 (ite (exists ((i Int)) (= (s i) (s n))) 0 1))"],
  ["a shadowed name", "(forall ((x Int)) (let ((y x)) (forall ((x Int)) (= (s x) (s y)))))", "(< (s 0) (s 1))"],
];

test.each(refutable)("%s is refuted", async (_, ...facts) => {
  expect(await solver.instantiate(scriptOf(...facts), [], 2, 0)).toEqual({ kind: "refuted", core: [] });
});

test("instances saturate if a lemma is missing", async () => {
  expect(await solver.instantiate(scriptOf(elected, twoLeaders), [], 2, 0)).toEqual({ kind: "saturated", marked: [] });
});

test("the core has the assumptions that are needed", async () => {
  const lemmas = [intersect, "(forall ((i Int)) (< 0 (s i)))", elected].map((f, i) => `(=> l${i} ${f})`);
  const assumed = ["l0", "l1", "l2"];
  const lines = [...assumed.map((name) => `(declare-const ${name} Bool)`), ...scriptOf(...lemmas, twoLeaders)];
  expect(await solver.instantiate(lines, assumed, 2, 0)).toEqual({ kind: "refuted", core: ["l0", "l2"] });
});

test.each([
  "(assert undeclared)",
  "(assert (= a n))",
  "(assert (has a a))",
  "(declare-const n Bool)",
  "(declare-datatype Pair ((pair (first Int))))",
  "(assert (= 9007199254740993 9007199254740992))",
  "(assert (= (* 4294967296 4294967297 n) 1))",
  "(push 1)",
  "(assert true",
])("a script with %s is not refuted", async (line) => {
  expect(await solver.instantiate([...scriptOf("false"), line], [], 2, 0)).toEqual({ kind: "unknown" });
});

/** It has only infinite models, so instantiation never ends. */
const endless = scriptOf("(forall ((x Int)) (exists ((y Int)) (< (s x) (s y))))", "(< 0 (s n))");

test("a search is reproducible, and is charged slice by slice", async () => {
  const workOf = async (run: () => Promise<unknown>): Promise<number> => {
    const worked = workwatch();
    await run();
    return worked();
  };
  const quorums = () => solver.instantiate(scriptOf(intersect, elected, twoLeaders), [], 2, 7);
  const first = await workOf(quorums);
  await solver.instantiate(endless, [], 0.01, 0);
  expect(await workOf(quorums)).toBeCloseTo(first, 9);
  const chain = scriptOf("(forall ((i Int)) (< (s i) (s (+ i 1))))", "(> (s 0) (s 1000000))");
  const { signal } = new Budget().child({ workSeconds: 0.5 });
  const limited = await quantifiedSolver(signal);
  onTestFinished(() => limited.dispose());
  expect(await workOf(() => limited.instantiate(chain, [], 1000, 0))).toBeLessThan(2);
});

test.runIf(hasCvc5)("cvc5 confirms the recorded queries, and their instances", async () => {
  const folder = temporaryFolder();
  vi.stubEnv("TALUS_UNSAT_FOLDER", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const [, ...facts] of refutable) await solver.instantiate(scriptOf(...facts), [], 2, 0);
  expect(confirmUnsat(folder, "cvc5", 60, /^ground/)).toMatchObject({ confirmed: refutable.length, open: 0 });
  expect(confirmUnsat(folder, "cvc5", 0.5, /^quantified/)).toSatisfy(
    ({ confirmed, refuted, unread }) => confirmed > 0 && refuted.length + unread.length === 0,
  );
});
