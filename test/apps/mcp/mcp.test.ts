// The MCP server, through a real client.
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { module } from "../cli/talus.ts";

const directory = mkdtempSync(join(tmpdir(), "talus-mcp-"));
const count = module(
  "Count",
  "EXTENDS Naturals",
  "CONSTANT Most",
  "VARIABLE n",
  "Init == n = 0",
  "Next == n' = IF n < Most THEN n + 1 ELSE 0",
  "Fine == n <= Most",
  "Small == n < 3",
);
const files = {
  "Count.tla": count,
  "Count.cfg": "INIT Init\nNEXT Next\nCONSTANT Most = 5\nINVARIANT Fine\n",
  "Count_Small.cfg": "INIT Init NEXT Next CONSTANT Most = 5 INVARIANT Small",
  "Rises.cfg": "INIT Init NEXT Next CONSTANT Most = 5 INVARIANT Fine PROPERTY Rises",
  "Rises.tla": module("Rises", "EXTENDS Count", "Rises == [][n' > n]_n"),
  "log.ndjson": '{"n":0}\n{"n":2}\n',
  "t.json": JSON.stringify({ vars: ["n"], states: [{ n: 0 }, { n: 1 }] }),
  "New.tla": count.replace("Count", "New"),
  "Tank.tla": module(
    "Tank",
    "EXTENDS Naturals",
    "VARIABLE waterLevel",
    "Init == waterLevel = 0",
    "Pour == waterLevel' = waterLevel + 1",
    "Next == Pour",
    "BelowRim == waterLevel < 45",
  ),
  "Endless.tla": count.replace("Count", "Endless").replace("n < Most", "TRUE"),
};

/** A call that runs until its time limit. */
const endless = { spec: "Endless.tla", const: ["Most = 1"], inv: ["n < 10^9"], timeout: 600 };

const command = [join(inject("dist"), "start.mjs"), "mcp"];
const client = new Client({ name: "test", version: "1" });
let errors = "";
beforeAll(async () => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const server = { command: process.execPath, args: command, cwd: directory, stderr: "pipe" } as const;
  const transport = new StdioClientTransport(server);
  transport.stderr?.on("data", (data) => {
    errors += String(data);
  });
  await client.connect(transport);
});
afterAll(async () => {
  await client.close();
  rmSync(directory, { recursive: true, force: true });
});

interface Reply {
  readonly text: string;
  readonly verdict: unknown;
  readonly isError: boolean;
}

/** Calls a tool. It also asserts that the text and the structured content of the reply agree. */
async function call(name: string, input: Readonly<Record<string, unknown>>): Promise<Reply> {
  const { content, structuredContent, isError } = await client.callTool({ name, arguments: { ...input } });
  const text = content.map((block) => (block.type === "text" ? block.text : block.type)).join("\n");
  const fields: Readonly<Record<string, unknown>> = { ...(structuredContent as object | undefined) };
  if (fields["verdict"] !== undefined) expect(text).toBe(`Verdict: ${fields["verdict"]}\n${fields["answer"]}`);
  return { text, verdict: fields["verdict"], isError: isError === true };
}

test("the server lists its tools in order, with short descriptions", async () => {
  const { tools } = await client.listTools();
  expect(tools.map(({ name }) => name)).toEqual([
    "parse",
    "init",
    "check",
    "prove",
    "induct",
    "explain",
    "mutate",
    "replay",
    "evaluate",
    "step",
    "simulate",
    "trace",
    "test",
  ]);
  expect(JSON.stringify(tools).length).toBeLessThan(14_000);
  expect(client.getInstructions()).toContain('"unknown" is never a success');
});

test.each([
  { spec: "Count.tla", config: "Count_Small.cfg", inv: [] },
  { spec: "Rises.tla", temporal: [] },
  { spec: "Rises.tla", temporal: [""] },
])("an empty list keeps the configured checks: %j", async (input) => {
  expect((await call("check", input)).verdict).toBe("violated");
});

test("hints are kept on request, and never in a file", async () => {
  const input = { spec: "Count.tla", inv: ["Small"] };
  await call("check", { ...input, hints: true });
  expect((await call("simulate", { ...input, hints: true })).text).toContain("Found with hints");
  expect((await call("check", input)).text).not.toContain("hints");
  expect((await call("check", { ...input, hints: "h.json" })).isError).toBe(true);
});

test("an answer names the configured checks that an argument has replaced", async () => {
  const { text } = await call("check", { spec: "Rises.tla", inv: ["Fine", "n < 9"], temporal: ["[][n' # 9]_n"] });
  expect(text.match(/^Not checked.*/gm)).toEqual(["Not checked: the configured Rises, which 'temporal' replaces."]);
});

