// Runs `check` on some models, and reports their premises: the warnings, the open ones, and the time that they add.
import { join, resolve } from "node:path";
import { median } from "../../median.ts";
import { runProcess } from "../../run-process.ts";
import { readTable } from "../../read-table.ts";

const usage = `usage: npm run bench -- goals DIR LIST [OPTION...]
  LIST is a table like bench/analyses/goals/small.tsv. DIR holds its repositories as OWNER+NAME. The options go to check.`;

interface Report {
  readonly verdict: string;
  readonly goals?: readonly { readonly kind: string; readonly status: string }[];
  readonly warnings: readonly Readonly<Record<"code" | "message" | "file" | "line", string>>[];
  readonly stats: { readonly wallSeconds?: number; readonly goalSeconds?: number };
}

export async function main([checkouts, list, ...options]: readonly string[], root: string): Promise<number> {
  if (list === undefined || list.startsWith("-")) {
    console.log(usage);
    return checkouts === "--help" ? 0 : 1;
  }
  const costs: number[] = [];
  const total = { premises: 0, open: 0 };
  for (const { repository, ...row } of readTable(list)) {
    const paths = [row.spec, row.config];
    const [spec, config] = paths.map((path) => resolve(checkouts, repository.replace("/", "+"), path));
    const talus = [process.execPath, join(root, "bin/talus.js")];
    const { stdout } = await runProcess([...talus, "check", spec, "--config", config, "--json", ...options]);
    const { verdict, goals = [], warnings, stats }: Report = JSON.parse(stdout);
    const { wallSeconds = 0, goalSeconds = 0 } = stats;
    const premises = goals.filter(({ kind }) => kind === "premise");
    const open = premises.filter(({ status }) => status === "not reached").length;
    total.premises += premises.length;
    total.open += open;
    if (["holds", "proved"].includes(verdict)) costs.push((100 * goalSeconds) / (wallSeconds - goalSeconds));
    console.log(
      [config, verdict, `${open} of ${premises.length} open`, `${goalSeconds} of ${wallSeconds} s`].join("\t"),
    );
    for (const { code, message, file, line } of warnings)
      if (/^(W61[23]|N614|W712)$/.test(code)) console.log(`  ${code} ${file}:${line} ${message}`);
  }
  console.log(`${total.open} of ${total.premises} premises are open.`);
  const [middle, worst] = [median(costs), Math.max(...costs)].map((percent) => percent.toFixed(1));
  if (costs.length > 0)
    console.log(`Goals add ${middle} % to the median of ${costs.length} passing runs, and at most ${worst} %.`);
  return 0;
}
