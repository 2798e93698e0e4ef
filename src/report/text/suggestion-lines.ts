import type { Suggestions } from "../../answer/answer.ts";
import { formatCount } from "../../base/format-count.ts";

/** Shows the lemmas that `induct` conjectures, as definitions that can be pasted. A comment names the counterexamples
 *  that a lemma excludes; consecutive lemmas with the same comment share it. */
export function suggestionLines(suggestions: Suggestions | undefined): readonly string[] {
  if (suggestions === undefined) return [];
  const { sampledStates, lemmas, isCutShort } = suggestions;
  if (lemmas.length === 0) return ["", "The search for conjectures ran out of work before it found one."];
  const comments = lemmas.map(({ excludes: [first, ...others] }) => {
    if (first === undefined) return "\\* excludes other counterexamples to the same obligations";
    const more = others.length === 0 ? "" : `, and ${others.length} more`;
    const step = first.action === null ? "" : ` under ${first.action}`;
    return `\\* excludes the counterexample for ${first.conjunct}${step}${more}`;
  });
  const states = `${formatCount(sampledStates)} sampled reachable ${sampledStates === 1 ? "state" : "states"}`;
  return [
    "",
    `Conjectures, true in ${states} but not proved. Add one to the spec, and its name to --inv:`,
    ...lemmas.flatMap(({ name, text }, i) => [
      ...(comments[i] === comments[i - 1] ? [] : ["", comments[i]]),
      `${name} == ${text}`,
    ]),
    ...(isCutShort ? ["", "The search for further conjectures ran out of work."] : []),
  ];
}
