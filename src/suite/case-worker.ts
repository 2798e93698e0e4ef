// The entry point of the worker process that checks one model of `talus test`. It emits intermediate results, which the
// supervisor uses if time or memory runs out later.
import type { Checked, EngineName } from "../answer/index.ts";
import { withNewTables } from "../core/value/model-value-table.ts";
import { isCounterexample } from "../eval/verdict/verdict.ts";
import { diskHost } from "../frontend/model/disk-host.ts";
import type { Model, ModelRequest } from "../frontend/model/index.ts";
import { readModel } from "../frontend/model/read-model.ts";
import { type Row, runWalks, strategies } from "../portfolio/strategies.ts";
import { revalidate } from "../certificate/validate/revalidate.ts";
import type { CaseRequest, CaseResult, CaseRun } from "./run-case.ts";
import { foundOf, withSize } from "./found-of.ts";
import { inputsOf, WatchedEnvironment } from "./inputs.ts";
import { needsRecount } from "./found.ts";
import { recount } from "./recount.ts";
import { Budget } from "../runtime/index.ts";
import { serveSupervisor, type Supervisor } from "../runtime/serve-supervisor.node.ts";
import { withBothTexts } from "../api/with-both-texts.ts";
import { withEveryOrder } from "../api/with-every-order.ts";
import { isInDoubt } from "../frontend/model/in-doubt.ts";
import type { Options } from "../api/options.ts";
import { readSpec } from "../api/read-spec.ts";
import { isQuintSpec } from "../base/path.ts";
import { begin } from "../portfolio/run/options.ts";

serveSupervisor(withNewTables(checkCase));

async function checkCase(caseRequest: CaseRequest, { emit }: Supervisor<CaseRun>): Promise<CaseResult> {
  const host = diskHost();
  const environment = new WatchedEnvironment();
  for (const [name, value] of host.environment ?? []) environment.set(name, value);
  const read = (options: Partial<ModelRequest>): Model =>
    readModel({ ...caseRequest.request, ...options }, { ...host, environment });
  const { model } = await readSpec(caseRequest.request, { ...host, environment });
  // Its result depends on Quint's version and on files that only the compiler reads, so it is not cached.
  const isQuint = isQuintSpec(caseRequest.request.spec);
  const { earlier, recorded, timeoutSeconds, memoryMegabytes } = caseRequest;
  const certificate = isInDoubt(model) ? null : (earlier?.certificate ?? null); // it is about one of two texts
  if (certificate !== null && (await revalidate(model, certificate, begin({ timeoutSeconds })))) return "confirmed";
  const runEngine = (engine: EngineName): Promise<Checked> => runOneEngine(engine, model, caseRequest, emit);
  let engine = caseRequest.engine ?? "explore";
  let answer = await runEngine(engine);
  if (caseRequest.engine === null && answer.verdict.kind === "unknown") {
    const bounded = await runEngine("bounded");
    if (bounded.verdict.kind !== "unknown") {
      engine = "bounded";
      answer = bounded;
    }
  }
  const run = {
    found: foundOf(answer),
    engine,
    // The certificate does not cover temporal properties, so it cannot confirm such a model later.
    certificate: answer.problem?.liveness.length === 0 ? (answer.details.certificate ?? null) : null,
  };
  emit({ ...run, inputs: null }); // counting the states may still run out of time
  let found = await withSize(run.found, answer);
  if (recorded !== null && !isQuint && needsRecount(found, recorded)) {
    const budget = new Budget({ timeoutSeconds, memoryBytes: memoryMegabytes * 2 ** 20 });
    found = { ...found, recount: await recount(read, recorded, budget) };
  }
  return {
    ...run,
    found,
    inputs: isQuint || found.recount?.result === "unfinished" ? null : inputsOf(model.texts, environment),
  };
}

function runOneEngine(
  engine: EngineName,
  model: Model,
  { timeoutSeconds, memoryMegabytes, length, walks }: CaseRequest,
  emit: (run: CaseRun) => void,
): Promise<Checked> {
  const options: Options = {
    timeoutSeconds,
    memoryMegabytes,
    diskMegabytes: 0,
    onDraft: (partial) => {
      if (isCounterexample(partial.verdict)) emit({ found: foundOf(partial), engine, inputs: null, certificate: null });
    },
    uniform: true, // recorded expectations assume uniform walks and unminimized traces
    minimize: "none",
    workers: 1, // one thread for each model
    ...(length === null ? {} : { length, walkLength: length, bound: length, looksBeyond: true }),
    ...(walks === null ? {} : { walks }),
  };
  // an entry's walks are a simulation in its own right, like TLC's, so they also apply to a spec that reads registers
  const run: Row["run"] = engine === "walks" ? (text, own) => runWalks(text, own, false) : strategies[engine].run;
  return withBothTexts(model, options, (text, own) => withEveryOrder(text, own, run));
}
