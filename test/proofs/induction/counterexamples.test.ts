// Counterexamples to induction: minimizing them, telling false lemmas from weak ones, and output formats.
import { describe, expect, test } from "vitest";
import type { Answer, Checked } from "../../../src/commands/answer/index.ts";
import { explain } from "../../../src/commands/api/explain.ts";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { replay } from "../../../src/commands/api/replay.ts";
import { filesOf, pageOfCounterexample, toJson, toText } from "../../../src/commands/report/index.ts";
import { lemmaSentence } from "../../../src/commands/report/failing-lemmas.ts";
import { problemOfObligation } from "../../../src/commands/induct/problem-of-obligation.ts";
import { noSpan } from "../../../src/base/span.ts";
import { statusOf } from "../../../src/proofs/induction/obligation.ts";
import { literal } from "../../../src/core/ir/build.ts";
import { unpackTrace } from "../../../src/core/trace/index.ts";
import { printValue } from "../../../src/core/value/index.ts";
import { replayTrace } from "../../../src/semantics/replay/index.ts";
import { isCounterexample } from "../../../src/semantics/verdict/verdict.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const plain = "INIT Init NEXT Next CHECK_DEADLOCK FALSE";
const withNodes = `${plain} CONSTANT Node = {a, b, c}`;

const run = (spec: readonly string[], config = plain, options: Partial<InductOptions> = {}, files = {}) =>
  induct(modelOfLines(spec, config, files), { candidate: ["Inv"], workers: 1, ...options });

const textOf = (answer: Answer, full = false): string => toText(answer, { color: false, width: 120, full });

/** The first state of the first counterexample. */
function firstStateOf({ verdict }: Checked): string {
  if (!isCounterexample(verdict)) return verdict.kind;
  const { variables, states } = verdict.trace;
  return variables.map((name, v) => `${name} = ${printValue(states[0].values[v])}`).join(", ");
}

/**
 * Returns the result of testing each failing lemma on the reachable states. A "false" lemma has a real counterexample.
 * A "true" or "unrefuted" one may only be too weak to be inductive.
 */
const lemmaStatuses = ({ details }: Checked): Record<string, string> =>
  Object.fromEntries((details.induction?.lemmaTests ?? []).map(({ lemma, status }) => [lemma.name, status]));

/** Inv is true but not inductive: it lacks the lemma that no ticket in `sent` exceeds `issued`. */
const ticketSpec = [
  "VARIABLES issued, sent, got",
  "Init == issued = 0 /\\ sent = {} /\\ got = 0",
  "Issue == issued' = issued + 1 /\\ sent' = sent \\cup {issued + 1} /\\ UNCHANGED got",
  "Take == \\E n \\in sent : got' = n /\\ UNCHANGED <<issued, sent>>",
  "Next == Issue \\/ Take",
  "Inv == issued \\in Nat /\\ sent \\subseteq Nat /\\ got \\in Nat /\\ got <= issued",
];

