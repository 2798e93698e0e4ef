import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, watch } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Measured, outcomeOf, runExplore } from "./run-explore.ts";

const kills = 20;
const manifest = "talus-checkpoint.json";

/** Compares an undisturbed search with one that is killed and resumed. If that ends before all kills, another begins. */
export async function killAndResume(root: string, args: readonly string[]): Promise<readonly [boolean, string]> {
  const plain = await runExplore(root, args);
  const folder = mkdtempSync(join(tmpdir(), "talus-bench-"));
  const interval = plain.seconds / kills / 2;
  const saving = [...args, "--memory", "64", "--checkpoint", folder, "--checkpoint-interval", interval.toFixed(3)];
  const finished: Measured[] = [];
  let whileSaving = 0;
  try {
    for (let killed = 0; killed < kills && finished.length < kills;) {
      const run = await killedRun(root, saving, folder, interval, killed % 2 === 1);
      if (run.report === null) killed++;
      else finished.push(run);
      await sleep(200); // until the child is gone too
      if (hasUnfinishedSave(folder)) whileSaving++;
    }
    finished.push(await runExplore(root, saving));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  const outcomes = new Set([plain, ...finished].map(outcomeOf));
  const resumed = finished.map(({ report }) => report?.stats.resumedStates ?? 0);
  const text = `${[...outcomes].join(" BUT ")}; ${kills} kills, ${whileSaving} of them during a checkpoint`;
  return [
    outcomes.size === 1 && finished.length <= kills && resumed.some(Boolean),
    `${text}; last resumed at ${resumed.join(", ")} states`,
  ];
}

/** Kills at a random moment after the first checkpoint, or when the next one after that moment is being written. One run
 *  in five counts from its lock instead, and so dies while it restores. */
async function killedRun(
  root: string,
  args: readonly string[],
  folder: string,
  interval: number,
  waitsForSave: boolean,
): Promise<Measured> {
  const kill = new AbortController();
  const trigger = Math.random() < 0.2 ? "talus-checkpoint.lock" : manifest;
  let timer: NodeJS.Timeout | undefined;
  let isArmed = false;
  const arm = (): void => {
    isArmed = true;
    if (!waitsForSave) kill.abort();
  };
  const watcher = watch(folder, (_, name) => {
    if (name === trigger) timer ??= setTimeout(arm, Math.random() * 3000 * interval);
    if (isArmed && name?.endsWith(".values") === true) kill.abort();
  });
  return runExplore(root, args, kill.signal).finally(() => {
    watcher.close();
    clearTimeout(timer);
  });
}

/** Only a checkpoint writes a `.values` file, and it removes that of the previous one. */
function hasUnfinishedSave(folder: string): boolean {
  const listed = existsSync(join(folder, manifest)) ? readFileSync(join(folder, manifest), "utf8") : "";
  return readdirSync(folder).some((name) => name.endsWith(".values") && !listed.includes(name));
}
