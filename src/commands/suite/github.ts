import { realpathSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { contains, foldersAround, kindOf } from "./find-files.ts";
import type { Suite } from "./suite.ts";
import { countsText, failsRun, outcomeWords } from "./suite-text.ts";
import { escapeGithubCommand, escapeMarkdown } from "../../base/escape.ts";
import { fileOf } from "./expectation.ts";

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
        return `::error ${properties}::${escapeGithubCommand(message, "message")}\n`;
      }),
    )
    .join("");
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

/** Returns the job summary in Markdown: the counts, and a table of the failed and undecided models. */
export function markdownSummary({ models }: Suite): string {
  const failing = models.filter(failsRun);
  const rows = failing.map((model) => {
    const { config, status, differences } = model;
    const why = differences.map(({ message }) => message).join("\n");
    return `| ${[config, status, outcomeWords(model), why].map(escapeMarkdown).join(" | ")} |`;
  });
  const table = ["| model | | found | difference |", "|---|---|---|---|", ...rows, ""];
  return ["## TLA+ models", "", countsText(models), "", ...(failing.length === 0 ? [] : table)].join("\n");
}
