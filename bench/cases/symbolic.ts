import { type BenchCase, type Expectation, talus, withinSeconds } from "../case.ts";

const folder = "bench/cases/symbolic";

const lassos = (steps: number): BenchCase => ({
  topic: "symbolic",
  name: `gossip, lassos of ${steps} steps`,
  command: talus(
    ...["check", `${folder}/Gossip.tla`, "--temporal=Spreads", `--length=${steps}`],
    ...["--no-deadlock", "--engine=bounded", "--workers=1", "--json"],
  ),
  expected: { exit: 0, verdict: "holds" },
  measures: [withinSeconds(15)],
  limitSeconds: 20,
});

const induction = (init: string, seconds: number): BenchCase => ({
  topic: "symbolic",
  name: `copies, induction from ${init}`,
  command: talus(
    ...["apalache", "check", `--init=${init}`, "--inv=Inv", "--length=1"],
    ...["--out-dir={directory}", `${folder}/Listed.tla`],
  ),
  expected: { exit: 0 },
  measures: [withinSeconds(seconds)],
  limitSeconds: 60,
  runs: 3,
});

const nestedChoices: BenchCase = {
  topic: "symbolic",
  name: "flights, induction with three nested choices",
  command: talus(
    ...["apalache", "check", "--init=Ind", "--inv=Ind", "--length=1"],
    ...["--out-dir={directory}", `${folder}/Flights.tla`],
  ),
  expected: { exit: 0 },
  measures: [withinSeconds(3)],
  limitSeconds: 60,
  runs: 3,
};

const invariant = (name: string, spec: string, inv: string, expected: Expectation, seconds: number): BenchCase => ({
  topic: "symbolic",
  name,
  command: talus("check", `${folder}/${spec}.tla`, `--inv=${inv}`, "--engine=bounded", "--workers=1", "--json"),
  expected,
  measures: [withinSeconds(seconds)],
  limitSeconds: 20,
});

/** Small specs, each with one construct that is hard to encode, to solve or to replay. */
export const symbolicCases: readonly BenchCase[] = [
  lassos(6),
  lassos(10),
  induction("Listed", 2.5),
  induction("Generated", 5),
  nestedChoices,
  invariant("shelves, CHOOSE over functions", "Shelves", "Inv", { exit: 12, verdict: "violated", depth: 4 }, 3),
  invariant("tank, ENABLED over a wide interval", "Tank", "HasRoom", { exit: 12, verdict: "violated", depth: 2 }, 5),
  invariant("stripes, a hash tree for 10 steps", "Stripes", "Fresh", { exit: 0, verdict: "holds", depth: 10 }, 10),
];
