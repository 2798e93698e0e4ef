import {
  CodeLensRefreshRequest,
  type Connection,
  DidChangeWatchedFilesNotification,
  type InitializeParams,
  TextDocuments,
} from "vscode-languageserver/node";
import { TextDocument } from "vscode-languageserver-textdocument";
import type { Settings } from "../cli/settings.ts";
import { answerDocuments } from "./answer-documents.ts";
import { answerNames } from "./answer-names.ts";
import { FindingsPublisher } from "./findings-publisher.ts";
import { runCommands } from "./run-commands.ts";
import { pathOf, Workspace } from "./workspace.ts";

/** Sets up the workspace and all handlers, once the editor has sent `initialize`. */
export function answerEditor(connection: Connection, client: InitializeParams, settings: Settings): void {
  const { workspace: workspaceCapabilities, textDocument = {} } = client.capabilities;
  const folders = client.workspaceFolders?.map(({ uri }) => uri) ?? (client.rootUri == null ? [] : [client.rootUri]);
  const workspace = new Workspace(settings.request.libraries ?? [], folders.map(pathOf));
  const showsRelated = textDocument.publishDiagnostics?.relatedInformation === true;
  const findings = new FindingsPublisher(workspace, connection, showsRelated);
  // the VS Code extension sets this; see `EditorAbilities`
  const { showsAnswers = false } = (client.initializationOptions ?? {}) as { readonly showsAnswers?: boolean };
  const refresh = (): void => {
    if (workspaceCapabilities?.codeLens?.refreshSupport === true)
      connection.sendRequest(CodeLensRefreshRequest.type).catch(() => {}); // the editor is gone
  };
  connection.onInitialized(() => {
    if (workspaceCapabilities?.didChangeWatchedFiles?.dynamicRegistration === true)
      connection.client
        .register(DidChangeWatchedFilesNotification.type, { watchers: [{ globPattern: "**/*.{tla,cfg}" }] })
        .catch(() => {}); // the server also works without a watcher
  });
  connection.onDidChangeWatchedFiles(() => {
    workspace.forget();
    findings.changedAll();
  });
  trackDocuments(connection, workspace, findings);
  answerNames(connection, workspace, textDocument);
  const runs = runCommands(connection, workspace, settings, {
    showsAnswers,
    refresh,
    mark: (path, current) => findings.ran(path, current),
  });
  answerDocuments(connection, workspace, runs, textDocument);
}

/** Mirrors the editor's open documents in the workspace, and updates the diagnostics whenever one changes. */
function trackDocuments(connection: Connection, workspace: Workspace, findings: FindingsPublisher): void {
  const documents = new TextDocuments(TextDocument);
  documents.onDidOpen(({ document }) => {
    workspace.set(pathOf(document.uri), document);
    findings.changedAll([pathOf(document.uri)]);
  });
  documents.onDidChangeContent(({ document }) => {
    workspace.set(pathOf(document.uri), document);
    findings.changed(pathOf(document.uri));
  });
  documents.onDidClose(({ document }) => {
    workspace.set(pathOf(document.uri), null);
    findings.closed(pathOf(document.uri));
  });
  documents.listen(connection);
}
