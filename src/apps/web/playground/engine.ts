// The engine of the playground, which runs in a web worker. The workers of the portfolio run this script too.
import { exitCodeOf, leadSentence, isCounterexample } from "../../../commands/answer/index.ts";
import { pageOfCounterexample, pageOfTrace, toText } from "../../../commands/report/index.ts";
import { diagnosticToJson, hasErrors, renderDiagnostics, sortDiagnostics } from "../../../core/diagnostic/index.ts";
import { pose } from "../../../frontend/model/index.ts";
import { memoryHost } from "../../../frontend/model/memory-host.ts";
import { readIndependentModel, readModel } from "../../../frontend/model/read-model.ts";
import { check, diagnose } from "../../../commands/api/check.ts";
import { configure } from "../../../commands/api/configure.ts";
import { explain } from "../../../commands/api/explain.ts";
import { explore } from "../../../commands/api/explore.ts";
import { prove } from "../../../commands/api/prove.ts";
import { whatIf } from "../../../commands/api/what-if.ts";
import type { PageModel } from "../queries.ts";
import { serve } from "../serve.ts";
import { traceHandlers } from "../trace-answers.ts";
import type { Command, PlaygroundQueries, RunResult } from "./queries.ts";
import { serveEngines } from "../../../commands/api/serve-engines.ts";

const read = ({ request, files }: PageModel) =>
  readIndependentModel({ ...request, embedsData: true }, memoryHost(files));
const commandFunctions = { check, explore, prove, explain };

serveEngines();
serve<PlaygroundQueries>({
  ...traceHandlers,
  findings: async ({ request, files }) => {
    const model = readModel(request, memoryHost(files)); // unlike `read`, keeps the model values of a run in progress
    return sortDiagnostics(diagnose(model)).map((diagnostic) => diagnosticToJson(diagnostic, model.sources));
  },
  configure: async ({ model: { request, files }, keepsValid }) => {
    const model = readModel(request, memoryHost(files));
    if (keepsValid && !hasErrors(diagnose(model))) return files[request.config ?? ""] ?? null;
    return (await configure(model, { force: true })).text;
  },
  run: ({ command, model, length }) => runCommand(command, model, length),
  begin: async (model) => beginSimulation(model),
});

/** Runs a command. Only `check` and `explain` take the bound `length`. */
async function runCommand(command: Command, given: PageModel, length: number | undefined): Promise<RunResult> {
  const model = read(given);
  const isBounded = length !== undefined && (command === "check" || command === "explain");
  const answer = await (isBounded ? commandFunctions[command](model, { length }) : commandFunctions[command](model));
  const style = { color: false, width: 100 };
  const text = `${toText(answer, style)}\n${renderDiagnostics(answer.warnings, answer.model.sources, style)}`;
  const isGood = exitCodeOf(answer) === 0;
  if (answer.kind !== "checked") return { headline: text.split("\n")[0], isGood, text, page: null };
  const { verdict, problem } = answer;
  const page =
    problem !== null && isCounterexample(verdict) ? pageOfCounterexample(answer.model, problem, verdict) : null;
  return { headline: leadSentence(answer), isGood, text, page };
}

/** Returns a trace of the first initial state, which the user then extends step by step. */
function beginSimulation(given: PageModel): RunResult {
  const model = read(given);
  const simulator = whatIf(model);
  const [state] = simulator?.next(null) ?? [];
  if (simulator === null || state === undefined) {
    const errors = pose(model, { generators: true }).diagnostics.filter(({ severity }) => severity === "error");
    const reason = errors[0]?.message ?? "the model has no initial state";
    return { headline: `Cannot start: ${reason}`, isGood: false, text: "", page: null };
  }
  const variables = simulator.problem.program.variables.map(({ name }) => name);
  const page = pageOfTrace(model, { variables, states: [state] }, "Interactive simulation");
  return { headline: page.finding, isGood: true, text: "", page };
}
