// Differential test of the checks that `prove` marks as proved, also in its partial results, against a plain
// enumeration of a random graph. Some of its Inits assume the invariants, and some runs search for an error first.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Checked, prove } from "../../src/index.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { withoutGeneralizing } from "../proofs/without-generalizing.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

type Edge = readonly [from: number, to: number];

const node = fc.nat(5);
const edge = fc.tuple(node, node);
const sometimes = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | null> => fc.option(value, { freq: 2 });
const inputs = fc.record({
  edges: fc.array(edge, { minLength: 3, maxLength: 8 }),
  forbidden: fc.uniqueArray(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 3 }),
  forbiddenStep: edge,
  outside: sometimes(fc.integer({ min: 1, max: 5 })),
  cutStep: sometimes(edge),
  /** The state in which Next cannot be evaluated. */
  failing: sometimes(node),
  isAssumed: fc.boolean(),
  strategies: fc.constantFrom(["houdini"] as const, ["inductive"] as const, ["lemmas"] as const, undefined),
});
type Input = typeof inputs extends fc.Arbitrary<infer T> ? T : never;

const step = ([from, to]: Edge): string => `(x = ${from} /\\ x' = ${to})`;

/** Returns the names of the checks that do not hold. If Next fails, its successors are unknown, so none holds. */
function failingChecks({ edges, forbidden, forbiddenStep, outside, cutStep, failing }: Input): readonly string[] {
  const isKept = (one: Edge): boolean => one[1] !== outside && (cutStep === null || step(one) !== step(cutStep));
  const reached = new Set([0]);
  for (const from of reached) for (const one of edges) if (one[0] === from && isKept(one)) reached.add(one[1]);
  const taken = edges.filter(([from]) => reached.has(from));
  const fails = [
    ...forbidden.map((n) => [`x # ${n}`, taken.some(([, to]) => to === n)] as const),
    ["Smooth", taken.some((one) => one[0] !== one[1] && step(one) === step(forbiddenStep))] as const,
    ["no deadlock", [...reached].some((n) => edges.every(([from]) => from !== n))] as const,
  ];
  return fails.filter(([, isFalse]) => isFalse || (failing !== null && reached.has(failing))).map(([name]) => name);
}

async function answersFor(input: Input): Promise<readonly Checked[]> {
  const { edges, forbidden, forbiddenStep, outside, cutStep, failing, isAssumed, strategies } = input;
  const invariants = forbidden.map((n) => `x # ${n}`);
  const lines = [
    "VARIABLE x",
    `Init == ${["x = 0", ...(isAssumed ? invariants : [])].join(" /\\ ")}`,
    `Next == Assert(x # ${failing ?? 9}, "fails") /\\ (${edges.map(step).join(" \\/ ")})`,
    "TypeOK == x \\in 0..5",
    ...[1, 2, 3, 4, 5].map((n) => `Not${n} == x # ${n}`),
    `Smooth == [][~${step(forbiddenStep)}]_x`,
    `Inside == x # ${outside ?? 9}`,
    `Allowed == ~${step(cutStep ?? [9, 9])}`,
  ];
  const config = "INIT Init NEXT Next CONSTRAINT Inside ACTION_CONSTRAINT Allowed PROPERTY Smooth";
  const model = modelOfLines(lines, config, {}, { invariants, properties: ["Smooth"] });
  const drafts: Checked[] = [];
  const options = {
    workers: 1,
    ...(strategies && { strategies }),
    onDraft: (draft: Checked) => void drafts.push(draft),
  };
  const last = await withTuning({ "prove.errors.seconds": 8 }, () => prove(model, options));
  return [...drafts, last];
}

test("a check that is marked as proved holds, and one that is marked as violated does not", async () => {
  withoutGeneralizing();
  let partialProofs = 0;
  await fc.assert(
    fc.property(inputs, async (input) => {
      const failing = failingChecks(input);
      for (const { verdict, obligations = [] } of await answersFor(input)) {
        const named = (status: string): readonly string[] =>
          obligations.filter(({ result }) => result.status === status).map(({ name }) => name);
        expect(named("proved").filter((name) => failing.includes(name))).toEqual([]);
        expect(named("violated").filter((name) => !failing.includes(name))).toEqual([]);
        if (verdict.kind === "unknown" && named("proved").length > 0) partialProofs++;
      }
    }),
    { numRuns: isLong ? 1500 : 60 },
  );
  expect(partialProofs).toBeGreaterThan(0);
});
