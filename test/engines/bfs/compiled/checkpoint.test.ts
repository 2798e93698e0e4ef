// A compiled search that is stopped and resumed has the result of an interpreter that is not.
import fs from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import { exitCodeOf, headline } from "../../../../src/commands/answer/index.ts";
import type { ExploreOptions } from "../../../../src/commands/api/explore.ts";
import { StepEncoder } from "../../../../src/engines/bfs/compiled/circuit/encode-steps.ts";
import { CrossCheck } from "../../../../src/engines/bfs/compiled/cross-check.ts";
import { Disagreement, Unavailable } from "../../../../src/engines/bfs/compiled/failures.ts";
import { FeatureHash } from "../../../../src/engines/bfs/compiled/feature-hash.ts";
import { Kernel } from "../../../../src/engines/bfs/compiled/kernel.ts";
import { InvariantTasks } from "../../../../src/engines/bfs/compiled/threads/invariant-tasks.ts";
import { diskHost } from "../../../../src/frontend/model/disk-host.ts";
import type { Model } from "../../../../src/frontend/model/index.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { Budget } from "../../../../src/runtime/index.ts";
import { Judge } from "../../../../src/semantics/evaluator/index.ts";
import { explore } from "../../../commands/portfolio/alone.ts";
import { type Overrides, withTuning } from "../../../override-tuning.ts";
import { modelOfLines, nodes } from "../../../soundness/model-of-lines.ts";
import { intercept, noSpace, resultOf, scratchFolder } from "../stored-search.ts";
import { thorough } from "./same-search.ts";

/** Each level brings new values, and `log` changes its form. */
const tickets = (config = "", limit = 6): Model =>
  modelOfLines(
    [
      "CONSTANT Node",
      "VARIABLES next, held, log",
      String.raw`Init == next = 1 /\ held = [n \in Node |-> 0] /\ log = <<>>`,
      String.raw`Note(n) == IF next < 3 THEN Append(log, n) ELSE IF next = 3 THEN {[by |-> n, at |-> {next}]} ELSE [sum |-> 37 * held[n]]`,
      String.raw`Take(n) == next <= ${limit} /\ held' = [held EXCEPT ![n] = next] /\ next' = next + 1 /\ log' = Note(n)`,
      String.raw`Next == (\E n \in Node : Take(n)) \/ (next > ${limit} /\ UNCHANGED <<next, held, log>>)`,
      String.raw`Apart == \E n \in Node : held[n] < 4`,
      "Symmetry == Permutations(Node)",
      "View == <<held, next + 1, next < 5>>",
    ],
    `CONSTANT ${nodes(3)}\nINIT Init\nNEXT Next\n${config}`,
  );

const quick: Overrides = { ...thorough, "compiled.trapDelay": 0.05, "compiled.walks.maxSteps": 1 };

const run = (model: Model, options: ExploreOptions, overrides: Overrides = {}) =>
  withTuning({ ...quick, ...overrides }, () => explore(model, { workers: 1, ...options }));

const uninterrupted = async (model: Model) => resultOf(await explore(model, { workers: 1, compile: "never" }));

async function savedAt(model: Model, depth: number, overrides: Overrides = {}): Promise<string> {
  const checkpointFolder = scratchFolder();
  await run(model, { checkpointFolder, depth, compile: "always" }, overrides);
  expect(fingerprintsIn(checkpointFolder)).toBe("features");
  return checkpointFolder;
}

const manifest = "talus-checkpoint.json";

const fingerprintsIn = (folder: string): string =>
  JSON.parse(fs.readFileSync(join(folder, manifest), "utf8")).content.search.fingerprints;

const contentsOf = (folder: string): readonly (readonly [string, Uint8Array])[] =>
  fs
    .readdirSync(folder)
    .flatMap((name) => (name.endsWith(".lock") ? [] : [[name, fs.readFileSync(join(folder, name))] as const]));

