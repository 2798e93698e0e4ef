// Mutation testing: the list of mutants, the result of each, and the report.
import { createRequire } from "node:module";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import { compareEngines, refutes } from "../../../bench/analyses/mutate/agreement.ts";
import { type MutateOptions, mutantModel, mutantsOf, mutateWith } from "../../../src/commands/api/mutate.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import {
  diskHost,
  exitCodeOf,
  explore,
  filesOf,
  memoryHost,
  type Model,
  prove,
  toJson,
  toText,
} from "../../../src/index.ts";
import { checkMutant } from "../../../src/commands/runner/mutant-portfolio.ts";
import type { MutantChecker } from "../../../src/commands/jobs/mutant-checkers.ts";
import { earned, evidenceFor } from "../../earned.ts";

function modelOf(body: string, config: string, head = "VARIABLE x\nInit == x = 0") {
  const files = { "M.tla": `---- MODULE M ----\nEXTENDS Integers, TLC\n${head}\n${body}\n====`, "M.cfg": config };
  return readModel({ spec: "M.tla" }, memoryHost(files));
}

const plain = "INIT Init NEXT Next CHECK_DEADLOCK FALSE";

/** The exit codes that these tests expect. */
const exit = { ok: 0, deadlock: 11, invariant: 12, property: 13, unknown: 20, belowThreshold: 21, usage: 64 };

/** Returns a checker that checks mutants in this thread, instead of in a worker process. */
const inThread =
  (model: Model): MutantChecker =>
  ({ request, ...budget }, signal) =>
    checkMutant({ ...model, request }, { ...budget, signal });

/** Runs mutation testing with one checker. */
const run = (model: Model, options: MutateOptions = {}, checker = inThread(model)) =>
  mutateWith(model, { workers: 1, ...options }, [checker]);

/** Lists the mutants as "description: source text". */
const listed = (model: Model, mutants = mutantsOf(model)) =>
  mutants.map((m) => `${m.description}: ${model.sources.get(m.span.file)?.slice(m.span.start, m.span.end)}`);

/** Runs mutation testing, and returns each mutant's status with the properties that kill it. */
async function results(model: Model) {
  const mutants = (await run(model)).details.mutation?.mutants ?? [];
  const names = listed(model);
  return Object.fromEntries(mutants.map((m, i) => [names[i], [m.status, ...m.killedBy].join(" ")]));
}

/** A model with four mutants, whose results are in the test "is killed, survives, or is equivalent". */
const counter = modelOf(
  "Next == x # 7 /\\ x < 3 /\\ x' = x + 1\nSmall == x <= 3\nNatural == x >= 0",
  `${plain} INVARIANTS Small Natural`,
);

const ofCondition = (text: string): readonly string[] =>
  ["TRUE", "FALSE"].map((value) => `replace the condition with ${value}: ${text}`);

test("mutants of a PlusCal `if` are checked, and stay outside the score and the threshold", async () => {
  const algorithm = `(* --algorithm m
variables owner = 1, value = 0;
begin Write: with w \\in 1..2 do if w = owner then value := w; end if; end with;
end algorithm; *)
Owned == value # 2`;
  const model = modelOf(algorithm, "SPECIFICATION Spec INVARIANT Owned", "");
  expect(listed(model)).toEqual(["leave value unchanged: value := w", ...ofCondition("w = owner")]);
  const answer = await run(model, { threshold: 1 });
  expect(toJson(answer).mutation).toMatchObject({
    score: 0,
    outcome: "failed",
    killedNothing: [],
    mutants: [
      { status: "survived", scored: true },
      { status: "killed", scored: false },
      { status: "survived", scored: false },
    ],
  });
  expect(toText(answer, { color: false, width: 100 })).toContain(
    "1 mutant: 1 survived.\n2 mutants of IF conditions, outside the score: 1 killed, 1 survived.\nMutation score: 0 %.",
  );
});

