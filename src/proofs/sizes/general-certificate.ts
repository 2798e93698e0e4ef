import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { withOpenIntervals } from "./open-intervals.ts";
import { partForAll } from "./part-for-all.ts";
import { inductivePart } from "../inference/houdini/inductive-part.ts";
import { withOnly } from "../certificate/invariant/certificate-conjuncts.ts";
import type { Certificate } from "../certificate/invariant/certificate-module.ts";
import { effectLemmas } from "../inference/sources/stated/effect-lemmas.ts";
import { statedPredicates } from "../inference/sources/stated/stated-predicates.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import { quantifiedSolver } from "../../solver/index.ts";
import { readBack } from "./read-back.ts";
import type { ProofRun } from "../task.ts";
import { sameIn, shareOfRun } from "./proved-sizes.ts";

/** Generalizes a certificate for the configured sizes to any size of these constants. The certificate may name the members
 *  of a quorum, whereas the spec's own predicates and the guards of its actions refer to the quorum as a whole. So all
 *  of them become candidates, and those that hold for all sizes are kept. Returns null if these do not suffice, or if
 *  `maxSeconds` run out. */
export async function generalCertificate(
  model: Model,
  problem: Problem,
  certificate: Certificate,
  sets: readonly OpenConstant[],
  maxSeconds: number,
  run: Pick<ProofRun, "budget">,
): Promise<Certificate | null> {
  if (certificate.property !== null) return null;
  const read = await readBack(model, problem, certificate);
  if (read === null || read.problem.next === null) return null;
  const { problem: parsed, candidate } = read;
  const resizable = sets.flatMap((set) => sameIn(parsed.program, set) ?? []);
  // the candidates: the certificate's conjuncts, the spec's own predicates, and "an effect implies its guard"
  const claims = [
    ...withOpenIntervals(parsed, read.claims, resizable),
    ...statedPredicates(read.lowered, parsed).filter(({ span }) => span.file !== candidate.span.file),
    ...effectLemmas(parsed.program, read.problem.next).map((expr) => ({ ...candidate, expr })),
  ];
  const budget = shareOfRun(run.budget, maxSeconds);
  const isOver = (): boolean => budget.spent() !== null;
  // Houdini runs twice: first at the configured sizes, and then in first-order logic for all sizes
  const inductive = await inductivePart(parsed, claims, budget);
  if (inductive === null) return null;
  const inductiveExprs = new Set(inductive.conjuncts.map(({ expr }) => expr));
  const inductiveClaims = claims.filter((claim) =>
    splitConjuncts(parsed.program, claim).every(({ expr }) => inductiveExprs.has(expr)),
  );
  const solver = await quantifiedSolver(budget.signal);
  try {
    const general = await partForAll(
      parsed,
      inductiveClaims,
      resizable,
      createEvaluator(parsed.program),
      solver,
      isOver,
    );
    const conjuncts = general?.map(({ expr }) => expr);
    return conjuncts === undefined ? null : withOnly(certificate, parsed.program, conjuncts);
  } finally {
    solver.dispose();
  }
}
