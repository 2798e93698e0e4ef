// Differential test of Houdini, which looks for an inductive invariant among the spec's own predicates. On random specs
// with random predicates, each verdict that it reaches must agree with a breadth-first search.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explore } from "../../src/index.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { begin } from "../../src/commands/task/run.ts";
import { Pipeline } from "../../src/proofs/provers/pipeline.ts";
import { isLong } from "../long-checks.ts";
import { verdictOf } from "../../src/semantics/verdict/conclude.ts";

const runs = isLong ? 1000 : 40;

const pick = (...texts: readonly string[]): fc.Arbitrary<string> => fc.constantFrom(...texts);

const predicate = pick(
  "x \\in 0..3",
  "x \\in -1..4",
  "x <= y",
  "x + y < 5",
  "y \\in 0..3 /\\ x # 3",
  "s \\subseteq {0, 1}",
  "s # {} => x > 0",
  "\\A e \\in s : e <= x",
  "x \\in 0..3 /\\ y \\in 0..3 /\\ s \\in SUBSET (0..3)",
  "(CHOOSE e \\in s : TRUE) = x",
  "6 \\div x > 1",
  "x = 0",
  "x \\in Nat /\\ y \\in Nat /\\ s \\subseteq Nat",
  "Cardinality(s) <= x + 1",
);
const step = fc
  .tuple(
    pick("x < 3", "x < y", "x # y", "TRUE", "s = {}", "x \\notin s", "y > 0"),
    pick("x' = x + 1", "x' = y", "x' = 0", "x' = x", "x' \\in 0..1", "x' = 3 - x"),
    pick("y' = y", "y' = x", "y' = (y + 1) % 4", "y' = 3"),
    pick("s' = s", "s' = s \\union {x}", "s' = s \\ {y}", "s' = {}"),
  )
  .map((parts) => `(${parts.join(" /\\ ")})`);

const spec = fc
  .tuple(
    pick("x = 0 /\\ y = 0", "x \\in 0..1 /\\ y = 3", "x = 1 /\\ y \\in 0..-1", "x = 0 /\\ y = 3"),
    fc.array(step, { minLength: 1, maxLength: 3 }),
    fc.array(predicate, { minLength: 2, maxLength: 4 }),
  )
  .map(
    ([init, steps, predicates]) => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
VARIABLES x, y, s
Init == ${init} /\\ s = {}
Next == ${steps.join(" \\/ ")}
Small == x <= 3
Types == x \\in -1..6 /\\ y \\in 0..4 /\\ s \\in SUBSET (-1..4)
${predicates.map((p, i) => `P${i} == ${p}`).join("\n")}
Inv == P0
====
`,
  );

const endless = `---- MODULE Spec ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next == x' = x + 1
Types == x \\in Nat
Inv == x # -1
====`;

test("a Houdini proof from the spec's own predicates agrees with enumeration", async () => {
  let proofs = 0;
  await fc.assert(
    fc.property(spec, fc.boolean(), pick("", "CONSTRAINT Small\n"), async (text, deadlock, constraint) => {
      const config = `INIT Init\nNEXT Next\nINVARIANT Inv\n${constraint}CHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}\n`;
      const texts: Readonly<Record<string, string>> = { "Spec.tla": text, "Spec.cfg": config };
      const model = readModel({ spec: "Spec.tla" }, { read: (path) => texts[path] ?? null });
      const { problem } = pose(model);
      if (problem === null) return expect.unreachable(text);
      // if Houdini alone does not decide, the lemmas that it has proved go to IC3
      const found = await new Pipeline().houdini({ model, problem, options: {}, run: begin({ timeoutSeconds: 20 }) });
      const kind = found === null ? "unknown" : verdictOf(found).kind;
      if (kind === "unknown") return;
      // x may grow forever, so the search need not end
      const explored = await explore(model, { depth: 100, timeoutSeconds: 20 });
      if (kind === "proved") proofs++;
      const isSuccess = kind === "proved" || kind === "holds";
      expect(isSuccess, `${text}\n${config}`).toBe(["holds", "unknown"].includes(explored.verdict.kind));
    }),
    { numRuns: runs, examples: [[endless, false, ""]] },
  );
  expect(proofs).toBeGreaterThan(runs / 10);
}, 3_600_000);
