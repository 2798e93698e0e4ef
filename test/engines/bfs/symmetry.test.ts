// SYMMETRY in the explicit search: it is kept where it is sound, and dropped with a warning where the spec tells the
// values apart.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { functionOfSorted, makeTuple, modelValue, setOfSorted } from "../../../src/core/value/construct.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { explore } from "../../../src/engines/bfs/explore.ts";
import type { ExploreOptions } from "../../../src/engines/bfs/explore-options.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { SymmetricHash } from "../../../src/engines/shared/symmetry/symmetric-hash.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import "../../random-seed.ts";
import { told } from "./told.ts";
import { plainOptions } from "./plain-options.ts";
import { isLong } from "../../long-checks.ts";

const options: ExploreOptions = plainOptions;

/** Searches a spec over the symmetric values P, in which each value has a counter and `turn` is the last to move.
 *  `apart` is the construct that the warning blames for dropping SYMMETRY; null if it was kept. */
async function search(
  definitions: readonly string[],
  config: string,
): Promise<{ readonly outcome: string; readonly distinct: number; readonly apart: string | null }> {
  const text = [
    "---- MODULE Case ----",
    "EXTENDS Naturals, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt",
    "CONSTANTS P, None, Leader, a, b, c",
    "VARIABLES f, turn",
    "Zero == [p \\in P |-> 0]",
    "Init == f = Zero /\\ turn = None",
    "Rise(p) == f[p] < 2 /\\ f' = [f EXCEPT ![p] = @ + 1] /\\ turn' = p",
    "Up == \\E p \\in P : Rise(p)",
    "Sym == Permutations(P)",
    ...definitions,
    "====",
    "",
  ].join("\n");
  const constants =
    "CONSTANTS P = {a, b, c} None = None Leader = b a = a b = b c = c\nCHECK_DEADLOCK FALSE\nINIT Init\n";
  const report = await explore(problemOf(text, `${constants}${config}\n`), options, silentReporter);
  const warning = report.warnings.find((w) => w.code === "W607");
  return {
    outcome: told(report).split(";")[0],
    distinct: report.details.search.distinct,
    apart: warning === undefined ? null : (/that (.*) distinguishes/.exec(warning.message)?.[1] ?? ""),
  };
}

// The model has 55 states, of which symmetry leaves 13. Columns: the case, the definitions, and the construct for which
// SYMMETRY is dropped.
test.each<[string, readonly string[], string | null]>([
  ["an invariant that treats all values alike", ["Inv == turn = None \\/ f[turn] > 0"], null],
  [
    "an arbitrary choice that does not affect the result",
    ["First == CHOOSE p \\in P : TRUE", "Inv == f[First] < 3"],
    null,
  ],
  [
    "a choice among all orders",
    [
      "Rank == CHOOSE r \\in [P -> 1..3] : \\A p, q \\in P : p # q => r[p] # r[q]",
      "Inv == turn = None \\/ Rank[turn] < 4",
    ],
    null,
  ],
  ["the only witness", ["Inv == turn = None \\/ (CHOOSE p \\in P : p = turn) \\in P"], null],
  ["a choice among numbers", ["Least == CHOOSE n \\in 0..2 : \\E p \\in P : f[p] >= n", "Inv == Least < 3"], null],
  [
    "a sum by choices",
    [
      "RECURSIVE Sum(_)",
      "Sum(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE p \\in S : TRUE IN f[p] + Sum(S \\ {p})",
      "Inv == Sum(P) < 7",
    ],
    null,
  ],
  [
    "a sum by choices that are made too early",
    [
      "RECURSIVE Sum(_)",
      "Sum(S) == LET p == CHOOSE p \\in S : TRUE IN IF S = {} THEN 0 ELSE f[p] + Sum(S \\ {p})",
      "Inv == Sum(P) < 7",
    ],
    null,
  ],
  [
    "a weighted sum by choices",
    [
      "RECURSIVE Sum(_)",
      "Sum(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE p \\in S : TRUE IN f[p] + 2 * Sum(S \\ {p})",
      "Inv == Sum(P) < 99",
    ],
    null,
  ],
  ["a part that all choices share", ["Inv == (CHOOSE r \\in {[of |-> p, n |-> 1] : p \\in P} : TRUE).n = 1"], null],
  [
    "a part that choices do not share",
    ["Inv == f[(CHOOSE r \\in {[of |-> p, n |-> 1] : p \\in P} : TRUE).of] < 3"],
    null,
  ],
  ["a sequence of the elements", ["Inv == f[SetToSeq(P)[1]] < 3"], null],
  ["a constant that is one of the values", ["Inv == f[Leader] < 3"], "'Leader'"],
  ["all values by name", ["All == {a, b, c}", "Inv == \\A p \\in All : f[p] < 3"], null],
  ["some values by name", ["Some == {a, b}", "Inv == \\A p \\in Some : f[p] < 3"], "'a'"],
  ["the text of a value", ['Inv == ToString(turn) # "d"'], "ToString in 'Inv'"],
  ["the text of a number", ['Inv == turn = None \\/ ToString(f[turn]) # "d"'], null],
])("%s", async (_, definitions, apart) => {
  const found = await search(definitions, "NEXT Up\nINVARIANT Inv\nSYMMETRY Sym");
  expect(found).toEqual({ outcome: "holds", distinct: apart === null ? 13 : 55, apart });
});

