// Runs the built command under the Node that runs this script: the supervisor, worker threads, both solvers and the files.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("..", import.meta.url));
const out = mkdtempSync(join(tmpdir(), "talus-smoke-"));
const spec = "specs/classics/Peterson.tla";
const buggy = [spec, "--config", "specs/classics/Peterson_Buggy.cfg"];
const runs = [
  ["violated", "check", ...buggy, "--engine", "bounded", "--solver", "z3", "--out", out],
  ["holds", "explore", spec, "--workers", "2", "--checkpoint", join(out, "checkpoint")],
  ["proved", "prove", spec],
];

for (const [verdict, ...args] of runs) {
  const words = ["bin/talus.js", ...args, "--json", "--quiet"];
  const { stdout, stderr } = spawnSync(process.execPath, words, { cwd: root, encoding: "utf8", timeout: 300_000 });
  const isRight = stdout.startsWith("{") && JSON.parse(stdout).verdict === verdict && !/\(node:\d+\)/.test(stderr);
  process.stdout.write(`Node ${process.version}, talus ${args[0]}: ${isRight ? "ok" : `FAILED\n${stdout}${stderr}`}\n`);
  if (!isRight) process.exitCode = 1;
}
rmSync(out, { recursive: true, force: true });
