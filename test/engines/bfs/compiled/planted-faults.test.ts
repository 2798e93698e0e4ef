// Each row plants one fault in the kernel or the compiler. The cross-check must notice it, and the interpreter must then
// give the right answer.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix } from "node:path";
import { build, type Plugin } from "esbuild";
import { expect, onTestFinished, test, vi } from "vitest";
import { compileKernel, kernelSources } from "../../../../build-kernel.js";
import { temporaryFolder } from "../../../temporary-folder.ts";
import { root } from "../../../tidy/sources.ts";
import { model as modelOf, models, temporalModels } from "./models.ts";

const folder = "src/engines/bfs/compiled";

const entry = `
  import { explore } from "./src/engines/bfs/explore.ts";
  import { tuningTable } from "./src/runtime/tuning.ts";
  import { silentReporter } from "./src/semantics/verdict/report.ts";
  import { plainOptions } from "./test/engines/bfs/plain-options.ts";
  import { problemOf } from "./test/fuzz/problem-of.ts";
  const thorough = "compiled.crossCheck.oneIn=1,compiled.trapDelay=0,compiled.walks.min=0.01,compiled.wideInit.firstDelay=0";
  tuningTable().override(thorough);
  // a helper that claims no task makes the coordinator run the phases
  const idle = () => ({ port: { on() {}, postMessage() {} }, failure: new Promise(() => {}), end: async () => {} });
  export const search = ({ spec, config }, compile, workers = 1, more = "") => {
    if (workers > 1) tuningTable().override(thorough + ",compiled.rounds.minOwners=2,compiled.batchStates=2,compiled.rounds.shardSlots=16" + more);
    const options = { ...plainOptions, compile, workers, startKernelThread: idle };
    return explore(problemOf(spec, config), options, silentReporter);
  };`;

const lateViolation = modelOf(
  "Next == Usual\nI == x + y < 5",
  "INVARIANT I",
  String.raw`x \in 0..3 /\ y \in 0..2 /\ s = {}`,
);

/** Returns the explicit search of a copy of Talus in which one text of a file is replaced. */
async function searchWithFault(file: string, right: string, wrong: string) {
  const path = posix.join(folder, file);
  const source = readFileSync(join(root, path), "utf8");
  expect(source).toContain(right);
  const faulty = source.replace(right, wrong);
  const kernel = async (): Promise<string> => {
    const code = await compileKernel({ ...kernelSources(), [path]: faulty }, { optimizes: false });
    return `export const kernelBase64 = "${Buffer.from(code).toString("base64")}";`;
  };
  const [replaced, contents] = file.startsWith("kernel/")
    ? ["generated/kernel-code.ts", await kernel()]
    : [path, faulty];
  const plant: Plugin = {
    name: "plant",
    setup: ({ onLoad }) =>
      onLoad({ filter: new RegExp(`${replaced.replaceAll("/", ".")}$`) }, () => ({ contents, loader: "ts" })),
  };
  const outfile = join(temporaryFolder({}), "faulty.cjs");
  await build({
    stdin: { contents: entry, resolveDir: root },
    outfile,
    bundle: true,
    platform: "node",
    external: ["z3-solver"],
    loader: { ".tla": "text" },
    define: { "import.meta.url": '"file:///"', TALUS_BUILD: '"faulty"' },
    plugins: [plant],
    logLevel: "error",
  });
  return createRequire(import.meta.url)(outfile).search;
}

