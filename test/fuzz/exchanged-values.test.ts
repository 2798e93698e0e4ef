// Symmetry breaking in the bounded search changes no verdict. The search detects interchangeable model values by
// itself, here among N = {a, b, c}, and then tries only some of them. CHOOSE and named values can make that unsound.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Budget } from "../../src/runtime/index.ts";
import { exchangesOf } from "../../src/engines/shared/symmetry/exchanges-of.ts";
import { checkBounded, explore } from "../with-verdict.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../src/semantics/verdict/verdict.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 2000 : 20;
const length = 4;
const config = "INIT Init\nNEXT Next\nINVARIANT Inv\nCONSTANTS N = {a, b, c}\n None = None\n Named = b\n";

const specOf = (next: string, invariant: string, init = "at = None"): string => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets, Sequences, Apalache
CONSTANTS N, None, Named
VARIABLES at, seen, f
vars == <<at, seen, f>>
Least(S) == CHOOSE n \\in S : TRUE
RECURSIVE Sum(_, _)
Sum(g, S) == IF S = {} THEN 0 ELSE LET k == CHOOSE k \\in S : TRUE IN g[k] + Sum(g, S \\ {k})
Init == ${init} /\\ seen = {} /\\ f = [n \\in N |-> 0]
Next == ${next}
Inv == ${invariant}
====
`;

const options = {
  length,
  maxErrors: 1,
  view: null,
  seed: 0,
  solver: "auto",
  encoding: "auto",
  budget: new Budget(),
};

const summarize = (verdict: Verdict | undefined): string =>
  verdict !== undefined && "trace" in verdict
    ? `${verdict.kind} after ${verdict.trace.states.length - 1}`
    : (verdict?.kind ?? "holds");

/** Returns the verdicts of the bounded search, which breaks symmetries, and of the explicit search, which does not. */
async function verdicts(spec: string): Promise<readonly [bounded: string, explicit: string]> {
  const problem = problemOf(spec, config);
  const bounded = await checkBounded(problem, options, silentReporter);
  const explicit = await explore(
    problem,
    { ...options, depth: length, workers: 1, compile: "never", now: () => 0 },
    silentReporter,
  );
  return [summarize(bounded.verdict), summarize(explicit.verdict)];
}

const move = "at' = n /\\ seen' = seen \\union {n}";
const keep = "UNCHANGED f";

const table: readonly (readonly [name: string, next: string, invariant: string, answer: string, init: string])[] = [
  [
    "all three nodes are needed",
    `\\E n \\in N : ${move} /\\ ${keep}`,
    "Cardinality(seen) < 3",
    "violated after 3",
    "at = None",
  ],
  [
    "a constant singles out one node",
    `\\E n \\in N : ${move} /\\ ${keep}`,
    "seen # {Named}",
    "violated after 1",
    "at = None",
  ],
  [
    "the violation needs the least node to be chosen second",
    `\\E n \\in N : ${move} /\\ ${keep}`,
    "Cardinality(seen) = 2 => at # Least(N)",
    "violated after 2",
    "at = None",
  ],
  [
    "CHOOSE among the seen ones",
    `\\E n \\in N : ${move} /\\ ${keep}`,
    "Cardinality(seen) = 2 => at # Least(seen)",
    "violated after 2",
    "at = None",
  ],
  [
    "CHOOSE with a single candidate",
    `\\E n \\in N : ${move} /\\ f' = [f EXCEPT ![n] = 1]`,
    "Cardinality(seen) = 1 => at # CHOOSE n \\in N : f[n] = 1",
    "violated after 1",
    "at = None",
  ],
  [
    "a node is chosen by x' \\in S, and used in a later step",
    "(at = None /\\ at' \\in N /\\ UNCHANGED <<seen, f>>) \\/ \\E n \\in N : n = at /\\ seen' = seen \\union {n} /\\ UNCHANGED <<at, f>>",
    "at = None \\/ seen = {}",
    "violated after 2",
    "at = None",
  ],
  [
    "\\E under \\A makes a choice for each node",
    "\\A n \\in N : \\E m \\in N : m # n /\\ at' = None /\\ UNCHANGED seen /\\ f' = [k \\in N |-> f[k] + 1]",
    "\\A n \\in N : f[n] < 2",
    "violated after 2",
    "at = None",
  ],
  [
    "an evaluation error that depends on the order of the nodes",
    `\\E n \\in N : ${move} /\\ f' = [f EXCEPT ![n] = IF seen = {} THEN 1 ELSE "x"]`,
    "Cardinality(seen) < 2 \\/ \\E n \\in N : f[n] = 1",
    "evaluation-error after 2",
    "at = None",
  ],
  [
    "Init chooses",
    `\\E n \\in N : n # at /\\ ${move} /\\ ${keep}`,
    "seen # N",
    "violated after 3",
    "\\E first \\in N : at = first",
  ],
];

