// Each random spec declares SYMMETRY over N, but may single out one of its model values somewhere. The engines must
// notice that, and give the same verdict as a search without symmetry reduction.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { boundedVerdict, explicitVerdict } from "../soundness/search-verdicts.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 2000 : 60;
const r = String.raw;

/** A subset of the nodes that singles out one of them, or that is empty. */
const subset = fc.oneof(
  fc.constantFrom("{A}", r`N \ {C}`, r`{None, A} \cap N`),
  fc.constantFrom(r`{k \in N : ToString(k) = "a"}`, r`{k \in N : ToJson(k) # ToJson("c")}`),
  fc.constantFrom(r`{CHOOSE k \in N : TRUE}`, r`N \ {TLCModelValue("b")}`, "{}"),
);

/** The parts of a spec that is really symmetric. `takers` are the nodes that may become the owner. */
const symmetric = { takers: "N", invariant: "TRUE", fairness: "WF_vars(Finish)", property: "<>done" };

/** Only one part of a spec uses the subset: a second use would hide that the analysis overlooks the first. */
const asymmetricPart = subset.chain((s) =>
  fc.constantFrom<Partial<typeof symmetric>>(
    { takers: r`N \ (${s})`, invariant: "~done" },
    { invariant: r`owner = None \/ owner \in ${s}` },
    { property: r`[][owner' \in ${s}]_owner` },
    { property: r`<>(owner \in ${s})` },
    { property: r`\A n \in ${s} : owner = n ~> done` },
    { property: r`\E n \in ${s} : <>[](owner = n)` },
    { fairness: r`WF_vars(Finish /\ owner \in ${s})` },
    { fairness: r`\A n \in ${s} : SF_vars(Finish /\ owner = n)` },
  ),
);

const finish = fc.constantFrom("UNCHANGED owner", r`\E n \in N \ {owner} : owner' = n`, r`\E n \in N : owner' = n`);

const spec = fc.tuple(asymmetricPart, finish).map(([chosen, update]) => {
  const { takers, invariant, fairness, property } = { ...symmetric, ...chosen };
  return r`---- MODULE Spec ----
EXTENDS TLC, TLCExt, Json
CONSTANTS N, A, C, None
VARIABLES owner, done
vars == <<owner, done>>
Take == owner = None /\ UNCHANGED done /\ \E n \in ${takers} : owner' = n
Finish == owner # None /\ ~done /\ done' = TRUE /\ ${update}
Spec == owner = None /\ done = FALSE /\ [][Take \/ Finish]_vars /\ WF_vars(Take) /\ ${fairness}
Inv == ${invariant}
Live == ${property}
Group == Permutations(N)
====`;
});

const config = `CONSTANTS N = {a, b, c} A = a C = c None = None
SPECIFICATION Spec INVARIANT Inv PROPERTY Live SYMMETRY Group CHECK_DEADLOCK FALSE`;

test("symmetry reduction changes no verdict of specs that name model values", async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(spec, async (text) => {
      const problem = problemOf(text, config);
      const expected = await explicitVerdict({ ...problem, symmetry: null });
      seen.add(expected);
      expect([await boundedVerdict(problem, 2), await explicitVerdict(problem)], text).toEqual([expected, expected]);
    }),
    { numRuns: runs },
  );
  expect([...seen].sort()).toEqual(["holds", "violated"]);
}, 3_600_000);