test.each([
  ["kernel/run.ts", "const rightSign = signOf(word(at, 2));", "const rightSign = signOf(0);", "a constraint"],
  ["kernel/steps.ts", "weight *= 2", "weight += 2", "a product of ways"],
  ["kernel/candidates.ts", "if (step.isExcluded) exclude(", "if (false) exclude(", "an action constraint"],
  ["kernel/candidates.ts", "exactHash = hash;", "", "plain steps"],
  ["kernel/fingerprint.ts", "i64x2.add(lows, v128", "i64x2.sub(lows, v128", "SYMMETRY"],
  ["kernel/fingerprint.ts", "i32x4.neg(key)", "key", "plain steps"],
  ["kernel/expand.ts", "if (checksDeadlock)", "if (false)", "a deadlock"],
  ["circuit/encode-checks.ts", "wrong.push(fails, not(holds));", "wrong.push(fails);", "a violated invariant"],
  [
    "../../../../encodings/tla/actions/action-exists.ts",
    "e.bindings.toReversed();",
    "e.bindings;",
    "two bound variables",
  ],
  ["circuit/list-steps.ts", "this.traps.push({ path: this.#path, term });", "void term;", "a failed Assert"],
  ["circuit/encode-steps.ts", "(term === TRUE) !== (label === known)", "term === TRUE", "a program counter"],
  ["circuit/write-program.ts", "a.order <= b.order ? a : b", "a.order <= b.order ? b : a", "a bag of messages"],
  ["feature-hash.ts", "permute(keyOf(slot), permutation)", "keyOf(slot)", "SYMMETRY"],
  ["kernel/differences.ts", "passed = predecessorEnd;", "", "plain steps"],
  ["row-batches.ts", "this.#sourceAt = from;", "", "plain steps"],
  ["circuit/build-circuit.ts", "hidden.has(e.variable)", "false", "a known view outside a constraint"],
  ["circuit/encode-steps.ts", "reads.every(", "reads.some(", "a VIEW that is an expression"],
  ["initial-checks.ts", "checked.generated[i] !== trapped", "true", "a violation in a late initial state"],
  ["kernel/edges.ts", "=== difference) setBit", "!== difference) setBit", "weak fairness"],
  ["kernel/candidates.ts", "if (!step.isExcluded && step.", "if (step.", "a fair action outside the action constraint"],
])("a fault in %s is caught: %s", async (file, right, wrong, name) => {
  const search = await searchWithFault(file, right, wrong);
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const model = models[name] ?? temporalModels[name] ?? lateViolation;
  const [faulty, interpreted] = [await search(model, "always"), await search(model, "never")];
  expect(faulty.warnings.map(({ code }: { code: string }) => code)).toContain("W630");
  expect([faulty.findings, faulty.stats]).toEqual([interpreted.findings, interpreted.stats]);
});

test.each([
  [
    "threads/tasks.ts",
    "let slot = from; slot < to && !set.isFull; slot++",
    "let slot = to - 1; slot >= from && !set.isFull; slot--",
  ],
  ["rounds.ts", "isFull = set.needsRoom;", "isFull = false;"],
  ["rounds.ts", "count: set.owners, from, to }", "count: set.owners, from, to: to - 1 }"],
  ["rounds.ts", 'await threads.run({ kind: "decide"', '0, threads.begin({ kind: "decide"'],
  ["row-batches.ts", "this.open(noWords);\n    this.#entry = this.#outputCount;", ""],
])("a fault in the phases is caught: %s %s", async (file, right, wrong) => {
  const search = await searchWithFault(file, right, wrong);
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const model = modelOf("Next == Usual");
  const [faulty, interpreted] = [await search(model, "always", 2), await search(model, "never")];
  expect(faulty.warnings.map(({ code }: { code: string }) => code)).toContain("W630");
  expect([faulty.findings, faulty.stats]).toEqual([interpreted.findings, interpreted.stats]);
});

test.each([
  ["await threads.run(step.value)", "threads.begin(step.value)", "after the last one is over"],
  ["await threads.finish(i);", "", "each new fingerprint of the table is queued"],
])("a missing barrier is an internal error: %s", async (right, wrong, message) => {
  const search = await searchWithFault("rounds.ts", right, wrong);
  await expect(search(modelOf("Next == Usual"), "always", 2)).rejects.toThrow(message);
});

test("a task that does not check its interpreted invariants is caught", async () => {
  const right = "this.invariants?.holdIn(expanded).next().value === true";
  const search = await searchWithFault("threads/tasks.ts", right, "true");
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const model = modelOf("Next == Usual\nI == x + y < 5", "INVARIANT I");
  const inTasks = ",compiled.encoding.maxInvariant=0,compiled.invariants.alone=0,compiled.invariants.growth=16";
  const faulty = await search(model, "always", 2, inTasks);
  expect(faulty.warnings.map(({ code }: { code: string }) => code)).toContain("W630");
  expect(faulty.findings).toEqual((await search(model, "never")).findings);
});
