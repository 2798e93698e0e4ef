// Builds the outcome of a run that a time limit, a memory limit or Ctrl-C has killed.
import { type CommandName, type Checked, unconfirmedError, type Verdict } from "../../commands/answer/index.ts";
import { essential, plain, withCauseOfEnd } from "../../commands/report/index.ts";
import { type Outcome, withSections, outcomeOf } from "./outcome.ts";
import type { ProfileForms, RunOrder } from "./run-order.ts";
import { diagnosticToJson, renderDiagnostics, type Diagnostic } from "../../core/diagnostic/index.ts";
import { cliDiagnostic } from "./catalogue.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import { noSpan } from "../../base/span.ts";
import { exitCodes } from "../../commands/answer/exit-code.ts";
import { memoryAdvice } from "./unknown-advice.ts";
import type { StateProgress } from "../../commands/api/options.ts";
import { killedWithin, type PlannedChecks } from "../../commands/api/scope.ts";
import { cutCauses } from "../../runtime/cut-causes.ts";
import type { CutReason } from "../../runtime/supervised-messages.ts";
import { whyUnknown } from "../../commands/answer/headline.ts";
import { unreadModel } from "../../frontend/model/index.ts";

/** The supervisor's record of what the child process reported before it was killed. */
export interface KnownSoFar {
  /** The last step that was reported as finished, or the accepted lines of a log; -1 if there is none. */
  readonly depth: number;
  /** The size of the largest formula. */
  readonly terms: number;
  readonly states: StateProgress | null;
  readonly solver: string | null;
  /** The checks that the run was to decide. */
  readonly scope?: PlannedChecks | null;
  readonly isCompiling?: boolean;
  /** Whether an engine has seen an error, and was still looking for its trace. */
  readonly isErrorReachable?: boolean | undefined;
  /** The best answer so far. */
  readonly draft?: Outcome;
  /** With `--profile`: the measurements so far. */
  readonly profile: ProfileForms | null;
}

/** Returns the outcome of a run that was cut short, with its profile so far. */
export function outcomeOfCutShort(reason: CutReason, known: KnownSoFar, order: RunOrder): Outcome {
  if (known.draft !== undefined) {
    const partial = outcomeOfPartial(reason, withoutEarlySuccess(reason, known.draft, order), order, known);
    return "profile" in partial.json ? partial : withProfile(partial, known.profile);
  }
  const phase = known.isCompiling === true ? "Quint's compiler had not finished" : "";
  const cause = cutCauses[reason];
  const { command, settings } = order;
  // the steps of an induction or of one model in a sweep, and the lines of a log, are not a depth of the whole run
  const depth = command === "induct" || command === "trace" || settings.sweep.length > 0 ? -1 : known.depth;
  const unknown = { kind: "unknown", depth, reason: cause.reason, detail: cause.detail || phase } as const;
  const { verdict, obligations } = killedWithin(
    known.scope ?? null,
    known.isErrorReachable === true ? unconfirmedError(unknown) : unknown,
  );
  const outcome = unanswered(order, verdict, {
    depth,
    obligations,
    engine: engines[order.command] ?? order.command,
    solver: known.solver ?? settings.options.solver ?? "auto",
    stats: { solverSeconds: 0, terms: known.terms, ...known.states },
  });
  const { profile, states } = known;
  const seconds = outcome.json.stats.wallSeconds;
  const summary = states === null ? `${seconds} s` : `${seconds} s, ${stateCounts(states)}`;
  if (phase !== "") return { ...withSections(outcome, [], [essential(`${phase}.\n`)]), summary };
  if (command === "trace") return withAcceptedLines({ ...outcome, summary }, Math.max(0, known.depth));
  return withProfile({ ...outcome, summary }, profile);
}

function withAcceptedLines(outcome: Outcome, lines: number): Outcome {
  const accepted = essential(`Accepted so far: ${lines} ${lines === 1 ? "line" : "lines"}.\n`);
  return { ...withSections(outcome, [], [accepted]), json: { ...outcome.json, lines } };
}

function withProfile(outcome: Outcome, profile: ProfileForms | null): Outcome {
  if (profile === null) return outcome;
  return {
    ...withSections(outcome, [], [plain(`\n${profile.text}`)]),
    json: { ...outcome.json, profile: profile.json },
    files: [...outcome.files, ...profile.files],
  };
}

