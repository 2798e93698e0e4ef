import { absurd } from "../../../base/invariant.ts";
import type { Obligation } from "../../../semantics/verdict/obligation.ts";
import { groupBy } from "../../../base/group-by.ts";

/** Returns one line that lists every check of a run (an "obligation"), grouped by result with the worst first:
 *  `Checks: Safe: violated; TypeOK, no deadlock: proved.` It is empty if there are no checks. */
export function obligationsText(obligations: readonly Obligation[]): string {
  const groups = groupBy(worstFirst(obligations), resultText);
  const parts = [...groups].map(([result, group]) => `${namesOf(group, obligations).join(", ")}: ${result}`);
  return parts.length === 0 ? "" : `Checks: ${parts.join("; ").replaceAll(/\s+/g, " ")}.\n`;
}

export const worstFirst = (obligations: readonly Obligation[]): readonly Obligation[] =>
  obligations.toSorted((a, b) => rankOf(a) - rankOf(b));

/** Returns the same as a table, with a line for each check. */
export function obligationsTable(obligations: readonly Obligation[]): string {
  const rows = worstFirst(obligations)
    .filter(({ kind, result }) => kind !== "assumption" || result.status !== "proved")
    .map((one) => [namesOf([one], obligations)[0].replaceAll(/\s+/g, " "), resultText(one)]);
  const width = Math.min(maxNameWidth, Math.max(0, ...rows.map(([name]) => name.length)));
  return rows.map(([name, result]) => `${name.padEnd(width)}  ${result}\n`).join("");
}

const maxNameWidth = 40;

/** Ranks the worst result first. An unchecked obligation that the command does not require comes last. */
function rankOf({ required, result }: Obligation): number {
  return { violated: 0, unchecked: required ? 1 : 4, holds: 2, proved: 3 }[result.status];
}

/** Returns the names in a group. Several assumptions are shown as a count, since most have no name. A name that also
 *  occurs in another group is followed by its kind. */
function namesOf(group: readonly Obligation[], all: readonly Obligation[]): readonly string[] {
  const assumptions = group.filter(({ kind }) => kind === "assumption").length;
  const names = group.map(({ kind, name }) => {
    if (kind === "assumption" && assumptions > 1) return `${assumptions} assumptions`;
    if (kind === "inductive") return `inductiveness of ${name}`;
    return all.some((other) => other.name === name && !group.includes(other)) ? `${name} (${kind})` : name;
  });
  return [...new Set(names)];
}

export function resultText({ kind, name, result }: Obligation): string {
  const within = "within" in result && result.within.length > 0 ? ` within ${result.within.join(" and ")}` : "";
  switch (result.status) {
    case "violated":
      return kind === "possible" ? "unreachable" : "violated";
    case "proved":
      return kind === "possible" ? "reached" : `proved${within}`;
    case "holds":
      return `holds to depth ${result.depth}${within}`;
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
