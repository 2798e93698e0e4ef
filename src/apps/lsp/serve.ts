import {
  createConnection,
  type InitializeParams,
  type MessageReader,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver/node";
import { exitCodes } from "../../answer/exit-code.ts";
import { version } from "../../api/report/version.ts";
import type { Settings } from "../cli/settings.ts";
import type { Signals } from "../cli/signals.ts";
import type { Terminal } from "../cli/terminal.ts";
import { capabilitiesFor } from "./capabilities.ts";

/** `talus lsp`: answers an editor on standard input and output until it goes away, or until Ctrl-C. The code that reads
 *  specs is loaded after the first answer, so that no editor waits for it while it starts. */
export async function serve(settings: Settings, terminal: Terminal, signals: Signals): Promise<number> {
  if (process.stdin.isTTY) terminal.tell("talus lsp waits for an editor on standard input; Ctrl-C ends.\n");
  let begin = (_: InitializeParams): void => {};
  const ready = new Promise<InitializeParams>((resolve) => {
    begin = resolve;
  }).then(async (client) => (await import("./answer-editor.ts")).answerEditor(connection, client, settings));
  const reader = holdUntilReady(new StreamMessageReader(process.stdin), ready);
  const connection = createConnection(reader, new StreamMessageWriter(process.stdout));
  connection.onInitialize((client) => {
    setImmediate(begin, client);
    return { serverInfo: { name: "talus", version }, capabilities: capabilitiesFor(client.capabilities) };
  });
  const ended = new Promise<void>((resolve) => {
    connection.onExit(resolve);
    process.stdin.once("end", resolve);
    signals.soon.addEventListener("abort", () => resolve(), { once: true });
  });
  connection.listen();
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
