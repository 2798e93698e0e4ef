import { fileAndLine, type Paint, paintFor } from "../../core/diagnostic/index.ts";
import { firstOpen, isImplication, unfinished } from "../../certificate/induction/obligation.ts";
import type { Checked, Induction } from "../../answer/answer.ts";
import { within } from "../../answer/headline.ts";
import { trustedProgram, trustLines } from "../trusted-program.ts";
import { counterexampleSections } from "./counterexamples-text.ts";
import { proofLines } from "./proof-table-text.ts";
import { sizesLines } from "./sizes-lines.ts";
import type { Style } from "./style.ts";
import { suggestionLines } from "./suggestion-lines.ts";
import { essential, plain, type Section } from "./section.ts";

/** Returns the output of `induct`: whether the candidate is inductive, its obligations, a counterexample for each that
 *  fails, and suggestions. */
export function inductionSections(answer: Checked, induction: Induction, style: Style): readonly Section[] {
  const paint = paintFor(style.color);
  const linesOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join("");
  const head = [
    sentence(answer, induction, paint),
    ...(answer.verdict.kind === "proved" ? sizesLines(answer.verdict) : []),
    ...trustLines(trustedProgram(answer.verdict, answer.solver)),
  ];
  return [
    essential(linesOf(head)),
    plain(
      linesOf(["", ...proofLines(induction, style), ...obstacleLines(answer, induction), ...missingLines(induction)]),
    ),
    ...counterexampleSections(answer, induction, style),
    plain(linesOf(suggestionLines(induction.suggestions))),
  ];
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
