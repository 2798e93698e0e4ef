import {
  createConnection,
  ErrorCodes,
  type InitializeParams,
  Message,
  type MessageReader,
  type MessageWriter,
  type RequestMessage,
  type ResponseMessage,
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
  const writer = new StreamMessageWriter(process.stdout);
  const connection = createConnection(holdUntilReady(new StreamMessageReader(process.stdin), writer, ready), writer);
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

/** Makes the reader hold back every message after `initialize` until `ready` resolves. Their order is preserved. As the
 *  protocol demands, an earlier request is refused, and an earlier notification other than `exit` is dropped. */
function holdUntilReady(reader: MessageReader, writer: MessageWriter, ready: Promise<void>): MessageReader {
  const listen = reader.listen.bind(reader);
  let isInitializing = false;
  const refuse = ({ id }: RequestMessage): void => {
    const error = { code: ErrorCodes.ServerNotInitialized, message: "the first request must be 'initialize'" };
    const response: ResponseMessage = { jsonrpc: "2.0", id, error };
    void writer.write(response);
  };
  reader.listen = (callback) =>
    listen((message) => {
      if (isInitializing) void ready.then(() => callback(message));
      else if (Message.isRequest(message)) {
        isInitializing = message.method === "initialize";
        if (isInitializing) callback(message);
        else refuse(message);
      } else if (Message.isNotification(message) && message.method === "exit") callback(message);
    });
  return reader;
}
