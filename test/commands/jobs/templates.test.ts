// Each cluster template of the guide must answer every job of a check, when it is run as its scheduler would run it.
import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterAll, expect, inject, test } from "vitest";
import { installed } from "../../installed.ts";
import { tuning } from "../../../src/runtime/tuning.ts";

const page = readFileSync("docs/guide/cluster.md", "utf8");
/** The code blocks of the page, by the file name after their language. */
const files = new Map(
  [...page.matchAll(/^```\w+(?: (\S+))?\n([^]*?)^```$/gm)].map(([, name = "Ticket.tla", text]) => [name, text]),
);

// Set up a folder with the guide's spec, and with a `talus` command in its `bin`.
const folder = mkdtempSync(join(tmpdir(), "talus-jobs-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
mkdirSync(join(folder, "bin"));
writeFileSync(join(folder, "Ticket.tla"), /^```tla\n([^]*?)^```$/m.exec(page)?.[1] ?? "");
writeFileSync(join(folder, "Ticket.cfg"), files.get("Ticket.cfg") ?? "");
const start = join(inject("dist"), "start.mjs");
writeFileSync(join(folder, "bin", "talus"), `#!/bin/sh\nexec "${process.execPath}" "${start}" "$@"\n`);
chmodSync(join(folder, "bin", "talus"), 0o755);

/** Runs a shell script in the folder, expects it to succeed, and returns its output. */
function run(script: string, environment: Readonly<Record<string, string>> = {}): string {
  const path = `${join(folder, "bin")}${delimiter}${process.env["PATH"]}`;
  const done = spawnSync("bash", ["-ec", script], {
    cwd: folder,
    env: { ...process.env, ...environment, PATH: path },
    encoding: "utf8",
  });
  expect(done.status, done.stderr + done.stdout).toBe(0);
  return done.stdout;
}

/** Splits a small check into the folder `jobs`, and returns the numbers of the jobs, from 1. */
function split(): readonly number[] {
  rmSync(join(folder, "jobs"), { recursive: true, force: true });
  run("talus split Ticket.tla jobs --engine bounded,explore --parts 2");
  const jobs = readdirSync(join(folder, "jobs")).filter((name) => name.startsWith("job-"));
  expect(jobs.length).toBeGreaterThan(2);
  return jobs.map((_, i) => i + 1);
}

const proved = /^No error in any reachable state(?: \(.*\))?\./;
const hasParallel = installed(
  spawnSync("parallel", ["--version"]).status === 0,
  "parallel (Debian: apt-get install parallel)",
);

test("Slurm", () => {
  for (const job of split()) run(files.get("jobs.slurm") ?? "", { SLURM_ARRAY_TASK_ID: `${job}` });
  expect(run("talus merge jobs")).toMatch(proved);
});

test("Kubernetes", () => {
  const [, command = ""] = /"-c", "([^"]+)"/.exec(files.get("jobs.yaml") ?? "") ?? [];
  for (const job of split()) run(command, { JOB_COMPLETION_INDEX: `${job - 1}` });
  expect(run("talus merge jobs")).toMatch(proved);
});

