import { absurd } from "../../../base/invariant.ts";
import type { Obligation } from "../../../semantics/verdict/obligation.ts";
import { steps } from "../../answer/headline.ts";
import { type Mark, markedRow } from "./marks.ts";
import type { Style } from "./style.ts";

/** With more checks than this, those with the same result share a row. */
const maxRows = 6;
/** A row counts its names beyond this number. */
const maxNames = 12;
/** Longer names do not widen the column of names. */
const maxNameWidth = 40;

/** Returns the rows that list every check of a run (an "obligation") with its result, the worst first. `hint` says how
 *  to answer the checks that an error has left open. */
export function obligationRows(
  obligations: readonly Obligation[],
  style: Style,
  hint: string | null = null,
): readonly string[] {
  const sorted = worstFirst(obligations);
  const resultOf = (one: Obligation): string =>
    hint !== null && one.result.status === "unchecked" && one.result.reason === "the run stopped at an error"
      ? `not checked; ${hint}`
      : rowResult(one).replaceAll(/\s+/g, " ");
  const isCrowded = sorted.filter(({ kind }) => kind !== "assumption").length > maxRows;
  const sharesRow = ({ kind, result }: Obligation): boolean =>
    style.verbose !== true && (isCrowded || kind === "assumption" || result.status === "unchecked");
  const groups = Map.groupBy(sorted, (one) =>
    sharesRow(one) ? markOf(one) + resultOf(one) : String(sorted.indexOf(one)),
  );
  const rows = [...groups.values()].map((group) => ({ first: group[0], names: listed(namesOf(group, obligations)) }));
  const width = Math.max(0, ...rows.map(({ names }) => names.length).filter((length) => length <= maxNameWidth));
  return rows.map(({ first, names }) => markedRow(markOf(first), `${names.padEnd(width)}  ${resultOf(first)}`, style));
}

function listed(names: readonly string[]): string {
  const more = names.length > maxNames ? ` and ${names.length - maxNames} more` : "";
  return names.slice(0, maxNames).join(", ").replaceAll(/\s+/g, " ") + more;
}

function markOf({ required, result, isInitial }: Obligation): Mark {
  if (isInitial === true && result.status === "holds") return "proved";
  if (result.status === "unchecked") return required ? "open" : "skipped";
  return ({ violated: "failed", holds: "bounded", proved: "proved" } as const)[result.status];
}

/** Like `resultText`, but says what a success means for a temporal property. */
function rowResult(obligation: Obligation): string {
  const { kind, result } = obligation;
  if (kind !== "temporal" || !("within" in result)) return resultText(obligation);
  const claim =
    result.status === "proved"
      ? "proved for every fair behaviour"
      : `no violating loop of up to ${steps(result.depth)}`;
  return claim + withinText(result);
}

const withinText = (result: Obligation["result"]): string =>
  "within" in result && result.within.length > 0 ? ` within ${result.within.join(" and ")}` : "";

/** Returns the name of a check, such that "violated" and "proved" read well after it. */
export const checkName = ({ kind, name }: Obligation): string => (kind === "deadlock" ? "deadlock freedom" : name);

export const worstFirst = (obligations: readonly Obligation[]): readonly Obligation[] =>
  obligations.toSorted((a, b) => rankOf(a) - rankOf(b));

/** Ranks the worst result first. An unchecked obligation that the command does not require comes last. */
function rankOf({ required, result }: Obligation): number {
  return { violated: 0, unchecked: required ? 1 : 4, holds: 2, proved: 3 }[result.status];
}

/** Returns the names in a group. Several assumptions are shown as a count, since most have no name. A name that also
 *  occurs in another group is followed by its kind. */
function namesOf(group: readonly Obligation[], all: readonly Obligation[]): readonly string[] {
  const assumptions = group.filter(({ kind }) => kind === "assumption").length;
  const names = group.map((one) => {
    const { kind, name } = one;
    if (kind === "assumption" && assumptions > 1) return `${assumptions} assumptions`;
    if (kind === "inductive") return `inductiveness of ${name}`;
    return all.some((other) => other.name === name && !group.includes(other)) ? `${name} (${kind})` : checkName(one);
  });
  return [...new Set(names)];
}

export function resultText({ kind, name, result, isInitial }: Obligation): string {
  const within = withinText(result);
  if (isInitial === true && "within" in result) return `holds in the initial states${within}`;
  switch (result.status) {
    case "violated":
      return kind === "possible" ? "unreachable" : "violated";
    case "proved":
      return kind === "possible" ? "reached" : `proved${within}`;
    case "holds":
      return `holds up to ${steps(result.depth)}${within}`;
    case "unchecked":
      return `not checked (${causeOf(result.reason, name)})`;
    default:
      return absurd(result);
  }
}

/** Drops the opening "Live was not checked: " of a reason that is printed next to that name. */
function causeOf(reason: string, name: string): string {
  const match = /^(.+?) (?:was|were) not (?:checked|decided): /.exec(reason);
  return match?.[1].split(", ").includes(name) === true ? reason.slice(match[0].length) : reason;
}
