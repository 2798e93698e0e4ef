// A VIEW that omits a variable on which an error depends is completed; see NOTE(completed view).
import { expect, test } from "vitest";
import { check } from "../../src/commands/api/check.ts";
import { dfs } from "../../src/commands/api/dfs.ts";
import { type Checked, exitCodeOf, headline } from "../../src/commands/answer/index.ts";
import { missingFromView } from "../../src/engines/shared/states/complete-view.ts";
import { type Model, pose } from "../../src/frontend/model/index.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { explore } from "../commands/portfolio/alone.ts";
import { scratchFolder } from "../engines/bfs/stored-search.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";
import { explore as exploreProblem } from "../with-verdict.ts";
import { Budget } from "../../src/runtime/index.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { toJson } from "../../src/commands/report/index.ts";
import { splitAndMerge } from "./counter-model.ts";

const r = String.raw;

function missingNames(model: Model): string {
  const { problem, diagnostics } = pose(model);
  if (problem === null) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return missingFromView(problem)
    .map((i) => problem.program.variables[i].name)
    .join();
}

const counters = "[n \\in Node |-> 0]";

// The VIEW is x. Columns: the initial value of h, its update, an invariant, and whether the VIEW needs h.
test.each<[init: string, update: string, invariant: string, isNeeded: boolean]>([
  ["0", "h' = h + 1", "TRUE", false],
  ["0", "h' = h + 1", r`h \in Nat /\ x \in 0..2`, false],
  ["0", "h' = h - 1", r`h \in Int`, false],
  ["0", r`\E d \in 1..2 : h' = h + d`, r`h \in Nat`, false],
  ["0", "h' = IF h > 3 THEN h ELSE h + 1", "TRUE", false],
  ["0", r`h' = (h + 1) % 7`, "TRUE", false],
  ["0", r`LET g == x < 9 next == h + 1 IN g /\ h' = next`, "TRUE", false],
  ["0", "Count(h)", "TRUE", false],
  ["0", r`h' \in {x, 5}`, "TRUE", false],
  ["<<>>", "h' = Append(h, <<1, 2, 3>>[x + 1])", "TRUE", false],
  ["<<>>", r`h' = h \o <<Len(h)>>`, r`h \in Seq(Nat)`, false],
  ["<<>>", 'h\' = Append(h, "a")', r`h \in Seq({"a", "b"})`, false],
  ["{}", r`h' = h \cup {[at |-> x, by |-> "a"]}`, "TRUE", false],
  [counters, r`\E n \in Node : h' = [h EXCEPT ![n] = @ + 1]`, r`h \in [Node -> Nat]`, false],
  ["[sent |-> 0, lost |-> 0]", "h' = [h EXCEPT !.sent = @ + h.lost]", "TRUE", false],
  ["0", r`h < 5 /\ h' = h + 1`, "TRUE", true],
  ["0", r`h' = h + 1 /\ h' < 5`, "TRUE", true],
  ["0", r`h' = h + 1 /\ h' = x`, "TRUE", true],
  ["0", "h' = h + 1", "h < 5", true],
  ["3", "h' = h - 1", r`h \in Nat`, true],
  ["0", r`\E d \in -1..2 : h' = h + d`, r`h \in Nat`, true],
  ["0", r`h' = 6 \div (3 - h)`, "TRUE", true],
  ["0", "h' = IF h > 3 THEN <<>>[x] ELSE h + 1", "TRUE", true],
  ["0", 'h\' = IF x = 1 THEN "a" ELSE h + 1', "TRUE", true],
  ["0", 'h\' = IF Assert(h < 3, "") THEN h + 1 ELSE 0', "TRUE", true],
  ["0", r`LET RECURSIVE F(_) F(k) == IF k = 0 THEN h < 3 ELSE F(k - 1) IN F(2) /\ h' = h + 1`, "TRUE", true],
  ["0", r`Both(LAMBDA k : k < h) /\ h' = h + 1`, "TRUE", true],
  ["{}", r`\E n \in Node : h' = (h \cup {<<n, x>>}) \ {<<n, 0>>}`, "TRUE", false],
  ["{}", r`h' = (h \cup {x}) \ {n \in Nat : 10 \div (2 - n) > 2}`, "TRUE", true],
  ["{}", r`\E n \in Node : h' = IF x = 1 THEN h \cup {n} ELSE h \ SUBSET {1, 2}`, "TRUE", true],
  ["0", "h' = h + 1", "Trace[Len(Trace)].h < 5", true],
  ["<<1, 2>>", "h' = Tail(h)", "TRUE", true],
  ["<<1>>", "h' = Append(h, h[x + 1])", "TRUE", true],
  ["<<>>", "h' = IF x = 1 THEN (2 :> 0) ELSE Append(h, 1)", "TRUE", true],
  ["<<>>", 'h\' = Append(h, "c")', r`h \in Seq({"a", "b"})`, true],
  ["{}", r`h' = h \cup {IF x = 1 THEN "a" ELSE 1}`, "TRUE", true],
  ["{}", r`h' = h \cup {<<IF x = 1 THEN "a" ELSE 1>>}`, "TRUE", true],
  [counters, r`\E n \in Node : h' = [m \in {n} |-> h[n]]`, "TRUE", true],
  [counters, r`\E n \in Node : h' = [h EXCEPT ![n] = @ - 1]`, r`h \in [Node -> Nat]`, true],
])("from %s by %s, with the invariant %s", (init, update, invariant, isNeeded) => {
  const lines = [
    "CONSTANT Node",
    "VARIABLES x, h",
    "Count(v) == v' = v + 1",
    r`Both(P(_)) == P(0) \/ P(1)`,
    r`Init == x = 0 /\ h = ${init}`,
    r`Next == x' = (x + 1) % 3 /\ (${update})`,
    `Inv == ${invariant}`,
    "View == x",
  ];
  const model = modelOfLines(lines, `CONSTANT ${nodes(2)} INIT Init NEXT Next INVARIANT Inv VIEW View`);
  expect(missingNames(model)).toBe(isNeeded ? "h" : "");
});