test.each(table)("%s", async (_, next, invariant, answer, init) => {
  expect(await verdicts(specOf(next, invariant, init))).toEqual([answer, answer]);
});

test("values that a constant names are not permuted", () => {
  const groups = (invariant: string): readonly string[] =>
    exchangesOf(problemOf(specOf("FALSE", invariant), config)).map(({ values }) => values.map((v) => v.name).join(" "));
  expect(groups("at \\in N \\union {None}")).toEqual(["a b c"]);
  expect(groups("at # Named")).toEqual(["a c"]);
});

// Generators of random specs, whose actions choose two nodes n and m.
const node = fc.constantFrom("n", "n", "m", "at");
const guard = fc.oneof(
  node.map((x) => `${x} \\in seen`),
  node.map((x) => `${x} \\notin seen`),
  fc.tuple(node, node).map(([x, y]) => `${x} # ${y}`),
  fc.constantFrom(
    "TRUE",
    "f[n] < f[m] + 1",
    "at = None",
    "\\E k \\in N : f[k] = 1 /\\ k # m",
    "\\A k \\in seen : f[k] > 0",
    "n = Least(seen \\union {m})",
    "n = CHOOSE k \\in N : \\A l \\in N : f[l] <= f[k]",
    "Cardinality(seen) < 2",
    "ApaFoldSet(LAMBDA s, k : IF k = n THEN s ELSE s + f[k], 0, seen) < 2",
    "Sum(f, seen \\ {m}) < 2",
    "ApaFoldSet(LAMBDA s, k : s + s + f[k], 0, N) # 1",
  ),
);
const update = fc.tuple(
  fc.constantFrom("at' = n", "at' = m", "UNCHANGED at", "at' \\in N", "at' = None", "\\E o \\in N \\ {n} : at' = o"),
  fc.constantFrom("seen' = seen \\union {n}", "seen' = {m}", "UNCHANGED seen", "seen' = seen \\ {m}", "seen' = {n, m}"),
  fc.constantFrom(
    "f' = [f EXCEPT ![n] = (@ + 1) % 3]",
    "UNCHANGED f",
    "f' = [f EXCEPT ![m] = f[n], ![n] = 2]",
    "f' = [k \\in N |-> IF k \\in seen THEN 1 ELSE f[k]]",
    "f' = [f EXCEPT ![n] = Cardinality(seen)]",
  ),
);
const action = fc
  .tuple(
    fc.constantFrom(
      "\\E n, m \\in N",
      "\\E n \\in N : \\E m \\in N \\ {n}",
      "\\E n \\in N : \\E m \\in {n, at} \\ {None}",
    ),
    fc.array(guard, { maxLength: 2 }),
    update,
  )
  .map(([choice, guards, updates]) => `(${choice} : ${[...guards.map((g) => `(${g})`), ...updates].join(" /\\ ")})`);
const invariant = fc.constantFrom(
  "at = None \\/ f[at] < 2",
  "Cardinality(seen) < 2",
  "seen # N",
  "\\E n \\in N : f[n] = 0",
  "at \\notin seen \\/ f[at] # 1",
  "\\A n, m \\in N : n # m /\\ n \\in seen => f[n] # 2 \\/ f[m] # 2",
  "at # None /\\ seen # {} => at # Least(seen) \\/ Cardinality(seen) < 2",
);

/** Returns the first verdict of the bounded search. It breaks symmetries only if `maxErrors` is 1. */
async function boundedVerdict(spec: string, maxErrors: number, nodes = "{a, b, c}"): Promise<string> {
  const problem = problemOf(spec, config.replace("{a, b, c}", nodes));
  const { verdict } = await checkBounded(problem, { ...options, maxErrors }, silentReporter);
  return summarize(verdict);
}

test("random specs over three symmetric nodes have the same verdict with and without symmetry breaking", async () => {
  await fc.assert(
    fc.property(fc.array(action, { minLength: 1, maxLength: 3 }), invariant, async (actions, inv) => {
      const spec = specOf(actions.join(" \\/ "), inv);
      expect(await boundedVerdict(spec, 1), spec).toBe(await boundedVerdict(spec, 2));
    }),
    { numRuns: runs },
  );
}, 3_600_000);

test("so do random specs whose nodes are integers, which may meet the numbers in f", async () => {
  const confused = fc.constantFrom("TRUE", "TRUE", "TRUE", "n # 2", "f[n] # m", "n \\in 2..3", "f # <<1, 0, 0>>");
  await fc.assert(
    fc.property(fc.array(action, { minLength: 1, maxLength: 3 }), confused, invariant, async (actions, test, inv) => {
      const next = [...actions, `\\E n, m \\in N : ${test} /\\ ${move} /\\ ${keep}`].join(" \\/ ");
      const spec = specOf(next, inv);
      expect(await boundedVerdict(spec, 1, "{1, 2, 3}"), spec).toBe(await boundedVerdict(spec, 2, "{1, 2, 3}"));
    }),
    { numRuns: runs },
  );
}, 3_600_000);
