import {
  type Connection,
  DocumentHighlightKind,
  ErrorCodes,
  type Location,
  ResponseError,
  type TextDocumentClientCapabilities,
  type TextDocumentPositionParams,
  type WorkspaceEdit,
  type MarkupContent,
  MarkupKind,
} from "vscode-languageserver/node";
import type { Span } from "../../base/span.ts";
import {
  callAt,
  declarationOf,
  describe,
  identityOf,
  mentionsOf,
  type Occurrence,
  occurrenceAt,
  rename,
  renameable,
  type TextEdit,
  type View,
  wordAt,
  type Description,
} from "../language/index.ts";
import { pathOf, type Workspace } from "./workspace.ts";
import { escapeMarkdown, markdownBlock } from "../../base/escape.ts";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { userName } from "../../base/platform.node.ts";
import { version } from "../../commands/report/version.ts";
import { libraryModules } from "../../frontend/module/library/index.ts";

/** Registers the handlers for requests about the name at a position, such as definition, hover and rename. */
export function answerNames(
  connection: Connection,
  workspace: Workspace,
  client: TextDocumentClientCapabilities,
): void {
  /** Finds the name at the position of a request with `find`, and answers for it. Returns null without a name. */
  const atPosition = <T>(
    { textDocument, position }: TextDocumentPositionParams,
    find: (view: View, offset: number) => Occurrence | null,
    answer: (view: View, occurrence: Occurrence) => T,
  ): T | null => {
    const path = pathOf(textDocument.uri);
    const view = workspace.view(path);
    const occurrence = view === null ? null : find(view, workspace.offset(path, position));
    return view === null || occurrence === null ? null : answer(view, occurrence);
  };
  const locationOf = (span: Span): Location | null => {
    // a library module has a name such as <Functions>, and must be written to a file before an editor can open it
    const file = span.file.startsWith("<") ? libraryFile(span.file) : span.file;
    return file === null ? null : { uri: workspace.uriOf(file), range: workspace.range({ ...span, file }) };
  };
  const mentions = (view: View, occurrence: Occurrence): readonly Span[] =>
    mentionsOf(view, occurrence, workspace.environment, (path) => workspace.view(path));
  connection.onDefinition((params) =>
    atPosition(params, wordAt, (_, { meaning }) => {
      const span = declarationOf(meaning);
      return span === null ? null : locationOf(span);
    }),
  );
  connection.onReferences((params) =>
    atPosition(params, wordAt, (view, occurrence) => {
      const declaration = declarationOf(occurrence.meaning);
      return mentions(view, occurrence)
        .filter(({ file, start }) => params.context.includeDeclaration || !isAt(declaration, file, start))
        .flatMap((span) => locationOf(span) ?? []);
    }),
  );
  connection.onDocumentHighlight((params) =>
    atPosition(params, occurrenceAt, (view, { meaning }) =>
      view.occurrences
        .filter((other) => identityOf(other.meaning) === identityOf(meaning))
        .map(({ span, declares }) => ({
          range: workspace.range(span),
          kind: declares ? DocumentHighlightKind.Write : DocumentHighlightKind.Read,
        })),
    ),
  );
  connection.onHover((params) =>
    atPosition(params, wordAt, (view, { meaning, span }) => {
      const description = describe(meaning, view, workspace.snapshot.model(view.path));
      if (description === null) return null;
      return { contents: hoverContents(description, client.hover?.contentFormat), range: workspace.range(span) };
    }),
  );
  connection.onPrepareRename((params) =>
    atPosition(params, occurrenceAt, (view, occurrence) => {
      const refused = renameable(view, occurrence);
      if (refused !== null) throw new ResponseError(ErrorCodes.InvalidRequest, refused.refusal);
      return workspace.range(occurrence.span);
    }),
  );
  connection.onRenameRequest((params) =>
    atPosition(params, occurrenceAt, (view, occurrence) => {
      const edits = rename(view, occurrence, params.newName, workspace.environment, (path) => workspace.view(path));
      if ("refusal" in edits) throw new ResponseError(ErrorCodes.InvalidRequest, edits.refusal);
      return workspaceEdit(edits, workspace);
    }),
  );
  connection.onSignatureHelp(({ textDocument, position }) => {
    const path = pathOf(textDocument.uri);
    const view = workspace.view(path);
    const call = view === null ? null : callAt(view, workspace.offset(path, position));
    if (call === null) return null;
    const { usage, parameters, active, comment } = call;
    const signature = { label: usage, documentation: comment, parameters: parameters.map((label) => ({ label })) };
    return { signatures: [signature], activeSignature: 0, activeParameter: active };
  });
}

function isAt(span: Span | null, file: string, start: number): boolean {
  return span !== null && span.file === file && span.start === start;
}

/** Groups edits by document, as LSP's `WorkspaceEdit` requires. */
export function workspaceEdit(edits: readonly TextEdit[], workspace: Workspace): WorkspaceEdit {
  const changes: NonNullable<WorkspaceEdit["changes"]> = {};
  for (const { span, text } of edits) {
    const uri = workspace.uriOf(span.file);
    changes[uri] ??= [];
    changes[uri].push({ range: workspace.range(span), newText: text });
  }
  return { changes };
}

/** Returns a description in the first of the client's formats. A client that names none takes a string of Markdown. */
function hoverContents(description: Description, [kind]: readonly MarkupKind[] = []): MarkupContent | string {
  if (kind === undefined) return markdown(description);
  if (kind === MarkupKind.Markdown) return { kind, value: markdown(description) };
  const { code, facts, comment } = description;
  const value = [code, facts.join(" · "), comment].filter((part) => part !== "").join("\n\n");
  return { kind: MarkupKind.PlainText, value };
}

/** Formats a description as Markdown: the TLA+ code, the facts, and the comment verbatim. */
function markdown({ code, facts, comment }: Description): string {
  const shown = comment.split(/\r?\n/).map(escapeMarkdown).join("  \n"); // two spaces keep a line break
  return [markdownBlock(code, "tlaplus"), facts.map(escapeMarkdown).join(" · "), shown]
    .filter((part) => part !== "")
    .join("\n\n");
}

/** Writes a library module such as `<Functions>` to a temporary file for the editor to show, and returns its path.
 *  Returns null if the module has no source text, or if the file cannot be written. */
function libraryFile(file: string): string | null {
  const name = file.slice(1, -1);
  const text = libraryModules.get(name);
  if (text === undefined) return null;
  const folder = join(tmpdir(), `talus-${version}-${userName()}`);
  const path = join(folder, `${name}.tla`);
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    rmSync(path, { force: true });
    writeFileSync(path, text, { mode: 0o400 }); // read-only, so that nobody edits it by mistake
    return path;
  } catch {
    return null;
  }
}
