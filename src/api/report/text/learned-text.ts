import type { Checked, Learned } from "../../../answer/answer.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";

/** The inductive lemmas of an undecided `prove` as a definition that can be pasted, and the step that blocks the rest. */
export function learnedText(learned: Learned | undefined, { problem }: Checked): string {
  if (learned === undefined || problem === null) return "";
  const { name, conjuncts, unproved, blocked } = learned;
  const invariants = checksOf(problem, "required", "state").map((check) => check.name);
  const step =
    blocked === null
      ? []
      : [
          "",
          `It does not exclude this state, which need not be reachable. There ${blocked.action} violates ${blocked.property}:`,
          ...Object.entries(blocked.before).map(([variable, value]) => `  /\\ ${variable} = ${value}`),
          ...Object.entries(blocked.after).map(([variable, value]) => `  /\\ ${variable}' = ${value}`),
        ];
  return [
    "",
    "This invariant is inductive, but too weak:",
    "",
    `${name} ==`,
    ...conjuncts.map((conjunct) => `  /\\ ${conjunct}`),
    ...(unproved.length === 0 ? [] : ["", `Given lemmas that were not proved: ${unproved.join(", ")}.`]),
    ...step,
    "",
    `To continue, add it to the spec and run talus induct with --inv ${[name, ...invariants].join(",")}.`,
    "",
  ].join("\n");
}