test.each<[tool: string, input: Readonly<Record<string, unknown>>, answerStart: string]>([
  ["parse", { spec: "Count.tla" }, "parsed\nCount is well-formed: 1 module, 1 variable, 5 definitions."],
  ["init", { spec: "New.tla" }, "configured\n"],
  ["check", { spec: "Count.tla" }, "holds\nNo error in any reachable state"],
  ["check", { spec: "Count.tla", inv: ["Small"] }, "violated\nInvariant Small is violated after 3 steps.\n\nState 1"],
  [
    "check",
    { spec: "Count.tla", const: ["Most = 2"], inv: ["n < 2"] },
    "violated\nInvariant n < 2 is violated after 2",
  ],
  ["prove", { spec: "Count.tla" }, "proved\nNo error in any reachable state"],
  ["explain", { spec: "Count.tla", inv: ["Small"] }, "violated\nInvariant Small is violated after 3 steps."],
  ["evaluate", { expression: "Most + 1", spec: "Count.tla" }, "evaluated\n6"],
  ["evaluate", { expression: "n + 7", spec: "Count.tla", trace: "t.json" }, "evaluated\n1  initial state  7\n2  Next"],
  ["evaluate", { expression: "n + 7", spec: "Count.tla", trace: "t.json", state: 2 }, "evaluated\n8"],
  ["step", { spec: "Count.tla", trace: "t.json", steps: ["Next"] }, "accepted\n1 step is enabled in state 3."],
  ["step", { spec: "Count.tla", steps: ["n' = 2"] }, "rejected\nNo step of the spec from state 1"],
  ["simulate", { spec: "Count.tla", inv: ["Small"], seed: 2 }, "violated\nInvariant Small is violated"],
  ["trace", { spec: "Count.tla", logs: ["log.ndjson"] }, "rejected\n"],
  ["trace", { spec: "Count.tla", logs: ["log.ndjson"], unlogged: 1 }, "accepted\n"],
  ["test", { paths: ["Count.cfg"] }, "accepted\n"],
  ["test", { paths: ["Count_Small.cfg"] }, "rejected\n"],
])("%s %j", async (name, input, start) => {
  const { text, isError } = await call(name, input);
  const expected = `Verdict: ${start}`;
  expect(text.slice(0, expected.length)).toBe(expected);
  expect(isError).toBe(false);
});

test.each<[tool: string, input: Readonly<Record<string, unknown>>, verdict: string, answerStart: string]>([
  ["check", { ...endless, length: 10 ** 7, timeout: 1 }, "unknown", "Unknown: the time"],
  ["check", { spec: "Count.tla", inv: ["Smal"] }, "error", "error E320: the invariant 'Smal' is not defined"],
  ["prove", { spec: "Count.tla", lemma: ["Smal"] }, "error", "error E"],
  ["check", { spec: "Gone.tla" }, "error", "error E"],
  ["check", { spec: "Count.tla", length: -1 }, "error", "--length takes an integer of at least 0, not '-1'"],
  ["init", { spec: "Count.tla" }, "error", "error E713: the spec already has a configuration"],
  ["evaluate", { expression: "1 +" }, "error", "error E"],
  ["step", { spec: "Count.tla", steps: ["7"] }, "error", "7 was not taken.\n\nState 1"],
  ["simulate", { spec: "Count.tla", walks: 2 }, "unknown", ""],
  ["trace", { spec: "Count.tla", logs: [] }, "error", "the argument 'logs' is empty"],
  ["test", { paths: ["gone"] }, "error", "error E"],
])("%s %j is not a success", async (name, input, verdict, start) => {
  const reply = await call(name, input);
  const expected = `Verdict: ${verdict}\n${start}`;
  expect(reply.text.slice(0, expected.length)).toBe(expected);
  expect([reply.verdict, reply.isError]).toEqual([verdict, true]);
});

test.each<[input: Readonly<Record<string, unknown>>, message: string]>([
  [{ spec: "Count.tla", depth: 3 }, "unknown argument 'depth' (the arguments are spec, config, "],
  [{ spec: "Count.tla", lenght: 3 }, "unknown argument 'lenght' (did you mean 'length'?)"],
  [{ spec: "Count.tla", inv: "Small" }, "the argument 'inv' must be an array of strings"],
  [{ spec: "Count.tla", inv: [1] }, "the argument 'inv' must be an array of strings"],
  [{ length: "3" }, "the argument 'length' must be a number; the argument 'spec' is required"],
])("the wrong argument in %j is named", async (input, message) => {
  const { text, isError } = await call("check", input);
  expect([text, isError]).toEqual([expect.stringMatching(/^Input validation error/), true]);
  expect(text).toContain(message);
});