describe("the list of mutants", () => {
  test.each<[next: string, mutants: string[]]>([
    ["LET Step == x' = 1 IN Step /\\ x = 0", ["leave x unchanged: x' = 1", "drop the guard: x = 0"]],
    ["LET ok == x < 1 IN Assert(x = 0 => ~ok, 0) /\\ x' = x", []],
    ["Check(x < 1) /\\ x' = x", []],
    ["LET n == IF x < 1 THEN 1 ELSE 0 IN Assert(n = 1, 0)", ["replace < with <=: x < 1", ...ofCondition("x < 1")]],
    ["Both(x' = 1)", ["leave x unchanged: x' = 1"]],
    ["Assert(x < 1, 0) /\\ PrintT(x) /\\ x' = x", []],
    ["x' \\in {1}", ["leave x unchanged: x' \\in {1}"]],
    [
      "IF \\A i \\in {1} : x = i THEN x' = x ELSE UNCHANGED x",
      ["replace \\A with \\E: \\A i \\in {1} : x = i", ...ofCondition("\\A i \\in {1} : x = i")],
    ],
    ["IF x = 0 THEN x' = 1 ELSE x' = x", ["leave x unchanged: x' = 1", ...ofCondition("x = 0")]],
    ["IF TRUE THEN x' = x ELSE x' = x", []],
    ["LET f[n \\in 0..1] == IF n = 0 THEN 0 ELSE f[0] IN Assert(f[1] = 0, 0) \\/ x = f[1]", []],
  ])("of %s", (next, expected) => {
    expect(listed(modelOf(`Check(c) == Assert(c, 0)\nBoth(A) == A /\\ TRUE\nNext == ${next}`, plain))).toEqual(
      expected,
    );
  });

  test("of PlusCal names the algorithm's own lines, and leaves its control flow alone", () => {
    const algorithm = `(* --algorithm A { variable n = 0; process (p \\in 1..2) {
      a: await pc[3 - self] = "a"; b: if (n < 1) { n := n + 1; goto a } } } *)`;
    expect(listed(modelOf(algorithm, "SPECIFICATION Spec", ""))).toEqual([
      'drop the guard: pc[3 - self] = "a"',
      "replace < with <=: n < 1",
      "leave n unchanged: n := n + 1",
      ...ofCondition("n < 1"),
    ]);
  });
});

describe("a mutant", () => {
  test("is killed, survives, or is equivalent", async () => {
    expect(await results(counter)).toEqual({
      "drop the guard: x # 7": "equivalent",
      "drop the guard: x < 3": "killed Small",
      "replace < with <=: x < 3": "killed Small",
      "leave x unchanged: x' = x + 1": "survived",
    });
  });

  test("with a deadlock or an evaluation error is not a kill, but one with a failed assertion is", async () => {
    const next = `Next == \\/ x < 1 /\\ x' = <<1>>[x + 1]
        \\/ x = 1 /\\ Assert(x = 1, 0) /\\ x' = 2
        \\/ x >= 2 /\\ x' = 0`;
    expect(await results(modelOf(next, "INIT Init NEXT Next"))).toMatchObject({
      "drop the guard: x < 1": "evaluation-error",
      "drop the guard: x = 1": "killed Assert",
      "replace >= with >: x >= 2": "deadlock",
    });
  });

  test.each([
    "Ok(n) == n < 3\nNext == Ok(x + 1) /\\ x' = x + 1\nP == []Ok(x)",
    "Ok(n) == LET a == n < 3 IN a\nNext == Ok(x + 1) /\\ x' = x + 1\nP == []Ok(x)",
    "Next == x < 3 /\\ x' = x + 1\nP == [][Next]_x",
    "Ok(n) == n < 3\nNext == Ok(x + 1) /\\ x' = x + 1 /\\ Assert(Ok(x'), 0)\nP == [](x >= 0)",
  ])("keeps a property that shares a definition with its action: %s", async (body) => {
    const model = modelOf(body, `${plain} PROPERTY P`);
    const [shifted] = mutantsOf(model).filter(({ operator }) => operator === "shift-comparison");
    for (const engine of [explore, prove])
      expect((await engine(mutantModel(model, shifted), { workers: 1 })).verdict.kind).toMatch(/violated|assert/);
  });

  test("without a fairness condition is killed by liveness, and is not proved from the original's text", async () => {
    const model = modelOf(
      "Go(i) == x = 0 /\\ x' = i\nSpec == Init /\\ [][Go(1)]_x /\\ \\A i \\in {1} : WF_x(Go(i))\nDone == <>(x = 1)",
      "SPECIFICATION Spec PROPERTY Done CHECK_DEADLOCK FALSE",
    );
    expect(await results(model)).toEqual({
      "drop the guard: x = 0": "equivalent",
      "leave x unchanged: x' = i": "killed Done",
      "drop the fairness condition: WF_x(Go(i))": "killed Done",
    });
    for (const mutant of mutantsOf(model).slice(1))
      expect(exitCodeOf(await prove(mutantModel(model, mutant), { workers: 1 }))).not.toBe(0);
  });

  test("is re-run by its number", async () => {
    expect((await run(counter, { mutant: 2 })).verdict).toMatchObject({ kind: "violated", property: "Small" });
    expect(exitCodeOf(await run(counter, { mutant: 5 }))).toBe(exit.usage);
  });
});

