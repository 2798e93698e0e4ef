import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Budget } from "../../src/runtime/index.ts";
import { type Layer, symbolicLayers } from "../../encodings/unrolling/symbolic-states.ts";
import { shapeWith } from "../../encodings/tla/values/rich-records.ts";
import { compareEngines } from "../../src/analysis/compare/compare.ts";
import { explicitLayers } from "../../src/analysis/compare/explicit-layers.ts";
import { conclusion, pointsOf } from "../../src/analysis/compare/index.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { printValue } from "../../src/core/value/print.ts";
import type { Value } from "../../src/core/value/value.ts";
import { withTuning } from "../override-tuning.ts";
import { lazySetSpecArbitrary } from "./lazy-set-spec-arbitrary.ts";
import { messageSpecArbitrary } from "./message-spec-arbitrary.ts";
import { mostlyDecided } from "./mostly-decided.ts";
import { Unsupported } from "../../encodings/tla/index.ts";
import { problemOf } from "./problem-of.ts";
import { edgeCases, specArbitrary } from "./spec-arbitrary.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 1000 : 45;
const depth = 3;
const config = "INIT Init\nNEXT Next\nCONSTRAINT Bound\nCONSTANTS P = {p1, p2}\n N = N\n";

const text = (values: readonly Value[]): string => values.map((v) => printValue(v)).join(" | ");

function line(k: number, states: readonly string[], fails: boolean, deadlocks: boolean): string {
  return `${k}${fails ? " fails" : deadlocks ? " deadlocks" : ""}: ${[...states].sort().join("; ")}`;
}

const lines = (layers: readonly Layer[]): string[] =>
  layers.filter((l) => l.states.length > 0).map((l, k) => line(k, l.states.map(text), l.fails, l.deadlocks));

/** All shapes of the messages of `messageSpecArbitrary`. */
const richShapes = new Set(["n o", "n o t", "d n o"].map((names) => shapeWith(names.split(" "))));

test.each([
  ["", specArbitrary(edgeCases), {}],
  [" of messages", messageSpecArbitrary(), {}],
  [" of messages that are hardly ever listed", messageSpecArbitrary(), { composites: 1 }],
  [" of rich messages", messageSpecArbitrary(), { richShapes }],
])(
  "random specs%s have the same states at each depth in both engines",
  async (_, arbitrary, settings) => {
    await fc.assert(
      fc.property(arbitrary, async (spec) => {
        const problem = problemOf(spec, config);
        expect(lines(await symbolicLayers(problem, depth, 2000, settings)), spec).toEqual(
          lines(explicitLayers(problem, depth, 2000)),
        );
      }),
      { numRuns: runs },
    );
  },
  3_600_000,
);

/** Something to violate: invariants and properties over the variables of a random spec, some of which do not always
 *  have a value. */
const claims = {
  invariants: [
    "TRUE",
    "x < 2",
    "Len(q) < 2",
    "h = N \\/ h.n < 2",
    "s # P",
    "f[q2] + x < 4",
    "q # <<>> => Head(q) = q2",
    "Cardinality(s) <= x + 1",
    "h.n >= 0",
  ],
  properties: ["TRUE", "x' # x + 2", "s \\subseteq s'", "Len(q') <= Len(q) + 1", "f'[q2] # y", "h # N => h'.o = h.o"],
};
const claimsOfMessages = {
  invariants: [
    "TRUE",
    "Cardinality(b) < 2",
    "\\A m \\in b : m.n < 2",
    "\\A m, k \\in b : m.o = k.o => m = k",
    "\\A m \\in DOMAIN g : g[m] = 1 \\/ m \\in b",
    "b # {} => (CHOOSE m \\in b : TRUE).n <= x",
    "ENABLED \\E m \\in b \\cup DOMAIN g \\cup {[o |-> q2, n |-> 0]} : m.n <= y /\\ x' = m.n",
    "\\A m \\in b : Len(m.t) < 2",
  ],
  properties: ["TRUE", "b \\subseteq b'", "g \\sqsubseteq g'", "\\A m \\in b' \\ b : m.n <= x + 1"],
};
const claimed = (specs: fc.Arbitrary<string>, { invariants, properties }: typeof claims) =>
  fc
    .tuple(specs, fc.constantFrom(...invariants), fc.constantFrom(...properties))
    .map(([spec, invariant, property]) =>
      spec.replace(/====$/, `Inv == ${invariant}\nStep == [][${property}]_vars\n====`),
    );
