import { type BenchCase, type Measure, talus, withinMegabytes, withinSeconds } from "../case.ts";
import type { Figures } from "../performance/scaling/figures.ts";

const membership = "specs/cluster-membership/ClusterMembership.tla";

const statesASecond: Measure = {
  what: "distinct states",
  unit: "/s",
  target: 60_000,
  bound: "least",
  of: ({ report }) => (report?.stats === undefined ? null : report.stats.distinct / report.stats.wallSeconds),
};

/** Reads the JSON of the benchmark `scaling`. */
const timesTlc = (what: string, workers: number, clock: "measured" | "processor"): Measure => ({
  what,
  unit: "x",
  target: 1,
  bound: "least",
  of: ({ report }) => {
    const runs: readonly Figures[] = Array.isArray(report?.runs) ? report.runs : [];
    const [ours, tlc] = runs.filter((run) => run.workers === workers).map((run) => run[clock]);
    return ours == null || tlc == null ? null : tlc / ours;
  },
});

/** The explicit-state checker. */
export const exploreCases: readonly BenchCase[] = [
  {
    topic: "explore",
    name: "cluster-membership, buggy",
    command: talus("explore", membership, "--config", "specs/cluster-membership/ClusterMembership_Buggy.cfg", "--json"),
    expected: { exit: 12, verdict: "violated", depth: 7 },
    measures: [withinSeconds(3), withinMegabytes(4096)],
    limitSeconds: 120,
    runs: 3,
  },
  {
    topic: "explore",
    name: "cluster-membership, 14 levels, 2 workers",
    command: talus("explore", membership, "--depth", "14", "--workers", "2", "--json"),
    expected: null,
    measures: [statesASecond, withinMegabytes(512)],
    limitSeconds: 300,
  },
  {
    topic: "explore",
    name: "cluster-membership, 12 levels, against TLC",
    command: ["bench/run.js", "scaling", membership, "--depth", "12", "--workers", "1,2", "--json"],
    needs: ["java"],
    expected: null,
    limitSeconds: 900,
    measures: [
      timesTlc("as fast as TLC, one thread", 1, "measured"),
      timesTlc("as fast as TLC, two threads", 2, "measured"),
      timesTlc("processor time, one thread", 1, "processor"),
      timesTlc("processor time, two threads", 2, "processor"),
    ],
  },
];
