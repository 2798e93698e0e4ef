// The part `claims`: explains a counterexample of each model, and checks each "needed for state n" by evaluation.
import { explainCounterexample, verdictOfTrace } from "../../../src/analysis/explain/index.ts";
import { openTrace } from "../../../src/commands/api/replay.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { checkNeeds } from "../../../test/analysis/explain/false-needs.ts";
import { findTrace, type SearchSettings } from "./find-trace.ts";
import type { DeepModel } from "./models.ts";

/** Prints a row for each model, and returns whether all claims hold. A trace is searched for once, and then kept. */
export async function checkClaims(models: readonly DeepModel[], settings: SearchSettings): Promise<boolean> {
  console.log("| model | steps | claims | about elements | unchecked | false |\n|---|---:|---:|---:|---:|---|");
  let allHold = true;
  for (const deep of models) {
    const { name } = deep;
    const files = await findTrace(deep, settings);
    if (files === null) {
      console.log(`| ${name} | missed | | | | |`);
      continue;
    }
    const request = { spec: files.spec, config: files.config, invariants: deep.properties, deadlock: false };
    const model = readModel(request, diskHost());
    const { saved } = await openTrace(model, files.trace, {});
    if (saved === null) throw new Error(`${files.trace} cannot be read`);
    const { problem, trace } = saved;
    // Without a script's labels, the steps get those of the model.
    const states = trace.states.map((state) => (files.isScripted ? { ...state, action: null } : state));
    const found = verdictOfTrace(problem, { ...trace, states });
    if (found.kind !== "error") throw new Error(`${files.trace} is no counterexample`);
    const { claims, aboutElements, unchecked, wrong } = checkNeeds(
      problem,
      explainCounterexample(problem, found.verdict, model.sources),
    );
    const steps = found.verdict.trace.states.length - 1;
    console.log(`| ${name} | ${steps} | ${claims} | ${aboutElements} | ${unchecked} | ${wrong.join("; ") || 0} |`);
    allHold &&= wrong.length === 0;
  }
  return allHold;
}
