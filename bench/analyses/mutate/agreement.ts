import { headline } from "../../../src/commands/answer/index.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { reach, strengthOf, traceLength, violatesLiveness } from "../../../src/commands/portfolio/rank.ts";
import { Budget } from "../../../src/runtime/index.ts";

export interface Agreement {
  /** The explicit search and a symbolic engine both found an error or a complete answer. */
  readonly isDecidedTwice: boolean;
  readonly disagreements: readonly string[];
}

/** Runs the explicit search, the bounded search and the prover separately on a model, each for `workSeconds`. The
 *  cross-check is off, since it would turn a disagreement into an exception. */
export async function compareEngines(model: Model, workSeconds: number): Promise<Agreement> {
  const answers: { readonly name: string; readonly verdict: Verdict }[] = [];
  for (const name of ["explore", "bounded", "proof"] as const) {
    const { signal } = new Budget().child({ workSeconds: workSeconds });
    const options = { signal, workers: 1, besideOthers: true, findVacuous: false, crossCheck: false, length: 8 };
    answers.push({ name, verdict: (await runRow(strategies[name], model, options)).verdict });
  }
  const [explicit, ...symbolic] = answers.map(({ verdict }) => ["violated", "complete"].includes(strengthOf(verdict)));
  return {
    isDecidedTwice: explicit && symbolic.includes(true),
    disagreements: answers.flatMap((a) =>
      answers
        .filter((b) => refutes(a.verdict, b.verdict))
        .map((b) => `${a.name}: ${headline(a.verdict)} ${b.name}: ${headline(b.verdict)}`),
    ),
  };
}

/** Whether a counterexample lies within the steps that `claim` calls free of errors. */
export function refutes(found: Verdict, claim: Verdict): boolean {
  if (strengthOf(found) !== "violated") return false;
  if (violatesLiveness(found) && claim.kind === "unknown") return false; // its depth is about safety
  // these show only in the step after the trace
  const isInNextStep = found.kind !== "violated" && (found.kind !== "evaluation-error" || found.in === "next");
  return traceLength(found) + Number(isInNextStep) <= reach(claim);
}
