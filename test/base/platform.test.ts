// The differences between operating systems, tested on simulated ones.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import {
  findProgram,
  killTree,
  memoryLimit,
  outOfMemoryKills,
  processors,
  replaceFile,
  startTimeOf,
  type System,
  thisSystem,
  treeOptions,
  userName,
} from "../../src/base/platform.node.ts";
import { sourceFiles } from "../tidy/sources.ts";

const fail = (code: string): never => {
  throw Object.assign(new Error(code), { code });
};

/** A system on which every call fails, except those given. */
function simulated(platform: NodeJS.Platform, calls: Partial<System> = {}): System {
  const failing = (): never => fail("ENOENT");
  const defaults = {
    isExecutable: failing,
    read: failing,
    run: failing,
    kill: failing,
    rename: failing,
    sleep: failing,
    userName: failing,
    userId: failing,
    processors: failing,
  };
  return { platform, environment: {}, ...defaults, ...calls };
}

test.each<[platform: NodeJS.Platform, environment: Record<string, string>, executable: string, isFound: boolean]>([
  ["win32", { Path: 'C:\\a;"C:\\Program Files\\z3"' }, "C:\\Program Files\\z3\\z3.exe", true],
  ["win32", { Path: "C:\\a" }, "C:\\a\\z3", false],
  ["win32", { Path: "C:\\a;;" }, "z3.exe", false],
  ["darwin", { PATH: "/a:/opt/bin" }, "/opt/bin/z3", true],
])("on %s with %j, is %s the solver? %s", (platform, environment, file, isFound) => {
  const system = simulated(platform, { environment, isExecutable: (path) => path === file });
  expect(findProgram("z3", system)).toBe(isFound ? file : null);
});