test("an answer has the status of each check, also if it is shortened", async () => {
  const input = { spec: "Tank.tla", inv: ["BelowRim", "waterLevel >= 0"] };
  const { structuredContent } = await client.callTool({ name: "explain", arguments: input });
  expect(structuredContent).toMatchObject({
    answer: expect.stringMatching(/lines omitted[^]*\n {2}✗ BelowRim +violated\n {2}\? waterLevel >= 0/),
    checks: expect.arrayContaining([expect.objectContaining({ name: "BelowRim", status: "violated" })]),
  });
});

test("a trace is written to a file, which other tools accept", async () => {
  const { text } = await call("check", { spec: "Count.tla", inv: ["Small"] });
  const [, name, folder] = /^Wrote .*?(\S+\.itf\.json).* to (\S+)$/m.exec(text) ?? [];
  const replay = await call("replay", { spec: "Count.tla", trace: join(folder, name), inv: ["Small"] });
  expect(replay.text).toMatch(/^Verdict: accepted\nCount allows this trace: 4 states, 3 steps\.\n\nInvariant Small is/);
  expect(readFileSync(join(directory, ".talus/.gitignore"), "utf8")).toBe("*\n");
});

// Calls of induct share a child process. CHOOSE picks the model value that the configuration names first.
test("induct inherits neither the order of model values nor the spec from the previous call", async () => {
  const verdictFor = async (constants: string, first: string): Promise<unknown> => {
    const lines = ["CONSTANTS A, B", "VARIABLE v", "Init == v = CHOOSE c \\in {A, B} : TRUE", "Next == v' = v"];
    writeFileSync(join(directory, "Order.tla"), module("Order", ...lines, `Inv == v = ${first}`));
    writeFileSync(join(directory, "Order.cfg"), `INIT Init NEXT Next CONSTANTS ${constants}`);
    return (await call("induct", { spec: "Order.tla", inv: ["Inv"] })).verdict;
  };
  expect(await verdictFor("A = a B = b", "A")).toBe("proved");
  expect(await verdictFor("B = b A = a", "A")).toBe("violated");
  expect(await verdictFor("B = b A = a", "B")).toBe("proved");
});

test("induct reuses the obligations of earlier calls, but not for a proof", async () => {
  const induct = (...lemmas: string[]): Promise<Reply> =>
    call("induct", { spec: "Count.tla", inv: ["n \\in 0..9", ...lemmas], safety: ["n < 7"] });
  const first = await induct("n # 7");
  expect(first.text).toMatch(/^Verdict: violated\n.* does not imply n < 7[^]*Counterexample/);
  expect(first.text).toMatch(/Conjectures[^]*strengthen the candidate/);
  expect(first.text).toContain("n \\in 0..9  preserved");
  expect(first.text).not.toContain("cached");
  expect((await induct("n # 7", "n # 8")).text).toMatch(/Results of earlier runs: [1-6] of 7 \(cached\)/);
  const last = await induct("n # 7", "Fine");
  expect([last.verdict, last.text.includes("cached")]).toEqual(["proved", false]);
  expect((await call("induct", { spec: "Count.tla" })).text).toMatch(/^Input validation error/);
});

test("induct reports its verdict as progress, before the advice", async () => {
  const messages: unknown[] = [];
  const input = { spec: "Count.tla", inv: ["n \\in 0..9", "n # 4"] };
  await client.callTool({ name: "induct", arguments: input }, { onprogress: ({ message }) => messages.push(message) });
  expect(messages).toContainEqual(expect.stringMatching(/ is not an inductive invariant\.$/));
});

test("prove reports its proof as progress, before the search for other sizes", async () => {
  const messages: unknown[] = [];
  const input = { spec: "Count.tla" };
  await client.callTool({ name: "prove", arguments: input }, { onprogress: ({ message }) => messages.push(message) });
  expect(messages).toContainEqual(expect.stringMatching(/^No error in any reachable state/));
});

test("a long evaluation reports progress", async () => {
  const stop = new AbortController();
  const expression = "\\A a, b, c \\in 1..9999 : a + b + c > 0";
  const onprogress = ({ message }: { message?: string }) => stop.abort(new Error(message));
  const calling = client.callTool({ name: "evaluate", arguments: { expression } }, { signal: stop.signal, onprogress });
  await expect(calling).rejects.toThrow(/running · \d+ s/);
});

test("null stands for an optional argument that is left out", async () => {
  const unused = { spec: null, trace: null, const: null, timeout: null };
  expect((await call("evaluate", { expression: "1 + 1", ...unused })).text).toBe("Verdict: evaluated\n2");
  expect(await call("check", { spec: "Count.tla", inv: null, length: null })).toMatchObject({ verdict: "holds" });
  const missing = await client.callTool({ name: "check", arguments: { spec: null } });
  expect(JSON.stringify(missing.content)).toContain("the argument 'spec' is required");
});