describe("minimization", () => {
  test("the counterexample has one message, of 36 possible ones", async () => {
    const spec = [
      "CONSTANT Node",
      "VARIABLES net, level",
      "Init == net = {} /\\ level = [n \\in Node |-> 0]",
      "Ack(n) == \\E t \\in 0..2, g \\in 0..3 : /\\ t > level[n] /\\ level' = [level EXCEPT ![n] = t]",
      "                                     /\\ net' = net \\cup {[from |-> n, term |-> t, tag |-> g]}",
      "Next == \\E n \\in Node : Ack(n)",
      "Inv == /\\ net \\subseteq [from : Node, term : 0..2, tag : 0..3] /\\ level \\in [Node -> 0..2]",
      "       /\\ \\A m \\in net : m.term = level[m.from]",
    ];
    expect(firstStateOf(await run(spec, withNodes))).toMatch(
      /^net = \{\[from \|-> [abc], tag \|-> 0, term \|-> 0\]\}, level = \(a :> 0 @@ b :> 0 @@ c :> 0\)$/,
    );
  });

  test.each([
    {
      name: "irrelevant variables keep their initial values",
      spec: [
        "VARIABLES x, free, mode, on, k",
        'Init == x = 0 /\\ free = 1..3 /\\ mode = "m" /\\ on = TRUE /\\ k = 7',
        "Next == x' = (IF x = 2 THEN 3 ELSE x) /\\ UNCHANGED <<free, mode, on, k>>",
        'Inv == x \\in 0..2 /\\ free \\subseteq 1..5 /\\ mode \\in {"a", "m", "z"} /\\ on \\in BOOLEAN /\\ k \\in 0..9',
      ],
      state: 'x = 2, free = {1, 2, 3}, mode = "m", on = TRUE, k = 7',
    },
    {
      name: "a number that must be large is the least one",
      spec: [
        "VARIABLES x, y",
        "Init == x = 0 /\\ y = 0",
        "Next == x > 1000 /\\ y' = y - x /\\ x' = x",
        "Inv == x \\in 0..100000 /\\ y \\in 0..100000",
      ],
      state: "x = 1001, y = 0",
    },
    {
      name: "an unbounded sequence is as short as possible",
      spec: [
        "VARIABLES log, x",
        "Init == log = <<>> /\\ x = 0",
        "Next == Len(log) > 1 /\\ log[1] < log[2] /\\ x' = 1 /\\ log' = log",
        "Inv == log \\in Seq(Nat) /\\ x = 0",
      ],
      state: "log = <<0, 1>>, x = 0",
    },
  ])("$name", async ({ spec, state }) => expect(firstStateOf(await run(spec))).toBe(state));

  test("an unbounded set is minimized, and no other obligation is left without a status", async () => {
    const answer = await run(ticketSpec);
    expect(firstStateOf(answer)).toBe("issued = 0, sent = {1}, got = 0");
    const all = answer.details.induction?.obligations.map(statusOf) ?? [];
    expect(all.filter((status) => status === "failed" || status === "undecided")).toEqual(["failed"]);
    expect(lemmaStatuses(answer)).toEqual({ "Inv.4": "unrefuted" });
    expect(textOf(answer)).toMatch(/Inv\.4 may only be weak: it holds up to \d+ steps/);
  });
});

test("a failure that needs two elements is listed once", async () => {
  const spec = [
    "VARIABLES s, x",
    "Init == s = {} /\\ x = 0",
    "Next == (\\E a, b \\in s : a < b) /\\ x' = 1 /\\ s' = s",
    "Inv == s \\subseteq Nat /\\ x = 0",
  ];
  const answer = await run(spec);
  expect(firstStateOf(answer)).toBe("s = {0, 1}, x = 0");
  expect(answer.details.induction?.obligations.map(statusOf).filter((status) => status !== "proved")).toEqual([
    "bounded",
    "failed",
  ]);
});

