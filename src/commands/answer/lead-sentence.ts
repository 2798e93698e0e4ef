import type { Obligation } from "../../semantics/verdict/obligation.ts";
import type { Checked } from "./answer.ts";
import { exception, headline, steps, whyUnknown, type Wording } from "./headline.ts";

/** More checks with one result are counted instead of named. */
const maxNames = 3;

/**
 * Returns the sentence with which an answer begins. For `unknown` it has every reason and the result of every required
 * obligation, unless the verdict's own headline is true of them all. Rows that list them (`isListed`) replace these results.
 */
export function leadSentence({ verdict, others, details, obligations = [] }: Checked, wording: Wording = {}): string {
  const hasBound = details.needsAllStates !== true && details.completion === undefined;
  if (verdict.kind !== "unknown") return headline(verdict, { ...wording, hasBound });
  const unknowns = [verdict, ...others.filter((other) => other.kind === "unknown")];
  const required = obligations.filter((one) => one.required);
  // a depth implies that the assumptions hold
  const checks = required.filter(({ kind }) => kind !== "assumption" || verdict.depth < 0);
  const decided = checks.filter(({ result }) => result.status !== "unchecked");
  // a search to some depth has expanded the states before it
  const isAtDepth = ({ kind, result }: Obligation): boolean =>
    (result.status === "holds" ? result.depth : -1) === verdict.depth - (kind === "deadlock" ? 1 : 0) &&
    (result.status === "holds" || kind === "deadlock");
  const reasons = [...new Set(unknowns.map(whyUnknown))].join("; ");
  if (decided.length === 0 || checks.every(isAtDepth))
    return headline({ ...verdict, reason: "incomplete", detail: reasons });
  if (wording.isListed === true) return `Unknown: ${reasons}.${exception(verdict)}`;
  const open = checks.filter((one) => !decided.includes(one) && !reasons.split(/[\s,;:]+/).includes(one.name));
  const groups = Map.groupBy([...decided, ...open], (one) => predicate(one, 1));
  const clauses = [...groups.values()].map(
    (group) => `${subject(group, required)} ${predicate(group[0], group.length)}`,
  );
  return `Unknown: ${[reasons, ...clauses].join("; ")}.`;
}

/** A property with a safety part and a temporal part is named as a whole only if both have the same result. */
function nameOf({ kind, name }: Obligation, group: readonly Obligation[], all: readonly Obligation[]): string {
  if (kind === "deadlock") return "deadlock freedom";
  const text = name.replaceAll(/\s+/g, " ");
  const others = all.filter((one) => one.name === name && !group.includes(one));
  if (kind === "temporal") return others.length === 0 ? text : `the liveness part of ${text}`;
  return others.some((one) => one.kind === "temporal") ? `the safety part of ${text}` : text;
}

function subject(group: readonly Obligation[], all: readonly Obligation[]): string {
  if (group.length > maxNames) return `${group.length} checks`;
  const names = group.map((one) => nameOf(one, group, all));
  return names.length === 1 ? names[0] : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

function predicate({ kind, result, isInitial }: Obligation, count: number): string {
  const verb = (singular: string, plural: string): string => (count === 1 ? singular : plural);
  if (!("within" in result))
    return result.status === "violated" ? `${verb("is", "are")} violated` : `${verb("is", "are")} undecided`;
  if (kind === "possible") return `${verb("is", "are")} reached`;
  const within = result.within.length === 0 ? "" : ` within ${result.within.join(" and ")}`;
  if (isInitial === true) return `${verb("holds", "hold")} in the initial states${within}`;
  return result.status === "proved"
    ? `${verb("is", "are")} proved${within}`
    : `${verb("holds", "hold")} up to ${steps(result.depth)}${within}`;
}
