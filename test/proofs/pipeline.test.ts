// Lemmas that reach IC3 during its search, and the budget of generalization.
import { expect, test } from "vitest";
import type { NamedExpr } from "../../src/core/ir/ir.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { prove as proveCommand } from "../commands/portfolio/alone.ts";
import { begin } from "../../src/commands/task/run.ts";
import { givenLemmas } from "../../src/proofs/inference/sources/stated/given-lemmas.ts";
import { prove } from "../../src/proofs/provers/ic3/prove.ts";
import { Pipeline } from "../../src/proofs/provers/pipeline.ts";
import { type ProofResult, engineOptions, type ProofTask } from "../../src/proofs/task.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { withoutGeneralizing } from "./without-generalizing.ts";
import { verdictOf } from "../../src/semantics/verdict/conclude.ts";

/** Two counters that stay equal, and one that nothing but a lemma reads. */
function taskOf(safe: string): ProofTask {
  const lines = [
    "VARIABLES x, y, steps",
    "Init == x = 0 /\\ y = 0 /\\ steps = 0",
    "Next == x' = (x + 1) % 8 /\\ y' = (y + 1) % 8 /\\ steps' = steps + 1",
    "TypeOK == x \\in 0..7 /\\ y \\in 0..7",
    "Same == x = y",
    "Counted == steps \\in Nat /\\ steps >= x",
    "Wrong == x < 3",
    `Safe == ${safe}`,
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe");
  return { model, problem: pose(model).problem ?? expect.unreachable("it is valid"), options: {}, run: begin({}) };
}

/** Runs IC3, which receives the lemmas after its first obligations. */
function withLateLemmas(safe: string, names: readonly string[]): Promise<ProofResult> {
  const task = taskOf(safe);
  const none: readonly NamedExpr[] = [];
  const all = givenLemmas(task.model, names);
  let calls = 0;
  return prove(task.problem, { ...engineOptions(task), lemmas: () => (++calls > 4 ? all : none) }, silentReporter);
}

const conjunctsOf = ({ details }: ProofResult): readonly string[] =>
  [...(details.certificate?.text.split("InductiveInvariant ==")[1].matchAll(/\/\\ (.*)/g) ?? [])].map(([, c]) => c);

test.each([
  // Columns: the lemmas, and the conjuncts of the certificate. The finite domains imply TypeOK.
  [
    ["TypeOK", "Same"],
    ["Shape", "Same"],
  ],
  [
    ["Counted", "Same"],
    ["Shape", "Counted", "Same"],
  ],
])("the lemmas %j join a running search", async (names, conjuncts) => {
  const result = await withLateLemmas("x = 6 => y = 6", names);
  expect([verdictOf(result).kind, conjunctsOf(result)]).toEqual(["proved", conjuncts]);
});

test("the search of a generalization uses the spec's inductive predicates", async () => {
  const result = (await new Pipeline().inSpecTerms(taskOf("x = 6 => y = 6"))) ?? expect.unreachable("it has a proof");
  expect(conjunctsOf(result)).toContain("Same");
});

test("a lemma about a held counter hides no error", async () => {
  expect(verdictOf(await withLateLemmas("x # 6", ["Counted", "Same"])).kind).toBe("violated");
});

test("a false lemma gives no proof, since the certificate includes it", async () => {
  expect(verdictOf(await withLateLemmas("x # 6", ["Wrong"])).kind).toBe("unknown");
});

test.each([
  // Columns: the strategies, and how many invariants are announced.
  [["ic3", "houdini"], 1],
  [["houdini"], 0], // its own search reports no progress
] as const)("with the strategies %j, Houdini's lemma is in IC3's certificate", async (strategies, searches) => {
  const lines = [
    "VARIABLES x, y, z",
    "Init == x = 0 /\\ y = 0 /\\ z = 0",
    "Next == x' = (x + 1) % 40 /\\ y' = (y + 1) % 40 /\\ z' = (z + 2) % 4",
    "TypeOK == x \\in 0..39 /\\ y \\in 0..39 /\\ z \\in 0..3",
    "Same == x = y",
    "Safe == z # 1 /\\ (x = 30 => y = 30)",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe");
  const notes: string[] = [];
  const options = { workers: 1, strategies, lemmas: ["Same"], onNote: (note: string) => void notes.push(note) };
  const { engine, details } = await proveCommand(model, options);
  expect(engine).toMatch(/^(ic3|k-induction)$/);
  expect(details.certificate?.text).toContain("/\\ Same");
  expect(notes.filter((note) => note.startsWith("Inductive invariant found"))).toHaveLength(searches);
});

test("a proof stands if the budget for other sizes is spent", async () => {
  const lines = ["CONSTANT Node VARIABLE s", "Init == s = {}", "Next == \\E n \\in Node : s' = s \\union {n}"];
  const config = "INIT Init NEXT Next INVARIANT Inv CONSTANT Node = {a, b}";
  const model = modelOfLines([...lines, "Inv == s \\subseteq Node"], config);
  const sets = async (): Promise<unknown> => {
    const { verdict } = await proveCommand(model, { workers: 1 });
    return verdict.kind === "proved" ? (verdict.anySize?.sets ?? []) : verdict.kind;
  };
  expect(await sets()).toEqual(["Node"]);
  withoutGeneralizing();
  expect(await sets()).toEqual([]);
});