/** A client asks for a refund after six timeouts. `log` is a pure history. */
const retry = [
  "VARIABLES phase, timeouts, log",
  r`Init == phase = "idle" /\ timeouts = 0 /\ log = <<>>`,
  r`Go(from, to) == phase = from /\ phase' = to /\ log' = Append(log, to)`,
  r`Send == timeouts < 6 /\ Go("idle", "waiting") /\ UNCHANGED timeouts`,
  r`Timeout == Go("waiting", "idle") /\ timeouts' = timeouts + 1`,
  r`GiveUp == timeouts = 6 /\ Go("idle", "refunded") /\ UNCHANGED timeouts`,
  r`Next == Send \/ Timeout \/ GiveUp \/ (Go("refunded", "refunded") /\ UNCHANGED timeouts)`,
  'NoRefund == phase # "refunded"',
  'Counted == TLCGet("distinct") = 2',
  "View == <<phase>>",
];
const retryWith = (config: string): Model => modelOfLines(retry, `INIT Init NEXT Next VIEW View ${config}`);
const stepsOf = ({ verdict }: Checked): number => ("trace" in verdict ? verdict.trace.states.length - 1 : -1);

test.each([{ compile: "never" }, { compile: "always" }, { workers: 2, eagerThreads: true }] as const)(
  "an error behind a hidden guard is found: %j",
  async (options) =>
    expect(stepsOf(await explore(retryWith("INVARIANT NoRefund"), { workers: 1, ...options }))).toBe(13),
);

