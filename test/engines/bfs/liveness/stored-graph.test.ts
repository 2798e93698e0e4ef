// The state graph in files: a search with temporal properties that spills, or is saved and resumed, gives the result of an
// undisturbed one.
import fs from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, describe, expect, test, vi } from "vitest";
import { noSpan } from "../../../../src/base/span.ts";
import { type Checked, exitCodeOf, headline } from "../../../../src/commands/answer/index.ts";
import type { ExploreOptions } from "../../../../src/commands/api/explore.ts";
import { Disagreement } from "../../../../src/engines/bfs/compiled/failures.ts";
import { Rounds } from "../../../../src/engines/bfs/compiled/rounds.ts";
import { digestOf } from "../../../../src/engines/bfs/disk/file-access.node.ts";
import { Explorer } from "../../../../src/engines/bfs/interpreter/explorer.ts";
import { LivenessSearch } from "../../../../src/engines/bfs/liveness/index.ts";
import { EdgeTable } from "../../../../src/engines/bfs/store/edge-table.ts";
import { StateGraph } from "../../../../src/engines/bfs/store/state-graph.ts";
import { diskHost } from "../../../../src/frontend/model/disk-host.ts";
import type { Model } from "../../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { Budget } from "../../../../src/runtime/index.ts";
import { NotCheckable } from "../../../../src/semantics/temporal/quantifier-scopes.ts";
import { Translator } from "../../../../src/semantics/temporal/translate.ts";
import { explore } from "../../../commands/portfolio/alone.ts";
import { withTuning } from "../../../override-tuning.ts";
import { modelOfLines, nodes } from "../../../soundness/model-of-lines.ts";
import { intercept, resultOf, scratchFolder } from "../stored-search.ts";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Each node fills a jar, which may be emptied once all are full. Only Uneven, Once is violated. */
const jars = (size: number, config: string): Model =>
  modelOfLines(
    [
      "CONSTANT Node",
      "VARIABLES jar, last",
      "vars == <<jar, last>>",
      'Init == jar = [n \\in Node |-> 0] /\\ last = "none"',
      `Full == \\A n \\in Node : jar[n] = ${size}`,
      `Fill(n) == jar[n] < ${size} /\\ jar' = [jar EXCEPT ![n] = @ + 1] /\\ last' = n`,
      "Empty == Full /\\ jar' = [n \\in Node |-> 0] /\\ last' = \"none\"",
      "Spec == Init /\\ [][Empty \\/ \\E n \\in Node : Fill(n)]_vars /\\ \\A n \\in Node : SF_vars(Fill(n))",
      "Typed == \\A n \\in Node : jar[n] >= 0",
      "Uneven == \\E n \\in Node : jar[n] # 1",
      "Fills == []<>Full",
      "Each == \\A n \\in Node : []<>(jar[n] > 0)",
      "Once == <>[]Full",
      "Symmetry == Permutations(Node)",
      "View == jar",
    ],
    `CONSTANT ${nodes(3)}\nSPECIFICATION Spec\nINVARIANT Typed\n${config}`,
  );

const resume = (model: Model, checkpointFolder: string, options: ExploreOptions = {}): Promise<Checked> =>
  explore(model, { checkpointFolder, workers: 1, ...options });

const manifestIn = (folder: string): string => join(folder, "talus-checkpoint.json");
const savedIn = (folder: string) => JSON.parse(fs.readFileSync(manifestIn(folder), "utf8")).content.search;

