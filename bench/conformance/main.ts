// conformance: `talus explore` beside TLC on the public models of models.tsv; docs/conformance.md has the method.
// Output: Markdown. Each run is kept in bench/results/conformance/{tlc,LABEL} and is not repeated; delete it to run again.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Run, runLimited } from "./run-limited.ts";
import { outputOf } from "../run-process.ts";

interface Row {
  readonly tlc: Run;
  readonly talus: Run;
}

const usage = `usage: node bench/run.js conformance --checkouts DIR --tlc COMMAND [--talus FILE] [--label NAME] [--seconds N] [--only REGEX]
DIR holds each repository as OWNER+NAME.`;

/** The command line. Returns the exit code: 0, or 1 if the checkers differ on a model that TLC accepts; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, tlc: text, talus: text, label: text, seconds: text, only: text };
  const { values } = parseArgs({ args: [...args], options });
  const { checkouts, tlc, talus = join(root, "bin/talus.js"), label = "talus", seconds = "5", only = "" } = values;
  if (checkouts === undefined || tlc === undefined || !(Number(seconds) > 0)) {
    console.log(usage);
    return 64;
  }
  const table = readFileSync(join(root, "bench/conformance/models.tsv"), "utf8").trim().split("\n").slice(1);
  const rows: Row[] = [];
  console.log("| model | TLC | Talus | |\n|---|---|---|---|");
  for (const [repository, revision, config, spec] of table.map((line) => line.split("\t"))) {
    const name = `${repository}/${config}`;
    if (!new RegExp(only).test(name)) continue;
    const checkout = join(checkouts, repository.replace("/", "+"));
    if (!outputOf(["git", "-C", checkout, "rev-parse", "HEAD"]).startsWith(revision))
      throw new Error(`${checkout} is not at revision ${revision}`);
    const run = (folder: string, command: readonly string[]): Promise<Run> =>
      cached(join(root, "bench/results/conformance", folder, `${name.replaceAll("/", "+")}.json`), () =>
        runLimited(command, join(checkout, dirname(config)), Number(seconds)),
      );
    const scratch = mkdtempSync(join(tmpdir(), "talus-conformance-"));
    const tlcOptions = ["-workers", "1", "-metadir", scratch, "-teSpecOutDir", scratch, "-config", basename(config)];
    const talusOptions = ["--workers", "1", "--config", basename(config)];
    const row = {
      tlc: await run("tlc", [...tlc.split(" "), ...tlcOptions, spec]),
      talus: await run(label, [process.execPath, resolve(talus), "explore", ...talusOptions, spec]),
    };
    rmSync(scratch, { recursive: true, force: true });
    rows.push(row);
    console.log(`| ${name} | ${describe(row.tlc)} | ${describe(row.talus)} | ${differs(row) ? "DIFFERS" : ""} |`);
  }
  summarize(rows);
  return rows.some(differs) ? 1 : 0;
}

async function cached(path: string, run: () => Promise<Run>): Promise<Run> {
  if (existsSync(path)) return JSON.parse(readFileSync(path, "utf8"));
  const result = await run();
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, JSON.stringify(result));
  return result;
}

/** No error, a false assumption, a deadlock, a violation or a failed Assert. */
const hasVerdict = ({ exit }: Run): boolean => exit !== "limit" && (exit === 0 || (exit >= 10 && exit <= 14));
const isAccepted = (run: Run): boolean => run.exit === "limit" || hasVerdict(run);
const bothEnd = ({ tlc, talus }: Row): boolean => hasVerdict(tlc) && hasVerdict(talus);
const isSame = ({ tlc, talus }: Row): boolean => describe(tlc) === describe(talus);
const differs = (row: Row): boolean => (bothEnd(row) ? !isSame(row) : isAccepted(row.tlc) && !isAccepted(row.talus));

/** The exit code and, after a verdict, the generated and distinct states. */
function describe(run: Run): string {
  if (!hasVerdict(run)) return String(run.exit);
  const counts = [...run.output.replaceAll(",", "").matchAll(/(\d+) states? generated (\d+) distinct/g)].at(-1);
  return `${run.exit}: ${counts?.[1] ?? 0} / ${counts?.[2] ?? 0}`;
}

function summarize(rows: readonly Row[]): void {
  const accepted = rows.filter(({ tlc }) => isAccepted(tlc));
  const ended = rows.filter(bothEnd);
  const groups = {
    models: rows,
    "TLC accepts": accepted,
    "of these, Talus runs": accepted.filter(({ talus }) => isAccepted(talus)),
    "both reach a verdict": ended,
    "same verdict": ended.filter(({ tlc, talus }) => tlc.exit === talus.exit),
    "same verdict and state counts": ended.filter(isSame),
  };
  for (const [title, group] of Object.entries(groups)) console.log(`- ${title}: ${group.length}`);
}
