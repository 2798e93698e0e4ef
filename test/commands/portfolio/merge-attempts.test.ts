// The verdict and the obligations that follow from the answers of several engines.
import { expect, test } from "vitest";
import type { EngineName } from "../../../src/commands/answer/index.ts";
import { conclude, verdictOf } from "../../../src/semantics/verdict/conclude.ts";
import {
  distinctObligations,
  type Obligation,
  type ObligationResult,
  unmet,
} from "../../../src/semantics/verdict/obligation.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { afterEvent, type Attempt, newAttempt } from "../../../src/commands/portfolio/attempt.ts";
import { contradictions } from "../../../src/commands/portfolio/failures.ts";
import { checkAbilities, hidesStates, mergeAttempts } from "../../../src/commands/runner/answer/merge-attempts.ts";
import { forInduction, listObligations } from "../../../src/commands/task/list-obligations.ts";
import { boundFor, compareResults } from "../../../src/commands/portfolio/rank.ts";
import { bestVerdict } from "./scripted-check.ts";
import { begin } from "../../../src/commands/task/run.ts";
import { counterModel } from "../../soundness/counter-model.ts";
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
} from "../../tables/verdicts.ts";
import { evidenceFor } from "../../earned.ts";
import { coveredByAll } from "../../../src/semantics/verdict/covered-by-all.ts";
import { cover } from "../../../src/semantics/verdict/coverage.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../../src/semantics/verdict/evidence.ts";
import { notChecked } from "../../../src/semantics/verdict/omission.ts";
import { migrateCoverage, migrateFindings } from "../../../src/commands/jobs/migrate-answer.ts";
import { vetoProofs, withVeto } from "../../../src/commands/portfolio/veto-proofs.ts";

const invariants = ["P", "Q"].map((name) => ({ kind: "invariant", name }) as const);
const answered = (engine: EngineName, answer: Evidence): Attempt =>
  afterEvent(newAttempt(engine), { kind: "answer", answer }, 0);
const said = (engine: EngineName, verdict: Verdict): Attempt => answered(engine, evidenceFor(verdict, invariants));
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

/** Returns the obligations according to the verdicts that an earlier release has stored. */
function decided(obligations: readonly Obligation[], verdicts: readonly Verdict[], engine = "bmc"): readonly string[] {
  const stored = { ...evidenceOf([]), ...migrateFindings(verdicts), engine };
  const covered = migrateCoverage(verdicts, stored, obligations);
  return conclude({ obligations }, { ...stored, covered }).obligations.map(shown);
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
  ["all 3 3 2 - - all - -", bounded(3)],
  ["all all all all all - all - -", complete(3, { temporal: ["P"] })],
  ["all all all all - - - - -", proved({ properties: ["P", "no deadlock"] })],
  ["all - - - all - - - -", proved({ properties: ["Q"], byStateGraph: ["P"] })],
  ["all 0 0 - - - - - -", unknown(0)],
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
])("a stored verdict decides the obligations of each kind as %s (%#)", (expected, verdict) => {
  const list = kinds.map((kind) => ({
    ...obligation(unchecked, kind),
    name: kind === "deadlock" ? "no deadlock" : "P",
  }));
  expect(decided(list, [verdict]).join(" ")).toBe(expected);
});

test.each<[string, Verdict, ...Verdict[]]>([
  ["all/the visited states", complete(3, { sampled: "random values" })],
  ["-", Object.assign(bounded(3), { except: "larger sets" })],
  ["all/CONSTRAINT C/VIEW V", proved({ within })],
  ["all", unknown(1), complete(3)],
  ["!", deadlock(0), violated(0)],
])("an invariant has the result %s", (expected, verdict, ...others) => {
  expect(decided([obligation(unchecked)], [verdict, ...others])).toEqual([expected]);
});

test("a false assumption violates only the obligation of its name, and only a search finds witnesses", () => {
  const list = [{ ...obligation(unchecked, "assumption"), name: "Q" }, obligation(unchecked, "possible")];
  const results = [falseAt("E534"), complete(1)].map((verdict) => decided(list, [verdict], "random-walks"));
  expect(results.join(" ")).toBe("-,- all,-");
});

