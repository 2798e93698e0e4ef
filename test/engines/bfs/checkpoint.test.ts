// Checkpoints: a resumed search gives the same result as an uninterrupted one, survives crashes, and rejects a changed
// model or damaged files.
import fs from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test, vi } from "vitest";
import { withTuning } from "../../override-tuning.ts";
import { type Checked, exitCodeOf, headline } from "../../../src/commands/answer/index.ts";
import { changesSince, identify } from "../../../src/engines/bfs/checkpoint/model-identity.node.ts";
import { Helpers } from "../../../src/engines/bfs/interpreter/threads/helpers.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { type Model, type ModelRequest, pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore } from "../../commands/portfolio/alone.ts";
import { modelOfLines, nodes } from "../../soundness/model-of-lines.ts";
import { intercept, noSpace, resultOf, scratchFolder, shift } from "./stored-search.ts";
import type { ExploreOptions } from "../../../src/commands/api/explore.ts";

const manifest = "talus-checkpoint.json";

/** Returns a folder with the checkpoint of a search to `depth`. */
async function savedAt(model: Model, depth: number): Promise<string> {
  const checkpointFolder = scratchFolder();
  expect((await explore(model, { checkpointFolder, depth })).details.search?.checkpoint).toBe(checkpointFolder);
  return checkpointFolder;
}

const resume = (model: Model, checkpointFolder: string, options: ExploreOptions = {}): Promise<Checked> =>
  explore(model, { checkpointFolder, resume: true, workers: 1, ...options });

/** A counter for each node, with a definition for each feature whose state a checkpoint must keep: symmetry, a view,
 *  registers, the trace, and a warning (from Start, which updates a key outside the domain). */
const counters = [
  "CONSTANT Node",
  "VARIABLES count, last",
  "ASSUME TLCSet(1, {})",
  'Init == count = [n \\in Node |-> 0] /\\ last = "none"',
  'Start == last = "none" /\\ last\' = "start" /\\ count\' = [count EXCEPT ![7] = 1]',
  "Tick(n) == last # \"none\" /\\ count' = [count EXCEPT ![n] = (@ + 1) % 3] /\\ last' = n",
  "Next == Start \\/ \\E n \\in Node : Tick(n)",
  "Symmetry == Permutations(Node)",
  'View == <<count, last = "none">>',
  "Low == \\E n \\in Node : count[n] < 2",
  "First == CHOOSE n \\in Node : TRUE",
  "ChoosesAlike == count[First] < 3",
  "ChoosesEarly == count[First] < 2",
  "ChoosesLate == Low \\/ last # First",
  'Started == last = "start"',
  "Collect == TLCSet(1, TLCGet(1) \\cup {<<count, last>>})",
  'Collected == Cardinality(TLCGet(1)) = TLCGet("distinct")',
  'Short == Len(Trace) = TLCGet("level") /\\ Len(Trace) < 6',
];

// Columns: further configuration, and the verdict.
test.each([
  ["", "holds"],
  ["INVARIANT Low", "violated"],
  ["INVARIANT Short", "violated"],
  ["CONSTRAINT Low", "holds"],
  ["VIEW View", "holds"],
  ["SYMMETRY Symmetry", "holds"],
  ["SYMMETRY Symmetry\nINVARIANT ChoosesAlike", "holds"],
  ["SYMMETRY Symmetry\nCONSTRAINT ChoosesEarly", "holds"],
  ["SYMMETRY Symmetry\nCONSTRAINT ChoosesLate", "holds"],
  ["_POSSIBLE Started", "holds"],
  ["INVARIANT Collect\nPOSTCONDITION Collected", "holds"],
])("a resumed search has the same verdict, counts, coverage and warnings: %j", async (config, kind) => {
  const model = modelOfLines(counters, `CONSTANT ${nodes(3)}\nINIT Init\nNEXT Next\n${config}`);
  const folder = await savedAt(model, 2);
  fs.writeFileSync(join(folder, "notes.queue"), ""); // a file of the user, which must survive
  await resume(model, folder, { depth: 3 });
  const resumed = await resume(model, folder);
  expect(resumed.verdict.kind).toBe(kind);
  expect(resultOf(resumed)).toEqual(resultOf(await explore(model, { workers: 1 })));
  expect(fs.readdirSync(folder)).toEqual(["notes.queue"]);
});

