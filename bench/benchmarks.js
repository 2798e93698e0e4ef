/** The benchmarks by name. `files` are the entry, by default NAME/main.ts, and the programs that it starts. An entry
 *  exports `main(args, root)`, which returns the exit code, or is a script that reads `process.argv`.
 *  `library`: the entry calls the library, whose workers must lie beside it. */
export const benchmarks = {
  targets: { about: "time and memory on the bundled specs (the default)", files: ["main.ts"] },
  industry: { about: "depth of the bounded search on industrial models" },
  speed: { about: "wall time beside an earlier release, Apalache and TLC" },
  deep: { about: "guided search for deep bugs" },
  integers: { about: "bounded search over wide integers, beside Apalache" },
  generate: { about: "accountable safety of Ethereum's 3SF, with Gen" },
  prove: { about: "proofs of the TLA+ Examples" },
  protocols: { about: "proofs of the protocols of Endive or Recomp-Verify" },
  "integer-proofs": { about: "proofs over unbounded integers" },
  load: { about: "the portfolio's answers and times, idle and under load" },
  engines: { about: "plain check beside the best of its engines" },
  workers: { about: "speed-up from threads" },
  jobs: { about: "queue overhead and worker utilization" },
  explore: {
    about: "throughput and memory of one explicit search",
    files: ["explore/measure.ts", "../src/engines/bfs/explore-worker.ts"],
  },
  "explore-tlc": { about: "explicit search against TLC", files: ["explore/against-tlc.js"] },
  disk: { about: "spilling to disk, and resuming after SIGKILL" },
  mutate: { about: "speed of mutation testing, and agreement of the engines", library: true },
  logs: { about: "trace validation against TLC, and its memory" },
  lsp: { about: "latency of the language server", files: ["lsp/main.js"] },
  sat: { about: "the SAT solver against native ones", files: ["sat/compare.ts", "sat/solve.ts"] },
  "sat-queries": { about: "the SAT solver on IC3's queries", files: ["sat/queries.ts"] },
  "sat-solve": { about: "solve one DIMACS file", files: ["sat/solve.ts"] },
  "sat-write": { about: "write the SAT formulas as DIMACS files", files: ["sat/write.ts"] },
  corpus: { about: "verdicts on the TLA+ Examples and the tests of TLC and Apalache" },
  conformance: { about: "explicit search beside TLC on 100 public models" },
  "drop-in": { about: "public TLC and Apalache scripts" },
};
