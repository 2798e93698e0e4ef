// The scheduling policy of `prove`, on scripted strategies.
import { expect, onTestFinished, test, vi } from "vitest";
import type { ProofResult } from "../../../src/proofs/task.ts";
import { type ProverName, proverNames } from "../../../src/commands/answer/engine-names.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bodyOf, type Request } from "../../../src/commands/portfolio/executors.ts";
import { proverRequest, runProofPortfolio } from "../../../src/commands/portfolio/proof-portfolio.ts";
import { prove } from "./alone.ts";
import { type Prover, strategyOf } from "../../../src/commands/portfolio/strategies/prover.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { begin } from "../../../src/commands/task/run.ts";
import { checkpoint, spendSeconds, workwatch } from "../../../src/runtime/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { earned, evidenceFor } from "../../earned.ts";
import { type WithVerdict, withVerdict } from "../../with-verdict.ts";

/** A strategy that finds a proof after `seconds` of work. The proof of the strategy "smaller" holds for any size. */
interface Script {
  readonly name: ProverName;
  readonly seconds: number;
  /** The size of its invariant. Up to `tuning.prove.readableClauses`, which is 7, it counts as readable. */
  readonly clauses: number;
  readonly text?: string;
  /** The seconds of its work between which it certifies an invariant. */
  readonly certifies?: readonly [from: number, to: number];
}

const requestFor = (name: ProverName, run: Prover): Request => ({
  ...proverRequest(name),
  load: async () => strategyOf(run),
  weight: 1,
  delay: 0,
});

const requestOf = (script: Script): Request => requestFor(script.name, proverOf(script));

/** Replaces the prover of a row of the table for the rest of a test. */
function replace(name: ProverName | "trace", run: Prover) {
  onTestFinished(() => void vi.restoreAllMocks());
  const spy = vi.fn(run);
  vi.spyOn(strategies[name], "load").mockResolvedValue(strategyOf(spy));
  return spy;
}

function proverOf({ name, seconds, clauses, text = "", certifies: [from, to] = [0, 0] }: Script): Prover {
  return async ({ run: { budget }, listeners }) => {
    for (let spent = 0; spent < seconds; spent += 0.05) {
      if (budget.signal.aborted) return evidenceFor({ kind: "unknown", depth: 0, reason: "interrupted", detail: "" });
      listeners?.onCertifying?.(from <= spent && spent < to);
      spendSeconds(0.05);
      await checkpoint(budget.signal);
    }
    const anySize = { sets: name === "smaller" ? ["Node"] : [], quorums: [] };
    const texts = { module: "M", text, config: "", invariant: "Inv" };
    const certificate = { ...texts, property: null, constants: [], length: 1, clauses };
    const proof = evidenceFor(earned({ kind: "proved", invariant: "", properties: [], anySize }));
    return { ...proof, engine: name, details: { certificate } };
  };
}

async function reportOf(
  requests: readonly Request[],
  invariants: readonly string[] = [],
  signal?: AbortSignal,
): Promise<WithVerdict<ProofResult>> {
  const text = '---- MODULE Spec ----\nVARIABLE x\nNode == {"a", "b"}\nInit == x = 0\nNext == x\' = x\n====\n';
  const model = readModel({ spec: "Spec.tla", invariants }, memoryHost({ "Spec.tla": text }));
  const { problem } = pose(model);
  if (problem === null) return expect.unreachable();
  return runProofPortfolio({ model, problem, run: begin({ signal }) }, requests).then(withVerdict);
}

/** Returns the name of the strategy whose proof is reported. The first script is that of the main strategy. */
const winnerOf = async (...scripts: readonly Script[]): Promise<string | null> =>
  (await reportOf(scripts.map(requestOf))).engine;

test.each([
  // Columns: the values of `isErrorReachable` that IC3 reports in turn, and the verdict.
  [[], "proved"],
  [[true], "unknown"],
  [[true, false], "proved"],
])("a proof after the claims %j that an error is reachable is %s", async (claims, expected) => {
  const run: Prover = async ({ run: { reporter } }) => {
    for (const isErrorReachable of claims) reporter.veto(isErrorReachable);
    reporter.step({ depth: 1, seconds: 0, terms: 0 });
    return evidenceFor({ kind: "unknown", depth: 0, reason: "memory", detail: "" });
  };
  const claimant = requestFor("ic3", run);
  const { verdict, details } = await reportOf([claimant, requestOf({ name: "smaller", seconds: 1, clauses: 2 })]);
  expect([verdict.kind, details.certificate !== undefined]).toEqual([expected, expected === "proved"]);
});

