import type { Suite } from "./suite.ts";
import { countsText, isRed, resultWords } from "./suite-text.ts";

/** Commands by which GitHub shows each difference at its line. */
export function githubAnnotations({ models }: Suite): string {
  const property = (text: string): string => data(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
  const data = (text: string): string => text.replaceAll("%", "%25").replaceAll("\r", "%0D").replaceAll("\n", "%0A");
  return models
    .filter(isRed)
    .flatMap(({ config, differences }) =>
      differences.map(({ message, place }) => {
        const { file, line } = place ?? { file: config, line: 1 };
        return `::error file=${property(file)},line=${line},title=${property(config)}::${data(message)}\n`;
      }),
    )
    .join("");
}

/** A summary of a job in Markdown: the numbers, and a table of the models that are not as expected. */
export function markdownSummary({ models }: Suite): string {
  const cell = (text: string): string =>
    text.replaceAll("|", "\\|").replaceAll("\n", "<br>").replaceAll("<<", "&lt;&lt;");
  const red = models.filter(isRed);
  const rows = red.map(({ config, status, found, differences }) => {
    const why = differences.map(({ message }) => message).join("\n");
    return `| ${cell(config)} | ${status} | ${cell(resultWords(found))} | ${cell(why)} |`;
  });
  const table = ["| model | | found | difference |", "|---|---|---|---|", ...rows, ""];
  return ["## TLA+ models", "", countsText(models), "", ...(red.length === 0 ? [] : table)].join("\n");
}
