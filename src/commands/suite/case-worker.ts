// The entry point of the worker process that checks one model of `talus test`. It emits intermediate results, which the
// supervisor uses if time or memory runs out later.
import type { Checked, EngineName } from "../answer/index.ts";
import { withNewTables } from "../../core/value/model-value-table.ts";
import type { StepProgress } from "../../semantics/verdict/report.ts";
import { isComplete, isCounterexample, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { restrictDataAccess } from "../../frontend/model/data-access.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import type { Model } from "../../frontend/model/index.ts";
import { reportingHost } from "../../frontend/model/reporting-host.ts";
import { acceptingVacuity } from "../runner/answer/answer-of.ts";
import { runRow } from "../runner/run-alone.ts";
import { walks as walksOf } from "../portfolio/strategies/simulate.ts";
import { loadStrategy, strategies } from "../portfolio/strategies.ts";
import { revalidate } from "../../proofs/certificate/validate/revalidate.ts";
import type { CaseEvent, CaseRequest, CaseResult, CaseRun } from "./run-case.ts";
import { foundOf, withSize } from "./found-of.ts";
import { inputsOf, WatchedEnvironment } from "./inputs.ts";
import { type Choice, chooseEngine, hasReached, isFinal, type Measured, type Method, share } from "./choose-engine.ts";
import { workwatch } from "../../runtime/index.ts";
import { serveSupervisor, type Supervisor } from "../../runtime/serve-supervisor.node.ts";
import { readingsOf } from "../stages/other-reading.ts";
import { isInDoubt } from "../../frontend/model/in-doubt.ts";
import type { Options } from "../api/options.ts";
import { readSpec } from "../api/read-spec.ts";
import { isQuintSpec } from "../../base/path.ts";
import { begin } from "../task/run.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";

serveSupervisor(withNewTables(checkCase));

async function checkCase(caseRequest: CaseRequest, { emit }: Supervisor<CaseEvent>): Promise<CaseResult> {
  if (caseRequest.access !== undefined) restrictDataAccess(caseRequest.access);
  const host = reportingHost(diskHost(), (input, stamp) => emit({ input, stamp }));
  // Its result depends on Quint's version and on files that only the compiler reads, so it is not cached.
  const isQuint = isQuintSpec(caseRequest.request.spec);
  // listing those files reads them, and so reports them
  if (isQuint)
    (await import("../../frontend/quint/imported-files.node.ts")).importedFiles(caseRequest.request.spec, host);
  const environment = new WatchedEnvironment();
  for (const [name, value] of host.environment ?? []) environment.set(name, value);
  const { model } = await readSpec(caseRequest.request, { ...host, environment });
  const { earlier, timeoutSeconds, memoryMegabytes } = caseRequest;
  const certificate = earlier?.certificate ?? null;
  // it is about one text and one reading
  const isReusable = certificate !== null && !isInDoubt(model) && readingsOf(model).length === 1;
  if (isReusable && (await revalidate(model, certificate, begin({ timeoutSeconds })))) return "confirmed";
  const runEngine = (method: Method): Promise<Measured> => runOneEngine(method, model, caseRequest, emit);
  const choice =
    caseRequest.engine === null
      ? await chooseEngine(runEngine)
      : await runEntry(caseRequest.engine, caseRequest.depth, runEngine);
  const { method } = choice;
  const onDraft = (draft: Checked): void =>
    emit({ found: foundOf(draft), engine: method.engine, inputs: null, certificate: null });
  const chosen = { name: "test", search: async () => choice.answer, loadEngine: loadStrategy } as const;
  const goalOptions = { timeoutSeconds: share * timeoutSeconds, memoryMegabytes, onDraft };
  const answer = await runPlan(plans.testAnswer, chosen, model, goalOptions);
  const run = {
    found: foundOf(answer),
    engine: method.engine,
    isFinal: choice.isFinal === true || isFinal(answer, method.engine),
    ...(caseRequest.engine === null ? { chosen: method } : {}),
    // The certificate does not cover temporal properties, so it cannot confirm such a model later.
    certificate: answer.problem?.liveness.length === 0 ? (answer.details.certificate ?? null) : null,
  };
  emit({ ...run, inputs: null }); // counting the states may still run out of time
  const found = await withSize(run.found, answer);
  return { ...run, found, inputs: isQuint ? null : inputsOf(model.texts, environment) };
}

/** Runs the engine of an entry. With a `depth`, the explicit search must first get that far without an error. */
async function runEntry(
  engine: EngineName,
  depth: number | null,
  run: (method: Method) => Promise<Measured>,
): Promise<Choice> {
  const method = { engine };
  if (depth !== null && engine !== "explore") {
    const { answer } = await run({ engine: "explore", depth });
    if (!hasReached(answer, depth)) return { method, answer };
  }
  return { method, answer: (await run(method)).answer };
}

/** The supervisor uses a partial result only if a limit kills the worker, which leaves the other checks undecided. */
function asTimedOut(partial: Checked): Checked {
  return { ...partial, findings: [...partial.findings, unknownVerdict("", -1, "timeout")] };
}

async function runOneEngine(
  method: Method,
  model: Model,
  caseRequest: CaseRequest,
  emit: (run: CaseRun) => void,
): Promise<Measured> {
  const { timeoutSeconds, memoryMegabytes, walks, witnesses, keepGoing } = caseRequest;
  const { engine, length = caseRequest.length, depth = caseRequest.depth } = method;
  const hasDepth = depth !== null && engine === "explore"; // a length would hide the errors between it and the depth
  const options: Options = {
    timeoutSeconds,
    memoryMegabytes,
    diskMegabytes: 0,
    witnesses,
    keepGoing,
    ...caseRequest.view,
    onDraft: (partial) => {
      if (isCounterexample(partial.verdict))
        emit({
          found: foundOf(keepGoing === true ? asTimedOut(partial) : partial),
          engine: caseRequest.engine ?? engine,
          isFinal: isFinal(partial, engine),
          inputs: null,
          certificate: null,
        });
    },
    uniform: true, // recorded expectations assume uniform walks and unminimized traces
    minimize: "none",
    advice: "none", // no expectation is about other sizes
    workers: 1, // one thread for each model
    ...(length === null || hasDepth ? {} : { length, walkLength: length, bound: length, looksBeyond: true }),
    ...(hasDepth ? { depth } : {}),
    ...(walks === null ? {} : { walks }),
  };
  // an entry's walks are a simulation in its own right, like TLC's, so they also apply to a spec that reads registers
  const row = { ...strategies[engine], ...(engine === "walks" && { load: async () => walksOf(false) }) };
  let affordableDepth = Infinity; // the least of all texts and orders
  const measure = async (text: Model, own: Options): Promise<Checked> => {
    if (text.request.onlyBehaviours === true) return runRow(row, text, own); // the search for witnesses
    const worked = workwatch();
    let reached = -1;
    const onProgress = ({ done, depth: finished }: StepProgress): void => {
      // the explicit search reports the level that it has expanded, and has then checked the states of the next one
      const checked = engine === "explore" ? finished + 1 : finished;
      if (done === true && worked() <= share * (own.softTimeoutSeconds ?? own.timeoutSeconds ?? Infinity))
        reached = Math.max(reached, checked);
    };
    const answer = acceptingVacuity(await runRow(row, text, { ...own, onProgress }));
    if (!isComplete(answer.verdict)) affordableDepth = Math.min(affordableDepth, reached);
    return answer;
  };
  const answer = await runPlan(
    plans.testEngine,
    { name: "test", search: measure, loadEngine: loadStrategy },
    model,
    options,
  );
  // a search that has seen all states and is still undecided has no depth to record
  return { answer: acceptingVacuity(answer), affordableDepth: affordableDepth === Infinity ? -1 : affordableDepth };
}
