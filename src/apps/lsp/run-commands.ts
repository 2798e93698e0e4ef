import {
  type CancellationToken,
  type Connection,
  MessageType,
  ShowMessageNotification,
} from "vscode-languageserver/node";
import { type Claim, claimsOf, configOf } from "../language/index.ts";
import { options } from "../cli/options.ts";
import { toldProgress } from "../cli/progress.ts";
import type { Settings } from "../cli/settings.ts";
import { editorCommands, type ClaimResult, runClaim, type RunAnswer, type RunRequest } from "./run-claim.ts";
import { isFile, pathOf, type Workspace } from "./workspace.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Reporter } from "../../commands/api/options.ts";

/** Provides the commands that code lenses offer for a claim. */
export interface RunCommands {
  offered(uri: string, name: string, kind: Claim["kind"]): readonly Offer[];
}

/** One code lens. */
interface Offer {
  readonly title: string;
  readonly command: RunRequest["command"];
}

const offersOf: Readonly<Record<Claim["kind"], readonly RunRequest["command"][]>> = {
  invariant: ["check", "prove", "induct", "explain"],
  property: ["check", "prove", "explain"],
  theorem: ["prove", "induct"],
};

/** Features that depend on the editor. */
export interface EditorAbilities {
  /** Whether the editor displays the results of `talus.run`, as the VS Code extension does. Other editors get the
   *  headline as a message. */
  readonly showsAnswers: boolean;
  /** Asks the editor to request the code lenses again. */
  readonly refresh: () => void;
  /** Marks the premises that the runs on a file have found never true. */
  readonly mark: (path: string, current: () => readonly Diagnostic[]) => void;
}

/** The last result for a claim, and the source texts for which it was computed. */
interface CachedResult {
  readonly path: string;
  readonly result: ClaimResult;
  readonly texts: ReadonlyMap<string, string>;
}

/** Handles the command `talus.run`, and remembers each result until a text that it depends on changes. */
export function runCommands(
  connection: Connection,
  workspace: Workspace,
  settings: Settings,
  editor: EditorAbilities,
): RunCommands {
  const answers = new Map<string, CachedResult>();
  const keyOf = (uri: string, name: string | null): string => JSON.stringify([uri, name]);
  const isCurrent = ({ path, texts }: CachedResult): boolean =>
    haveSameTexts(texts, workspace.snapshot.modelTexts(path));
  connection.onExecuteCommand(async ({ command, arguments: [request] = [] }, token): Promise<RunAnswer | null> => {
    if (command !== "talus.run" || !isRequest(request)) return null;
    const { uri, name } = request;
    const path = pathOf(uri);
    const texts = workspace.snapshot.modelTexts(path);
    const view = workspace.view(path);
    const claims = view === null ? [] : claimsOf(view, workspace.environment);
    const isProperty = claims.some((claim) => claim.name === name && claim.kind === "property");
    const configured = configOf(path, workspace.environment)?.invariants.map(({ text }) => text) ?? [];
    const { spec, buffers } = filesToRun(path, workspace);
    const result = await withProgress(connection, request, token, (reporter, signal) =>
      runClaim(request, { path: spec, isProperty, configured }, settings, buffers, reporter, signal),
    );
    answers.set(keyOf(uri, name), { path, result: withPath(result, spec, path), texts });
    editor.mark(path, () =>
      [...answers.values()].flatMap((known) =>
        known.path === path && isCurrent(known) ? (known.result.vacuous ?? []) : [],
      ),
    );
    const { verdict, headline, brief, text, page } = result;
    void connection.sendNotification("talus/verdict", { uri, name, verdict, headline, brief });
    if (!editor.showsAnswers)
      void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Info, message: headline });
    editor.refresh();
    return { verdict, headline, text, page };
  });
  return {
    offered(uri, name, kind) {
      const known = answers.get(keyOf(uri, name));
      // the first lens also shows the last result, unless that is stale
      return offersOf[kind].map((command, i) => ({
        title:
          i === 0 && known !== undefined && isCurrent(known) ? `${known.result.brief} · ${command} again` : command,
        command,
      }));
    },
  };
}

/** Returns the path of the spec to run, and the editor's texts by path. An untitled buffer runs as if it were saved in
 *  the working directory, because certificates and trace pages extend it by name. */
function filesToRun(
  path: string,
  workspace: Workspace,
): { readonly spec: string; readonly buffers: Workspace["texts"] } {
  const { texts } = workspace;
  const hasFileName = isFile(path) || path.endsWith(".tla");
  const module = hasFileName ? undefined : workspace.view(path)?.loaded.root.name.text;
  if (module === undefined) return { spec: path, buffers: texts };
  const spec = `${module}.tla`;
  return { spec, buffers: { ...texts, [spec]: texts[path] } };
}

/** Moves the warnings about an untitled buffer, which has run as the file `spec`, back to the buffer. */
function withPath(result: ClaimResult, spec: string, file: string): ClaimResult {
  const moved = (one: Diagnostic): Diagnostic =>
    one.span.file === spec ? { ...one, span: { ...one.span, file } } : one;
  return { ...result, vacuous: result.vacuous?.map(moved) };
}

/** Runs with a progress bar, if the editor has one. The bar's button and a cancelled request both end the run. */
async function withProgress<T>(
  connection: Connection,
  { command, name }: RunRequest,
  token: CancellationToken,
  run: (reporter: Reporter, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const progressBar = await connection.window.createWorkDoneProgress();
  const stop = new AbortController();
  for (const item of [token, progressBar.token]) item.onCancellationRequested(() => stop.abort());
  if (token.isCancellationRequested) stop.abort();
  const progress = toldProgress(Number(options.length.default), (sentence) => progressBar.report(sentence));
  const title = name === null ? `talus ${command}` : `talus ${command} ${name}`;
  const isCancellable = true;
  progressBar.begin(title, undefined, undefined, isCancellable);
  try {
    return await run(progress, stop.signal);
  } finally {
    progress.end();
    progressBar.done();
  }
}

function isRequest(value: unknown): value is RunRequest {
  if (typeof value !== "object" || value === null || !("command" in value && "uri" in value && "name" in value))
    return false;
  const { command, uri, name } = value;
  return (
    editorCommands.some((item) => item === command) &&
    typeof uri === "string" &&
    (name === null || typeof name === "string")
  );
}

function haveSameTexts(a: ReadonlyMap<string, string>, b: ReadonlyMap<string, string>): boolean {
  return a.size === b.size && [...a].every(([path, text]) => b.get(path) === text);
}
