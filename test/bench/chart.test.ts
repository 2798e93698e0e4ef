import { chmodSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Run } from "../../bench/case.ts";
import { geometricMean } from "../../bench/geometric-mean.ts";
import { apalacheLines } from "../../bench/performance/speed/apalache-lines.ts";
import { figureOf, readFigures } from "../../bench/performance/speed/chart-figures.ts";
import { chartFile, drawChart } from "../../bench/performance/speed/draw-chart.ts";
import { main } from "../../bench/performance/speed/main.ts";
import { temporaryFolder } from "../temporary-folder.ts";

vi.mock("node:os", async (original) => ({ ...(await original()), availableParallelism: vi.fn() }));

const root = fileURLToPath(new URL("../..", import.meta.url));

test("the README's chart shows the measured figures", async () => {
  await expect(drawChart((peer) => readFigures(root, peer))).toMatchFileSnapshot(join(root, chartFile));
});

test.each(["TLC", "Apalache"] as const)("the README and the manual state the chart's ratio to %s", (peer) => {
  const ratios = readFigures(root, peer).flatMap((one) =>
    one.checkSeconds === null ? [] : one.peerSeconds / one.checkSeconds,
  );
  const ratio = `${geometricMean(ratios).toFixed(1)} times as fast`;
  expect(readFileSync(join(root, "README.md"), "utf8")).toContain(`${ratio} as ${peer} on ${ratios.length} `);
  expect(readFileSync(join(root, "docs/benchmarks.md"), "utf8")).toMatch(new RegExp(`Plain \`check\`.* ${ratio}`));
});

test("the bars are geometric means on one scale, and a model without an answer is named", () => {
  const figures = (...rows: [number, number | null][]) =>
    rows.map(([peerSeconds, checkSeconds]) => ({ model: "m", peerSeconds, checkSeconds }));
  const chart = drawChart((peer) => (peer === "TLC" ? figures([20, 25], [80, 4], [500, null]) : figures([5, 2])));
  expect(chart.match(/[\d.]+(?= s<)/g)).toEqual(["10.0", "40.0", "2.0", "5.0"]);
  expect(chart.match(/(?<=<rect x.*width=")\d+/g)).toEqual(["120", "480", "24", "60"]);
  expect(chart).toContain("3 models of the TLA+ Examples: Talus is faster on 1 (1 left out: no matching verdict)");
});

const runOf = (fields: Partial<Run>) => ({ stdout: "", ...fields }) as Run;
const deadlock = { exit: 12, stdout: "The outcome is: Deadlock" };

test.each([
  ["TLC", { exit: 0 }, 0, true, 2],
  ["TLC", { exit: 0 }, 0, false, null],
  ["TLC", { exit: 12 }, 12, false, 2],
  ["Apalache", { exit: 0 }, 0, false, 2],
  ["Apalache", { exit: 12 }, 0, false, null],
  ["Apalache", { exit: 0 }, null, false, null],
  ["Apalache", deadlock, 11, false, 2],
  ["Apalache", deadlock, 12, false, null],
] as const)(
  "beside %s's %j, check's exit code %s with complete = %s counts as %s",
  (peer, theirs, exit, complete, seconds) => {
    const figure = figureOf(
      "m",
      peer,
      runOf({ ...theirs, seconds: 9 }),
      runOf({ exit, seconds: 2, report: { complete } }),
    );
    expect(figure).toEqual({ model: "m", peerSeconds: 9, checkSeconds: seconds });
  },
);

test("check looks for a deadlock where Apalache has found one", () => {
  const [{ checkArgs }] = apalacheLines("users", root);
  expect([deadlock, {}].map((run) => checkArgs?.(runOf(run)).includes("--no-deadlock"))).toEqual([false, true]);
});

test.each([
  ["redraws the chart", 2, ["1 o/r"], 0, true],
  ["keeps the chart on 16 cores", 16, ["1 o/r"], 0, false],
  ["keeps a chart that has more models", 2, ["1 o/r", "other"], 0, false],
  ["fails if check has another verdict", 2, ["1 o/r"], 12, false],
])("--chart %s", async (_, cores, models, exit, isRedrawn) => {
  const old = `model\tpeer\tcheck\n${models.map((model) => `${model}\t200\t1\n`).join("")}`;
  const line = (cpu: number) => `users\to/r@1\t.\tcheck --features=no-rows --inv=Inv A.tla\t-\t0\t${cpu}\n`;
  const copy = temporaryFolder({
    "bench/performance/speed/apalache-lines.tsv": `suite\trepository\tfolder\targuments\tadaptation\texit\tcpu\n${line(1)}${line(99)}`,
    "bench/performance/speed/figures/tlc.tsv": old,
    "bench/performance/speed/figures/apalache.tsv": old,
    "bin/talus.js": `require("node:fs").appendFileSync("calls", process.argv.slice(2).join(" ") + "\\n");
      process.exitCode = process.argv[2] === "check" ? ${exit} : 0;`,
    [chartFile]: "",
    "o+r/calls": "",
    peer: "#!/bin/sh\n",
  });
  chmodSync(join(copy, "peer"), 0o755);
  vi.mocked(availableParallelism).mockReturnValue(cores);
  const log = vi.spyOn(console, "log").mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const args = ["users", "--checkouts", copy, "--apalache", join(copy, "peer"), "--peer-below", "40", "--chart"];
  expect(await main(args, copy)).toBe(exit === 0 ? 0 : 1);
  const read = (path: string) => readFileSync(join(copy, path), "utf8");
  expect(read("o+r/calls").match(/^check.*/gm)).toEqual(["check --inv=Inv A.tla --length=10 --no-deadlock --json"]);
  expect(read("bench/performance/speed/figures/apalache.tsv") !== old).toBe(isRedrawn);
  expect(read(chartFile).includes("on two cores")).toBe(isRedrawn);
});