describe.each(["never", "always"] as const)("with compile: %s", (compile) => {
  test.each([
    ["PROPERTY Fills", "holds"],
    ["PROPERTY Once", "violated"],
    ["PROPERTY Fills\nSYMMETRY Symmetry", "holds"],
    ["PROPERTY Once\nVIEW View", "violated"],
  ])("a resumed search has the same result: %j", async (config, kind) => {
    const [model, folder] = [jars(2, config), scratchFolder()];
    for (const depth of [1, 3, 4]) await resume(model, folder, { compile, depth });
    const resumed = await resume(model, folder, { compile });
    expect([resumed.verdict.kind, resumed.stats.resumedStates > 8]).toEqual([kind, true]);
    expect(resultOf(resumed)).toEqual(resultOf(await explore(model, { compile, workers: 1 })));
    expect(fs.readdirSync(folder)).toEqual([]);
  });

  test("a search that is interrupted again and again, within batches, loses no edge", async () => {
    const [model, folder] = [jars(7, "PROPERTY Fills"), scratchFolder()];
    const connect = vi.spyOn(StateGraph.prototype, "connect");
    let answer = await resume(model, folder, { compile, depth: 12 });
    let runs = 0;
    for (; answer.details.search?.checkpoint !== undefined; runs++) {
      connect.mockClear();
      let checks = 0;
      const limit = vi
        .spyOn(Budget.prototype, "spent")
        .mockImplementation(() => (runs < 3 && connect.mock.calls.length > 0 && ++checks > 3 ? "timeout" : null));
      const due = vi.spyOn(Budget.prototype, "due", "get").mockReturnValue(runs < 3);
      answer = await resume(model, folder, { compile, workers: 1 + (runs % 2) });
      for (const spy of [limit, due]) spy.mockRestore();
    }
    const { verdict, stats } = await explore(model);
    expect([runs, answer.verdict, answer.stats.generated]).toEqual([4, verdict, stats.generated]);
  });

  test.each(["Fills", "Once"])("a graph of several pages spills, and %s has the same result", async (property) => {
    const [model, notes] = [jars(15, `PROPERTY ${property}`), [] as string[]];
    const hold = vi.spyOn(EdgeTable.prototype, "hold");
    const expected = resultOf(await explore(model, { compile, workers: 1 }));
    expect(hold).not.toHaveBeenCalled();
    const shares = { "disk.shares.beforeGraph": 0.005, "disk.shares.graph": 0.0004 };
    const spillFolder = scratchFolder();
    const options = {
      compile,
      workers: 1,
      spillFolder,
      memoryMegabytes: 40,
      onNote: (text: string) => notes.push(text),
    };
    expect(resultOf(await withTuning(shares, () => explore(model, options)))).toEqual(expected);
    expect([notes, fs.readdirSync(spillFolder)]).toEqual([[expect.stringContaining("Spilling states")], []]);
    expect(hold).toHaveBeenCalled();
  });
});

/** The time is up once the coordinator has expanded so many states. */
function timeOutAfter(states: number): void {
  const next = vi.spyOn(Explorer.prototype, "next");
  vi.spyOn(Budget.prototype, "spent").mockImplementation(() => (next.mock.calls.length >= states ? "timeout" : null));
  vi.spyOn(Budget.prototype, "due", "get").mockReturnValue(true);
}

test.each([1, 2])("a limit within a batch of costly states leaves a checkpoint, with %i threads", async (workers) => {
  const model = modelOfLines(
    [
      "VARIABLE x",
      "Init == x \\in 0..199",
      "Next == \\E d \\in 1..1024 : x' = (x + (d % 2)) % 200",
      "Live == []<>(x >= 0)",
    ],
    "INIT Init\nNEXT Next\nPROPERTY Live",
  );
  const folder = scratchFolder();
  await resume(model, folder, { compile: "never", depth: 0 });
  timeOutAfter(2);
  const brief = { "scheduler.slice": 0.002, "disk.slicesToFinish": 2 };
  await withTuning(brief, () => resume(model, folder, { compile: "never", workers, eagerThreads: workers > 1 }));
  vi.restoreAllMocks();
  expect(savedIn(folder).expanded).toSatisfy((states: number) => (workers === 1 ? states === 2 : states > 2));
  expect((await resume(model, folder)).verdict.kind).toBe("holds");
});

test("under SYMMETRY, the first search is saved when it goes beyond the depth of a checkpoint", async () => {
  const [model, folder] = [jars(3, "PROPERTY Fills\nSYMMETRY Symmetry"), scratchFolder()];
  await resume(model, folder, { depth: 2 });
  const before = savedIn(folder);
  timeOutAfter(9);
  const events: number[] = [];
  await resume(model, folder, { compile: "never", onCheckpoint: ({ distinct }) => events.push(distinct) });
  vi.restoreAllMocks();
  const { reduced, counts } = savedIn(folder);
  expect([reduced.expanded, counts]).toEqual([before.reduced.expanded + 9, before.counts]);
  expect(events).toEqual([before.reduced.counts.distinct, reduced.counts.distinct]);
  expect([resultOf(await resume(model, folder)), fs.readdirSync(folder)]).toEqual([resultOf(await explore(model)), []]);
});