describe("a run", () => {
  test("stops if the original fails", async () => {
    const answer = await run(modelOf("Next == x' = 1\nZero == x = 0", `${plain} INVARIANT Zero`));
    expect([exitCodeOf(answer), answer.details.mutation]).toEqual([exit.invariant, undefined]);
  });

  test("reuses traces, leads with the survivors, and writes Stryker's schema", async () => {
    const answer = await run(counter, { threshold: 67 });
    expect(answer.details.mutation?.mutants[1].traceOf).toBe(3); // the weakened guard's trace kills the dropped one
    expect(toText(answer, { color: false, width: 100, full: false })).toMatch(
      /^Mutant 4 survived.*killed nothing: Natural\.\nMutation score: 66 %\.\nThe threshold of 67 % is not met/s,
    );
    expect(exitCodeOf(answer)).toBe(exit.belowThreshold);
    const schema = createRequire(import.meta.url)("mutation-testing-report-schema/mutation-testing-report-schema.json");
    const validate = new Ajv({ strict: false, validateFormats: false }).compile(schema);
    const report = JSON.parse(filesOf(answer, new Date(), new Date())[0].text);
    expect(report.files["M.tla"].mutants[0].location.start).toEqual({ line: 5, column: 9 });
    expect(validate(report) || validate.errors).toBe(true);
  });

  test("reports a bug that the check of the original missed", async () => {
    const body = "Next == x' = x + 1\nSmall == x < 3";
    const { verdict } = await explore(modelOf(body, `${plain} INVARIANT Small`));
    const shallow = { workers: 1, length: 2, engines: ["explore"] };
    const answer = await run(modelOf(body, `${plain} INVARIANT Small`), shallow, async () => evidenceFor(verdict));
    expect([exitCodeOf(answer), answer.details.mutation]).toEqual([exit.invariant, undefined]);
  });

  test("keeps its results when it is interrupted", async () => {
    const stop = new AbortController();
    const answer = await run(counter, { signal: stop.signal, onProgress: ({ depth }) => depth === 1 && stop.abort() });
    expect(answer.details.mutation?.mutants.map((m) => m.status)).toEqual(["pending", "pending", "killed", "pending"]);
    expect(exitCodeOf(answer)).toBe(exit.unknown);
  });

  test("does not count a search that a VIEW cut short as survival", async () => {
    const body = "Next == x # 1 /\\ x' = x + 1\nSign == x > 0\nSmall == x < 300";
    const viewed = modelOf(body, `${plain} INVARIANT Small VIEW Sign`);
    const search = () => explore(mutantModel(viewed, mutantsOf(viewed)[0]), { workers: 1, trustView: true });
    const answer = await run(modelOf(body, `${plain} INVARIANT Small`), {}, search);
    expect(answer.details.mutation?.mutants[0].status).toBe("undecided");
  });

  test("does not count a bounded success as survival", async () => {
    const bounded = async () => evidenceFor(earned({ kind: "holds", depth: 9, complete: false }));
    const answer = await run(counter, { threshold: 50 }, bounded);
    expect(toText(answer, { color: false, width: 100, full: false })).toMatch(/up to 9 steps.*4 undecided/s);
    expect(exitCodeOf(answer)).toBe(exit.unknown);
  });
});

