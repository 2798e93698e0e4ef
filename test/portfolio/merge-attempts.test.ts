// The verdict and the obligations that follow from the answers of several engines.
import { expect, test } from "vitest";
import type { EngineName } from "../../src/answer/index.ts";
import { conclude } from "../../src/eval/verdict/conclude.ts";
import { mergeObligations, type Obligation, type ObligationResult, unmet } from "../../src/eval/verdict/obligation.ts";
import { bareResult } from "../../src/eval/verdict/result.ts";
import type { Verdict } from "../../src/eval/verdict/verdict.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { afterEvent, type Attempt, newAttempt } from "../../src/portfolio/attempt.ts";
import { bestOf } from "../../src/portfolio/best-of.ts";
import { contradictions } from "../../src/portfolio/contradictions.ts";
import { checkAbilities, hidesStates, mergeAttempts } from "../../src/portfolio/merge-attempts.ts";
import { decideObligations } from "../../src/portfolio/obligations/decide-obligations.ts";
import { forInduction, listObligations } from "../../src/portfolio/obligations/list-obligations.ts";
import { boundFor, compareResults } from "../../src/portfolio/rank.ts";
import { begin } from "../../src/portfolio/run/options.ts";
import { vetoProofs, withVeto } from "../../src/portfolio/veto-proofs.ts";
import { counterModel } from "../soundness/counter-model.ts";
import {
  assertion,
  bounded,
  complete,
  deadlock,
  failure,
  falseAt,
  lasso,
  proved,
  rejection,
  unknown,
  violated,
} from "../tables/verdicts.ts";

const said = (engine: EngineName, verdict: Verdict): Attempt =>
  afterEvent(newAttempt(engine), { kind: "answer", answer: bareResult(verdict) }, 0);
const running = (engine: EngineName, depth: number): Attempt => ({ ...newAttempt(engine), depth });
const failed = (attempt: Attempt, cause: "bug" | "memory"): Attempt =>
  afterEvent(attempt, { kind: "failure", failure: cause, message: "crash" }, 0);

const unchecked: ObligationResult = { status: "unchecked", reason: "" };
const obligation = (result: ObligationResult, kind: Obligation["kind"] = "invariant"): Obligation => ({
  kind,
  name: "P",
  required: true,
  result,
});
const within = [
  { kind: "CONSTRAINT", name: "C" },
  { kind: "VIEW", name: "V" },
] as const;

/** Returns "-" for unchecked, "!" for violated, or the depth ("all" if proved) with the restrictions. */
function shown({ result }: Obligation): string {
  if (!("within" in result)) return result.status === "violated" ? "!" : "-";
  return [result.status === "holds" ? result.depth : "all", ...result.within].join("/");
}

const kinds = [
  "assumption",
  "invariant",
  "property",
  "deadlock",
  "temporal",
  "postcondition",
  "possible",
  "periodic",
  "inductive",
] as const;

test.each<[string, Verdict]>([
  ["all 3 3 3 - - all - -", bounded(3)],
  ["all all all all all - all - -", complete(3, { temporal: ["P"] })],
  ["all all all all - - - - -", proved()],
  ["all - - - all - - - -", proved({ properties: ["Q"], byStateGraph: ["P"] })],
  ["all 0 0 0 - - - - -", unknown(0)],
  ["- - - - - - - - -", unknown(-1)],
  ["all - - - - - - - -", unknown(3, { otherwise: "no error" })],
  ["- - - - - - - - -", rejection],
  ["all ! - - - - - - -", violated(0)],
  ["all - - - - - - - -", { ...violated(0), property: "Q" }],
  ["all - ! - - - - - -", { ...violated(0), of: "action-property" }],
  ["all - ! - - - - - -", { ...violated(0), of: "initial-property" }],
  ["all - - ! - - - - -", deadlock(0)],
  ["all - - - ! - - - -", lasso("P", 0)],
  ["all - - - - - - - -", failure(0)],
  ["! - - - - - - - -", falseAt("E534")],
  ["all - - - - ! - - -", falseAt("E535")],
  ["all - - - - - ! - -", falseAt("E538")],
])("a verdict decides the obligations of each kind as %s (%#)", (expected, verdict) => {
  const list = kinds.map((kind) => obligation(unchecked, kind));
  for (const command of ["check", "explain", "explore"] as const)
    expect(
      decideObligations(list, { ...bareResult(verdict), command })
        .map(shown)
        .join(" "),
    ).toBe(expected);
});