test.each([
  ["TLCSet(1, TLCGet(1) \\cup {{count[n] : n \\in Node}})", false],
  ["Low \\/ TLCSet(1, TLCGet(1) \\cup {last})", true],
])("a register that a resumed search fills by %s drops SYMMETRY: %s", async (write, isDropped) => {
  const config = `CONSTANT ${nodes(3)} INIT Init NEXT Next SYMMETRY Symmetry INVARIANT Write`;
  const model = modelOfLines([...counters, `Write == ${write}`], config);
  const resumed = await resume(model, await savedAt(model, 2));
  expect(resumed.warnings.some(({ code }) => code === "W607")).toBe(isDropped);
  expect(resultOf(resumed)).toEqual(resultOf(await explore(model, { workers: 1 })));
});

test("a search that is interrupted again and again, within levels, loses nothing", async () => {
  const [model, checkpointFolder] = [shift(20_000, "INVARIANT Sparse"), scratchFolder()];
  const options = { checkpointFolder, continue: true, workers: 1 };
  let answer = await explore(model, { ...options, depth: 1 });
  let runs = 0;
  for (; answer.details.search?.checkpoint !== undefined && runs < 50; runs++) {
    const stop = new AbortController();
    const memoryMegabytes = runs % 2 === 0 ? 0.4 : 100;
    answer = await explore(model, {
      ...options,
      memoryMegabytes,
      signal: stop.signal,
      onCheckpoint: () => stop.abort(),
    });
  }
  expect(runs).toBeGreaterThan(3);
  expect(resultOf(answer)).toEqual(resultOf(await explore(model, { continue: true, workers: 1 })));
});

const { start } = Helpers.prototype;

/** The search waits for helpers that count as ready, so they take part however slowly they start. */
function startReady(this: Helpers, ...[thread, number]: Parameters<Helpers["start"]>): void {
  start.call(this, thread, number);
  thread.port.emit("message", { kind: "ready" });
}

test("several threads spill and save, and another number of threads resumes", async () => {
  const [model, checkpointFolder] = [shift(100_000, "INVARIANT Sparse"), scratchFolder()];
  const options = { checkpointFolder, continue: true, memoryMegabytes: 1 };
  const spy = vi.spyOn(Helpers.prototype, "start").mockImplementation(startReady);
  const search = () => explore(model, { ...options, workers: 3, depth: 16 });
  await withTuning({ "compiled.alone": 0 }, search).finally(() => spy.mockRestore());
  const { details, others } = await resume(model, checkpointFolder, options);
  expect(details.search).toMatchObject({ generated: 200_001, distinct: 100_000, violations: 11, isShared: true });
  expect(others).toMatchObject(Array(10).fill({ property: "Sparse" }));
});

test("a crash before any file operation of a checkpoint leaves the old one or the new one", async () => {
  const model = shift(100, "INVARIANT NotLast");
  const folder = await savedAt(model, 2);
  const snapshots: (readonly [string, Uint8Array])[][] = [];
  const snapshot = (): void => {
    const names = fs.readdirSync(folder).filter((name) => !name.endsWith(".lock"));
    snapshots.push(names.map((name) => [name, fs.readFileSync(join(folder, name))]));
  };
  const restorers = (["writeSync", "renameSync", "rmSync"] as const).map((name) => intercept(name, snapshot));
  await resume(model, folder, { depth: 4 });
  for (const restore of restorers) restore();
  const [expected, starts] = [resultOf(await explore(model)), new Set<number>()];
  for (const files of snapshots) {
    const copy = scratchFolder();
    for (const [name, bytes] of files) fs.writeFileSync(join(copy, name), bytes);
    const answer = await resume(model, copy);
    starts.add(answer.stats.resumedStates);
    expect([resultOf(answer), fs.readdirSync(copy)]).toEqual([expected, []]);
  }
  expect([...starts]).toEqual([4, 16]); // the states of the old checkpoint, and of the new one
});

test.each(["writeSync", "fsyncSync", "renameSync"] as const)(
  "a full disk at %s keeps the last checkpoint",
  async (name) => {
    const model = shift(100);
    const folder = await savedAt(model, 2);
    const files = fs.readdirSync(folder);
    const restore = intercept(name, noSpace);
    const full = await resume(model, folder, { checkpointSeconds: 0 });
    restore();
    expect(headline(full.verdict)).toContain(`Unknown: the disk of ${folder} is full.`);
    expect([exitCodeOf(full), full.details.search?.checkpoint, fs.readdirSync(folder)]).toEqual([20, folder, files]);
    expect(resultOf(await resume(model, folder))).toEqual(resultOf(await explore(model)));
  },
);

