import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { equalValues, printValue, type Value } from "../../../core/value/index.ts";
import {
  expansionTargets,
  restrictions,
  type Step,
  stateTargets,
  stepTargets,
  type Target,
} from "../../../../encodings/tla/index.ts";
import { tuning } from "../../../runtime/index.ts";
import { ReplayRefused } from "../../../semantics/verdict/confirm.ts";
import { type Counterexample, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import type { Term } from "../../../solver/term/term-table.ts";
import type { CandidateQueries } from "../steps/candidate-queries.ts";
import { assumedFor } from "../steps/typed-system.ts";
import { firstInitialState } from "../../induction/first-initial-state.ts";
import { refute } from "../../induction/refute.ts";
import type { Learned } from "../../results.ts";
import { assumption } from "./assumption.ts";
import type { WeakInvariant } from "./learned.ts";
import type { ProofModule } from "../proof-module.ts";

/** Returns a minimized and replayed counterexample to the induction of the invariant `name` together with those of the
 *  problem, if a short search finds one. An error in Next comes first, since it keeps every check from being proved. */
export async function blockingStep(
  module: ProofModule,
  { types, lemmas }: WeakInvariant,
  name: string,
  queries: CandidateQueries,
): Promise<Pick<Learned, "blocked" | "counterexample">> {
  const { problem } = module;
  const { machine, steps, current, next } = queries.typed.system;
  const invariants = checksOf(problem, "required", "state");
  const exprs = [...lemmas, ...invariants.map(({ expr }) => expr)];
  const { assumed, isComplete } = assumption(module, exprs, queries);
  if (!isComplete) return { blocked: null }; // a model might not replay
  const expanded = [current.when, ...restrictions(machine, problem, current.state, null).holds, ...steps.next.inputs];
  const expansion = expansionTargets(machine, problem, steps.next, false);
  const group = (targets: readonly Target[], when: readonly Term[], ...path: readonly Step[]) =>
    targets.map((target) => ({ target, when, path }));
  const ofKind = (kind: string): readonly Target[] => expansion.filter(({ claim }) => claim.kind === kind);
  const afterStep = [
    ...stateTargets(machine, problem, next.state, false),
    ...stepTargets(machine, problem, current.state, next.state),
  ];
  const fromCandidate = { ...problem, init: assumedFor(module, [...types, ...exprs]).expr };
  const { blockingQuery } = tuning.lemmas;
  const settings = {
    maxErrors: 1,
    view: null,
    preferredState: () => firstInitialState(problem),
    replaySeconds: blockingQuery,
  };
  for (const { target, when, path } of [
    ...group(ofKind("evaluation-error"), expanded, steps.current),
    ...group(afterStep, [next.when], steps.current, steps.next),
    ...group(ofKind("deadlock"), expanded, steps.current),
  ]) {
    const bad = [...when, ...assumed, target.term];
    const refutable = { bad, claimOf: () => target.claim, problem: fromCandidate, doubts: target.limits ?? [] };
    const found = await refute(
      machine,
      path,
      { ...refutable, expansion: path.length === 1 ? steps.next : undefined },
      settings,
      (terms, limits) => queries.check(terms, limits?.workSeconds ?? blockingQuery),
    ).catch((error: unknown) => {
      // the search may have cut sets and sequences short
      if (error instanceof ReplayRefused && queries.typed.isTruncated) return null;
      throw error;
    });
    const verdict = found?.counterexamples.find(isCounterexample);
    if (verdict === undefined) continue;
    const property = target.claim.kind === "deadlock" ? "no deadlock" : (target.claim.check?.name ?? "Next");
    const hypothesis = {
      candidate: [name, ...new Set(invariants.map((one) => one.name))],
      safety: [],
      conjunct: property,
    };
    return {
      blocked: asText(problem, verdict, property),
      counterexample: { ...verdict, trace: { ...verdict.trace, hypothesis } },
    };
  }
  return { blocked: null };
}

function asText({ program }: Problem, { trace }: Counterexample, property: string): Learned["blocked"] {
  const [before, after = before] = trace.states;
  const args = after.action?.arguments.map(({ value }) => printValue(value)) ?? [];
  const printed = (state: readonly Value[], variables: typeof program.variables): Record<string, string> =>
    Object.fromEntries(variables.map(({ id, name }) => [name, printValue(state[id])]));
  const changed = program.variables.filter(({ id }) => !equalValues(before.values[id], after.values[id]));
  return {
    property,
    action: `${after.action?.name ?? "Next"}${args.length === 0 ? "" : `(${args.join(", ")})`}`,
    before: printed(before.values, program.variables),
    after: printed(after.values, changed),
  };
}
