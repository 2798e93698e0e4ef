// No command loses a file that the user has written or edited, and none leaves stale tests.
import { appendFileSync, cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

const project = {
  "M.tla": module(
    "M",
    "EXTENDS Naturals, TLC\nCONSTANT N\nVARIABLE x\nInit == x = 0",
    "Up == x = 0 /\\ x' = 1\nDown == x = 0 /\\ N > 1 /\\ x' = 2\nNext == Up \\/ Down",
    'Low == x < N /\\ PrintT("seen")',
  ),
  "M.cfg": "INIT Init NEXT Next INVARIANT Low CONSTANT N = 2 CHECK_DEADLOCK FALSE",
};

async function start(line: string, files: Readonly<Record<string, string>> = {}) {
  const first = await talus.run(line.split(" "), { ...project, ...files });
  const { directory } = first;
  return {
    ...first,
    run: (next: string) => talus.run(next.split(" "), {}, { directory }),
    edit: (name: string) => appendFileSync(join(directory, name), "my notes"),
    read: (name: string) => readFileSync(join(directory, name), "utf8"),
    list: (folder: string) => readdirSync(join(directory, folder)).sort(),
  };
}

test.each([
  ["split M.tla out --engine explore", "job-1.json"],
  ["explore M.tla --workers 1 --out out --explain", "M_Record1.md"],
  ["test --junit out/report.xml", "report.xml"],
  ["tlc -dumpTrace json out/trace.json M", "trace.json"],
  ["tlc -userFile out/print.txt M", "print.txt"],
  ["apalache check --config=M.cfg --length=1 --run-dir=out M.tla", "run.txt"],
])("talus %s keeps a foreign %s, but not its own", async (line, name) => {
  const { run, read, list } = await start(line, { [`out/${name}`]: "mine" });
  await run(line);
  expect(list("out").filter((file) => file.endsWith(".bak"))).toEqual([`${name}.bak`]);
  expect(read(`out/${name}.bak`)).toBe("mine");
});

test("only an edited file of an earlier run is backed up", async () => {
  const { run, edit, read, list } = await start("explore M.tla --workers 1 --out out --explain");
  edit("out/M_Record1.md");
  const { stderr } = await run("explore M.tla --workers 1 --out out --explain --const N=1");
  expect(stderr).toContain("kept the previous out/M_Record1.md as out/M_Record1.md.bak");
  expect(list("out").filter((file) => file.endsWith(".bak"))).toEqual(["M_Record1.md.bak"]);
  expect(read("out/M_Record1.md.bak")).toMatch(/my notes$/);
});

test("a new split keeps an edited job that it no longer needs", async () => {
  const { run, edit, list } = await start("split M.tla out --engine explore --parts 1 --sweep N=1..3");
  edit("out/job-3.json");
  await run("split M.tla out --engine explore --parts 1");
  expect(list("out").filter((file) => file.startsWith("job-"))).toEqual(["job-1.json", "job-3.json.bak"]);
});

test("gen-tests replaces an earlier suite, also in a copy of its folder", async () => {
  const { run, edit, list, directory } = await start("gen-tests M.tla --out made", { "made/N_Test2.ndjson": "{}" });
  cpSync(join(directory, "made"), join(directory, "copy"), { recursive: true });
  edit("copy/M_Test2.ndjson");
  expect((await run("gen-tests M.tla --out copy --const N=1")).code).toBe(0);
  expect(list("copy")).toEqual([
    ".M_Tests",
    "M_Test1.itf.json",
    "M_Test1.ndjson",
    "M_Test2.ndjson.bak",
    "N_Test2.ndjson",
  ]);
  await run("gen-tests M.tla --out made --const N=Gone+1");
  expect(list("made")).toContain("M_Test2.ndjson");
});
