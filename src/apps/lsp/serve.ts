import {
  createConnection,
  ErrorCodes,
  type InitializeParams,
  Message,
  type MessageReader,
  type MessageWriter,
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
  const connection = createConnection(withLifeCycle(new StreamMessageReader(process.stdin), writer, ready), writer);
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

/** Makes the reader follow the protocol's life cycle: before `initialize` and after `shutdown`, a request is rejected,
 *  and a notification other than `exit` is dropped. The other messages wait, in their order, until `ready` resolves. */
function withLifeCycle(reader: MessageReader, writer: MessageWriter, ready: Promise<void>): MessageReader {
  const listen = reader.listen.bind(reader);
  let phase: keyof typeof rejections | "running" = "new";
  reader.listen = (callback) =>
    listen((message) => {
      const request = Message.isRequest(message) ? message : null;
      const isExit = Message.isNotification(message) && message.method === "exit";
      if (phase === "running" || (phase === "shut down" && (isExit || Message.isResponse(message)))) {
        if (request?.method === "shutdown") phase = "shut down";
        void ready.then(() => callback(message));
      } else if (phase === "new" && (isExit || request?.method === "initialize")) {
        if (!isExit) phase = "running";
        callback(message);
      } else if (request !== null) {
        const response: ResponseMessage = { jsonrpc: "2.0", id: request.id, error: rejections[phase] };
        void writer.write(response);
      }
    });
  return reader;
}

const rejections = {
  new: { code: ErrorCodes.ServerNotInitialized, message: "the first request must be 'initialize'" },
  "shut down": { code: ErrorCodes.InvalidRequest, message: "the server has been shut down" },
};
