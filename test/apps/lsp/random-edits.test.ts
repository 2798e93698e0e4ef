// Fuzzes the language server with random edits and requests.
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  DidChangeTextDocumentNotification,
  ErrorCodes,
  LogMessageNotification,
  MessageType,
  type Position,
  ResponseError,
} from "vscode-languageserver-protocol/node";
import { TextDocument } from "vscode-languageserver-textdocument";
import { sourceFiles } from "../../tidy/sources.ts";
import "../../random-seed.ts";
import { Editor } from "./editor.ts";
import { isLong } from "../../long-checks.ts";

const edits = isLong ? 10_000 : 150;
/** The server's memory may grow by this many megabytes after the first fifth of the edits. */
const maxGrowth = 200;

const configurations = sourceFiles(["specs"], [".cfg"]).slice(0, 5);
const specs = [...sourceFiles(["specs"], [".tla"]), ...configurations]
  .filter(({ text }) => text.length < (isLong ? 50_000 : 6_000))
  .map(({ path, text }) => ({ name: path.replaceAll("/", "_"), text }));

/** The texts that an edit inserts: punctuation, keywords, unusual characters and whole constructs. */
const pieces = [
  ..."()[]{}\"'!@,.=~#_:;\\\t\n",
  ..."<< >> == => /\\ \\/ \\in \\E \\A [] <> (* *) \\* |-> <- :: LET IN IF THEN ELSE CASE OTHER EXTENDS INSTANCE WITH".split(
    " ",
  ),
  ..."CONSTANT VARIABLE RECURSIVE LOCAL ASSUME THEOREM PROOF QED MODULE ---- ==== <1>1. x Init Next Nat 1 9999999999".split(
    " ",
  ),
  "\r\n",
  "\u{1d538}",
  "é",
  "\ud800",
  "(* --algorithm A\nvariables x = 0;\nbegin L: x := x + 1;\nend algorithm *)\n",
  "---- MODULE N ----\n====\n",
];

const requests = [
  "definition",
  "references",
  "documentHighlight",
  "hover",
  "signatureHelp",
  "documentSymbol",
  "foldingRange",
  "semanticTokens/full",
  "completion",
  "codeAction",
  "codeLens",
  "prepareRename",
  "rename",
] as const;

/** A position as a fraction of the text, so that it does not depend on the text's length. */
const fraction = fc.noBias(fc.nat(999_999)).map((n) => n / 1_000_000);
/** One edit of a file, and the requests that follow it. */
const step = fc.record({
  file: fc.nat(),
  at: fraction,
  removed: fc.oneof(fc.constant(0), fc.nat(3), fc.nat(200)),
  added: fc.oneof(
    fc.constantFrom(...pieces),
    fc.record({ file: fc.nat(), at: fraction, length: fc.nat(300) }), // a part of another spec
  ),
  requested: fc.array(fc.record({ what: fc.constantFrom(...requests), at: fraction }), { maxLength: 3 }),
  resets: fc.noBias(fc.nat(12)).map((n) => n === 0), // restores the original text
});

type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

/** Returns the change that a step makes to a document, whose first text was `original`. */
function changeOf({ at, removed, added, resets }: Step, document: TextDocument, original: string) {
  const { length } = document.getText();
  const rangeOf = (start: number, end: number) => ({
    start: document.positionAt(start),
    end: document.positionAt(end),
  });
  if (resets) return { range: rangeOf(0, length), text: original };
  const start = Math.floor(at * length);
  const range = rangeOf(start, Math.min(length, start + removed));
  if (typeof added === "string") return { range, text: added };
  const source = specs[added.file % specs.length].text;
  return { range, text: source.slice(added.at * source.length).slice(0, added.length) };
}

/** The resident memory of a process, or 0 on systems other than Linux. */
const megabytesOf = (pid: number | undefined): number =>
  process.platform === "linux"
    ? Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024
    : 0;

test(`the server survives ${edits} random edits, with requests in any order`, { timeout: 3_600_000 }, async () => {
  const editor = await Editor.start(Object.fromEntries(specs.map(({ name, text }) => [name, text])));
  const errors: string[] = [];
  editor.connection.onNotification(LogMessageNotification.type, ({ type, message }) => {
    if (type === MessageType.Error) errors.push(message);
  });
  const documents = specs.map(({ name, text }) => TextDocument.create(editor.uri(name), "tlaplus", 1, text));
  for (const { name, text } of specs) await editor.open(name, text);
  let pending: Promise<unknown>[] = [];
  let earlyMegabytes = 0;
  let answers = 0; // counts only non-trivial ones
  const countAnswer = (answer: unknown): void => {
    if (answer !== null && JSON.stringify(answer).length > 20) answers++;
  };
  const noteFailure = (request: string, error: unknown): void => {
    const isRefusal = error instanceof ResponseError && error.code === ErrorCodes.InvalidRequest; // as of a rename
    if (!isRefusal) errors.push(`${request}: ${error}`);
  };
  for (const [i, edit] of (await fc.sample(step, { numRuns: edits })).entries()) {
    const index = edit.file % documents.length;
    const document = documents[index];
    const change = changeOf(edit, document, specs[index].text);
    const version = document.version + 1;
    documents[index] = TextDocument.update(document, [change], version);
    const textDocument = { uri: document.uri, version };
    void editor.connection.sendNotification(DidChangeTextDocumentNotification.type, {
      textDocument,
      contentChanges: [change],
    });
    for (const { what, at } of edit.requested) {
      const position: Position = documents[index].positionAt(Math.floor(at * documents[index].getText().length));
      // one set of parameters serves every kind of request
      const context = { includeDeclaration: true, diagnostics: [] };
      const params = { textDocument, position, range: { start: position, end: position }, newName: "Other", context };
      const reply = editor.connection.sendRequest(`textDocument/${what}`, params);
      pending.push(reply.then(countAnswer, (error: unknown) => noteFailure(what, error)));
    }
    // the replies are awaited only after every tenth edit, so that requests and edits overlap
    if (i % 10 === 9) {
      await Promise.all(pending);
      pending = [];
    }
    if (i === Math.floor(edits / 5)) earlyMegabytes = megabytesOf(editor.child.pid);
  }
  await Promise.all(pending);
  expect(errors).toEqual([]);
  expect(answers).toBeGreaterThan(edits / 5); // a permanently broken text would test little
  expect(editor.child.exitCode).toBe(null);
  expect(megabytesOf(editor.child.pid) - earlyMegabytes).toBeLessThan(maxGrowth);
  expect(await editor.end()).toBe(0);
});
