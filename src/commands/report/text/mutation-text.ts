import { plural } from "../../../base/format-count.ts";
import { headline } from "../../answer/headline.ts";
import type { Checked } from "../../answer/index.ts";
import {
  idleProperties,
  type Mutant,
  mutantStatuses,
  type MutationReport,
  mutationScore,
  outcomeOfMutation,
  scoredPart,
  withStatus,
} from "../../answer/mutation.ts";
import { fileAndLine, paintFor, renderPlace } from "../../../core/diagnostic/index.ts";
import { inAlgorithm } from "../../../core/trace/algorithm.ts";
import { oneLine } from "../../../semantics/problem/source-text.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { isScored } from "../../../frontend/mutation/operators.ts";
import { skipsStates } from "../../portfolio/rank.ts";
import type { Style } from "./style.ts";

/** Shows surviving mutants as code frames, then the other mutants one per line (unless `brief`), then the totals. */
export function mutationText(original: Checked, report: MutationReport, style: Style & { brief?: boolean }): string {
  const { model } = original;
  const paint = paintFor(style.color);
  const survivors = withStatus(report, "survived").map(
    ({ id, description, span }) =>
      `${paint.error(`Mutant ${id} survived`)}: ${description}\n${renderPlace(span, model.sources, style)}`,
  );
  const lists = groupsOf(report)
    .filter(({ mutants }) => mutants.length > 0 && style.brief !== true)
    .map(({ title, mutants }) => {
      const rows = mutants.map((mutant) => row(mutant, model, style));
      return [paint.strong(`${title}:`), ...rows].join("\n");
    });
  const ending = [`Original: ${headline(original.verdict)}`, ...summary(report)].join("\n");
  return `${[...survivors, ...lists, ending].join("\n\n")}\n`;
}

/** Groups the mutants that did not survive. A mutant is listed under each property that kills it. */
function groupsOf(report: MutationReport): readonly { readonly title: string; readonly mutants: readonly Mutant[] }[] {
  const killers = new Set(report.mutants.flatMap(({ killedBy }) => killedBy));
  return [
    { title: "Undecided", mutants: withStatus(report, "undecided") },
    { title: "Equivalent (at most stuttering steps change)", mutants: withStatus(report, "equivalent") },
    ...[...killers].map((name) => ({
      title: `Killed by ${name}`,
      mutants: report.mutants.filter(({ killedBy }) => killedBy.includes(name)),
    })),
    { title: "Deadlock", mutants: withStatus(report, "deadlock") },
    { title: "Evaluation error", mutants: withStatus(report, "evaluation-error") },
  ];
}

/** Describes a mutant on one line. An undecided one gets a second line, which says how far its search got. */
function row(
  { id, span, description, status, verdict }: Mutant,
  { sources, algorithms }: Model,
  { width }: Style,
): string {
  const code = oneLine(sources.get(span.file)?.slice(span.start, span.end) ?? "");
  const place = fileAndLine(span, sources) || fileAndLine(inAlgorithm(span, algorithms), sources);
  const line = `${String(id).padStart(5)}  ${place}  ${description}: ${code}`;
  const covered = status === "undecided" && verdict !== null ? `\n       ${headline(verdict)}` : "";
  return `${line.length > width ? `${line.slice(0, width - 3)}...` : line}${covered}`;
}

/** The words for a status in the totals, where they differ from its name. */
const labels: Readonly<Record<string, string>> = {
  deadlock: "with a deadlock",
  "evaluation-error": "with an evaluation error",
  pending: "not checked before the run ended",
};

/** Returns a line such as `5 mutants: 2 killed, 3 survived.`, or none if there are no mutants. */
function totals(report: MutationReport, qualifier: string): readonly string[] {
  const counts = mutantStatuses.flatMap((status) => {
    const { length } = withStatus(report, status);
    return length === 0 ? [] : [`${length} ${labels[status] ?? status}`];
  });
  return counts.length === 0 ? [] : [`${plural(report.mutants.length, "mutant")}${qualifier}: ${counts.join(", ")}.`];
}

function summary(report: MutationReport): readonly string[] {
  const { mutants, threshold, properties } = report;
  if (mutants.length === 0) return ["No mutants: Next has no guard, comparison, \\A or update."];
  const idle = idleProperties(report);
  const outcome = { passed: "is met", failed: "is not met", unknown: "is undecided" }[outcomeOfMutation(report)];
  return [
    ...totals(scoredPart(report), ""),
    ...totals(
      { ...report, mutants: mutants.filter((mutant) => !isScored(mutant)) },
      " of IF conditions, outside the score",
    ),
    ...(properties.length === 0 ? ["The configuration names no invariant or temporal property."] : []),
    ...(properties.length < 2
      ? []
      : ["A mutant stops at its first violation; to see what one invariant needs, use --inv."]),
    ...(idle.length === 0 ? [] : [`Properties that killed nothing: ${idle.join(", ")}.`]),
    ...scoreLines(scoredPart(report)),
    ...(threshold === undefined ? [] : [`The threshold of ${threshold} % ${outcome}.`]),
  ];
}

/** Returns the mutation score, or the reasons why it cannot be computed. */
function scoreLines(report: MutationReport): readonly string[] {
  const open = withStatus(report, "undecided", "pending");
  const score = mutationScore(report);
  if (open.length === 0) return score === null ? [] : [`Mutation score: ${Math.floor(score)} %.`];
  const reasons = open.map(undecidedReason);
  return [
    `No mutation score, because ${open.length} ${open.length === 1 ? "mutant was" : "mutants were"} not decided:`,
    ...[...new Set(reasons)].map((reason) => `  ${reasons.filter((other) => other === reason).length}: ${reason}`),
  ];
}

function undecidedReason({ verdict }: Mutant): string {
  if (verdict === null) return "the run ended first";
  if (verdict.kind === "error") return headline(verdict);
  if (verdict.kind === "unknown" && verdict.reason === "memory") return "memory ran out";
  if (verdict.kind === "unknown" && verdict.reason === "incomplete" && verdict.cause !== "walks") return verdict.detail;
  return skipsStates(verdict) ? "a VIEW hid states" : "the budget ran out; --timeout allows more retries";
}