describe("process trees", () => {
  test("Windows uses taskkill, and kills at least the child without it", () => {
    const calls: unknown[] = [];
    const environment = { SystemRoot: "D:\\Win" };
    killTree(7, simulated("win32", { environment, run: (program, args) => `${calls.push([program, ...args])}` }));
    killTree(8, simulated("win32", { kill: (pid) => calls.push(pid) }));
    expect(calls).toEqual([["D:\\Win\\System32\\taskkill.exe", "/pid", "7", "/t", "/f"], 8]);
    expect(treeOptions(simulated("win32"))).toEqual({ detached: false, windowsHide: true });
  });

  test("a grandchild ends with its parent", async () => {
    const grandchild = JSON.stringify("console.log('up'); setInterval(() => {}, 1000)");
    const script = `require("child_process").spawn(process.execPath, ["-e", ${grandchild}], { stdio: "inherit" })`;
    const child = spawn(process.execPath, ["-e", script], treeOptions());
    await once(child.stdout, "data");
    const pid = child.pid ?? fail("no child");
    expect(startTimeOf(pid)).toMatch(/\d/);
    killTree(pid);
    await once(child, "close"); // only when the grandchild has released the pipe
    expect(startTimeOf(pid)).toBeNull();
  });

  test("no child opens a console window", () => {
    const starting = sourceFiles(["src", "encodings", "editors/vscode/src"], [".ts"]).filter(({ text }) =>
      /^(?!import type ).*(?:child_process|"cross-spawn")/m.test(text),
    );
    expect(starting).not.toEqual([]);
    expect(starting.filter(({ text }) => !/windowsHide|treeOptions\(/.test(text)).map(({ path }) => path)).toEqual([]);
  });
});

test.each<[platform: NodeJS.Platform, error: string, failures: number, tries: number, throws: boolean]>([
  ["win32", "EPERM", 3, 4, false],
  ["win32", "EBUSY", Infinity, 8, true],
  ["win32", "ENOENT", 1, 1, true],
  ["linux", "EPERM", 1, 1, true],
])("on %s, a rename that meets %s %d times is tried %d times", (platform, code, failures, tries, throws) => {
  let count = 0;
  const system = simulated(platform, { rename: () => ++count <= failures && fail(code), sleep: () => {} });
  const rename = (): void => replaceFile("a", "b", system);
  if (throws) expect(rename).toThrow(code);
  else expect(rename).not.toThrow(code);
  expect(count).toBe(tries);
});

test.each<[platform: NodeJS.Platform, status: string, startTime: string | null]>([
  ["win32", "134118\r\n", "134118"],
  ["darwin", "Ss   Mon Jan  5 10:00:00 2026\n", "Mon Jan  5 10:00:00 2026"],
  ["darwin", "Z    Mon Jan  5 10:00:00 2026\n", null],
  ["linux", `7 (a) b) S ${"0 ".repeat(18)}4711 0`, "4711"],
])("on %s, the status %j has the start time %j", (platform, status, time) => {
  // a process exists if `kill` with signal 0 does not throw
  const answers = { run: () => status, read: () => status };
  expect(startTimeOf(7, simulated(platform, { ...answers, kill: () => {} }))).toBe(time);
  expect(startTimeOf(7, simulated(platform, answers))).toBeNull();
});

test("a user without a name is known by the id", () => {
  expect(userName(simulated("linux", { userId: () => 1234 }))).toBe("1234");
  expect(userName({ ...thisSystem, userName: () => "ada" })).toBe("ada");
});

// A CPU limit is a quota and a period in microseconds. Their ratio is rounded up, and the tightest ancestor counts.
test.each<[cgroup: string, files: Record<string, string>, processors: number]>([
  ["0::/", { "cpu.max": "150000 100000\n" }, 2],
  ["0::/", { "cpu.max": "20000 100000\n" }, 1],
  ["0::/", { "cpu.max": "max 100000\n" }, 64],
  ["0::/pod/job", { "pod/job/cpu.max": "800000 100000", "pod/cpu.max": "400000 100000" }, 4],
  ["4:cpu,cpuacct:/docker/a\n3:cpuset:/", { "cpu/cpu.cfs_quota_us": "300000", "cpu/cpu.cfs_period_us": "100000" }, 3],
  ["1:cpu:/", { "cpu/cpu.cfs_quota_us": "-1", "cpu/cpu.cfs_period_us": "100000" }, 64],
])("the control group %j with %j has %d of 64 processors", (group, files, count) => {
  const read = (path: string): string =>
    path === "/proc/self/cgroup" ? group : (files[path.replace("/sys/fs/cgroup/", "")] ?? fail("ENOENT"));
  expect(processors(simulated("linux", { read, processors: () => 64 }))).toBe(count);
});

// A memory limit binds all groups below it. Slurm sets it on the job, above the task.
test.each<[cgroup: string, files: Record<string, string>, bytes: number]>([
  ["0::/batch/job/task", { "batch/job/memory.max": "8000\n", "batch/job/task/memory.max": "max\n" }, 8000],
  ["0::/batch/job", { "batch/memory.max": "8000", "batch/job/memory.max": "9000" }, 8000],
  ["0::/batch/job", { "batch/memory.max": "8000", "batch/job/memory.max": "7000" }, 7000],
  ["0::/user.slice/a:b.scope", { "user.slice/memory.max": "max", "user.slice/memory.high": "6000" }, 6000],
  ["0::/batch/job", { "batch/other/memory.max": "8000", "batch/job/memory.max": "max" }, Infinity],
  ["5:memory:/slurm/job/task\n0::/", { "memory/slurm/job/memory.limit_in_bytes": "8000\n" }, 8000],
  ["5:memory:/docker/a", { "memory/memory.limit_in_bytes": "8000" }, 8000],
  ["5:cpu:/job", { "memory/job/memory.limit_in_bytes": "8000" }, Infinity],
])("the control group %j with %j has %d bytes", (group, files, bytes) => {
  const read = (path: string): string =>
    path === "/proc/self/cgroup" ? group : (files[path.replace("/sys/fs/cgroup/", "")] ?? fail("ENOENT"));
  expect(memoryLimit(simulated("linux", { read }))).toBe(bytes);
  expect(memoryLimit(simulated("darwin", { read }))).toBe(Infinity);
});

test.each<[group: string, files: Record<string, string>, kills: number]>([
  ["0::/a/b", { "a/memory.events": "oom 9\noom_kill 5", "a/b/memory.events": "oom_kill 2\noom_group_kill 7" }, 2],
  ["4:memory:/a", { "memory/a/memory.oom_control": "oom_kill_disable 0\noom_kill 3" }, 3],
  ["0::/", { "/proc/vmstat": "pgfault 8\noom_kill 4\n" }, 4],
  ["0::/", {}, 0],
])("in the control group %j with %j, the kernel has killed %d processes for memory", (group, files, kills) => {
  const read = (path: string): string =>
    path === "/proc/self/cgroup" ? group : (files[path.replace("/sys/fs/cgroup/", "")] ?? fail("ENOENT"));
  expect(outOfMemoryKills(simulated("linux", { read }))).toBe(kills);
});

describe("the checkout", () => {
  const read = (path: string): string => readFileSync(path, "utf8");

  test("has LF line ends on every system", () => expect(read(".gitattributes")).toMatch(/^\* text=auto eol=lf$/m));

  test("has npm scripts that cmd.exe can run", () => {
    const scripts = Object.values<string>(JSON.parse(read("package.json")).scripts);
    expect(scripts.filter((script) => /(^|&& )(\w+=|(rm|cp|mv|sh|bash) )|[$';`]/.test(script))).toEqual([]);
  });

  test("has an action that builds under NODE_ENV=production", () =>
    expect(read("action.yml")).toContain("npm ci --include=dev"));

  test("has an action that saves its cache last, after a failure too, under the key that it restores", () => {
    const steps = read("action.yml").split(/^ {4}- /m);
    const restore = steps.find((step) => step.startsWith("uses: actions/cache/restore@")) ?? "";
    expect(steps.at(-1)).toMatch(/^uses: actions\/cache\/save@v\d+\s+if: always\(\)/);
    expect(steps.at(-1)).toContain(/path: .*\s+key: .*/.exec(restore)?.[0]);
  });

  test("names no action that runs on Node 20", () => {
    // the first major version of each action that runs on a later Node
    const oldest: Record<string, number> = { checkout: 5, "setup-node": 5, cache: 5, upload: 6, download: 7 };
    const workflows = ["platforms", "long-checks"].map((name) => `.github/workflows/${name}.yml`);
    const texts = ["action.yml", ...workflows, "docs/guide/ci.md", "docs/guide/cluster.md"].map(read);
    const uses = [...texts.join("").matchAll(/actions\/([\w-]+?)(?:-artifact|\/restore|\/save)?@v(\d+)/g)];
    expect(uses).not.toEqual([]);
    expect(uses.filter(([, name, version]) => !(Number(version) >= oldest[name])).map(([use]) => use)).toEqual([]);
  });
});
