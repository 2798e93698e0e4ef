import { parentPort, receiveMessageOnPort, workerData } from "node:worker_threads";
import { InternalError, invariant } from "../base/invariant.ts";
import { watchLeftovers } from "../base/leftover.ts";
import { diskHost } from "../model/disk-host.ts";
import { memoryHost } from "../model/memory-host.ts";
import { readModel } from "../model/read-model.ts";
import { commands } from "./commands.ts";
import { outcomeOf } from "./outcome.ts";
import { profileForms } from "./profile-forms.ts";
import { requestOf } from "./request-of.ts";
import type { RunMessage, RunOrder, RunRequest } from "./run-messages.ts";
import { scopeOf } from "./scope-of.ts";

// Entry of the checking thread: reads the model, asks the command's question, and sends the answer in the forms that are
// shown. The work happens here, so that the main thread can always show progress, obey Ctrl-C and the time limit, and
// outlive a heap that overflows.
const port = parentPort;
invariant(port !== null, "the checking thread is started by the main thread");
const send = (message: RunMessage): void => port.postMessage(message);
const order = workerData as RunOrder; // written by run-in-thread.ts
const interruption = new AbortController();
const receive = (request: RunRequest): void => {
  if (request.kind === "interrupt") interruption.abort();
};
port.on("message", receive);
const poll = (): void => {
  for (let received = receiveMessageOnPort(port); received !== undefined; received = receiveMessageOnPort(port))
    receive(received.message as RunRequest); // the main thread sends nothing else
};
watchLeftovers((leftover, exists) => send({ kind: "leftover", leftover, exists }));
void run().finally(() => port.close()); // no `await` at the top: see engine-worker.ts

async function run(): Promise<void> {
  try {
    const { command, options, texts } = order;
    const row = commands[command];
    invariant("ask" in row, "only a command that asks something of a model has a checking thread");
    const model =
      (await row.read?.(options)) ??
      readModel(requestOf(command, options), texts === undefined ? diskHost() : memoryHost(texts, diskHost()));
    send({ kind: "scope", scope: scopeOf(model, order) });
    const { timeoutSeconds: limit } = options;
    const left = limit === null ? null : Math.max(0.001, limit - (Date.now() - order.startedAt) / 1000);
    const answer = await row.ask(model, options, {
      ...(left === null ? {} : { timeoutSeconds: left }),
      signal: interruption.signal,
      poll,
      ...(options.crossCheck ? {} : { crossCheck: false }),
      onProgress: (progress) => send({ kind: "step", progress }),
      onNote: (text) => send({ kind: "note", text }),
      onProfile: (profile) => send({ kind: "profile", forms: profileForms(profile, model, order) }),
      onDraft: (draft, milliseconds) =>
        send({ kind: "draft", outcome: outcomeOf(draft, order, Date.now()), milliseconds }),
    });
    send({ kind: "outcome", outcome: outcomeOf(answer, order, Date.now()) });
  } catch (error) {
    const known = error instanceof Error ? error : new Error(String(error));
    if (known instanceof RangeError && /call stack/.test(known.message)) send({ kind: "too-deep" });
    else
      send({
        kind: "bug",
        message: known.message,
        stack: known.stack ?? "",
        span: known instanceof InternalError ? (known.span ?? null) : null,
      });
  }
}
