import { UnboundedInteger } from "../../../../encodings/unsupported.ts";
import { stopwatch, workwatch } from "../../../runtime/index.ts";
import { plural } from "../../../base/format-count.ts";
import { InternalError, invariant } from "../../../base/invariant.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { fewUnfoldings, isUnsupported } from "../../../eval/symbolic/index.ts";
import {
  type BuildResult,
  type Growth,
  buildSystem,
  defaultSystemLimits,
  growsWithoutEnd,
} from "../../../transforms/finite-domains/build-system.ts";
import { openSystem } from "../../../transforms/finite-domains/open-system.ts";
import { sameShape } from "../../../transforms/finite-domains/shape.ts";
import type { TransitionSystem } from "../../../transforms/finite-domains/transition-system.ts";
import type { Reporter } from "../../../eval/verdict/report.ts";
import { errorIn } from "../../../eval/verdict/evidence.ts";
import { defaultTurns, type ProveOptions, type ProofResult } from "../../task.ts";
import { shapesNearby } from "./shapes-nearby.ts";
import { settledAtFirst } from "../../settled-at-first.ts";
import { mostWidenings, type Widening } from "./widening.ts";
import { verdictOf } from "../../../eval/verdict/conclude.ts";

import { type ClauseSearch, FiniteProof } from "./finite-proof.ts";

/** Proves that nothing bad is reachable in any number of steps, or finds a counterexample, by a search on the finite
 *  transition system. A proof is reported only after `recheck` has validated the certificate's text, so neither the
 *  system nor the search nor symmetry has to be trusted. */
export async function proveFinite(
  problem: Problem,
  options: ProveOptions,
  reporter: Reporter,
  search: ClauseSearch,
): Promise<ProofResult> {
  const clocks = { elapsed: stopwatch(), worked: workwatch() };
  const initial = await settledAtFirst(problem, options, reporter);
  if (initial !== null) return initial;
  let seen: ProofResult | null = null;
  const onSeen = (report: ProofResult): void => {
    seen = report;
    options.onSeen?.(report);
  };
  const atLeast = (report: ProofResult): ProofResult =>
    verdictOf(report).kind === "unknown" ? (seen ?? report) : report;
  const attempt = (unfoldings: number): FiniteProof =>
    new FiniteProof(problem, { ...options, onSeen }, reporter, clocks, unfoldings, search);
  const proof = attempt(Infinity);
  const report = await findDomains(proof);
  const verdict = verdictOf(report);
  if (!proof.isTooDeep || verdict.kind !== "unknown" || verdict.reason !== "incomplete") return atLeast(report);
  reporter.note("Recursion may not terminate in some states: trying to prove them unreachable.");
  return atLeast(await findDomains(attempt(fewUnfoldings)));
}

async function findDomains(proof: FiniteProof): Promise<ProofResult> {
  proof.step(0, "inferring finite domains");
  let growth: Growth | null = null;
  let widening: Widening | null = null;
  let goesOn = true;
  for (const turn of proof.options.turns ?? defaultTurns) {
    if (goesOn) {
      const built: BuildResult = await buildSystem(
        proof.machine,
        proof.problem,
        (round) => {
          proof.step(0, `inferring finite domains, round ${round}`);
          return proof.isOver();
        },
        turn.limits,
        growth,
      );
      if (built.kind === "stopped") return proof.stopped();
      proof.hasOpenDomains = built.kind !== "system";
      if (built.kind === "system") return onClosedDomains(proof, built.system);
      if (built.growth === null) return proof.unknown(built.reason, built.isUnbounded);
      ({ growth, goesOn } = built);
      const { initial, start } = built.growth;
      if (widening === null) {
        proof.step(0, "sampling reachable states");
        const { found, ...nearby } = await shapesNearby(proof.machine.m, proof.problem, start, proof.options);
        if (found !== null && errorIn(found) === undefined) proof.searchedAll(found);
        else if (found !== null) return proof.counters.size === 0 ? found : proof.counterexample(found.depth + 1);
        widening = {
          initial,
          ...nearby,
          count: 0,
          reason: built.reason,
          isUnbounded: built.isUnbounded,
          goesOn: true,
        };
      }
    }
    const report = widening === null ? null : await onOpenDomains(proof, widening, turn.queries);
    if (report !== null) return report;
  }
  invariant(widening !== null, "shapes that have no end are looked at both ways");
  return proof.unknown(widening.reason, widening.isUnbounded);
}

async function onClosedDomains(proof: FiniteProof, system: TransitionSystem): Promise<ProofResult> {
  proof.reporter.note(`Finite transition system: ${plural(system.bits.length, "state bit")}.`);
  const found = await proof.decide(await proof.withPredicates(system));
  if (found.kind === "overflow") throw new InternalError("no step leads out of shapes that do not grow");
  return found.report;
}

/** Looks for bounds of the variables in what is reachable, where Next by itself has none: that no step leads out of
 *  the shapes is proved together with the properties, and shapes that such a step is reachable in grow by what is
 *  near. Null: there are none after so many queries. */
async function onOpenDomains(proof: FiniteProof, widening: Widening, queries: number): Promise<ProofResult | null> {
  if (widening.count === 0)
    proof.reporter.note("Next alone does not bound the variables: inferring bounds from reachable states.");
  try {
    while (widening.goesOn && proof.queries < queries) {
      if (await proof.isOver()) return proof.stopped();
      const { initial, shapes, isComplete } = widening;
      const { system, widen } = openSystem(proof.machine, proof.problem, initial, shapes, isComplete);
      widening.goesOn = system.bits.length <= defaultSystemLimits.bits && ++widening.count < mostWidenings;
      if (system.bits.length > defaultSystemLimits.bits) break;
      const found = await proof.decide(system);
      if (found.kind === "decided") return found.report;
      if (isComplete) {
        widening.reason = "a variable has values that cannot be enumerated";
        widening.goesOn = false;
        widening.isUnbounded = false;
        break;
      }
      const wider = await widen(found.from);
      const growing = wider.findIndex((shape, v) => !sameShape(shape, system.shapes[v]));
      invariant(growing >= 0, "shapes that a step leads out of grow");
      widening.reason = growsWithoutEnd(proof.problem.program.variables[growing].name);
      widening.shapes = wider;
      widening.isUnbounded = true;
    }
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    widening.reason = error.message;
    widening.isUnbounded = error instanceof UnboundedInteger;
    widening.goesOn = false;
  }
  return null;
}