test("so it is by dfs, and behind an INSTANCE", async () => {
  expect(stepsOf(await dfs(retryWith("INVARIANT NoRefund")))).toBe(13);
  const lines = ["VARIABLES p, t, l", "I == INSTANCE Retry WITH phase <- p, timeouts <- t, log <- l"];
  const names = ["Init", "Next", "View", "NoRefund"].map((name) => `${name} == I!${name}`);
  const files = { "Retry.tla": module("Retry", "EXTENDS Naturals, Sequences, TLC", ...retry) };
  const model = modelOfLines([...lines, ...names], "INIT Init NEXT Next VIEW View INVARIANT NoRefund", files);
  expect([missingNames(model), stepsOf(await explore(model, { workers: 1 }))]).toEqual(["t", 13]);
});

test.each([
  ["", {}, 14, "any reachable state"],
  ["", { trustView: true }, 2, "the visited states"],
  ["", { countsAsTlc: true }, 2, "any reachable state"],
  ["POSTCONDITION Counted", {}, 2, "any reachable state"],
])("with %j and %j, %i states are counted", async (config, options, distinct, states) => {
  const { verdict, stats } = await explore(retryWith(config), { workers: 1, ...options });
  expect([stats.distinct, headline(verdict)]).toEqual([distinct, expect.stringContaining(`No error in ${states}`)]);
});

test("jobs trust the VIEW only on request, and the JSON names the added variables", async () => {
  const merged = async (trustView: boolean): Promise<number> =>
    exitCodeOf(await splitAndMerge(retryWith("INVARIANT NoRefund"), { engines: ["explore"], trustView }));
  expect([await merged(false), await merged(true)]).toEqual([12, 0]);
  expect(toJson(await check(retryWith(""), { workers: 1, engines: ["explore"] }))).toMatchObject({
    addedToView: ["timeouts"],
  });
});

test("SYMMETRY stays beside a VIEW that hides where a token belongs", async () => {
  const lines = [
    "CONSTANT Node",
    "VARIABLES home, holder, hops, lost, log",
    r`Init == home \in Node /\ holder = home /\ hops = 0 /\ lost = FALSE /\ log = <<>>`,
    r`Pass(n) == hops < 3 /\ hops' = hops + 1 /\ holder' = n /\ log' = Append(log, n) /\ UNCHANGED <<home, lost>>`,
    r`Stop == hops = 3 /\ lost' = (holder # home) /\ UNCHANGED <<home, holder, hops, log>>`,
    r`Next == Stop \/ \E n \in Node : Pass(n)`,
    "View == <<holder, hops, lost>>",
    "Symmetry == Permutations(Node)",
    "ComesHome == ~lost",
  ];
  const config = `CONSTANT ${nodes(3)} INIT Init NEXT Next VIEW View SYMMETRY Symmetry INVARIANT ComesHome`;
  const answer = await explore(modelOfLines(lines, config), { workers: 1 });
  expect([stepsOf(answer), answer.details.search?.usesSymmetry]).toEqual([4, true]);
});

test.each([
  ["of the declared VIEW", { trustView: true }, {}, 2],
  ["of the completed VIEW", {}, {}, 14],
  ["of the first of two searches", { countsAsTlc: true }, { countsAsTlc: true }, 2],
])("a checkpoint %s is resumed, and hides no error", async (_, first, second, distinct) => {
  const resumed = async (config: string): Promise<Checked> => {
    const common = { workers: 1, checkpointFolder: scratchFolder() };
    await explore(retryWith(config), { ...common, ...first, depth: 1 });
    return explore(retryWith(config), { ...common, ...second, resume: true });
  };
  expect(stepsOf(await resumed("INVARIANT NoRefund"))).toBe(13);
  const { verdict, stats } = await resumed("");
  expect([stats.distinct, headline(verdict)]).toEqual([distinct, "No error in any reachable state."]);
});

