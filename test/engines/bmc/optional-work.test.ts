// Tests that assign nothing, the budgets of NOTE(expansions), and the facts that Init gives. Each changes only the cost.
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { Budget, workwatch } from "../../../src/runtime/index.ts";
import { bounded, explore } from "../../commands/portfolio/alone.ts";
import { withTuning } from "../../override-tuning.ts";

/** The spec is behind an INSTANCE. */
function modelOf(variables: string, lines: string, config = "CHECK_DEADLOCK FALSE") {
  const head = `EXTENDS Integers, Sequences, FiniteSets, TLC, Apalache\nVARIABLES ${variables}`;
  const files = {
    "Inner.tla": `---- MODULE Inner ----\n${head}\n${lines}\n====`,
    "Spec.tla": `---- MODULE Spec ----\nVARIABLES ${variables}\nINSTANCE Inner\n====`,
    "Spec.cfg": `INIT Init NEXT Next INVARIANT Inv ${config}`,
  };
  return readModel({ spec: "Spec.tla" }, memoryHost(files));
}

type Answer = Awaited<ReturnType<typeof bounded>>;

function summaryOf({ verdict }: Answer): string {
  const kind = verdict.kind === "evaluation-error" ? verdict.diagnostic.code : verdict.kind;
  return "trace" in verdict ? `${kind} ${verdict.trace.states.length - 1}` : kind;
}

async function search(model: ReturnType<typeof modelOf>, length = 3) {
  const worked = workwatch();
  const answer = await bounded(model, { length, findVacuous: false });
  return { summary: summaryOf(answer), work: worked(), terms: answer.stats.terms, conflicts: answer.stats.conflicts };
}

const noBudgets = {
  "bounded.expansions.choice": 0,
  "bounded.expansions.listing": 0,
  "bounded.expansions.pruning": 0,
  "bounded.expansions.filtering": 0,
};

