// Each kind of negative claim under each restriction. The spec takes `Late` at x = 4, which most restrictions hide.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Answer, exitCodeOf } from "../../src/commands/answer/index.ts";
import { check } from "../../src/commands/api/check.ts";
import { compare } from "../../src/commands/api/compare.ts";
import { explore } from "../../src/commands/api/explore.ts";
import { prove } from "../../src/commands/api/prove.ts";
import { readSpec } from "../../src/commands/api/read-spec.ts";
import { tests, testsWithoutAssumptions } from "../../src/commands/api/tests.ts";
import { loadStrategy, strategies } from "../../src/commands/portfolio/strategies.ts";
import { toJson, toText } from "../../src/commands/report/index.ts";
import { plans } from "../../src/commands/runner/plans.ts";
import { runRow } from "../../src/commands/runner/run-alone.ts";
import { runPlan } from "../../src/commands/runner/run-plan.ts";
import type { Search } from "../../src/commands/runner/stage.ts";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { modelOf } from "../frontend/model/project.ts";
import { hasQuint, useOwnCache } from "../frontend/quint/quint.ts";
import { temporaryFolder } from "../temporary-folder.ts";
import { withTuning } from "../override-tuning.ts";

useOwnCache();

interface Variant {
  readonly init?: string;
  readonly up?: string;
  readonly assume?: string;
  readonly config?: string;
  readonly hasFolds?: true;
}

/** The counter is behind an INSTANCE, and the model is a module that extends the spec, as the Toolbox writes it. */
async function read({ init = "x = 0", up = "x + 1", assume = "N > 0", config = "", hasFolds }: Variant) {
  const model = await modelOf({
    "Counter.tla": [
      "EXTENDS Integers, TLC",
      "CONSTANT N",
      "VARIABLE x",
      `Up == x < 4 /\\ x' = ${up}`,
      "Late == x = 4 /\\ x' = 0 % N",
      "Next == Up \\/ Late",
    ],
    "Spec.tla": [
      "EXTENDS Integers, TLC",
      "CONSTANT N",
      `ASSUME ${assume}`,
      "VARIABLE x",
      "C == INSTANCE Counter",
      `Spec == ${init} /\\ [][C!Next]_x /\\ WF_x(C!Next)`,
    ],
    "M.tla": [
      "EXTENDS Spec",
      "const_1 == 9",
      "Inv == x < 5",
      "Ends == <>(x = 9)",
      "Low == x < 3",
      "High == x > 3",
      "Many == N > 1",
      "Slow == x' < 3",
      "Parity == x % 2",
    ],
    "M.cfg": `SPECIFICATION Spec CONSTANT N <- const_1 INVARIANT Inv ${config}`,
  });
  const omissions = [{ reason: "translation", detail: "a fold was checked in only one order" }] as const;
  return hasFolds ? { ...model, quint: { source: "m.qnt", types: new Map(), names: new Map(), omissions } } : model;
}

/** Returns the exit code, the scope in the report, and the warnings about what was not exercised. */
function summaryOf(answer: Answer): string {
  const { within = [], sampled } = toJson(answer);
  const warnings = answer.warnings.flatMap(({ code, message }) =>
    code === "W603" ? message : ["W601", "W602", "W606"].includes(code) ? code : [],
  );
  return [exitCodeOf(answer), ...within, ...(sampled === undefined ? [] : [sampled]), ...warnings].join("; ");
}

/** Each claim, as a summary of the answer that makes it. */
const claims = {
  explore: async (model: Model) => summaryOf(await explore(model, { workers: 1 })),
  prove: async (model: Model) => summaryOf(await prove(model, { workers: 1 })),
  /** The result of the first instance. The configured model stands for one that does not finish. */
  fit: async (model: Model) => {
    const search: Search = (one, options) =>
      runRow(strategies.explore, one, { ...options, depth: options.diagnoses === false ? 6 : 0 });
    const answer = await withTuning({ "diagnosis.seconds": 0.02 }, () =>
      runPlan(plans.check, { name: "check", search, loadEngine: loadStrategy }, model, { fit: true, workers: 1 }),
    );
    return answer.details.fit?.[0]?.result ?? summaryOf(answer);
  },
  tests: async (model: Model) => {
    const answer = await tests(model);
    const heading = /^(?:Unreachable|Not found).*(?=:$)/m.exec(toText(answer, { color: false, width: 200 })) ?? [];
    return [summaryOf(answer), ...heading].join("; ");
  },
  compare: async (model: Model) => summaryOf(await compare(model, { length: 6 })),
};

