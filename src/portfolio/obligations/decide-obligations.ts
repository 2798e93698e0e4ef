// An obligation is one thing that a run was asked to check, such as an invariant, a temporal property or an ASSUME.
// This file derives the status of each from an engine's verdicts.
import type { Checked, Induction } from "../../answer/index.ts";
import type { Obligation, ObligationKind, ObligationResult } from "../../eval/verdict/obligation.ts";
import { falseLemmas } from "../../answer/lemma-test.ts";
import { absurd } from "../../base/invariant.ts";
import { restrictionText } from "../../eval/verdict/restriction.ts";
import { temporalOf, type Verdict } from "../../eval/verdict/verdict.ts";
import { isFirstStepsRestriction } from "../../frontend/model/first-steps.ts";

/** The part of one engine's answer that decides obligations. Stored answers of every release have these fields. */
export type Evidence = Pick<Checked, "verdict" | "others" | "details"> & Partial<Pick<Checked, "command">>;

/** A verdict that claims the absence of errors, at least up to some depth. */
type Claim = Extract<Verdict, { kind: "holds" | "proved" | "unknown" }>;

/**
 * Returns the obligations with their results according to one engine. Fails closed: each kind of obligation requires
 * specific evidence, and is unchecked without it. Precondition: the engine was given the problem that the list was made
 * from.
 */
export function decideObligations(list: readonly Obligation[], evidence: Evidence): readonly Obligation[] {
  return list.map((obligation) => {
    const result = resultOf(obligation, evidence);
    if (result !== null) return { ...obligation, result };
    return obligation.required
      ? { ...obligation, result: { status: "unchecked", reason: whyUnchecked(obligation, evidence) } }
      : obligation;
  });
}

const proved: ObligationResult = { status: "proved", within: [] };

/** Returns the result that the evidence supports; null if it says nothing about this obligation. */
function resultOf(obligation: Obligation, evidence: Evidence): ObligationResult | null {
  const { command, verdict, others, details } = evidence;
  if (details.induction !== undefined) return resultOfInduction(obligation, details.induction, verdict);
  if ("trace" in verdict && verdict.trace.hypothesis !== undefined) return null; // it need not be reachable
  const verdicts = [verdict, ...others];
  if (verdicts.some((one) => violates(one, obligation))) return { status: "violated" };
  const success = verdicts.find((one) => one.kind === "holds" || one.kind === "proved");
  const { kind, name } = obligation;
  switch (kind) {
    case "assumption":
      return verdicts.some(isPastAssumptions) || (details.walks?.generated ?? 0) > 0 ? proved : null;
    case "invariant":
    case "property":
    case "deadlock":
      if (success !== undefined)
        return success.kind === "holds" || success.properties.includes(name) ? resultOfClaim(success) : null;
      // with `otherwise`, some choices were left out at every depth
      return verdict.kind === "unknown" && verdict.otherwise === undefined && verdict.depth >= 0
        ? resultOfClaim(verdict)
        : null;
    case "temporal":
      return success !== undefined && temporalOf(success).includes(name) ? resultOfClaim(success) : null;
    case "postcondition":
      return success !== undefined && details.search?.whole === true ? proved : null;
    case "possible": // these searches report `unknown` until they have a witness for each
      return verdict.kind === "holds" && ["check", "explain", "explore"].includes(command ?? "") ? proved : null;
    case "periodic":
    case "inductive":
      return null;
    default:
      return absurd(kind);
  }
}

/**
 * Returns the result according to `induct`. A counterexample to induction need not be reachable, so an invariant counts
 * as violated only if the test of a lemma has found a real behaviour.
 */
function resultOfInduction(
  { kind, name, required }: Obligation,
  induction: Induction,
  verdict: Verdict,
): ObligationResult | null {
  if (kind === "assumption") return required ? proved : null;
  const { obligations, parts } = induction;
  const steps = obligations.filter((step) => step.kind !== "safety");
  if (kind === "inductive" && steps.some((step) => step.answer === "fails")) return { status: "violated" };
  const isRefutedByTest = falseLemmas(induction.lemmaTests).some(
    ({ invariants = [], counterexample }) => invariants.includes(name) && counterexample.kind === "violated",
  );
  if (kind === "invariant" && isRefutedByTest) return { status: "violated" };
  const isCovered = required || (kind === "invariant" && parts.includes(name));
  const isProved = verdict.kind === "proved" && obligations.every((one) => one.answer === "holds");
  return isCovered && isProved ? resultOfClaim(verdict) : null;
}

const violatedKinds: Readonly<Record<Extract<Verdict, { kind: "violated" }>["of"], ObligationKind>> = {
  invariant: "invariant",
  "action-property": "property",
  "initial-property": "property",
  liveness: "temporal",
};

/** The verdict "assumption" also stands for a false POSTCONDITION or _POSSIBLE; its code tells them apart. */
const kindByCode: Readonly<Partial<Record<string, ObligationKind>>> = { E535: "postcondition", E538: "possible" };

function violates(verdict: Verdict, { kind, name }: Obligation): boolean {
  if (verdict.kind === "violated") return verdict.property === name && violatedKinds[verdict.of] === kind;
  if (verdict.kind === "assumption")
    return verdict.name === name && (kindByCode[verdict.diagnostic.code] ?? "assumption") === kind;
  return verdict.kind === "deadlock" && kind === "deadlock";
}

/** Whether the verdict shows that the assumptions hold. Every engine evaluates them before its first state. */
function isPastAssumptions(verdict: Verdict): boolean {
  if (verdict.kind === "assumption") return verdict.diagnostic.code in kindByCode;
  return verdict.kind === "unknown" ? verdict.depth >= 0 : verdict.kind !== "error";
}

/** Returns "proved" or "holds up to a depth", with the restrictions under which the claim was made. */
function resultOfClaim(claim: Claim): ObligationResult {
  const within = [
    ...(claim.within ?? [])
      .filter((restriction) => !isFirstStepsRestriction(restriction))
      .map((restriction) => restrictionText([restriction])),
    ...(claim.kind === "holds" && claim.except !== undefined ? ["the generated values"] : []),
    ...(claim.kind !== "proved" && claim.sampled !== undefined ? ["the visited states"] : []),
  ];
  return claim.kind === "proved" || (claim.kind === "holds" && claim.complete)
    ? { status: "proved", within }
    : { status: "holds", depth: Math.max(0, claim.depth), within };
}

const limitTexts = { timeout: "the time limit was reached", memory: "memory ran out", interrupted: "interrupted" };

function whyUnchecked({ kind }: Obligation, { verdict, details }: Evidence): string {
  if (kind === "periodic") return "_PERIODIC is not supported";
  if (details.induction !== undefined && verdict.kind !== "unknown") return "the induction failed";
  if ("trace" in verdict && verdict.trace.hypothesis !== undefined) return "the trace need not be reachable";
  if ((details.search?.violations ?? 0) > 0) return "another check was violated";
  if (verdict.kind !== "holds" && verdict.kind !== "proved" && verdict.kind !== "unknown")
    return "the run stopped at an error";
  if (kind === "postcondition") return "it needs a finished explicit search";
  if (verdict.kind !== "unknown") return "no engine decided it";
  if (details.walks !== undefined) return "random walks are not a proof";
  if (verdict.reason !== "incomplete") return limitTexts[verdict.reason];
  return verdict.cause === "skipped" ? "this engine does not support it" : verdict.detail;
}
