import type { Checked, Induction } from "../../answer/index.ts";
import type { Obligation, ObligationKind, ObligationResult } from "../../eval/verdict/obligation.ts";
import { falseLemmas } from "../../answer/lemma-test.ts";
import { absurd } from "../../base/invariant.ts";
import { restrictionText } from "../../eval/verdict/restriction.ts";
import { temporalOf, type Verdict } from "../../eval/verdict/verdict.ts";
import { isFirstStepsRestriction } from "../../frontend/model/first-steps.ts";

/** The part of one engine's answer that decides obligations. Stored answers of every release have these fields. */
export type Evidence = Pick<Checked, "verdict" | "others" | "details"> & Partial<Pick<Checked, "command">>;

type Claim = Extract<Verdict, { kind: "holds" | "proved" | "unknown" }>;

/**
 * Returns the obligations with their results according to one engine. Fails closed: each kind of obligation requires
 * specific evidence, and is unchecked without it. Precondition: the engine was given the problem that the list was made
 * from.
 */
export function decideObligations(list: readonly Obligation[], evidence: Evidence): readonly Obligation[] {
  return list.map((one) => {
    const result = resultOf(one, evidence);
    if (result !== null) return { ...one, result };
    return one.required ? { ...one, result: { status: "unchecked", reason: whyOpen(one, evidence) } } : one;
  });
}

const proved: ObligationResult = { status: "proved", within: [] };

function resultOf(obligation: Obligation, evidence: Evidence): ObligationResult | null {
  const { command, verdict, others, details } = evidence;
  if (details.induction !== undefined) return ofInduction(obligation, details.induction, verdict);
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
        return success.kind === "holds" || success.properties.includes(name) ? claimOf(success) : null;
      // with `otherwise`, some choices were left out at every depth
      return verdict.kind === "unknown" && verdict.otherwise === undefined && verdict.depth >= 0
        ? claimOf(verdict)
        : null;
    case "temporal":
      return success !== undefined && temporalOf(success).includes(name) ? claimOf(success) : null;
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

/** A counterexample to induction need not be reachable, so only a lemma test can violate an invariant. */
function ofInduction(
  { kind, name, required }: Obligation,
  induction: Induction,
  verdict: Verdict,
): ObligationResult | null {
  if (kind === "assumption") return required ? proved : null;
  const { obligations, parts } = induction;
  const steps = obligations.filter((one) => one.kind !== "safety");
  if (kind === "inductive" && steps.some((one) => one.answer === "fails")) return { status: "violated" };
  const isFalse = falseLemmas(induction.lemmaTests).some(
    ({ invariants = [], counterexample }) => invariants.includes(name) && counterexample.kind === "violated",
  );
  if (kind === "invariant" && isFalse) return { status: "violated" };
  const isCovered = required || (kind === "invariant" && parts.includes(name));
  const isProved = verdict.kind === "proved" && obligations.every((one) => one.answer === "holds");
  return isCovered && isProved ? claimOf(verdict) : null;
}

const violatedKinds: Readonly<Record<Extract<Verdict, { kind: "violated" }>["of"], ObligationKind>> = {
  invariant: "invariant",
  "action-property": "property",
  "initial-property": "property",
  liveness: "temporal",
};

/** The verdict "assumption" also stands for a false POSTCONDITION or _POSSIBLE; its code tells them apart. */
const afterSearch: Readonly<Partial<Record<string, ObligationKind>>> = { E535: "postcondition", E538: "possible" };

function violates(verdict: Verdict, { kind, name }: Obligation): boolean {
  if (verdict.kind === "violated") return verdict.property === name && violatedKinds[verdict.of] === kind;
  if (verdict.kind === "assumption")
    return verdict.name === name && (afterSearch[verdict.diagnostic.code] ?? "assumption") === kind;
  return verdict.kind === "deadlock" && kind === "deadlock";
}

/** Whether the verdict shows that the assumptions hold. Every engine evaluates them before its first state. */
function isPastAssumptions(verdict: Verdict): boolean {
  if (verdict.kind === "assumption") return verdict.diagnostic.code in afterSearch;
  return verdict.kind === "unknown" ? verdict.depth >= 0 : verdict.kind !== "error";
}

function claimOf(claim: Claim): ObligationResult {
  const within = [
    ...(claim.within ?? []).filter((one) => !isFirstStepsRestriction(one)).map((one) => restrictionText([one])),
    ...(claim.kind === "holds" && claim.except !== undefined ? ["the generated values"] : []),
    ...(claim.kind !== "proved" && claim.sampled !== undefined ? ["the visited states"] : []),
  ];
  return claim.kind === "proved" || (claim.kind === "holds" && claim.complete)
    ? { status: "proved", within }
    : { status: "holds", depth: Math.max(0, claim.depth), within };
}

const limits = { timeout: "the time limit was reached", memory: "memory ran out", interrupted: "interrupted" };

function whyOpen({ kind }: Obligation, { verdict, details }: Evidence): string {
  if (kind === "periodic") return "_PERIODIC is not supported";
  if (details.induction !== undefined && verdict.kind !== "unknown") return "the induction failed";
  if ("trace" in verdict && verdict.trace.hypothesis !== undefined) return "the trace need not be reachable";
  if ((details.search?.violations ?? 0) > 0) return "another check was violated";
  if (verdict.kind !== "holds" && verdict.kind !== "proved" && verdict.kind !== "unknown")
    return "the run stopped at an error";
  if (kind === "postcondition") return "it needs a finished explicit search";
  if (verdict.kind !== "unknown") return "no engine decided it";
  if (details.walks !== undefined) return "random walks are not a proof";
  if (verdict.reason !== "incomplete") return limits[verdict.reason];
  return verdict.cause === "skipped" ? "this engine does not support it" : verdict.detail;
}