const mutatedSpecs = ["classics/Peterson", "small/BoundedQueue"];
test.each(mutatedSpecs)("the engines agree on the mutants of %s", async (name) => {
  const model = readModel({ spec: `specs/${name}.tla` }, diskHost());
  const mutants = mutantsOf(model);
  let decided = 0;
  for (const mutant of mutants) {
    const { isDecidedTwice, disagreements } = await compareEngines(mutantModel(model, mutant), 0.3);
    expect(disagreements).toEqual([]);
    decided += Number(isDecidedTwice);
  }
  expect(decided).toBeGreaterThan(mutants.length / 2);
});

test("a counterexample refutes a bound that covers it", async () => {
  const { verdict } = await explore(mutantModel(counter, mutantsOf(counter)[1]), { workers: 1 });
  expect([3, 4].map((depth) => refutes(verdict, earned({ kind: "holds", depth, complete: false })))).toEqual([
    false,
    true,
  ]);
});

describe("stuttering steps and ENABLED", () => {
  const send = "Send == 1 \\notin x /\\ x' = x \\union {1}\nNext == Send \\/ UNCHANGED x";
  const dropped = "drop the guard: 1 \\notin x";

  test.each([
    ["x \\subseteq {1}", "equivalent"],
    ["x = {} => ENABLED Send", "equivalent"],
    ["x = {1} => ~ENABLED Send", "killed Inv"],
  ])("a mutant that only adds stuttering steps, with the invariant %s", async (invariant, result) => {
    const model = modelOf(
      `${send}\nInv == ${invariant}`,
      "INIT Init NEXT Next INVARIANT Inv",
      "VARIABLE x\nInit == x = {}",
    );
    expect((await results(model))[dropped]).toBe(result);
  });

  test.each<[invariant: string, checkDeadlock: string, exitCode: number]>([
    ["x \\subseteq {1}", "FALSE", exit.ok],
    ["x = {} => ENABLED Send", "FALSE", exit.property],
    ["x \\subseteq {1}", "TRUE", exit.deadlock],
  ])("%s with CHECK_DEADLOCK %s: comparing the steps ends with %i", async (invariant, deadlock, code) => {
    const body = `${send.replace(" \\/ UNCHANGED x", "")}\nInv == ${invariant}`;
    const config = `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK ${deadlock}`;
    const model = modelOf(body, config, "VARIABLE x\nInit == x = {}");
    const { request } = mutantModel(model, mutantsOf(model)[0]);
    const compared = { ...model, request: { ...request, comparesSteps: true } };
    expect(exitCodeOf(await explore(compared, { workers: 1 }))).toBe(code);
  });

  test.each([
    ["INVARIANT", "x = 3 \\/ ENABLED Step"],
    ["INVARIANT", "x = 3 \\/ Can(Step)"],
    ["INVARIANT", "LET A == Step IN x = 3 \\/ ENABLED A"],
    ["PROPERTY", "[]<>(x = 3 \\/ ENABLED Step)"],
  ])("%s %s sees the mutated action, and the original still passes", async (section, formula) => {
    const body = `Step == x <= 2 /\\ x' = x + 1\nNext == Step\nCan(Act) == ENABLED Act\nNotStuck == ${formula}`;
    const model = modelOf(body, `${plain} ${section} NotStuck`);
    const shifted = mutantsOf(model).filter(({ operator }) => operator === "shift-comparison");
    const { verdict } = await explore(mutantModel(model, shifted[0]), { workers: 1 });
    expect(verdict).toMatchObject({ kind: "violated", property: "NotStuck" });
  });

  test("a kill through ENABLED is neither a bug of the original nor a kill of another mutant", async () => {
    const body = "Next == x <= 2 /\\ x' = (x + 1) % 4\nNotStuck == x = 3 \\/ ENABLED Next";
    expect(await results(modelOf(body, `${plain} INVARIANT NotStuck`))).toEqual({
      "drop the guard: x <= 2": "survived",
      "replace <= with <: x <= 2": "killed NotStuck",
      "leave x unchanged: x' = (x + 1) % 4": "survived",
    });
  });
});

