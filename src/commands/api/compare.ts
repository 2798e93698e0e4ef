import type { Checked, Compared } from "../answer/index.ts";
import {
  behavioursIn,
  type Comparison,
  compareEngines,
  conclusion,
  type Engines,
  lostStateText,
  type Point,
  pointsOf,
  realEngines,
} from "../../analysis/compare/index.ts";
import { lackOfStates } from "../../analysis/goals/index.ts";
import { type QueryScope, scopedPoints, scopeOf } from "../answer/scope.ts";
import { nothingToCheck } from "../../frontend/config/nothing-to-check.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { unusableSolver } from "../task/catalogue.ts";
import { compareWithTlc, type TlcPart, withoutTlc } from "./compare-with-tlc.ts";
import { begin, type Run } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import type { OptionsOf } from "./options.ts";
import { beyondSafety } from "../task/skip-checks.ts";
import { warningOf } from "../task/fact-warnings.ts";

export type CompareOptions = OptionsOf<
  "length" | "solver" | "encoding" | "seed" | "workers" | "trustView" | "tlc" | "onRows"
>;

/** The maximum number of states in the reference enumeration; larger models are for `explore`. */
const enumeratedStates = 300_000;

/** The share of the time limit that Talus's own engines get if TLC runs after them. */
const engineShareBeforeTlc = 0.6;

/** The share of the remaining time that one run of TLC may take. */
const tlcRunShare = 0.5;

/** Compares the results of the symbolic and explicit engines on one model, and those of TLC if `tlc` is given. Tests
 *  substitute their own `engines`. */
export async function compare(
  model: Model,
  options: CompareOptions = {},
  engines: Engines = realEngines,
): Promise<Compared | Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model);
  if (problem === null) return refused("compare", model, diagnostics, run);
  const { length = 10, solver = "auto", encoding = "auto", seed = 1, tlc = "" } = options;
  const common = { kind: "compared", command: "compare", model, length, solver } as const;
  const onPoints = (sofar: readonly Point[]): void =>
    options.onRows?.({ ...common, ...unfinished(sofar, scopeOf({ model, problem }), run), warnings: diagnostics });
  let comparison: Comparison;
  try {
    comparison = await compareEngines(
      problem,
      {
        length,
        maxErrors: 1,
        view: null,
        seed,
        solver,
        encoding,
        budget: run.budget.child({ timeShare: tlc === "" ? 1 : engineShareBeforeTlc }),
        states: enumeratedStates,
        workers: options.workers,
        trustView: options.trustView,
        now: run.now,
        onPoints,
      },
      run.reporter,
      engines,
    );
  } catch (error) {
    return refused("compare", model, [...diagnostics, unusableSolver(solver, error)], run);
  }
  onPoints(pointsOf(comparison));
  const ofTlc = await tlcPart(model, problem, { length, tlc }, comparison, run);
  const unsupportedChecks = beyondSafety({ ...problem, liveness: [] });
  const emptiness = (comparison.enumeration?.states.length === 0 && lackOfStates(problem)) || [];
  const scope = scopeOf({ model, problem, facts: emptiness });
  // The rows of the comparison table.
  const points = [
    ...scopedPoints(scope, pointsOf(comparison, ofTlc)),
    ...unsupportedChecks.map((name) => ({ what: name, said: {}, agree: null, note: "compare does not check it" })),
  ];
  const verdict = conclusion(points);
  // A "lost" state is one that only one of two checkers reaches.
  const lostState = scope.hiddenInput === null ? (comparison.lost ?? ofTlc.party?.lost ?? null) : null;
  const lost = lostState === null ? null : { state: lostState, way: await comparison.wayTo(lostState) };
  const livenessResults = [...comparison.liveness.opinions, ...(ofTlc.opinions === null ? [] : [ofTlc.opinions])];
  const { config, lowered } = model;
  const vacuous = verdict === "agree" && lowered !== null ? nothingToCheck(lowered, config, problem) : [];
  return {
    verdict,
    ...common,
    points,
    artefacts: [
      ...comparison.artefacts,
      ...behavioursIn(livenessResults),
      ...(lost === null ? [] : [{ name: "difference", finding: lostStateText(lost.state), trace: lost.way }]),
    ],
    lost,
    within: scope.constraints,
    notes: ofTlc.notes,
    warnings: [...diagnostics, ...vacuous, ...emptiness.map(warningOf)],
    stats: run.measured(comparison.stats),
  };
}

/** Returns the fields of an answer that has only the first rows. */
function unfinished(
  sofar: readonly Point[],
  scope: QueryScope,
  run: Run,
): Pick<Compared, "verdict" | "points" | "artefacts" | "lost" | "within" | "notes" | "stats"> {
  const rest = { what: "the other rows", said: {}, agree: null, note: "the run ended before them" };
  const points = [...scopedPoints(scope, sofar), rest];
  const stats = run.measured({ solverSeconds: 0, terms: 0 });
  return {
    verdict: conclusion(points),
    points,
    artefacts: [],
    lost: null,
    within: scope.constraints,
    notes: [],
    stats,
  };
}

/** Runs TLC if a jar is given. A missing jar, like a missing Java, only adds a note to the report. */
async function tlcPart(
  model: Model,
  problem: Problem,
  { length, tlc }: { readonly length: number; readonly tlc: string },
  comparison: Comparison,
  run: Run,
): Promise<TlcPart> {
  if (tlc === "") return withoutTlc("TLC was not run: pass --tlc tla2tools.jar, or set TLA2TOOLS_JAR.");
  run.reporter.note("Running TLC.");
  const milliseconds = (): number | null => {
    const secondsLeft = run.budget.deadline.left();
    return secondsLeft === null ? null : Math.max(1, secondsLeft * (1000 * tlcRunShare));
  };
  return compareWithTlc(model, problem, length, comparison, {
    jar: tlc,
    java: "java",
    milliseconds,
    signal: run.budget.signal,
  });
}
