import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryFolder } from "../temporary-folder.ts";

const bench = fileURLToPath(new URL("../../bench", import.meta.url));
const launch = (...args: string[]) =>
  spawnSync(process.execPath, [join(bench, "run.js"), ...args], { encoding: "utf8" });

test("a wrong name lists every benchmark", () => {
  const { status, stderr } = launch("constructor");
  const folders = readdirSync(bench, { recursive: true, encoding: "utf8" })
    .filter((path) => existsSync(join(bench, path, "main.ts")))
    .map((path) => basename(path));
  expect(status).toBe(64);
  expect(stderr.match(/(?<=^ {2})\S+/gm)).toEqual(expect.arrayContaining(["corpus", ...folders]));
});

test("a benchmark gets the arguments after its name", () => {
  expect(launch("disk", "--bogus")).toMatchObject({ status: 64, stderr: expect.stringContaining("'--bogus'") });
});

test("a missing checkout is named", () => {
  const { status, stderr } = launch("deep", "--checkouts", temporaryFolder(), "guided");
  expect({ status, stderr }).toEqual({ status: 64, stderr: expect.stringMatching(/^deep: .* is missing; .*\n$/) });
});
