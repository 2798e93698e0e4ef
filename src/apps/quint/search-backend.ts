// The searches that stand in for Quint's backends.
import { randomInt } from "node:crypto";
import { isCounterexample, noErrorIn, type Verdict } from "../../commands/answer/index.ts";
import { check } from "../../commands/api/check.ts";
import { explore } from "../../commands/api/explore.ts";
import { graphSizeOf } from "../../commands/api/searched-graph.ts";
import { tlcText } from "../../core/trace/tlc-message.ts";
import type { Model } from "../../frontend/model/index.ts";
import { findOutcome, type Outcome } from "../apalache/find-outcome.ts";
import type { Session } from "../cli/drop-ins.ts";
import { closingMessages } from "../tlc/count-messages.ts";
import { endingOf } from "../tlc/ending.ts";
import type { Backend } from "./arguments.ts";

/** Checks a model as the backend does. `emit` gets TLC's closing messages. */
export async function searchBackend(model: Model, backend: Backend, { signal, poll, emit }: Session): Promise<Outcome> {
  if (backend.kind === "apalache") {
    const seed = backend.seed ?? (backend.command === "simulate" ? randomInt(2 ** 31) : 1);
    return findOutcome(model, backend, { seed, signal, poll });
  }
  const answer = await explore(model, { workers: backend.kind === "tlc" ? backend.workers : undefined, signal, poll });
  const { verdict, warnings } = answer;
  const success = noErrorIn(answer, [], []);
  if (backend.kind === "tlc" && (success !== null || verdict.kind === "violated")) {
    const [result] = endingOf(answer, false).messages; // the rest is the trace
    // Quint gives TLC all invariants under one name
    const text = result.text.replace(/^Invariant \w+/, "Invariant q_inv");
    for (const message of [{ ...result, text }, ...closingMessages(answer, false)]) emit(tlcText(message, false));
  }
  if (success === null) return { kind: "failed", failures: [verdict], warnings, examples: [] };
  return { kind: "passed", success, caveat: "", warnings, examples: [], graph: graphSizeOf(answer) };
}

/** Returns whether each goal is reachable within the backend's bound, or the verdict that leaves one undecided. */
export async function searchGoals(
  model: Model,
  goals: readonly string[],
  backend: Backend,
  { signal, poll }: Session,
): Promise<readonly boolean[] | Verdict> {
  const length = backend.kind === "apalache" ? backend.length : undefined;
  const { verdict, details } = await check(model, {
    engines: backend.kind === "apalache" ? ["bounded", "explore"] : ["explore"],
    workers: backend.kind === "tlc" ? backend.workers : undefined,
    witnesses: goals,
    length,
    looksBeyond: false,
    findVacuous: false,
    signal,
    poll,
  });
  const reached = goals.map((goal) => {
    const witness = details.witnesses?.find(({ name }) => name === goal);
    if (witness === undefined || (witness.status === "not reached" && witness.depth < (length ?? Infinity)))
      return null;
    return witness.status === "reached";
  });
  return reached.every((one) => one !== null) && !isCounterexample(verdict) ? reached : verdict;
}
