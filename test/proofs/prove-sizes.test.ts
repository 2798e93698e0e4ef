// `prove` generalizes a proof for a small instance to any size.
import { expect, test } from "vitest";
import { type Checked, memoryHost, prove, readModel as readFiles, toJson, toText } from "../../src/index.ts";
import { pose } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { begin } from "../../src/commands/task/run.ts";
import { proveModel } from "../../src/commands/portfolio/prove-model.ts";
import { proveSmaller } from "../../src/proofs/provers/smaller.ts";
import { verdictOf } from "../../src/semantics/verdict/conclude.ts";
import { withTuning } from "../override-tuning.ts";

/** Runs `prove` on a spec with `size` elements in Node. With 0, the spec defines Node itself. */
async function proofOf(body: readonly string[], size: number, more = "", options = {}): Promise<Checked> {
  const nodes = Array.from({ length: size }, (_, i) => `n${i + 1}`).join(", ");
  const texts: Readonly<Record<string, string>> = {
    "Spec.tla": ["---- MODULE Spec ----", "EXTENDS Integers, FiniteSets", ...body, "====", ""].join("\n"),
    "Spec.cfg": `INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n${size === 0 ? "" : `CONSTANT Node = {${nodes}}\n`}${more}`,
  };
  const model = await readFiles({ spec: "Spec.tla" }, { read: (path) => texts[path] ?? null });
  return prove(model, { timeoutSeconds: 120, ...options });
}

/** Returns the sets that may have any size according to a proof, and the kind of any other verdict. */
const sizesOf = ({ verdict }: Checked): unknown =>
  verdict.kind === "proved" ? { ...verdict.anySize, claim: undefined, obstacles: undefined } : verdict.kind;

/** Nodes hand a key to each other. */
const keys = [
  "CONSTANT Node",
  "VARIABLES has, sent",
  "Init == sent = {} /\\ \\E n \\in Node : has = {n}",
  "Send(n, m) == n \\in has /\\ has' = has \\ {n} /\\ sent' = sent \\union {<<n, m>>}",
  "Take(n, m) == <<n, m>> \\in sent /\\ sent' = sent \\ {<<n, m>>} /\\ has' = has \\union {m}",
  "Next == \\E n, m \\in Node : Send(n, m) \\/ Take(n, m)",
  "Inv == \\A n, m \\in has : n = m",
];

test("a proof for a few nodes holds for thirty", async () => {
  const answer = await proofOf(keys, 30);
  expect(toJson(answer)).toMatchObject({ verdict: "proved", restsOn: "first-order-encoding" });
  expect(toText(answer, { color: false, width: 100 })).toContain("rests on the first-order encoding");
  expect(sizesOf(answer)).toEqual({ sets: ["Node"], quorums: [] });
});

test.each([
  ["ic3", { sets: ["Node"], quorums: [] }],
  ["samples", { sets: [], quorums: [] }],
])("an invariant of %s with many conjuncts holds for the sizes %j", async (strategy, sizes) => {
  const options = { strategies: [strategy] };
  const answer = await withTuning({ "clauses.maxGeneralized": 1 }, () => proofOf(keys, 4, "", options));
  expect([answer.verdict.kind, sizesOf(answer)]).toEqual(["proved", sizes]);
});

test("strings that the spec names nowhere else are like model values", async () => {
  const names = Array.from({ length: 6 }, (_, i) => `"n${i + 1}"`);
  const listed = [`Node == {${names.join(", ")}}`, ...keys.slice(1)];
  expect(sizesOf(await proofOf(listed, 0))).toEqual({ sets: ["Node"], quorums: [] });
  const named = await proofOf([...listed, 'Other == has # {"n3"}'], 0, "INVARIANT Other");
  expect(named.verdict.kind).toBe("violated");
  // this one fails exactly for the sets with "n13"
  const other = await proofOf([...listed, 'Other == has # {"n13"}'], 0, "INVARIANT Other");
  expect(toJson(other)).toMatchObject({ sizeClaim: { sets: [{ name: "Node", excludes: ['"n13"'] }] } });
  expect(toText(other, { color: false, width: 200 })).toContain('as long as Node does not contain "n13"');
});

/** A node with the votes of a majority may lead. */
const election = [
  "CONSTANT Node",
  "VARIABLES votes, voted, leads",
  "Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}",
  "Init == votes = [n \\in Node |-> {}] /\\ voted = {} /\\ leads = {}",
  "Vote(n, m) ==",
  "  /\\ n \\notin voted",
  "  /\\ voted' = voted \\union {n}",
  "  /\\ votes' = [votes EXCEPT ![m] = @ \\union {n}]",
  "  /\\ UNCHANGED leads",
  "Lead(n) == /\\ \\E Q \\in Majority : Q \\subseteq votes[n]",
  "           /\\ leads' = leads \\union {n} /\\ UNCHANGED <<votes, voted>>",
  "Next == \\E n \\in Node : Lead(n) \\/ \\E m \\in Node : Vote(n, m)",
  "Inv == Cardinality(leads) <= 1",
];