test("engines give an obligation the strongest result, parts the weakest, and a violation always wins", () => {
  const list = [obligation(unchecked)];
  const ascending = [unknown(-1), bounded(0), bounded(4), complete(2), violated(0)].map((one) =>
    evidenceFor(one, list),
  );
  const results = ["-", "0", "4", "all", "!"];
  const resultOf = (evidence: Partial<Evidence>): string =>
    conclude({ obligations: list }, { ...evidenceOf([]), ...evidence })
      .obligations.map(shown)
      .join();
  for (const [i, a] of ascending.entries())
    for (const [j, b] of ascending.entries()) {
      const [low, high] = [Math.min(i, j), Math.max(i, j)];
      expect(resultOf({ covered: [...a.covered, ...b.covered], findings: [...a.findings, ...b.findings] })).toBe(
        results[high],
      );
      expect(resultOf(coveredByAll([a, b]))).toBe(results[high === 4 ? high : low]);
    }
  expect(unmet(ascending.flatMap((one) => conclude({ obligations: list }, one).obligations)).map(shown)).toEqual([
    "-",
    "!",
  ]);
  expect(distinctObligations([{ ...list[0], required: false }, ...list])).toEqual(list);
  const parts = within.map((restriction) => evidenceFor(complete(1, { within: [restriction] }), list));
  expect(resultOf(coveredByAll(parts))).toBe("all/CONSTRAINT C/VIEW V");
});

test("results are ranked by strength, safety, length of the trace, exactness and depth", () => {
  const results = [
    violated(0, 1),
    violated(0, 1, 2),
    lasso("L", 0),
    proved({ anySize: { sets: ["S"], quorums: [] } }),
    complete(1, { within: [within[0]] }),
    complete(1, { within }),
    bounded(5),
    bounded(4),
    bounded(9, { sampled: "random values" }),
    unknown(9),
    unknown(0),
    rejection,
  ].map((verdict) => evidenceFor(verdict, invariants.slice(0, 1)));
  results.splice(5, 0, evidenceFor(proved({ properties: [] })));
  for (const [i, a] of results.entries())
    expect(results.map((b) => compareResults(a, b))).toEqual(results.map((_, j) => Math.sign(i - j)));
  const cycle = { ...lasso("L"), trace: { ...violated(0, 1).trace, loop: 0 } };
  expect([violated(0, 1), lasso("L", 0, 1), cycle, deadlock(0, 1)].map(boundFor)).toEqual([1, 1, 2, 2]);
});

/** An answer about a model without properties. */
const only = (engine: EngineName, verdict: Verdict): Attempt => answered(engine, evidenceFor(verdict));
const formula = unknown(2, { cause: "formula" });

test.each<[readonly Attempt[], Verdict]>([
  [[only("bounded", bounded(3)), running("explore", 7)], bounded(7)],
  [[only("bounded", bounded(3, { temporal: ["L"] })), running("explore", 7)], bounded(3, { temporal: ["L"] })],
  [[only("bounded", bounded(9)), only("explore", complete(3))], complete(3)],
  [[only("bounded", bounded(9)), only("proof", proved())], proved()],
  [[{ ...only("bounded", bounded(1)), beyond: violated(0, 1, 2) }, only("proof", proved())], bounded(1)],
  [[only("explore", complete(3)), only("walks", violated(0))], violated(0)],
  [[only("bounded", rejection), only("explore", complete(3))], rejection],
  [[only("explore", unknown(1)), running("bounded", 4)], unknown(4, { reason: "timeout" })],
  [[only("explore", unknown(1, { reason: "memory" })), running("bounded", 0)], unknown(1, { reason: "memory" })],
  [[only("walks", unknown(-1, { cause: "walks" })), only("bounded", unknown(1)), running("explore", 4)], unknown(4)],
  [[only("explore", formula), running("bounded", 1)], formula],
  [
    [only("bounded", formula), only("explore", { ...formula, otherwise: "no error" })],
    { ...formula, otherwise: "no error" },
  ],
  [[only("explore", rejection), failed(running("bounded", -1), "bug")], unknown(-1, { detail: "crash" })],
  [[failed(running("explore", 2), "memory")], unknown(2, { reason: "memory", detail: "the checker's memory" })],
])("the best verdict at the time limit (%#)", (attempts, expected) => {
  expect(bestVerdict(attempts, "timeout").verdict).toEqual(expected);
});

const definitions =
  "Next == x' = x\nP == x = 0\nQ == x < 1\nC == x < 9\nL == <>P\nS == [][P']_x\nR == RandomElement({1}) > x";