/** A change to one input of the search. */
interface Change {
  readonly files?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly request?: Partial<ModelRequest>;
  readonly options?: ExploreOptions;
}

const base = (step: string): string => `---- MODULE Base ----\nEXTENDS IOUtils\nStep == ${step}\n====`;

/** A model that reads a module, a data file and an environment variable, with this change applied. */
function modelWithInputs({ files, environment, request }: Change): Model {
  const host = memoryHost({
    "Spec.tla": `---- MODULE Spec ----\nEXTENDS Naturals, Json, Base\nCONSTANT N\nVARIABLE x
Init == x = JsonDeserialize("start.json").x\nNext == x' = (x + Step) % N\n====`,
    "Base.tla": base('IF "STEP" \\in DOMAIN IOEnv THEN atoi(IOEnv.STEP) ELSE 1'),
    "Spec.cfg": "CONSTANT N = 9\nINIT Init\nNEXT Next",
    "start.json": '{"x": 0}',
    ...files,
  });
  return readModel(
    { spec: "Spec.tla", ...request },
    { ...host, environment: new Map(Object.entries(environment ?? {})) },
  );
}

test.each<[string, Change]>([
  ["module Base", { files: { "Base.tla": base("2") } }],
  ["the configuration", { files: { "Spec.cfg": "CONSTANT N = 8\nINIT Init\nNEXT Next" } }],
  ["file start.json", { files: { "start.json": '{"x": 1}' } }],
  ["environment variable STEP", { environment: { STEP: "2" } }],
  ["the option 'constants'", { request: { constants: ["N = 8"] } }],
  ["the option 'invariants'", { request: { invariants: ["x > 0"] } }],
  ["the option 'seed'", { options: { seed: 2 } }],
  ["the option 'continue'", { options: { continue: true } }],
])("a change of %s is refused, and the checkpoint stays", async (name, change) => {
  const folder = await savedAt(modelWithInputs({}), 1);
  await resume(modelWithInputs({}), folder, { depth: 2 });
  const answer = await resume(modelWithInputs(change), folder, change.options);
  expect(headline(answer.verdict)).toBe(`cannot resume from ${folder}: ${name} changed since the checkpoint`);
  expect(exitCodeOf(answer)).toBe(64);
  expect((await resume(modelWithInputs({ environment: { UNREAD: "1" } }), folder)).stats.distinct).toBe(9);
});

test("the digest of an environment variable is salted", async () => {
  const digestIn = (folder: string): unknown =>
    new Map(JSON.parse(fs.readFileSync(join(folder, manifest), "utf8")).content.model.inputs).get(
      "environment variable STEP",
    );
  const model = modelWithInputs({ environment: { STEP: "2" } });
  const digests = [digestIn(await savedAt(model, 1)), digestIn(await savedAt(model, 1))];
  expect(digests).toEqual([expect.any(String), expect.any(String)]);
  expect(digests[0]).not.toBe(digests[1]);
});

test("with a computed name, the whole environment counts", async () => {
  const files = { "Base.tla": base('IF \\E name \\in DOMAIN IOEnv : IOEnv[name] = "fast" THEN 2 ELSE 1') };
  const { verdict } = await resume(
    modelWithInputs({ files, environment: { ANY: "fast" } }),
    await savedAt(modelWithInputs({ files }), 1),
  );
  expect(headline(verdict)).toContain("environment variable ANY changed");
});

test("another order of the model values is a change", () => {
  const model = modelOfLines(counters, `CONSTANT ${nodes(2)}\nINIT Init\nNEXT Next`);
  const problem = pose(model).problem ?? expect.unreachable();
  const saved = identify(model, problem, { seed: 1 }, new Map());
  const reversed = { ...saved, modelValues: saved.modelValues.toReversed() };
  expect(changesSince(reversed, model, problem, { seed: 1 })).toEqual(["the order of the model values"]);
});

