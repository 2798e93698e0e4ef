// Each random spec is searched under a random VIEW, with and without SYMMETRY, and without either. A counter `t` that
// the VIEW may omit bounds all behaviours. An error must be found in the same level of each search.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import type { ExploreOptions } from "../../src/engines/bfs/explore-options.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { isLong } from "../long-checks.ts";
import { explore } from "../with-verdict.ts";
import { problemOf } from "./problem-of.ts";

const r = String.raw;
const oneOf = (text: string): fc.Arbitrary<string> => fc.constantFrom(...text.split(" ; "));

/** The next values of each variable, for a node p. Some fail, or change the kind of the variable. */
const updates = {
  n: oneOf(r`n ; n + 1 ; n + 1 ; n - 1 ; f[p] ; Len(s) ; IF n > 1 THEN 0 ELSE n + 2 ; 4 \div (3 - n) ; n % 2`),
  s: oneOf(r`s ; Append(s, n) ; Append(s, p) ; Append(s, f[boss]) ; s \o <<1>> ; IF t > 1 THEN Tail(s) ELSE s`),
  u: oneOf(r`u ; u \cup {p} ; u \cup {n} ; u \cup {<<p, n>>} ; u \ {boss} ; IF t = 2 THEN u \cup {"a"} ELSE u`),
  f: oneOf(r`f ; [f EXCEPT ![p] = @ + 1] ; [f EXCEPT ![boss] = n] ; [f EXCEPT ![p] = @ - 1]`),
  boss: oneOf(r`boss ; boss ; p ; IF f[p] > 0 THEN p ELSE boss`),
};
const variables = [...Object.keys(updates), "t"];
const guard = oneOf(r`TRUE ; TRUE ; TRUE ; TRUE ; n < 2 ; p # boss ; Len(s) < 2 ; p \notin u ; f[p] = 0`);

const action = fc.tuple(guard, fc.record(updates)).map(([condition, next]) => {
  const assignments = Object.entries(next).map(([name, value]) => `${name}' = (${value})`);
  return r`(\E p \in P : (${condition}) /\ ${assignments.join(r` /\ `)})`;
});

const spec = fc.record({
  boss: oneOf(r`boss \in P ; boss = (CHOOSE p \in P : TRUE)`),
  actions: fc.array(action, { minLength: 2, maxLength: 3 }),
  invariant: oneOf(
    r`TRUE ; n \in Nat ; n \in Int ; f \in [P -> Nat] ; s \in Seq(Nat) ; u \subseteq P ; n # 3 ; f[boss] < 2 ; Len(s) < 4`,
  ),
  view: fc.subarray([...variables, "n % 2", "Len(s)", "f[boss]"], { maxLength: 3 }),
  checksDeadlock: fc.boolean(),
});

/** Returns the level at whose expansion the search has ended with an error, or its verdict. */
async function outcomeOf(problem: Problem, options: Partial<ExploreOptions>): Promise<number | string> {
  const { verdict } = await explore(problem, { ...plainOptions, ...options }, silentReporter);
  if (!("trace" in verdict)) return verdict.kind;
  const isInStep = verdict.kind === "deadlock" || (verdict.kind === "evaluation-error" && verdict.in === "next");
  return verdict.trace.states.length - (isInStep ? 0 : 1);
}

test("a completed VIEW loses no error, also beside SYMMETRY", { timeout: isLong ? 0 : undefined }, async () => {
  let lostByDeclared = 0;
  const property = fc.asyncProperty(spec, async ({ boss, actions, invariant, view, checksDeadlock }) => {
    const text = r`---- MODULE Spec ----
EXTENDS Integers, Sequences, TLC
CONSTANT P
VARIABLES ${variables.join(", ")}
Init == n = 0 /\ s = <<>> /\ u = {} /\ f = [p \in P |-> 0] /\ ${boss} /\ t = 0
Next == IF t = 4 THEN UNCHANGED <<${variables.join(", ")}>> ELSE t' = t + 1 /\ (${actions.join(r` \/ `)})
Inv == ${invariant}
View == <<${view.join(", ")}>>
Swaps == Permutations(P)
====`;
    const deadlock = `CHECK_DEADLOCK ${checksDeadlock ? "TRUE" : "FALSE"}`;
    const problem = problemOf(
      text,
      `CONSTANT P = {a, b} INIT Init NEXT Next INVARIANT Inv VIEW View SYMMETRY Swaps ${deadlock}`,
    );
    const expected = await outcomeOf({ ...problem, view: null, symmetry: null }, {});
    expect(await outcomeOf({ ...problem, symmetry: null }, { views: "completed" }), text).toBe(expected);
    expect(await outcomeOf(problem, { views: "completed", hashSeed: view.length }), text).toBe(expected);
    if ((await outcomeOf(problem, {})) !== expected) lostByDeclared++;
  });
  await fc.assert(property, { numRuns: isLong ? 1500 : 60 });
  expect(lostByDeclared).toBeGreaterThan(0);
});
