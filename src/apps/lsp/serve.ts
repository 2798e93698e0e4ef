import {
  createConnection,
  type InitializeParams,
  type MessageReader,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver/node";
import { exitCodes } from "../../commands/answer/exit-code.ts";
import { version } from "../../commands/report/version.ts";
import type { Settings } from "../cli/settings.ts";
import type { Signals } from "../cli/signals.ts";
import type { Terminal } from "../cli/terminal.ts";
import { capabilitiesFor } from "./capabilities.ts";

/** Runs `talus lsp`: serves an editor on standard input and output until it disconnects, or until Ctrl-C. The code that
 *  reads specs is loaded only after the reply to `initialize`, so that the editor does not wait for it. */
export async function serve(settings: Settings, terminal: Terminal, signals: Signals): Promise<number> {
  if (process.stdin.isTTY) terminal.tell("talus lsp waits for an editor on standard input; Ctrl-C ends.\n");
  let onInitialized = (_: InitializeParams): void => {};
  const initialized = new Promise<InitializeParams>((resolve) => {
    onInitialized = resolve;
  });
  // resolves once all handlers are registered
  const ready = initialized.then(async (client) => {
    const { answerEditor } = await import("./answer-editor.ts");
    answerEditor(connection, client, settings);
  });
  const reader = holdUntilReady(new StreamMessageReader(process.stdin), ready);
  const connection = createConnection(reader, new StreamMessageWriter(process.stdout));
  connection.onInitialize((client) => {
    setImmediate(onInitialized, client); // after the reply is sent
    return { serverInfo: { name: "talus", version }, capabilities: capabilitiesFor(client.capabilities) };
  });
  const ended = new Promise<void>((resolve) => {
    connection.onExit(resolve);
    process.stdin.once("end", resolve);
    signals.soon.addEventListener("abort", () => resolve(), { once: true });
  });
  connection.listen();
  // `ready` is in the race only so that a failure to load the handlers is thrown
  await Promise.race([ended, ready.then(() => ended)]);
  return exitCodes.ok.code;
}

/** Makes the reader hold back every message after the first until `ready` resolves. Their order is preserved. */
function holdUntilReady(reader: MessageReader, ready: Promise<void>): MessageReader {
  const listen = reader.listen.bind(reader);
  let isFirst = true;
  reader.listen = (callback) =>
    listen((message) => {
      if (isFirst) callback(message);
      else void ready.then(() => callback(message));
      isFirst = false;
    });
  return reader;
}