test("the files of the first search outlast a discarded checkpoint of the second", async () => {
  const [model, folder] = [jars(3, "PROPERTY Fills\nSYMMETRY Symmetry"), scratchFolder()];
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  const { expand } = Rounds.prototype;
  vi.spyOn(Rounds.prototype, "expand").mockImplementation(function (this: Rounds, ...args) {
    if (fs.existsSync(manifestIn(folder)) && savedIn(folder).reduced !== undefined) throw new Disagreement("a test");
    return expand.apply(this, args);
  });
  await resume(model, folder, { compile: "always", checkpointSeconds: 0, depth: 4 });
  expect(savedIn(folder)).toMatchObject({ steps: 4, warnings: [{ code: "W630" }], reduced: { steps: 4 } });
});

test("a lasso ends a search that continues after violations, and its checkpoint is removed", async () => {
  const [model, folder] = [jars(2, "INVARIANT Uneven\nPROPERTY Once"), scratchFolder()];
  await resume(model, folder, { continue: true, depth: 2 });
  const { others } = await resume(model, folder, { continue: true });
  expect([others.at(-1), fs.readdirSync(folder)]).toMatchObject([{ of: "liveness" }, []]);
});

test("the bits of a run that has not translated all formulas are not used", async () => {
  const [model, folder] = [jars(2, "PROPERTY Each"), scratchFolder()];
  const { translate } = Translator.prototype;
  vi.spyOn(Translator.prototype, "translate").mockImplementation(function (this: Translator, ...args) {
    if (!args[1]) throw new NotCheckable("the property", noSpan);
    return translate.apply(this, args);
  });
  await resume(model, folder, { compile: "always", depth: 4 });
  vi.restoreAllMocks();
  expect(resultOf(await resume(model, folder))).toEqual(resultOf(await explore(model)));
});

test.each([
  ["interpreted", "Jars", "W783"],
  ["compiled", "Jars", "W783"],
  ["second", "second", "W782"], // under SYMMETRY, format 5 starts again
  ["../checkpoint-6/second", "second", "W783"],
])("a stored checkpoint with a graph opens: %s", async (name, config, warning) => {
  const fixture = (path: string): string => fileURLToPath(new URL(`../checkpoint-5/${path}`, import.meta.url));
  const model = readModel({ spec: fixture("Jars.tla"), config: fixture(`${config}.cfg`) }, diskHost());
  const folder = scratchFolder();
  fs.cpSync(fixture(name), folder, { recursive: true });
  const answer = await resume(model, folder, { resume: true });
  const warnings = answer.warnings.filter(({ code }) => code !== warning);
  expect(warnings.length).toBe(answer.warnings.length - 1);
  expect(resultOf({ ...answer, warnings })).toEqual(resultOf(await explore(model)));
  expect([headline(answer.verdict), fs.readdirSync(folder)]).toEqual([expect.stringContaining("StaysFull"), []]);
});

test("threads continue the numbers of a checkpoint", async () => {
  const [model, folder] = [jars(3, "PROPERTY Fills"), scratchFolder()];
  await resume(model, folder, { depth: 2 });
  await resume(model, folder, { depth: 5, workers: 3, eagerThreads: true });
  const { verdict, stats } = await resume(model, folder, { workers: 2, eagerThreads: true });
  expect([verdict.kind, stats.distinct, stats.auditedStates]).toEqual(["holds", 145, 145]);
});

test.each(["", "SYMMETRY Symmetry"])("a crash at any file operation leaves a whole graph: %j", async (config) => {
  const [model, folder] = [jars(1, `PROPERTY Once\n${config}`), scratchFolder()];
  await resume(model, folder, { depth: 1 });
  const snapshots: (readonly [string, Uint8Array])[][] = [];
  const snapshot = (): void => {
    const names = fs.readdirSync(folder).filter((name) => !name.endsWith(".lock"));
    snapshots.push(names.map((name) => [name, fs.readFileSync(join(folder, name))]));
  };
  const restorers = (["renameSync", "rmSync"] as const).map((name) => intercept(name, snapshot));
  await resume(model, folder, { depth: 2 });
  for (const restore of restorers) restore();
  const [expected, starts] = [resultOf(await explore(model)), new Set<number>()];
  for (const files of snapshots) {
    const copy = scratchFolder();
    for (const [name, bytes] of files) fs.writeFileSync(join(copy, name), bytes);
    starts.add(savedIn(copy).counts.distinct);
    expect([resultOf(await resume(model, copy)), fs.readdirSync(copy)]).toEqual([expected, []]);
  }
  expect([...starts]).toEqual([4, 10]);
});