describe("telling false lemmas from weak ones", () => {
  /** A token is passed between nodes. One is true but weak, and Somebody is false while the token is under way. */
  const relay = [
    "CONSTANT Node",
    "VARIABLES has, sent",
    "Init == \\E n \\in Node : has = {n} /\\ sent = {}",
    "Pass(n, m) == n \\in has /\\ has' = has \\ {n} /\\ sent' = sent \\cup {m}",
    "Take(m) == m \\in sent /\\ sent' = sent \\ {m} /\\ has' = has \\cup {m}",
    "Next == \\E n, m \\in Node : Pass(n, m) \\/ Take(m)",
    "LOCAL One == \\A n, m \\in has : n = m",
    "Somebody == has # {}",
    "Inv == has \\subseteq Node /\\ sent \\subseteq Node /\\ One /\\ Somebody",
  ];

  test("a false lemma has a behaviour from Init, and a weak one has none", async () => {
    const answer = await run(relay, withNodes);
    expect(lemmaStatuses(answer)).toEqual({ One: "true", Somebody: "false" });
    const { problem, details } = answer;
    const refuted = details.induction?.lemmaTests?.find((result) => result.status === "false")?.counterexample.trace;
    expect(problem && refuted && replayTrace(problem, refuted).kind).toBe("accepted");
    expect(textOf(answer)).toContain("Somebody is false in a state reached after 1 step");
    expect(textOf(answer)).not.toMatch(/Counterexample to induction for .* => Somebody'/);
    expect(textOf(answer, true)).toMatch(/Counterexample to induction for .* => Somebody'/);
    expect(toJson(answer)).toMatchObject({
      verdict: "violated",
      property: "One",
      lemmaTests: [{ status: "true" }, { conjunct: "Somebody", status: "false", trace: { vars: ["has", "sent"] } }],
    });
    /** Returns the files that `induct` saves for that spec, by name. */
    const saved = filesOf(answer, new Date(0), new Date(0)).find(({ name }) => name === "Spec_Trace1.txt");
    expect(saved?.text).toMatch(/^Invariant Somebody is violated after 1 step\./);
  });

  test("lemmas behind an INSTANCE, under an override", async () => {
    const files = { "Relay.tla": ["---- MODULE Relay ----", ...relay, "===="].join("\n") };
    const spec = ["CONSTANTS Node", "VARIABLES h, s", "R == INSTANCE Relay WITH has <- h, sent <- s"];
    const names = ["Init == R!Init", "Next == R!Next", "Extra == TRUE", "Empty == s = {}", "Inv == R!Inv /\\ Extra"];
    const answer = await run([...spec, ...names], `${withNodes} Extra <- Empty`, {}, files);
    expect(Object.entries(lemmaStatuses(answer)).map(([, status]) => status)).toEqual(["false", "false"]);
  });

  /** x takes the even values below 40. */
  const counter = ["VARIABLE x", "Init == x = 0", "Next == x' = (x + 2) % 40", "Inv == x \\in 0..39"];
  test.each([
    { name: "a lemma that Init violates", candidate: ["Inv", "x > 0"], expected: { "x > 0": "false" } },
    { name: "a violation beyond the bound", candidate: ["Inv", "x # 38"], expected: { "x # 38": "false" } },
    { name: "an unreachable violation", candidate: ["Inv", "x # 37"], expected: { "x # 37": "true" } },
    { name: "a false safety property", safety: ["x # 4"], expected: { "x # 4": "false" } },
    { name: "a true safety property", safety: ["x # 5"], expected: { "x # 5": "true" } },
    {
      name: "no value in a reachable state",
      safety: ["6 \\div (x - 4) < 9"],
      expected: { "6 \\div (x - 4) < 9": "false" },
    },
  ])("$name", async ({ expected, name: _, ...options }) =>
    expect(lemmaStatuses(await run(counter, plain, options))).toEqual(expected),
  );

  test("a VIEW hides no state from the test, and a CONSTRAINT qualifies it", async () => {
    const spec = [...counter, "View == 0", "Low == x < 10"];
    const options = { candidate: ["Inv", "x # 8", "x # 7"] };
    const answer = await run(spec, `${plain} VIEW View CONSTRAINT Low`, options);
    expect(lemmaStatuses(answer)).toEqual({ "x # 8": "false", "x # 7": "true" });
    expect(textOf(answer)).toContain("x # 7 holds in every reachable state within CONSTRAINT Low");
  });

  test("only a safety property must hold after a step outside an ACTION_CONSTRAINT", async () => {
    const spec = [...counter, "Slow == x' # 10", "NotTen == x # 10", "NotSix == x # 6"];
    const config = `${plain} ACTION_CONSTRAINT Slow`;
    const answer = await run(spec, config, { candidate: ["Inv", "x \\notin {9, 10}", "NotSix"], safety: ["NotTen"] });
    expect(lemmaStatuses(answer)).toEqual({ "x \\notin {9, 10}": "true", NotSix: "false", NotTen: "false" });
    expect(textOf(answer)).toContain("holds in every reachable state within ACTION_CONSTRAINT Slow");
  });

  test("a lemma that takes exponential time in a long behaviour does not hold up the test", async () => {
    const spec = [
      "VARIABLES n, s",
      "Init == n = 0 /\\ s = {}",
      "Next == n' = n + 1 /\\ s' = s \\cup {2 * n, 2 * n + 1}",
      "Inv == n \\in Nat /\\ s \\subseteq Nat",
      "Even == Cardinality(s) # 1 => \\A t \\in SUBSET s : Cardinality(t) # 2 * n + 1",
    ];
    const answer = await run(spec, plain, { candidate: ["Inv", "Even"] });
    expect(lemmaStatuses(answer)).toEqual({ Even: "unrefuted" });
    expect(answer.stats.workSeconds).toBeLessThan(10);
  });

  test("an ASSUME that only a solver can decide does not end the test", async () => {
    const spec = [...counter, "ASSUME \\E n \\in Nat : n > 3"];
    expect(lemmaStatuses(await run(spec, plain, { candidate: ["Inv", "x # 8"] }))).toEqual({ "x # 8": "false" });
  });

  test("a configured invariant that is false is listed as violated", async () => {
    const answer = await run([...counter, "Low == x # 4", "Even == x # 5"], `${plain} INVARIANTS Low Even`);
    const invariants = answer.obligations?.filter(({ kind }) => kind === "invariant");
    expect(invariants?.map(({ name, result }) => `${name} ${result.status}`)).toEqual([
      "Low violated",
      "Even unchecked",
    ]);
  });

  describe("two lemmas with one name", () => {
    const library = (low: string): Record<string, string> => ({
      "Lib.tla": ["---- MODULE Lib ----", "VARIABLE x", low, "Lemmas == Low", "===="].join("\n"),
    });
    const spec = [...counter, "INSTANCE Lib"];
    const statusOfLow = ({ obligations }: Checked) => obligations?.find(({ name }) => name === "Low")?.result.status;

    test.each(["Low /\\ Lemmas", "Lemmas /\\ Low"])("a LOCAL one is tested separately in %s", async (lemmas) => {
      const lines = [...spec, "Low == x # 5", `All == Inv /\\ ${lemmas}`];
      const answer = await run(lines, `${plain} INVARIANT Low`, { candidate: ["All"] }, library("LOCAL Low == x # 4"));
      expect(Object.values(lemmaStatuses(answer)).toSorted()).toEqual(["false", "true"]);
      expect(lemmaStatuses(answer).Lemmas).toBe("false");
      expect(statusOfLow(answer)).toBe("unchecked");
    });

    test("an overridden one does not refute its replacement", async () => {
      const config = `${plain} CONSTANT Low <- Odd INVARIANT Low`;
      const answer = await run(
        [...spec, "Odd == x # 5"],
        config,
        { candidate: ["Inv", "Lemmas"] },
        library("Low == x # 4"),
      );
      expect(lemmaStatuses(answer)).toEqual({ Low: "false", Odd: "true" });
      expect(statusOfLow(answer)).toBe("unchecked");
    });
  });

  test("a test that has covered only the initial states says so", () => {
    const lemma = { name: "Low", expr: literal(true), span: noSpan };
    expect(lemmaSentence({ lemma, status: "unrefuted", depth: 0, states: 1, walks: 0, within: [] })).toBe(
      "Low may only be weak: it holds in the initial states.",
    );
  });

  test("an error of the spec leaves the lemma untested", async () => {
    const spec = ["VARIABLE x", "Init == x = 0", 'Next == Assert(x # 2, "two") /\\ x\' = x + 1', "Inv == x \\in 0..5"];
    expect(lemmaStatuses(await run(spec))).toEqual({ Inv: "untested" });
  });
});

describe("formats", () => {
  /** Zero is not inductive, since Swap moves b into a. The variable `other` plays no part in that. */
  const pair = (inv = "TypeOK /\\ Zero"): readonly string[] => [
    "VARIABLES a, b, gate, other",
    "Init == a = 0 /\\ b = 0 /\\ gate = TRUE /\\ other = 0",
    "Swap(k) == gate /\\ a' = b /\\ b' = a /\\ other' = k /\\ UNCHANGED gate",
    "Next == \\E k \\in {1} : Swap(k)",
    "TypeOK == a \\in 0..1 /\\ b \\in 0..1 /\\ gate \\in BOOLEAN /\\ other \\in 0..1",
    "Zero == \\A n \\in {1, 2} : a # n",
    `Inv == ${inv}`,
  ];
  const saved = async (): Promise<Record<string, string>> =>
    Object.fromEntries(filesOf(await run(pair()), new Date(0), new Date(0)).map(({ name, text }) => [name, text]));

  test("the text has the action, the witness and only the variables that they read", async () => {
    const answer = await run(pair());
    expect(textOf(answer)).toMatch(/<Swap\(1\)>[^]*Not read here: other [^]*for n = 1\n +fails +a # 1/);
    expect(textOf(answer)).not.toContain("other =");
    expect(textOf(answer, true)).toContain("other = 0");
    expect(toJson(answer).counterexamplesToInduction).toMatchObject([
      { conjunct: "Zero", action: "Swap(1)", variables: ["a", "b", "gate"], why: { kind: "property" } },
    ]);
  });

  test("no format says that the invariant is violated from an initial state", async () => {
    const answer = await run(pair());
    const files = await saved();
    const finding = "Counterexample to induction: Zero is false after 1 step. The first state satisfies Inv";
    for (const end of ["txt", "itf.json", "tla"]) {
      expect(files[`Spec_CTI1.${end}`]).toContain("Counterexample to induction");
      expect(files[`Spec_CTI1.${end}`]).not.toMatch(/is violated|<Initial predicate>|1: initial state/);
    }
    expect(JSON.stringify(toJson(answer).trace)).toContain(finding);
    const { model, problem, verdict, details } = answer;
    const failed = details.induction?.obligations.find((o) => o.answer === "fails");
    if (problem === null || failed === undefined || verdict.kind !== "violated") return expect.unreachable();
    const page = pageOfCounterexample(model, problemOfObligation(problem, failed, verdict), verdict);
    expect(page.finding).toContain(finding);
    expect(unpackTrace(page.trace).hypothesis?.conjunct).toBe("Zero");
  });

  test.each(["Spec_CTI1.itf.json", "Spec_CTI1.json"])("replay and explain open %s", async (trace) => {
    const files = await saved();
    const model = modelOfLines(pair(), plain, files);
    expect(textOf(await replay(model, { trace }))).toMatch(
      /^Spec allows this counterexample to induction[^]*need not be reachable[^]*Conjunct Zero is violated in state 2/,
    );
    const explained = await explain(model, { trace });
    expect(textOf(explained)).toMatch(/^Counterexample to induction: Zero is false[^]*1 assumed state/);
    expect(JSON.stringify(toJson(explained).checks)).not.toContain("violated");
    const strengthened = modelOfLines(pair("TypeOK /\\ Zero /\\ b = 0"), plain, files);
    expect(textOf(await replay(strengthened, { trace }))).toContain("its first state violates the candidate");
  });

  test.each([
    { mark: undefined, text: "the first state is not an initial state" },
    { mark: { candidate: [] }, text: "counterexampleToInduction" },
    { mark: { candidate: ["Gone"], safety: [], conjunct: "Gone" }, text: "Gone" },
  ])("a trace with the mark $mark", async ({ mark, text }) => {
    const itf = JSON.parse((await saved())["Spec_CTI1.itf.json"]);
    itf["#meta"].counterexampleToInduction = mark;
    const answer = await replay(modelOfLines(pair(), plain, { "t.json": JSON.stringify(itf) }), { trace: "t.json" });
    expect(toJson(answer)).toMatchObject({
      verdict: mark === undefined ? "rejected" : "error",
      reason: expect.stringContaining(text),
    });
  });
});
