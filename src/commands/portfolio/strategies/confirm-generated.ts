// Apalache's `Gen(n)` stands for any value of a bounded size. If its uses show only a part of its type, such as some
// fields of a record, Talus omits values. This file withdraws the evidence that may depend on them.
import type { Problem } from "../../../core/ir/ir.ts";
import { createLevelled } from "../../../semantics/evaluator/levelled.ts";
import { replayEnd } from "../../../semantics/evaluator/replay.ts";
import type { TraceReplay } from "../../../semantics/replay/index.ts";
import type { Omission } from "../../../semantics/verdict/omission.ts";
import { type Evidence, mapFindings, withGaps } from "../../../semantics/verdict/evidence.ts";
import {
  type Counterexample,
  isCounterexample,
  type Verdict,
  unknownVerdict,
} from "../../../semantics/verdict/verdict.ts";
import { partsUnderEnabled } from "../../../frontend/generate/index.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";

const caveat = "unless Gen makes values that were not tried";
const omitted = "Gen may make values that were not tried (annotate its variable, or its LET definition, with @type)";

/** Adds the values that `Gen` omits, and the counterexamples that may depend on them, as omissions. `strict` is the
 *  problem in which every `Gen` that omits values is an error; null if there is no such `Gen`. */
export function confirmGenerated(result: Evidence, strict: Problem | null): Evidence {
  if (strict === null) return result;
  // random runs are a sample anyway, so a choice from only some values belongs to their scope
  const isSample = result.findings.some((finding) => finding.kind === "unknown" && finding.cause === "walks");
  const omissions: Omission[] = isSample ? [] : [{ reason: "values", detail: omitted }];
  const confirmed = mapFindings(result, (verdict): Verdict => {
    const detail = isCounterexample(verdict) ? doubtAbout(verdict, strict) : null;
    if (detail === null) return verdict;
    omissions.push({ reason: "unconfirmed", detail, depth: -1 });
    return unknownVerdict(detail);
  });
  return withGaps(confirmed, omissions);
}

/** Returns why the counterexample may depend on the omitted values; null if it does not. */
function doubtAbout(verdict: Counterexample, strict: Problem): string | null {
  const isLasso = verdict.kind === "violated" && verdict.of === "liveness";
  if (hasGenUnderEnabled(strict, "property" in verdict ? verdict.property : null, isLasso))
    return `there is a counterexample, ${caveat}: it depends on whether an action with Gen is enabled`;
  if (verdict.kind === "deadlock" && !isBlockedBeforeGen(verdict, strict))
    return `there is a deadlock, ${caveat} (--no-deadlock skips this check)`;
  return null;
}

/** `confirmGenerated` for the violations in a replayed trace. */
export function confirmReplay(replay: TraceReplay, strict: Problem | null): TraceReplay {
  if (strict === null) return replay;
  const violations = replay.violations.filter(
    (one) => !hasGenUnderEnabled(strict, one.property, one.of === "liveness"),
  );
  const doubtful = replay.violations.find((violation) => !violations.includes(violation));
  if (doubtful === undefined || replay.kind !== "accepted") return { ...replay, violations };
  return {
    kind: "undecided",
    state: doubtful.state,
    reason: `it violates ${doubtful.property}, ${caveat}`,
    violations,
  };
}

/** Whether a formula that a violation of `property` depends on has a value-omitting `Gen` under ENABLED or fairness. In
 *  the strict problem, such a `Gen` is the operator `NotSupported`. */
function hasGenUnderEnabled(problem: Problem, property: string | null, isLasso: boolean): boolean {
  const { program, init, next, checks, liveness, fairness } = problem;
  const relevant = [
    ...checks.filter(({ role }) => role !== "required"),
    ...[...checks, ...liveness].filter(({ name }) => name === property),
  ];
  const formulas = [init, next, ...relevant.map(({ expr }) => expr), ...(isLasso ? fairness : [])].filter(
    (e) => e !== null,
  );
  const parts = partsUnderEnabled(program, formulas);
  return [...parts].some((e) => e.kind === "builtin" && e.operator === "NotSupported");
}

/** Whether every action fails a guard in the last state before it reaches a value-omitting `Gen`. */
function isBlockedBeforeGen({ trace }: Counterexample, strict: Problem): boolean {
  const replay = (): boolean =>
    replayEnd(strict, createLevelled(strict.program), trace, trace, { kind: "deadlock" }, []).ok;
  return abandonAfter(tuning.integers.replay, replay) === true;
}
