// The strategy `lemmas` on small specs, each with one thing that its search must cope with.
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { InternalError } from "../../../src/base/invariant.ts";
import { strategyOf } from "../../../src/commands/portfolio/strategies/prover.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { refutationOf } from "../../../src/engines/shared/cross-check/disagreement.ts";
import { type Checked, type ProveOptions, prove } from "../../../src/index.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { modelOfLines, nodes } from "../../soundness/model-of-lines.ts";
import { withoutGeneralizing } from "../without-generalizing.ts";

beforeEach(withoutGeneralizing);

const config = `INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE CONSTANT ${nodes(3)}`;
const proofOf = (lines: readonly string[], options: ProveOptions = { strategies: ["lemmas"] }): Promise<Checked> =>
  prove(modelOfLines(["CONSTANT Node", ...lines], config), { workers: 1, ...options });

/** A node takes the lock if `isFree`, and enters one step later. */
const lock = (isFree: string): readonly string[] => [
  "VARIABLE pc",
  'Init == pc = [n \\in Node |-> "idle"]',
  "Go(n, from, to) == pc[n] = from /\\ pc' = [pc EXCEPT ![n] = to]",
  `Take(n) == Go(n, "idle", "ready") /\\ ${isFree}`,
  'Next == \\E n \\in Node : Take(n) \\/ Go(n, "ready", "inside") \\/ Go(n, "inside", "idle")',
  'Safe == \\A n, m \\in Node : pc[n] = "inside" /\\ pc[m] = "inside" => n = m',
];

test("a recursive operator in a guard is an opaque term", async () => {
  const busy = [
    "RECURSIVE Busy(_, _)",
    'Busy(f, S) == IF S = {} THEN 0 ELSE LET n == CHOOSE n \\in S : TRUE IN Busy(f, S \\ {n}) + (IF f[n] = "idle" THEN 0 ELSE 1)',
  ];
  const { verdict, details } = await proofOf([...busy, ...lock("Busy(pc, Node) = 0")]);
  expect(verdict.kind).toBe("proved");
  expect(details.certificate?.text).toContain('pc[n] # "idle" /\\ n2 # n => pc[n2] = "idle"');
});

test("a protocol that is right only for three nodes is proved for three", async () => {
  const { verdict } = await proofOf(lock('Cardinality({m \\in Node : pc[m] = "idle"}) >= 3'));
  expect(verdict.kind).toBe("proved");
});

test("a protocol that is wrong for three nodes is refuted with them", async () => {
  const { verdict } = await proofOf(lock('Cardinality({m \\in Node : pc[m] = "idle"}) >= 2'));
  expect(verdict.kind).toBe("violated");
  expect("trace" in verdict && JSON.stringify(verdict.trace.states)).not.toContain("n4");
});

test("a lemma may rely on the property before the step", async () => {
  const { details } = await proofOf([
    "VARIABLES done, value, backup",
    "Init == done = {} /\\ value \\in [Node -> 1..3] /\\ backup \\in [Node -> 1..3]",
    "Decide(n) == /\\ \\A m \\in done : value[m] = value[n]",
    "             /\\ done' = done \\cup {n} /\\ backup' = [backup EXCEPT ![n] = value[n]] /\\ UNCHANGED value",
    "Reload(n) == value' = [value EXCEPT ![n] = backup[n]] /\\ UNCHANGED <<done, backup>>",
    "Next == \\E n \\in Node : Decide(n) \\/ Reload(n)",
    "Safe == \\A a, b \\in done : value[a] = value[b]",
  ]);
  expect(details.certificate?.text).toMatch(/\\A (\w) \\in done : \w+\[\1\] = \w+\[\1\]$/m);
});

test("a guard that a set of voters is a quorum yields its lemma", async () => {
  const { verdict, details } = await proofOf([
    "VARIABLES votes, elected",
    "Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}",
    "Init == votes = {} /\\ elected = {}",
    "Vote(n, c) == (\\A v \\in votes : v.by # n) /\\ votes' = votes \\cup {[by |-> n, for |-> c]} /\\ UNCHANGED elected",
    "Win(c) == {v.by : v \\in {v \\in votes : v.for = c}} \\in Majority /\\ elected' = elected \\cup {c} /\\ UNCHANGED votes",
    "Next == \\E c \\in Node : Win(c) \\/ \\E n \\in Node : Vote(n, c)",
    "Safe == \\A a, b \\in elected : a = b",
  ]);
  expect(verdict.kind).toBe("proved");
  expect(details.certificate?.text).toContain("Majority");
});

