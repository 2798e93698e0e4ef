import { realpathSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { contains, foldersAround, kindOf } from "./find-files.ts";
import type { Suite } from "./suite.ts";
import { countsText, failsRun, outcomeWords } from "./suite-text.ts";
import { escapeGithubCommand, escapeMarkdown } from "../../base/escape.ts";
import { fileOf } from "./expectation.ts";

/** GitHub cuts an annotation after this many characters, and discards a step's summary of more bytes. */
const maxAnnotationLength = 4096;
const maxSummaryBytes = 1024 * 1024;

/** Returns GitHub workflow commands that annotate each difference at its source line. `workspace` is the value of
 *  GITHUB_WORKSPACE. */
export function githubAnnotations({ models }: Suite, workspace = ""): string {
  const property = (text: string): string => escapeGithubCommand(text, "property");
  return models
    .filter(failsRun)
    .flatMap(({ config, differences }) =>
      differences.map(({ message, place }) => {
        const { file, line } = place ?? { file: fileOf(config), line: 1 };
        const properties = `file=${property(inRepository(file, workspace))},line=${line},title=${property(config)}`;
        return `::error ${properties}::${escapeGithubCommand(shortened(message), "message")}\n`;
      }),
    )
    .join("");
}

/** Returns a text that fits into an annotation, and says if its end is missing. */
function shortened(text: string): string {
  if (text.length <= maxAnnotationLength) return text;
  const note = "... (the log has the full text)";
  return text.slice(0, maxAnnotationLength - note.length).replace(/\p{Surrogate}$/u, "") + note;
}

/** Returns the path of a file from the root of its repository, since GitHub ignores a step's working directory. The root
 *  is the outermost checkout in the workspace, or else the workspace. A file elsewhere keeps its path. */
function inRepository(file: string, workspace: string): string {
  if (workspace === "" || kindOf(workspace) !== "folder") return file;
  const path = resolve(file);
  // the working directory has its symbolic links resolved
  const top = [workspace, realpathSync(workspace)].find((folder) => contains(folder, path));
  if (top === undefined) return file;
  const isCheckout = (folder: string): boolean => contains(top, folder) && kindOf(join(folder, ".git")) !== null;
  return relative(foldersAround(path).findLast(isCheckout) ?? top, path).replaceAll("\\", "/");
}

/** Returns the job summary in Markdown: the counts, and a table of the failed and undecided models. It omits the rows
 *  that do not fit beside the `usedBytes` that the step has already written, and everything if the counts do not fit. */
export function markdownSummary({ models }: Suite, usedBytes = 0): string {
  const failing = models.filter(failsRun);
  const rows = failing.map((model) => {
    const { config, status, differences } = model;
    const why = differences.map(({ message }) => message).join("\n");
    return `| ${[config, status, outcomeWords(model), why].map(shortened).map(escapeMarkdown).join(" | ")} |`;
  });
  const header = ["| model | | found | difference |", "|---|---|---|---|"];
  const withRows = (count: number): string => {
    const table = count === 0 ? [] : [...header, ...rows.slice(0, count), ""];
    const omitted = count < rows.length ? [`The log has ${rows.length - count} more, which do not fit here.`, ""] : [];
    return ["## TLA+ models", "", countsText(models), "", ...table, ...omitted].join("\n");
  };
  const fits = (text: string): boolean => usedBytes + Buffer.byteLength(text) <= maxSummaryBytes;
  let count = rows.length;
  while (count > 0 && !fits(withRows(count))) count = Math.floor(count * 0.9);
  return fits(withRows(count)) ? withRows(count) : "";
}
