// Under a VIEW, real threads give the results of one. The VIEW is unsound on purpose: `hidden` records the path, and
// decides the successors and the errors.
import { expect, onTestFinished, test, vi } from "vitest";
import { explore as search } from "../../../with-verdict.ts";
import { FingerprintSet } from "../../../../src/engines/bfs/store/fingerprint-set.ts";
import { silentReporter } from "../../../../src/semantics/verdict/report.ts";
import { explore as exploreModel } from "../../../commands/portfolio/alone.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { modelOfLines, nodes } from "../../../soundness/model-of-lines.ts";
import { localHelpers } from "../local-helpers.ts";
import { plainOptions } from "../plain-options.ts";
import { resultOf, scratchFolder } from "../stored-search.ts";

/** Completing these views would list all variables, and leave no representatives to choose. */
const explore: typeof exploreModel = (spec, options) => exploreModel(spec, { ...options, trustView: true });

const r = String.raw;
const model = (config: string) =>
  modelOfLines(
    [
      "CONSTANT Node",
      "VARIABLES x, owner, hidden",
      r`Init == x = 0 /\ owner \in Node /\ hidden = 0`,
      r`Move(k) == x' = (3 * x + k + hidden) % 9001 /\ hidden' = (7 * hidden + x + k) % 1009`,
      r`Step == \E k \in 0..2 : Move(k) /\ UNCHANGED owner`,
      r`Pass == \E n \in Node \ {owner} : hidden % 3 = 0 /\ owner' = n /\ Move(5)`,
      r`Next == Step \/ Pass`,
      "View == <<x, owner>>",
      "Symmetry == Permutations(Node)",
      "Rare == hidden # 500",
      "Low == hidden < 900",
      r`Even == hidden % 2 = 0`,
      r`Smooth == [][hidden' # 1000 \/ x < 5000]_hidden`,
      r`Defined == 1 \div (hidden - 77) < 2`,
    ],
    `CONSTANT ${nodes(2)} INIT Init NEXT Next VIEW View ${config}`,
  );

const threads = { workers: 3, eagerThreads: true };

test.each([
  ["SYMMETRY Symmetry CONSTRAINT Low _POSSIBLE Even", "holds", {}],
  ["INVARIANT Rare PROPERTY Smooth", "violated", { continue: true }],
  ["INVARIANT Defined", "evaluation-error", {}],
])("the verdicts, traces, counts and coverage are those of one thread: %s", async (config, kind, options) => {
  const shared = await explore(model(config), { ...options, ...threads });
  expect([shared.verdict.kind, shared.details.search?.isShared]).toEqual([kind, true]);
  expect(resultOf(shared)).toEqual(resultOf(await explore(model(config), { ...options, workers: 1 })));
});

test("eight threads give the results of one where the VIEW and the constraints read the level", async () => {
  const spec = modelOfLines(
    [
      "VARIABLES x, hidden",
      r`Init == x = 0 /\ hidden = 0`,
      r`Next == \E k \in 0..3 : x' = (4 * x + k + hidden) % 1201 /\ hidden' = (7 * hidden + x + k) % 1009`,
      'View == <<x, TLCGet("level") % 2>>',
      r`Shallow == TLCGet("level") < 10 \/ hidden % 2 = 0`,
      "Apart == hidden' % 7 # x % 7",
    ],
    "INIT Init NEXT Next VIEW View CONSTRAINT Shallow ACTION_CONSTRAINT Apart",
  );
  const shared = await explore(spec, { workers: 8, eagerThreads: true });
  expect(shared.details.search).toMatchObject({ whole: true, isShared: true });
  expect(shared.stats.distinct).toBeGreaterThan(1201);
  expect(resultOf(shared)).toEqual(resultOf(await explore(spec, { workers: 1 })));
});

test("threads spill, and resume from checkpoints within levels, with the results of one thread", async () => {
  const options = { checkpointFolder: scratchFolder(), continue: true, memoryMegabytes: 0.4 };
  const spec = model("INVARIANT Rare");
  const stop = new AbortController();
  await explore(spec, { ...options, workers: 1, depth: 6 });
  let checkpoints = 0;
  const onCheckpoint = (): void => void (++checkpoints === 3 && stop.abort());
  await explore(spec, { ...options, ...threads, checkpointSeconds: 0, signal: stop.signal, onCheckpoint });
  const resumed = await explore(spec, { ...options, ...threads, resume: true });
  expect(resumed.stats.spilledFingerprints).toBeGreaterThan(0);
  expect(resultOf(resumed)).toEqual(resultOf(await explore(spec, { continue: true, workers: 1 })));
});

test("a violation in a dropped candidate is not reported", async () => {
  const lines = [
    "---- MODULE Spec ----",
    "EXTENDS Integers",
    "VARIABLES x, isBad",
    r`Init == x = 0 /\ isBad = FALSE`,
    r`Step == \E k \in 1..5 : x' = (5 * x + k) % 500 /\ UNCHANGED isBad`,
    r`Trip == x % 7 = 3 /\ x' = (5 * x + 5) % 500 /\ isBad' = TRUE`,
    r`Next == Step \/ Trip`,
    "View == x",
    "Good == ~isBad",
    "====",
  ];
  const problem = problemOf(lines.join("\n"), "INIT Init NEXT Next VIEW View INVARIANT Good");
  const options = { ...plainOptions, ...threads, startHelper: localHelpers(problem) };
  const { verdict, details } = await search(problem, options, silentReporter);
  expect([verdict.kind, details.search]).toMatchObject(["holds", { generated: 2572, distinct: 500, isShared: true }]);
});

test("the queue counts all unexpanded states when memory runs out during a commit", async () => {
  const grow = vi.spyOn(FingerprintSet.prototype, "beginGrowth").mockReturnValue(null);
  onTestFinished(() => grow.mockRestore());
  const lines = ["EXTENDS Integers", "VARIABLE x", "Init == x = 1", r`Next == x' \in {2 * x, 2 * x + 1}`, "View == x"];
  const problem = problemOf(["---- MODULE Spec ----", ...lines, "===="].join("\n"), "INIT Init NEXT Next VIEW View");
  const options = { ...plainOptions, ...threads, startHelper: localHelpers(problem) };
  const { verdict, details } = await search(problem, options, silentReporter);
  const { distinct, queue, degrees } = details.search;
  expect(verdict).toMatchObject({ kind: "unknown", reason: "memory" });
  expect(queue).toBe(distinct - degrees.reduce((expanded, states) => expanded + states));
});
