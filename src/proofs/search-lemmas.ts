import type { Certificate } from "./certificate/invariant/certificate-module.ts";
import { readCertificate } from "./certificate/validate/read-certificate.ts";
import { certificateText } from "./certificate/validate/certificate-text.ts";
import { expressionKey } from "../core/ir/expression-key.ts";
import { recheckInModel } from "./certificate/validate/recheck-in-model.ts";
import { checksOf } from "../core/ir/checks-of.ts";
import type { Problem } from "../core/ir/ir.ts";
import { isUnsupported } from "../../encodings/tla/index.ts";
import { type Lemmas, silentReporter } from "../semantics/verdict/report.ts";
import type { Model } from "../frontend/model/index.ts";
import { tuning } from "../runtime/index.ts";
import type { ProofRun } from "./task.ts";
import { hasWideIntegers } from "./has-wide-integers.ts";
import { InvariantSearch, type Mined } from "./inference/houdini/invariant-search.ts";
import { proofModule } from "./inference/proof-module.ts";
import { isRefutedBySample } from "./provers/mining.ts";

/**
 * Returns invariants that a bounded search may assume; null if none are found. They come from a short run of Houdini
 * and Spacer, and are validated from their text. A model with an ACTION_CONSTRAINT gets none, since the search also
 * checks the state after a step that violates it.
 *
 * Precondition: `problem` is `pose(model)`.
 */
export async function searchLemmas(model: Model, problem: Problem, run: ProofRun): Promise<Lemmas | null> {
  if (checksOf(problem, "restriction", "step").length > 0 || !hasWideIntegers(problem) || isRefutedBySample(problem))
    return null;
  const module = proofModule(model, problem);
  const budget = run.budget.child({ workSeconds: tuning.integerProofs.houdiniForLemmas });
  const search = new InvariantSearch(module, budget);
  let lemmaKeys = new Set<string>();
  let certificate: Certificate | null = null;
  try {
    let found: Mined | null = null;
    // Houdini with candidates of 0 and then 1 premise, then Spacer; a proof of all invariants ends the search
    for (const stage of [0, 1, "spacer"] as const) {
      if (stage !== "spacer") found = await search.houdini(stage);
      else if (found !== null) found = await search.spacer(found);
      if (found === null) break;
      const { queries } = found;
      const proof = await queries.minimalProof(found.lemmas);
      const inductive = (proof ?? (await queries.irredundant(found.lemmas))).map(({ expr }) => expr);
      const implied = proof === null ? [] : module.invariants.map(({ expr }) => expr);
      const byKey = new Map(
        [...queries.typed.types, ...inductive, ...implied].map((expr) => [expressionKey(expr), expr]),
      );
      certificate = module.certificate([...byKey.values()]);
      lemmaKeys = new Set(byKey.keys());
      if (proof !== null) break;
    }
  } catch (error) {
    if (!isUnsupported(error)) throw error;
  } finally {
    search.dispose();
  }
  if (certificate === null || run.budget.signal.aborted) return null;
  const limits = {
    budget: run.budget.child({ workSeconds: tuning.integerProofs.validation }),
    crossCheck: run.crossCheck,
    encoding: "integers",
    isLemma: true,
  };
  if (!(await recheckInModel(certificate, problem, model, limits, silentReporter)).proved) return null;
  const proved = module.invariants.filter(({ expr }) => lemmaKeys.has(expressionKey(expr))).map(({ name }) => name);
  const including = proved.length === 0 ? "" : `, including ${proved.join(", ")}`;
  run.reporter.note(`Proved ${lemmaKeys.size} lemmas${including}. The search assumes them.`);
  // the search assumes the validated text, so that the printer need not be trusted
  const read = readCertificate(certificateText(certificate, problem, model), model.host);
  return read.kind === "rejected" ? null : { program: read.again.program, exprs: read.claims.map(({ expr }) => expr) };
}
