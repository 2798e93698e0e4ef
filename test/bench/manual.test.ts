import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import { main } from "../../bench/manual/main.ts";
import { type Part, partsOf } from "../../bench/manual/parts.ts";
import { planParts } from "../../bench/manual/plan-parts.ts";
import { temporaryFolder } from "../temporary-folder.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), "utf8");

const parts: readonly Part[] = [
  { name: "a", minutes: 5, line: "a $TLC", folders: [] },
  { name: "b", minutes: 2, line: "b", folders: [], apalache: { line: "$APALACHE", minutes: 2 } },
];

test.each([
  [{ minutes: 9, tlc: "t", apalache: "p" }, ["a $TLC", "b $APALACHE"], []],
  [{ minutes: 8, tlc: "t", apalache: "p" }, ["a $TLC"], ["b: its 4 min do not fit --minutes"]],
  [{ minutes: 2 }, ["b"], ["a: needs --tlc", "b, Apalache's times: needs --apalache"]],
])("the plan for %j", (resources, lines, skipped) => {
  const plan = planParts(parts, { ...resources, checkouts: [] });
  expect([plan.runs.map(({ line }) => line), plan.skipped]).toEqual([lines, skipped]);
});

test("another build joins the parts that can alternate with it", () => {
  const some = ["speed tlc", "jobs gain"].map((line) => ({ ...parts[0], line }));
  const { runs } = planParts(some, { checkouts: [], minutes: 60, build: "old" });
  expect(runs.map(({ line }) => line)).toEqual(["speed tlc --build $BUILD", "jobs gain"]);
});

test("an incomplete checkout does not hide a complete one", () => {
  const checkouts = [temporaryFolder({ "r/x/A": "" }), temporaryFolder({ "r/x/A": "", "r/y/A": "" })];
  const { runs } = planParts([{ ...parts[1], folders: ["r/x", "r/y"] }], { checkouts, minutes: 2 });
  expect(runs[0].checkouts.get("r")).toBe(join(checkouts[1], "r"));
});

test("the parts run the benchmarks whose commands the page shows", () => {
  const shown = read("docs/benchmarks.md").match(/(?<=^ {4}npm run bench -- )\S+/gm) ?? [];
  expect(new Set([...shown, "conformance"])).toEqual(
    new Set(["manual", ...partsOf(root).map(({ line }) => line.split(" ")[0])]),
  );
});

test("a run continues after a failure, lists its omissions, and keeps the checkouts", async () => {
  const tables = [
    "bugs/deep/models",
    "performance/compiled/models",
    "performance/speed/apalache-lines",
    "proofs/consensus/held-out",
    "compatibility/conformance/models",
  ].map((name) => `bench/${name}.tsv`);
  const copy = temporaryFolder({
    ...Object.fromEntries(tables.map((path) => [path, read(path)])),
    "bench/run.js": `const [benchmark] = process.argv.slice(2);
      const checkouts = process.argv[process.argv.indexOf("--checkouts") + 1];
      console.log(require("node:fs").readFileSync(checkouts + "/tlaplus+Examples/" + benchmark, "utf8"));`,
    "will62794+scimitar/other": "",
    "tlaplus+Examples/consensus": "all decided",
  });
  const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  expect(await main(["--checkouts", copy, "--only", "paxos|jobs|unseen"], copy)).toBe(1);
  expect(log.mock.calls.join("\n")).toMatch(/all decided.*Skipped\s+- unseen: needs Cohexa.*Failed\s+- jobs$/s);
  expect(existsSync(join(copy, "tlaplus+Examples/consensus"))).toBe(true);
});