test.each(["", "INVARIANT Apart", "CONSTRAINT Apart", "VIEW View", "SYMMETRY Symmetry"])(
  "a resumed search is compiled, finds new values, and has the same result: %j",
  async (config) => {
    const model = tickets(config);
    const checkpointFolder = await savedAt(model, 1);
    await run(model, { checkpointFolder, depth: 4, workers: 3, eagerThreads: true });
    const resumed = await run(model, { checkpointFolder });
    expect(resultOf(resumed)).toEqual(await uninterrupted(model));
    expect(Math.min(resumed.stats.compiledStates, resumed.stats.resumedStates)).toBeGreaterThan(0);
    expect(fs.readdirSync(checkpointFolder)).toEqual([]);
  },
);

test.each([
  ["before the checkpoint, and the search resumes", 7, []],
  [
    "after it, and the search starts again",
    3,
    [expect.stringMatching(/^The resumed search starts again from Init: (held|log) has too many values\.$/)],
  ],
])("integers become wide %s", async (_, depth, restarts) => {
  const [model, narrow, notes] = [tickets("", 12), { "compiled.maxLabels": 6 }, [] as string[]];
  const checkpointFolder = await savedAt(model, depth, narrow);
  const resumed = await run(model, { checkpointFolder, onNote: (text) => notes.push(text) }, narrow);
  expect(resultOf(resumed)).toEqual(await uninterrupted(model));
  expect(resumed.stats.compiledStates).toBeGreaterThan(0);
  expect(notes.filter((text) => text.includes("again"))).toEqual(restarts);
});

test("the interpreter answers if a resumed search outgrows its circuits", async () => {
  const [model, narrow] = [tickets("", 14), { "compiled.maxLabels": 8, "compiled.digits.restarts": 0 }];
  const resumed = await run(model, { checkpointFolder: await savedAt(model, 2, narrow) }, narrow);
  expect([resultOf(resumed), resumed.stats.compiledStates]).toEqual([await uninterrupted(model), undefined]);
});

test("helpers that read the spec check the interpreted invariants of a resumed search, with new values", async () => {
  const model = tickets("INVARIANT Apart");
  const inTasks = { "compiled.encoding.maxInvariant": 0, "compiled.invariants.alone": 0, "compiled.batchStates": 2 };
  const checkpointFolder = await savedAt(model, 1, inTasks);
  const requests = vi.spyOn(InvariantTasks.prototype, "use");
  onTestFinished(() => requests.mockRestore());
  const resumed = await run(model, { checkpointFolder, workers: 2, eagerThreads: true }, inTasks);
  expect(resultOf(resumed)).toEqual(await uninterrupted(model));
  expect(new Set(requests.mock.calls.map(([{ features }]) => features)).size).toBeGreaterThan(1);
});

test("a search that is interrupted again and again, within batches, loses nothing", async () => {
  const model = tickets("", 12);
  const checkpointFolder = await savedAt(model, 3);
  const { compare } = CrossCheck.prototype;
  const spy = vi.spyOn(CrossCheck.prototype, "compare");
  onTestFinished(() => spy.mockRestore());
  const starts = new Set<number>();
  for (let runs = 0; ; runs++) {
    const stop = new AbortController();
    spy.mockClear().mockImplementation(function (this: CrossCheck, ...parts) {
      if (spy.mock.calls.length === 50 + 31 * runs) stop.abort();
      compare.apply(this, parts);
    });
    const options = { checkpointFolder, signal: stop.signal, workers: 1 + (runs % 3), eagerThreads: true };
    const answer = await run(model, options, { "scheduler.slice": 0.002, "disk.shares.queue": 0.002 });
    starts.add(answer.stats.resumedStates);
    if (answer.details.search?.checkpoint !== undefined) continue;
    expect(resultOf(answer)).toEqual(await uninterrupted(model));
    break;
  }
  expect(starts.size).toBeGreaterThan(3);
});

