import { supervise } from "../../runtime/supervise.node.ts";
import { tuning } from "../../runtime/tuning.ts";
import type { WarmChild } from "../../runtime/warm-child.node.ts";
import type { KnownSoFar } from "./cut-short.ts";
import type { Outcome } from "./outcome.ts";
import type { RunMessage, RunOrder } from "./run-order.ts";
import type { Signals } from "./signals.ts";
import type { Reporter } from "../../commands/api/options.ts";
import type { InductionSession, ResultStore } from "./induction-session.ts";

interface RunHooks {
  /** Receives each partial result. */
  readonly onDraft?: ((outcome: Outcome) => void) | undefined;
  /** These receive the messages that the order asks for with `warnsEarly` and `reportsInputs`. */
  readonly onWarnings?: (text: string) => void;
  readonly onInput?: (path: string, stamp: string) => void;
  /** Lets `induct` reuse the results and the child process of earlier runs. Other commands ignore it. */
  readonly session?: InductionSession | undefined;
  /** Likewise, without the child process. */
  readonly results?: ResultStore | undefined;
  /** Keeps the hints of `check` and `simulate`, for each spec and configuration. Other commands ignore it. */
  readonly hints?: ResultStore | undefined;
  /** Keeps the child process for the next run. */
  readonly warm?: WarmChild | undefined;
}

/**
 * Runs a command in a supervised child process. If a limit or Ctrl-C kills the child, the outcome is its last partial
 * result. Without one, it is `unknown` up to the last step that the child finished.
 * Throws `InternalError` for a bug of Talus.
 */
export async function runSupervised(
  order: RunOrder,
  reporter: Reporter,
  signals: Signals,
  { onDraft, onWarnings, onInput, session: givenSession, results: givenResults, hints, warm }: RunHooks = {},
): Promise<Outcome> {
  let known: KnownSoFar = { depth: -1, terms: 0, states: null, solver: null, profile: null };
  const { options, request } = order.settings;
  const session = order.command === "induct" ? givenSession : undefined;
  const results = session?.results ?? givenResults;
  const hintsKey = JSON.stringify([request.spec, request.config]);
  const keepsHints = hints !== undefined && (order.command === "check" || order.command === "simulate");
  const input: RunOrder = {
    ...order,
    ...(results && { kept: results.entries }),
    ...(keepsHints && { hints: hints.entries.get(hintsKey) ?? "" }),
  };
  const ending = await supervise<RunMessage, Outcome>("run-worker", input, {
    ...signals,
    warm: session?.child ?? warm,
    megabytes: options.memoryMegabytes ?? null,
    timeoutSeconds: options.timeoutSeconds ?? null,
    // the child needs extra time to write a last checkpoint
    graceSeconds: options.checkpointFolder === undefined ? undefined : tuning.disk.graceSeconds,
    onEvent: (message) => {
      if (message.kind === "note") return reporter.note(message.text);
      if (message.kind === "warnings") return onWarnings?.(message.text);
      if (message.kind === "input") return onInput?.(message.path, message.stamp);
      if (message.kind === "keep") return results?.add(message.key, message.text);
      if (message.kind === "hints") return hints?.add(hintsKey, message.text);
      if (message.kind === "compiling") reporter.note(`compiling ${order.settings.request.spec} with Quint`);
      if (message.kind === "step") reporter.step(message.progress);
      if (message.kind === "draft") onDraft?.(message.outcome);
      known = withMessage(known, message);
    },
  });
  if (ending.kind === "done") return ending.result;
  // loaded only now: it needs much of the checker, which this process does not use otherwise
  return (await import("./cut-short.ts")).outcomeOfCutShort(ending.reason, known, order);
}

/** Adds a message of the child to the record from which the outcome of a killed run is built. */
function withMessage(
  known: KnownSoFar,
  message: Exclude<RunMessage, { kind: "note" | "keep" | "hints" | "warnings" | "input" }>,
): KnownSoFar {
  if (message.kind === "profile") return { ...known, profile: message.forms };
  if (message.kind === "compiling") return { ...known, isCompiling: true };
  if (message.kind === "scope") return { ...known, scope: message.scope, isCompiling: false };
  if (message.kind === "draft") return { ...known, draft: message.outcome };
  const { depth, terms, done, unit, states, solver, isErrorReachable = known.isErrorReachable } = message.progress;
  return {
    ...known,
    depth: done === true || unit === "line" ? Math.max(known.depth, depth) : known.depth,
    terms: Math.max(known.terms, terms),
    states: states ?? known.states,
    solver: solver ?? known.solver,
    isErrorReachable,
  };
}