test.each([{ strategies: ["lemmas"] } as const, {}])("a property may quantify over Nat: %j", async (options) => {
  const { verdict } = await proofOf(
    [
      "VARIABLES issued, last",
      "Init == issued = {} /\\ last = 0",
      "Next == \\E n \\in Node, t \\in Nat : t > last /\\ last' = t /\\ issued' = issued \\cup {[to |-> n, ticket |-> t]}",
      "Holds(n, t) == [to |-> n, ticket |-> t] \\in issued",
      "Safe == \\A t \\in Nat : \\A n, m \\in Node : Holds(n, t) /\\ Holds(m, t) => n = m",
    ],
    options,
  );
  expect(verdict.kind).toBe("proved");
});

test.each([
  ["initially", "x \\in {0, 5000}", "x' = 0", ""],
  ["in an initial state outside the constraint", "x \\in {0, 5000}", "x' = 0", "CONSTRAINT Small"],
  ["in a successor outside the constraint", "x = 0", "x' \\in {0, 5000}", "CONSTRAINT Small"],
])("an invariant over Nat that is false for a large number %s is not proved", async (_, init, next, constraint) => {
  const isProved = async (offset: number) => {
    const safe = `Safe == \\A n \\in Nat : 2 * n + ${offset} # x`;
    const lines = ["VARIABLE x", `Init == ${init}`, `Next == ${next}`, "Small == x < 10", safe];
    const model = modelOfLines(lines, `INIT Init NEXT Next INVARIANT Safe ${constraint}`);
    return (await prove(model, { workers: 1, strategies: ["lemmas"] })).verdict.kind === "proved";
  };
  expect([await isProved(1000), await isProved(1001)]).toEqual([false, true]);
});

test.each([
  ["Safe holds initially", "x \\in {0, 5000}", "x' = 0"],
  ["Next preserves Safe", "x = 0", "x' \\in {0, 5000}"],
])("if an invariant over Nat is false for a large number, the reason doubts that %s", async (statement, init, next) => {
  const lines = ["VARIABLE x", `Init == ${init}`, `Next == ${next}`, "Safe == \\A n \\in Nat : 2 * n + 1000 # x"];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe");
  const { verdict } = await prove(model, { workers: 1, strategies: ["lemmas"] });
  expect(verdict).toHaveProperty("detail", expect.stringContaining(`not proved that ${statement}; that may be false`));
});

/** Proves the lock by IC3, whose certificate counts as long. */
function longProofOf(options: ProveOptions = {}, properties = ""): Promise<Checked> {
  const { shortening } = tuning.prove;
  const { characters } = shortening;
  onTestFinished(() => void Object.assign(shortening, { characters }));
  Object.assign(shortening, { characters: 0 });
  const lines = ["CONSTANT Node", ...lock('\\A m \\in Node : pc[m] = "idle"'), "Recurs == []<>Safe"];
  return prove(modelOfLines(lines, `${config} ${properties}`), {
    workers: 1,
    strategies: ["ic3", "lemmas"],
    ...options,
  });
}

function failLemmas(error: Error): void {
  const spy = vi.spyOn(strategies.lemmas, "load").mockResolvedValue(strategyOf(() => Promise.reject(error)));
  onTestFinished(() => spy.mockRestore());
}

test.each([
  ["full", "lemmas"],
  ["basic", "ic3"],
] as const)("with the advice %s, a long certificate is that of %s", async (advice, engine) => {
  const answer = await longProofOf({ advice });
  expect([answer.verdict.kind, answer.engine]).toEqual(["proved", engine]);
});

test.each([
  ["a bug", ["W712"], new Error("planted")],
  ["a full stack", [], new RangeError("Maximum call stack size exceeded")],
])("a proof survives %s in the search for a shorter one", async (_, warnings, error) => {
  failLemmas(error);
  const answer = await longProofOf();
  expect([answer.verdict.kind, answer.warnings.map(({ code }) => code)]).toEqual(["proved", warnings]);
});

test("a proof does not survive a refutation by the cross-check in that search", async () => {
  failLemmas(new InternalError(refutationOf("a symbolic result", "planted")));
  await expect(longProofOf()).rejects.toThrow("planted");
});

test("temporal properties do not wait for a shorter proof of safety", async () => {
  const { verdict, engine } = await longProofOf({}, "PROPERTY Recurs");
  expect([verdict.kind, engine]).toEqual(["proved", "ic3"]);
});
