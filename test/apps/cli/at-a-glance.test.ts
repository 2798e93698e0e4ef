// The end of an answer says what happened and what to do, and says it once.
import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { repeatedWith } from "../../../src/apps/cli/repeated-with.ts";
import { nextKey } from "../../../src/apps/cli/watch-keys.ts";
import { condenseDiagnostics } from "../../../src/commands/report/index.ts";
import { renderDiagnostics, wrapWords } from "../../../src/core/diagnostic/index.ts";
import { module, type Run, type Settings, talus } from "./talus.ts";

function run(line: string, lines: readonly string[], config?: string, settings?: Settings): Promise<Run> {
  const files = { "M.tla": module("M", "EXTENDS Naturals", ...lines), ...(config && { "M.cfg": config }) };
  return talus.run(line.split(" "), files, settings);
}

const behaviours = "INIT Init NEXT Next";
const lift = ["VARIABLE x", "Init == x = 0", "Next == x < 15 /\\ x' = x + 1"];

test.each([
  ["C.UTF-8", "✗"],
  ["C", "x"],
])(
  "a long answer ends with its cause, its checks and its verdict in colour, in the locale %s",
  async (LC_ALL, mark) => {
    const { stdout } = await run("check M.tla --engine explore", lift, behaviours, {
      environment: { LC_ALL, FORCE_COLOR: "1" },
    });
    expect(stdout).toMatch(/\n\u001b\[1;31mDeadlock after 15 steps.*\n$/);
    const plain = stdout.replaceAll(/\u001b\[[\d;]*m/g, "");
    expect(plain).toMatch(/^Deadlock after 15 steps[^]*fails {2}x < 15 {2}M.tla:5\n +x = 15\n/);
    expect(plain).toContain(`\n  ${mark} deadlock freedom  violated\n`);
    expect(/^[\n -~]*$/.test(plain)).toBe(LC_ALL === "C");
  },
);

test("many checks with one result share a row, and only --verbose names the engines", async () => {
  const names = [..."ABCDEFG"];
  const spec = [...lift, ...names.map((name) => `${name} == x < 20`)];
  const config = `${behaviours} CHECK_DEADLOCK FALSE INVARIANTS ${names.join(" ")}`;
  const line = "check M.tla --engine explore,walks --workers 1";
  const { stdout } = await run(line, spec, config);
  expect(stdout).toBe("No error in any reachable state (16 states).\n  ✓ A, B, C, D, E, F, G  proved\n");
  expect((await run(`${line} --verbose`, spec, config)).stdout).toMatch(/explicit search[^]*\n {2}✓ G {2}proved/);
});

test.each([
  ["~jammed", /fails {2}~jammed {2}M.tla:6\n +jammed = TRUE/],
  ["~(n = 1)", /fails {2}~\(n = 1\) {2}M.tla:6\n +n = 1/],
  ["~Stuck", /fails {2}~Stuck {2}M.tla:6\n +holds {2}jammed/],
  ["~\\E i \\in 1..2 : i = n", /fails {2}~\\E i .*M.tla:6\n +for i = 1\n +holds {2}1 = n/],
])("the guard %s is shown as failing", async (guard, expected) => {
  const spec = ["VARIABLES jammed, n", "Init == jammed = TRUE /\\ n = 1", "Stuck == jammed"];
  const { stdout } = await run("step M.tla", [...spec, `Next == (${guard}) /\\ UNCHANGED <<jammed, n>>`], behaviours);
  expect(stdout).toMatch(expected);
});

const gate = [
  "VARIABLES open, inside",
  "Init == open = TRUE /\\ inside = 0",
  "Enter == open /\\ open' = FALSE /\\ inside' = inside + 1",
  "Leave == inside > 0 /\\ open' = TRUE /\\ inside' = inside - 1",
  "Next == Enter \\/ Leave",
  "TypeOK == open \\in BOOLEAN /\\ inside \\in 0..1",
  "Alone == inside <= 1",
  "Empty == open => inside < 1",
  "Never == inside = 7",
];

test("a failed induction shows one counterexample, and --verbose all", async () => {
  const line = "induct M.tla --inv TypeOK,Alone";
  const config = `${behaviours} INVARIANTS TypeOK Alone`;
  const { stdout } = await run(line, gate, config);
  expect(stdout.match(/^Counterexample to induction/gm)).toHaveLength(1);
  expect(stdout).toMatch(/ TypeOK.2 +broken by Enter\n.* Alone +broken by Enter\n/);
  expect(stdout).toContain("! TypeOK.2, Alone hold in every reachable state");
  expect(stdout).not.toContain("not checked");
  expect((await run(`${line} --verbose`, gate, config)).stdout.match(/^Counterexample to induction/gm)).toHaveLength(2);
});

test.each([
  ["INVARIANT TypeOK", 0, ["TypeOK"]],
  // an added invariant is never just assumed
  ["INVARIANTS TypeOK Never", 12, undefined],
])("a candidate without types is tried with the configured %s", async (invariants, code, added) => {
  const { code: exit, stdout } = await run("induct M.tla --inv Empty --json", gate, `${behaviours} ${invariants}`);
  const { addedInvariants, missing } = JSON.parse(stdout);
  expect([exit, addedInvariants, missing.length > 0]).toEqual([code, added, added === undefined]);
});

test("a missing configuration is one message, which names talus init", async () => {
  const spec = ["CONSTANTS A, B, C", "VARIABLE x", "Init == x = A", "Next == x' \\in {B, C}"];
  const { code, stdout, stderr } = await run("check M.tla", spec);
  expect([code, stdout]).toEqual([151, "1 error in M; nothing was checked.\n"]);
  expect(stderr.match(/^\w.*/gm)).toEqual(["error E390: no configuration found: A, B and C need values"]);
  expect(stderr).toContain("talus init M.tla");
});

test("init gives model values to a set that shares None with a record", async () => {
  const { stdout } = await run("init M.tla", [
    "CONSTANTS Guest, None",
    "VARIABLES owner, key",
    "Init == owner = None /\\ key = None",
    "Next == \\E g \\in Guest : owner' = g /\\ key' = [room |-> 1]",
  ]);
  expect(stdout).toContain("Guest = {g1, g2, g3}");
});

test("a warning with one text is printed once, with its places", () => {
  const sources = new Map([["M.tla", "a\nb\nc\n"]]);
  const warnings = ["same", "other", "same"].map((message, i) => ({
    ...({ code: "W001", severity: "warning", message } as const),
    span: { file: "M.tla", start: 2 * i, end: 2 * i + 1 },
  }));
  const text = renderDiagnostics(condenseDiagnostics(warnings, sources), sources, { color: false });
  expect(text.match(/same|other|M.tla:\d/g)).toEqual(["same", "M.tla:1", "M.tla:3", "other", "M.tla:2"]);
});

test("-h shows a dozen options and the examples", async () => {
  const [short, whole] = await Promise.all(["-h", "--help"].map((option) => talus.run(["check", option])));
  expect(short.stdout.match(/^ {2}-/gm)).toHaveLength(12);
  expect(short.stdout).toMatch(/--timeout[^]*Examples[^]*talus check --help/);
  expect(whole.stdout).toContain("--no-cross-check");
});

test("the next command replaces an option, and is never wrapped", () => {
  const line = `To run longer: ${repeatedWith(["check", "M.tla", "--timeout", "5", "--inv", "A"], "timeout", "600")}`;
  expect(wrapWords(line, 20)).toBe("To run longer: talus check M.tla --inv A --timeout 600");
});

test.each([
  ["xr", "run"],
  ["e", "explain"],
  ["\u0003", "quit"],
  ["x", null],
])("--watch reads %j as %s, and restores the terminal", async (typed, key) => {
  const modes: boolean[] = [];
  const input = Object.assign(new PassThrough(), { setRawMode: (mode: boolean) => modes.push(mode) });
  input.end(typed);
  const ended = new Promise<void>((resolve) => input.on("end", resolve));
  expect([await nextKey(input as unknown as NodeJS.ReadStream, ended), modes]).toEqual([key, [true, false]]);
});
