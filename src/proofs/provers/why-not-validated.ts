import type { Certificate } from "../certificate/invariant/certificate-module.ts";
import { firstOpen, isSpent, type Obligation } from "../induction/obligation.ts";

/** Returns why lemmas that are inductive among small states were not validated, given the obligations. */
export function whyNotValidated({ invariant }: Certificate, obligations: readonly Obligation[]): string {
  const unproved = obligations.find(({ answer }) => answer === "fails") ?? firstOpen(obligations);
  if (unproved === undefined || isSpent(unproved.reason)) return "the validation of the lemmas was not finished";
  const { kind, action, conjunct } = unproved;
  // the user has not seen the certificate, whose conjuncts have only numbers
  const name = conjunct.name.split(".")[0] === invariant ? "a lemma that was found" : conjunct.name;
  const statement = {
    initiation: `${name} holds initially`,
    consecution: `${action ?? "Next"} preserves ${name}`,
    safety: `the lemmas imply "${name}"`,
  }[kind];
  return `it was not proved that ${statement}; that may be false for larger values than the search has tried`;
}
