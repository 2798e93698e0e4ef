import type { Checked, EngineName } from "../../answer/index.ts";
import { isCounterexample } from "../../eval/verdict/verdict.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { engines } from "../../portfolio/commands/engines.ts";
import { proveAgain } from "../../portfolio/proof/prove-again.ts";
import type { CaseRequest, CaseResult, CaseRun } from "./case-messages.ts";
import { foundOf, withSize } from "./found-of.ts";
import { inputsOf, WatchedEnvironment } from "./inputs.ts";
import { serveSupervisor } from "../../runtime/serve-supervisor.node.ts";

// Entry of the supervised worker of one model: reads it and runs an engine. It emits the result to use if time or memory
// runs out later.
serveSupervisor<CaseRequest, CaseRun, CaseResult>(async (caseRequest, { emit }) => {
  const host = diskHost();
  const environment = new WatchedEnvironment();
  for (const [name, value] of host.environment ?? []) environment.set(name, value);
  const model = readModel(caseRequest.request, { ...host, environment });
  const { earlier, timeoutSeconds } = caseRequest;
  const certificate = earlier?.certificate ?? null;
  if (certificate !== null && (await proveAgain(model, certificate, { timeoutSeconds }))) return "confirmed";
  const runEngine = (engine: EngineName): Promise<Checked> =>
    engines[engine](model, {
      timeoutSeconds: caseRequest.timeoutSeconds,
      memoryMegabytes: caseRequest.memoryMegabytes,
      diskMegabytes: 0,
      onDraft: (partial) => {
        if (isCounterexample(partial.verdict))
          emit({ found: foundOf(partial), engine, inputs: null, certificate: null });
      },
      uniform: true, // recorded expectations assume uniform walks and unminimized traces
      minimize: "none",
      workers: 1, // one thread for each model
      ...(caseRequest.length === null
        ? {}
        : { length: caseRequest.length, walkLength: caseRequest.length, bound: caseRequest.length, looksBeyond: true }),
      ...(caseRequest.walks === null ? {} : { walks: caseRequest.walks }),
    });
  let engine = caseRequest.engine ?? "explore";
  let answer = await runEngine(engine);
  if (caseRequest.engine === null && answer.verdict.kind === "unknown") {
    const bounded = await runEngine("bounded");
    if (bounded.verdict.kind !== "unknown") [engine, answer] = ["bounded", bounded];
  }
  const run = {
    found: foundOf(answer),
    engine,
    // the certificate does not cover temporal properties
    certificate: answer.problem?.liveness.length === 0 ? (answer.details.certificate ?? null) : null,
  };
  emit({ ...run, inputs: null });
  const found = await withSize(run.found, answer);
  return { ...run, found, inputs: inputsOf(model.texts, environment) };
});