test.each([
  [String.raw`s \in SUBSET Seat /\ Apart(s) /\ n = 0`, String.raw`UNCHANGED <<s, n>>`],
  [String.raw`s = {} /\ n = 0`, String.raw`s' \in SUBSET Seat /\ Apart(s') /\ n' = 1`],
])("a test before the last assignment costs no more than after it: %s, %s", async (init, next) => {
  const spec = (moved: (action: string) => string) => String.raw`Seat == (1..5) \X (1..5)
Apart(S) == \A a, b \in S : a = b \/ a[1] # b[1] \/ a[2] + 1 < b[2] \/ b[2] + 1 < a[2]
Init == ${moved(init)}
Next == ${moved(next)}
Inv == Cardinality(s) <= 15`;
  const last = (action: string) => action.replace(/(Apart\(s'?\)) \/\\ (.*)/, "$2 /\\ $1");
  const [before, after] = [
    await search(modelOf("s, n", spec(String)), 1),
    await search(modelOf("s, n", spec(last)), 1),
  ];
  expect([before.summary, after.summary]).toEqual(["holds", "holds"]);
  expect(before.terms).toBeLessThan(1.5 * after.terms);
});

// x has its next value, and y has none yet.
test.each([
  String.raw`x' = 1 \/ <<1>>[x'] = 1`,
  String.raw`\E i \in 1..3 : x' = i \/ <<1, 2>>[i] = 0`,
  String.raw`\A i \in 1..3 : i # x' + 1 /\ <<1, 2>>[i] > 0`,
  String.raw`\A i \in 1..3 : i < x' /\ <<1, 2>>[i] > 0`,
  String.raw`x' > 1 => y' = 5`,
  String.raw`IF x' > 1 THEN y' > 0 ELSE TRUE`,
  String.raw`CASE x' = 1 -> TRUE [] x' = 2 -> FALSE`,
  String.raw`\A i \in {x'} : LET Put(v) == v = i IN Put(y') \/ Put(x')`,
  String.raw`\E S \in SUBSET (1..10) : x' \in S /\ Cardinality(S) = 9`,
  String.raw`\E k \in 1..100000 : k = 1000 * x'`,
])("a formula between two assignments has TLC's errors and states: %s", async (formula) => {
  const lines = String.raw`Init == x = 0 /\ y = 0
Next == x' = x + 1 /\ (${formula}) /\ y' = x'
Inv == y < 3`;
  const model = modelOf("x, y", lines, "");
  expect((await search(model, 4)).summary).toBe(summaryOf(await explore(model, { workers: 1, depth: 4 })));
});

test("a costly choice is encoded once", async () => {
  const model = modelOf(
    "s, f",
    String.raw`Init == s \in SUBSET (1..40) /\ f = [i \in 1..40 |-> 0]
Next == \E i, j \in 1..40 : /\ Cardinality({k \in s : k % i = j % 3}) > 1
                            /\ f' = [f EXCEPT ![i] = j] /\ UNCHANGED s
Inv == f[7] # 11`,
  );
  const within = await withTuning({ "bounded.expansions.choice": 0.02 }, () => search(model, 1));
  const whole = await withTuning({ "bounded.expansions.choice": 1000 }, () => search(model, 1));
  expect([within.summary, whole.summary]).toEqual(["violated 1", "violated 1"]);
  expect(within.work).toBeLessThan(whole.work / 2);
});

test.each([
  // a pick has no encoding, since the recursion needs its argument
  [String.raw`x' = Depth(i)`, "x < 3", "violated 1"],
  // and the size of the sequence needs a concrete bound
  [String.raw`\E s \in Seq({1}) : Len(s) <= i /\ x' = Len(s)`, "x < 4", "holds"],
  [String.raw`x + i < 5 /\ x' = x + i`, "TRUE", "deadlock 2"],
  [String.raw`x' = <<1, 2>>[i]`, "TRUE", "E501 0"],
  [String.raw`x' = i`, String.raw`ENABLED (Next /\ x' = 2)`, "holds"],
])("without any budget, the choice for %s has the same verdict", async (action, invariant, expected) => {
  const lines = String.raw`RECURSIVE Depth(_)
Depth(n) == IF n = 0 THEN 0 ELSE 1 + Depth(n - 1)
Init == x = 0 /\ f = <<0, 0, 0>>
Next == \E i \in 1..3 : f' = [f EXCEPT ![i] = 1] /\ ${action}
Inv == ${invariant}`;
  const model = modelOf("x, f", lines, "");
  expect([(await search(model)).summary, (await withTuning(noBudgets, () => search(model))).summary]).toEqual([
    expected,
    expected,
  ]);
});

test("a fold over a few symbolic records sorts them", async () => {
  const lines = String.raw`Init == box = {} /\ sum = 0
Next == \/ \E tag \in [1..3 -> 1..8], n \in 1..3 : box' = box \union {[tag |-> tag, n |-> n]} /\ UNCHANGED sum
        \/ sum' = ApaFoldSet(LAMBDA total, item : 2 * total + item.n, 0, box) /\ UNCHANGED box
Inv == sum # 7`;
  const { summary, work } = await search(modelOf("box, sum", lines));
  expect(summary).toBe("violated 3");
  expect(work).toBeLessThan(0.3);
});

test("an invariant that Init has assumed is not proved again", async () => {
  const model = modelOf(
    "f, n",
    String.raw`Inv == \A i \in 1..7 : \E k \in 1..7 : Cardinality({j \in 1..7 : f[j] = k}) = 1 /\ (k = i \/ f[k] > i)
Init == f = Gen(7) /\ DOMAIN f = 1..7 /\ (\A i \in 1..7 : f[i] \in 1..7) /\ Inv /\ n = 0
Next == n' = n + 1 /\ UNCHANGED f`,
  );
  expect(await search(model, 1)).toMatchObject({ summary: "holds" });
});

test.each([
  // Init assigns by the conjunct, and the invariant compares
  [String.raw`x = 1 \/ x = "a"`, "Inv", "E508 0"],
  // only one disjunct has it, or it has other bindings
  ["x < 2", String.raw`x \in 0..3 /\ (Inv \/ x = 3)`, "violated 0"],
  ["Below(2)", String.raw`x \in 0..3 /\ Below(3)`, "violated 0"],
  ["Below(2)", String.raw`x \in 0..3 /\ \E k \in 2..3 : Below(k)`, "violated 0"],
  // its value differs between the two evaluations
  [String.raw`x >= TLCGet("level")`, String.raw`x \in 0..3 /\ Inv`, "violated 0"],
  ["x < 2", String.raw`x \in 0..3 /\ Inv`, "violated 1"],
])("the invariant %s is still checked after %s", async (invariant, init, expected) => {
  const lines = `Below(k) == x < k\nInv == ${invariant}\nInit == ${init}\nNext == x' = IF x = 1 THEN 2 ELSE x`;
  const model = modelOf("x", lines);
  const untrusting = await withTuning({ "bounded.trustsInit": 0 }, () => search(model, 1));
  expect([(await search(model, 1)).summary, untrusting.summary]).toEqual([expected, expected]);
});

test("conjuncts that definitions share are read once", async () => {
  const layers = Array.from({ length: 40 }, (_, i) => `L${i + 2} == L${i + 1} /\\ L${i}`).join("\n");
  const lines = `L0 == x > 0\nL1 == x < 9\n${layers}\nInit == x \\in 1..3\nNext == x' = x\nInv == L41`;
  expect((await search(modelOf("x", lines), 1)).summary).toBe("holds");
});

test("a replay gives up on an Init that cannot compare its values, and has too many to enumerate", async () => {
  const lines = String.raw`Init == (x = 1 \/ x = "a") /\ y \in [1..21 -> BOOLEAN]
Next == UNCHANGED <<x, y>>
Inv == ToString(x) = "1"`;
  const { summary } = await withTuning({ "budgets.initialReplay": 0.01 }, () => search(modelOf("x, y", lines), 0));
  expect(summary).toBe("unknown");
});

// Each product has 81 million elements.
test.each([
  String.raw`Cardinality({p \in (1..9000) \X (1..9000) : p[1] = x /\ p[2] = x})`,
  String.raw`Cardinality({p \in [a : 1..9000, b : 1..9000] : p.a = x /\ p.b = x})`,
])("a product is given up at its limit: %s", async (size) => {
  const lines = `Init == x \\in 0..1\nNext == x' = ${size}\nInv == x < 5`;
  const { summary, work } = await search(modelOf("x", lines), 1);
  expect(summary).toBe("unknown");
  expect(work).toBeLessThan(0.5);
});

test("the budget of a choice doubles with each step", async () => {
  const model = modelOf(
    "s, f, n",
    String.raw`Init == s \in SUBSET (1..20) /\ f = [i \in 1..20 |-> 0] /\ n = 0
Next == \/ n < 12 /\ n' = n + 1 /\ UNCHANGED <<s, f>>
        \/ n = 12 /\ \E i, j \in 1..20 : /\ Cardinality({k \in s : k % i = j % 3}) > 1
                                          /\ f' = [f EXCEPT ![i] = j] /\ UNCHANGED <<s, n>>
Inv == f[7] # 11`,
  );
  const small = await withTuning({ "bounded.expansions.choice": 0.005 }, () => search(model, 13));
  const large = await withTuning({ "bounded.expansions.choice": 1000 }, () => search(model, 13));
  expect(small).toMatchObject({ summary: "violated 13", terms: large.terms });
});

test.each([
  String.raw`\E a \in 1..1000, b \in 0..1000 : x' = x + a + b`,
  String.raw`\E a \in 1..1000 : \E b \in 1..a : x' = x + a + b`,
  String.raw`x' > x /\ (x' = 1 \/ \E a, b \in Prices : x' = x + a + b)`,
])("a test with many combinations is not enumerated: %s", async (condition) => {
  const model = modelOf(
    "x, y",
    String.raw`Prices == 1..500
Init == x = 0 /\ y = 0
Next == x' \in Nat /\ (${condition}) /\ y' = y + 1
Inv == y <= x`,
  );
  const { signal } = new Budget().child({ workSeconds: 3 });
  expect(summaryOf(await bounded(model, { length: 2, findVacuous: false, signal }))).toBe("holds");
});

test("a test in Init may have a range that reads a variable", async () => {
  const lines = String.raw`Init == x \in 1..3 /\ (x = 1 \/ \E a \in 1..x : x = a + 1) /\ y = 0
Next == UNCHANGED <<x, y>>
Inv == x < 4`;
  expect((await search(modelOf("x, y", lines), 0)).summary).toBe("holds");
});

test.each([
  [String.raw`\E s \in Seq({1}) : Len(s) <= i /\ x' = Len(s)`, 1],
  ["x' = i", 0],
])("a search says if it restarts without budgets: %s", async (action, restarts) => {
  const lines = String.raw`Init == x = 0 /\ f = <<0, 0, 0>>
Next == \E i \in 1..3 : f' = [f EXCEPT ![i] = 1] /\ ${action}
Inv == x < 4`;
  const notes: string[] = [];
  const options = { length: 2, findVacuous: false, onNote: (text: string) => notes.push(text) };
  const answer = await withTuning(noBudgets, () => bounded(modelOf("x, f", lines), options));
  expect(summaryOf(answer)).toBe("holds");
  expect(notes.filter((text) => /restarts with all choices enumerated, because \S/.test(text))).toHaveLength(restarts);
});
