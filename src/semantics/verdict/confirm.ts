import { InternalError } from "../../base/invariant.ts";
import { createAfterAssumptions, demand, type Levelled, replay } from "../evaluator/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import type { Trace } from "../../core/trace/trace.ts";
import type { Choices } from "../evaluator/replay.ts";
import { errorVerdict } from "./error-verdict.ts";
import { falseConjunct } from "../problem/false-conjunct.ts";
import { type Verdict, unknownVerdict } from "./verdict.ts";
import { kindOfProperty } from "./verdict-words.ts";
import { printValue } from "../../core/value/print.ts";

/** A counterexample of an engine that the explicit evaluator refuses: one of the two is wrong. */
export class ReplayRefused extends InternalError {
  readonly trace: Trace;
  /** See `Replayed`. */
  readonly isObstructed: boolean;
  constructor(message: string, trace: Trace, isObstructed = false) {
    super(message);
    this.name = "ReplayRefused";
    this.trace = trace;
    this.isObstructed = isObstructed;
  }
}

/** Whether a failure is a `ReplayRefused`. Workers and jobs send only the message. */
export const isRefusedReplay = (message: string): boolean =>
  /a counterexample of the symbolic engine does not replay: |a (?:trace|counterexample to .*) is wrong: /s.test(
    message,
  );

/** Why deadlock stays unchecked. */
export const undecidedDeadlock =
  "whether a state is a deadlock depends on a choice from an infinite or very large set (--no-deadlock skips this check)";

/** Why the replay may not meet an evaluation error that the solver has found. */
export const unusedValue = "the error may be in a value of a function that is never used";

/** A symbolic engine's step may count in a register. It cannot depend on that count, so the first value will do. */
const evaluatorOf = perProgram((program) => createAfterAssumptions(program));

/** The verdict for a counterexample that the explicit evaluator has replayed, state by state, to the claimed end;
 *  `unknown` where it cannot tell. Throws `InternalError` where it refuses it (`chosen`: what \E has taken in each
 *  step, which the states may not tell): two witnesses disagree, so one of them is wrong, and nothing may be reported
 *  as found. `levelled`: the evaluator of the search, where the spec may read registers (TLCGet) that it has set. */
export function confirm(
  problem: Problem,
  found: Trace,
  claim: Wrong,
  chosen: readonly Choices[] = [],
  levelled: Levelled = evaluatorOf(problem.program),
): Verdict {
  const { evaluator, atLevel } = levelled;
  const isDoubtful = claim.kind === "deadlock" && claim.doubtful === true;
  const { unmade } = demand;
  const replayed = replay(problem, evaluator, found, claim, atLevel, chosen);
  const trace = replayed.ok ? (replayed.witnessed ?? found) : found;
  if (!replayed.ok && isDoubtful && replay(problem, evaluator, trace, null, atLevel, chosen).ok)
    return unknownVerdict(undecidedDeadlock, trace.states.length - 2);
  // After an assignment, the encoding builds a lazy function again, with the errors of its unused values: NOTE(demand).
  const mayBeUnused = claim.kind === "evaluation-error" && demand.unmade !== unmade;
  if (!replayed.ok && !replayed.undecided && mayBeUnused) return unconfirmed(trace, unusedValue);
  if (!replayed.ok && replayed.undecided)
    return unconfirmed(trace, replayed.reason + (claim.kind === "deadlock" ? " (--no-deadlock skips this check)" : ""));
  if (!replayed.ok)
    throw new ReplayRefused(
      `a counterexample of the symbolic engine does not replay: ${replayed.reason}\n${statesText(trace)}`,
      trace,
      replayed.isObstructed,
    );
  switch (claim.kind) {
    case "deadlock":
      return { kind: "deadlock", trace };
    case "evaluation-error": {
      const { diagnostic } = replayed;
      if (diagnostic === null) throw new InternalError("an evaluation error that was replayed has a diagnostic");
      return errorVerdict(claim.check, diagnostic, trace);
    }
    case "violated": {
      const { check } = claim;
      const [before, last] = [trace.states.at(-2) ?? trace.states[0], trace.states[trace.states.length - 1]];
      const conjunct =
        check.about === "step"
          ? falseConjunct(evaluator, check, before.values, last.values)
          : falseConjunct(evaluator, check, last.values, null);
      return {
        kind: "violated",
        of: kindOfProperty(check),
        property: check.name,
        conjunct: conjunct?.name ?? null,
        trace,
      };
    }
  }
}

/** The reason of a query whose only counterexamples pass an undefined expression. */
export const uncomputable = "it depends on a value that cannot be computed";

/**
 * Like `confirm`, for a trace whose source has not excluded the spec's other errors, as an obligation of an induction
 * has not. Such a source may take one disjunct of Init or Next although another is undefined, or pass an undefined
 * constraint. The replay meets that error first, so the result is `unknown`: the trace is no counterexample, and no
 * evaluator is refuted. A search from Init has excluded these errors, so for it the same refusal is a bug.
 */
export function confirmUnlessObstructed(...counterexample: Parameters<typeof confirm>): Verdict {
  try {
    return confirm(...counterexample);
  } catch (error) {
    if (error instanceof ReplayRefused && error.isObstructed) return unknownVerdict(uncomputable, -1);
    throw error;
  }
}

/** Null if each step of the trace is one of Next, `unknown` if that cannot be told. Throws `ReplayRefused` otherwise. */
export function confirmSteps(problem: Problem, trace: Trace): Verdict | null {
  const { evaluator, atLevel } = evaluatorOf(problem.program);
  const replayed = replay(problem, evaluator, trace, null, atLevel);
  if (replayed.ok) return null;
  if (!replayed.undecided) throw new ReplayRefused(`a trace is wrong: ${replayed.reason}\n${statesText(trace)}`, trace);
  return unconfirmed(trace, replayed.reason);
}

/** Returns the `unknown` for a counterexample that can be neither confirmed nor refuted. */
export function unconfirmed({ states }: Trace, why: string): Verdict {
  const detail = `there is a counterexample that the explicit evaluator cannot confirm: ${why}`;
  return unknownVerdict(detail, states.length - 2);
}

/** Returns all states of a trace as plain text, for the message of an internal error. */
export function statesText({ variables, states, loop }: Trace): string {
  const lines = states.flatMap(({ action, values }, i) => [
    `State ${i + 1}${action === null ? "" : ` (${action.name})`}:`,
    ...variables.map((name, v) => `  ${name} = ${printValue(values[v])}`),
  ]);
  return [...lines, ...(loop === undefined ? [] : [`Back to state ${loop + 1}`])].join("\n");
}
