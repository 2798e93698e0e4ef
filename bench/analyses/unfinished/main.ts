// unfinished: the diagnosis of runs that do not finish, its cost, and `check --fit`, on public models.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { readTable } from "../../read-table.ts";
import { median } from "../../median.ts";
import { cost } from "./cost.ts";
import { fit } from "./fit.ts";
import { finite, infinite } from "./notes.ts";
import type { Result, Series } from "./series.ts";

const usage = `usage: npm run bench -- unfinished infinite|finite|fit|cost --checkouts DIR [--only REGEX] [--results FILE] [-- OPTION...]
  DIR holds the repositories of bench/analyses/unfinished/models.tsv as OWNER+NAME. REGEX selects rows, as in held-out.
  FILE collects the results of one series over several calls. Each OPTION goes to Talus.`;

const allSeries: ReadonlyMap<string, Series> = new Map(Object.entries({ infinite, finite, fit, cost }));

type Row = Result & { readonly name: string };

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const flags = { checkouts: text, only: text, results: text };
  const { values, positionals } = parseArgs({ args: [...args], options: flags, allowPositionals: true });
  const { checkouts, only = "", results } = values;
  const [seriesName, ...given] = positionals;
  const series = allSeries.get(seriesName);
  if (series === undefined || checkouts === undefined) {
    console.error(usage);
    return 64;
  }
  const talus = [process.execPath, join(root, "bin/talus.js")];
  const rows = results !== undefined && existsSync(results) ? readRows(results) : [];
  for (const model of readTable(join(root, "bench/analyses/unfinished/models.tsv"))) {
    const name = `${model.part} ${model.repository} ${model.spec}`;
    const isSelected = model.series.split(",").includes(seriesName) && new RegExp(only).test(name);
    if (!isSelected || rows.some((row) => row.name === name)) continue;
    const spec = resolve(checkouts, model.repository.replace("/", "+"), model.spec);
    const options = [...(model.options.match(/\S+/g) ?? []), ...given];
    const row = { name, ...(await series({ talus, spec, config: join(dirname(spec), model.config), options })) };
    console.log(`${name}: ${row.text}`);
    rows.push(row);
    if (results !== undefined) appendFileSync(results, `${JSON.stringify(row)}\n`);
  }
  for (const part of ["development", "held-out"]) {
    const own = rows.filter(({ name }) => name.startsWith(part));
    for (const line of summaryOf(own)) console.log(`${part}, ${line}`);
  }
  return 0;
}

function readRows(file: string): Row[] {
  const lines = readFileSync(file, "utf8").match(/.+/g) ?? [];
  return lines.map((line): Row => JSON.parse(line));
}

function summaryOf(rows: readonly Result[]): readonly string[] {
  const names = new Set(rows.flatMap(({ figures }) => Object.keys(figures)));
  return [...names].map((name) => {
    const all = rows.flatMap(({ figures }) => figures[name] ?? []);
    const numbers = all.filter((figure) => typeof figure === "number");
    if (numbers.length === 0) return `${name}: ${all.filter(Boolean).length} of ${all.length}`;
    return `${name}: ${median(numbers).toFixed(1)} (median of ${all.length}), at most ${Math.max(...numbers).toFixed(1)}`;
  });
}