test("a crash before any file operation leaves a checkpoint with the same result", async () => {
  const model = tickets("INVARIANT Apart");
  const checkpointFolder = await savedAt(model, 2);
  const snapshots = new Map<string, ReturnType<typeof contentsOf>>();
  const snapshot = (): void => {
    const contents = contentsOf(checkpointFolder);
    snapshots.set(contents.map(([name, { length }]) => name + length).join(), contents);
  };
  const restorers = (["writeSync", "renameSync", "rmSync"] as const).map((name) => intercept(name, snapshot));
  await run(model, { checkpointFolder, depth: 4 });
  for (const restore of restorers) restore();
  const [expected, starts] = [await uninterrupted(model), new Set<number>()];
  for (const files of snapshots.values()) {
    const copy = scratchFolder();
    for (const [name, bytes] of files) fs.writeFileSync(join(copy, name), bytes);
    const answer = await run(model, { checkpointFolder: copy, resume: true });
    starts.add(answer.stats.resumedStates);
    expect([resultOf(answer), fs.readdirSync(copy)]).toEqual([expected, []]);
  }
  expect(starts.size).toBe(2);
});

test("a full disk keeps the last checkpoint", async () => {
  const checkpointFolder = await savedAt(tickets(), 2);
  const before = contentsOf(checkpointFolder);
  const restore = intercept("writeSync", noSpace);
  const full = await run(tickets(), { checkpointFolder, checkpointSeconds: 0 });
  restore();
  expect(headline(full.verdict)).toContain("is full");
  expect(contentsOf(checkpointFolder)).toEqual(before);
});

/** Makes the kernel fail from the first batch on for which `isDue` holds. */
function failKernel(isDue: () => boolean): void {
  const { expand } = Kernel.prototype;
  vi.spyOn(Kernel.prototype, "expand").mockImplementation(function (this: Kernel, ...parts) {
    if (isDue()) throw new Unavailable("the kernel has no memory");
    return expand.apply(this, parts);
  });
  onTestFinished(() => void vi.restoreAllMocks());
}

test.each(["", "INVARIANT Apart"])("a search whose domains have lost their encoding resumes: %j", async (config) => {
  const [model, notes] = [tickets(config), [] as string[]];
  const options = { checkpointFolder: await savedAt(model, 2), workers: 2, eagerThreads: true };
  const onNote = (text: string): void => void notes.push(text);
  const spy = vi.spyOn(StepEncoder.prototype, "encode").mockImplementation(() => {
    throw new RangeError("too many terms");
  });
  const resumed = await run(model, { ...options, onNote }).finally(() => spy.mockRestore());
  expect(resultOf(resumed)).toEqual(await uninterrupted(model));
  expect(notes.filter((text) => text.startsWith("The resumed"))).toEqual([
    "The resumed search has no circuit, so one thread interprets it: too many terms.",
  ]);
});

test.each<[string, ExploreOptions, () => void]>([
  ["compiling is turned off", { compile: "never" }, () => {}],
  ["but WebAssembly failed", {}, () => void vi.stubGlobal("WebAssembly", undefined)],
  ["but the kernel has no memory", {}, () => failKernel(() => true)],
  ["other fingerprints", {}, () => void vi.spyOn(FeatureHash.prototype, "of").mockReturnValue(new Int32Array(4))],
])("a checkpoint is refused, and stays, if %s", async (reason, options, spoil) => {
  const checkpointFolder = await savedAt(tickets(), 2);
  const before = contentsOf(checkpointFolder);
  onTestFinished(() => void vi.unstubAllGlobals().restoreAllMocks());
  spoil();
  const answer = await run(tickets(), { checkpointFolder, ...options });
  expect([exitCodeOf(answer), headline(answer.verdict)]).toEqual([64, expect.stringContaining(reason)]);
  expect(contentsOf(checkpointFolder)).toEqual(before);
});

test("damaged features are named", async () => {
  const checkpointFolder = await savedAt(tickets(), 2);
  for (const name of fs.readdirSync(checkpointFolder))
    if (name.endsWith(".values")) fs.appendFileSync(join(checkpointFolder, name), "x");
  expect(headline((await run(tickets(), { checkpointFolder })).verdict)).toContain(".values is damaged");
});

