import type { Checked } from "../../answer/answer.ts";
import type { Learned } from "../../../proofs/results.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";

/** After an undecided `prove`, shows the inductive lemmas that it has found, as a definition that can be pasted, and a
 *  step that they fail to exclude. */
export function learnedText(learned: Learned | undefined, { problem }: Checked): string {
  if (learned === undefined || problem === null) return "";
  const { name, conjuncts, unproved, blocked } = learned;
  const invariants = checksOf(problem, "required", "state").map((check) => check.name);
  return [
    "",
    "This invariant is inductive, but too weak:",
    "",
    `${name} ==`,
    ...conjuncts.map((conjunct) => `  /\\ ${conjunct}`),
    ...(unproved.length === 0 ? [] : ["", `Given lemmas that were not proved: ${unproved.join(", ")}.`]),
    ...blockingStepLines(blocked),
    "",
    `To continue, add it to the spec and run talus induct with --inv ${[name, ...invariants].join(",")}.`,
    "",
  ].join("\n");
}

/** Shows a counterexample to induction as its first state, followed by the primed variables that change. */
function blockingStepLines(blocked: Learned["blocked"]): readonly string[] {
  if (blocked === null) return [];
  const { action, property, before, after } = blocked;
  return [
    "",
    `It does not exclude this state, which need not be reachable. There ${action} violates ${property}:`,
    ...Object.entries(before).map(([variable, value]) => `  /\\ ${variable} = ${value}`),
    ...Object.entries(after).map(([variable, value]) => `  /\\ ${variable}' = ${value}`),
  ];
}
