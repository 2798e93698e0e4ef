import { type ServerCapabilities, TextDocumentSyncKind } from "vscode-languageserver/node";
import { highlightKinds } from "../language/highlight-kinds.ts";

/** What the server can do. */
export const capabilities: ServerCapabilities = {
  textDocumentSync: TextDocumentSyncKind.Incremental,
  definitionProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  hoverProvider: true,
  renameProvider: { prepareProvider: true },
  signatureHelpProvider: { triggerCharacters: ["(", ","] },
  documentSymbolProvider: true,
  workspaceSymbolProvider: true,
  foldingRangeProvider: true,
  semanticTokensProvider: {
    legend: { tokenTypes: [...highlightKinds], tokenModifiers: ["declaration", "readonly", "defaultLibrary"] },
    full: true,
  },
  completionProvider: { triggerCharacters: ["!", "\\", "."] },
  codeActionProvider: { codeActionKinds: ["quickfix"] },
  codeLensProvider: { resolveProvider: false },
  executeCommandProvider: { commands: ["talus.run"], workDoneProgress: true },
};
