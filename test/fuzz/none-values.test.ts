// `prove` and `induct` against the explicit search, on specs whose variables start with a value for "none", and whose
// Init, Next and constraints may be undefined. Neither command may crash, or contradict the search.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Checked, explore, induct, type Model, prove } from "../../src/index.ts";
import { isLong } from "../long-checks.ts";
import { withoutGeneralizing } from "../proofs/without-generalizing.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

const r = String.raw;
const oneOf = fc.constantFrom;

/** How `was[p]` stores a Boolean `b`, and how it is read. Reading is undefined for "none". */
const carriers = [
  { put: (b: string) => b, get: (v: string) => v, values: "BOOLEAN" },
  { put: (b: string) => `IF ${b} THEN 1 ELSE 0`, get: (v: string) => `${v} > 0`, values: "0..1" },
  { put: (b: string) => `[is |-> ${b}]`, get: (v: string) => `${v}.is`, values: "[is : BOOLEAN]" },
  { put: (b: string) => `<<${b}>>`, get: (v: string) => `Head(${v})`, values: "{<<TRUE>>, <<FALSE>>}" },
] as const;

const inputs = fc.record({
  carrier: oneOf(carriers[0], ...carriers),
  none: oneOf("None", "None", '"none"', "-1", "<<>>", "{}"),
  /** Whether leaving the critical section forgets the value. */
  forgets: fc.boolean(),
  start: oneOf("n = 1", "n = 1", "n \\in 1..2", r`\E k \in 0..2 : n = 2 \div k`),
  more: oneOf("FALSE", "FALSE", "FALSE", "Spin", "Peek", "Force"),
  isMoreFirst: fc.boolean(),
  constraint: oneOf("TRUE", "TRUE", r`2 \div n < 3`, "<<TRUE, TRUE>>[n]", r`\A p \in P : pc[p] = "Work" => ~Read(p)`),
  stepConstraint: oneOf("TRUE", "TRUE", r`n' \div n < 2`, r`\A p \in P : pc'[p] = "Work" => ~Read(p)`),
  lemmas: fc.subarray(["Mutex", "Held", "Known", "n > 0", "n # 2", r`\A p \in P : pc[p] = "Work" => ~Read(p)`]),
  length: oneOf(1, 1, 2),
  strategies: oneOf(["ic3"] as const, ["samples"] as const, undefined),
});
type Input = typeof inputs extends fc.Arbitrary<infer T> ? T : never;

/** A test-and-set lock behind an INSTANCE, with a counter that other steps may turn to 0. */
function modelFor(input: Input, invariants: readonly string[]): Model {
  const { carrier, none, forgets, start, more, isMoreFirst, constraint, stepConstraint } = input;
  const steps = [r`\E p \in P : Swap(p) \/ Test(p) \/ Work(p)`, more].map((step) => `(${step})`);
  const lock = r`---- MODULE Lock ----
EXTENDS Integers, Sequences
CONSTANTS P, None
VARIABLES pc, busy, was, n
Read(p) == ${carrier.get("was[p]")}
Go(p, from, to) == pc[p] = from /\ pc' = [pc EXCEPT ![p] = to] /\ n' = n
Init == pc = [p \in P |-> "Swap"] /\ busy = FALSE /\ was = [p \in P |-> ${none}] /\ ${start}
Swap(p) == Go(p, "Swap", "Test") /\ busy' = TRUE /\ was' = [was EXCEPT ![p] = ${carrier.put("busy")}]
Test(p) == pc[p] = "Test" /\ Go(p, "Test", IF Read(p) THEN "Swap" ELSE "Work") /\ UNCHANGED <<busy, was>>
Work(p) == Go(p, "Work", "Swap") /\ busy' = FALSE /\ was' = ${forgets ? `[was EXCEPT ![p] = ${none}]` : "was"}
Spin == n' = (n + 1) % 3 /\ UNCHANGED <<pc, busy, was>>
Peek == \E p \in P : Read(p) /\ n' = 2 /\ UNCHANGED <<pc, busy, was>>
Force == busy' = FALSE /\ UNCHANGED <<pc, was, n>>
Next == ${(isMoreFirst ? steps.toReversed() : steps).join(r` \/ `)}
Types == /\ pc \in [P -> {"Swap", "Test", "Work"}] /\ busy \in BOOLEAN /\ n \in 0..2
         /\ was \in [P -> ${carrier.values} \union {${none}}]
Mutex == \A p, q \in P : pc[p] = "Work" /\ pc[q] = "Work" => p = q
Held == \A p \in P : pc[p] = "Work" => busy
Known == \A p \in P : pc[p] = "Test" => was[p] \in ${carrier.values}
Inside == ${constraint}
Allowed == ${stepConstraint}
====`;
  const config = `INIT Init NEXT Next CONSTANTS P = {p1, p2} None = None CONSTRAINT Inside CHECK_DEADLOCK FALSE`;
  const restricted = stepConstraint === "TRUE" ? config : `${config} ACTION_CONSTRAINT Allowed`;
  const lines = ["CONSTANTS P, None", "VARIABLES pc, busy, was, n", "INSTANCE Lock"];
  return modelOfLines(lines, restricted, { "Lock.tla": lock }, { invariants });
}

const hasError = ({ verdict }: Checked): boolean => "trace" in verdict;
const bugsIn = ({ warnings }: Checked): readonly string[] =>
  warnings.filter(({ code }) => ["W712", "W715", "W717"].includes(code)).map(({ message }) => message);
const workers = 1;

test("prove agrees with the explicit search", async () => {
  withoutGeneralizing();
  let proofs = 0;
  await fc.assert(
    fc.property(inputs, async (input) => {
      const { strategies } = input;
      const model = modelFor(input, ["Mutex"]);
      const answer = await prove(model, { workers, ...(strategies && { strategies }) });
      expect(bugsIn(answer)).toEqual([]);
      if (answer.verdict.kind === "unknown") return;
      expect(answer.verdict.kind).not.toBe("error");
      expect(hasError(answer)).toBe(hasError(await explore(model, { workers })));
      if (answer.verdict.kind === "proved") proofs++;
    }),
    { numRuns: isLong ? 600 : 25 },
  );
  expect(proofs).toBeGreaterThan(0);
});

test("induct proves only invariants, and calls a lemma false only if the search finds an error", async () => {
  withoutGeneralizing();
  let failures = 0;
  await fc.assert(
    fc.property(inputs, async (input) => {
      const candidate = ["Types", ...input.lemmas];
      const model = modelFor(input, candidate);
      const answer = await induct(model, { candidate, safety: [], length: input.length, workers });
      expect(bugsIn(answer)).toEqual([]);
      expect(answer.verdict.kind).not.toBe("error");
      const isWrong = hasError(await explore(model, { workers }));
      if (answer.verdict.kind === "proved" && input.stepConstraint === "TRUE") expect(isWrong).toBe(false);
      if (answer.details.induction?.lemmaTests?.some(({ status }) => status === "false")) expect(isWrong).toBe(true);
      if (hasError(answer)) failures++;
    }),
    { numRuns: isLong ? 600 : 25 },
  );
  expect(failures).toBeGreaterThan(0);
});
