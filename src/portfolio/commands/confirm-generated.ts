import type { Problem } from "../../core/ir/ir.ts";
import { createLevelled } from "../../eval/explicit/levelled.ts";
import { replayEnd } from "../../eval/explicit/replay.ts";
import type { TraceReplay } from "../../eval/replay/index.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { partsUnderEnabled } from "../../frontend/generate/index.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";

const doubt = "unless Gen makes strings, keys or fields that were not tried";

/**
 * `Gen` offers only some strings, function keys and record fields, so an action may be disabled for lack of another
 * one. Returns `unknown` in place of a counterexample or an unmet _POSSIBLE that may depend on this. `strict` is the
 * problem in which every such `Gen` is an error; it is null if there is none.
 */
export function confirmGenerated(verdict: Verdict, strict: Problem | null): Verdict {
  if (strict === null) return verdict;
  const unknown = (detail: string): Verdict => ({ kind: "unknown", depth: -1, reason: "incomplete", detail });
  if (verdict.kind === "assumption" && verdict.diagnostic.code === "E538")
    return unknown(`nothing makes ${verdict.name} true, as _POSSIBLE requires, ${doubt}`);
  if (!isCounterexample(verdict)) return verdict;
  const isLasso = verdict.kind === "violated" && verdict.of === "liveness";
  if (asksIfEnabled(strict, "property" in verdict ? verdict.property : null, isLasso))
    return unknown(`there is a counterexample, ${doubt}: it depends on whether an action with Gen is enabled`);
  if (verdict.kind === "deadlock" && !isBlockedBeforeGen(verdict, strict))
    return unknown(`there is a deadlock, ${doubt} (--no-deadlock skips this check)`);
  return verdict;
}

/** `confirmGenerated` for the violations in a replayed trace. */
export function confirmReplay(replay: TraceReplay, strict: Problem | null): TraceReplay {
  if (strict === null) return replay;
  const violations = replay.violations.filter(
    ({ property, of }) => !asksIfEnabled(strict, property, of === "liveness"),
  );
  const doubtful = replay.violations.find((one) => !violations.includes(one));
  if (doubtful === undefined || replay.kind !== "accepted") return { ...replay, violations };
  return { kind: "undecided", state: doubtful.state, reason: `it violates ${doubtful.property}, ${doubt}`, violations };
}

/** Whether a formula that a violation of `property` depends on has such a `Gen` under ENABLED or fairness. */
function asksIfEnabled(problem: Problem, property: string | null, isLasso: boolean): boolean {
  const { program, init, next, checks, liveness, fairness } = problem;
  const named = [
    ...checks.filter(({ role }) => role !== "required"),
    ...[...checks, ...liveness].filter(({ name }) => name === property),
  ];
  const formulas = [init, next, ...named.map(({ expr }) => expr), ...(isLasso ? fairness : [])];
  const parts = partsUnderEnabled(
    program,
    formulas.filter((e) => e !== null),
  );
  return [...parts].some((e) => e.kind === "builtin" && e.operator === "NotSupported");
}

/** Whether every action fails a guard in the last state before it reaches such a `Gen`. */
function isBlockedBeforeGen({ trace }: Counterexample, strict: Problem): boolean {
  const replay = (): boolean =>
    replayEnd(strict, createLevelled(strict.program), trace, trace, { kind: "deadlock" }, []).ok;
  return metered(tuning.integers.replay * ticksPerSecond, replay).result === true;
}