// Columns: the end of the file's name, a part of the expected message, and the damage.
test.each<[string, string, (text: string) => string]>([
  [manifest, "has format 7, and this version reads up to 6", (text) => text.replace('"format":6', '"format":7')],
  [manifest, `${manifest} is damaged`, (text) => text.replace('"steps":2', '"steps":3')],
  [manifest, `${manifest} is damaged`, (text) => text.slice(0, 50)],
  [".states", ".states is damaged", (text) => text.slice(14)],
  [".queue", ".queue is damaged", () => ""],
  [".values", ".values is damaged", (text) => text.replace("of", "on")],
])("an altered %s: %s", async (ending, message, alter) => {
  const folder = await savedAt(shift(100), 2);
  const path = join(folder, fs.readdirSync(folder).find((name) => name.endsWith(ending)) ?? "");
  fs.writeFileSync(path, alter(fs.readFileSync(path, "latin1")), "latin1");
  expect(headline((await resume(shift(100), folder)).verdict)).toContain(message);
  expect((await resume(shift(100), folder, { resume: false })).stats.distinct).toBe(100);
});

test("an empty, unusable or busy folder and a smaller depth are refused", async () => {
  const refusal = async (folder: string, depth?: number): Promise<string> =>
    headline((await resume(shift(100), folder, { depth })).verdict);
  const folder = await savedAt(shift(100), 3);
  expect(await refusal(scratchFolder())).toContain("it holds no checkpoint");
  expect(await refusal(join(folder, manifest))).toContain("cannot store states: cannot use");
  expect(await refusal(folder, 2)).toContain("at depth 3, beyond the bound of 2");
  const [first, second] = await Promise.all([refusal(folder), refusal(folder)]);
  expect(first).toContain("No error in any reachable state");
  expect(second).toContain(`process ${process.pid} is using ${folder}`);
});

const fixture = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** Returns a model, and a copy of its stored checkpoint. */
function stored(format: number, name: string, module = "Mail"): readonly [Model, string] {
  const folder = scratchFolder();
  fs.cpSync(fixture(`checkpoint-${format}/${name}`), folder, { recursive: true });
  const request = { spec: fixture(`checkpoint-1/${module}.tla`), config: fixture(`checkpoint-1/${name}.cfg`) };
  return [readModel(request, diskHost()), folder];
}

// Columns: the format, the stored checkpoint, the number of distinct states, and the code of the warning that resuming
// it gives: W782 if it starts again, and W783 if it keeps its progress.
test.each([
  [1, "plain", 36, "W782"],
  [1, "symmetric", 21, "W782"],
  [2, "plain", 36, "W782"],
  [2, "symmetric", 21, "W782"],
  [2, "four", 126, "W782"],
  [2, "from-1", 21, "W782"],
  [3, "four", 126, "W782"],
  [3, "symmetric", 21, "W782"],
  [3, "links", 218, "W782"],
  [4, "symmetric", 21, "W782"],
  [4, "links", 218, "W782"],
  [6, "symmetric", 21, "W783"],
  [6, "links", 218, "W783"],
])("a stored checkpoint of format %i opens: %s", async (format, name, distinct, code) => {
  const [model, folder] = stored(format, name, name === "links" ? "Links" : "Mail");
  const first = await resume(model, folder, { continue: true, depth: name === "links" ? 4 : 3 });
  const answer = await resume(model, folder, { continue: true });
  expect(first.warnings.map((warning) => warning.code)).toContain(code);
  expect(first.stats.resumedStates > 0).toBe(code === "W783");
  expect(answer.warnings.some((warning) => warning.code === "W783")).toBe(code === "W783");
  expect(answer.stats.distinct).toBe(distinct);
  expect(answer.others.filter(({ kind }) => kind !== "violated")).toEqual([]);
  const warnings = answer.warnings.filter((warning) => ![code, "W783"].includes(warning.code));
  expect(resultOf({ ...answer, warnings })).toEqual(resultOf(await explore(model, { continue: true })));
});

test.each(["never", "always"] as const)(
  "a search keeps its own fingerprints, also in helpers: compile %s",
  async (compile) => {
    const linksOf = async (hashSeed: number): Promise<readonly [folder: string, digest: string]> => {
      const checkpointFolder = scratchFolder();
      await explore(shift(20_000), { checkpointFolder, depth: 4, workers: 1, compile, hashSeed });
      const { content } = JSON.parse(fs.readFileSync(join(checkpointFolder, manifest), "utf8"));
      return [checkpointFolder, content.search.files.links[0].digest];
    };
    const [[, plain], [folder, seeded]] = [await linksOf(0), await linksOf(7)];
    expect(seeded).not.toBe(plain);
    const spy = vi.spyOn(Helpers.prototype, "start").mockImplementation(startReady);
    const { stats } = await resume(shift(20_000), folder, { workers: 2, compile }).finally(() => spy.mockRestore());
    expect(stats.distinct).toBe(20_000);
  },
);
