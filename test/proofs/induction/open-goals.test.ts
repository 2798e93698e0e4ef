// An obligation without a proof is false, probably lacks a lemma, or is undecided; and a goal of the configured model may
// be proved for any size.
import { afterEach, expect, test, vi } from "vitest";
import { OpenSets } from "../../../encodings/first-order/open-sets.ts";
import { exitCodeOf } from "../../../src/commands/answer/exit-code.ts";
import { type InductOptions, induct } from "../../../src/commands/api/induct.ts";
import { openGoalLines } from "../../../src/commands/report/text/open-goals-text.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { withTuning } from "../../override-tuning.ts";

const r = String.raw;
afterEach(() => void vi.restoreAllMocks());

async function inductOn(lines: readonly string[], options: Partial<InductOptions> = {}) {
  const model = modelOfLines(["CONSTANT Node", ...lines], "INIT Init NEXT Next CONSTANT Node = {n1, n2, n3}");
  const answer = await induct(model, { candidate: ["Inv"], workers: 1, ...options });
  const { verdict, details } = answer;
  const induction = details.induction ?? expect.unreachable("the model is valid");
  const obstacles = verdict.kind === "proved" ? verdict.anySize?.obstacles : undefined;
  return { code: exitCodeOf(answer), obstacles, induction, text: openGoalLines(answer, induction).join("\n") };
}

const joining = (fact: string): readonly string[] => [
  "VARIABLE in",
  "Init == in = {}",
  r`Next == \E n \in Node : in' = in \cup {n}`,
  r`Inv == in \subseteq Node /\ ${fact}`,
];

test.each([
  ["Cardinality(in) <= 4", 5, "with 5 elements, Next does not preserve Inv.2"],
  [r`\E a, b \in Node : a # b`, 1, "with 1 element, Inv.2 does not hold initially"],
])("%s is false at size %i, which changes no exit code", async (fact, size, reason) => {
  const { code, obstacles, text } = await inductOn(joining(fact));
  expect([code, obstacles]).toMatchObject([0, [{ kind: "not-inductive", size, reason }]]);
  expect(text).toMatch(/which was replayed.*\n {2}State 1\n {4}in = \{/);
});

test("beyond the sizes that were searched, the model has the nodes that it takes", async () => {
  const { code, obstacles, text } = await inductOn(joining("Cardinality(in) <= 6"));
  const sketch = [1, 2, 3, 4, 5, 6].map((n) => r`Node#${n} \in in`);
  expect([code, obstacles]).toMatchObject([0, [{ kind: "open", searched: [1, 2, 4, 5, 6], sketch }]]);
  expect(obstacles?.[0].reason).toMatch(/with 1, 2, 4, 5 or 6 elements; the invariant probably lacks a lemma/);
  expect(text).toContain("not replayed");
});

const noWork = ["shortInstanceQuery", "usualInstanceQuery", "longQuery"].map((name) => [
  `integerProofs.${name}`,
  0.001,
]);

test("without saturation, it is undecided", async () => {
  const { obstacles, text } = await withTuning(Object.fromEntries(noWork), () =>
    inductOn(joining("Cardinality(in) <= 6")),
  );
  expect([obstacles?.[0].reason, text]).toEqual([
    "Talus did not prove that Next preserves Inv.2; no counterexample was found with 1, 2, 4, 5 or 6 elements",
    "",
  ]);
});

const shipping = (lemma: string): readonly string[] => [
  "VARIABLES log, net",
  r`Init == log = [n \in Node |-> <<>>] /\ net = {}`,
  r`Write(n) == log' = [log EXCEPT ![n] = Append(@, 1)] /\ UNCHANGED net`,
  r`Send(n) == Len(log[n]) > 7 /\ net' = net \cup {[from |-> n, item |-> log[n][8]]} /\ UNCHANGED log`,
  r`Next == \E n \in Node : Write(n) \/ Send(n)`,
  r`Sent == \A m \in net : m.item = 1`,
  r`Inv == log \in [Node -> Seq(Nat)] /\ net \subseteq [from : Node, item : Nat] /\ Sent /\ ${lemma}`,
];

const onlyOnes = r`\A n \in Node : \A i \in DOMAIN log[n] : log[n][i] = 1`;

test("the model shows the entry about which a lemma is missing", async () => {
  const { code, induction, text } = await inductOn(shipping("TRUE"));
  const open = induction.obligations.filter(({ answer }) => answer !== "holds");
  expect([code, open]).toMatchObject([20, [{ action: "Send", reason: expect.stringMatching(/lacks a lemma$/) }]]);
  expect(text).toMatch(/Len\(log\[Node#1\]\) = \d+\n[^]*log\[Node#1\]\[8\] = (?!1\b)\d+/);
});

test("a time limit gives a chosen obligation restarts with more work", async () => {
  const tiny = Object.fromEntries([...noWork, ["integerProofs.shortQuery", 0.001], ["z3.quantifiedQuery", 0.001]]);
  const answerWith = async (limit: Partial<InductOptions>): Promise<string> => {
    const options = { only: true, focus: "Sent", focusAction: "Send", advice: "none", maxSize: 1, ...limit } as const;
    return (await withTuning(tiny, () => inductOn(shipping(onlyOnes), options))).induction.obligations[0].answer;
  };
  expect([await answerWith({}), await answerWith({ timeoutSeconds: 500 })]).toEqual(["unknown", "holds"]);
});

test("an expression without an encoding at other sizes comes with a way to rewrite it", async () => {
  const { text } = await inductOn(joining(r`\A some \in SUBSET in : Cardinality(some) # 100`));
  expect(text).toContain("For a claim about Node, quantify over the sets in the state");
});

const byInstances = { "integerProofs.shortQuery": 0.001 };

test("a goal that holds only for the configured nodes is proved for them", async () => {
  const lemma = r`${onlyOnes} /\ Cardinality({x \in Node : log[x] # <<>>}) <= 3`;
  const { code } = await withTuning(byInstances, () => inductOn(shipping(lemma), { advice: "none" }));
  expect(code).toBe(0);
});

test("if a goal of the configured model is proved for any size, that encoding is cross-checked", async () => {
  const { axioms, parameterSet } = OpenSets.prototype;
  const withSets = new WeakSet<OpenSets>();
  vi.spyOn(OpenSets.prototype, "parameterSet").mockImplementation(function (this: OpenSets, set) {
    withSets.add(this);
    return parameterSet.call(this, set);
  });
  vi.spyOn(OpenSets.prototype, "axioms").mockImplementation(async function (this: OpenSets, refuted) {
    const oneNode = withSets.has(this) ? ["(assert (forall ((a set_0) (b set_0)) (= a b)))"] : [];
    return [...(await axioms.call(this, refuted)), ...oneNode];
  });
  const proof = withTuning(byInstances, () => inductOn(shipping(onlyOnes), { advice: "none" }));
  await expect(proof).rejects.toThrow("excludes real states");
});
