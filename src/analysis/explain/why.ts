import { InternalError } from "../../base/invariant.ts";
import type { Part } from "../../frontend/config/part.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";
import { because } from "./because.ts";
import { type DisabledAction, disabledActions } from "./disabled.ts";
import { type Erring, erringAction, erringPart } from "./erring.ts";
import { nameSteps } from "./name-steps.ts";
import type { Reason } from "./reason.ts";
import { type Read, readsOf } from "./reads.ts";
import { type Refinement, refinementOf } from "./refinement.ts";
import { missedGoal, type Starvation } from "./starvation.ts";
import { makeScene, type Scene } from "./scene.ts";
import { type PrefixFact, whyBadPrefix } from "./why-bad-prefix.ts";
import { type WhyFair, whyFair } from "./why-fair.ts";

/** What went wrong at the end of a counterexample, down to the values. `reads` are the places of the last state (or
 *  step) that this depends on. */
export type Why = { readonly reads: readonly Read[] } & (
  | { readonly kind: "property"; readonly property: string; readonly reason: Reason; readonly refinement?: Refinement }
  | { readonly kind: "deadlock"; readonly actions: readonly DisabledAction[] }
  | { readonly kind: "error"; readonly diagnostic: Diagnostic; readonly erring: Erring | null }
  /** Of a behaviour that violates a liveness property: why the fairness of the spec allows it. */
  | ({ readonly kind: "fair" } & WhyTemporal)
);

interface WhyTemporal {
  readonly fair: WhyFair;
  readonly starvation?: Starvation;
  /** The facts of a bad prefix. Fairness does not matter then. */
  readonly prefix?: readonly PrefixFact[];
}

/** The property that a verdict is about, with the action properties and constraints that are judged over a step. */
export function propertyOf(
  problem: Problem,
  verdict: Counterexample,
): { readonly property: NamedExpr; readonly overStep: boolean } | null {
  if (verdict.kind !== "violated" && verdict.kind !== "evaluation-error") return null;
  const named = problem.checks.filter((check) => check.role !== "possible" && check.name === verdict.property);
  const ofStep = verdict.kind === "violated" ? verdict.of === "action-property" : verdict.in === "property";
  const property = named.find((check) => (check.about === "step") === ofStep) ?? named[0];
  return property === undefined ? null : { property, overStep: property.about === "step" };
}

/** Explains the end of a counterexample, or why its loop is fair, with the explicit evaluator alone. */
export function whyOf(problem: Problem, verdict: Counterexample, sources: Sources): Why {
  const { states } = verdict.trace;
  const end = states[states.length - 1].values;
  const atEnd = makeScene(problem.program, sources, end, null, states.length);
  const judged = propertyOf(problem, verdict);
  switch (verdict.kind) {
    case "deadlock": {
      const actions = problem.next === null ? [] : disabledActions(atEnd, { expr: problem.next, frames: [] });
      return { kind: "deadlock", actions, reads: actions.flatMap((a) => a.reads) };
    }
    case "violated": {
      if (verdict.of === "liveness")
        return { kind: "fair", ...whyLasso(problem, verdict.trace, verdict.property, sources, true), reads: [] };
      const { property, overStep } = found(judged, verdict.property);
      const scene = sceneFor(problem, verdict.trace, sources, overStep);
      const part: Part = { expr: property.expr, frames: [] };
      const step = overStep ? nameSteps(problem, verdict.trace).states[states.length - 1].action : null;
      const refinement = overStep ? refinementOf(scene, part, step?.name ?? "") : null;
      return {
        kind: "property",
        property: verdict.property,
        reason: because(scene, part, false),
        ...(refinement === null ? {} : { refinement }),
        reads: readsOf(scene, part),
      };
    }
    case "assert":
    case "evaluation-error": {
      const { diagnostic } = verdict;
      if (judged === null) {
        const erring =
          (problem.next === null ? null : erringAction(atEnd, problem.next, diagnostic)) ??
          inProperties(problem, verdict.trace, sources, diagnostic);
        return { kind: "error", diagnostic, erring, reads: erring?.reads ?? [] };
      }
      const scene = sceneFor(problem, verdict.trace, sources, judged.overStep);
      const part: Part = { expr: judged.property.expr, frames: [] };
      return { kind: "error", diagnostic, erring: erringPart(scene, part, diagnostic), reads: readsOf(scene, part) };
    }
  }
}

/** The goal that a lasso misses, and why the fairness allows that; the conditions of the starving process come first. */
export function whyLasso(
  problem: Problem,
  trace: Trace,
  property: string,
  sources: Sources,
  withParts: boolean,
): WhyTemporal {
  const prefix = whyBadPrefix(problem, trace, property, sources);
  if (prefix !== null) return { fair: { kind: "unknown" }, prefix };
  const missed = missedGoal(problem, trace, property, sources);
  const fair = whyFair(problem, trace, property, sources, withParts, missed);
  return missed === null ? { fair } : { fair, starvation: missed.starvation };
}

/** An Assert that fails may stand in an invariant or another property: its verdict does not say which. */
function inProperties(problem: Problem, trace: Trace, sources: Sources, diagnostic: Diagnostic): Erring | null {
  for (const { expr, role, about } of problem.checks) {
    if (role !== "required") continue;
    const scene = sceneFor(problem, trace, sources, about === "step");
    const erring = erringPart(scene, { expr, frames: [] }, diagnostic);
    if (erring !== null) return erring;
  }
  return null;
}

/** The last state, or the last step; a behaviour of one state is followed by a step that changes nothing. */
function sceneFor(problem: Problem, { states }: Trace, sources: Sources, overStep: boolean): Scene {
  const end = states[states.length - 1].values;
  if (!overStep) return makeScene(problem.program, sources, end, null, states.length);
  const before = states.length < 2 ? end : states[states.length - 2].values;
  return makeScene(problem.program, sources, before, end, Math.max(1, states.length - 1));
}

function found<T>(judged: T | null, name: string): T {
  if (judged === null) throw new InternalError(`the property ${name} is one of the problem`);
  return judged;
}
