// The language server, through the protocol.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import {
  type ClientCapabilities,
  CancellationTokenSource,
  CodeLensRequest,
  DefinitionRequest,
  ExecuteCommandRequest,
  type Location,
  SymbolKind,
  type WorkspaceEdit,
} from "vscode-languageserver-protocol/node";
import { capabilitiesFor } from "../../../src/apps/lsp/capabilities.ts";
import { module } from "../cli/talus.ts";
import { Editor } from "./editor.ts";

const count = module(
  "Count",
  "EXTENDS Naturals",
  "CONSTANT Most",
  "VARIABLE n",
  "Init == n = 0",
  "Next == n' = IF n < Most THEN n + 1 ELSE 0",
  "Fine == n <= Most",
  "Small == n < 3",
  "Spec == Init /\\ [][Next]_n",
  "THEOREM Spec => []Fine",
);
const config = "INIT Init\nNEXT Next\nCONSTANT Most = 5\nINVARIANT Fine Small\n";

test("diagnostics follow edits, and are published for the file that has the fault", async () => {
  const editor = await Editor.start({ "Count.tla": count, "Count.cfg": config });
  await editor.open("Count.tla", count);
  expect(await editor.diagnosticsOf("Count.tla", () => true)).toEqual([]);
  await editor.change("Count.tla", count.replace("n < 3", "m < 3"));
  expect(await editor.diagnosticsOf("Count.tla", (lines) => lines.length > 0)).toEqual([
    expect.stringMatching(/^8:10-11 E220 unknown name 'm'/),
  ]);
  await editor.change("Count.tla", count.replace("Small", "Tiny"));
  expect(await editor.diagnosticsOf("Count.cfg", (lines) => lines.length > 0)).toEqual([
    expect.stringMatching(/^4:16-21 E320 the invariant 'Small' is not defined/),
  ]);
  await editor.change("Count.tla", count);
  expect(await editor.diagnosticsOf("Count.cfg", (lines) => lines.length === 0)).toEqual([]);
});

test("before initialize, a notification is dropped and a request is refused", async () => {
  const editor = await Editor.start({ "Count.tla": count, "Count.cfg": config }, {}, async ({ connection }) => {
    await connection.sendNotification("$/setTrace", { value: "off" });
    await expect(connection.sendRequest("workspace/symbol", { query: "" })).rejects.toMatchObject({ code: -32002 });
  });
  await editor.open("Count.tla", count);
  expect(await editor.diagnosticsOf("Count.tla", () => true)).toEqual([]);
}, 20_000);

test("after shutdown, a request is rejected, and exit ends the server", async () => {
  const { connection, child } = await Editor.start({ "Count.tla": count });
  const exited = new Promise((resolve) => child.once("exit", resolve));
  await connection.sendRequest("shutdown");
  await expect(connection.sendRequest("workspace/symbol", { query: "" })).rejects.toMatchObject({ code: -32600 });
  await connection.sendNotification("exit");
  expect(await exited).toBe(0);
});

test("go to definition works across modules", async () => {
  const user = module("User", "EXTENDS Count", "Both == Fine /\\ Small");
  const editor = await Editor.start({ "Count.tla": count });
  await editor.open("User.tla", user);
  const found = await editor.connection.sendRequest(DefinitionRequest.type, editor.at("User.tla", "Small"));
  expect(found).toEqual({
    uri: editor.uri("Count.tla"),
    range: { start: { line: 7, character: 0 }, end: { line: 7, character: 5 } },
  });
});

test("a code lens checks an invariant and remembers the verdict until the text changes", async () => {
  const editor = await Editor.start({ "Count.tla": count, "Count.cfg": config });
  await editor.open("Count.tla", count);
  const uri = editor.uri("Count.tla");
  /** The code lenses, as "line title". */
  const lenses = async (): Promise<unknown> => {
    const found = await editor.connection.sendRequest(CodeLensRequest.type, { textDocument: { uri } });
    return found?.map(({ range, command }) => `${range.start.line + 1} ${command?.title}`);
  };
  const offers = ["check", "prove", "induct", "explain"];
  // the invariants are on lines 7 and 8, and the theorem on line 10
  expect(await lenses()).toEqual([
    ...[7, 8].flatMap((line) => offers.map((command) => `${line} ${command}`)),
    "10 prove",
    "10 induct",
  ]);
  const notifications: unknown[] = [];
  editor.connection.onNotification("talus/verdict", (params) => void notifications.push(params));
  const answer = await editor.connection.sendRequest(ExecuteCommandRequest.type, {
    command: "talus.run",
    arguments: [{ command: "check", uri, name: "Small" }],
  });
  const headline = "Invariant Small is violated after 3 steps.";
  expect(answer).toEqual({
    verdict: "violated",
    headline,
    text: expect.stringContaining("State 1"),
    page: expect.stringContaining("</html>"),
  });
  expect(notifications).toEqual([
    { uri, name: "Small", verdict: "violated", headline, brief: "violated after 3 steps" },
  ]);
  expect(await lenses()).toContain("8 violated after 3 steps · check again");
  await editor.change("Count.tla", count.replace("n < 3", "n < 9"));
  expect(await lenses()).toContain("8 check");
  const again = { command: "talus.run", arguments: [{ command: "check", uri, name: "Small" }] };
  expect(await editor.connection.sendRequest(ExecuteCommandRequest.type, again)).toMatchObject({
    text: expect.stringContaining("Small: proved (was violated)."),
  });
  await editor.change("Count.tla", count);
  expect(await editor.connection.sendRequest(ExecuteCommandRequest.type, again)).toMatchObject({
    text: expect.stringContaining("Found with hints"),
  });
});

