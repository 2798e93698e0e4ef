// Advice for common slips, warnings about checks that are true by accident, and one numbering and field order.
import { describe, expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { explore } from "../../commands/portfolio/alone.ts";
import { module, talus } from "./talus.ts";

const exploreText = (lines: readonly string[], config = "INIT Init NEXT Next") =>
  explore(
    readModel({ spec: "M.tla", deadlock: false }, memoryHost({ "M.tla": module("M", ...lines), "M.cfg": config })),
  );

describe("advice", () => {
  const head = [
    "VARIABLES node, msgs",
    "Reset(v, n) == v[n].epoch' = 0",
    'Init == node = [n \\in {"a", "b"} |-> [status |-> "idle", epoch |-> 0]] /\\ msgs = {}',
  ];

  test.each([
    [`node["a"]' = [status |-> "busy", epoch |-> 1] /\\ UNCHANGED msgs`, `write node' = [node EXCEPT !["a"] = ...]`],
    [`\\E n \\in {"a"} : node'[n].epoch = 1 /\\ UNCHANGED msgs`, `write node' = [node EXCEPT ![n].epoch = ...]`],
    [`node'["a"].epoch = 0 /\\ node' = node /\\ UNCHANGED msgs`, "assign the variable first"],
    [`msgs' = msgs \\cup [type |-> "ping"] /\\ UNCHANGED node`, "put a single element in braces: S \\union {e}"],
    [`UNCHANGED msgs /\\ (node' = node \\/ node["a"].epoch' = 1)`, `write node' = [node EXCEPT !["a"].epoch = ...]`],
    [`UNCHANGED msgs /\\ IF msgs = {} THEN node["a"].epoch' \\in {1} ELSE node' = node`, "write node' = [node EXCEPT"],
    [`UNCHANGED msgs /\\ Reset(node, "a")`, "write v' = [v EXCEPT ![n].epoch = ...]"],
    [`node' = node \\cup {"c"} /\\ UNCHANGED msgs`, "the left operand must be a set too"],
    [`msgs' = msgs \\ "ping" /\\ UNCHANGED node`, "put a single element in braces: S \\ {e}"],
  ])("%s", async (next, hint) => {
    const answer = await exploreText([...head, `Next == ${next}`]);
    expect(answer.verdict).toMatchObject({ diagnostic: { hint: expect.stringContaining(hint) } });
    expect(toText(answer, { color: false, width: 100 })).not.toContain("--undefined skip");
  });

  test.each([
    ["(msgs = {} \\/ (CHOOSE m \\in msgs : TRUE) > 0) /\\ UNCHANGED <<node, msgs>>", true],
    ['\\E n \\in {"c"} : (msgs = {} \\/ node[n].epoch > 0) /\\ UNCHANGED <<node, msgs>>', true],
    ['UNCHANGED <<node, msgs>> /\\ IF msgs # {} \\/ node["c"].epoch > 0 THEN TRUE ELSE FALSE', false],
    ['UNCHANGED <<node, msgs>> \\/ node["c"].epoch > 0', false],
  ])("a disjunct as a guard in %s is named: %s", async (next, isNamed) => {
    const answer = await exploreText(["EXTENDS Naturals", ...head, `Next == ${next}`]);
    const text = toText(answer, { color: false, width: 100 });
    expect(answer.verdict.kind).toBe("evaluation-error");
    expect(text.includes("If msgs = {} is meant to guard this one, write ~(msgs = {}) => ...")).toBe(isNamed);
    expect(text.includes("--undefined skip")).toBe(!isNamed);
  });

  test.each([
    [
      '!["a"].state',
      '"state" is not in the domain of [epoch |-> 0, status |-> "idle"]',
      "no field 'state'; did you mean 'status'?",
    ],
    ['!["a"].colour', '"colour" is not in the domain of [epoch', "no field 'colour', and EXCEPT adds none"],
    ['!["zed"].status', '"zed" is not in the domain of [a |-> ', "no field 'zed'"],
  ])("EXCEPT %s", async (path, message, hint) => {
    const { warnings } = await exploreText([
      ...head,
      `Next == node' = [node EXCEPT ${path} = "busy"] /\\ UNCHANGED msgs`,
    ]);
    expect(warnings.filter(({ code }) => code === "W501")).toMatchObject([
      { message: expect.stringContaining(`because ${message}`), hint: expect.stringContaining(hint) },
    ]);
  });
});

const witness = module(
  "Witness",
  "EXTENDS Naturals",
  "VARIABLES leases, closed, fine",
  "Init == leases = 2 /\\ closed = FALSE /\\ fine = TRUE",
  "Close == closed' = TRUE /\\ UNCHANGED <<leases, fine>>",
  "Release == /\\ leases > 0",
  "           /\\ leases' = leases - 1",
  "           /\\ fine' = fine /\\ closed",
  "           /\\ UNCHANGED closed",
  "Next == Close \\/ Release",
  "OnlyAfterClose == fine",
);

const job = [
  "VARIABLE job",
  'Init == job = "waiting"',
  `Next == \\/ job = "waiting" /\\ job' = "running"`,
  `        \\/ job = "running" /\\ job' \\in {"retrying", "finished"}`,
  `        \\/ job = "retrying" /\\ job' = "running"`,
  `        \\/ job = "finished" /\\ job' = "waiting"`,
  "Spec == Init /\\ [][Next]_job /\\ WF_job(Next)",
];

describe("true by accident", () => {
  test.each([
    [
      "Witness",
      witness,
      "INIT Init NEXT Next INVARIANT OnlyAfterClose",
      "W363: fine' = fine /\\ ... leaves fine unchanged",
    ],
    [
      "Retry",
      module("Retry", ...job, 'Settles == <>(job \\in {"waiting", "finished"})'),
      "SPECIFICATION Spec PROPERTY Settles",
      "W364: this formula of Settles is satisfied by every initial state",
    ],
  ])("check passes %s and warns once", async (name, text, config, warning) => {
    const { code, stderr } = await talus.run(["check", `${name}.tla`], {
      [`${name}.tla`]: text,
      [`${name}.cfg`]: config,
    });
    expect([code, stderr.split(warning).length - 1], stderr).toEqual([0, 1]);
  });

  test.each<[string, number]>([
    ['\\A s \\in {"running", "retrying"} : <>(job # s)', 1],
    ['LET Reach(s) == <>(job = s) IN Reach("running") /\\ Reach("waiting")', 1],
    ['\\A s \\in {"running", "waiting"} : <>(job = s)', 0],
    ['<>(job = "running")', 0],
    ['[]<>(job = "waiting")', 0],
    ['<>[](job = "waiting")', 0],
    ['<><<job = "waiting" /\\ Next>>_job', 0],
    ["<>TRUE", 0],
  ])("%s", async (property, count) => {
    const { warnings, verdict } = await exploreText([...job, `P == ${property}`], "SPECIFICATION Spec PROPERTY P");
    expect(verdict.kind).not.toBe("error");
    expect(warnings.filter(({ code }) => code === "W364")).toHaveLength(count);
  });
});

test("the headline, the list and the failure give a step one number", async () => {
  const meter = module(
    "Meter",
    "EXTENDS Naturals",
    "VARIABLE reading",
    "Init == reading = 0",
    "Count == reading < 2 /\\ reading' = reading + 1",
    "Reset == reading = 2 /\\ reading' = 0",
    "Next == Count \\/ Reset",
    "NeverFalls == [][reading' >= reading]_reading",
  );
  const args = ["Meter.tla", "--temporal", "NeverFalls"];
  const { stdout, directory } = await talus.run(["explain", ...args, "--engine", "bounded", "--out", "out"], {
    "Meter.tla": meter,
  });
  expect(stdout).toMatch(
    /violated by the step from state 3 to state 4\.\n[^]*\n {3}4 Reset [^]*from state 3 to state 4\n/,
  );
  const replay = await talus.run(["replay", ...args, "out/Meter_Trace1.itf.json"], {}, { directory });
  expect(replay.stdout).toContain("violated by the step to state 4.");
});

test("an explanation prints fields in one order, and JSON keeps them sorted", async () => {
  const post = module(
    "Post",
    "VARIABLES msgs, got",
    "Init == msgs = {} /\\ got = {}",
    `Send == \\E n \\in {1, 2} : msgs' = msgs \\cup {[a |-> n, type |-> "t"]} /\\ UNCHANGED got`,
    "Take(m) == got' = got \\cup {m} /\\ UNCHANGED msgs",
    "Next == Send \\/ \\E m \\in msgs : Take(m)",
    "Inv == \\A m \\in got : m.a = 1 /\\ m \\in msgs",
  );
  const args = ["explain", "Post.tla", "--inv", "Inv", "--engine", "bounded"];
  const { stdout } = await talus.run(args, { "Post.tla": post });
  expect(stdout).toContain('Take([type |-> "t", a |-> 2])');
  expect(stdout).not.toContain("[a |->");
  const { explanation } = JSON.parse((await talus.run([...args, "--json"], { "Post.tla": post })).stdout);
  expect(explanation.changes[1].action).toBe('Take([a |-> 2, type |-> "t"])');
});

test.each([
  ["explore M.tla --workers 1", true],
  ["tlc M.tla", false],
  ["apalache check --length=1 M.tla", false],
])("talus %s warns of a swallowed disjunct: %s", async (line, warns) => {
  const spec = module("M", "VARIABLE s", "Init == s = {1}", "Next == \\E d \\in s : s' = {d}", "     \\/ s' = {2}");
  const { code, stdout, stderr } = await talus.run(line.split(" "), { "M.tla": spec, "M.cfg": "INIT Init NEXT Next" });
  expect([code, (stdout + stderr).includes("W365")]).toEqual([0, warns]);
});
