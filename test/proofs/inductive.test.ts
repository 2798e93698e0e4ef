// `prove` first tests whether the given invariants are already inductive.
import { expect, test } from "vitest";
import { type Checked, prove } from "../../src/index.ts";
import { residentLimit } from "../../src/runtime/memory.node.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

function proofOf(
  lines: readonly string[],
  config = "",
  strategies?: readonly ("guards" | "inductive")[],
): Promise<Checked> {
  const model = modelOfLines(lines, `INIT Init NEXT Next INVARIANT Safe ${config}`);
  return prove(model, { workers: 1, ...(strategies === undefined ? {} : { strategies }) });
}

/** Runs only the strategy that tests the invariants as they are written. */
const proofAsWritten = (lines: readonly string[], config = ""): Promise<Checked> =>
  proofOf(lines, config, ["inductive"]);
/** Returns the conjuncts of the certificate's invariant. */
const conjunctsOf = ({ details }: Checked): readonly string[] | undefined =>
  details.certificate?.text.match(/(?<=^ {2}\/\\ ).*/gm) ?? undefined;

const specOf = (next: string, safe: string, ...more: readonly string[]): readonly string[] => [
  "VARIABLES x, y",
  "Init == x = 0 /\\ y = 0",
  `Next == ${next}`,
  ...more,
  `Safe == ${safe}`,
];
/** Two next-state relations: one has 8 states, and the other counts forever. */
const cycle = "x' = (x + 1) % 8 /\\ y' = x'";
const count = "x' = x + 1 /\\ y' = y + 2";
const types = "x \\in 0..7 /\\ y \\in 0..7";

test.each([
  // Columns: the case, the spec, and the conjuncts of the certificate.
  ["states its types", specOf(cycle, `${types} /\\ x = y`), ["Safe"]],
  ["has its types in another definition", specOf(cycle, "x <= y", `TypeOK == ${types}`), ["TypeOK", "Safe"]],
])("a finite invariant that %s is its own certificate", async (_, lines, conjuncts) => {
  const answer = await proofAsWritten(lines);
  expect([answer.verdict.kind, answer.solver, conjunctsOf(answer)]).toEqual(["proved", "talus-sat", conjuncts]);
});

test.each([
  // Columns: the case, the spec, and further entries of the configuration.
  ["is not inductive", specOf("x' = y /\\ y' = x", `${types} /\\ x = 0`), ""],
  ["is violated", specOf(cycle, `${types} /\\ x < 7`), ""],
  ["does not exclude a deadlock", specOf(`x < 5 /\\ ${cycle}`, types), ""],
  ["does not imply an action property", specOf(cycle, types, "Up == [][x' > x]_x"), "PROPERTY Up"],
  ["has an infinite type in a finite model", specOf(cycle, "x \\in Nat /\\ y \\in Nat"), ""],
  ["has no types in a finite model", specOf(count, "x <= y", "Low == x' < 5"), "ACTION_CONSTRAINT Low"],
  ["has a type that is too large", specOf(cycle, "x \\in 0..7 /\\ y \\in (0..7) \\union SUBSET (1..10000000)"), ""],
  ["is not inductive over wide integers", specOf("x' = x + y /\\ y' = y + 1", "x \\in Nat /\\ y \\in Int"), ""],
])("the attempt gives up without Z3 if the invariant %s", async (_, lines, config) => {
  const limit = residentLimit(0);
  const before = limit(); // each request for Z3 raises it
  const { verdict, stats } = await proofAsWritten(lines, config);
  expect([verdict.kind, limit()]).toEqual(["unknown", before]);
  expect(stats.workSeconds).toBeLessThan(1);
});

test("a counterexample to induction with large numbers is not missed", async () => {
  expect((await proofAsWritten(specOf(count, "x <= y /\\ x # 100000"))).verdict.kind).toBe("unknown");
});

test("over unbounded integers, this strategy runs first and adds the missing types", async () => {
  const answer = await proofOf(specOf(count, "x <= y"));
  expect([answer.engine, conjunctsOf(answer)]).toEqual(["induction", ["x \\in Nat", "y \\in Nat", "Safe"]]);
  expect(answer.stats.workSeconds).toBeLessThan(1);
});

/** A spec whose two invariants each give one variable its type. `within` relates a variable to Node. */
const setSpec = (within: string): readonly string[] => [
  "CONSTANT Node",
  "VARIABLES x, y",
  "Init == x = {} /\\ y = {}",
  "Next == \\E n \\in Node : (\\A m \\in y : m = n) /\\ x' = x \\union {n} /\\ y' = {n}",
  `Safe == x ${within} Node`,
  `Also == y ${within} Node /\\ \\A n \\in y : n \\in x`,
];
const twoNodes = "Also CONSTANT Node = {a, b} CHECK_DEADLOCK FALSE";

test("types in several invariants still give a proof for any size", async () => {
  const { verdict } = await proofAsWritten(setSpec("\\in SUBSET"), twoNodes);
  expect(verdict).toMatchObject({ kind: "proved", anySize: { sets: ["Node"] } });
});

test("an inferred invariant for any size replaces a written one for the configured size", async () => {
  const lines = [
    ...setSpec("\\subseteq").map((line) => line.replace("Safe == ", "Safe == x = {} \\/ ")),
    "TypeOK == x \\in {Node \\ s : s \\in SUBSET Node}",
  ];
  const written = await proofAsWritten(lines, twoNodes);
  expect(written.verdict).toMatchObject({ kind: "proved", anySize: { sets: [] } });
  const { verdict } = await proofOf(lines, twoNodes, ["guards", "inductive"]);
  expect(verdict).toMatchObject({ kind: "proved", anySize: { sets: ["Node"] } });
});
