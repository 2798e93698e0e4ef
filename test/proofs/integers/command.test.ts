// Proofs about unbounded integers, through the library's commands.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { models } from "../../../bench/proofs/integer-proofs/models.ts";
import { check, diskHost, exportModel, induct, type Model, memoryHost, prove, readModel } from "../../../src/index.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { quantifiedSolver } from "../../../src/solver/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { withoutGeneralizing } from "../without-generalizing.ts";

beforeEach(withoutGeneralizing);

const root = join(import.meta.dirname, "../../..");
const oneThread = { workers: 1 };

const exampleModel = (name: string): Promise<Model> =>
  readModel({
    spec: join(root, `specs/integers/${name.split("_")[0]}.tla`),
    config: join(root, `specs/integers/${name}.cfg`),
  });

/** A spec with the variables n and x, whose steps may use any natural number d. `first` is the initial value of x. */
const modelOf = (first: string, next: string, safe: string, config = "CHECK_DEADLOCK FALSE"): Model =>
  modelOfLines(
    [
      "VARIABLES n, x",
      `Init == n = 0 /\\ x = ${first}`,
      `Next == \\E d \\in Nat : ${next}`,
      `Safe == ${safe}`,
      "Slow == n' <= n + 1 /\\ n' < 4",
    ],
    `INIT Init NEXT Next INVARIANT Safe ${config}`,
  );

test("prove finds a lemma about all elements of a set, and excludes deadlock", async () => {
  const next = "(d > n /\\ n' = d /\\ x' = x \\union {n}) \\/ (n \\in x /\\ n' = -1 /\\ x' = x)";
  const { verdict } = await prove(modelOf("{}", next, "n >= 0", ""), { ...oneThread, encoding: "integers" });
  expect(verdict).toMatchObject({ kind: "proved", invariant: expect.stringContaining("\\A y \\in x : y < n") });
});

test("Spacer proves an invariant for every value of an open constant", async () => {
  const text = `---- MODULE Spec ----
EXTENDS Naturals
CONSTANT N
VARIABLES a, b
Init == a = N /\\ b = 0
Next == a > 0 /\\ a' = a - 1 /\\ b' = b + 1
====`;
  const request = {
    spec: "Spec.tla",
    constantInit: "N \\in Nat /\\ N > 99999",
    invariants: ["a = 0 => b > 99999"],
    deadlock: false,
  };
  const answer = await prove(await readModel(request, memoryHost({ "Spec.tla": text })), {
    ...oneThread,
    strategies: ["spacer"],
  });
  expect(answer).toMatchObject({ verdict: { kind: "proved" }, engine: "spacer" });
});

test("prove refutes the ledger with self-payments", async () => {
  expect((await prove(await exampleModel("Ledger_Buggy"), oneThread)).verdict).toMatchObject({
    kind: "violated",
    trace: { states: { length: 3 } },
  });
});

test.each([
  // Columns: the length of x beyond which a step breaks the candidate, and the verdict.
  [1, { kind: "violated" }],
  [5, { kind: "unknown", detail: expect.stringContaining("up to 3 elements") }],
])("induct does not prove a candidate that breaks with more than %i elements", async (size, verdict) => {
  const model = modelOf("<<>>", `x' = Append(x, d) /\\ n' = IF Len(x) > ${size} THEN 1 ELSE 0`, "n = 0");
  expect((await induct(model, { ...oneThread, candidate: ["x \\in Seq(Nat)", "Safe"] })).verdict).toMatchObject(
    verdict,
  );
});

test.each([
  // Columns: an entry of the configuration, the verdict, and whether the search assumes proved lemmas.
  ["", "holds", true],
  ["ACTION_CONSTRAINT Slow", "violated", false],
])("the bounded search with '%s' %s, with lemmas: %s", async (config, kind, hasLemmas) => {
  // give the lemmas work at once; by default, so short a search would end before they start
  const defaults = { ...tuning.integerProofs.lemmas };
  onTestFinished(() => void Object.assign(tuning.integerProofs.lemmas, defaults));
  Object.assign(tuning.integerProofs.lemmas, { share: 100, delay: 0 });
  const model = modelOf(
    "0",
    "n' = n + d /\\ x' = n",
    config === "" ? "x <= n" : "x < 3 \\/ n # 77777",
    `CHECK_DEADLOCK FALSE ${config}`,
  );
  const notes: string[] = [];
  const { verdict } = await check(model, {
    ...oneThread,
    engines: ["bounded"],
    length: 5,
    onNote: (note) => notes.push(note),
  });
  expect([verdict.kind, notes.some((note) => note.includes("lemmas, including Safe"))]).toEqual([kind, hasLemmas]);
});

