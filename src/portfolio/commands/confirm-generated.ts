// Apalache's `Gen(n)` stands for any value of a bounded size. Talus encodes it with only some strings, function keys
// and record fields, so an action may appear disabled for lack of another one. This file withdraws the verdicts that
// may depend on this.
import type { Problem } from "../../core/ir/ir.ts";
import { createLevelled } from "../../eval/explicit/levelled.ts";
import { replayEnd } from "../../eval/explicit/replay.ts";
import type { TraceReplay } from "../../eval/replay/index.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { partsUnderEnabled } from "../../frontend/generate/index.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";

const caveat = "unless Gen makes strings, keys or fields that were not tried";

/**
 * Returns `unknown` in place of a counterexample or an unmet _POSSIBLE that may depend on the values that `Gen` omits.
 * `strict` is the problem in which every `Gen` that omits values is an error; it is null if there is no such `Gen`.
 */
export function confirmGenerated(verdict: Verdict, strict: Problem | null): Verdict {
  if (strict === null) return verdict;
  const unknown = (detail: string): Verdict => ({ kind: "unknown", depth: -1, reason: "incomplete", detail });
  if (verdict.kind === "assumption" && verdict.diagnostic.code === "E538")
    return unknown(`nothing makes ${verdict.name} true, as _POSSIBLE requires, ${caveat}`);
  if (!isCounterexample(verdict)) return verdict;
  const isLasso = verdict.kind === "violated" && verdict.of === "liveness";
  if (hasGenUnderEnabled(strict, "property" in verdict ? verdict.property : null, isLasso))
    return unknown(`there is a counterexample, ${caveat}: it depends on whether an action with Gen is enabled`);
  if (verdict.kind === "deadlock" && !isBlockedBeforeGen(verdict, strict))
    return unknown(`there is a deadlock, ${caveat} (--no-deadlock skips this check)`);
  return verdict;
}

/** `confirmGenerated` for the violations in a replayed trace. */
export function confirmReplay(replay: TraceReplay, strict: Problem | null): TraceReplay {
  if (strict === null) return replay;
  const violations = replay.violations.filter(
    ({ property, of }) => !hasGenUnderEnabled(strict, property, of === "liveness"),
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

/**
 * Whether a formula that a violation of `property` depends on has a value-omitting `Gen` under ENABLED or fairness. In
 * the strict problem, such a `Gen` is the operator `NotSupported`.
 */
function hasGenUnderEnabled(problem: Problem, property: string | null, isLasso: boolean): boolean {
  const { program, init, next, checks, liveness, fairness } = problem;
  const relevantChecks = [
    ...checks.filter(({ role }) => role !== "required"),
    ...[...checks, ...liveness].filter(({ name }) => name === property),
  ];
  const formulas = [init, next, ...relevantChecks.map(({ expr }) => expr), ...(isLasso ? fairness : [])];
  const parts = partsUnderEnabled(
    program,
    formulas.filter((e) => e !== null),
  );
  return [...parts].some((e) => e.kind === "builtin" && e.operator === "NotSupported");
}

/** Whether every action fails a guard in the last state before it reaches a value-omitting `Gen`. */
function isBlockedBeforeGen({ trace }: Counterexample, strict: Problem): boolean {
  const replay = (): boolean =>
    replayEnd(strict, createLevelled(strict.program), trace, trace, { kind: "deadlock" }, []).ok;
  return metered(tuning.integers.replay * ticksPerSecond, replay).result === true;
}
