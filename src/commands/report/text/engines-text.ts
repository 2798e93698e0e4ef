import { paintFor } from "../../../core/diagnostic/index.ts";
import type { Checked, EngineSummary, Details } from "../../answer/answer.ts";
import type { EngineName } from "../../answer/engine-names.ts";
import { steps } from "../../answer/headline.ts";
import type { Style } from "./style.ts";
import { formatCount, formatLargeCount, plural } from "../../../base/format-count.ts";
import { isComplete, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import type { WalkCoverage } from "../../../semantics/verdict/walk-coverage.ts";

/** How an engine is presented. */
interface Wording {
  readonly name: string;
  /** Says how far it got, given the answer of the whole run. */
  readonly result: (summary: EngineSummary, answer: Checked) => string;
  /** Whether it gets no line, unless it has failed. */
  readonly isOmitted?: (summary: EngineSummary, all: readonly EngineSummary[]) => boolean;
}

const wordings: Readonly<Record<EngineName, Wording>> = {
  bounded: {
    name: "bounded search",
    result: ({ verdict, depth }) =>
      isComplete(verdict) ? `all behaviours end or repeat within ${steps(depth)}` : upTo(depth),
    // it does not start if the explicit search has covered its bound
    isOmitted: ({ verdict, depth }, all) =>
      verdict === null && depth < 0 && all.some((summary) => summary.verdict?.kind === "holds"),
  },
  explore: {
    name: "explicit search",
    result: ({ verdict, depth, states }, answer) => {
      const count = formatCount(states?.distinct ?? 0);
      if (verdict !== null && "sampled" in verdict) return `${count} states, not exhaustive`;
      if (states === null) return upTo(depth);
      if (states.detectedPermutations !== undefined) {
        const reduced = `${count} states under symmetry reduction (${formatCount(states.detectedPermutations)} permutations)`;
        return isComplete(verdict) ? `all ${reduced}` : `${reduced}, ${upTo(depth)}`;
      }
      return isComplete(verdict)
        ? `all ${count} reachable states${reductionsText(answer)}`
        : `${count} states, ${upTo(depth)}`;
    },
  },
  walks: {
    name: "guided search",
    result: ({ states, walks }, { details: { beyond, coverage } }) => {
      const covered = coverage === undefined || beyond !== undefined ? "" : coverageText(coverage);
      if (states === null) return `no walk finished${covered}`;
      const count = walks === null ? "" : `${formatCount(walks)} ${walks === 1 ? "walk" : "walks"}, `;
      return `${count}${formatCount(states.generated)} states${beyond === undefined ? ", no error" : ""}${covered}`;
    },
  },
  proof: {
    name: "proof",
    result: ({ verdict }) => {
      if (verdict?.kind === "unknown" && verdict.otherwise === "no error") return "safety only";
      if (verdict?.kind === "proved") return "an inductive invariant";
      if (isComplete(verdict)) return "all reachable states";
      return verdict === null ? "not finished" : "none found";
    },
  },
  // they start late, and say nothing about the model unless they have found an error
  chained: { name: "chained layers", result: () => "no error found", isOmitted: () => true },
  diagrams: {
    name: "decision diagrams",
    result: ({ verdict }, { stats: { diagramStates } }) =>
      verdict === null
        ? "not finished"
        : `all ${diagramStates === undefined ? "" : `${formatLargeCount(diagramStates)} `}reachable states`,
    isOmitted: ({ verdict }) =>
      !isComplete(verdict) && (verdict?.kind !== "unknown" || verdict.otherwise !== "no error"),
  },
};

/** Names the entries of the configuration by which the explicit search has counted several states as one. */
function reductionsText({ problem, details }: Checked, namesView = true): string {
  const symmetry = details.engines?.some(({ usesSymmetry }) => usesSymmetry) === true ? problem?.symmetry : null;
  const reductions = [
    symmetry && `SYMMETRY ${symmetry.name}`,
    namesView ? problem?.view && `VIEW ${problem.view.name}` : null,
  ];
  const used = reductions.filter((reduction) => reduction != null);
  return used.length === 0 ? "" : `, up to ${used.join(" and ")}`;
}

/** Returns the number of states of a complete search by `check`, with its reductions; undefined if none is known. */
export function extentOf(answer: Checked): string | undefined {
  const { engines = [] } = answer.details;
  const { diagramStates } = answer.stats;
  const { engine, states } = engines.find(({ verdict }) => verdict?.kind === "holds" && isComplete(verdict)) ?? {};
  if (engine === "diagrams" && diagramStates !== undefined) return `${formatLargeCount(diagramStates)} states`;
  if (engine !== "explore" || states == null) return undefined;
  // the verdict names a VIEW that restricts it
  const namesView = answer.verdict.kind === "holds" && !answer.verdict.within?.some(({ kind }) => kind === "VIEW");
  const reductions = states.detectedPermutations === undefined ? reductionsText(answer, namesView) : ", up to symmetry";
  return plural(states.distinct, "state") + reductions;
}

const upTo = (depth: number): string => (depth < 0 ? "no depth completed" : `no error up to ${steps(depth)}`);

const failureTexts = { memory: "out of memory", nesting: "the spec is nested too deeply", bug: "internal error" };

/** Returns the lines below the verdict of `check`, one for each engine that has failed, or if `verbose` for each engine.
 *  A complete answer lists only the engine that gave it.
 *  For a counterexample, the text says whether a shorter one may exist, and if `verbose` which engine found it. */
export function enginesText(
  all: readonly EngineSummary[],
  answer: Checked,
  { color, brief = false, verbose = false }: Style,
): string {
  const { verdict, others, details } = answer;
  const { isShortest } = details;
  const decisive = others.find(isComplete) ?? verdict;
  const winner = all.find((summary) => summary.verdict?.kind === decisive.kind && isComplete(summary.verdict));
  const engines =
    isComplete(verdict) && winner !== undefined ? [winner] : all.filter((summary) => isShown(summary, all));
  const { faint } = paintFor(color);
  const finder = verbose && isCounterexample(verdict) ? finderOf(answer) : undefined;
  const found = finder === undefined ? "" : `${faint(`Found by: ${wordings[finder].name} (--engine ${finder}).`)}\n`;
  if (isShortest === true) return found;
  if (isShortest === false) {
    // the explicit search does not find lassos in order of length
    const isLasso = verdict.kind === "violated" && verdict.of === "liveness";
    const searches = engines.filter((summary) => isExhaustive(summary) && (!isLasso || summary.engine === "bounded"));
    const depth = Math.max(-1, ...searches.map((summary) => summary.depth));
    // after `--keep-going`, the depths are those of the checks that have not failed
    const known = depth < 0 || details.hasKeptGoing === true ? "" : `; there is none within ${steps(depth)}`;
    return `${found}${faint(`A shorter counterexample may exist${known}.`)}\n`;
  }
  if (brief) return "";
  const width = Math.max(...engines.map(({ engine }) => wordings[engine].name.length));
  const lineOf = (summary: EngineSummary): string => {
    const { name, result } = wordings[summary.engine];
    const failure = summary.failure === null ? "" : `; ${failureTexts[summary.failure]}`;
    return `${faint(`  ${name.padEnd(width)}  ${result(summary, answer)}${failure}`)}\n`;
  };
  if (found !== "") return found;
  return engines
    .filter(({ failure }) => verbose || failure !== null)
    .map(lineOf)
    .join("");
}

/** The engine of each `Evidence.engine` that is no prover. The traces of earlier runs belong to none. */
const enginesByMethod: ReadonlyMap<string | null, EngineName | null> = new Map([
  ["bmc", "bounded"],
  ["explicit", "explore"],
  ["depth-first", "explore"],
  ["random-walks", "walks"],
  ["chained", "chained"],
  ["diagrams", "diagrams"],
  ["hints", null],
  [null, null],
]);

/** Returns the engine whose counterexample the answer shows. A prover may have used the method of another engine. */
function finderOf({ engine: method, details: { engines = [] } }: Checked): EngineName | undefined {
  const engine = enginesByMethod.get(method);
  if (engine === null) return undefined;
  const finders = engines.flatMap((one) => (one.verdict !== null && isCounterexample(one.verdict) ? [one.engine] : []));
  return engine === undefined || (finders.includes("proof") && !finders.includes(engine)) ? "proof" : engine;
}

const isShown = (summary: EngineSummary, all: readonly EngineSummary[]): boolean =>
  summary.failure !== null || wordings[summary.engine].isOmitted?.(summary, all) !== true;

/** Whether the engine covered all behaviours up to its depth, without sampling or a VIEW. */
function isExhaustive({ verdict }: EngineSummary): boolean {
  if (verdict?.kind !== "holds" && verdict?.kind !== "unknown") return true;
  return verdict.sampled === undefined && verdict.within?.some(({ kind }) => kind === "VIEW") !== true;
}

/** Returns the summary of `simulate`. */
export function walksText(
  { walks, longest, generated, seed }: NonNullable<Details["walks"]>,
  coverage: WalkCoverage | undefined,
  hasError: boolean,
): string {
  const guided = coverage?.guided;
  const taken = `${formatCount(walks)} ${guided === undefined ? "random" : "guided"} ${walks === 1 ? "walk" : "walks"}`;
  const states = `${formatCount(generated)} ${generated === 1 ? "state" : "states"} generated`;
  const growth = guided === undefined || hasError ? "" : ` Coverage ${growthText(guided)}.`;
  return `${taken} of up to ${steps(longest)}, ${states}, seed ${seed}.${growth}`;
}

/** Returns the end of the walks' line in the summary of `check`. */
function coverageText({ longest, untaken, guided }: WalkCoverage): string {
  const growth = guided === undefined ? "" : `, coverage ${growthText(guided)}`;
  const names = untaken.length === 0 ? "" : `; never taken: ${untaken.map(({ name }) => name).join(", ")}`;
  return `; reached depth ${longest}${growth}${names}`;
}

/** Says whether the guided search was still finding new kinds of states when it ended. */
const growthText = ({ isGrowing }: NonNullable<WalkCoverage["guided"]>): string =>
  isGrowing ? "was still growing" : "had levelled off";
