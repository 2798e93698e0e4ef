// The engine of the playground, which runs in a web worker. The workers of the portfolio run this script too.
import { exitCodeOf, headline, isCounterexample } from "../../../answer/index.ts";
import { pageOfCounterexample, pageOfTrace, toText } from "../../../api/report/index.ts";
import { diagnosticToJson, hasErrors, renderDiagnostics, sortDiagnostics } from "../../../core/diagnostic/index.ts";
import { pose } from "../../../frontend/model/index.ts";
import { memoryHost } from "../../../frontend/model/memory-host.ts";
import { readIndependentModel, readModel } from "../../../frontend/model/read-model.ts";
import { check } from "../../../api/check.ts";
import { configure } from "../../../api/configure.ts";
import { explain } from "../../../api/explain.ts";
import { explore } from "../../../api/explore.ts";
import { prove } from "../../../api/prove.ts";
import { whatIf } from "../../../api/what-if.ts";
import type { PageModel } from "../queries.ts";
import { serve } from "../serve.ts";
import { traceHandlers } from "../trace-answers.ts";
import type { PlaygroundQueries } from "./queries.ts";
import { diagnose } from "../../../api/diagnose.ts";
import { serveEngines } from "../../../api/serve-engines.ts";

const read = ({ request, files }: PageModel) => readIndependentModel(request, memoryHost(files));
const runs = { check, explore, prove, explain };

serveEngines();
serve<PlaygroundQueries>({
  ...traceHandlers,
  findings: async ({ request, files }) => {
    const model = readModel(request, memoryHost(files)); // keeps the model values of a run in progress
    return sortDiagnostics(diagnose(model)).map((d) => diagnosticToJson(d, model.sources));
  },
  configure: async ({ model: { request, files }, keepsValid }) => {
    const model = readModel(request, memoryHost(files));
    if (keepsValid && !hasErrors(diagnose(model))) return files[request.config ?? ""] ?? null;
    return (await configure(model, { force: true })).text;
  },
  run: async ({ command, model, length }) => {
    const isBounded = length !== undefined && (command === "check" || command === "explain");
    const answer = await (isBounded ? runs[command](read(model), { length }) : runs[command](read(model)));
    const style = { color: false, width: 100 };
    const text = `${toText(answer, style)}\n${renderDiagnostics(answer.warnings, answer.model.sources, style)}`;
    const isGood = exitCodeOf(answer) === 0;
    if (answer.kind !== "checked") return { headline: text.split("\n")[0], isGood, text, page: null };
    const { verdict, problem } = answer;
    const page =
      problem !== null && isCounterexample(verdict) ? pageOfCounterexample(answer.model, problem, verdict) : null;
    return { headline: headline(verdict), isGood, text, page };
  },
  begin: async (given) => {
    const model = read(given);
    const what = whatIf(model);
    const [state] = what?.next(null) ?? [];
    if (what === null || state === undefined) {
      const errors = pose(model, { generators: true }).diagnostics.filter((d) => d.severity === "error");
      const reason = errors[0]?.message ?? "the model has no initial state";
      return { headline: `Cannot start: ${reason}`, isGood: false, text: "", page: null };
    }
    const variables = what.problem.program.variables.map((v) => v.name);
    const page = pageOfTrace(model, { variables, states: [state] }, "Interactive simulation");
    return { headline: page.finding, isGood: true, text: "", page };
  },
});
