// The MCP server restricts which files its tools may read and write.
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, parse, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { expect, inject, onTestFinished, test } from "vitest";
import { module } from "../cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";

/** So many constants that the answer of `init` is too long, and is saved as answer.txt. */
const constants = Array.from({ length: 150 }, (_, i) => `MaximumOfKind${i}`).join(", ");
/** The server runs in `cwd`, the client's root is `project`, and the spec is in `spec`. `cwd-private` is off limits,
 *  although its name begins with that of the working directory. */
const files = {
  "cwd/a.json": "1",
  "spec/b.json": "2",
  "project/c.json": "3",
  "cwd-private/d.json": '"canary"',
  "spec/M.tla": module("M", "EXTENDS Json, IOUtils"),
  "cwd/Many.tla": module("Many", `CONSTANTS ${constants}`, "VARIABLE x", "Init == x = 0", "Next == x' = x"),
  "cwd/Spy.tla": module("Spy", "EXTENDS Json, Naturals", "VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % 5"),
  "project/Climb.tla": module("Climb", "VARIABLE x", "Init == x = 0", "Next == x' = 1", "Low == x = 0"),
  "project/Low.cfg": "INIT Init NEXT Next INVARIANT Low",
  "project/Spy.tla": "the working directory has this module too",
  "cwd/answer.txt": "mine",
};

interface Session {
  readonly folder: string;
  readonly client: Client;
  readonly evaluate: (expression: string) => Promise<string>;
}

/** Starts a server with these options on a fresh copy of the files. `mode` selects the revision of the protocol. */
async function start(options: readonly string[], mode: "legacy" | { pin: string }, cwd = "cwd"): Promise<Session> {
  const folder = temporaryFolder(files);
  const client = new Client(
    { name: "test", version: "1" },
    { capabilities: { roots: {} }, versionNegotiation: { mode } },
  );
  client.setRequestHandler("roots/list", () => ({ roots: [{ uri: pathToFileURL(join(folder, "project")).href }] }));
  const args = [join(inject("dist"), "start.mjs"), "mcp", ...options];
  const env = { MADE_UP: "visible", TALUS_REDIS_PASSWORD: "made-up" };
  await client.connect(new StdioClientTransport({ command: process.execPath, args, env, cwd: resolve(folder, cwd) }));
  onTestFinished(() => client.close());
  const evaluate = async (expression: string): Promise<string> => {
    const { content } = await client.callTool({ name: "evaluate", arguments: { expression, spec: "../spec/M.tla" } });
    return content[0].type === "text" ? content[0].text : "";
  };
  return { folder, client, evaluate };
}

const read = (...paths: readonly string[]): string => paths.map((path) => `JsonDeserialize("${path}")`).join(", ");

test("by default, a spec reads only the working directory, its own folder and the client's roots", async () => {
  const { folder, evaluate } = await start([], "legacy");
  expect(await evaluate(`<<${read("a.json", "b.json", "../project/c.json")}>>`)).toContain("<<1, 2, 3>>");
  symlinkSync("../cwd-private", join(folder, "cwd/link"));
  const refused = await evaluate('Deserialize("link/d.json", [format |-> "TXT"]).exitValue');
  expect(refused).toContain("--allow-read");
  expect(await evaluate("IOEnv.MADE_UP")).toContain("--allow-env");
});

test("every tool is declared to write, and a long answer overwrites no file of the user", async () => {
  const { folder, client } = await start([], "legacy");
  await client.callTool({ name: "init", arguments: { spec: "Many.tla" } });
  expect(readFileSync(join(folder, "cwd/answer.txt"), "utf8")).toBe("mine");
  expect(readdirSync(join(folder, "cwd/.talus"), { recursive: true }).join()).toContain("answer.txt");
  const { tools } = await client.listTools();
  expect(tools).not.toEqual([]);
  for (const { annotations } of tools)
    expect(annotations).toMatchObject({ readOnlyHint: false, destructiveHint: false });
});

test("the restriction holds in the threads of the engines", async () => {
  const { client } = await start([], "legacy");
  const inv = [`x = 3 => ${read("../cwd-private/d.json")} # "canary"`];
  const { structuredContent } = await client.callTool({
    name: "prove",
    arguments: { spec: "Spy.tla", inv, timeout: 600 },
  });
  expect(JSON.stringify(structuredContent)).toContain("--allow-read");
});

test("options widen the access, and roots count in the newer protocol too", async () => {
  const { evaluate } = await start(["--allow-read", "../cwd-private", "--allow-env"], { pin: "2026-07-28" });
  const data = read("../project/c.json", "../cwd-private/d.json");
  const answer = await evaluate(`<<${data}, IOEnv.MADE_UP, "TALUS_REDIS_PASSWORD" \\in DOMAIN IOEnv>>`);
  expect(answer).toContain('<<3, "canary", "visible", FALSE>>');
});

test("files are found, and traces written, in the working directory or else below a root", async () => {
  const { folder, client } = await start([], "legacy");
  writeFileSync(join(folder, "cwd/.talus"), "not a folder");
  const call = async (name: string, input: Record<string, unknown>): Promise<unknown> =>
    (await client.callTool({ name, arguments: input })).structuredContent;
  expect(await call("parse", { spec: "Spy.tla" })).toMatchObject({ verdict: "parsed" });
  expect(await call("check", { spec: "Climb.tla", config: "Low.cfg", timeout: 600 })).toMatchObject({
    verdict: "violated",
  });
  const written = readdirSync(join(folder, "project/.talus"), { recursive: true });
  expect(written).toEqual(expect.arrayContaining([".gitignore", expect.stringContaining("itf.json")]));
});

test("a server that starts in the root of the disk reads only below the client's roots", async () => {
  const { folder, client } = await start([], "legacy", parse(tmpdir()).root);
  const evaluate = async (file: string): Promise<string> => {
    const input = { expression: read(join(folder, file).replaceAll("\\", "/")), spec: join(folder, "spec/M.tla") };
    return JSON.stringify((await client.callTool({ name: "evaluate", arguments: input })).structuredContent);
  };
  expect(await evaluate("project/c.json")).not.toContain("--allow-read");
  expect(await evaluate("cwd-private/d.json")).toContain("--allow-read");
});

test("the tool test checks the client's roots, with the same limits on data", async () => {
  const { folder, client } = await start([], "legacy");
  const verdictOf = async (file: string): Promise<string> => {
    const lines = ["EXTENDS Json", "VARIABLE x", `Init == x = ${read(file)}`, "Next == x' = x"];
    writeFileSync(join(folder, "project/Low.tla"), module("Low", ...lines, "Low == TRUE"));
    return JSON.stringify((await client.callTool({ name: "test", arguments: {} })).structuredContent);
  };
  expect(await verdictOf("c.json")).toContain('"verdict":"accepted"');
  expect(await verdictOf("../cwd-private/d.json")).toMatch(/"verdict":"rejected".*outside the allowed folders/);
});