test("the invariant mentions majorities, not their members", async () => {
  const answer = await proofOf(election, 6);
  expect(sizesOf(answer)).toEqual({ sets: ["Node"], quorums: [] });
  const text = answer.details.certificate?.text ?? "";
  expect(text).toContain("CanLead ==");
  expect(text).toMatch(/n \\in leads => CanLead\[n\]/);
});

/** Nodes mark values, a quorum's marks are filed, and filed values are read. */
const filing = (guard: string): readonly string[] => [
  "CONSTANTS Node, Value, Quorum",
  "VARIABLES marks, filed, read",
  "Init == marks = {} /\\ filed = {} /\\ read = {}",
  `Mark(n, v) == ${guard} /\\ marks' = marks \\union {<<n, v>>} /\\ UNCHANGED <<filed, read>>`,
  "File(Q, v) == /\\ \\A n \\in Q : <<n, v>> \\in marks",
  "              /\\ filed' = filed \\union {<<Q, v>>} /\\ UNCHANGED <<marks, read>>",
  "Read(Q, v) == <<Q, v>> \\in filed /\\ read' = read \\union {v} /\\ UNCHANGED <<marks, filed>>",
  "Next == \\E v \\in Value : (\\E n \\in Node : Mark(n, v)) \\/ (\\E Q \\in Quorum : File(Q, v) \\/ Read(Q, v))",
  "Inv == \\A v, w \\in read : v = w",
];

test("the invariant quantifies over quorums instead of listing their members", async () => {
  const constants = "CONSTANT Value = {v1, v2}\nCONSTANT Quorum = {{n1, n2}, {n1, n3}, {n2, n3}}";
  const right = await proofOf(filing("(\\A w \\in Value : <<n, w>> \\notin marks)"), 3, constants);
  expect(sizesOf(right)).toEqual({ sets: ["Node", "Value"], quorums: ["Quorum"] });
  expect(right.details.certificate?.text).toContain("v \\in read => CanFile[v]");
  expect(right.details.certificate?.text).toContain("\\A Q \\in Quorum, v \\in Value : <<Q, v>> \\in filed =>");
  const wrong = await proofOf(filing("<<n, v>> \\notin marks"), 3, constants);
  expect(sizesOf(wrong)).toBe("violated");
});

test("an invariant that holds only for three nodes is violated with more", async () => {
  const join = ["CONSTANT Node", "VARIABLE in", "Init == in = {}", "Next == \\E n \\in Node : in' = in \\union {n}"];
  for (const claim of [
    "Cardinality(in) <= 3",
    "\\A a, b, c, d \\in in : Cardinality({a, b, c, d}) < 4",
    "in # Node \\/ Cardinality(Node) < 4",
  ]) {
    const { verdict } = await proofOf([...join, `Inv == ${claim}`], 6);
    expect([claim, verdict.kind]).toEqual([claim, "violated"]);
  }
});

test("a smaller instance without the named node gives no proof", async () => {
  const spec = ["---- MODULE Spec ----", "CONSTANTS Node, Last", "VARIABLE in", "Init == in = {}"];
  const next = ["Next == \\E n \\in Node : in' = in \\union {n}", "Inv == Last \\notin in", "===="];
  const config = "INIT Init\nNEXT Next\nINVARIANT Inv\nCONSTANT Node = {n1, n2, n3, n4, n5, n6}\nCONSTANT Last = ";
  // the smaller instance drops n6, whereas `other` is not a node at all
  for (const [last, kind] of [
    ["n6", undefined],
    ["other", "proved"],
  ]) {
    const files = { "Spec.tla": [...spec, ...next].join("\n"), "Spec.cfg": `${config}${last}\n` };
    const model = readModel({ spec: "Spec.tla" }, memoryHost(files));
    const { problem } = pose(model);
    if (problem === null) return expect.unreachable();
    const run = begin({});
    const report = await proveSmaller({ model, problem, options: {}, run }, proveModel);
    expect(report === null ? undefined : verdictOf(report).kind).toBe(kind);
  }
});

test.each([
  // Columns: the guard of joining, the invariant, and the sets that may have any size.
  // the others can join only after First
  ["n = First \\/ First \\in in", "First \\in in \\/ in = {}", ["Node"]],
  // the inferred type lists the elements n2, n3, ..., which fixes the size
  ["n # First", "First \\notin in", []],
])("with the guard %s, the proof of %s is for any size of %j", async (guard, claim, sets) => {
  const next = `Next == \\E n \\in Node : (${guard}) /\\ in' = in \\union {n}`;
  const body = ["CONSTANTS Node, First", "VARIABLE in", "Init == in = {}", next, `Inv == ${claim}`];
  expect(sizesOf(await proofOf(body, 5, "CONSTANT First = n1\n"))).toEqual({ sets, quorums: [] });
});