test("a refuted search loses its checkpoint at once, and its successors are not compiled", async () => {
  const checkpointFolder = await savedAt(tickets(), 2);
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks());
  const spy = vi.spyOn(CrossCheck.prototype, "compare").mockImplementation(() => {
    throw new Disagreement("a planted fault");
  });
  const hasManifest: boolean[] = [];
  const onProgress = (): void => {
    if (spy.mock.calls.length > 0) hasManifest.push(fs.existsSync(join(checkpointFolder, manifest)));
  };
  await run(tickets(), { checkpointFolder, depth: 3, onProgress });
  expect([hasManifest[0], fingerprintsIn(checkpointFolder)]).toEqual([false, "enumerated sum"]);
  const { warnings, details } = await run(tickets(), { checkpointFolder, compile: "always" });
  expect(warnings.map(({ code }) => code)).toContain("W630");
  expect(details.search?.obstacles).toMatchObject([{ reason: "an earlier circuit was refuted" }]);
});

const early: Overrides = {
  "compiled.attempt.delay": 0.005,
  "compiled.attempt.minBudget": 0.005,
  "compiled.crossCheck.oneIn": 100_000,
  "compiled.walks.maxSteps": 200,
};

const dials = (more: string, config = ""): Model =>
  modelOfLines(
    [
      "VARIABLES c, n",
      String.raw`Init == c = [i \in 1..6 |-> 0] /\ n = 0`,
      String.raw`Next == \E i \in 1..6 : c' = [c EXCEPT ![i] = (@ + 1) % 6] /\ n' = ${more}`,
      String.raw`Moved == \E i \in 1..6 : c[i] > 0`,
    ],
    `INIT Init NEXT Next ${config}`,
  );

test("a compiled search overtakes an interpreter that has resumed, and takes over the checkpoint", async () => {
  const [model, checkpointFolder, onInitialStates] = [dials("n"), scratchFolder(), vi.fn()];
  await run(model, { checkpointFolder, depth: 5, compile: "never" });
  await run(model, { checkpointFolder, depth: 22, onInitialStates }, early);
  expect([fingerprintsIn(checkpointFolder), onInitialStates.mock.calls]).toEqual(["features", []]);
  expect(resultOf(await run(model, { checkpointFolder }, early))).toEqual(await uninterrupted(model));
});

test("a new interpreter takes over the checkpoint of a compiled search that fails", async () => {
  const model = dials(String.raw`IF c[1] + c[2] + c[3] + c[4] > 18 THEN 6 * c[5] + c[6] ELSE 0`);
  const [checkpointFolder, kinds] = [scratchFolder(), [] as string[]];
  const onCheckpoint = (): void => void kinds.push(fingerprintsIn(checkpointFolder));
  const outgrown = { "compiled.maxLabels": 12, "compiled.walks.maxSteps": 1, "compiled.digits.restarts": 0 };
  const answer = await run(model, { checkpointFolder, checkpointSeconds: 0, onCheckpoint }, { ...early, ...outgrown });
  expect(kinds.filter((kind, i) => kind !== kinds[i - 1])).toEqual(["enumerated sum", "features", "enumerated sum"]);
  expect(resultOf(answer)).toEqual(await uninterrupted(model));
});

test("a compiled search that overtakes a resumed interpreter checks the initial states itself", async () => {
  const [model, checkpointFolder] = [dials("n", "INVARIANT Moved"), scratchFolder()];
  // as if the run that saves had lacked the violating state
  const spy = vi.spyOn(Judge.prototype, "state").mockImplementation(() => {});
  await run(model, { checkpointFolder, depth: 5, compile: "never" }).finally(() => spy.mockRestore());
  expect((await run(model, { checkpointFolder }, early)).verdict.kind).toBe("violated");
});