test("a checkpoint of the second search keeps the counts of the first", async () => {
  const model = retryWith("");
  const common = { workers: 1, checkpointFolder: scratchFolder(), countsAsTlc: true };
  const onCheckpoint = ({ distinct }: { distinct: number }): void => {
    if (distinct > 4) throw new Error("crash");
  };
  await expect(explore(model, { ...common, checkpointSeconds: 0, onCheckpoint })).rejects.toThrow("crash");
  const { verdict, stats } = await explore(model, { ...common, resume: true });
  expect([stats.distinct, headline(verdict)]).toEqual([2, "No error in any reachable state."]);
});

/** Only the distance of two growing counters matters. */
const windowWith = (invariant: string): Model =>
  modelOfLines(
    [
      "VARIABLES sent, acked",
      r`Init == sent = 0 /\ acked = 0`,
      r`Send == sent < acked + 60 /\ sent' = sent + 1 /\ UNCHANGED acked`,
      r`Next == Send \/ (acked < sent /\ acked' = acked + 1 /\ UNCHANGED sent)`,
      "View == sent - acked",
      `Inv == ${invariant}`,
    ],
    "INIT Init NEXT Next VIEW View INVARIANT Inv",
  );
const early = { "view.minStates": 50, "view.statesPerView": 2 };

test.each([{}, { countsAsTlc: true }])("a VIEW that cannot be completed gives unknown: %j", async (options) => {
  const answer = await withTuning(early, () => explore(windowWith("acked <= sent"), { workers: 1, ...options }));
  expect([exitCodeOf(answer), headline(answer.verdict)]).toEqual([20, expect.stringContaining("--trust-view")]);
  expect(exitCodeOf(await explore(windowWith("acked <= sent"), { workers: 1, trustView: true }))).toBe(0);
});

test("at a limit of memory, the search goes back to the declared VIEW", async () => {
  const { problem } = pose(windowWith("acked <= sent"));
  const budget = new Budget().child({ memoryBytes: 2 ** 22 });
  const options = {
    budget,
    depth: null,
    workers: 1,
    compile: "never",
    seed: 1,
    now: () => 0,
    views: "completed",
  } as const;
  const { verdict, stats } = await exploreProblem(problem ?? expect.unreachable(), options, silentReporter);
  expect([verdict.kind, stats.distinct]).toEqual(["unknown", 61]);
  expect(headline(verdict)).toContain("a search that includes them ran out of memory");
});

test("check names --trust-view below a bounded answer", async () => {
  const options = { workers: 1, engines: ["explore", "bounded"] } as const;
  const { verdict, warnings } = await withTuning(early, () => check(windowWith("acked <= sent"), options));
  expect(verdict).toMatchObject({ kind: "holds", complete: false });
  expect(warnings.map(({ message }) => message)).toContainEqual(expect.stringContaining("pass --trust-view"));
});

test("the way back to such a VIEW finds its errors", async () => {
  const answer = await withTuning(early, () => explore(windowWith("sent - acked < 60"), { workers: 1 }));
  expect([stepsOf(answer), answer.details.isShortest]).toEqual([60, false]);
});

test("check, talus tlc and talus test find the error, unless they trust the VIEW", async () => {
  const files = {
    "Retry.tla": module("Retry", "EXTENDS Naturals, Sequences, TLC", ...retry),
    "Retry.cfg": "INIT Init NEXT Next VIEW View INVARIANT NoRefund",
  };
  const tlc = await talus.run(["tlc", "Retry"], files);
  expect([tlc.code, tlc.stdout]).toEqual([12, expect.stringContaining("TLC misses this error")]);
  const trusting = await talus.run(["tlc", "--trust-view", "Retry"], files);
  expect([trusting.code, trusting.stdout]).toEqual([0, expect.stringContaining("VIEW View")]);
  expect((await talus.run(["check", "Retry.tla"], files)).code).toBe(12);
  const entry = (settings: object): string => JSON.stringify({ models: { "Retry.cfg": settings } });
  expect((await talus.run(["test"], { ...files, "talus.json": entry({}) })).code).toBe(21);
  expect((await talus.run(["test"], { ...files, "talus.json": entry({ trustView: true }) })).code).toBe(0);
});