const modelOf = (config: string, request = {}) => counterModel(definitions, `INIT Init NEXT Next ${config}`, request);
const withProof = (attempt: Attempt): Attempt => ({
  ...attempt,
  proved: [cover([invariants[1]], { extent: "all", depth: 0, within: [] })],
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
  const answer = { ...evidenceFor(bounded(3), invariants), engine: "bmc" };
  expect(merged({ ...said("bounded", bounded(3)), answer }).obligations?.map(shown)).toEqual(["3"]);
  expect(() => merged()).toThrow("crash");
});

test("a trusted VIEW or a random value hides states", () => {
  const problems = ["VIEW P", "INVARIANT R", "INVARIANT P"].flatMap((config) => pose(modelOf(config)).problem ?? []);
  expect(problems.map((one) => hidesStates(one, { trustView: true }))).toEqual([true, true, false]);
  expect(problems.map((one) => hidesStates(one, {}))).toEqual([false, true, false]);
});

test("every requested check is an obligation, even if the problem has lost it", () => {
  const required = (list: readonly Obligation[]): string =>
    list.flatMap((o) => (o.required ? `${o.kind} ${o.name}` : [])).join();
  const listed = (command: "check" | "prove", request = {}, change = {}) => {
    const model = modelOf("INVARIANT P PROPERTY L S", request);
    return listObligations(command, model, { ...(pose(model).problem ?? expect.unreachable()), ...change });
  };
  const all = "invariant P,property S,temporal L,deadlock no deadlock";
  const requested = { invariants: ["P"] };
  for (const list of [
    listed("prove"),
    listed("check", requested),
    listed("prove", { ...requested, properties: ["L", "S"] }),
  ])
    expect(required(list)).toBe(all);
  expect(required(listed("prove", requested))).toBe(all.replace("temporal L,", ""));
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
  const answer = evidenceFor(verdict, invariants);
  const attempt = { ...withProof(running("explore", 0)), answer };
  const beside = (isErrorReachable: boolean) => vetoProofs([attempt, { ...running("proof", 0), isErrorReachable }])[0];
  const vetoed = {
    findings: [{ kind: "unknown", depth: -1, reason: "incomplete" }],
    depth: -1,
    covered: [],
    omissions: [...answer.omissions, { reason: "unconfirmed", depth: -1 }],
  };
  expect(beside(false)).toEqual(attempt);
  expect(beside(true)).toMatchObject({ proved: [], answer: isVetoed ? vetoed : answer });
});

test("the veto also covers a complete search beside a limit", () => {
  const answer = { ...evidenceFor(complete(3)), findings: [unknown(3)] };
  const [{ answer: after }] = vetoProofs([
    answered("bounded", answer),
    { ...running("proof", 0), isErrorReachable: true },
  ]);
  expect(after?.covered).toEqual([]);
});

test("the latest report of a reachable error vetoes the next proof", () => {
  const { run, veto } = withVeto(begin({}));
  const verdicts = [undefined, true, undefined, false].map((isErrorReachable) => {
    if (isErrorReachable === undefined) run.reporter.step({ depth: 0, seconds: 0, terms: 0 });
    else run.reporter.veto(isErrorReachable);
    return verdictOf(veto(evidenceFor(proved()))).kind;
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
  const covered = [evidenceFor(complete(7)), evidenceFor(bounded(5, { within, sampled: "s" }), invariants)].flatMap(
    (one) => one.covered,
  );
  expect(
    verdictOf(withOmissions(evidenceOf([], covered), [{ reason: "formula", detail: "", limit: "memory" }])),
  ).toEqual(
    unknown(5, { reason: "memory", cause: "formula", otherwise: "no error up to depth", within, sampled: "s" }),
  );
});

test.each<[expected: string, live: Verdict]>([
  ["holds all all", complete(4, { temporal: ["L"] })],
  ["holds all 4", bounded(4, { temporal: ["L"] })],
  ["unknown all -", unknown(4)],
])("an engine that covers only a temporal property completes another's proof of safety: %s", (expected, live) => {
  const model = modelOf("INVARIANT P PROPERTY L CHECK_DEADLOCK FALSE");
  const safety = withOmissions(evidenceFor(complete(3), invariants), notChecked(["L"]));
  const temporal = withOmissions(evidenceFor(live), notChecked(["P"]));
  const attempts = [answered("diagrams", safety), answered("proof", temporal)];
  const { verdict, obligations = [] } = mergeAttempts(model, pose(model, checkAbilities), attempts, begin({}));
  expect([verdict.kind, ...obligations.map(shown)].join(" ")).toBe(expected);
  expect(verdict.kind === "holds" && verdict.complete).toBe(expected === "holds all all");
});
