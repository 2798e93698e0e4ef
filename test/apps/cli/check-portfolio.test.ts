// The portfolio of `talus check`, with real engines.
import { expect, test } from "vitest";
import { type Files, module, talus } from "./talus.ts";

const model = (config: string, ...lines: readonly string[]): Files => ({
  "Spec.tla": module("Spec", "EXTENDS Naturals", ...lines),
  "Spec.cfg": config,
});

/** Runs `talus check --json`, and returns the report with the exit `code` and the `codes` of its warnings. */
async function checked(files: Files, options = "", environment = {}) {
  const args = ["check", "Spec.tla", "--json", ...options.split(" ").filter(Boolean)];
  const run = await talus.run(args, files, { environment });
  const json = JSON.parse(run.stdout);
  return { ...json, code: run.code, codes: json.warnings.map(({ code }: { code: string }) => code) };
}

const plain = "INIT Init NEXT Next INVARIANT Low";
/** Violates Low after 14 steps, which is beyond the default bound of 10. */
const climb = model(plain, "VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % 20", "Low == x < 14");
/** Has five different counterexamples of one step. */
const fan = model(plain, "VARIABLE x", "Init == x = 0", "Next == x' \\in 0..9", "Low == x < 5");

// Exit code 12 is a violation. W732: an option restricts the run to the bounded search, which misses this error.
// W733: an option has no effect on some of the engines.
test.each<[options: string, exitCode: number, warnings: readonly string[]]>([
  ["--max-error 2", 12, []],
  ["--view x", 12, []],
  ["--solver z3", 20, ["W732"]],
  ["--profile", 20, ["W732"]],
  ["--profile --engine bounded", 0, []],
  ["--profile --engine bounded,explore", 12, ["W733"]],
  ["--max-error 2 --engine explore,walks", 12, ["W733"]],
  ["--encoding bits --engine explore", 12, ["W733"]],
])("with %s, an error after 14 steps gives exit code %d and the warnings %j", async (options, code, codes) => {
  expect(await checked(climb, options)).toMatchObject({ code, codes });
});

test.each([[[]], [["--engine", "bounded,explore"]]])(
  "--max-error with %j gives as many counterexamples as the bounded search",
  async (more) => {
    const { stdout } = await talus.run(["check", "Spec.tla", "--max-error", "3", ...more], fan);
    expect(stdout.match(/^State 1: /gm)).toHaveLength(3);
    expect(stdout.match(/Invariant Low is violated/g)).toHaveLength(4); // the first is repeated at the end
  },
);

test("the limitations of the winning engine are not reported", async () => {
  const gates = model(
    "SPECIFICATION Spec INVARIANT Early PROPERTY Moves",
    "VARIABLES stage, noise",
    "Init == stage = 0 /\\ noise = [i \\in 1..8 |-> 0]",
    "Advance == stage < 14 /\\ stage' = stage + 1 /\\ UNCHANGED noise",
    "Stir == \\E i \\in 1..8, v \\in 0..5 : noise' = [noise EXCEPT ![i] = v] /\\ UNCHANGED stage",
    "Spec == Init /\\ [][Advance \\/ Stir]_<<stage, noise>> /\\ WF_stage(Advance)",
    "Early == stage < 14",
    "Moves == <>(stage > 0)",
  );
  expect(await checked(gates, "--engine walks,proof")).toMatchObject({ code: 12, codes: [] });
});

test("an invariant stays proved while liveness is open, and the answer says that it is incomplete", async () => {
  const turns = model(
    "SPECIFICATION Spec INVARIANT Low PROPERTY Served",
    "VARIABLES x, served",
    "Init == x = 0 /\\ served = 0",
    "Next == x' = 1 - x /\\ served' = served + 1",
    "Spec == Init /\\ [][Next]_<<x, served>> /\\ WF_x(Next)",
    "Low == x < 2",
    "Served == []<>(x = 1)",
  );
  const { stdout, code } = await talus.run(["check", "Spec.tla", "--engine", "bounded,proof"], turns);
  expect(stdout).toMatch(/^Incomplete\. No error up to 10 steps/);
  expect(stdout).toMatch(
    /≤ Served +no violating loop of up to 10 steps\n +✓ Low +proved\n +✓ deadlock freedom +proved/,
  );
  expect(code).toBe(20);
});

test("a sweep says first that it is incomplete", async () => {
  const files = model(
    `${plain} CONSTANT N = 1`,
    "CONSTANT N",
    "VARIABLE x",
    "Init == x = 0",
    "Next == x' = (x + 1) % N",
    "Low == x < N",
  );
  const { stdout } = await talus.run("check Spec.tla --sweep N=50 --engine bounded,walks".split(" "), files);
  expect(stdout).toMatch(/^Incomplete\..*\nN=50 +No error up to/);
});

/** 9^6 states in 49 levels. */
const dials = model(
  plain,
  "VARIABLE d",
  "Init == d = [i \\in 1..6 |-> 0]",
  "Next == \\E i \\in 1..6 : d' = [d EXCEPT ![i] = IF @ < 8 THEN @ + 1 ELSE @]",
  "Low == d[1] < 9",
);

test.each<[options: string, environment: Record<string, string>]>([
  ["--workers 8", {}],
  ["--workers 2", { TMPDIR: "no/such/folder" }],
])("check %s waits for an explicit search that converges", async (options, environment) => {
  const { complete, engines } = await checked(dials, `--engine bounded,explore ${options}`, environment);
  expect(complete).toBe(true);
  expect(engines[1].distinct).toBe(9 ** 6);
});

test("a wrong TALUS_MAX_THREADS is a usage error", async () => {
  const run = await talus.run(["check", "Spec.tla"], climb, { environment: { TALUS_MAX_THREADS: "all" } });
  expect(run.stderr).toContain("TALUS_MAX_THREADS takes a positive integer, not 'all'");
  expect(run.code).toBe(64);
});

test("check does not wait for an endless counter", async () => {
  const counter = model(plain, "VARIABLE x", "Init == x = 0", "Next == x' = x + 1", "Low == x >= 0");
  expect(await checked(counter, "--engine bounded,explore")).toMatchObject({
    code: 20,
    verdict: "holds",
    complete: false,
    completion: { command: "check" },
  });
});

test("a symmetry group of 5,040 permutations does not hold up the other engines", async () => {
  const owner = model(
    "CONSTANT Node = {n1, n2, n3, n4, n5, n6, n7} INIT Init NEXT Next INVARIANT Low SYMMETRY Sym",
    "INSTANCE TLC",
    "CONSTANT Node",
    "VARIABLE owner",
    "Sym == Permutations(Node)",
    "Init == owner = {}",
    "Next == IF owner = {} THEN \\E n \\in Node : owner' = {n} ELSE owner' = {}",
    "Low == \\A a, b \\in owner : a = b",
  );
  expect(await checked(owner)).toMatchObject({ code: 0, complete: true });
});