test.each([
  [1, "holds"],
  [2, "violated"],
  [3, "violated"],
])("the bounded search decides each instance of an invariant, with a bound of %i: %s", async (length, kind) => {
  // split at once; by default, the solver would decide this invariant as a whole
  const { beforeCases } = tuning.integers;
  onTestFinished(() => void Object.assign(tuning.integers, { beforeCases }));
  Object.assign(tuning.integers, { beforeCases: 0 });
  const model = modelOf(
    "[i \\in 1..4 |-> 0]",
    "n' = n + 1 /\\ \\E i \\in 1..4 : x' = [x EXCEPT ![i] = 2 * d]",
    "\\A i, j \\in 1..4 : x[i] # x[j] + 1 /\\ (i = 2 /\\ j = 3 => x[i] # 2^70 \\/ x[j] # 2^71)",
  );
  const { verdict } = await check(model, { ...oneThread, engines: ["bounded"], length });
  expect(verdict).toMatchObject(kind === "holds" ? { kind } : { kind, trace: { states: { length: 3 } } });
});

test("a hard conjunct does not hide the violation of an easy one", async () => {
  const pigeons = "(\\A i \\in 1..13 : x[i] \\in 1..12) => \\E i, j \\in 1..13 : i < j /\\ x[i] = x[j]";
  const model = modelOf("[i \\in 1..13 |-> 0]", "n' = d /\\ x' \\in [1..13 -> Int]", `(${pigeons}) /\\ n # 10`);
  const { verdict } = await check(model, { ...oneThread, engines: ["bounded"], length: 1, timeoutSeconds: 60 });
  expect(verdict.kind).toBe("violated");
});

test("exported Horn clauses are satisfiable only if the invariant holds", async () => {
  const solver = await quantifiedSolver(new AbortController().signal);
  onTestFinished(solver.dispose);
  const exported = async (safe: string): Promise<readonly string[]> => {
    const { details } = await exportModel(modelOf("0", "n' = n + d /\\ x' = n", safe), { format: "smtlib" });
    return [details.horn?.text.replace("(check-sat)", "") ?? ""];
  };
  expect(await solver.solveHorn(await exported("x <= n"), 5)).toContain("define-fun reachable");
  expect(await solver.refutes(await exported("x # 77"))).toBe(true);
});

test("an unbounded set is not exported", async () => {
  const { verdict } = await exportModel(modelOf("{}", "n' = n /\\ x' = x \\union {d}", "n = 0"), { format: "smtlib" });
  expect(verdict).toMatchObject({ kind: "unknown", detail: expect.stringContaining("x may have too many elements") });
});

describe("whole specs", () => {
  test("the lease is proved, and refuted with a grace period", async () => {
    expect((await prove(await exampleModel("Lease"), oneThread)).verdict.kind).toBe("proved");
    expect((await prove(await exampleModel("Lease_Buggy"), oneThread)).verdict).toMatchObject({
      kind: "violated",
      trace: { states: { length: 5 } },
    });
  });

  test.each(models)("$name is proved, and its broken variant is not", async ({ name, constantInit, defect }) => {
    const [spec, withInvariant, config] = [`${name}.tla`, `I${name}.tla`, "Safe.cfg"].map((file) =>
      join(root, "bench/proofs/integer-proofs/specs", file),
    );
    const broken = memoryHost({ [spec]: readFileSync(spec, "utf8").replace(...defect) }, diskHost());
    for (const [host, kind] of [
      [diskHost(), "proved"],
      [broken, "violated"],
    ] as const) {
      const read = (file: string): Promise<Model> => readModel({ spec: file, config, constantInit }, host);
      expect((await induct(await read(withInvariant), { ...oneThread, candidate: ["Ind"] })).verdict.kind).toBe(kind);
      // its invariant needs an existential quantifier, which no template has
      if (name !== "Paxos") expect((await prove(await read(spec), oneThread)).verdict.kind).toBe(kind);
    }
  });
});
