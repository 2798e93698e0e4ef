// generate: accountable safety of Ethereum's 3SF in states that `Gen` makes. Input: a checkout of `freespek/ssf-mc`.
// Output: a row for each model as Markdown, with the processor seconds of `check` beside the time that the authors
// publish for Apalache (section 9 of their EXPERIMENTS.md).
import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { runCase } from "../corpus/run-case.ts";

const models = [
  { spec: "MC_ffg_b1_ffg5_v12.tla", init: "IndInit_C1", apalache: "11 h 31 min" },
  { spec: "MC_ffg_b3_ffg5_v12.tla", init: "IndInit_C3", apalache: "1 h 53 min" },
  { spec: "MC_ffg_b3_ffg5_v12.tla", init: "IndInit_C2", apalache: "1 day 6 h" },
  { spec: "MC_ffg_b3_ffg5_v12.tla", init: "IndInit_C4", apalache: "6 days 16 h" },
  { spec: "MC_ffg_b3_ffg5_v12.tla", init: "IndInit_C1", apalache: "over 6 days" },
] as const;

/** The command line. Returns the exit code: 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({ args: [...args], options: { checkout: text, timeout: text } });
  if (values.checkout === undefined) {
    console.log("usage: node bench/run.js generate --checkout DIR [--timeout SECONDS (600)]");
    return 64;
  }
  const directory = join(root, "bench/results/generate");
  mkdirSync(directory, { recursive: true });
  console.log("| model | initial states | answer | processor seconds | Apalache |\n|---|---|---|---:|---:|");
  for (const { spec, init, apalache } of models) {
    const { stdout, processorSeconds } = await runCase(
      {
        id: init,
        corpus: "apalache",
        command: "check",
        directory: join(resolve(values.checkout), "spec4b-optimizations"),
        spec,
        options: ["--init", init, "--inv", "AccountableSafety", "--length", "0", "--engine", "bounded"],
        expected: { codes: [], depth: null, why: "" },
        excluded: null,
      },
      { directory, talus: join(root, "bin/talus.js"), seconds: Number(values.timeout ?? "600"), megabytes: 12_000 },
    );
    const verdict = /"verdict": ?"(\w+)"/.exec(stdout)?.[1] ?? "none";
    console.log(`| ${spec} | ${init} | ${verdict} | ${Math.round(processorSeconds)} | ${apalache} |`);
  }
  return 0;
}