test("induct takes a focus and a level of advice, and names many files by patterns", async () => {
  const input = { spec: "Count.tla", inv: ["n \\in 0..9", "n # 2", "n # 4"], safety: ["n # 7"] };
  const { text } = await call("induct", input);
  expect(text).toContain("Conjectures");
  expect(text).toMatch(/^Wrote .*Count_CTI\{1\.\.3\}\.itf\.json, .*and \d+ more in other formats to \S+$/m);
  const brief = (await call("induct", { ...input, focus: "n # 7", "focus-action": "", advice: "none" })).text;
  expect(brief.match(/^(Verdict|Counterexample|Behaviour|Conjectures).*/gm)).toEqual([
    "Verdict: violated",
    expect.stringMatching(/^Counterexample to induction .* => \(n # 7\)$/),
  ]);
  expect((await call("induct", { ...input, advice: "some" })).text).toContain("takes none, basic or full");
});

test("a long answer is truncated in the middle, and saved in full to a file", async () => {
  const { text } = await call("evaluate", { expression: "1..9000" });
  expect(text.length).toBeLessThan(4_300); // 4,000 characters, plus the verdict and the notes
  expect(text).toMatch(/^Verdict: evaluated\n\{1, 2, [^]*lines omitted[^]* 9000\}\n\nWrote/);
  const [, folder] = /^Wrote answer.txt to (\S+)$/m.exec(text) ?? [];
  expect(readFileSync(join(directory, folder, "answer.txt"), "utf8")).toMatch(/^\{1, 2,[^]* 9000\}\n$/);
});

test("a long explanation keeps its verdict, its failure and its titles, and loses whole steps", async () => {
  const { text } = await call("explain", { spec: "Tank.tla", inv: ["BelowRim"] });
  expect(text.length).toBeLessThan(4_400);
  expect(text).toMatch(/^Verdict: violated\nInvariant BelowRim is violated after 45 steps\.\n\nChanges in each step\n/);
  expect(text).toMatch(/\n\nFailure in state 46\n {2}fails {2}waterLevel < 45 .*\n +waterLevel = 45\n\nData flow/);
  expect(text.match(/\n.*waterLevel.*\n\(\d+ lines omitted; see answer.txt\)\n +\d+ Pour/g)).toHaveLength(2);
  const [, folder] = /^Wrote .*answer.txt.* to (\S+)$/m.exec(text) ?? [];
  const whole = readFileSync(join(directory, folder, "answer.txt"), "utf8").split("\n");
  expect(text.split("\n").filter((line) => !whole.includes(line) && !/^(Verdict|Wrote|\()/.test(line))).toEqual([]);
});

test("a cancelled call ends, and the next one is answered", async () => {
  const stop = new AbortController();
  const cancelled = client.callTool(
    { name: "check", arguments: endless },
    { signal: stop.signal, onprogress: () => stop.abort() }, // progress shows that the call has begun
  );
  await expect(cancelled).rejects.toThrow();
  expect((await call("evaluate", { expression: "1 + 1" })).text).toBe("Verdict: evaluated\n2");
});

test("the server speaks revision 2025-06-18, and exits if its client disconnects during a call", async () => {
  const child = spawn(process.execPath, command, { cwd: directory });
  const ended = new Promise((resolve) => child.on("exit", (code, signal) => resolve({ code, signal })));
  const send = (message: object): boolean => child.stdin.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
  let output = "";
  child.stdout.on("data", (data) => {
    output += String(data);
    if (output.includes("notifications/progress")) child.stdin.end();
  });
  const clientInfo = { name: "test", version: "1" };
  send({ id: 1, method: "initialize", params: { protocolVersion: "2025-06-18", capabilities: {}, clientInfo } });
  send({ method: "notifications/initialized" });
  const call = { name: "check", arguments: endless, _meta: { progressToken: 1 } };
  send({ id: 2, method: "tools/call", params: call });
  expect(await ended).toEqual({ code: 0, signal: null });
  expect(output).toContain('"protocolVersion":"2025-06-18"');
});

test("the server has written nothing to standard error", () => expect(errors).toBe(""));

test("a huge allocation is unknown, and the server then explains an error beyond ten steps", async () => {
  const expression = "LET RECURSIVE Twice(_) Twice(s) == IF Len(s) = 0 THEN 0 ELSE Twice(s \\o s) IN Twice(<<0>>)";
  expect(await call("evaluate", { expression, timeout: 100 })).toMatchObject({ verdict: "unknown" });
  const deep = { spec: "Count.tla", const: ["Most = 20"], inv: ["n < 12"] };
  expect(await call("explain", deep)).toMatchObject({ verdict: "violated" });
});