type Claim = keyof typeof claims;

const never = "the action C!Late cannot be taken in any reachable state";
const explored = "(all reachable states were explored)";

/** The claims under a constraint that hides `Late`. */
const within = (constraint: string): Record<Claim, string> => ({
  explore: `0; ${constraint}; ${never} under ${constraint}`,
  prove: `0; ${constraint}; ${never} under ${constraint}`,
  fit: `no error within ${constraint}, 3 states, 1 of 2 actions`,
  tests: `0; ${constraint}; Unreachable within ${constraint} ${explored}`,
  compare: `0; ${constraint}`,
});

/** The claims about a spec with a hidden input. */
const sampled = (input: string): Record<Claim, string> => ({
  explore: `0; ${input}`,
  prove: "20",
  fit: "did not finish",
  tests: `0; ${input}; Not found (the spec depends on ${input})`,
  compare: "20",
});

const rows: readonly (readonly [name: string, Variant, Partial<Record<Claim, string>>])[] = [
  [
    "no restriction",
    {},
    { explore: "0", prove: "0", fit: "no error, 5 states, 2 of 2 actions", tests: "0", compare: "0" },
  ],
  ["a CONSTRAINT", { config: "CONSTRAINT Low" }, within("CONSTRAINT Low")],
  ["an ACTION_CONSTRAINT", { config: "ACTION_CONSTRAINT Slow" }, within("ACTION_CONSTRAINT Slow")],
  [
    "a VIEW, which only the explicit search of the checks uses",
    { config: "VIEW Parity" },
    {
      explore: "0",
      prove: "0",
      fit: "no error under VIEW Parity, 5 states, 2 of 2 actions",
      tests: "0",
      compare: "0",
    },
  ],
  [
    "no initial state",
    { init: "x \\in {}" },
    { explore: "0; W601", prove: "0; W601", tests: `0; W601; Unreachable ${explored}`, compare: "20; W601" },
  ],
  ["no initial state in a small instance", { init: "x = 0 /\\ N > 1" }, { fit: "no initial state" }],
  [
    "no initial state within the constraints",
    { config: "CONSTRAINT High" },
    {
      explore: "0; CONSTRAINT High; W602",
      prove: "0; CONSTRAINT High; W602",
      tests: `0; CONSTRAINT High; W602; Unreachable within CONSTRAINT High ${explored}`,
      compare: "20; CONSTRAINT High; W602",
    },
  ],
  ["the same in a small instance", { config: "CONSTRAINT Many" }, { fit: "no initial state within the constraints" }],
  [
    "the same with too many initial states to enumerate",
    { init: "x \\in -10^6..0", config: "CONSTRAINT High" },
    { prove: "0; CONSTRAINT High; W602" },
  ],
  [
    "no fair behaviour",
    { config: "CONSTRAINT Low PROPERTY Ends" },
    {
      ...within("CONSTRAINT Low"),
      explore: `20; CONSTRAINT Low; W606; ${never} under CONSTRAINT Low`,
      prove: `20; CONSTRAINT Low; W606; ${never} under CONSTRAINT Low`,
      fit: "no safety error within CONSTRAINT Low, 3 states, 1 of 2 actions; no fair behaviour, so Ends could not be violated",
    },
  ],
  ["a false ASSUME", { assume: "N < 0" }, { explore: "10", prove: "10", fit: "10", tests: "10", compare: "20" }],
  [
    "a fold in one order",
    { up: "(x + 1) % 3", hasFolds: true },
    { explore: "20", prove: "20", tests: "20; Not found (a fold was checked in only one order)", compare: "0" },
  ],
  ["random values", { up: "RandomElement(0..3)" }, sampled("random values")],
  [
    "a register that the search writes",
    { assume: "N > 0 /\\ TLCSet(1, 0)", up: "IF TLCSet(1, TLCGet(1) + 1) THEN TLCGet(1) % 3 ELSE 0" },
    sampled("TLCGet registers"),
  ],
  [
    "a register that only an ASSUME writes",
    { assume: "N > 0 /\\ TLCSet(1, 3)", up: "(x + 1) % TLCGet(1)" },
    {
      explore: `0; ${never}`,
      prove: `0; ${never}`,
      fit: "no error, 3 states, 1 of 2 actions",
      tests: `0; Unreachable ${explored}`,
      compare: "20",
    },
  ],
];

