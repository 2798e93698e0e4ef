// The differences between Linux, macOS and Windows. Each function takes the system as its last parameter, so that tests
// can simulate the other ones.
import fs from "node:fs";
import { availableParallelism, userInfo } from "node:os";
import { posix, win32 } from "node:path";

/** The calls to the operating system. Each throws on failure. */
export interface System {
  readonly platform: NodeJS.Platform;
  readonly environment: NodeJS.ProcessEnv;
  readonly isExecutable: (path: string) => boolean;
  readonly read: (path: string) => string;
  /** Runs a program and returns its output. */
  readonly run: (program: string, args: readonly string[]) => string;
  readonly kill: (pid: number, signal: "SIGKILL" | "SIGTSTP" | 0) => void;
  readonly rename: (from: string, to: string) => void;
  readonly sleep: (milliseconds: number) => void;
  readonly userName: () => string;
  readonly userId: () => number | undefined;
  readonly processors: () => number;
}

export const thisSystem: System = {
  platform: process.platform,
  environment: process.env,
  isExecutable: (path) => {
    fs.accessSync(path, fs.constants.X_OK);
    return fs.statSync(path).isFile();
  },
  read: (path) => fs.readFileSync(path, "utf8"),
  run: (program, args) => {
    const env = { ...process.env, LC_ALL: "C", TZ: "UTC" };
    const { execFileSync } = process.getBuiltinModule("node:child_process"); // loaded late: most runs start no program
    return execFileSync(program, args, { env, encoding: "utf8", stdio: "pipe", windowsHide: true, timeout: 10_000 });
  },
  kill: (pid, signal) => process.kill(pid, signal),
  rename: (from, to) => fs.renameSync(from, to),
  sleep: (milliseconds) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds),
  userName: () => userInfo().username,
  userId: () => process.getuid?.(),
  processors: availableParallelism,
};

/** Returns the result of a call, or null if it throws. */
function attempt<T>(call: () => T): T | null {
  try {
    return call();
  } catch {
    return null;
  }
}

/** Windows ignores the case of variable names, but the environment of a worker thread does not. */
function windowsVariable(name: string, { environment }: System): string | undefined {
  return Object.entries(environment).find(([key]) => key.toUpperCase() === name)?.[1];
}

/** Returns the full path of a Windows tool. A bare name would be looked up in the working directory first. */
const windowsTool = (path: string, system: System): string =>
  win32.join(windowsVariable("SYSTEMROOT", system) ?? "C:\\Windows", "System32", path);

/** Returns the path of a program on PATH, or null. The package `which` would look in the working directory first on
 *  Windows, so that a file in a checkout could pose as a solver. */
