import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Command, runProcess } from "../../run-process.ts";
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
  /** For a passing model: only the engine that has won the cold run, without hints. */
  readonly alone: Timed | null;
}

/** Checks a version without hints and with them. A run that has a stored result is not repeated. */
export async function measurePair(history: History, version: number, setup: Setup): Promise<Pair> {
  const folderOf = (index: number): string => join(setup.results, `${history.name}-${index}`);
  const coldHints = (index: number): string => readFileSync(join(folderOf(index), "cold.hints"), "utf8");
  /** `hints` is the text that the hints file starts with. */
  const measure = async (index: number, name: string, command: Command, hints?: string): Promise<Timed> => {
    const cwd = folderOf(index);
    const stored = join(cwd, `${name}.json`);
    if (existsSync(stored)) return JSON.parse(readFileSync(stored, "utf8"));
    const line = [...setup.talus, ...command, ...writeVersion(history, index, cwd), "--no-deadlock", "--json"];
    if (hints !== undefined) {
      writeFileSync(join(cwd, `${name}.hints`), hints);
      line.push(`--hints=${name}.hints`);
    }
    const { seconds, stdout } = await runProcess(line, { cwd });
    const timed: Timed = { ...JSON.parse(stdout), seconds };
    writeFileSync(stored, JSON.stringify(timed));
    return timed;
  };
  const check = ["check", ...history.options, `--timeout=${setup.timeout}`];
  const simulate = ["simulate", ...history.first, "--workers=1"];
  const earlier = await measure(version - 1, "cold", version === 1 && history.first.length > 0 ? simulate : check, "");
  const cold = await measure(version, "cold", check, "");
  const warm = await measure(version, "warm", check, coldHints(version - 1));
  const winner: string | undefined = history.set === "passing" ? JSON.parse(coldHints(version)).winner : undefined;
  const alone = winner === undefined ? null : await measure(version, "alone", [...check, `--engine=${winner}`]);
  return { earlier, cold, warm, alone };
}