const [anySpec, messageSpec] = [
  claimed(specArbitrary(edgeCases), claims),
  claimed(messageSpecArbitrary(), claimsOfMessages),
];

test.each([
  ["its defaults", anySpec, {}, {}, runs],
  ["cones of influence", anySpec, {}, { "bounded.minConeVariables": 0 }, Math.ceil(runs / 6)],
  ["rich records", messageSpec, { maxRecords: { base: 0, perStep: 0 } }, {}, Math.ceil(runs / 6)],
])(
  "check with %s and explore say the same of random specs, and accept each other's traces",
  async (_, specs, settings, constants, numRuns) => {
    const options = {
      ...settings,
      length: depth,
      maxErrors: 1,
      view: null,
      seed: 0,
      solver: "auto",
      encoding: "auto",
      budget: new Budget(),
      states: 5000,
      now: () => 0,
    };
    await fc.assert(
      fc.property(specs, fc.boolean(), async (spec, deadlock) => {
        const problem = problemOf(
          spec,
          `${config}INVARIANT Inv\nPROPERTY Step\nCHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}\n`,
        );
        const comparison = await withTuning(constants, () => compareEngines(problem, options, silentReporter));
        const all = pointsOf(comparison);
        expect(
          conclusion(all),
          `${spec}\n${JSON.stringify(
            all.filter((p) => p.agree !== true),
            null,
            1,
          )}`,
        ).toBe("agree");
      }),
      { numRuns },
    );
  },
  3_600_000,
);

test("random specs that store lazy sets have the same states in both engines", async () => {
  await mostlyDecided(lazySetSpecArbitrary(), runs, async (spec) => {
    const problem = problemOf(spec, "INIT Init NEXT Next");
    try {
      expect(lines(await symbolicLayers(problem, depth, 2000, {})), spec).toEqual(
        lines(explicitLayers(problem, depth, 2000)),
      );
      return true;
    } catch (error) {
      if (error instanceof Unsupported) return false;
      throw error;
    }
  });
}, 3_600_000);

// In each action, an element that is absent in some state would be an error if it were evaluated there.
test.each([
  "\\E e \\in [a : {}, b : {x}] \\ {[a |-> 1, b |-> x]} : x' = e.a",
  "\\E e \\in [a : 1..x] \\ {r \\in [a : Nat] : r.a \\div x = 2} : x' = e.a",
  "x' = Cardinality([a : 1..x] \\ {r \\in [a : Nat] : r.a \\div x = 2})",
  "x' = Cardinality([1..x -> IF x = 0 THEN Nat ELSE {1}])",
  "\\E f \\in [1..x -> [a : {1}] \\ {r \\in [a : Nat] : r.a \\div x = 2}] : x' = Cardinality(DOMAIN f)",
  "\\E e \\in {<<a, b>> : <<a, b>> \\in IF x < 9 THEN {} ELSE SUBSET {1}, t \\in SUBSET {x}} : x' = e[1]",
  "x' = Cardinality(DOMAIN ((IF x = 0 THEN {} ELSE [a : {x}] \\ {r \\in [a : Nat] : r.a \\div x = 2}) :> 1))",
])("an absent element is not evaluated: %s", async (action) => {
  const spec = `---- MODULE Spec ----\nEXTENDS Integers, FiniteSets, TLC\nVARIABLE x\nInit == x \\in 0..1\nNext == ${action}\n====`;
  const problem = problemOf(spec, "INIT Init NEXT Next");
  expect(lines(await symbolicLayers(problem, 2, 100, {}))).toEqual(lines(explicitLayers(problem, 2, 100)));
});

test.each([
  ["[a : {x}]", '[a |-> "s"]'],
  ["{[a |-> x]}", '[a |-> "s"]'],
  ["[a : {x}]", "<<1>>"],
  ["{x} \\X {1}", '<<1, "s">>'],
  ["{x} \\X {1}", '<<5, "s">>'],
  ["[a : {x} \\ 0..2]", "1"],
])("both engines compare the elements of a stored %s with %s alike", async (set, element) => {
  const next = `Next == x' = x /\\ v' = ${set} /\\ ${element} \\notin v`;
  const spec = `---- MODULE Spec ----\nEXTENDS Integers\nVARIABLES x, v\nInit == x \\in 0..2 /\\ v = {}\n${next}\n====`;
  const problem = problemOf(spec, "INIT Init NEXT Next");
  expect(lines(await symbolicLayers(problem, 2, 100, {}))).toEqual(lines(explicitLayers(problem, 2, 100)));
});
