import { type ClientCapabilities, type ServerCapabilities, TextDocumentSyncKind } from "vscode-languageserver/node";
import { highlightKinds } from "../language/highlight-kinds.ts";

/** Returns what the server can do for this client. The protocol allows some options only if the client knows them. */
export const capabilitiesFor = ({ textDocument }: ClientCapabilities): ServerCapabilities => ({
  textDocumentSync: TextDocumentSyncKind.Incremental,
  definitionProvider: true,
  referencesProvider: true,
  documentHighlightProvider: true,
  hoverProvider: true,
  renameProvider: textDocument?.rename?.prepareSupport === true ? { prepareProvider: true } : true,
  signatureHelpProvider: { triggerCharacters: ["(", ","] },
  documentSymbolProvider: true,
  workspaceSymbolProvider: true,
  foldingRangeProvider: true,
  semanticTokensProvider: {
    legend: { tokenTypes: [...highlightKinds], tokenModifiers: ["declaration", "readonly", "defaultLibrary"] },
    full: true,
  },
  completionProvider: { triggerCharacters: ["!", "\\", "."] },
  codeActionProvider:
    textDocument?.codeAction?.codeActionLiteralSupport === undefined ? false : { codeActionKinds: ["quickfix"] },
  codeLensProvider: { resolveProvider: false },
  executeCommandProvider: { commands: ["talus.run"], workDoneProgress: true },
});
