import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { fileTimes } from "./test/file-times.ts";

/** The files of test/soundness that take less than three processor seconds each. */
const quickSoundness = `
  action-labels axioms conclude configuration constraints drawn-sets element-order exit-request export-obligations
  fairness-errors fingerprints first-order first-order-axioms first-use guess held-counters java-overrides
  lazy-function library-copies merged-results mixed-kinds model-value-order partial-results planted-faults
  print-output recursion-limit several-models skipped-errors threads tlc-registers truncated-choice
  undefined-values worker-order
`.split(/\s+/);

const slowSoundness = readdirSync(new URL("test/soundness", import.meta.url), { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".test.ts") && !quickSoundness.includes(file.replace(".test.ts", "")))
  .map((file) => `test/soundness/${file.replaceAll("\\", "/")}`);

/** Tests that start processes, browsers or servers, or that search for long. */
const integration = [
  "test/{editors,fuzz,commands/runner,specs}/**/*.test.ts",
  "test/proofs/*.test.ts",
  "test/proofs/integers/*.test.ts",
  "test/proofs/ic3/{mutants,prove,unreachable}.test.ts",
  ...slowSoundness,
  "test/apps/{apalache,cli,lsp,mcp,quint,tlc,web}/*.test.ts",
  "test/commands/{jobs,suite}/*.test.ts",
  "test/commands/api/{browser,documented-examples,licenses}.test.ts",
  "test/frontend/{generate,quint}/*.test.ts",
  "test/{analysis,engines,proofs,semantics/replay,commands/portfolio}/**/{command,random,random-liveness,growing-graph,our-specs,claims,mutated-traces}.test.ts",
  "test/released/*.test.ts",
  "test/runtime/{call-state,threads-at-once}.test.ts",
  "test/analysis/{export/other-checkers,mutation/mutate}.test.ts",
  "test/proofs/{induction,liveness-to-safety}/*.test.ts",
  "test/engines/bmc/{cliffs,rich-records,unbounded-data}.test.ts",
  "test/proofs/inference/suggest-lemmas.test.ts",
  "test/core/trace/{pack-trace,itf-readers}.test.ts",
  "test/engines/{diagrams/search-diagrams,simulation/several-errors}.test.ts",
  "test/encodings/first-order/preconditions.test.ts",
  "test/engines/bfs/{checkpoint,compiled/checkpoint,compiled/planted-faults,symmetry,speculation/ordered-commit}.test.ts",
  "test/solver/{solvers,sat/families,term/project}.test.ts",
  "test/{encodings/laws,semantics/problem/constant-values,frontend/model/hints,runtime/counted-engines,runtime/worker-pool}.test.ts",
];

/** Vitest starts the largest files first. These are small but slow, and would run alone at the end. */
const slow =
  /\/(?:outside-witness|guide|bfs\/our-specs|specs\/(?:induct|expect|prove)|integers\/command|own-limits|fuzz\/(?:rows|tuning)|released\/interface)\.test\.ts$/;

class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (slow.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

const root = fileURLToPath(new URL(".", import.meta.url)).replaceAll("\\", "/");
const all = ["test/**/*.test.ts"];

/** The files of each `--mode`; in any other mode, all tests run. */
const modes: Readonly<Record<string, { include: string[]; exclude?: string[] }>> = {
  quick: { include: all, exclude: integration },
  integration: { include: integration },
  growth: { include: ["bench/performance/growth/*.test.ts"] },
};

/** Node loads `src` itself: under vitest's loader every use of an import calls a getter, which slows the engines.
 *  `--mode debug` keeps that loader, for watching files and for exact lines in stack traces. Node's module
 *  namespaces are immutable, so a test can spy on a method but not on an export. */
const nativeSources = {
  server: { deps: { external: [new RegExp(`^${root.replace(/[^\w/]/g, "\\$&")}(?:src|encodings)/`)] } },
  execArgv: [
    "--import",
    new URL("test/native-sources.js", import.meta.url).href,
    // optimizing early costs more than short runs gain
    "--wasm-tiering-budget=50000000",
    // The command gives the engines a stack of 64 MB. Node's default stack may end before `Limits.recursion` does.
    "--stack-size=1500",
  ],
};

export default defineConfig(({ mode }) => ({
  plugins: [
    {
      name: "tla-text",
      load: (id) => (id.endsWith(".tla") ? `export default ${JSON.stringify(readFileSync(id, "utf8"))}` : null),
    },
  ],
  test: {
    ...(modes[mode] ?? { include: all }),
    ...(mode in modes ? { reporters: ["default", fileTimes(`out/test-times-${mode}.tsv`)] } : {}),
    // a test that asks for eight workers gets them on any machine, and no test sees the results of another's `induct`
    env: { TALUS_FAIL_ON_CONTRADICTION: "1", TALUS_MAX_THREADS: "64", TALUS_NO_RESULT_CACHE: "1" },
    globalSetup: "test/build-talus.ts",
    setupFiles: ["test/random-seed.ts", "test/model-order.ts", "test/clean-up.ts", "test/provers-alone.ts"],
    sequence: { sequencer: SlowFirst },
    testTimeout: 600_000, // only ends a test that hangs, also on a busy machine
    hookTimeout: 600_000,
    expect: { requireAssertions: true, poll: { timeout: 60_000 } },
    // Each process loads and optimizes the sources again. A third on two cores pays only where many tests wait for a
    // time limit, a server or a child process.
    maxWorkers: mode === "quick" ? Math.min(3, availableParallelism()) : 3,
    isolate: false, // importing the source again for each file takes longer than most tests
    ...(mode === "debug" ? {} : nativeSources),
    fsModuleCache: true,
  },
}));
