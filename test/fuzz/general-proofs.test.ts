// `prove` can generalize a proof to sets of any size. For random quorum protocols, each such claim is checked by
// explicit searches at other sizes.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { explore, prove, readModel } from "../../src/index.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 300 : 4;

/** Favours the first text, which is the correct one: a protocol with several random parts is rarely provable. */
const pick = (...texts: readonly string[]): fc.Arbitrary<string> =>
  fc.oneof(fc.constant(texts[0]), fc.constantFrom(...texts));

/** A protocol in which nodes mark values, a quorum's marks are filed, and filed values are read. Its guards may be
 *  wrong or unusual: they name an element, use CHOOSE, or test for a quorum in different ways. */
const protocol = fc
  .record({
    init: pick(
      "marks = {}",
      "marks = {}",
      "marks = {<<n, First>> : n \\in {}}",
      "\\E n \\in Node : marks = {<<n, First>>}",
    ),
    mark: pick(
      "\\A w \\in Value : <<n, w>> \\notin marks",
      "\\A w \\in Value : <<n, w>> \\notin marks",
      "~(\\E w \\in Value : <<n, w>> \\in marks)",
      "<<n, v>> \\notin marks",
      "v = First",
      "v = (CHOOSE w \\in Value : TRUE)",
      "Cardinality({m \\in marks : m[1] = n}) = 0",
      "Cardinality(marks) < 3",
    ),
    file: pick(
      "\\A n \\in Q : <<n, v>> \\in marks",
      "\\A n \\in Q : <<n, v>> \\in marks",
      "Q \\subseteq {n \\in Node : <<n, v>> \\in marks}",
      "\\E n \\in Q : <<n, v>> \\in marks",
      "\\A n \\in Node : (IF <<n, v>> \\in marks THEN First ELSE n) \\notin Q",
      "\\A n \\in Q : <<n, v>> \\in marks \\/ v = First",
    ),
    read: pick("<<Q, v>> \\in filed", "<<Q, v>> \\in filed", "<<Q, v>> \\in filed \\/ v = First"),
    claim: pick(
      "\\A v, w \\in read : v = w",
      "\\A v, w \\in read : v = w",
      "Cardinality(read) <= 1",
      "Cardinality(read) <= 2",
      "\\A v \\in read : \\E n \\in Node : <<n, v>> \\in marks",
      "read # {} => marks # {}",
      "\\E v \\in Value : read \\subseteq {v}",
    ),
  })
  .map(
    ({ init, mark, file, read, claim }) => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
CONSTANTS Node, Value, Quorum, First
VARIABLES marks, filed, read
Init == ${init} /\\ filed = {} /\\ read = {}
Mark(n, v) == (${mark}) /\\ marks' = marks \\union {<<n, v>>} /\\ UNCHANGED <<filed, read>>
File(Q, v) == (${file}) /\\ filed' = filed \\union {<<Q, v>>} /\\ UNCHANGED <<marks, read>>
Read(Q, v) == (${read}) /\\ read' = read \\union {v} /\\ UNCHANGED <<marks, filed>>
Next == \\E v \\in Value : (\\E n \\in Node : Mark(n, v)) \\/ (\\E Q \\in Quorum : File(Q, v) \\/ Read(Q, v))
Inv == ${claim}
====
`,
  );

/** Returns a configuration with these numbers of nodes and values. The quorums are the minimal majorities. */
function configOf(nodes: number, values: number, deadlock: boolean): string {
  const list = (letter: string, n: number): readonly string[] =>
    Array.from({ length: n }, (_, i) => `${letter}${i + 1}`);
  const all = list("n", nodes);
  const quorums = Array.from({ length: 2 ** nodes }, (_, bits) => all.filter((_, i) => (bits & (1 << i)) !== 0))
    .filter((subset) => subset.length === Math.floor(nodes / 2) + 1)
    .map((subset) => `{${subset.join(", ")}}`);
  const constants = `Node = {${all.join(", ")}} Value = {${list("v", values).join(", ")}} Quorum = {${quorums.join(", ")}}`;
  return `INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}\nCONSTANTS ${constants} First = v1\n`;
}

const modelOf = (text: string, config: string): ReturnType<typeof readModel> => {
  const texts: Readonly<Record<string, string>> = { "Spec.tla": text, "Spec.cfg": config };
  return readModel({ spec: "Spec.tla" }, { read: (path) => texts[path] ?? null });
};

test("a proof for any size holds at small sizes", async () => {
  const confirmed = new Set<string>(); // proofs that a complete search at another size has confirmed
  await fc.assert(
    fc.property(protocol, fc.constantFrom(false, false, true), async (text, deadlock) => {
      const { verdict } = await prove(await modelOf(text, configOf(3, 2, deadlock)), {
        timeoutSeconds: 60,
        workers: 1,
      });
      if (verdict.kind !== "proved") return;
      // vary only the sets that the proof claims to cover at any size
      const { sets = [], quorums = [] } = verdict.anySize ?? {};
      const nodeCounts = sets.includes("Node") && quorums.includes("Quorum") ? [1, 2, 3, 4] : [3];
      for (const nodes of nodeCounts) {
        const valueCounts = sets.includes("Value") && nodes < 4 ? [1, 2, 3] : [2];
        for (const values of valueCounts) {
          const seen = await explore(await modelOf(text, configOf(nodes, values, deadlock)), { timeoutSeconds: 10 });
          expect(["holds", "unknown"], `${nodes} nodes, ${values} values`).toContain(seen.verdict.kind);
          if (seen.verdict.kind === "holds" && (nodes !== 3 || values !== 2)) confirmed.add(text);
        }
      }
    }),
    { numRuns: runs },
  );
  expect(confirmed.size).toBeGreaterThan(Math.max(1, runs / 20));
}, 3_600_000);
