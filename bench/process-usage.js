import { readFileSync } from "node:fs";

/** The unit of processor time in Linux's /proc, whatever the kernel's own clock rate is. */
const ticksPerSecond = 100;

/** Returns the processor time and the peak resident memory of a process and its descendants, since the command does its
 *  work in a child. Returns null on systems other than Linux, or if the process is gone. */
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