test("the interpreter does not replace a later checkpoint of a compiled search that has lost its kernel", async () => {
  const [checkpointFolder, saved] = [scratchFolder(), [] as (readonly [kind: string, expanded: number])[]];
  const onCheckpoint: ExploreOptions["onCheckpoint"] = ({ distinct, queue }) =>
    void saved.push([fingerprintsIn(checkpointFolder), distinct - queue]);
  failKernel(() => saved.some(([kind, expanded]) => kind === "features" && expanded > 30_000));
  await run(dials("n"), { checkpointFolder, checkpointSeconds: 0, onCheckpoint }, early);
  expect(saved.map(([kind]) => kind).filter((kind, i) => kind !== saved[i - 1]?.[0])).toHaveLength(3);
  expect(saved).toEqual(saved.toSorted(([, a], [, b]) => a - b));
});

test("a compiled search saves the initial states while the interpreter has paused within Init", async () => {
  const model = modelOfLines(
    [
      "VARIABLE f",
      String.raw`Init == f \in [1..9 -> 1..3]`,
      "Next == f' = [f EXCEPT ![1] = 4]",
      String.raw`Count(o) == Cardinality({v \in 1..9 : f[v] = o})`,
      String.raw`Inv == \A o, p \in 1..4 : Count(o) + Count(p) > 9 => o = p`,
    ],
    "INIT Init NEXT Next INVARIANT Inv",
  );
  const checkpointFolder = scratchFolder();
  const wide = { ...early, "compiled.wideInit.delay": 0.01, "compiled.wideInit.firstDelay": 0.002 };
  await run(model, { checkpointFolder, depth: 0 }, wide);
  expect(fingerprintsIn(checkpointFolder)).toBe("features");
  expect(resultOf(await run(model, { checkpointFolder }, wide))).toEqual(await uninterrupted(model));
});

test("a checkpoint of a compiled search of 0.8.0 under SYMMETRY starts again", async () => {
  const fixture = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));
  const checkpointFolder = scratchFolder();
  fs.cpSync(fixture("checkpoint-4/compiled"), checkpointFolder, { recursive: true });
  const model = readModel({ spec: fixture("checkpoint-4/Forms.tla") }, diskHost());
  const answer = await run(model, { checkpointFolder, resume: true });
  const warnings = answer.warnings.filter(({ code }) => code !== "W782");
  expect(resultOf({ ...answer, warnings })).toEqual(await uninterrupted(model));
  expect(answer.warnings).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining("0.8.0 lost states") }),
  );
});

test("a stored checkpoint of a compiled search resumes", async () => {
  const checkpointFolder = scratchFolder();
  fs.cpSync(new URL("../checkpoint-6/compiled", import.meta.url), checkpointFolder, { recursive: true });
  const model = readModel({ spec: fileURLToPath(new URL("../checkpoint-4/Forms.tla", import.meta.url)) }, diskHost());
  const answer = await run(model, { checkpointFolder, resume: true });
  const warnings = answer.warnings.filter(({ code }) => code !== "W783");
  expect(resultOf({ ...answer, warnings })).toEqual(await uninterrupted(model));
  expect(answer.stats.resumedStates).toBeGreaterThan(10);
});

const paths = (): Model =>
  modelOfLines(
    [
      "VARIABLES path, n",
      'Init == path = "" /\\ n = 0',
      String.raw`Next == n < 7 /\ n' = n + 1 /\ \E side \in {"l", "r"} : path' = path \o side`,
    ],
    "INIT Init NEXT Next CHECK_DEADLOCK FALSE",
  );

const fewLabels: Overrides = { "compiled.maxLabels": 16, "compiled.walks.maxSteps": 200 };

test("strings that outgrow the compiler do not refuse a checkpoint", async () => {
  const resumed = await run(paths(), { checkpointFolder: await savedAt(paths(), 2, fewLabels) }, fewLabels);
  expect(resultOf(resumed)).toEqual(await uninterrupted(paths()));
});

