// NOTE(by fields) on random lemmas: it changes neither their value nor their errors.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { lemmaEncodings } from "../encodings/lemma-encodings.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { boundedVerdict, explicitVerdict } from "../soundness/search-verdicts.ts";
import { problemOf } from "./problem-of.ts";

/** Predicates of two records. Some read a field that may be missing, or use a record as a whole. */
const atoms: readonly ((a: string, b: string) => string)[] = [
  (a) => `${a}.type = "ack"`,
  (a) => `${a}.n = 1`,
  (a) => `${a}.to = 2`,
  (a) => `${a}.log[1] = 1`,
  (a) => `seen[${a}.n] = 1`,
  (a) => `seen'[1] = ${a}.n`,
  (a) => `Acked(${a}.n)`,
  (a) => `Size(${a}) = 3`,
  (a) => `[${a} EXCEPT !.n = 0] \\in msgs`,
  (a) => `${a}[IF seen[1] = 0 THEN "n" ELSE "from"] = 1`,
  (a) => `(CHOOSE k \\in 1..2 : k > ${a}.n) = seen[2]`,
  (a, b) => `${a} = ${b}`,
  (a, b) => `${a}.n = ${b}.n`,
  (a, b) => `${a}.from = ${b}.to`,
  (a, b) => `Later(${a}, ${b})`,
  (a, b) => `Holds(LAMBDA r : r.type = ${a}.type, ${b})`,
];

/** `binders`: how many more variables it may bind. */
function formula(names: readonly string[], binders: number, depth: number): fc.Arbitrary<string> {
  if (names.length === 0) return quantified(names, binders, depth);
  const name = fc.constantFrom(...names);
  const atom = fc.tuple(fc.constantFrom(...atoms), name, name).map(([write, a, b]) => write(a, b));
  if (depth === 0) return atom;
  const part = formula(names, binders, depth - 1);
  const joined = fc.tuple(part, fc.constantFrom("/\\", "\\/", "=>"), part).map(([a, op, b]) => `(${a}) ${op} (${b})`);
  return binders === 0 ? fc.oneof(atom, joined) : fc.oneof(joined, quantified(names, binders, depth - 1));
}

function quantified(names: readonly string[], binders: number, depth: number): fc.Arbitrary<string> {
  const sets = ["msgs", "msgs", "{r \\in msgs : r.n # seen[1]}", ...names.map((name) => `msgs \\ {${name}}`)];
  const over = (count: number) => {
    const own = Array.from({ length: count }, (_, i) => `m${names.length + i}`);
    const body = formula([...names, ...own], binders - count, depth);
    return fc
      .tuple(fc.constantFrom("\\A", "\\E"), fc.constantFrom(...sets), body)
      .map(([quantifier, set, text]) => `${quantifier} ${own.join(", ")} \\in ${set} : ${text}`);
  };
  return binders === 1 ? over(1) : fc.oneof(over(1), over(1), over(2));
}

test("a random lemma has the same value and errors in both encodings", async () => {
  await fc.assert(
    fc.property(formula([], 2, 3), async (lemma) => {
      expect(await (await lemmaEncodings(lemma)).differences(), lemma).toEqual([]);
    }),
    { numRuns: isLong ? 500 : 10, endOnFailure: true },
  );
}, 3_600_000);

/** Predicates of two messages that treat the nodes alike. The last two may be undefined. */
const symmetricAtoms: readonly ((a: string, b: string) => string)[] = [
  (a) => `${a}.n = 1`,
  (a) => `${a}.n < 3`,
  (a) => `${a}.from = last`,
  (a, b) => `${a}.from = ${b}.from`,
  (a, b) => `${a}.n <= ${b}.n`,
  (a, b) => `${a} = ${b}`,
  (a) => `<<TRUE, FALSE>>[${a}.n]`,
  (a, b) => `<<TRUE, TRUE, FALSE>>[${a}.n + ${b}.n]`,
];

const symmetricPart = fc
  .tuple(fc.constantFrom(...symmetricAtoms), fc.boolean())
  .map(([write, isSwapped]) => (isSwapped ? write("q", "m") : write("m", "q")));

const symmetricLemma = fc
  .tuple(
    fc.constantFrom(
      "\\A m, q \\in msgs",
      "\\E m, q \\in msgs",
      "\\A m \\in msgs : \\E q \\in msgs",
      "\\E m \\in msgs : \\A q \\in msgs",
    ),
    symmetricPart,
    fc.constantFrom("/\\", "\\/", "=>"),
    symmetricPart,
  )
  .map(([binders, a, op, b]) => `${binders} : (${a}) ${op} (${b})`);

test("under symmetry breaking, a random lemma has the verdict of the explicit search", async () => {
  const nodes = fc.constantFrom("Values", "1..3");
  await fc.assert(
    fc.property(symmetricLemma, nodes, fc.boolean(), async (lemma, set, mayBeFalse) => {
      // only the last states count, so that all failures have the same depth
      const spec = String.raw`---- MODULE Spec ----
EXTENDS Integers, FiniteSets
CONSTANT Values
VARIABLES msgs, last, n
Node == ${set}
Init == msgs = {} /\ last \in Node /\ n = 0
Next == n < 3 /\ n' = n + 1 /\ \E p \in Node : last' = p /\ msgs' = msgs \cup {[from |-> p, n |-> n + 1]}
Inv == n < 3 \/ (${lemma}) ${mayBeFalse ? String.raw`\/ n = 3` : ""}
====`;
      const problem = problemOf(
        spec,
        "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE CONSTANT Values = {a, b, c}",
      );
      const tuning = { "quantifiers.minCellsByFields": 1 };
      const verdicts = [await withTuning(tuning, () => boundedVerdict(problem)), await explicitVerdict(problem)];
      expect(verdicts[0] === "holds", `${lemma}: ${verdicts}`).toBe(verdicts[1] === "holds");
    }),
    { numRuns: isLong ? 500 : 20, endOnFailure: true },
  );
}, 3_600_000);