test.each<[string, Verdict, ...Verdict[]]>([
  ["all/the visited states", complete(3, { sampled: "random values" })],
  ["3/the generated values", bounded(3, { except: "larger sets" })],
  ["all/CONSTRAINT C/VIEW V", proved({ within })],
  ["all", complete(3, { within: [{ kind: "ACTION_CONSTRAINT", name: "first steps: A" }] })],
  ["all", unknown(1), complete(3)],
  ["!", deadlock(0), violated(0)],
])("an invariant has the result %s", (expected, verdict, ...others) => {
  expect(decideObligations([obligation(unchecked)], { verdict, others, details: {} }).map(shown)).toEqual([expected]);
});

test("a false assumption violates only the obligation of its name, and only a search finds witnesses", () => {
  const list = [{ ...obligation(unchecked, "assumption"), name: "Q" }, obligation(unchecked, "possible")];
  const decided = (verdict: Verdict) =>
    decideObligations(list, { ...bareResult(verdict), command: "prove" }).map(shown);
  expect([decided(falseAt("E534")), decided(complete(1))].join(" ")).toBe("-,- all,-");
});

test("obligations merge to the strongest or the weakest result, and a violation always wins", () => {
  const depths = [0, 4].map((depth) => ({ status: "holds", depth, within: [] }) as const);
  const results: readonly ObligationResult[] = [
    unchecked,
    ...depths,
    { status: "proved", within: [] },
    { status: "violated" },
  ];
  const ascending = results.map((result) => obligation(result));
  for (const [i, a] of ascending.entries())
    for (const [j, b] of ascending.entries()) {
      const [low, high] = [Math.min(i, j), Math.max(i, j)];
      expect(mergeObligations([[{ ...a, required: false }], [b]], "strongest")).toEqual([ascending[high]]);
      expect(mergeObligations([[a], [b]], "weakest")).toEqual([ascending[high === 4 ? high : low]]);
    }
  expect(unmet(ascending).map(shown)).toEqual(["-", "!"]);
  const parts = ["A", "B"].map((name) => [obligation({ status: "proved", within: [name] })]);
  expect(mergeObligations(parts, "weakest").map(shown)).toEqual(["all/A/B"]);
});

test("results are ranked by strength, length of the trace, exactness and depth", () => {
  const results = [
    violated(0, 1),
    lasso("L", 0),
    violated(0, 1, 2),
    proved({ anySize: { sets: ["S"], quorums: [] } }),
    complete(1, { within: [within[0]] }),
    complete(1, { within }),
    bounded(5),
    bounded(4),
    bounded(9, { sampled: "random values" }),
    unknown(9),
    unknown(0),
    rejection,
  ].map(bareResult);
  results.splice(5, 0, { ...bareResult(proved()), obligations: [obligation(unchecked)] });
  for (const [i, a] of results.entries())
    expect(results.map((b) => compareResults(a, b))).toEqual(results.map((_, j) => Math.sign(i - j)));
  const cycle = { ...lasso("L"), trace: { ...violated(0, 1).trace, loop: 0 } };
  expect([violated(0, 1), lasso("L", 0, 1), cycle, deadlock(0, 1)].map(boundFor)).toEqual([1, 1, 2, 2]);
});

const formula = unknown(2, { cause: "formula" });

