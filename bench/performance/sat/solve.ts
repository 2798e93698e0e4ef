// The process that `compare.ts` measures: `solve.js FILE [--times N]` solves one DIMACS file. With `--times` it solves
// it N times and reports the last run, in which the JIT is warm. Exit code: 10 for sat, 20 for unsat.
import { readFileSync } from "node:fs";
import { readDimacs, Sat, type Cnf, type Options, type SatAnswer } from "../../../src/solver/sat/index.ts";

/** Adds the formula to a new solver. */
function load(cnf: Cnf, options: Options): Sat {
  const sat = new Sat(options);
  for (let i = 0; i < cnf.variables; i++) sat.newVariable();
  let start = 0;
  cnf.literals.forEach((literal, i) => {
    if (literal !== 0) return;
    sat.addClause(cnf.literals.subarray(start, i));
    start = i + 1;
  });
  return sat;
}

/** Solves the formula with a new solver; the report is what is printed. `processorSeconds` is of all that happens after
 *  the file was read, `searchProcessorSeconds` of the search alone; both count the compiler's and the collector's
 *  threads. */
function solve(cnf: Cnf, options: Options): { readonly answer: SatAnswer } & Record<string, unknown> {
  const processor = process.cpuUsage();
  const begin = performance.now();
  const sat = load(cnf, options);
  const loadedProcessor = process.cpuUsage();
  const loaded = performance.now();
  const answer = sat.solve();
  const seconds = (performance.now() - loaded) / 1000;
  const searchProcessorSeconds = total(process.cpuUsage(loadedProcessor));
  const processorSeconds = total(process.cpuUsage(processor));
  const statistics = sat.statistics;
  return {
    answer,
    processorSeconds,
    searchProcessorSeconds,
    seconds: Number(seconds.toFixed(3)),
    load: Number(((loaded - begin) / 1000).toFixed(3)),
    conflictsPerSecond: Math.round(statistics.conflicts / seconds),
    propagationsPerSecond: Math.round(statistics.propagations / seconds),
    ...statistics,
  };
}

function total(usage: NodeJS.CpuUsage): number {
  return (usage.user + usage.system) / 1e6;
}

const [file = "", flag, value = ""] = process.argv.slice(2);
const options: Record<string, unknown> = JSON.parse(process.env["SAT_OPTIONS"] ?? "{}");
const cnf = readDimacs(readFileSync(file, "utf8"));
let report = solve(cnf, options);
for (let time = 1; flag === "--times" && time < Number(value); time++) report = solve(cnf, options);
console.log(JSON.stringify(report));
process.exitCode = report.answer === "sat" ? 10 : report.answer === "unsat" ? 20 : 0;
