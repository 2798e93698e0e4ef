import {
  type CodeAction,
  CodeActionKind,
  type CodeLens,
  type CompletionItem,
  CompletionItemKind,
  type Connection,
  type DocumentSymbol,
  type FoldingRange,
  FoldingRangeKind,
  type Position,
  type Range,
  type SemanticTokens,
  SemanticTokensBuilder,
  type SymbolInformation,
  SymbolKind,
  type TextDocumentClientCapabilities,
} from "vscode-languageserver/node";
import { fileName } from "../../base/path.ts";
import {
  claimsOf,
  definitionsIn,
  foldsOf,
  highlightKinds,
  highlightsOf,
  type OutlineEntry,
  outlineOf,
  quickFixOf,
  type Suggestion,
  suggestionsAt,
} from "../language/index.ts";
import { workspaceEdit } from "./answer-names.ts";
import type { RunCommands } from "./run-commands.ts";
import { pathOf, type Workspace } from "./workspace.ts";

/** Registers the handlers for symbols, folding, semantic tokens, completion, code actions and code lenses. */
export function answerDocuments(
  connection: Connection,
  workspace: Workspace,
  runs: RunCommands,
  client: TextDocumentClientCapabilities,
): void {
  connection.onDocumentSymbol(({ textDocument: { uri } }) => {
    const view = workspace.view(pathOf(uri));
    const outline = view === null || view.path.endsWith(".cfg") ? [] : outlineOf(view);
    return symbolsFor(client, outline, uri, workspace);
  });
  connection.onWorkspaceSymbol(({ query }) => workspaceSymbols(workspace, query));
  connection.onFoldingRanges(({ textDocument: { uri } }) => foldingRanges(workspace, uri));
  connection.languages.semanticTokens.on(({ textDocument: { uri } }) => semanticTokens(workspace, uri));
  connection.onCompletion(({ textDocument: { uri }, position }) => completions(workspace, uri, position));
  connection.onCodeAction(({ textDocument: { uri }, range }) =>
    client.codeAction?.codeActionLiteralSupport === undefined ? [] : quickFixes(workspace, uri, range),
  );
  connection.onCodeLens(({ textDocument: { uri } }) => codeLenses(workspace, uri, runs));
}

/** Returns the top-level definitions of all modules whose names contain the letters of `query` in order. */
function workspaceSymbols(workspace: Workspace, query: string): SymbolInformation[] {
  return workspace.modules().flatMap((path) => {
    const text = workspace.environment.host.read(path) ?? "";
    return definitionsIn(text)
      .filter(({ name }) => isSubsequence(query.toLowerCase(), name.toLowerCase()))
      .map(({ name, start }) => ({
        name,
        kind: symbolKinds.operator,
        containerName: fileName(path).replace(/\.tla$/, ""),
        location: {
          uri: workspace.uriOf(path),
          range: workspace.range({ file: path, start, end: start + name.length }),
        },
      }));
  });
}

function foldingRanges(workspace: Workspace, uri: string): FoldingRange[] {
  const view = workspace.view(pathOf(uri));
  if (view === null) return [];
  return foldsOf(view).map(({ start, end, kind }) => ({
    startLine: start,
    endLine: end,
    ...(kind === "comment" ? { kind: FoldingRangeKind.Comment } : {}),
  }));
}

function semanticTokens(workspace: Workspace, uri: string): SemanticTokens {
  const view = workspace.view(pathOf(uri));
  const builder = new SemanticTokensBuilder();
  for (const { span, kind, declares, isConstant, isStandard } of view === null ? [] : highlightsOf(view)) {
    const { start } = workspace.range(span);
    // a bit set, in the order of `tokenModifiers` in capabilities.ts
    const modifiers = (declares ? 1 : 0) + (isConstant ? 2 : 0) + (isStandard ? 4 : 0);
    const type = highlightKinds.indexOf(kind);
    builder.push(start.line, start.character, span.end - span.start, type, modifiers);
  }
  return builder.build();
}

function completions(workspace: Workspace, uri: string, position: Position): CompletionItem[] | null {
  const path = pathOf(uri);
  const view = workspace.view(path);
  if (view === null) return null;
  const { span, items } = suggestionsAt(view, workspace.offset(path, position), workspace.environment);
  const range = workspace.range(span);
  return items.map(({ kind, text, detail, comment, edits }) => ({
    label: text,
    kind: completionKinds[kind],
    detail,
    documentation: comment,
    sortText: `${edits.length === 0 ? "a" : "b"}${text}`, // names that need a new EXTENDS come last
    textEdit: { range, newText: text },
    additionalTextEdits: edits.map((edit) => ({ range: workspace.range(edit.span), newText: edit.text })),
  }));
}

