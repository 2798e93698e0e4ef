import { type BenchCase, talus, withinSeconds } from "../case.ts";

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

/** A quantified `~>` over a set of messages, and an induction from `Gen` beside one from the same states written out. */
export const symbolicCases: readonly BenchCase[] = [
  lassos(6),
  lassos(10),
  induction("Listed", 2.5),
  induction("Generated", 5),
];