const cells = rows.flatMap(([name, variant, expected]) =>
  (Object.keys(expected) as Claim[]).map((claim) => [claim, name, variant, expected[claim]] as const),
);

test.each(cells)("%s with %s", async (claim, _, variant, expected) => {
  expect(await claims[claim](await read(variant))).toBe(expected);
});

test("fit says if its own constraint leaves no fair behaviour", async () => {
  const model = await modelOf({
    "M.tla": [
      "EXTENDS Naturals",
      "VARIABLES clock, served",
      "Tick == clock' = clock + 1 /\\ UNCHANGED served",
      "Spec == clock = 0 /\\ served = FALSE /\\ [][Tick]_<<clock, served>> /\\ WF_clock(Tick)",
      "Served == <>served",
    ],
    "M.cfg": "SPECIFICATION Spec PROPERTY Served",
  });
  expect(await claims.fit(model)).toMatch(/^no safety error, .*; no fair behaviour, so Served could not be violated$/);
});

test("a branch that is taken, but gives the step of another, is not called unreachable", async () => {
  const answer = await tests(
    await modelOf({
      "M.tla": [
        "EXTENDS Naturals",
        "VARIABLE seen",
        "Init == seen = 1",
        "Receive == seen > 0 /\\ \\E m \\in 1..3 : IF m < seen THEN UNCHANGED seen ELSE seen' = m",
        "Next == Receive",
      ],
      "M.cfg": "INIT Init NEXT Next",
    }),
    { goal: "branches" },
  );
  expect(toJson(answer).uncovered).toMatchObject([{ status: "redundant" }]);
  expect(toText(answer, { color: false, width: 120 })).toContain(`No step depends on these branches ${explored}:`);
});

test("the tests for `quint run` ignore a false ASSUME, as its simulator does", async () => {
  expect(exitCodeOf(await testsWithoutAssumptions(await read({ assume: "N < 0" }), {}))).toBe(0);
});

test("compare blames no checker if each has drawn other values", async () => {
  const model = await modelOf({
    "M.tla": ["EXTENDS Naturals, TLC", "VARIABLE face", "Init == face = 0", "Next == face' = RandomElement(1..6)"],
    "M.cfg": "INIT Init NEXT Next",
  });
  const answer = await compare(model);
  expect(exitCodeOf(answer)).toBe(20);
  expect(toJson(answer).reason).toContain("the spec depends on random values, so the checkers may differ");
});

test("gen-tests warns of a false ASSUME of an instance", async () => {
  const model = await modelOf({
    "Inner.tla": ["EXTENDS Naturals", "CONSTANT K", "ASSUME K > 3", "VARIABLE x", "Flip == x' = K - x"],
    "M.tla": ["VARIABLE x", "I == INSTANCE Inner WITH K <- 1", "Init == x = 0", "Next == I!Flip"],
    "M.cfg": "INIT Init NEXT Next",
  });
  expect((await tests(model)).warnings.map(({ code }) => code)).toContain("W341");
});

const newest = `module Newest {
  var winner: int
  pure def lastOf(s: Set[int]): int = s.fold(0, (_, e) => e)
  action init = winner' = 0
  action pick = all { winner == 0, winner' = lastOf(Set(1, 2, 3)) }
  action rewardTwo = all { winner == 2, winner' = 0 }
  action step = any { pick, rewardTwo }
  val small = winner <= 3
  val zero = winner == 0
}`;

test.skipIf(!hasQuint)("an action that another order of a fold enables is never called unreachable", async () => {
  const spec = join(temporaryFolder(), "Newest.qnt");
  writeFileSync(spec, newest);
  const { model } = await readSpec({ spec, invariants: ["small", "zero"], deadlock: false }, diskHost());
  expect(await claims.tests(model)).toMatch(/^20; Not found \(a fold was checked in only one order/);
  // the run goes on after `zero` fails, and checks `small` in every order
  const answer = await check(model, { engines: ["explore"], workers: 1, keepGoing: true, coverage: true });
  expect(answer.obligations?.find(({ name }) => name === "small")?.result.status).toBe("proved");
  expect(summaryOf(answer)).toBe("12");
  expect(answer.details.goals?.map(({ status }) => status)).not.toContain("unreachable");
});
