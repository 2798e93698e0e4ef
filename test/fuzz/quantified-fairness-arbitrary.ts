import * as fc from "fast-check";
import type { TemporalSpec } from "./temporal-arbitrary.ts";

const pick = (...texts: readonly string[]): fc.Arbitrary<string> => fc.constantFrom(...texts);

/** Quantifier domains. Half of them are empty. */
const domain = pick("Node", "Spare", "Node \\ {First}", "{m \\in Node : m = None}", "{First}", "Node \\ Node");

/** A formula under a quantifier whose variable `n` it may not use. */
const quantified = (body: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc.tuple(domain, body).map(([set, text]) => `\\A n \\in ${set} : ${text}`);

const fairness = quantified(
  pick(
    "WF_vars(Next)",
    "SF_vars(Take(n))",
    "SF_vars(Take(n)) /\\ WF_vars(Release)",
    "SF_vars(Take(First)) /\\ WF_vars(Release)",
    "WF_vars(Take(n)) /\\ WF_vars(Release)",
    "\\A k \\in Node : SF_vars(Take(k)) /\\ WF_vars(Release)",
  ),
);

/** Properties that do not mention `n`. */
const closedProperty = pick(
  "<>(owner # None)",
  "[]<>(owner = None)",
  "owner = First ~> owner = None",
  "<>(owner = First)",
);
const property = fc.oneof(
  { weight: 2, arbitrary: closedProperty },
  { weight: 1, arbitrary: quantified(fc.oneof(closedProperty, pick("<>(owner = n)", "owner = n ~> owner = First"))) },
);

/** A lock with an optional owner. Fairness and the property quantify over sets that may be empty, and name a node. */
export function quantifiedFairnessArbitrary(): fc.Arbitrary<TemporalSpec> {
  return fc.tuple(fairness, property, pick("n1", "n2")).map(([fair, live, first]) => ({
    spec: [
      "---- MODULE Spec ----",
      "CONSTANTS Node, Spare, First, None",
      "VARIABLE owner",
      "vars == <<owner>>",
      "Init == owner = None",
      "Take(n) == owner = None /\\ owner' = n",
      "Release == owner # None /\\ owner' = None",
      "Next == Release \\/ \\E n \\in Node : Take(n)",
      `Spec == Init /\\ [][Next]_vars /\\ ${fair}`,
      `P == ${live}`,
      "====",
    ].join("\n"),
    config: `SPECIFICATION Spec\nPROPERTY P\nCONSTANTS Node = {n1, n2} Spare = {} First = ${first} None = None\n`,
  }));
}