test.each<[readonly Attempt[], Verdict]>([
  [[said("bounded", bounded(3)), running("explore", 7)], bounded(7)],
  [[said("bounded", bounded(3, { temporal: ["L"] })), running("explore", 7)], bounded(3, { temporal: ["L"] })],
  [[said("bounded", bounded(9)), said("explore", complete(3))], complete(3)],
  [[said("bounded", bounded(9)), said("proof", proved())], proved()],
  [[{ ...said("bounded", bounded(1)), beyond: violated(0, 1, 2) }, said("proof", proved())], bounded(1)],
  [[said("explore", complete(3)), said("walks", violated(0))], violated(0)],
  [[said("bounded", rejection), said("explore", complete(3))], rejection],
  [[said("explore", unknown(1)), running("bounded", 4)], unknown(4, { reason: "timeout" })],
  [[said("explore", unknown(1, { reason: "memory" })), running("bounded", 0)], unknown(1, { reason: "memory" })],
  [[said("walks", unknown(-1, { cause: "walks" })), said("bounded", unknown(1)), running("explore", 4)], unknown(4)],
  [[said("explore", formula), running("bounded", 1)], formula],
  [
    [said("bounded", formula), said("explore", { ...formula, otherwise: "no error" })],
    { ...formula, otherwise: "no error" },
  ],
  [[said("explore", rejection), failed(running("bounded", -1), "bug")], unknown(-1, { detail: "crash" })],
  [[failed(running("explore", 2), "memory")], unknown(2, { reason: "memory", detail: "the checker's memory" })],
])("the best verdict at the time limit (%#)", (attempts, expected) => {
  expect(bestOf(attempts, "timeout").verdict).toEqual(expected);
});

const definitions =
  "Next == x' = x\nP == x = 0\nQ == x < 1\nC == x < 9\nL == <>P\nS == [][P']_x\nR == RandomElement({1}) > x";
const modelOf = (config: string, request = {}) => counterModel(definitions, `INIT Init NEXT Next ${config}`, request);
const withProof = (attempt: Attempt): Attempt => ({
  ...attempt,
  proved: [{ ...obligation({ status: "proved", within: [] }), name: "Q" }],
});

test.each<[expected: string, config: string, attempts: readonly Attempt[]]>([
  ["holds 7 7", "", [said("bounded", bounded(3)), running("explore", 7), running("walks", 9)]],
  ["holds 7 7", "", [said("bounded", bounded(3)), failed(running("explore", 7), "memory")]],
  ["holds 3 all", "", [said("bounded", bounded(3)), withProof(running("proof", 0))]],
  ["holds 7 7", "", [{ ...said("explore", bounded(3)), depth: 7 }]],
  ["unknown all -", "", [said("proof", proved())]],
  ["unknown C 2/CONSTRAINT C 2/CONSTRAINT C", "CONSTRAINT C", [running("explore", 2)]],
  ["unknown C - -", "CONSTRAINT C", [running("explore", -1)]],
  ["holds all all", "CONSTRAINT C", [said("explore", complete(2))]],
  ["violated ! -", "", [said("walks", violated(0, 1, 2)), said("bounded", bounded(1))]],
  ["violated ! all", "", [said("walks", violated(0, 1)), withProof(running("proof", 0))]],
  ["violated ! -", "", [said("walks", violated(0, 1)), said("explore", complete(0, { within }))]],
])("the merged verdict, P and Q are %s (%#)", (expected, config, attempts) => {
  const model = modelOf(`INVARIANT P Q CHECK_DEADLOCK FALSE ${config}`);
  const { verdict, obligations = [] } = mergeAttempts(model, pose(model, checkAbilities), attempts, begin({}));
  const restrictions = "within" in verdict ? (verdict.within ?? []) : [];
  expect([verdict.kind, ...restrictions.map(({ name }) => name), ...obligations.map(shown)].join(" ")).toBe(expected);
});

test("an engine that has crashed loses its proofs, and is fatal if no other has answered", () => {
  const model = modelOf("INVARIANT Q CHECK_DEADLOCK FALSE");
  const merged = (...others: readonly Attempt[]) =>
    mergeAttempts(model, pose(model), [...others, failed(withProof(running("proof", 0)), "bug")], begin({}));
  const answer = { ...bareResult(bounded(3)), engine: "bmc" };
  expect(merged({ ...said("bounded", bounded(3)), answer }).obligations?.map(shown)).toEqual(["3"]);
  expect(() => merged()).toThrow("crash");
});