test.each([1, Infinity])("a run that decides only the mutants after the first %d has no score", async (count) => {
  const detail = "the spec reads environment variables, which jobs cannot access";
  const open = mutantsOf(counter).slice(0, count);
  const keys = open.map((mutant) => mutantModel(counter, mutant).request.mutation);
  const answer = await run(counter, { threshold: 100 }, async (job, signal) =>
    keys.includes(job.request.mutation)
      ? evidenceFor({ kind: "unknown", depth: -1, reason: "incomplete", detail })
      : inThread(counter)(job, signal),
  );
  const text = toText(answer, { color: false, width: 100 });
  expect(text).toContain(`not decided:\n  ${open.length}: ${detail}`);
  expect(text).not.toMatch(/Mutation score|killed nothing/);
  // With one undecided mutant, another one survives, which already misses the threshold of 100 %.
  expect(exitCodeOf(answer)).toBe(count === 1 ? exit.belowThreshold : exit.unknown);
});

describe("equivalence under a temporal property", () => {
  const config = "SPECIFICATION Spec PROPERTY Live CHECK_DEADLOCK FALSE";
  const specOf = (actions: string, fairness: string): string =>
    `${actions}\nFair(A) == WF_x(A)\nSpec == Init /\\ [][Next]_x /\\ ${fairness}\nLive == <>(x >= 0)`;
  /** Three forms of a fairness condition for Set(1). */
  const forms = ["WF_x(Set(1))", "Fair(Set(1))", "\\A <<n, m>> \\in {<<1, 2>>} : Fair(Set(n)) /\\ SF_x(Set(m - 1))"];

  /** Whether the mutant that drops the first guard is found to be equivalent to the original. */
  async function isEquivalent(body: string): Promise<boolean | undefined> {
    const model = modelOf(body, config);
    const [dropped] = mutantsOf(model).filter(({ operator }) => operator === "drop-guard");
    return (await checkMutant(mutantModel(model, dropped), { lead: "explore", workSeconds: 1 })).details.isEquivalent;
  }

  test.each(forms)("stuttering steps do not change %s", async (fairness) => {
    expect(await isEquivalent(specOf("Set(n) == x # n /\\ x' = n\nNext == Set(1)", fairness))).toBe(true);
  });

  test.each(forms)("the same Next may have other fair steps: %s", async (fairness) => {
    const actions = "Set(n) == x = 0 /\\ x' = n\nNext == Set(1) \\/ x' \\in 0..2";
    expect(await isEquivalent(specOf(actions, fairness))).toBe(false);
  });

  test("a fair action that Next never takes may be enabled in other states", async () => {
    const actions = "Jump == x = 5 /\\ x' = 7\nNext == IF x > 9 THEN Jump ELSE x' \\in 0..1";
    expect(await isEquivalent(specOf(actions, "WF_x(Jump)"))).toBe(false);
  });
});