export function findProgram(name: string, system: System = thisSystem): string | null {
  const paths =
    system.platform === "win32"
      ? (windowsVariable("PATH", system)?.match(/[^;"]+/g) ?? []).map((folder) => win32.join(folder, `${name}.exe`))
      : (system.environment.PATH ?? "").split(":").map((folder) => posix.resolve(folder, name));
  return paths.find((path) => attempt(() => system.isExecutable(path))) ?? null;
}

/** Returns the options of `spawn` for a child that `killTree` can end. Windows has no process groups: a detached child
 *  would get a console there, and outlive Talus. */
export function treeOptions({ platform }: System = thisSystem): { detached: boolean; windowsHide: true } {
  return { detached: platform !== "win32", windowsHide: true };
}

/** Kills a child that was started with `treeOptions`, and its descendants. Does nothing if they have ended. */
export function killTree(pid: number, system: System = thisSystem): void {
  if (system.platform !== "win32") {
    attempt(() => system.kill(-pid, "SIGKILL")); // a negative id means the process group
    return;
  }
  const output = attempt(() => system.run(windowsTool("taskkill.exe", system), ["/pid", `${pid}`, "/t", "/f"]));
  if (output === null) attempt(() => system.kill(pid, "SIGKILL"));
}

/** Returns the start time of a process, which distinguishes it from others with the same id: empty if the system does
 *  not give it, null if the process has ended. */
export function startTimeOf(pid: number, system: System = thisSystem): string | null {
  if (attempt(() => system.kill(pid, 0)) === null) return null;
  if (system.platform === "win32") {
    const query = ["-NoProfile", "-NonInteractive", "-Command", `(Get-Process -Id ${pid}).StartTime.ToFileTimeUtc()`];
    return attempt(() => system.run(windowsTool("WindowsPowerShell/v1.0/powershell.exe", system), query).trim()) ?? "";
  }
  if (system.platform !== "linux") {
    const status = attempt(() => system.run("/bin/ps", ["-o", "state=", "-o", "lstart=", "-p", `${pid}`]).trim()) ?? "";
    return status.startsWith("Z") ? null : status.replace(/^\S+\s*/, "");
  }
  const status = attempt(() => system.read(`/proc/${pid}/stat`)) ?? "";
  // After the command's name in parentheses, the first field is the state ("Z": zombie), and the 20th the start time.
  const { 0: state, 19: startTime = "" } = status.replace(/^.*\) /s, "").split(" ");
  return state === "Z" ? null : startTime;
}

/** Whether the process may use its terminal: it is not a background job of a shell. True if the system does not say. */
export function isInForeground(pid: number, system: System = thisSystem): boolean {
  if (system.platform === "win32") return true;
  const groups = attempt(() => {
    if (system.platform !== "linux")
      return system
        .run("/bin/ps", ["-o", "pgid=", "-o", "tpgid=", "-p", `${pid}`])
        .trim()
        .split(/\s+/);
    // After the command's name in parentheses, the third field is its process group, and the sixth the terminal's.
    const { 2: own, 5: foreground } = system
      .read(`/proc/${pid}/stat`)
      .replace(/^.*\) /s, "")
      .split(" ");
    return [own, foreground];
  });
  const [own, foreground] = (groups ?? []).map(Number);
  return !(foreground > 0) || own === foreground;
}

/** Suspends this process and the rest of its job, as Ctrl-Z does outside raw mode. Windows has no job control. */
export function suspendJob(system: System = thisSystem): void {
  if (system.platform !== "win32") attempt(() => system.kill(0, "SIGTSTP")); // 0 means the own process group
}

/** The longest pause between two attempts to rename, in milliseconds. */
const maxRenamePause = 640;

/** Renames a file over another. Windows refuses that while a reader or a virus scanner has either open, so it is
 *  retried there for about a second. */
export function replaceFile(from: string, to: string, system: System = thisSystem): void {
  for (let pause = 10; ; pause *= 2) {
    try {
      return system.rename(from, to);
    } catch (error) {
      const isBusy = error instanceof Error && "code" in error && /^(EPERM|EACCES|EBUSY)$/.test(String(error.code));
      if (system.platform !== "win32" || !isBusy || pause > maxRenamePause) throw error;
      system.sleep(pause);
    }
  }
}

/** Returns the user's name, or the id if the user has no name, as under `docker run --user 1234`. */
export function userName(system: System = thisSystem): string {
  return attempt(system.userName) ?? String(system.userId() ?? "user");
}

/** Returns the number of threads that can run at once, within the processor quota of a container. */
export function processors(system: System = thisSystem): number {
  return Math.min(system.processors(), ...processorQuotas(system));
}

/** Returns the quotas of this process's control groups, rounded up. */
function processorQuotas(system: System): readonly number[] {
  return controlGroups("cpu", system).flatMap(({ version, read }) => {
    const files = version === 2 ? ["cpu.max"] : ["cpu.cfs_quota_us", "cpu.cfs_period_us"];
    const [quota, period] = files.flatMap((file) => read(file).split(" ")).map(Number);
    return quota > 0 && period > 0 ? [Math.ceil(quota / period)] : [];
  });
}

/** Returns the least memory limit of this process's control groups, in bytes; Infinity if there is none. Node reads
 *  only the process's own group, but Slurm and systemd set the limit on an ancestor. */
export function memoryLimit(system: System = thisSystem): number {
  const limits = controlGroups("memory", system).flatMap(({ version, read }) =>
    (version === 2 ? ["memory.max", "memory.high"] : ["memory.limit_in_bytes"]).map((file) => Number(read(file))),
  );
  return Math.min(...limits.filter((bytes) => bytes > 0));
}

/** Returns how many processes the kernel's OOM killer has ended in this process's control group, or else on the
 *  machine; 0 if the system does not count them. */
export function outOfMemoryKills(system: System = thisSystem): number {
  const ofGroups = controlGroups("memory", system).map(({ version, read }) =>
    read(version === 2 ? "memory.events" : "memory.oom_control"),
  );
  const countIn = (text: string | null): string | undefined => /^oom_kill (\d+)$/m.exec(text ?? "")?.[1];
  const ofInnermost = ofGroups.map(countIn).findLast((count) => count !== undefined);
  return Number(ofInnermost ?? countIn(attempt(() => system.read("/proc/vmstat"))) ?? 0);
}

interface ControlGroup {
  readonly version: 1 | 2;
  /** Returns the text of one of the group's files; empty if it cannot be read. */
  readonly read: (file: string) => string;
}

/** Returns this process's control groups for a controller, and their ancestors, whose limits bind it too. */
function controlGroups(controller: "cpu" | "memory", system: System): readonly ControlGroup[] {
  if (system.platform !== "linux") return [];
  const read = (path: string): string => attempt(() => system.read(path))?.trim() ?? "";
  // Each line is `id:controllers:path`. Version 2 lists no controllers.
  return [...read("/proc/self/cgroup").matchAll(/^\d+:([^:\n]*):(\/.*)$/gm)].flatMap(([, controllers, group]) => {
    const version = controllers === "" ? 2 : 1;
    if (version === 1 && !controllers.split(",").includes(controller)) return [];
    const root = posix.join("/sys/fs/cgroup", version === 2 ? "" : controller);
    const parts = group.split("/").filter((part) => part !== "");
    return Array.from({ length: parts.length + 1 }, (_, depth) => ({
      version,
      read: (file) => read(posix.join(root, ...parts.slice(0, depth), file)),
    }));
  });
}
