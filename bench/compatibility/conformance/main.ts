// conformance: `talus explore` beside TLC on the public models of models.tsv; docs/conformance.md has the method.
// Output: Markdown. Each run is kept in bench/results/conformance/{tlc,LABEL} and is not repeated; delete it to run again.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { readSample } from "./read-sample.ts";
import { cached, hasVerdict, isAccepted, type Run, runLimited } from "./run-limited.ts";
import { tlcCommand, tlcOption } from "../../tlc-jar.ts";

interface Row {
  readonly name: string;
  readonly tlc: Run;
  readonly talus: Run;
}

const usage = `usage: node bench/run.js conformance --checkouts DIR --tlc CLASSPATH [--talus FILE] [--label NAME] [--seconds N] [--only REGEX]
DIR holds each repository as OWNER+NAME.`;

/** The differences that docs/conformance.md explains, with Talus's result. They still count as differences. */
const explained: Readonly<Record<string, string>> = {
  "Stool233/tla-plus-learn/naivecache.cfg": "13: 98433 / 33153",
  "kevburnsjr/tla-plus/practical-tla-plus/message_queue.cfg": "11: 1356 / 495",
};

/** The command line. Returns the exit code: 0, or 1 for an unexplained difference on a model that TLC accepts; 64 for
 *  wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { checkouts: text, tlc: tlcOption, talus: text, label: text, seconds: text, only: text };
  const { values } = parseArgs({ args: [...args], options });
  const { checkouts, tlc, talus = join(root, "bin/talus.js"), label = "talus", seconds = "5", only = "" } = values;
  if (checkouts === undefined || tlc === undefined || !(Number(seconds) > 0)) {
    console.log(usage);
    return 64;
  }
  const rows: Row[] = [];
  console.log("| model | TLC | Talus | |\n|---|---|---|---|");
  for (const { name, directory, config, spec } of readSample(
    join(root, "bench/compatibility/conformance"),
    checkouts,
    only,
  )) {
    const run = (folder: string, command: readonly string[]): Promise<Run> =>
      cached(join(root, "bench/results/conformance", folder), name, () =>
        runLimited(command, directory, Number(seconds)),
      );
    const scratch = mkdtempSync(join(tmpdir(), "talus-conformance-"));
    const tlcOptions = ["-workers", "1", "-metadir", scratch, "-config", config];
    const talusOptions = ["--workers", "1", "--config", config];
    const row = {
      name,
      tlc: await run("tlc", [...tlcCommand(tlc), ...tlcOptions, spec]),
      talus: await run(label, [process.execPath, resolve(talus), "explore", ...talusOptions, spec]),
    };
    rmSync(scratch, { recursive: true, force: true });
    rows.push(row);
    console.log(`| ${name} | ${describe(row.tlc)} | ${describe(row.talus)} | ${differs(row) ? "DIFFERS" : ""} |`);
  }
  summarize(rows);
  return rows.some((row) => differs(row) && explained[row.name] !== describe(row.talus)) ? 1 : 0;
}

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