// The guard evaluates candidates and orders that TLC would not reach. That must not show in the verdict.
const choice = (set: string, body: string): string => `Inv == (CHOOSE p \\in ${set} : ${body})[1] = 1`;
const pairs = "(1..3) \\X P";
test.each<[string, readonly string[], string, string | null]>([
  ["an error that no order reaches", [choice(pairs, "<<0>>[p[1]] = 0")], "holds", null],
  ["an assertion that no order reaches", [choice(pairs, 'Assert(p[1] = 1, "late")')], "holds", null],
  [
    "an error that no order reaches, under LET",
    [`Inv == LET q == CHOOSE p \\in ${pairs} : <<0>>[p[1]] = 0 IN q[1] = 1`],
    "holds",
    null,
  ],
  [
    "an error after the only witness",
    ["Inv == turn = None \\/ (CHOOSE p \\in (1..2) \\X P : p = <<<<1>>[p[1]], turn>>) = <<1, turn>>"],
    "holds",
    null,
  ],
  ["an error that every order reaches", [choice(pairs, "<<0>>[p[1]] = 1")], "evaluation-error", null],
  [
    "an error that another order reaches before the representative does",
    [choice("{1} \\X P", "turn \\in {None, p[2]} \\/ 1 \\div f[p[2]] < 9")],
    "evaluation-error",
    "the CHOOSE in 'Inv'",
  ],
  [
    "an endless recursion after the witness",
    ["RECURSIVE Down(_)", "Down(n) == n = 1 \\/ ~Down(n + 1)", choice(pairs, "Down(p[1])")],
    "holds",
    "the CHOOSE in 'Inv'",
  ],
  [
    "a register that later candidates would set",
    ["ASSUME TLCSet(1, 1)", `${choice(pairs, "TLCSet(1, p[1])")} /\\ TLCGet(1) = 1`],
    "holds",
    "the CHOOSE in 'Inv'",
  ],
  [
    "a register that other orders of a fold would set",
    ["Inv == TLCSet(1, 0) /\\ FoldSet(LAMBDA p, ok : TLCSet(1, TLCGet(1) + 1), TRUE, P) /\\ TLCGet(1) = 3"],
    "holds",
    "FoldSet in 'Inv'",
  ],
  [
    "a set that is too large to compare",
    ["Large == LET p == CHOOSE p \\in P : TRUE IN [{p} -> 0..f[p] + 10^9]", "Inv == Zero \\notin Large"],
    "holds",
    null,
  ],
])("%s", async (_, definitions, outcome, apart) => {
  const plain = await search(definitions, "NEXT Up\nINVARIANT Inv");
  expect(plain.outcome).toContain(outcome);
  expect(await search(definitions, "NEXT Up\nINVARIANT Inv\nSYMMETRY Sym")).toMatchObject({
    outcome: plain.outcome,
    apart,
  });
});

test("under a VIEW, states are merged if their views are symmetric", async () => {
  const hidden = ["Turn == f' = [p \\in P |-> (f[p] + 1) % 3] /\\ turn' \\in P", "Either == Up \\/ Turn", "Seen == f"];
  expect(await search(hidden, "NEXT Either\nSYMMETRY Sym\nVIEW Seen")).toMatchObject({
    outcome: "holds",
    distinct: 10,
  });
});

