// The threads of a search decide the atoms of liveness while they expand states. That must change no verdict.
import { afterEach, expect, test, vi } from "vitest";
import { IntList } from "../../../../src/base/int-list.ts";
import { InternalError } from "../../../../src/base/invariant.ts";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { makeSet } from "../../../../src/core/value/construct.ts";
import { BitRows } from "../../../../src/engines/bfs/store/bit-rows.ts";
import type { ExploreOptions } from "../../../../src/engines/bfs/explore-options.ts";
import { AtomDecider } from "../../../../src/engines/bfs/liveness/atom-decider.ts";
import { group, planAtoms } from "../../../../src/engines/bfs/liveness/atom-plan.ts";
import { StateGraph } from "../../../../src/engines/bfs/store/state-graph.ts";
import { silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { pose } from "../../../../src/frontend/model/index.ts";
import { modelOfLines } from "../../../soundness/model-of-lines.ts";
import { explore } from "../../../with-verdict.ts";
import { localHelpers } from "../local-helpers.ts";
import { plainOptions } from "../plain-options.ts";

afterEach(() => void vi.restoreAllMocks());

const shelf = String.raw`---- MODULE Shelf ----
EXTENDS Integers
VARIABLE count
LOCAL Has(n) == count >= n
Take(n) == Has(n) /\ count' = count - n
Fair == \A n \in 1..2 : WF_count(Take(n))
====`;

/** A van drops five parcels, while its lamp blinks. There are more labels than a word has bits. */
function problemWith(fairness: string, property: string, config = ""): Problem {
  const lines = [
    "VARIABLES van, lamp",
    "vars == <<van, lamp>>",
    "S == INSTANCE Shelf WITH count <- Cardinality(van)",
    "Labels == 1..40",
    "Drop(p) == p \\in van /\\ van' = van \\ {p} /\\ UNCHANGED lamp",
    "DropLit(p) == lamp = 1 /\\ Drop(p)",
    "Never(p) == FALSE",
    "Lit(p) == lamp = 1 /\\ Drop(p)",
    "Blink == lamp' = 1 - lamp /\\ UNCHANGED van",
    "Next == Blink \\/ \\E p \\in van : Drop(p)",
    "Heavy == van # {}",
    `Spec == van = {1, 2, 33, 39, 40} /\\ lamp = 0 /\\ [][Next]_vars /\\ ${fairness}`,
    `P == ${property}`,
  ];
  const model = modelOfLines(lines, `SPECIFICATION Spec PROPERTY P ${config}`, { "Shelf.tla": shelf });
  return pose(model).problem ?? expect.unreachable();
}

const search = async (problem: Problem, options: Partial<ExploreOptions> = {}) =>
  (await explore(problem, { ...plainOptions, ...options }, silentReporter)).verdict;

const threadsFor = (problem: Problem) => ({ workers: 3, eagerThreads: true, startHelper: localHelpers(problem) });

const emptied = "<>(van = {})";
const each = "\\A p \\in Labels :";

test.each<[fairness: string, property: string, verdict: string, config?: string]>([
  [`${each} WF_vars(Drop(p))`, emptied, "holds"],
  ["\\A p \\in 1..39 : WF_vars(Drop(p))", emptied, "violated"],
  [`WF_vars(Blink) /\\ ${each} WF_vars(DropLit(p))`, emptied, "violated"],
  [`WF_vars(Blink) /\\ ${each} SF_vars(DropLit(p))`, emptied, "holds"],
  [`${each} WF_vars(Lit(p))`, "[]<>(lamp = 0 \\/ van = {})", "holds"],
  [`${each} WF_vars(Lit(p))`, "[]<>(lamp = 0 \\/ van = {})", "violated", "CONSTANT Lit <- Never"],
  [`${each} WF_lamp(Drop(p))`, emptied, "violated"],
  [`${each} WF_van(van' = van \\ {p})`, `${each} p \\in van ~> p \\notin van`, "holds"],
  ["\\A <<p, l>> \\in Labels \\X {0} : SF_vars(lamp >= l /\\ Drop(p))", emptied, "holds"],
  ["S!Fair", emptied, "holds"],
  [`${each} WF_vars(Drop(p))`, "S!Fair", "holds"],
  ["\\A p \\in 1..39 : WF_vars(Drop(p))", "S!Fair", "violated"],
  ["WF_vars(lamp >= 0 /\\ Blink)", `${each} WF_vars(lamp = 1 /\\ Drop(p))`, "holds"],
  ["WF_vars(lamp >= 0 /\\ Blink)", `${each} SF_vars(lamp = 1 /\\ Drop(p))`, "violated"],
  // the last step is enabled, although the constraint omits it, so no behaviour is fair
  [`${each} WF_vars(Drop(p))`, "<>(van = {1})", "holds", "CONSTRAINT Heavy"],
  // errors: in a guard, in the rest of an action, and only on a step
  [`WF_vars(Next) /\\ ${each} WF_vars(1 \\div (p - 40 * lamp) >= -1 /\\ Drop(p))`, "[]<>TRUE", "evaluation-error"],
  [`${each} WF_vars(Drop(p) /\\ 1 \\div Cardinality(van') >= 0)`, "[]<>(lamp < 2)", "evaluation-error"],
  [`${each} WF_vars(Drop(p)) /\\ WF_lamp(lamp' = TRUE)`, emptied, "evaluation-error"],
  // an atom without a value in states in which the property does not need it
  [`${each} WF_vars(Drop(p))`, "van = {1} ~> (van = {} \\/ 1 \\div (2 - Cardinality(van)) = 0)", "holds"],
])("with the fairness %s, the property %s is %s", async (fairness, property, kind, config) => {
  const problem = problemWith(fairness, property, config);
  const alone = await search(problem);
  const [stacked, shared] = [await search(problem, { depthFirst: true }), await search(problem, threadsFor(problem))];
  vi.spyOn(BitRows.prototype, "has").mockReturnValue(false); // no state is decided
  const evaluated = await search(problem);
  expect(alone).toEqual(evaluated);
  expect([evaluated.kind, stacked.kind, shared.kind]).toEqual([kind, kind, kind]);
});

test("the search for cycles reads no state that several threads have expanded", async () => {
  const problem = problemWith(`${each} WF_vars(Drop(p))`, "lamp = 1 ~> van = {}");
  const read = vi.spyOn(StateGraph.prototype, "read");
  expect((await search(problem, { ...threadsFor(problem), crossCheck: false })).kind).toBe("holds");
  expect(read.mock.calls.length).toBeLessThan(16); // of 64 states; these are the sample of the self-check
});

/** True, after the given number of iterations. */
const slowly = (count: number): string => `(\\A i \\in 1..${count} : i + lamp > 0)`;
const endlessly = `(\\A j \\in 1..100000 : ${slowly(100_000).replace("i + lamp", "i + j + lamp")})`;

test.each<[fairness: string, property: string, config: string, verdict: string]>([
  ["TRUE", `lamp = 9 ~> ${endlessly}`, "", "holds"],
  ["TRUE", "lamp = 9 ~> Cardinality({<<i, j>> : i, j \\in 1..(9000 + lamp)}) > 0", "", "holds"],
  [`WF_vars(${endlessly} /\\ Blink)`, emptied, "INVARIANT Heavy", "violated"],
  // ENABLED takes the first disjunct, which is false of the steps of Next
  [`WF_vars((lamp' = 7 /\\ van' = van) \\/ ${endlessly})`, emptied, "INVARIANT Heavy", "violated"],
])("with the fairness %s, the verdict on %s does not wait for an atom", async (fairness, property, config, kind) => {
  const problem = problemWith(fairness, property, config);
  const verdicts = [await search(problem), await search(problem, threadsFor(problem))];
  expect(verdicts.map((verdict) => verdict.kind)).toEqual([kind, kind]);
});

test.each([
  [10, true],
  [100_000, false],
])("whether a thread keeps deciding a predicate of %i iterations is %s", (count, isDecided) => {
  const edges = new IntList();
  const decider = new AtomDecider(planAtoms(problemWith("TRUE", `lamp = 9 ~> ${slowly(count)}`), 1), edges);
  for (let lamp = 0; lamp < 100; lamp++) decider.addState([makeSet([]), lamp], true);
  expect([0, 99].map((state) => (edges.at(state) & (1 << group.optional)) !== 0)).toEqual([true, isDecided]);
});

test.each([
  ['<>(TLCGet("level") > 2)', "holds"],
  ['<>(TLCGet("level") < 1)', "violated"],
  ['TLCGet("level") = 1 ~> lamp = 9', "violated"],
  ['LET key == "level" IN TLCGet(key) = 1 ~> lamp = 9', "violated"],
])("an atom that reads only the level is no constant: %s is %s", async (property, kind) => {
  expect((await search(problemWith(`${each} WF_vars(Drop(p))`, property))).kind).toBe(kind);
});

test("an atom that is wrongly decided is an internal error", async () => {
  const { has } = BitRows.prototype;
  vi.spyOn(BitRows.prototype, "has").mockImplementation(function (this: BitRows, row, bit) {
    return has.call(this, row, bit) !== bit >= Object.keys(group).length;
  });
  await expect(search(problemWith(`${each} WF_vars(Drop(p))`, emptied))).rejects.toThrow(InternalError);
});