test("a damaged file of the graph is refused", async () => {
  const [model, folder] = [jars(2, "PROPERTY Fills"), scratchFolder()];
  await resume(model, folder, { depth: 3 });
  const path = join(folder, savedIn(folder).files.graph.targets.parts[0].file.name);
  fs.writeFileSync(path, fs.readFileSync(path).reverse());
  expect(headline((await resume(model, folder)).verdict)).toContain(".graph is damaged");
});

test("the atoms that another build has decided are evaluated again", async () => {
  const [model, folder] = [jars(2, "PROPERTY Fills"), scratchFolder()];
  await resume(model, folder, { compile: "always", depth: 4 });
  const manifest = JSON.parse(fs.readFileSync(manifestIn(folder), "utf8"));
  const { graph } = manifest.content.search.files;
  graph.layout = "another";
  // there, all bits are set
  for (const { file } of [...graph.stateBits.parts, ...graph.stepBits.parts]) {
    const ones = Buffer.alloc(file.bytes, 0xff);
    fs.writeFileSync(join(folder, file.name), ones);
    file.digest = digestOf(ones);
  }
  fs.writeFileSync(
    manifestIn(folder),
    JSON.stringify({ ...manifest, digest: digestOf(JSON.stringify(manifest.content)) }),
  );
  expect((await resume(model, folder)).verdict).toMatchObject({ kind: "holds", temporal: ["Fills"] });
  expect(fs.readdirSync(folder)).toEqual([]);
});

test("an environment variable that only a temporal property reads must not change", async () => {
  const text = `---- MODULE Spec ----\nEXTENDS Naturals, IOUtils\nVARIABLE x\nInit == x = 0\nNext == x' = (x + 1) % 9
Live == []<>(x < atoi(IOEnv.MAX))\n====`;
  const host = memoryHost({ "Spec.tla": text, "Spec.cfg": "INIT Init\nNEXT Next\nPROPERTY Live" });
  const model = (max: string): Model =>
    readModel({ spec: "Spec.tla" }, { ...host, environment: new Map([["MAX", max]]) });
  const folder = scratchFolder();
  await resume(model("9"), folder, { depth: 2 });
  expect(headline((await resume(model("10"), folder)).verdict)).toContain("environment variable MAX changed");
});

/** Leaves no memory while a method of the search for cycles runs. */
function starve(method: "look" | "finish"): void {
  const original = LivenessSearch.prototype[method];
  vi.spyOn(LivenessSearch.prototype, method).mockImplementation(async function (this: unknown, ...args: unknown[]) {
    const bytes = vi.spyOn(StateGraph.prototype, "bytes", "get").mockReturnValue(Infinity);
    return Reflect.apply(original, this, args).finally(() => bytes.mockRestore());
  });
}

test.each(["", "SYMMETRY Symmetry"])(
  "without memory for the cycles, safety stands and is saved: %j",
  async (config) => {
    const [model, folder] = [jars(2, `PROPERTY Fills\n${config}`), scratchFolder()];
    starve("finish");
    const answer = await resume(model, folder);
    vi.restoreAllMocks();
    expect([exitCodeOf(answer), headline(answer.verdict)]).toEqual([20, expect.stringContaining("memory ran out")]);
    expect(
      answer.covered.filter(({ extent }) => extent === "all").flatMap(({ obligations }) => obligations),
    ).toContainEqual(expect.objectContaining({ name: "Typed" }));
    expect(savedIn(folder)).toMatchObject({ queue: 0, counts: { distinct: 55 } });
    expect(resultOf(await resume(model, folder))).toEqual(resultOf(await explore(model)));
  },
);

test("an early search for cycles that lacks memory is skipped", async () => {
  starve("look");
  const judged = vi.spyOn(Budget.prototype, "check");
  const { verdict } = await explore(jars(19, "PROPERTY Fills"), { workers: 1 });
  expect([verdict.kind, judged.mock.calls.some(([bytes]) => bytes === Infinity)]).toEqual(["holds", true]);
});
