import { fileAndLine, type Paint, paintFor } from "../../../core/diagnostic/index.ts";
import { firstOpen, isImplication, unfinished } from "../../../proofs/induction/obligation.ts";
import type { Checked, Induction, Suggestions } from "../../answer/answer.ts";
import { within } from "../../answer/headline.ts";
import { trustedProgram, trustLines, sizesLines } from "../qualifications.ts";
import { counterexampleSections } from "./counterexamples-text.ts";
import { lemmaSentence } from "../failing-lemmas.ts";
import { markedRow } from "./marks.ts";
import { proofLines } from "./proof-table-text.ts";
import type { Style } from "./style.ts";
import { opening, plain, type Section } from "./section.ts";
import { formatCount } from "../../../base/format-count.ts";

/** Returns the output of `induct`: whether the candidate is inductive, its obligations or a counterexample,
 *  and suggestions. */
export function inductionSections(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const paint = paintFor(style.color);
  const linesOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("");
  const head = [
    sentence(answer, induction, paint),
    ...(answer.verdict.kind === "proved" ? sizesLines(answer.verdict, answer) : []),
    ...trustLines(trustedProgram(answer.verdict, answer.solver)),
  ];
  const table = proofLines(induction, style);
  return [
    opening(head.join("\n")),
    plain(linesOf(addedLines(induction))),
    plain(linesOf([...(table.length === 0 ? [] : ["", ...table]), ...obstacleLines(answer, induction)])),
    plain(linesOf(missingLines(induction))),
    ...counterexampleSections(answer, induction, style),
    plain(linesOf(suggestionLines(induction.suggestions))),
  ];
}

/** Returns the closing rows of a failed induction: whether each failing conjunct is false, or only not inductive. */
export function lemmaRows({ lemmaTests = [] }: Induction, style: Style): readonly string[] {
  const marks = { false: "failed", true: "weak", unrefuted: "weak", untested: "open" } as const;
  return lemmaTests.map((test) => markedRow(marks[test.status], lemmaSentence(test), style));
}

function addedLines({ addedInvariants: names }: Induction): readonly string[] {
  if (names === undefined) return [];
  const pronoun = names.length === 1 ? "it" : "them";
  return [`The candidate lacked types, so Talus added the configured ${names.join(", ")}, and proved ${pronoun} too.`];
}

/** Quotes the expressions that have limited the search for counterexamples. Missing types are reported as such. */
function obstacleLines(
  { model: { sources } }: Checked,
  { obligations, missing, addedTypes }: Induction,
): readonly string[] {
  const lines = obligations.flatMap(({ obstacle }) => {
    const location = obstacle === undefined ? "" : fileAndLine(obstacle, sources);
    if (obstacle === undefined || location === "") return [];
    const [first, ...rest] = (sources.get(obstacle.file) ?? "").slice(obstacle.start, obstacle.end).split("\n");
    return `  ${first.trim()}${rest.length > 0 ? " ..." : ""}  ${location}`;
  });
  if (lines.length === 0 || (missing.length > 0 && addedTypes === undefined)) return [];
  return ["", "The search for counterexamples is incomplete because of:", ...new Set(lines)];
}

/** Returns a definition with the types that the candidate lacks, ready to paste. */
function missingLines({ missing, addedTypes }: Induction): readonly string[] {
  if (missing.length === 0) return [];
  return [
    "",
    addedTypes !== undefined
      ? "Talus has inferred the missing types, and checked them with the other conjuncts:"
      : "This definition gives the missing types. Add it to the spec, and its name to --inv:",
    "",
    `${addedTypes ?? "Types"} ==`,
    ...missing.map((conjunct) => `  /\\ ${conjunct}`),
  ];
}

function sentence({ verdict }: Checked, induction: Induction, paint: Paint): string {
  const { safety, length, obligations } = induction;
  const { name } = induction.candidate;
  const kind = length === 1 ? "an inductive invariant" : `an invariant by induction over ${length} states`;
  const failed = obligations.filter(({ answer }) => answer === "fails");
  const total = obligations.filter(({ reason }) => reason !== unfinished).length;
  const names = failed.map(({ conjunct }) => conjunct.name).join(", ");
  const fault = failed.every(isImplication) ? `does not imply ${names}` : `is not ${kind}`;
  if (failed.length > 0) return paint.error(`${name} ${fault}: ${failed.length} of ${total} obligations fail.`);
  const open = firstOpen(obligations);
  if (open !== undefined) return paint.warning(`Unknown: ${open.reason ?? "an obligation was not decided"}.`);
  if (verdict.kind === "unknown") return paint.warning(`Unknown: ${verdict.detail}.`);
  const implied = safety.length === 0 ? "" : ` and implies ${safety.map((property) => property.name).join(", ")}`;
  const limits = verdict.kind === "proved" ? within(verdict) : "";
  return paint.good(`${name} is ${kind}${limits}${implied}: it holds in every reachable state${limits}.`);
}

/** Shows the lemmas that `induct` conjectures, as definitions that can be pasted. A comment names the counterexamples
 *  that a lemma excludes; consecutive lemmas with the same comment share it. */
function suggestionLines(suggestions: Suggestions | undefined): readonly string[] {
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
