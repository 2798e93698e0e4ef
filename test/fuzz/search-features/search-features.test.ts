// Differential test of the breadth-first search against a naive one, on random combinations of the features that change
// a search. Verdicts, trace lengths and state counts must be equal. The naive search is checked against TLC.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { runTlc } from "../../../src/analysis/tlc/run-tlc.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import type { ExploreResult } from "../../../src/engines/bfs/explore-result.ts";
import { printValue, type Value } from "../../../src/core/value/index.ts";
import { explore, type WithVerdict } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { localHelpers } from "../../engines/bfs/local-helpers.ts";
import { plainOptions } from "../../engines/bfs/plain-options.ts";
import { testWithTlc } from "../../with-tlc.ts";
import { type Combination, combinations, filesOf, fromStored, type State, sharedViews } from "./combination.ts";
import { type Expected, referenceSearch, traceFault } from "./reference-search.ts";
import { isLong } from "../../long-checks.ts";

type Files = ReturnType<typeof filesOf>;

/** Returns the files of a combination, the result of the reference search, and the verdict after the POSTCONDITION. */
function prepare(combination: Combination): { files: Files; expected: Expected; verdict: string } {
  const expected = referenceSearch(combination);
  const isPostFalse = expected.states === null && combination.postcondition?.holds === false;
  const files = filesOf(combination, expected[combination.postcondition?.of ?? "register"]);
  return { files, expected, verdict: isPostFalse ? "Post" : expected.verdict };
}

const textOf = (files: Files): string => `${Object.values(files).join("\n")}\n`;

function problemOfFiles(files: Files): Problem {
  const { problem } = pose(readModel({ spec: "Spec.tla" }, memoryHost(files)), { checks: ["POSTCONDITION"] });
  if (problem === null) throw new Error(`this model has errors:\n${textOf(files)}`);
  return problem;
}

function nameOf(verdict: Verdict): string {
  if (verdict.kind === "violated") return verdict.property;
  if (verdict.kind === "assumption") return verdict.name;
  if (verdict.kind === "unknown") return verdict.cause ?? verdict.detail;
  if (verdict.kind === "holds" && verdict.isExit) return "exit";
  // a search that reads registers is a sample, even if it has run to its end
  return verdict.kind === "holds" && !verdict.complete && verdict.sampled === undefined ? "incomplete" : verdict.kind;
}

function stateOf([phase, faults, owners]: readonly Value[]): State {
  return { phase: Number(phase), faults: Number(faults), owners: printValue(owners).match(/\w/g) ?? [] };
}

test("combinations of VIEW, constraints, SYMMETRY, registers and threads agree with a naive search", async () => {
  const verdicts = new Set<string>();
  let parallelRuns = 0;
  const agrees = async (combination: Combination): Promise<void> => {
    const { files, expected, verdict } = prepare(combination);
    const [text, problem] = [textOf(files), problemOfFiles(files)];
    const options = {
      ...plainOptions,
      workers: combination.workers,
      eagerThreads: true,
      startHelper: localHelpers(problem),
    };
    const report = await explore(problem, options, silentReporter);
    const found = report.verdict;
    const trace = "trace" in found ? found.trace.states.map(({ values }) => stateOf(values)) : null;
    const { generated, distinct, isShared } = report.details.search;
    expect({ verdict: nameOf(found), states: trace?.length ?? null, generated, distinct }, text).toEqual({
      verdict,
      states: expected.states,
      generated: expected.generated,
      distinct: expected.distinct,
    });
    // an ended search succeeds only if its POSTCONDITION is all that was asked
    if (verdict === "exit" && found.kind === "holds")
      expect(text).not.toMatch(/^(INVARIANT|PROPERTY|CHECK_DEADLOCK TRUE)/m);
    if (trace !== null) expect(traceFault(combination, trace, expected.verdict), text).toBeNull();
    verdicts.add(verdict);
    if (isShared) parallelRuns++;
  };
  await fc.assert(fc.property(combinations, agrees), { numRuns: isLong ? 10_000 : 250 });
  // the test is not vacuous: every verdict has occurred, and several searches really used threads
  expect([...verdicts].sort()).toEqual(["Invariant", "Post", "Property", "deadlock", "exit", "holds"]);
  expect(parallelRuns).toBeGreaterThan(5);
});

test("under a VIEW, threads change no verdict, trace, count or coverage, also after violations", async () => {
  let parallelRuns = 0;
  const agrees = async (combination: Combination, maxViolations: number | undefined): Promise<void> => {
    const { files } = prepare(combination);
    const problem = problemOfFiles(files);
    const options = { ...plainOptions, maxViolations };
    const threads = { workers: combination.workers, eagerThreads: true, startHelper: localHelpers(problem) };
    const report = await explore(problem, { ...options, ...threads }, silentReporter);
    expect(outcomeOf(report), textOf(files)).toEqual(outcomeOf(await explore(problem, options, silentReporter)));
    if (report.details.search.isShared) parallelRuns++;
  };
  const maxViolations = fc.constantFrom(undefined, 2, 100);
  const property = fc.property(sharedViews, maxViolations, agrees);
  await fc.assert(property, { numRuns: isLong ? 5_000 : 80 });
  expect(parallelRuns).toBeGreaterThan(30);
});

function outcomeOf({ verdict, others, warnings, details }: WithVerdict<ExploreResult>): unknown {
  const { bytes: _, isShared: __, ...counts } = details.search;
  const traces = [verdict, ...others].map((v) => [
    nameOf(v),
    "trace" in v && v.trace.states.map((s) => stateOf(s.values)),
  ]);
  return { traces, warnings, counts };
}

/** The name that `runTlc` gives to each of our verdicts. */
const tlcVerdicts: Readonly<Record<string, string>> = {
  holds: "holds",
  exit: "holds",
  deadlock: "deadlock",
  Invariant: "invariant",
  Property: "action-property",
  Post: "postcondition",
};

testWithTlc("the naive search agrees with TLC", {
  recording: new URL("tlc-answers.jsonl", import.meta.url),
  inputs: () => fc.sample(combinations, { numRuns: isLong ? 100 : 16 }),
  async askTlc(combination: Combination, jar) {
    const files = new Map(Object.entries(prepare(combination).files));
    const settings = { jar, java: "java", milliseconds: null, signal: plainOptions.budget.signal };
    const answer = await runTlc({ files, root: "Spec.tla", config: "Spec.cfg", arguments: [] }, settings);
    if (answer.kind !== "ran") throw new Error("TLC did not run");
    const { verdict, generated, distinct } = answer.run;
    const kind = verdict.kind === "violated" ? verdict.of : verdict.kind;
    const isPostFalse = kind === "unknown" && /Postcondition Post .* is false/.test(answer.output);
    return { kind: isPostFalse ? "postcondition" : kind, generated, distinct };
  },
  judge(combination, { kind, generated, distinct }) {
    const { files, expected, verdict } = prepare(fromStored(combination));
    expect(kind, textOf(files)).toBe(tlcVerdicts[verdict]);
    // TLC prints no counts after an error in an initial state
    if (distinct !== null)
      expect([generated, distinct], textOf(files)).toEqual([expected.generated, expected.distinct]);
  },
});
