import { absurd } from "../../base/invariant.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/diagnostic.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import type { Answer, Stepped } from "./answer.ts";
import { hasGivenUp } from "./has-given-up.ts";
import { outcomeOfMutation } from "./mutation.ts";

/** Exit codes, as TLC has them where TLC has one. The reference's table is made from this one. */
export const exitCodes = {
  ok: {
    code: 0,
    text: "every required check is proved, or holds within the bound that you asked for; as in TLC, this includes vacuous runs, which get a warning (W310, W311, W601 to W603, W612, W613)",
  },
  assumption: {
    code: 10,
    text: "an ASSUME is false, or fails to evaluate; a POSTCONDITION is false; a witness is unreachable",
  },
  deadlock: { code: 11, text: "deadlock" },
  invariant: {
    code: 12,
    text: 'an invariant is violated (including a property `[]P` with a state predicate P), or a property that reads TLCGet("queue")',
  },
  property: {
    code: 13,
    text: "an action property `[][A]_v`, a temporal property or a state predicate under PROPERTY is violated",
  },
  assert: { code: 14, text: "an Assert in the spec failed" },
  unknown: {
    code: 20,
    text: "unknown: a limit was reached, the run was interrupted, the method does not apply, a required check is undecided, `check` has given up at some depth, or `--require-complete` is not met",
  },
  disagree: {
    code: 21,
    text: "`compare`: the checkers disagree; `replay`, `trace`: the trace or log is rejected; `step`: a step is not enabled; `test`: a result differs from the expected one; `mutate`: the score is below `--threshold`",
  },
  evaluationNext: { code: 75, text: "Init or Next fails to evaluate" },
  evaluationInvariant: { code: 76, text: "an invariant fails to evaluate" },
  evaluationProperty: { code: 77, text: "a property fails to evaluate" },
  spec: { code: 150, text: "the spec does not parse or resolve" },
  config: { code: 151, text: "the configuration does not parse or does not match the spec" },
  usage: { code: 64, text: "invalid command line, or `--out` cannot be written" },
  bug: { code: 255, text: "a bug in Talus" },
} as const satisfies Readonly<Record<string, { readonly code: number; readonly text: string }>>;

/** The exit code of a command with this answer. */
export function exitCodeOf(answer: Answer): number {
  switch (answer.kind) {
    case "checked": {
      const { mutation } = answer.details;
      if (mutation !== undefined)
        return { passed: exitCodes.ok, failed: exitCodes.disagree, unknown: exitCodes.unknown }[
          outcomeOfMutation(mutation)
        ].code;
      const failed = answer.details.induction?.obligations.some((o) => o.answer === "fails") === true;
      if (failed) return exitCodes.invariant.code;
      return hasGivenUp(answer) ? exitCodes.unknown.code : exitCodeOfVerdict(answer.verdict);
    }
    case "replayed":
      return {
        accepted: exitCodes.ok,
        rejected: exitCodes.disagree,
        undecided: exitCodes.unknown,
      }[answer.replay.kind].code;
    case "followed":
      if (answer.result.kind === "refused" && answer.result.refusal.reason.kind === "invariant")
        return exitCodes.invariant.code;
      return { accepted: exitCodes.ok, refused: exitCodes.disagree, unknown: exitCodes.unknown }[answer.result.kind]
        .code;
    case "covered":
      return (answer.mayLackTests ? exitCodes.unknown : exitCodes.ok).code;
    case "compared":
      return { agree: exitCodes.ok, disagree: exitCodes.disagree, unknown: exitCodes.unknown }[answer.verdict].code;
    case "stepped":
      return exitCodeOfSteps(answer);
    case "parsed":
    case "evaluated":
    case "written":
      return hasErrors(answer.warnings) ? exitCodeOfErrors(answer.warnings) : exitCodes.ok.code;
    default:
      return absurd(answer);
  }
}

function exitCodeOfSteps({ stop }: Stepped): number {
  if (stop === null) return exitCodes.ok.code;
  if (stop.kind === "failed") return exitCodeOfVerdict(stop.verdict);
  return (stop.kind === "disabled" ? exitCodes.disagree : exitCodes.usage).code;
}

/** The exit code where `verdict` matters most. */
export function exitCodeOfVerdict(verdict: Verdict): number {
  switch (verdict.kind) {
    case "holds":
    case "proved":
      return exitCodes.ok.code;
    case "violated":
      return verdict.of === "invariant" || verdict.queue !== undefined
        ? exitCodes.invariant.code
        : exitCodes.property.code;
    case "deadlock":
      return exitCodes.deadlock.code;
    case "assumption":
      return exitCodes.assumption.code;
    case "assert":
      return exitCodes.assert.code;
    case "evaluation-error":
      return {
        next: exitCodes.evaluationNext,
        invariant: exitCodes.evaluationInvariant,
        property: exitCodes.evaluationProperty,
      }[verdict.in].code;
    case "unknown":
      return exitCodes.unknown.code;
    case "error":
      return exitCodeOfErrors(verdict.diagnostics);
    default:
      return absurd(verdict);
  }
}

/** By the ranges of the catalogue: E1xx, E2xx, E4xx are the spec's, E3xx the config's, E5xx evaluation before any state
 *  is known, E6xx constructs that Talus refuses, E7xx the command line's. The first error decides. */
export function exitCodeOfErrors(diagnostics: readonly Diagnostic[]): number {
  const first = diagnostics.find((d) => d.severity === "error");
  if (first?.code === "E709") return exitCodes.disagree.code; // the spec allows no trace without some variable
  if (first?.limit === true) return exitCodes.unknown.code;
  if (first?.span.file.startsWith("--") === true) return exitCodes.usage.code; // an expression of the command line
  switch (first?.code.slice(0, 2)) {
    case "E3":
      return exitCodes.config.code;
    case "E5":
      return exitCodes.evaluationNext.code;
    case "E6":
      return exitCodes.unknown.code;
    case "E7":
      return exitCodes.usage.code;
    default:
      return exitCodes.spec.code;
  }
}