/** Returns the fixes of the diagnostics that touch `range`. */
function quickFixes(workspace: Workspace, uri: string, range: Range): CodeAction[] {
  const path = pathOf(uri);
  const from = workspace.offset(path, range.start);
  const to = workspace.offset(path, range.end);
  return workspace.snapshot.findings(path).diagnostics.flatMap((diagnostic): CodeAction[] => {
    const { span } = diagnostic;
    if (span.file !== path || span.end < from || to < span.start) return [];
    const fix = quickFixOf(diagnostic, workspace.view(path));
    if (fix === null) return [];
    const edit = workspaceEdit(fix.edits, workspace);
    return [{ title: fix.title, kind: CodeActionKind.QuickFix, edit, isPreferred: true }];
  });
}

/** Returns a lens for each command that can be run on an invariant, property or theorem of the file. */
function codeLenses(workspace: Workspace, uri: string, runs: RunCommands): CodeLens[] {
  const view = workspace.view(pathOf(uri));
  if (view === null || view.path.endsWith(".cfg")) return [];
  return claimsOf(view, workspace.environment).flatMap(({ kind, name, span }) =>
    runs.offered(uri, name, kind).map(({ title, command }) => ({
      range: workspace.range(span),
      command: { title, command: "talus.run", arguments: [{ command, uri, name }] },
    })),
  );
}

/** Converts an outline to a tree of symbols, or to a flat list for a client that cannot show a tree. */
function symbolsFor(
  client: TextDocumentClientCapabilities,
  outline: readonly OutlineEntry[],
  uri: string,
  workspace: Workspace,
): DocumentSymbol[] | SymbolInformation[] {
  const { symbolKind, hierarchicalDocumentSymbolSupport } = client.documentSymbol ?? {};
  const symbols = outline.map((entry) => symbolOf(entry, workspace, symbolKind?.valueSet !== undefined));
  return hierarchicalDocumentSymbolSupport === true ? symbols : flatSymbols(symbols, uri);
}

/** `knowsAllKinds` is false for a client that supports only the symbol kinds of the first LSP version, up to Array. */
function symbolOf(
  { kind, name, span, at, children }: OutlineEntry,
  workspace: Workspace,
  knowsAllKinds: boolean,
): DocumentSymbol {
  return {
    name,
    kind: knowsAllKinds || symbolKinds[kind] <= SymbolKind.Array ? symbolKinds[kind] : SymbolKind.Field,
    range: workspace.range(span),
    selectionRange: workspace.range(at),
    children: children.map((child) => symbolOf(child, workspace, knowsAllKinds)),
  };
}

function flatSymbols(symbols: readonly DocumentSymbol[], uri: string, containerName?: string): SymbolInformation[] {
  return symbols.flatMap(({ name, kind, range, children = [] }) => [
    { name, kind, location: { uri, range }, containerName },
    ...flatSymbols(children, uri, name),
  ]);
}

/** Whether `query` is a subsequence of `name`. */
function isSubsequence(query: string, name: string): boolean {
  let at = 0;
  for (const letter of name) if (letter === query[at]) at++;
  return at === query.length;
}

const symbolKinds: Readonly<Record<OutlineEntry["kind"], SymbolKind>> = {
  module: SymbolKind.Module,
  constant: SymbolKind.Constant,
  variable: SymbolKind.Variable,
  operator: SymbolKind.Function,
  function: SymbolKind.Function,
  instance: SymbolKind.Namespace,
  theorem: SymbolKind.Property,
  assumption: SymbolKind.Property,
  algorithm: SymbolKind.Class,
  process: SymbolKind.Class,
  procedure: SymbolKind.Method,
  macro: SymbolKind.Method,
  label: SymbolKind.Event,
};

const completionKinds: Readonly<Record<Suggestion["kind"], CompletionItemKind>> = {
  constant: CompletionItemKind.Constant,
  variable: CompletionItemKind.Variable,
  operator: CompletionItemKind.Function,
  module: CompletionItemKind.Module,
  keyword: CompletionItemKind.Keyword,
  field: CompletionItemKind.Field,
  word: CompletionItemKind.Text,
};