test("GitHub Actions", () => {
  const workflow = files.get("talus.yml") ?? "";
  const [, listing = ""] = /^ +(echo "jobs=.*)$/m.exec(workflow) ?? [];
  const [, answering = ""] = /run: (talus run-job .*)$/m.exec(workflow) ?? [];
  split();
  const output = join(folder, "output");
  run(listing, { GITHUB_OUTPUT: output });
  const listed: unknown = JSON.parse(readFileSync(output, "utf8").replace("jobs=", ""));
  expect(listed).toEqual(readdirSync(join(folder, "jobs")).filter((name) => name.startsWith("job-")));
  for (const job of Array.isArray(listed) ? listed : []) run(answering.replace(/\$\{\{.*\}\}/, String(job)));
  expect(run("talus merge jobs")).toMatch(proved);
});

test.skipIf(!hasParallel)("GNU parallel", () => {
  run((files.get("parallel.sh") ?? "").replace("split Ticket.tla jobs", "$& --engine bounded,explore --parts 2"));
  expect(run("talus merge jobs")).toMatch(proved);
});

test("the templates request more time and memory than their jobs may use", () => {
  // Returns the groups of the pattern's first match on the page, as numbers.
  const numbers = (pattern: RegExp): readonly number[] => (pattern.exec(page) ?? []).slice(1).map(Number);
  const [seconds, megabytes] = numbers(/--timeout (\d+) --memory (\d+)/);
  const [hours, minutes] = numbers(/--time=(\d+):(\d+)/);
  for (const time of [hours * 3600 + minutes * 60, numbers(/activeDeadlineSeconds: (\d+)/)[0]])
    expect(time).toBeGreaterThan(seconds + 60);
  for (const pattern of [/--mem=(\d+)G/, /requests: .*memory: (\d+)Gi/])
    expect(numbers(pattern)[0] * 1024).toBeGreaterThan(megabytes + tuning.memory.overhead + tuning.memory.z3);
});

/** Runs the steps of action.yml that choose a Node, as a runner with a Node of this version would. Returns the version
 *  that Talus gets, and the version and the PATH of the caller's later steps. */
function nodesOfAction(version: number | null) {
  const nodeFolder = (major: number): string => {
    const bin = join(folder, `node ${major}`);
    mkdirSync(bin, { recursive: true });
    const pretend = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${major}'})`;
    writeFileSync(join(bin, "node"), `#!/bin/sh\nexec "${process.execPath}" --import "${pretend}" "$@"\n`);
    chmodSync(join(bin, "node"), 0o755);
    return bin;
  };
  const tools = join(folder, "tools");
  if (mkdirSync(tools, { recursive: true })) run(`ln -s "$(command -v bash)" "$(command -v dirname)" "${tools}"`);
  const paths = [tools, ...(version === null ? [] : [nodeFolder(version)])];
  const before = paths.join(delimiter);
  const outputs: Record<string, string> = {};
  const files = { GITHUB_OUTPUT: join(folder, "action-output"), GITHUB_PATH: join(folder, "action-path") };
  const linesOf = (file: string) => readFileSync(file, "utf8").split("\n").filter(Boolean);
  const action = readFileSync("action.yml", "utf8");
  for (const step of action
    .slice(0, action.indexOf("- name: Name the cache"))
    .split(/^ {4}- /m)
    .slice(1)) {
    const [, key, operator, value] = /if: (\S+) (..) '(\w+)'/.exec(step) ?? [];
    if (key !== undefined && (outputs[key] === value) !== (operator === "==")) continue;
    if (step.startsWith("uses: actions/setup-node@")) {
      paths.unshift(nodeFolder(Number(/node-version: (\d+)/.exec(step)?.[1])));
      continue;
    }
    for (const file of Object.values(files)) writeFileSync(file, "");
    const given = [...step.matchAll(/(\w+): \$\{\{ (\S+) \}\}/g)].map(([, name, from]) => [name, outputs[from]]);
    const env = { ...files, ...Object.fromEntries(given), PATH: paths.join(delimiter) };
    const script = step.split("run: |\n")[1].replace(/^ *#.*/gm, "");
    const [shell, ...flags] = step.includes("shell: node") ? ["node", "-e"] : ["bash", "--norc", "-ec"];
    expect(spawnSync(shell, [...flags, script], { env, encoding: "utf8" })).toMatchObject({ status: 0, stderr: "" });
    for (const [name, text] of linesOf(files.GITHUB_OUTPUT).map((line) => line.split(/=(.*)/)))
      outputs[`steps.${/id: (\w+)/.exec(step)?.[1]}.outputs.${name}`] = text;
    paths.unshift(...linesOf(files.GITHUB_PATH));
  }
  const after = paths.join(delimiter);
  const versionOn = (PATH: string) =>
    Number(spawnSync("node", ["-p", "process.versions.node"], { env: { PATH } }).stdout);
  const prefix = outputs[/TALUS_NODE: \$\{\{ (\S+)/.exec(action)?.[1] ?? ""] ?? "";
  return { talus: versionOn(prefix + after), caller: versionOn(after), keepsOrder: after.startsWith(before) };
}

test.each([
  [27, { talus: 27, caller: 27, keepsOrder: true }],
  [26.7, { talus: 26, caller: 26.7, keepsOrder: true }],
  [20, { talus: 26, caller: 20, keepsOrder: true }],
  [null, { talus: 26 }],
])("on a runner with Node %s, the action gets a current Node and leaves the caller's", (version, expected) => {
  expect(nodesOfAction(version)).toMatchObject(expected);
});

test("two jobs of a workflow save different caches, and each restores its own", () => {
  const action = readFileSync("action.yml", "utf8");
  expect(action.match(/key: .*/g)).toEqual(Array(2).fill(expect.stringContaining("steps.cache.outputs.key")));
  const outputsOf = (env: Readonly<Record<string, string>>): Record<string, string> => {
    const output = join(folder, "cache-output");
    writeFileSync(output, "");
    const first = { GITHUB_JOB: "check", GITHUB_RUN_ID: "1", TALUS_PATHS: "a, b", GITHUB_OUTPUT: output };
    run(/id: cache.*?run: \|\n(.*?)\n +- /s.exec(action)?.[1] ?? "false", { ...first, ...env });
    const lines = readFileSync(output, "utf8").trim().split("\n");
    return Object.fromEntries(lines.map((line) => line.split("=")));
  };
  const { key, prefix } = outputsOf({});
  expect(key).toMatch(new RegExp(`^${prefix}[\\w-]+$`));
  expect(outputsOf({}).key).not.toBe(key); // as in a matrix
  expect(outputsOf({ GITHUB_RUN_ID: "2" }).prefix).toBe(prefix);
  for (const name of ["GITHUB_JOB", "TALUS_PATHS", "TALUS_OPTIONS"])
    expect(outputsOf({ [name]: "other" }).prefix).not.toBe(prefix);
});