test("a VIEW or a random value hides states", () => {
  const problems = ["VIEW P", "INVARIANT R", "INVARIANT P"].flatMap((config) => pose(modelOf(config)).problem ?? []);
  expect(problems.map(hidesStates)).toEqual([true, true, false]);
});

test("every requested check is an obligation, even if the problem has lost it", () => {
  const required = (list: readonly Obligation[]): string =>
    list.flatMap((o) => (o.required ? `${o.kind} ${o.name}` : [])).join();
  const listed = (command: "check" | "prove", request = {}, change = {}) => {
    const model = modelOf("INVARIANT P PROPERTY L S", request);
    return listObligations(command, model, { ...(pose(model).problem ?? expect.unreachable()), ...change });
  };
  const all = "invariant P,property S,temporal L,deadlock no deadlock";
  const invariants = ["P"];
  for (const list of [
    listed("prove"),
    listed("check", { invariants }),
    listed("prove", { invariants, properties: ["L", "S"] }),
  ])
    expect(required(list)).toBe(all);
  expect(required(listed("prove", { invariants }))).toBe(all.replace("temporal L,", ""));
  expect(required(listed("check", {}, { checks: [], liveness: [], next: null }))).toBe(
    "temporal P,temporal L,temporal S",
  );
  const assumptions = ["A", "B"].map((name) => ({ ...obligation(unchecked, "assumption"), name }));
  const goals = { candidate: "I", safety: ["Q"], unchecked: ["B"] };
  expect(required(forInduction([...listed("check"), ...assumptions], goals))).toBe(
    "inductive I,invariant Q,assumption A",
  );
});

test.each<[Verdict, boolean]>([
  [proved(), true],
  [complete(3), true],
  [unknown(3, { otherwise: "no error" }), true],
  [unknown(3, { otherwise: "no error up to depth" }), false],
  [bounded(3), false],
  [violated(0), false],
])("a reachable error vetoes every unbounded claim (%#)", (verdict, isVetoed) => {
  const answer = {
    ...bareResult(verdict),
    others: [proved()],
    obligations: [obligation({ status: "proved", within: [] })],
  };
  const attempt = { ...withProof(running("explore", 0)), answer };
  const beside = (isErrorReachable: boolean) => vetoProofs([attempt, { ...running("proof", 0), isErrorReachable }])[0];
  const vetoed = {
    verdict: { kind: "unknown", depth: -1, reason: "incomplete" },
    depth: -1,
    others: [],
    omissions: [{ reason: "unconfirmed", depth: -1 }],
    obligations: [{ result: { status: "unchecked" } }],
  };
  expect(beside(false)).toEqual(attempt);
  expect(beside(true)).toMatchObject({ proved: [], answer: isVetoed ? vetoed : answer });
});

test("the latest report of a reachable error vetoes the next proof", () => {
  const { run, veto } = withVeto(begin({}));
  const verdicts = [undefined, true, undefined, false].map((isErrorReachable) => {
    run.reporter.step({ depth: 0, seconds: 0, terms: 0, phase: "", solver: "sat", isErrorReachable });
    return veto(bareResult(proved())).verdict.kind;
  });
  expect(verdicts).toEqual(["proved", "unknown", "unknown", "proved"]);
});

test("only an error that every engine must find contradicts a proof", () => {
  const beside = (error: Verdict) => () =>
    contradictions([{ ...said("explore", error), depth: 9 }, said("proof", proved())]);
  expect(beside(assertion(0))).toThrow("'proof' found no error");
  for (const error of [failure(0), deadlock(0), { ...violated(0), queue: 1 }]) expect(beside(error)).not.toThrow();
});

test("an omission keeps the least depth and the restrictions of the claims that it withdraws", () => {
  const verdicts = [complete(7), bounded(5, { within, sampled: "s" })];
  expect(conclude({ verdicts, omissions: [{ reason: "formula", detail: "", limit: "memory" }] }).verdict).toEqual(
    unknown(5, { reason: "memory", cause: "formula", otherwise: "no error up to depth", within, sampled: "s" }),
  );
});
