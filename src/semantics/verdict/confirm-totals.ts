// Replays a symbolic counterexample whose states hold total functions: functions over an infinite set or a wide
// interval. The solver's trace is only an outline, which has the updated values of those functions but not their
// constructors.
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { positiveBinders } from "../../core/ir/positive-binders.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import type { Value } from "../../core/value/value.ts";
import { createAfterAssumptions, EvaluationError, type Levelled } from "../evaluator/index.ts";
import { type Choices, maxUnpinned, replayEnd } from "../evaluator/replay.ts";
import { Pins } from "../evaluator/runtime/pins.ts";
import { fitsOutline, summarized, withTotals } from "../evaluator/runtime/totals.ts";
import { splitConjuncts } from "../problem/split-conjuncts.ts";
import { errorVerdict } from "./error-verdict.ts";
import type { Verdict } from "./verdict.ts";
import { kindOfProperty } from "./verdict-words.ts";
import { unconfirmed } from "./confirm.ts";

type State = readonly Value[];

/** The maximum number of behaviours to follow, since an outline may match several states. */
const maxBehaviours = 16;

/** The codes of the errors that do not come from treating a function as infinite: E501, E503 to E507, E514 to E516,
 *  E520 and E528. */
const definiteErrors = /^E5(0[13-7]|1[456]|20|28)$/;

/** Like `confirm`, for an outline. The explicit evaluator computes the states itself, from Init and Next with the
 *  `chosen` values. Returns `unknown` if it finds no behaviour that fits the outline and ends as claimed. In the trace
 *  of the verdict, total functions are summarized. */
export function confirmTotals(problem: Problem, outline: Trace, claim: Wrong, chosen: readonly Choices[]): Verdict {
  return withTotals(() => {
    const levelled = createAfterAssumptions(problem.program);
    for (const states of fittingBehaviours(problem, levelled, outline, chosen)) {
      const exact = { ...outline, states: states.map((values, i) => ({ ...outline.states[i], values })) };
      const replayClaim = (claimed: Wrong): ReturnType<typeof replayEnd> =>
        replayEnd(problem, levelled, exact, outline, claimed, chosen);
      const trace = { ...exact, states: exact.states.map((s) => ({ ...s, values: s.values.map(summarized) })) };
      const verdict = verdictOf(problem, trace, claim, replayClaim);
      if (verdict !== null) return verdict;
    }
    return unconfirmed(outline, "it has a function with an infinite or very large domain");
  });
}

/** Returns up to `maxBehaviours` behaviours of the spec that fit the outline. */
export function fittingBehaviours(
  problem: Problem,
  levelled: Levelled,
  outline: Trace,
  chosen: readonly Choices[],
): readonly (readonly State[])[] {
  let behaviours: readonly (readonly State[])[] = [[]];
  for (const [i, wanted] of outline.states.entries()) {
    const action = i === 0 ? problem.init : problem.next;
    if (action === null) break;
    levelled.atLevel(i);
    const extended = behaviours.flatMap((states) =>
      fittingStates(levelled, action, states.at(-1), chosen[i], wanted).map((state) => [...states, state]),
    );
    behaviours = extended.slice(0, maxBehaviours);
  }
  return behaviours;
}

/** Returns the successors of `from`, or else the initial states, that fit one state of the outline. */
function fittingStates(
  { evaluator }: Levelled,
  action: Expr,
  from: State | undefined,
  chosen: Choices,
  { values: outline, action: label }: TraceState,
): readonly State[] {
  const found: State[] = [];
  const visit = (values: State, index: number): void => {
    if (label !== null && evaluator.labels[index].name !== label.name) return;
    if (outline.every((wanted, v) => fitsOutline(values[v], wanted))) found.push(values.slice(0, outline.length));
  };
  const pins = new Pins(positiveBinders(evaluator.program, action), (id) => chosen.get(id) ?? [], maxUnpinned);
  try {
    evaluator.pinned(pins, () =>
      from === undefined ? evaluator.visitInitial(action, visit) : evaluator.visitSuccessors(action, from, visit),
    );
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error; // the states found before the error are real
  }
  return found;
}

/** Returns the verdict if the replay confirms the claim, and otherwise null. For a violation one false conjunct is
 *  enough, since another conjunct, such as a type invariant, may have no finite evaluation. */
function verdictOf(
  { program }: Problem,
  trace: Trace,
  claim: Wrong,
  replay: (claim: Wrong) => ReturnType<typeof replayEnd>,
): Verdict | null {
  if (claim.kind === "violated") {
    const { check } = claim;
    const parts = splitConjuncts(program, check);
    const part = parts.find(({ expr }) => replay({ kind: "violated", check: { ...check, expr } }).ok);
    if (part === undefined) return null;
    const conjunct = parts.length < 2 ? null : part.name;
    return { kind: "violated", of: kindOfProperty(check), property: check.name, conjunct, trace };
  }
  const end = replay(claim);
  if (!end.ok) return null;
  if (claim.kind === "deadlock") return { kind: "deadlock", trace };
  const { diagnostic } = end;
  return diagnostic !== null && definiteErrors.test(diagnostic.code)
    ? errorVerdict(claim.check, diagnostic, trace)
    : null;
}
