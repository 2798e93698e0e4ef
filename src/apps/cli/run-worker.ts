import type { Answer } from "../../answer/index.ts";
import { invariant } from "../../base/invariant.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";
import { type Common, commands } from "./commands.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";
import { profileForms } from "./profile-forms.ts";
import { requestOf } from "./request-of.ts";
import type { RunMessage, RunOrder } from "./run-messages.ts";
import { restrictDataAccess } from "../../frontend/model/data-access.ts";
import { writingHost } from "../../frontend/model/writing-host.ts";
import { scopeOf } from "../../api/scope.ts";

// Entry of the supervised worker: reads the model, runs the command, and sends the answer in the forms that are shown.
serveSupervisor<RunOrder, RunMessage, Outcome>(async (order, { emit, signal, poll }) => {
  const { command, options, texts } = order;
  if (order.access !== undefined) restrictDataAccess(order.access);
  const row = commands[command];
  invariant("ask" in row, "only a command that asks something of a model is supervised");
  const disk = options.writable.length === 0 ? diskHost() : writingHost(diskHost(), options.writable);
  const model =
    (await row.read?.(options)) ??
    readModel(requestOf(command, options), texts === undefined ? disk : memoryHost(texts, disk));
  emit({
    kind: "scope",
    scope: scopeOf(command, model, {
      candidate: options.invariants ?? undefined,
      safety: options.safety ?? undefined,
      engines: options.engines ?? undefined,
    }),
  });
  const shown = (answer: Answer): Outcome => outcomeOf(answer, order, epochMilliseconds());
  const common = (): Common => ({
    ...timeLeft(order),
    ...(options.memoryMegabytes === null ? {} : { memoryMegabytes: options.memoryMegabytes }),
    crossCheck: options.crossCheck,
    signal,
    poll,
    onProgress: (progress) => emit({ kind: "step", progress }),
    onNote: (text) => emit({ kind: "note", text }),
    onProfile: (profile) => emit({ kind: "profile", forms: profileForms(profile, model, order) }),
    onDraft: (draft) => emit({ kind: "draft", outcome: shown(draft) }),
  });
  const answer = await row.ask(model, options, common());
  if (!options.explain || answer.kind !== "checked") return shown(answer);
  const { explainAnswer } = await import("../../api/explain-answer.ts");
  const { solver, encoding, length } = options;
  return shown(await explainAnswer(answer, { ...common(), solver, encoding, length }));
});

function timeLeft({ options: { timeoutSeconds: limit }, startedAt }: RunOrder): Pick<Common, "timeoutSeconds"> {
  return limit === null ? {} : { timeoutSeconds: Math.max(0.001, limit - (epochMilliseconds() - startedAt) / 1000) };
}