test("a run marks a premise that is never true, until the text changes", async () => {
  const text = count.replace("n < 3", "n > 77 => n < 3");
  const editor = await Editor.start({ "Count.tla": text, "Count.cfg": "INIT Init\nNEXT Next\nCONSTANT Most = 5\n" });
  await editor.open("Count.tla", text);
  await editor.connection.sendRequest(ExecuteCommandRequest.type, {
    command: "talus.run",
    arguments: [{ command: "check", uri: editor.uri("Count.tla"), name: "Small" }],
  });
  expect(await editor.diagnosticsOf("Count.tla", (lines) => lines.length > 0)).toEqual([
    expect.stringContaining("W612"),
  ]);
  await editor.change("Count.tla", text.replace("77", "1"));
  expect(await editor.diagnosticsOf("Count.tla", (lines) => lines.length === 0)).toEqual([]);
});

test("a check of the whole configuration can be cancelled", async () => {
  const endless = count.replace("n < Most", "TRUE");
  const editor = await Editor.start({ "Count.tla": count, "Count.cfg": "INIT Init\nNEXT Next\nCONSTANT Most = 5\n" });
  await editor.open("Count.tla", endless); // not saved
  const stop = new CancellationTokenSource();
  const answer = editor.connection.sendRequest(
    ExecuteCommandRequest.type,
    { command: "talus.run", arguments: [{ command: "check", uri: editor.uri("Count.tla"), name: null }] },
    stop.token,
  );
  setTimeout(() => stop.cancel(), 2000);
  expect(await answer).toMatchObject({ verdict: expect.stringMatching(/holds|unknown/) });
});

test("hover, references, rename, symbols and code actions get well-formed responses", async () => {
  const editor = await Editor.start(
    { "Count.tla": count, "Count.cfg": config },
    {
      textDocument: {
        hover: { contentFormat: ["markdown"] },
        documentSymbol: { hierarchicalDocumentSymbolSupport: true },
        codeAction: { codeActionLiteralSupport: { codeActionKind: { valueSet: ["quickfix"] } } },
      },
    },
  );
  await editor.open("Count.tla", count);
  const wrong = count.replace("n <= Most", "n <= Mots");
  const send = (method: string, params: object): Promise<unknown> => editor.connection.sendRequest(method, params);
  const small = editor.at("Count.tla", "Small");
  const { textDocument } = small;
  expect(await send("textDocument/hover", small)).toMatchObject({
    contents: { kind: "markdown", value: "```tlaplus\nSmall == n < 3\n```\n\na state function" },
  });
  expect(await send("textDocument/references", { ...small, context: { includeDeclaration: false } })).toEqual([
    { uri: editor.uri("Count.cfg"), range: { start: { line: 3, character: 15 }, end: { line: 3, character: 20 } } },
  ]);
  const changes = await send("textDocument/rename", { ...small, newName: "Few" });
  expect(Object.keys((changes as WorkspaceEdit).changes ?? {})).toEqual([
    editor.uri("Count.tla"),
    editor.uri("Count.cfg"),
  ]);
  await expect(send("textDocument/rename", { ...small, newName: "Next" })).rejects.toThrow("would cause an error");
  expect(await send("workspace/symbol", { query: "sml" })).toMatchObject([{ name: "Small", containerName: "Count" }]);
  expect(await send("textDocument/documentSymbol", { textDocument })).toMatchObject([
    { name: "Count", kind: SymbolKind.Module },
  ]);
  await editor.change("Count.tla", wrong);
  const { position } = editor.at("Count.tla", "Mots");
  const fixes = { textDocument, range: { start: position, end: position }, context: { diagnostics: [] } };
  expect(await send("textDocument/codeAction", fixes)).toMatchObject([{ title: "Write Most", kind: "quickfix" }]);
});