function stateCounts({ generated, distinct }: StateProgress): string {
  return `${generated.toLocaleString("en")} states generated, ${distinct.toLocaleString("en")} distinct`;
}

const causeOf = (reason: CutReason): string =>
  reason === "interrupted" ? "the run was interrupted" : whyUnknown(cutCauses[reason]);

/** A bounded success stands at the user's time limit, and when Ctrl-C ends `--watch`. Otherwise it is `unknown`: the
 *  engines that were killed might still have found an error. */
function withoutEarlySuccess(reason: CutReason, partial: Outcome, { settings }: RunOrder): Outcome {
  const { json } = partial;
  const isPlanned = reason === "timeout" || (reason === "interrupted" && settings.watch);
  if (isPlanned || json.verdict !== "holds" || json.complete) return partial;
  const unknown = `Unknown: ${causeOf(reason)}.`;
  // a long answer ends with its verdict, which no longer stands
  const isRepeated = partial.sections.filter(({ headline }) => headline !== undefined).length > 1;
  return {
    ...withSections(
      partial,
      [essential(`${unknown} Partial result:\n`)],
      isRepeated ? [essential(`${unknown}\n`)] : [],
    ),
    exitCode: exitCodes.unknown.code,
    json: { ...json, verdict: "unknown" },
  };
}

/** Turns a partial result into the outcome, with a warning that says what ended the run. */
function outcomeOfPartial(reason: CutReason, partial: Outcome, order: RunOrder, known: KnownSoFar): Outcome {
  const { color, width, startedAt } = order;
  const seen = known.isErrorReachable === true ? " after an error was seen, but before a trace confirmed it" : "";
  const warning = cliDiagnostic("W705", { cause: `${causeOf(reason)}${seen}` }, noSpan);
  const wallSeconds = (epochMilliseconds() - startedAt) / 1000;
  const { json } = partial;
  const isUnknown = json.verdict === "unknown";
  const advice = { timeout: partial.next, memory: memoryAdvice, interrupted: "", incomplete: "", killed: "" };
  const named = (text: string): string =>
    reason === "interrupted" || reason === "timeout" ? withCauseOfEnd(text, reason) : text;
  return {
    ...partial,
    text: named(partial.text),
    sections: partial.sections.map((section) => ({
      ...section,
      text: named(section.text),
      ...(section.headline !== undefined && { headline: named(section.headline) }),
    })),
    messages: `${partial.messages}${renderDiagnostics([warning], new Map(), { color, width })}\n\n`,
    json: {
      ...json,
      // the first word of the JSON field names the limit
      reason: isUnknown ? (json.reason ?? "").replace(/^\w*/, cutCauses[reason].reason) : json.reason,
      warnings: [...json.warnings, diagnosticToJson(warning, new Map())],
      stats: { ...json.stats, wallSeconds },
    },
    summary: `${wallSeconds} s`,
    next: isUnknown ? advice[reason] : partial.next,
  };
}

/** The engine name in each command's reports, where it differs from the command's name. */
const engines: Readonly<Partial<Record<CommandName, string>>> = {
  check: "bmc",
  prove: "ic3",
  explore: "explicit",
  simulate: "random-walks",
};

/** Builds the outcome of a run that ended before its command had an answer. It makes up an empty answer with this
 *  verdict and the `known` fields, so that the text and the JSON have their usual form. */
export function unanswered(
  order: RunOrder,
  verdict: Verdict,
  known: Partial<Pick<Checked, "depth" | "engine" | "solver" | "stats" | "obligations">> = {},
): Outcome {
  const diagnostics: readonly Diagnostic[] = verdict.kind === "error" ? verdict.diagnostics : [];
  const model = unreadModel(order.settings.request, diagnostics);
  const answer: Checked = {
    kind: "checked",
    command: order.command,
    model,
    problem: null,
    verdict,
    others: [],
    covered: [],
    findings: [],
    omissions: [],
    depth: 0,
    engine: null,
    solver: null,
    warnings: diagnostics,
    stats: { solverSeconds: 0, terms: 0 },
    shown: (trace) => trace,
    details: {},
    ...known,
  };
  return outcomeOf(answer, order, epochMilliseconds());
}
