import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Command, runProcess } from "../run-process.ts";
import { type History, writeVersion } from "./histories.ts";

export interface Setup {
  readonly talus: Command;
  /** The folder of the versions, with their hints and results. */
  readonly results: string;
  readonly timeout: number;
}

/** One whole command. */
export interface Timed {
  readonly seconds: number;
  readonly verdict: string;
  readonly property: string | null;
  readonly engine: string | null;
}

export interface Pair {
  /** The cold run of the version before. */
  readonly earlier: Timed;
  readonly cold: Timed;
  /** It has the hints of `earlier`, and no older ones. */
  readonly warm: Timed;
}

/** Checks a version without hints and with them. A run that has a stored result is not repeated. */
export async function measurePair(history: History, version: number, setup: Setup): Promise<Pair> {
  return {
    earlier: await measure(history, version - 1, "cold", setup),
    cold: await measure(history, version, "cold", setup),
    warm: await measure(history, version, "warm", setup),
  };
}

async function measure(history: History, version: number, start: "cold" | "warm", setup: Setup): Promise<Timed> {
  const folderOf = (index: number): string => join(setup.results, `${history.name}-${index}`);
  const cwd = folderOf(version);
  const stored = join(cwd, `${start}.json`);
  if (existsSync(stored)) return JSON.parse(readFileSync(stored, "utf8"));
  const model = writeVersion(history, version, cwd);
  const hints = join(cwd, `${start}.hints`);
  rmSync(hints, { force: true });
  if (start === "warm") copyFileSync(join(folderOf(version - 1), "cold.hints"), hints);
  const command =
    version === 0 && history.first.length > 0
      ? ["simulate", ...history.first, "--workers=1"]
      : ["check", ...history.options, `--timeout=${setup.timeout}`];
  const line = [...setup.talus, ...command, ...model, "--no-deadlock", "--hints", hints, "--json"];
  const { seconds, stdout, stderr } = await runProcess(line, { cwd });
  if (!existsSync(hints)) throw new Error(`${line.join(" ")} wrote no hints:\n${stdout}${stderr}`);
  const timed: Timed = { ...JSON.parse(stdout), seconds };
  writeFileSync(stored, JSON.stringify(timed));
  return timed;
}