test("a search that starts again keeps the old files until it has passed them, also in later runs", async () => {
  const checkpointFolder = await savedAt(paths(), 3, fewLabels);
  const old = fs.readdirSync(checkpointFolder).filter((name) => name !== manifest);
  const saves: (readonly [isBehind: boolean, hasOld: boolean])[] = [];
  const onCheckpoint: ExploreOptions["onCheckpoint"] = ({ distinct, queue }) => {
    if (fingerprintsIn(checkpointFolder) === "features") return;
    saves.push([distinct - queue < 7, old.every((name) => fs.existsSync(join(checkpointFolder, name)))]);
  };
  // the interpreter stops after its first state
  let hasRestarted = false;
  const onNote = (text: string): void => {
    hasRestarted ||= text.includes("starts again");
  };
  const due = vi.spyOn(Budget.prototype, "due", "get").mockReturnValue(true);
  const spent = vi.spyOn(Budget.prototype, "spent").mockImplementation(() => (hasRestarted ? "interrupted" : null));
  onTestFinished(() => void vi.restoreAllMocks());
  await run(paths(), { checkpointFolder, onCheckpoint, onNote }, fewLabels);
  for (const spy of [due, spent]) spy.mockRestore();
  await run(paths(), { checkpointFolder, checkpointSeconds: 0, onCheckpoint }, fewLabels);
  expect(new Set(saves.map(String))).toEqual(new Set(["true,true", "false,false"]));
  expect(fs.readdirSync(checkpointFolder)).toEqual([]);
});

test("a search that starts again without its SYMMETRY keeps nothing of the old checkpoint", async () => {
  const model = modelOfLines(
    [
      "CONSTANT Node",
      "VARIABLES path, n, owners",
      String.raw`Init == path = "" /\ n = 0 /\ owners = {}`,
      String.raw`Elect == owners' = IF n = 3 THEN {CHOOSE one \in Node : TRUE} ELSE owners`,
      String.raw`Next == n < 7 /\ n' = n + 1 /\ Elect /\ \E side \in {"l", "r"} : path' = path \o side`,
      "Symmetry == Permutations(Node)",
    ],
    `CONSTANT ${nodes(2)} INIT Init NEXT Next SYMMETRY Symmetry CHECK_DEADLOCK FALSE`,
  );
  const checkpointFolder = await savedAt(model, 3, fewLabels);
  const resumed = await run(model, { checkpointFolder, checkpointSeconds: 0, compile: "always" }, fewLabels);
  expect(resultOf(resumed)).toEqual(await uninterrupted(model));
  expect(fs.readdirSync(checkpointFolder)).toEqual([]);
});

test("values that only the walks meet do not restart a resumed search", async () => {
  const model = modelOfLines(
    [
      "VARIABLES c, clock",
      String.raw`Init == c = [i \in 1..3 |-> 0] /\ clock = 0`,
      String.raw`Next == \E i \in 1..3 : c' = [c EXCEPT ![i] = (@ + 1) % 4] /\ clock' = clock + 1`,
      "View == c",
    ],
    "INIT Init NEXT Next VIEW View",
  );
  const notes: string[] = [];
  const options = { checkpointFolder: await savedAt(model, 7, fewLabels), onNote: (text: string) => notes.push(text) };
  expect(resultOf(await run(model, options, fewLabels))).toEqual(await uninterrupted(model));
  expect(notes.filter((text) => text.includes("again"))).toEqual([]);
});

test.each(["never", "always"] as const)('TLCGet("stats").initial survives resuming (compile: %s)', async (compile) => {
  const lines = [
    "VARIABLE x",
    "Init == x \\in 0..2",
    "Next == x' = (x + 3) % 30",
    'Post == TLCGet("stats").initial = 3',
  ];
  const [model, checkpointFolder] = [modelOfLines(lines, "INIT Init NEXT Next POSTCONDITION Post"), scratchFolder()];
  await run(model, { checkpointFolder, depth: 2, compile });
  const { verdict, stats } = await run(model, { checkpointFolder, compile });
  expect([verdict.kind, stats.resumedStates]).toEqual(["holds", 9]);
});
