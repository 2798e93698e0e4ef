import type { Checked } from "../../answer/index.ts";
import type { Sources } from "../../../core/diagnostic/index.ts";
import { outDegree, type SearchStatistics } from "../../../engines/shared/states/counters.ts";
import { actionPlace } from "../../../core/trace/index.ts";

/** What is said at the end of a search through states, in TLC's words. `whole` says that no state is left; only then is
 *  there an out-degree. */
export function stateReport(
  search: SearchStatistics,
  options: { readonly coverage: boolean; readonly whole: boolean; readonly sources: Sources },
): readonly string[] {
  const { generated, distinct, queue, depth } = search;
  const degree = outDegree(search.degrees);
  const lines = [
    `${generated} states generated, ${distinct} distinct states found, ${queue} states left on queue.`,
    options.whole
      ? `The depth of the complete state graph search is ${depth}.`
      : `The depth of the search so far is ${depth}.`,
  ];
  if (options.whole && search.degrees.length > 0) {
    const range = `minimum is ${degree.least}, the maximum ${degree.greatest} and the 95th percentile is ${degree.percentile95}`;
    lines.push(
      `The average outdegree of the complete state graph is ${Math.round(degree.average)}${search.isShared ? "" : ` (${range})`}.`,
    );
  }
  if (options.whole && distinct > 0) lines.push(collisionText(search));
  if (search.addedToView !== undefined) lines.push(addedToViewText(search.addedToView));
  const { violations = 0, checkpoint } = search;
  if (violations > 0) lines.push(`${violations} ${violations === 1 ? "violation" : "violations"} found.`);
  if (checkpoint !== undefined) lines.push(`The search can resume from the checkpoint in ${checkpoint}.`);
  return options.coverage ? [...lines, ...coverageLines(search, options.sources)] : lines;
}

/** Returns the lines of `stateReport` that qualify a success of `check`. */
export function searchNotes({ verdict, details: { search } }: Checked): string {
  if (search === undefined || verdict.kind !== "holds") return "";
  const view = search.addedToView === undefined ? [] : [addedToViewText(search.addedToView)];
  return [...view, ...(mayCollide(search) ? [collisionText(search)] : [])].map((line) => `${line}\n`).join("");
}

const addedToViewText = (variables: readonly string[]): string =>
  `The VIEW was completed with ${variables.join(", ")}, on which an error may depend. --trust-view gives TLC's counts.`;

type Totals = Pick<SearchStatistics, "generated" | "distinct">;

/** TLC's estimate: each state that was generated and found in the set may have been a different one with the same 64
 *  bits. For a long search it exceeds 1, so that gets the birthday bound. */
const collision = ({ generated, distinct }: Totals): number => (distinct * Math.max(0, generated - distinct)) / 2 ** 64;

/** The chance that two of the distinct states have one fingerprint. */
const birthdayBound = ({ distinct }: Totals): number => -Math.expm1(-(distinct ** 2) / 2 ** 65);

/** Whether the chance of a collision is worth a second run. */
const mayCollide = (totals: Totals): boolean => birthdayBound(totals) >= 0.001;

function collisionText(totals: Totals): string {
  if (!mayCollide(totals)) return `Probability of a fingerprint collision: ${collision(totals).toExponential(1)}.`;
  const percent = (100 * birthdayBound(totals)).toFixed(1);
  return `Probability of a fingerprint collision: ${percent} %. A run with another --seed has other fingerprints.`;
}

/** A line an action, as in TLC's coverage: `<Name place>: new states:all states that it led to`. */
function coverageLines({ actions }: SearchStatistics, sources: Sources): readonly string[] {
  const rank = (name: string): number => (name === "Init" ? 0 : 1);
  const inOrder = [...actions].sort(
    (a, b) =>
      rank(a.name) - rank(b.name) ||
      (a.span.file < b.span.file ? -1 : a.span.file > b.span.file ? 1 : a.span.start - b.span.start),
  );
  return [
    "The coverage statistics: distinct and generated states per action.",
    ...inOrder.map((a) => `<${a.name} ${actionPlace(a, sources)}>: ${a.found}:${a.taken}`),
  ];
}