// generators of random specs, whose expressions mostly treat the values alike, and sometimes tell them apart
const alike = fc.constantFrom("turn", "None", "Chosen({turn})");
const apart = fc.constantFrom(
  "Leader",
  "Chosen(P)",
  "Chosen({p \\in P : f[p] = 1})",
  "(CHOOSE p \\in (1..2) \\X P : <<f[p[2]] < 2>>[p[1]])[2]",
  "Chosen({p \\in P : \\A q \\in P : f[q] <= f[p]})",
); // not all of these do so in every state
const element = fc.oneof({ arbitrary: alike, weight: 5 }, { arbitrary: apart, weight: 1 });
const number = fc.oneof(
  element.map((e) => `At(${e})`),
  fc.constantFrom(
    "Sum(P)",
    "Cardinality({p \\in P : f[p] > 0})",
    "Sum({turn})",
    "Fold(P)",
    "Cardinality({At(p) : p \\in P})",
  ),
  fc.integer({ min: 0, max: 4 }).map(String),
);
const predicate = fc.oneof(
  fc.tuple(element, fc.constantFrom("=", "#"), element).map((parts) => parts.join(" ")),
  fc.tuple(number, fc.constantFrom("=", "#", "<", ">"), number).map((parts) => parts.join(" ")),
);
const formula = fc
  .tuple(predicate, fc.constantFrom("/\\", "\\/", "=>"), predicate)
  .map(([p, operator, q]) => `(${p}) ${operator} (${q})`);

test("a search with symmetry finds an error where one without it does, after as many steps", async () => {
  let reduced = 0;
  await fc.assert(
    fc.property(formula, predicate, element, async (invariant, guard, next) => {
      const definitions = [
        "Chosen(S) == IF S = {} THEN None ELSE CHOOSE p \\in S : TRUE",
        "At(p) == IF p \\in P THEN f[p] ELSE 3",
        "RECURSIVE Sum(_)",
        "Sum(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE p \\in S : TRUE IN f[p] + Sum(S \\ {p})",
        "Fold(S) == FoldSet(LAMBDA p, n : f[p] + 2 * n, 0, S)",
        `Go == \\E who \\in P : (${guard}) /\\ Rise(who)`,
        `Turn == turn' = ${next} /\\ UNCHANGED f`,
        "Either == Go \\/ Turn",
        `Inv == Sum(P) < 2 \\/ (${invariant})`,
      ];
      const [plain, symmetric] = [
        await search(definitions, "NEXT Either\nINVARIANT Inv"),
        await search(definitions, "NEXT Either\nINVARIANT Inv\nSYMMETRY Sym"),
      ];
      expect(symmetric.outcome).toBe(plain.outcome);
      if (symmetric.apart === null && symmetric.distinct < plain.distinct) reduced++;
    }),
    { numRuns: isLong ? 3000 : 100 },
  );
  expect(reduced).toBeGreaterThan(10);
}, 3_600_000);

test("hashes that one symmetry group keeps on a value are not used by another", () => {
  const [a, b, c] = ["a", "b", "c"].map(modelValue);
  const swap = (x: Value, y: Value) => new SymmetricHash([new Map(), new Map().set(x, y).set(y, x)]);
  const states = [a, b, c].map((node) => [makeTuple([node])]);
  const classes = (hash: SymmetricHash) => {
    const prints = states.map((state) => {
      const words = new Int32Array(2);
      hash.fingerprint(state, words);
      return words.join();
    });
    return prints.map((print) => prints.indexOf(print));
  };
  expect([swap(a, b), swap(b, c)].map(classes)).toEqual([
    [0, 0, 2],
    [0, 1, 1],
  ]);
});

test("the fingerprint of a set or a bag does not depend on those that were hashed before", () => {
  const [a, b] = ["a", "b"].map(modelValue);
  const messages = () => [makeTuple([a, 1]), makeTuple([b, 2])];
  const newHash = () => new SymmetricHash([new Map(), new Map().set(a, b).set(b, a)]);
  const printOf = (hash: SymmetricHash, keys: Value[], counts: Value[] | null) => {
    const words = new Int32Array(2);
    hash.fingerprint([a, counts === null ? setOfSorted(keys) : functionOfSorted(keys, counts)], words);
    return words.join();
  };
  const [hash, shared] = [newHash(), messages()];
  for (const counts of [[1, 1], [1, 2], null, [1, 2], [b, 2], [1, 1]])
    expect(printOf(hash, shared, counts)).toBe(printOf(newHash(), messages(), counts));
});
