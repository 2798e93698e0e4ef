// A call of the library gives the answer, the trace and the counted work of a fresh process, whatever ran before it.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { buildSync } from "esbuild";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { check, evaluate, explore, follow, memoryHost, readModel, toText } from "../../src/index.ts";
import { module } from "../apps/cli/talus.ts";
import { seed } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import type { Call } from "./make-calls.ts";

const filesOf = (config: string, lines: readonly string[]): Call["files"] => ({
  "M.tla": module("M", "EXTENDS Integers, Sequences, FiniteSets, TLC, IOUtils", ...lines),
  "M.cfg": `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE ${config}`,
});
const call = (command: Call["command"], options: object, config: string, ...lines: string[]): Call => ({
  command,
  options: { workers: 1, ...options },
  files: filesOf(config, lines),
});

const still = ["VARIABLE x", "Init == x = 0", "Next == x < 2 /\\ x' = x + 1"];
const messages = [
  "VARIABLES s, q",
  "N == 1..4",
  "Near(i) == {j \\in N : j # i}",
  "Init == s = {} /\\ q = [i \\in N |-> 0]",
  "Send(i) == Cardinality(s) < 3 /\\ s' = s \\cup {[from |-> i, t |-> q[i]]} /\\ UNCHANGED q",
  "Next == \\E i \\in N : \\E j \\in Near(i) : Send(j) \\/ (q[i] < 1 /\\ q' = [q EXCEPT ![i] = @ + 1] /\\ UNCHANGED s)",
  "Inv == \\A i \\in N : \\A m \\in s : m \\notin {[from |-> j + 7, t |-> i] : j \\in 1..(i + 9)} \\union UNION {{}}",
];
const owners = [
  "CONSTANTS Node, None",
  "VARIABLES owner, seen",
  "Init == owner = None /\\ seen = {}",
  "Next == \\E n \\in Node : owner' = n /\\ seen' = seen \\cup {<<owner, n>>}",
  "Inv == Cardinality(seen) < 4",
  "Sym == Permutations(Node)",
];

/** Each of the first four leaves something behind in a thread, and the others would notice. */
const calls: Readonly<Record<string, Call>> = {
  "an infinite set in a value": call("explore", {}, "", ...still, "Inv == Len(<<Nat, x>>) = 2"),
  "an infinite function in a value": call("explore", {}, "", ...still, "Inv == Len(<<[n \\in Nat |-> x], x>>) = 2"),
  "reads the environment": call("explore", {}, "", ...still, 'Inv == IOEnv.TALUS_TEST_SECRET # "" /\\ x < 2'),
  "other model values": call("dfs", { length: 4 }, "CONSTANTS None = None Node = {c, b, a}", ...owners),
  "a record like the environment": call(
    "explore",
    {},
    "",
    "VARIABLE x",
    'Init == x = [TALUS_TEST_SECRET |-> "open", n |-> 0]',
    "Next == x' = [x EXCEPT !.n = 1]",
    "Inv == x.n = 0",
  ),
  messages: call("explore", {}, "", ...messages),
  walks: call("simulate", { walks: 50, length: 10 }, "", ...messages),
  bounded: call("check", { engines: ["bounded"], length: 3 }, "", ...messages),
  symmetry: call("explore", {}, "CONSTANTS Node = {a, b, c} None = None SYMMETRY Sym", ...owners),
  portfolio: call("check", {}, "CONSTANTS Node = {a, b, c} None = None", ...owners),
  proof: call("prove", { strategies: ["ic3"] }, "", ...still, "Inv == x # 5"),
};

/** Bundles `make-calls.ts` beside the workers. Returns a function that makes the named calls in a new process. */
function processRunner(): (names: readonly string[]) => readonly unknown[] {
  const outfile = join(inject("dist"), "make-calls.cjs");
  buildSync({
    entryPoints: ["test/runtime/make-calls.ts"],
    outfile,
    bundle: true,
    platform: "node",
    external: ["z3-solver"],
    loader: { ".tla": "text" },
    define: { "import.meta.url": JSON.stringify(pathToFileURL(outfile).href) },
  });
  const env = { ...process.env, TALUS_TEST_SECRET: "open" };
  return (names) => {
    const input = JSON.stringify(names.map((name) => calls[name]));
    return JSON.parse(execFileSync(process.execPath, [outfile], { input, env, encoding: "utf8" }));
  };
}

test("calls in any order give the answers, traces and work of fresh processes", async () => {
  const resultsOf = processRunner();
  const names = Object.keys(calls);
  const fresh = new Map(names.map((name) => [name, resultsOf([name])[0]]));
  expect(fresh.get("messages")).toMatchObject({ verdict: "holds", exactWork: expect.any(Number) });
  expect(fresh.get("reads the environment")).toMatchObject({ verdict: "violated" });
  const order = (await fc.sample(fc.shuffledSubarray(names, { minLength: names.length }), { seed, numRuns: 2 })).flat();
  for (const [i, result] of resultsOf(order).entries())
    expect(result, order.slice(0, i + 1).join("; ")).toEqual(fresh.get(order[i]));
});

const modelOf = (config: string, ...lines: string[]) =>
  readModel({ spec: "M.tla" }, memoryHost(filesOf(config, lines)));

test("a reused worker's trace has the model values of its own model", async () => {
  const lines = [
    ...owners,
    "Shown == [free |-> owner = None]",
    "Slow == \\A i \\in 1..9999 : i + Cardinality(seen) > 0",
  ];
  const traceOf = async (nodes: string): Promise<string> => {
    const model = await modelOf(`CONSTANTS Node = ${nodes} None = None ALIAS Shown INVARIANT Slow`, ...lines);
    const options = { workers: 2, engines: ["explore", "walks"] } as const;
    return toText(await withTuning({ "check.trial": 0.001 }, () => check(model, options)), { color: false, width: 99 });
  };
  for (const nodes of ["{n1, n2}", "{n1, n2, n3}", "{n4, n3, n2, n1}"])
    expect(await traceOf(nodes)).toMatch(/free += TRUE/);
});

test("an infinite set that an evaluator has kept stays one after a call on another model", async () => {
  const lines = ["VARIABLE x", "Sets == <<Nat, {-1}>>", "Init == x = 0", "Inv == TRUE"];
  const following = follow(await modelOf("", ...lines, "Next == x' = x + 1 /\\ x \\in Sets[IF x < 9 THEN 1 ELSE 2]"));
  const other = await modelOf("", ...messages);
  for (const x of [0, 1, 2, 3]) {
    expect(following.accepts({ x })).toMatchObject({ accepted: true });
    await evaluate(other, "1 + 1");
  }
});

test("a call that starts beside another one resets nothing", async () => {
  const lines = ["VARIABLE x", "Sets == <<Nat, {-1}>>", "Init == x = 0", "Next == x < 20000 /\\ x' = x + 1"];
  const model = await modelOf("", ...lines, "Inv == x \\in Sets[IF x >= 0 THEN 1 ELSE 2]");
  const other = await modelOf("", ...messages);
  let isOver = false;
  const search = explore(model, { workers: 1 }).finally(() => {
    isOver = true;
  });
  while (!isOver) await Promise.all([evaluate(other, "1 + 1"), new Promise(setImmediate)]);
  expect((await search).verdict).toMatchObject({ kind: "holds", complete: true });
});
