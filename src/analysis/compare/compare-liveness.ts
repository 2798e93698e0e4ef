// The liveness part of `talus compare`. It runs both engines on the temporal properties, and cross-checks each lasso
// that one of them finds. A `Point` is a row of the comparison table, a party is a checker, and an `Opinion` is one
// checker's result on one property.
import type { Budget } from "../../runtime/index.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { ReplayRefused } from "../../semantics/verdict/confirm.ts";
import { confirmLasso, walkOf } from "../../semantics/lasso/index.ts";
import { type CheckOptions, silentReporter } from "../../semantics/verdict/report.ts";
import type { AcceptanceOptions } from "./accepts.ts";
import type { Engines } from "./engines.ts";
import { type Opinion, type Opinions, opinionIn, opinionsOf } from "./opinion.ts";
import type { PartyName, Point } from "./point.ts";
import { verdictsOf } from "../../semantics/verdict/conclude.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";

/** The checkers' results on the temporal properties. */
export interface LivenessComparison {
  readonly opinions: readonly Opinions[];
  /** One row of the comparison table for each counterexample: whether the other checkers accept it. */
  readonly points: readonly Point[];
  /** Cross-checks the counterexamples of another checker, such as TLC, in the same manner. */
  readonly judge: (opinions: Opinions) => Promise<readonly Point[]>;
  /** Whether the state space is small enough for an unbounded search. */
  readonly finite: boolean;
}

/** The engines and their limits. */
export interface LivenessSettings {
  readonly options: CheckOptions;
  /** Returns a budget with this fraction of the time for the next part of the work. */
  readonly share: (fraction: number) => Budget;
  readonly acceptance: () => AcceptanceOptions;
  readonly engines: Engines;
}

/** The comparison of a model without temporal properties. */
export const noLiveness: LivenessComparison = { opinions: [], points: [], judge: async () => [], finite: false };

/** The largest state space that is searched without a bound. */
const maxStates = 50_000;

/** The fractions of the time that go to testing whether the state space is small, and to each run of an engine. */
const timeShares = { sizeProbe: 0.2, engineRun: 0.4 };

/** Checks the temporal properties with both engines. The bounded search looks for lassos within the bound. The explicit
 *  search covers the whole state graph if it is small, and otherwise stops at the bound. */
export async function compareLiveness(problem: Problem, settings: LivenessSettings): Promise<LivenessComparison> {
  const names = livenessNames(problem);
  if (names.length === 0) return noLiveness;
  const { options, share, engines } = settings;
  const budget = share(timeShares.sizeProbe);
  const expired = (): boolean => budget.spent() !== null;
  const finite = engines.enumerate(restrictTo(problem, []), { depth: Infinity, states: maxStates, expired }).complete;
  const bounded = await opinionsOf("check", names, async (properties) => {
    const limited = { ...options, maxErrors: 1, budget: share(timeShares.engineRun) };
    return runEngine(() => engines.check(restrictTo(problem, properties), limited, silentReporter), properties);
  });
  const explicit = await opinionsOf("explore", names, async (properties) => {
    const { seed, length } = options;
    const depth = finite ? null : length;
    const exploreOptions = {
      budget: share(timeShares.engineRun),
      depth,
      workers: 1,
      compile: "never" as const,
      seed,
      now: () => 0,
    };
    return runEngine(() => engines.liveness(restrictTo(problem, properties), exploreOptions), properties);
  });
  const judge = (result: Opinions): Promise<readonly Point[]> => counterexamplePoints(problem, result, settings);
  const points = [...(await judge(bounded)), ...(await judge(explicit))];
  return { opinions: [bounded, explicit], points, judge, finite };
}

function livenessNames(problem: Problem): readonly string[] {
  return [...new Set(problem.liveness.map((property) => property.name))];
}

/** Restricts a problem to the temporal properties with these names. */
function restrictTo(problem: Problem, names: readonly string[]): Problem {
  return {
    ...withoutChecks(withoutChecks(problem, "required"), "possible"),
    liveness: problem.liveness.filter(({ name }) => names.includes(name)),
    checkDeadlock: false,
    postcondition: null,
    view: null,
    symmetry: null,
  };
}

/** Runs an engine. A counterexample that fails the engine's own replay still counts, so that the comparison reports
 *  it. */
async function runEngine(run: () => Promise<Evidence>, names: readonly string[]): Promise<Opinion> {
  try {
    return opinionIn(verdictsOf(await run()), names);
  } catch (error) {
    if (error instanceof ReplayRefused) return { kind: "violated", trace: error.trace };
    throw error;
  }
}

/** Returns a point for each counterexample: whether it satisfies the definitions of the temporal operators, and, if
 *  another checker found it, whether the bounded search admits it. */
async function counterexamplePoints(
  problem: Problem,
  { party, on }: Opinions,
  settings: LivenessSettings,
): Promise<readonly Point[]> {
  const points: Point[] = [];
  for (const [name, opinion] of on)
    if (opinion.kind === "violated" && opinion.trace !== null)
      points.push(await counterexamplePoint(problem, name, party, opinion.trace, settings));
  return points;
}

async function counterexamplePoint(
  problem: Problem,
  name: string,
  party: PartyName,
  trace: Trace,
  { acceptance, engines, options }: LivenessSettings,
): Promise<Point> {
  const validity = validateLasso(problem, name, trace, options.seed);
  const { walk } = walkOf(trace);
  const needsAcceptance = party !== "check" && walk.states.length - 1 <= options.length;
  const answer = needsAcceptance ? await engines.accepts(problem, walk, acceptance()) : null;
  const kinds = [validity.kind, ...(answer === null ? [] : [answer.kind])];
  const words = { accepted: "accepted", refused: "refused", unknown: "cannot tell" };
  const notes: string[] = [];
  if (validity.kind !== "accepted") notes.push(validity.reason);
  if (answer?.kind === "refused") notes.push(`check does not reach state ${answer.state + 1}`);
  if (answer?.kind === "unknown") notes.push(`check: ${answer.reason}`);
  return {
    what: `${name}: the behaviour of ${party}`,
    said: {
      enumeration: words[validity.kind],
      ...(answer === null ? {} : { check: words[answer.kind] }),
      [party]: "found",
    },
    agree: agreementOf(kinds),
    note: notes.length === 0 ? null : notes.join("; "),
  };
}

/** One rejection is a disagreement. Otherwise one undecided test leaves the point open (null). */
function agreementOf(kinds: readonly Validity["kind"][]): Point["agree"] {
  if (kinds.includes("refused")) return false;
  return kinds.includes("unknown") ? null : true;
}

type Validity = { readonly kind: "accepted" } | { readonly kind: "refused" | "unknown"; readonly reason: string };

/** Evaluates the spec and the property on a lasso, to confirm that it is a behaviour and violates the property. Several
 *  formulas may share the property's name, and it is enough to violate one. */
function validateLasso(problem: Problem, name: string, trace: Trace, seed: number): Validity {
  const parts = problem.liveness
    .filter((property) => property.name === name)
    .map((property): Validity => {
      try {
        const verdict = confirmLasso(problem, property, trace, seed);
        return verdict.kind === "unknown" ? { kind: "unknown", reason: verdict.detail } : { kind: "accepted" };
      } catch (error) {
        if (error instanceof ReplayRefused) return { kind: "refused", reason: error.message.split("\n")[0] };
        throw error;
      }
    });
  return parts.find((p) => p.kind === "accepted") ?? parts.find((p) => p.kind === "unknown") ?? parts[0];
}