test("an error that the search for a more general proof finds reachable vetoes the first proof", async () => {
  replace("trace", async () => null);
  const ic3 = replace("ic3", async ({ run }) => {
    run.reporter.veto(true);
    return null;
  }).mockResolvedValueOnce(null);
  const lines = [
    "CONSTANT Node VARIABLE s",
    "Init == s = {}",
    "Next == \\E n \\in Node : s' = s \\union {n}",
    "Inv == s \\in SUBSET Node /\\ Cardinality(s) < 3",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv CONSTANT Node = {a, b}");
  const { verdict } = await prove(model, { workers: 1, strategies: ["ic3", "inductive"] });
  expect(ic3).toHaveBeenCalledTimes(2);
  expect(verdict).toMatchObject({ kind: "unknown", detail: expect.stringContaining("an error is reachable") });
});

test("guided search finds the trace of a reachable error if the prover takes too long", async () => {
  const prover = proverOf({ name: "ic3", seconds: 100, clauses: 1 });
  const run: Prover = (task) => {
    task.run.reporter.veto(true);
    return prover(task);
  };
  const { verdict } = await reportOf([requestFor("ic3", run)], ["x # 0"]);
  expect(verdict.kind).toBe("violated");
});

test("a proof that still waits for its round counts when the run is cut off", async () => {
  const limit = new AbortController();
  const ahead: Prover = async (task) => {
    const proof = await proverOf({ name: "samples", seconds: 0, clauses: 1 })(task);
    spendSeconds(50);
    setImmediate(() => limit.abort());
    return proof;
  };
  const requests = [requestOf({ name: "ic3", seconds: 1e6, clauses: 1 }), requestFor("samples", ahead)];
  const { verdict, engine } = await reportOf(requests, [], limit.signal);
  expect([verdict.kind, engine]).toEqual(["proved", "samples"]);
});

test("a prover in a worker announces its certification by events, once for each change", async () => {
  const request = requestOf({ name: "samples", seconds: 1, clauses: 1, certifies: [0.3, 0.6] });
  const seen: string[] = [];
  const model = modelOfLines(["VARIABLE x", "Init == x = 0", "Next == x' = x"], "INIT Init NEXT Next");
  const body = bodyOf(request, () => ({ model, run: begin({}) }));
  await body((event) => event.kind === "outlook" && seen.push(event.outlook.trend), new AbortController().signal);
  expect(seen).toEqual(["concluding", "open"]);
});

const searches = ["ic3", "guards", "houdini"] as const;

test.each(searches)("a long proof by %s waits for one of any size", async (first) => {
  const others = searches.map((name) => ({ name, seconds: name === first ? 1 : 100, clauses: 11 }));
  expect(await winnerOf(...others, { name: "smaller", seconds: 1.5, clauses: 12 })).toBe("smaller");
  expect(await winnerOf(...others, { name: "smaller", seconds: 50, clauses: 12 })).toBe(first);
});

const slowIc3: Script = { name: "ic3", seconds: 100, clauses: 11 };
const readableGuards: Script = { name: "guards", seconds: 1, clauses: 3 };
const laterSmaller: Script = { name: "smaller", seconds: 1.5, clauses: 2 };

test("a readable proof ends the run", async () => {
  expect(await winnerOf(slowIc3, readableGuards, laterSmaller)).toBe("guards");
});

test("a readable proof that names an element waits for one of any size", async () => {
  expect(await winnerOf(slowIc3, { ...readableGuards, text: 'x # "a"' }, laterSmaller)).toBe("smaller");
});

test.each<[string, Script, string, number]>([
  // Columns: the case, IC3's script, the winner, and the work of the run. Houdini needs 3 seconds.
  ["without a pause, the faster prover wins", { name: "ic3", seconds: 5, clauses: 1 }, "houdini", 6],
  ["the others pause during a certification", { name: "ic3", seconds: 5, clauses: 1, certifies: [1, 5] }, "ic3", 6],
  ["they resume if it fails", { name: "ic3", seconds: 50, clauses: 1, certifies: [1, 5] }, "houdini", 10],
  ["they resume if it does not end", { name: "ic3", seconds: 50, clauses: 1, certifies: [1, 50] }, "houdini", 16],
])("%s", async (_, ic3, winner, work) => {
  const worked = workwatch();
  expect(await winnerOf(ic3, { name: "houdini", seconds: 3, clauses: 1 })).toBe(winner);
  expect(Math.round(worked())).toBe(work);
});

test("every prover but guards, which only generalizes, takes part in check", async () => {
  const spies = proverNames.map((name) => replace(name, proverOf({ name: "ic3", seconds: 200, clauses: 1 })));
  const lines = ["CONSTANT Node VARIABLE s", "Init == s = {}", "Next == \\E n \\in Node : s' = s \\union {n}"];
  const model = modelOfLines(lines, "INIT Init NEXT Next CONSTANT Node = {a, b, c, d, e, f}");
  await prove(model, { workers: 1, besideOthers: true, crossCheck: false });
  expect(spies.map(({ mock }) => mock.calls.length)).toEqual(proverNames.map((name) => (name === "guards" ? 0 : 1)));
});
