// Random specs whose variables are functions over a set Node. Depending on that set, such a function is stored as a
// record, a tuple or a general function, and an engine must treat all three alike.
import * as fc from "fast-check";

/** Domains for functions in a state: strings that are or are not valid field names, numbers, and model values. */
const indexSets = [
  '{"n1", "n2"}',
  '{"n1", "n2", "n3"}',
  '{"n 1", "n-2"}',
  '{"", "n1"}',
  '{"WF_n", "n1"}',
  "{1, 2}",
  "{2, 4}",
  "{n1, n2}",
];

interface Variable {
  /** The initial value, which may differ between nodes. */
  readonly initial: readonly string[];
  /** The updates that an action of node `n` may make. */
  readonly steps: readonly string[];
}

const variables: Readonly<Record<string, Variable>> = {
  next: {
    initial: ["[n \\in Node |-> n]", "[n \\in Node |-> First]", "[n \\in Node |-> Other(n)]"],
    steps: [
      "next",
      "[next EXCEPT ![n] = Other(n)]",
      "[next EXCEPT ![n] = next[next[n]]]",
      "[next EXCEPT ![First] = First]",
    ],
  },
  box: {
    initial: ["[n \\in Node |-> {}]", "[n \\in Node |-> {n}]", "[n \\in Node |-> Node \\ {n}]"],
    steps: ["box", "[box EXCEPT ![n] = @ \\union {next[n]}]", "[box EXCEPT ![n] = {}]", "[box EXCEPT ![First] = Node]"],
  },
  view: {
    initial: [
      "[n \\in Node |-> [m \\in Node |-> n = m]]",
      "[n \\in Node |-> [m \\in {n} |-> 0]]",
      "[n \\in Node |-> <<>>]",
      "[n \\in Node |-> [m \\in Node |-> n]]",
    ],
    steps: [
      "view",
      "[view EXCEPT ![n] = view[next[n]]]",
      "[view EXCEPT ![First] = view[n]]",
      "[m \\in Node |-> IF m \\in box[n] THEN view[n] ELSE view[m]]",
    ],
  },
  row: {
    initial: [
      "[n \\in Node |-> [id |-> n, up |-> TRUE]]",
      "[n \\in Node |-> [id |-> First, up |-> n = First]]",
      "[n \\in Node |-> <<n, 0>>]",
    ],
    steps: ["row", "[row EXCEPT ![n] = row[next[n]]]", "[row EXCEPT ![First] = row[n]]"],
  },
};

const guards = [
  "TRUE",
  "next[n] # n",
  "next[n] = First",
  "n \\in box[n]",
  "box[n] = {}",
  "view[n] = view[First]",
  "row[n] # row[First]",
  "n # First",
];

const invariants = [
  "\\A n \\in Node : next[n] = n",
  "\\A n \\in Node : next[n] \\in Node",
  "\\A n \\in Node : n \\notin box[n]",
  "\\A n \\in Node : box[n] # Node",
  "\\A n \\in Node : view[n] = view[First] => n = First",
  "\\A n \\in Node : DOMAIN view[n] \\subseteq Node",
  "row[First] = row[next[First]]",
  "\\A m, n \\in Node : next[m] = next[n] => m = n \\/ box[m] # {}",
];

/** A random module `Spec` with its config. It defines `Init`, `Next` and `Inv`, and its variables are functions over
 *  Node. */
export function indexSetArbitrary(): fc.Arbitrary<{ readonly spec: string; readonly config: string }> {
  const names = Object.keys(variables);
  const oneForEachVariable = (choicesOf: (v: Variable) => readonly string[]): fc.Arbitrary<readonly string[]> =>
    fc.tuple(...Object.values(variables).map((v) => fc.constantFrom(...choicesOf(v))));
  const action = fc.tuple(
    fc.constantFrom(...guards),
    oneForEachVariable((v) => v.steps),
  );
  const actions = fc.array(action, { minLength: 1, maxLength: 2 });
  return fc
    .tuple(
      fc.constantFrom(...indexSets),
      oneForEachVariable((v) => v.initial),
      actions,
      fc.constantFrom(...invariants),
    )
    .map(([set, initial, steps, invariant]) => {
      const hasModelValues = set.startsWith("{n1");
      const disjunct = ([guard, after]: readonly [string, readonly string[]]): string =>
        [`  \\/ /\\ ${guard}`, ...names.map((v, i) => `     /\\ ${v}' = ${after[i]}`)].join("\n");
      return {
        spec: [
          "---- MODULE Spec ----",
          "EXTENDS Integers",
          ...(hasModelValues ? ["CONSTANTS n1, n2"] : []),
          `VARIABLES ${names.join(", ")}`,
          `Node == ${set}`,
          "First == CHOOSE n \\in Node : TRUE",
          "Other(n) == CHOOSE m \\in Node : m # n",
          "Init ==",
          ...names.map((v, i) => `  /\\ ${v} = ${initial[i]}`),
          "Next == \\E n \\in Node :",
          ...steps.map(disjunct),
          `Inv == ${invariant}`,
          "====",
          "",
        ].join("\n"),
        config: [
          "INIT Init",
          "NEXT Next",
          "INVARIANT Inv",
          "CHECK_DEADLOCK FALSE",
          ...(hasModelValues ? ["CONSTANTS n1 = n1", " n2 = n2"] : []),
          "",
        ].join("\n"),
      };
    });
}
