import type { Checked } from "../../answer/index.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import { searchDiagrams } from "../../engines/diagrams/search-diagrams.ts";
import { minimizeReport } from "../../engines/simulation/minimize-verdict.ts";
import { type Evidence, withOmissions } from "../../eval/verdict/evidence.ts";
import { isCounterexample } from "../../eval/verdict/verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { crossChecked } from "../../certificate/cross-check/cross-checked.ts";
import { tuning } from "../../runtime/index.ts";
import type { Options } from "../options.ts";
import { checked } from "../run/checked.ts";
import { defaultMegabytes } from "../run/machine.node.ts";
import { begin } from "../run/options.ts";
import { refused } from "../run/refused.ts";
import { notChecked } from "../../eval/verdict/omission.ts";
import { beyondSafety } from "../run/skip-checks.ts";

/** Checks safety and temporal properties on a decision diagram of all reachable states. Any other check makes a
 *  success `unknown`. `onFound` gets a counterexample before it is minimized. */
export async function diagrams(model: Model, options: Options): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("check", model, diagnostics, run);
  const { minimize = "full", seed = 1, memoryMegabytes = defaultMegabytes(), besideOthers = false } = options;
  const share = besideOthers ? tuning.diagrams.memoryShare.inPortfolio : tuning.diagrams.memoryShare.alone;
  const budget = run.budget.child({
    memoryBytes: Math.min(share * memoryMegabytes, tuning.diagrams.maxMegabytes) * 2 ** 20,
  });
  const searched = { ...withoutChecks(problem, "possible"), postcondition: null };
  const whole = { ...searched, symmetry: null, view: null };
  const reported = (result: Evidence): Checked => {
    const verdict = result.findings.find(isCounterexample);
    const evidence = withOmissions(result, notChecked(beyondSafety({ ...problem, liveness: [] })));
    if (verdict === undefined) return checked("check", model, problem, evidence, diagnostics, run);
    const depth = verdict.trace.states.length - 1;
    return checked("check", model, problem, { ...evidence, depth }, diagnostics, run, { isShortest: depth === 0 });
  };
  const givesUp = options.timeoutSeconds === undefined;
  const onSafety = (partial: Evidence): void =>
    options.onDraft?.(reported(crossChecked(whole, partial, run)), run.budget.millisecondsLeft());
  const found = await searchDiagrams(searched, { budget, seed, givesUp, onSafety }, run.reporter);
  const result = crossChecked(whole, found, run);
  if (minimize === "none" || !result.findings.some(isCounterexample)) return reported(result);
  options.onFound?.(reported(result));
  return reported(await minimizeReport(whole, result, run.budget.child(), { mode: "bfs", seed }, minimize));
}
