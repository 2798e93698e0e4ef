import { paintFor } from "../../../core/diagnostic/index.ts";
import type { Checked, EngineSummary } from "../../../answer/answer.ts";
import type { EngineName } from "../../../answer/engine-names.ts";
import { steps } from "../../../answer/headline.ts";
import type { Style } from "./style.ts";
import { formatCount } from "../../../base/format-count.ts";
import type { Verdict } from "../../../eval/verdict/verdict.ts";
import { coverageText } from "./walks-text.ts";

const names: Readonly<Record<EngineName, string>> = {
  bounded: "bounded search",
  explore: "explicit search",
  walks: "random walks",
  proof: "proof",
  chained: "chained layers",
};

/** Returns a line with the result of each engine. A complete answer lists only the engine that gave it, and a
 *  counterexample only whether there may be a shorter one. */
export function enginesText(
  all: readonly EngineSummary[],
  { verdict, others, details: { isShortest, beyond, coverage } }: Checked,
  { color, brief = false }: Style & { readonly brief?: boolean },
): string {
  const hasLonger = beyond !== undefined;
  const winner = all.find(
    (summary) => summary.verdict?.kind === (others.find(isComplete) ?? verdict).kind && isComplete(summary.verdict),
  );
  const engines =
    isComplete(verdict) && winner !== undefined ? [winner] : all.filter((summary) => isShown(summary, all));
  const { faint } = paintFor(color);
  if (isShortest === true) return "";
  if (isShortest === false) {
    const depth = Math.max(-1, ...engines.filter(isExhaustive).map((e) => e.depth));
    const known = depth < 0 ? "" : `; there is none within ${steps(depth)}`;
    return `${faint(`A shorter counterexample may exist${known}.`)}\n`;
  }
  if (brief) return "";
  const width = Math.max(...engines.map(({ engine }) => names[engine].length));
  const covered = ({ engine }: EngineSummary): string =>
    engine === "walks" && coverage !== undefined && !hasLonger ? coverageText(coverage) : "";
  return engines
    .map((e) => `${faint(`  ${names[e.engine].padEnd(width)}  ${engineResult(e, hasLonger)}${covered(e)}`)}\n`)
    .join("");
}

/** Chained layers start late, and say nothing about the model unless they have found an error. */
const isShown = (summary: EngineSummary, all: readonly EngineSummary[]): boolean =>
  summary.engine === "chained" ? summary.failure !== null : !isSuperseded(summary, all);

/** The bounded search does not start if the explicit one has covered its bound. */
const isSuperseded = ({ engine, verdict, depth, failure }: EngineSummary, all: readonly EngineSummary[]): boolean =>
  engine === "bounded" &&
  verdict === null &&
  failure === null &&
  depth < 0 &&
  all.some((summary) => summary.verdict?.kind === "holds");

const isComplete = (verdict: Verdict | null): boolean =>
  verdict?.kind === "proved" || (verdict?.kind === "holds" && verdict.complete);

/** Whether the engine covered all behaviours up to its depth, without sampling or a VIEW. */
function isExhaustive({ verdict }: EngineSummary): boolean {
  if (verdict?.kind !== "holds" && verdict?.kind !== "unknown") return true;
  return verdict.sampled === undefined && verdict.within?.some(({ kind }) => kind === "VIEW") !== true;
}

function engineResult({ engine, verdict, depth, states, walks, failure }: EngineSummary, hasLonger: boolean): string {
  const upTo = depth < 0 ? "no depth completed" : `no error up to ${steps(depth)}`;
  const unfinished = { memory: "out of memory", nesting: "the spec is nested too deeply", bug: "internal error" };
  const end = failure === null ? "" : `; ${unfinished[failure]}`;
  switch (engine) {
    case "bounded":
      return isComplete(verdict) ? `all behaviours end or repeat within ${steps(depth)}` : `${upTo}${end}`;
    case "explore":
      if (verdict !== null && "sampled" in verdict)
        return `${formatCount(states?.distinct ?? 0)} states, not exhaustive${end}`;
      if (isComplete(verdict) && states !== null) return `all ${formatCount(states.distinct)} reachable states`;
      return states === null ? `${upTo}${end}` : `${formatCount(states.distinct)} states, ${upTo}${end}`;
    case "walks":
      return states === null
        ? `no walk finished${end}`
        : `${walks === null ? "" : `${formatCount(walks)} ${walks === 1 ? "walk" : "walks"}, `}${formatCount(states.generated)} states${hasLonger ? "" : ", no error"}${end}`;
    case "chained":
      return `no error found${end}`;
    case "proof":
      if (verdict?.kind === "unknown" && verdict.otherwise === "no error") return `safety only${end}`;
      if (verdict?.kind === "proved") return "an inductive invariant";
      return isComplete(verdict) ? "all reachable states" : `${verdict === null ? "not finished" : "none found"}${end}`;
  }
}
