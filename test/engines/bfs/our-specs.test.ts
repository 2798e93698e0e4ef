import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { startExploreHelper } from "../../../src/engines/bfs/workers/start-explore-helper.ts";
import { explore, type WithVerdict } from "../../with-verdict.ts";
import type { ExploreResult } from "../../../src/engines/bfs/explore-result.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { isLong } from "../../long-checks.ts";
import { DiskFolder } from "../../../src/engines/bfs/disk/disk-folder.node.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";

interface Expectation {
  readonly spec: string;
  readonly config: string;
  readonly verdict: string;
  readonly property: string | null;
  readonly depth: number | null;
  readonly distinct: number | null;
  readonly generated: number | null;
  readonly searchDepth: number | null;
  readonly checkDeadlock: boolean;
  /** Our own counts, if they depend on the order of elements. */
  readonly explore?: { readonly distinct: number; readonly generated: number };
}

/** The membership protocol has 8 million states, so only the long checks search it with three views. */
const views = isLong ? 3 : 2;

/** TLC's counts with two views. */
const withTwoViews = { constants: ["MaxViewNum=2"], distinct: 457_736, generated: 4_669_617, searchDepth: 25 };

const specs = join(import.meta.dirname, "../../../specs");
const rows = readdirSync(specs, { recursive: true })
  .map(String)
  .filter((f) => f.endsWith("expect.json"))
  .sort()
  .flatMap((file) => {
    const list = JSON.parse(readFileSync(join(specs, file), "utf8")) as readonly Expectation[]; // our own file
    return list.map((e) => ({
      ...e,
      ...(e.distinct === 8_313_096 && views === 2 ? withTwoViews : {}),
      folder: join(specs, file, ".."),
      name: `${file.replace("/expect.json", "")}/${e.config}`,
    }));
  })
  .filter((row) => row.distinct !== null);

type Row = (typeof rows)[number];

function modelOf({ folder, spec, config, constants, checkDeadlock }: Row, request = {}) {
  const files = { spec: join(folder, spec), config: join(folder, config), constants };
  return readModel({ ...files, ...request, ...(checkDeadlock ? {} : { deadlock: false }) }, diskHost());
}

async function search(
  row: Row,
  workers: number,
  eagerThreads = false,
  request = {},
  limits = {},
): Promise<WithVerdict<ExploreResult>> {
  const model = modelOf(row, request);
  const { problem } = pose(model);
  if (problem === null) throw new Error(`${row.name} is read without errors`);
  return explore(
    problem,
    {
      depth: null,
      workers,
      compile: "never",
      eagerThreads,
      seed: 1,
      budget: new Budget(),
      now: () => 0,
      startHelper: startExploreHelper(model, 1024),
      ...limits,
    },
    silentReporter,
  );
}

/** Splits a model into the invariants at the end of its configuration, and everything else. */
function partsOf({ folder, spec, config, checkDeadlock }: Row) {
  const text = readFileSync(join(folder, config), "utf8").replace(/^\\\*.*\n/gm, "");
  const [rest, names = ""] = text.split(/^INVARIANTS\n((?: {2}\w+\n)+)(?![^])/m);
  return { rest: [folder, spec, checkDeadlock, rest].join(), invariants: names.match(/\w+/g) ?? [] };
}

const sharedSearches = new Map<string, Promise<WithVerdict<ExploreResult>>>();

/** Correct models that differ only in their invariants share one search, which checks the invariants of all. */
function searchOnce(row: Row): Promise<WithVerdict<ExploreResult>> {
  const { rest } = partsOf(row);
  const group = rows.filter((other) => other.verdict === "holds" && partsOf(other).rest === rest);
  if (row.verdict !== "holds" || group.length === 1) return search(row, 1);
  const invariants = group.flatMap((other) => partsOf(other).invariants);
  const result = sharedSearches.get(rest) ?? search(row, 1, false, { invariants });
  sharedSearches.set(rest, result);
  return result;
}

test.each(rows)(
  "$name",
  async (row) => {
    const {
      verdict,
      details: { search: found },
    } = await searchOnce(row);
    expect({
      verdict: verdict.kind,
      property: verdict.kind === "violated" ? verdict.property : null,
      depth: "trace" in verdict ? verdict.trace.states.length - 1 : null,
      distinct: found.distinct,
      generated: found.generated,
      searchDepth: found.depth,
    }).toEqual({
      verdict: row.verdict,
      property: row.property,
      depth: row.depth,
      distinct: row.explore?.distinct ?? row.distinct,
      generated: row.explore?.generated ?? row.generated,
      searchDepth: row.searchDepth,
    });
  },
  1_200_000,
);

const threaded = rows
  .filter((row) => (row.distinct ?? 0) <= 100_000)
  .flatMap((row) => [2, 8].map((workers) => ({ ...row, workers })));

test.each(threaded)("$name with $workers threads from the first level on", async (row) => {
  const {
    verdict,
    details: { search: found },
  } = await search(row, row.workers, true);
  expect([verdict.kind, "trace" in verdict ? verdict.trace.states.length - 1 : null]).toEqual([row.verdict, row.depth]);
  if (verdict.kind !== "holds") return; // the counts at an error depend on the order
  const { distinct, generated } = row.explore ?? row;
  expect([found.distinct, found.generated, found.depth]).toEqual([distinct, generated, row.searchDepth]);
});

test.each([2, 3])("%i threads find the same states at the same depth", async (workers) => {
  const row = rows.find((r) => r.config === "TokenRing.cfg");
  if (row === undefined) throw new Error("TokenRing is one of our specs");
  const {
    verdict,
    details: { search: found },
  } = await search(row, workers);
  expect(verdict.kind).toBe("holds");
  expect([found.distinct, found.generated, found.depth, found.queue]).toEqual([
    row.distinct,
    row.generated,
    row.searchDepth,
    0,
  ]);
  expect(found.actions.reduce((sum, a) => sum + a.taken, 0)).toBe(row.generated);
  expect(found.degrees.reduce((sum, n) => sum + n, 0)).toBe(row.distinct);
});

test("two threads that spill to disk find TLC's counts", async () => {
  const row = rows.find((r) => r.config === "ClusterMembership.cfg");
  if (row === undefined) throw new Error("ClusterMembership is one of our specs");
  const disk = new DiskFolder({ parent: temporaryFolder() }, undefined);
  const limits = { disk, budget: new Budget({ memoryBytes: (isLong ? 128 : 8) * 2 ** 20 }) };
  const { stats, details } = await search(row, 2, true, {}, limits).finally(() => disk.close());
  expect([details.search.distinct, details.search.generated]).toEqual([row.distinct, row.generated]);
  expect(stats.spilledFingerprints).toBeGreaterThan(0);
});

test("with two threads a violation is still a shortest one", async () => {
  const row = rows.find((r) => r.config === "ClusterMembership_LeaveDetection.cfg");
  if (row === undefined) throw new Error("ClusterMembership is one of our specs");
  const { verdict } = await search(row, 2);
  if (verdict.kind !== "violated") throw new Error(verdict.kind);
  expect([verdict.property, verdict.trace.states.length - 1]).toEqual([row.property, row.depth]);
});
