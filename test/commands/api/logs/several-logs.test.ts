// Trace validation interleaves the logs of several processes.
import { expect, test } from "vitest";
import { refusalSentence } from "../../../../src/commands/report/index.ts";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { trace } from "../../../../src/commands/api/index.ts";

const spec = `---- MODULE Mail ----
EXTENDS Integers
VARIABLES sent, got
Init == sent = 0 /\\ got = 0
Send == sent - got < 2 /\\ sent' = sent + 1 /\\ UNCHANGED got
Receive == got < sent /\\ got' = got + 1 /\\ UNCHANGED sent
Next == Send \\/ Receive
====`;

const send = (clock?: number): string => JSON.stringify({ action: "Send", clock });
const receive = (clock?: number, got?: number): string => JSON.stringify({ action: "Receive", clock, got });

/** Validates a sender's and a receiver's log together. Returns the number of matching lines, and the result. */
async function validateLogs(sender: readonly string[], receiver: readonly string[]): Promise<string> {
  const files = { "Mail.tla": spec, "receiver.ndjson": receiver.join("\n"), "sender.ndjson": sender.join("\n") };
  const model = readModel({ spec: "Mail.tla" }, memoryHost(files));
  const answer = await trace(model, { logs: ["receiver.ndjson", "sender.ndjson"] });
  if (answer.kind === "checked") return "error";
  const { lines, result } = answer;
  return `${lines}: ${result.kind === "refused" ? refusalSentence(result.refusal) : result.kind}`;
}

test.each<[name: string, sender: string[], receiver: string[], expected: string]>([
  ["without clocks, any order will do", [send(), send(), send()], [receive(), receive(), receive()], "6: accepted"],
  ["clocks fix the order", [send(1), send(3), send(5)], [receive(2), receive(4), receive(6)], "6: accepted"],
  ["an order that clocks exclude", [send(1), send(2), send(3)], [receive(4)], "2: Send is not enabled"],
  ["no order fits", [send()], [receive(), receive()], "2: Receive is not enabled"],
  ["a value that differs", [send(), send()], [receive(undefined, 2)], "2: after Receive got is 1; the log says 2"],
])("%s", async (_, sender, receiver, expected) => expect(await validateLogs(sender, receiver)).toBe(expected));
