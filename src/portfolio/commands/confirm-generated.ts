import type { Problem } from "../../core/ir/ir.ts";
import { createLevelled } from "../../eval/explicit/levelled.ts";
import { replayEnd } from "../../eval/explicit/replay.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { partsUnderEnabled } from "../../frontend/generate/index.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";

/**
 * `Gen` offers only some strings, function keys and record fields, so an action may be disabled for lack of another
 * one. Returns `unknown` in place of a counterexample or an unmet _POSSIBLE that may depend on this. `strict` is the
 * problem in which every such `Gen` is an error; it is null if there is none.
 */
export function confirmGenerated(verdict: Verdict, strict: Problem | null): Verdict {
  if (strict === null) return verdict;
  const unknown = (detail: string): Verdict => ({ kind: "unknown", depth: -1, reason: "incomplete", detail });
  const doubt = "unless Gen makes strings, keys or fields that were not tried";
  if (verdict.kind === "assumption" && verdict.diagnostic.code === "E538")
    return unknown(`nothing makes ${verdict.name} true, as _POSSIBLE requires, ${doubt}`);
  if (!isCounterexample(verdict)) return verdict;
  if (asksIfEnabled(verdict, strict))
    return unknown(`there is a counterexample, ${doubt}: it depends on whether an action with Gen is enabled`);
  if (verdict.kind === "deadlock" && !isBlockedBeforeGen(verdict, strict))
    return unknown(`there is a deadlock, ${doubt} (--no-deadlock skips this check)`);
  return verdict;
}

/** Whether a formula that the counterexample depends on has such a `Gen` under ENABLED or fairness. */
function asksIfEnabled(verdict: Counterexample, problem: Problem): boolean {
  const { program, init, next, checks, liveness, fairness } = problem;
  const property = "property" in verdict ? verdict.property : null;
  const named = [
    ...checks.filter(({ role }) => role !== "required"),
    ...[...checks, ...liveness].filter(({ name }) => name === property),
  ];
  const isLasso = verdict.kind === "violated" && verdict.of === "liveness";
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
