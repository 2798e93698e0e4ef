// Says how to rewrite an expression that the first-order encoding refuses.

/** A part of the encoder's reason, and the advice for it. */
const rewritings: readonly (readonly [reason: string, advice: string])[] = [
  ["ranges over all sequences", "write a type as a set of records, and quantify over the sequences in the state"],
  ["ranges over a set of functions", "quantify over the functions in the state, or choose one with \\E in an action"],
  ["ranges over all subsets", "quantify over the sets in the state, or choose one with \\E in an action"],
  ["elements that cannot be encoded", "give the function a domain that grows, as in DOMAIN f \\subseteq S"],
  ["cardinality of an unbounded set", "keep the count in a variable, or quantify over distinct elements"],
  ["a fold", "keep the result in a variable that the actions update, or state the fact with \\A"],
  [
    "is too deep, or depends on the state",
    "keep the result in a variable that the actions update, or state the fact with \\A",
  ],
  ["a non-set value is used as a set", "use {} for a missing set, or put the set into an optional record"],
  ["values of different kinds are compared", "mark a missing value with a model value, and variants with a tag field"],
  ["a constant expression cannot be evaluated", "correct it, or list the strings if it is STRING"],
  ["a value is chosen from one of several", "give the variable a constant type, and state the rest as a lemma"],
  ["from a set that depends on the state", "give the variable a constant type, and state the rest as a lemma"],
  ["is applied to a parameter or LET", "write the actions in place, and pass them only constants and bound variables"],
  ["leaves a variable unassigned", "add UNCHANGED for the other variables"],
  ["ENABLED is not supported", "write the guard of the action in its place"],
  ["^ is not supported", "keep the power in a variable, or bound the exponent by a constant set"],
  ["may equal another string", "configure model values in place of the strings"],
];

/** Returns how to avoid the construct that the encoder has refused for this reason; undefined if there is no general way. */
export const rewritingAdvice = (reason: string): string | undefined =>
  rewritings.find(([part]) => reason.includes(part))?.[1];
