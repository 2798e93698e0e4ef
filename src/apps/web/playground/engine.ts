// The engine of the playground, which runs in a web worker. The workers of the portfolio run this script too.
import { diagnosticToJson, sortDiagnostics } from "../../../core/diagnostic/index.ts";
import { memoryHost } from "../../../frontend/model/memory-host.ts";
import { readIndependentModel } from "../../../frontend/model/read-model.ts";
import { withValueOrderOf } from "../../../frontend/model/value-order.ts";
import { diagnose } from "../../../commands/api/check.ts";
import { configure } from "../../../commands/api/configure.ts";
import { serveEngines } from "../../../commands/api/serve-engines.ts";
import type { PageModel } from "../queries.ts";
import { serve } from "../serve.ts";
import { traceHandlers } from "../trace-answers.ts";
import { hintForPage } from "./page-wording.ts";
import type { PlaygroundQueries } from "./queries.ts";
import { runCommand } from "./run-command.ts";

const read = ({ request, files }: PageModel) =>
  readIndependentModel({ ...request, embedsData: true }, memoryHost(files));

/** Cancels the run in progress. */
let running: AbortController | null = null;

serveEngines();
serve<PlaygroundQueries>({
  ...traceHandlers,
  findings: async (given) => {
    const model = read(given);
    return sortDiagnostics(withValueOrderOf(model, () => diagnose(model)))
      .map((diagnostic) => diagnosticToJson(diagnostic, model.sources))
      .map((finding) => ({ ...finding, hint: hintForPage(finding.hint ?? "") || null }));
  },
  configure: async (given) => {
    const model = read(given);
    return (await withValueOrderOf(model, () => configure(model, { force: true }))).text;
  },
  run: ({ command, model: given, length }, report) => {
    const model = read(given);
    running = new AbortController();
    const { signal } = running;
    return withValueOrderOf(model, () => runCommand(command, model, { length, signal, report }));
  },
  stop: async () => running?.abort(),
});
