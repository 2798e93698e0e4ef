// The scheduling policy of `prove`, on scripted strategies.
import { expect, onTestFinished, test, vi } from "vitest";
import type { ProofResult } from "../../src/engines/prover/prove-options.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { type ProofRequest as Request, runProofPortfolio } from "../../src/portfolio/proof-portfolio.ts";
import { prove } from "../../src/portfolio/commands/prove.ts";
import { traceByWalks } from "../../src/portfolio/proof/trace-by-walks.ts";
import { noProof } from "../../src/portfolio/result.ts";
import { provers } from "../../src/portfolio/provers.ts";
import { begin } from "../../src/portfolio/run/options.ts";
import type { Strategy } from "../../src/portfolio/strategy.ts";
import { checkpoint, spendSeconds } from "../../src/runtime/index.ts";
import { bareResult } from "../../src/eval/verdict/result.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

/** A strategy that finds a proof of `clauses` clauses after `seconds` of work. The proof of `smaller` is for any
 *  size. */
type Script = readonly [name: string, seconds: number, clauses: number, text?: string];

function requestOf([name, seconds, clauses, text = ""]: Script): Request {
  const run: Strategy["run"] = async ({ run: { budget } }) => {
    for (let spent = 0; spent < seconds; spent += 0.05) {
      if (budget.signal.aborted) return bareResult({ kind: "unknown", depth: 0, reason: "interrupted", detail: "" });
      spendSeconds(0.05);
      await checkpoint(budget.signal);
    }
    const anySize = { sets: name === "smaller" ? ["Node"] : [], quorums: [] };
    const texts = { module: "M", text, config: "", invariant: "Inv" };
    const certificate = { ...texts, property: null, constants: [], length: 1, clauses };
    const proof = bareResult({ kind: "proved", invariant: "", properties: [], anySize });
    return { ...proof, engine: name, details: { certificate } };
  };
  return { strategy: { name, delay: 0, weight: 1, run }, options: {} };
}

async function reportOf(requests: readonly Request[], invariants: readonly string[] = []): Promise<ProofResult> {
  const text = '---- MODULE Spec ----\nVARIABLE x\nNode == {"a", "b"}\nInit == x = 0\nNext == x\' = x\n====\n';
  const model = readModel({ spec: "Spec.tla", invariants }, memoryHost({ "Spec.tla": text }));
  const { problem } = pose(model);
  if (problem === null) return expect.unreachable();
  return runProofPortfolio({ model, problem, run: begin({}) }, { requests });
}

const winnerOf = async (...scripts: readonly Script[]): Promise<string | null> =>
  (await reportOf(scripts.map(requestOf))).engine;

test.each([
  [[], "proved"],
  [[true], "unknown"],
  [[true, false], "proved"],
])("a proof after the claims %j that an error is reachable is %s", async (claims, expected) => {
  const run: Strategy["run"] = async ({ run: { reporter } }) => {
    for (const isErrorReachable of claims) reporter.step({ depth: 0, seconds: 0, terms: 0, isErrorReachable });
    reporter.step({ depth: 1, seconds: 0, terms: 0 });
    return bareResult({ kind: "unknown", depth: 0, reason: "memory", detail: "" });
  };
  const claimant: Request = { strategy: { name: "ic3", delay: 0, weight: 1, run }, options: {} };
  const { verdict, details } = await reportOf([claimant, requestOf(["smaller", 1, 2])]);
  expect([verdict.kind, details.certificate !== undefined]).toEqual([expected, expected === "proved"]);
});

test("an error that the search for a more general proof finds reachable vetoes the first proof", async () => {
  const ic3 = vi.spyOn(provers, "ic3").mockResolvedValueOnce(null);
  vi.spyOn(traceByWalks, "run").mockResolvedValue(noProof);
  onTestFinished(() => void vi.restoreAllMocks());
  ic3.mockImplementation(async ({ run }) => {
    run.reporter.step({ depth: 0, seconds: 0, terms: 0, isErrorReachable: true });
    return null;
  });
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

test("guided search finds the trace of a reachable error if the strategy itself is slow to", async () => {
  const { strategy } = requestOf(["ic3", 100, 1]);
  const run: Strategy["run"] = (task) => {
    task.run.reporter.step({ depth: 0, seconds: 0, terms: 0, isErrorReachable: true });
    return strategy.run(task);
  };
  const { verdict } = await reportOf([{ strategy: { ...strategy, run }, options: {} }], ["x # 0"]);
  expect(verdict.kind).toBe("violated");
});

test.each(["ic3", "guards", "houdini"])("a long proof by %s waits for one of any size", async (first) => {
  const others = ["ic3", "guards", "houdini"].map((name): Script => [name, name === first ? 1 : 100, 11]);
  expect(await winnerOf(...others, ["smaller", 1.5, 12])).toBe("smaller");
  expect(await winnerOf(...others, ["smaller", 50, 12])).toBe(first);
});

test("a readable proof ends the run", async () => {
  expect(await winnerOf(["ic3", 100, 11], ["guards", 1, 3], ["smaller", 1.5, 2])).toBe("guards");
});

test("a readable proof that names an element waits for one of any size", async () => {
  expect(await winnerOf(["ic3", 100, 11], ["guards", 1, 3, 'x # "a"'], ["smaller", 1.5, 2])).toBe("smaller");
});

test("only the main strategy's proof waits for a shorter one by the guards", async () => {
  expect(await winnerOf(["ic3", 1, 20], ["guards", 1.5, 9], ["houdini", 100, 1])).toBe("guards");
  expect(await winnerOf(["ic3", 100, 1], ["guards", 1.5, 9], ["houdini", 1, 20])).toBe("houdini");
});