test("a client gets only the forms that it supports", async () => {
  const client: ClientCapabilities = { textDocument: { hover: { contentFormat: ["plaintext", "markdown"] } } };
  expect(capabilitiesFor(client)).toMatchObject({ renameProvider: true, codeActionProvider: false });
  const editor = await Editor.start({}, client);
  await editor.open("Count.tla", count);
  const small = editor.at("Count.tla", "Small");
  expect(await editor.connection.sendRequest("textDocument/hover", small)).toMatchObject({
    contents: { kind: "plaintext", value: "Small == n < 3\n\na state function" },
  });
  await editor.open("A.tla", module("A", "(* --algorithm A { variable x = 1; { first: x := 2 } } *)"));
  const textDocument = { uri: editor.uri("A.tla") };
  expect(await editor.connection.sendRequest("textDocument/documentSymbol", { textDocument })).toContainEqual({
    name: "first",
    kind: SymbolKind.Field,
    containerName: "A",
    location: { ...textDocument, range: expect.anything() },
  });
});

test("a library module opens as a file", async () => {
  const user = module("User", "EXTENDS FiniteSetsExt", "A == Max({1, 2})");
  const editor = await Editor.start({});
  await editor.open("User.tla", user);
  const found = await editor.connection.sendRequest(DefinitionRequest.type, editor.at("User.tla", "Max"));
  expect(readFileSync(fileURLToPath((found as Location).uri), "utf8")).toContain("\nMax(S) ==");
});

test("the server ends with its editor", async () => {
  const editor = await Editor.start({});
  expect(await editor.end()).toBe(0);
});

test("explain finds an error beyond ten steps", async () => {
  const deep = count.replace("n < Most", "n < 20").replace("n < 3", "n < 12");
  const editor = await Editor.start({ "Count.tla": deep, "Count.cfg": config });
  const answer = await editor.connection.sendRequest(ExecuteCommandRequest.type, {
    command: "talus.run",
    arguments: [{ command: "explain", uri: editor.uri("Count.tla"), name: "Small" }],
  });
  expect(answer).toMatchObject({ headline: "Invariant Small is violated after 12 steps." });
});

test("induct checks one invariant or all, and a temporal property can be proved", async () => {
  const spec = count.replace(
    "Small ==",
    "Typed == n \\in 0..Most\nFair == Init /\\ [][Next]_n /\\ WF_n(Next)\nReturns == []<>(n = 0)\nSmall ==",
  );
  const editor = await Editor.start({
    "Count.tla": spec,
    "Count.cfg": "SPECIFICATION Fair CONSTANT Most = 5 INVARIANT Typed Small PROPERTY Returns",
  });
  const uri = editor.uri("Count.tla");
  const run = (command: string, name: string | null): Promise<unknown> =>
    editor.connection.sendRequest(ExecuteCommandRequest.type, {
      command: "talus.run",
      arguments: [{ command, uri, name }],
    });
  const lenses = await editor.connection.sendRequest("textDocument/codeLens", { textDocument: { uri } });
  const offer = (command: string, name: string) =>
    expect.objectContaining({ command: expect.objectContaining({ arguments: [{ command, uri, name }] }) });
  expect(lenses).toEqual(expect.arrayContaining([offer("induct", "Typed"), offer("prove", "Returns")]));
  expect(await run("induct", "Typed")).toMatchObject({ verdict: "proved", page: expect.stringContaining('"table":') });
  expect(await run("induct", null)).toMatchObject({ verdict: "violated", text: expect.stringContaining("(cached)") });
  expect(await run("prove", "Returns")).toMatchObject({ verdict: "proved" });
});

test.each<[uri: string, command: string, invariant: string, verdict: string]>([
  ["untitled:Untitled-1", "check", "Small", "violated"],
  ["file://", "prove", "Fine", "proved"],
])("the untitled buffer %s has diagnostics, and %s runs on it", async (uri, command, name, verdict) => {
  const editor = await Editor.start({});
  await editor.open(uri, count.replace("n < 3", "m < 3"));
  expect(await editor.diagnosticsOf(uri, () => true)).toEqual([expect.stringMatching(/^8:10-11 E220 /)]);
  await editor.change(uri, `${count}---- CONFIG Count ----\n${config}====\n`);
  const request = { command: "talus.run", arguments: [{ command, uri, name }] };
  expect(await editor.connection.sendRequest(ExecuteCommandRequest.type, request)).toMatchObject({ verdict });
});
