import { renderDiagnostics } from "../../core/diagnostic/index.ts";
import type { DataAccess } from "../../frontend/model/data-access.ts";
import { essential, plain } from "../../commands/report/index.ts";
import { allWarnings, suiteJson, suiteText, testModels } from "../../commands/suite/index.ts";
import type { Settings } from "../cli/settings.ts";
import type { Reporter } from "../../commands/api/options.ts";
import type { ToolOutcome } from "./call-tool.ts";

/** Runs `talus test` for an agent. It neither reads nor writes the cache, whose results come from runs without
 *  `accessFor`. */
export async function testOutcome(
  { paths, request, options }: Settings,
  accessFor: (spec: string) => DataAccess,
  reporter: Reporter,
  signal: AbortSignal,
): Promise<ToolOutcome> {
  let done = 0;
  const suite = await testModels({
    ...options,
    paths,
    libraries: request.libraries,
    pluscal: request.pluscal,
    accessFor,
    signal,
    onTested: ({ config, status }, count) => reporter.note(`${++done} of ${count}: ${config} ${status}`),
  });
  const json = suiteJson(suite);
  const diagnostics = [...suite.diagnostics, ...allWarnings(suite)];
  const messages = renderDiagnostics(diagnostics, suite.sources, { color: false, width: 100 });
  // the last paragraph has the counts
  const paragraphs =
    json.verdict === "error" ? [] : suiteText(suite, { color: false, brief: false }).split(/(?<=\n\n)/);
  const sections = [plain(paragraphs.slice(0, -1).join("")), essential(paragraphs.at(-1) ?? "")];
  return { json, sections, messages, files: [], directory: null };
}
