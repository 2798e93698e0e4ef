import { readFileSync } from "node:fs";

/** Linux reports processor time in these, whatever its own clock is. */
const ticksPerSecond = 100;

/** Returns the processor time and the peak resident memory of a process with its descendants, since the command works
 *  in a child. Null where the system does not tell (all but Linux), or the process is gone. */
export function processUsage(pid) {
  const read = (name) => readFileSync(`/proc/${pid}/${name}`, "utf8");
  try {
    // user and system time: its own, and that of the children that have ended
    const times = read("stat")
      .replace(/^.*\) /s, "")
      .split(" ")
      .slice(11, 15);
    const usage = {
      cpuSeconds: times.reduce((sum, ticks) => sum + Number(ticks), 0) / ticksPerSecond,
      megabytes: Math.round(Number(/VmHWM:\s*(\d+)/.exec(read("status"))?.[1] ?? 0) / 1024),
    };
    for (const child of (read(`task/${pid}/children`).match(/\d+/g) ?? []).map(processUsage)) {
      usage.cpuSeconds += child?.cpuSeconds ?? 0;
      usage.megabytes += child?.megabytes ?? 0;
    }
    return usage;
  } catch {
    return null;
  }
}
