// NOTE(watch): the compiled search tests premises and disputed values, and the warnings are those of a second search.
import { expect, onTestFinished, test, vi } from "vitest";
import type { Checked } from "../../../../src/commands/answer/index.ts";
import { check, explore } from "../../../../src/commands/api/index.ts";
import { BreadthFirstSearch } from "../../../../src/engines/bfs/breadth-first-search.ts";
import { withTuning } from "../../../override-tuning.ts";
import { modelOfLines } from "../../../soundness/model-of-lines.ts";

const r = String.raw;

const inner = r`---- MODULE Inner ----
EXTENDS Integers
CONSTANT Top
VARIABLE v
Slot(n) == (n - 1) % 3
Full == v = Top => Slot(1) = 0
====`;

/** Two counters of up to 12. `Slot(n)` is disputed for n = 0, and the call with a literal makes it a candidate. */
const counters = (definitions: string, config: string) =>
  modelOfLines(
    [
      "CONSTANT P",
      "VARIABLES c, x",
      "I(n) == INSTANCE Inner WITH v <- x, Top <- n",
      "Slot(n) == (n - 1) % 3",
      r`Start == c = [p \in P |-> 0] /\ x = 0`,
      r`Up == \E p \in P : c[p] < 12 /\ c' = [c EXCEPT ![p] = @ + 1] /\ x' = x + 1`,
      "Swaps == Permutations(P)  Few == x < 20  Shown == c  One == Slot(1) <= x",
      definitions,
    ],
    `CONSTANT P = {a, b} CHECK_DEADLOCK FALSE ${config}`,
    { "Inner.tla": inner },
  );

const visible = ({ verdict, warnings, details: { search } }: Checked) => ({
  verdict: verdict.kind,
  counts: [search?.generated, search?.distinct],
  warnings: warnings.map(({ code, message, span }) => [code, message, span.start]),
});

// neither the sample nor the short search of the stage gets far
const shallow = { "compiled.walks.maxSteps": 1, "compiled.watch.previewed": 1, "goals.levels.max": 0.005 };
const plain = "INIT Start NEXT Up INVARIANT Inv";
const own = "INIT Init NEXT Next INVARIANT One";

// Columns: the definitions, the configuration, the warnings, and the premises and disputes that the search leaves unseen.
test.each<[string, string, readonly string[], readonly [number, number] | undefined]>([
  ["Inv == x > 24 => x = 0", plain, ["W612"], [1, 0]],
  ["Inv == x = 24 => x > 0", plain, [], undefined],
  ["Inv == x = 0 => x < 1", plain, [], undefined],
  [r`Inv == (x = 24 => x > 0) /\ (x = 25 => x > 0)`, plain, ["W612"], [1, 0]],
  ["Inv == LET Over(n) == x > n IN Over(24) => x = 0", plain, ["W612"], [1, 0]],
  [r`Inv == I(24)!Full /\ I(25)!Full`, plain, ["W612"], [1, 1]],
  ["Inv == x = 20 => x > 0", `${plain} CONSTRAINT Few`, [], undefined],
  ["Inv == x = 21 => x > 0", `${plain} CONSTRAINT Few`, ["W612"], [1, 0]],
  [r`Inv == \A p \in P : c[p] > 12 => x = 0`, `${plain} SYMMETRY Swaps`, ["W612"], [1, 0]],
  ["Inv == x > 24 => x = 0", `${plain} VIEW Shown`, ["N301", "W612"], undefined],
  ["Inv == Slot(x + 1) < 3 /\\ One", plain, [], [0, 1]],
  ["Inv == Slot(24 - x) < 3 /\\ One", plain, ["W366"], undefined],
  ["Inv == Slot(x) < 3 /\\ One", plain, ["W366"], undefined],
  [r`Init == Start  Next == Up /\ Slot(24 - x) < 3`, own, [], [0, 1]],
  [r`Init == Start  Next == Up /\ Slot(23 - x) < 3`, own, ["W366"], undefined],
  [r`Init == Start /\ Slot(x) < 3  Next == Up`, own, ["W366"], undefined],
  [r`Init == Start  Next == Up  Turns == [][Slot(23 - x) < 3]_x`, `${own} PROPERTY Turns`, ["W366"], undefined],
  [r`Init == Start  Next == Up  Cut == Slot(24 - x) < 3`, `${own} CONSTRAINT Cut`, ["W366"], undefined],
  [r`Init == Start  Next == Up  ASSUME Slot(0) < 3`, own, ["W366"], undefined],
])("%s, with %s", async (definitions, config, codes, unseen) => {
  const run = (compile: "always" | "never") =>
    withTuning(shallow, () => explore(counters(definitions, config), { compile, workers: 1, trustView: true }));
  const [compiled, interpreted] = [await run("always"), await run("never")];
  expect(visible(compiled)).toEqual(visible(interpreted));
  expect(compiled.warnings.map(({ code }) => code)).toEqual(codes);
  const { unseenPremises = [], unseenDisputes = [] } = compiled.details.search?.sightings ?? {};
  expect([unseenPremises.length, unseenDisputes.length]).toEqual(unseen ?? [0, 0]);
});

test("one search answers for a premise and a disputed value", async () => {
  const searches = vi.spyOn(BreadthFirstSearch.prototype, "runUntil");
  onTestFinished(() => searches.mockRestore());
  const model = counters(r`Inv == One /\ (x > 24 => x = 0)`, plain);
  const { warnings } = await withTuning(shallow, () => explore(model, { compile: "always", workers: 1 }));
  expect([warnings.map(({ code }) => code), new Set(searches.mock.contexts).size]).toEqual([["W612"], 1]);
});

test("a premise that only the last state satisfies needs no second search, unless its depth is listed", async () => {
  const searches = vi.spyOn(BreadthFirstSearch.prototype, "runUntil");
  onTestFinished(() => searches.mockRestore());
  const [model, options] = [counters("Inv == x = 24 => x > 0", plain), { compile: "always", workers: 1 } as const];
  const premiseOf = ({ details }: Checked) => details.goals?.find(({ kind }) => kind === "premise");
  const brief = await withTuning(shallow, () => explore(model, options));
  expect([premiseOf(brief), new Set(searches.mock.contexts).size]).toMatchObject([
    { status: "reached", depth: null },
    1,
  ]);
  const listed = await withTuning(shallow, () => check(model, { ...options, engines: ["explore"], coverage: true }));
  expect(premiseOf(listed)).toMatchObject({ status: "reached", depth: 24 });
});

test("a premise that is true only in the sample of another run is still never true", async () => {
  const within = (constraint: string) =>
    counters(`Inv == x > 2 => x > 0  Cut == ${constraint}`, `${plain} CONSTRAINT Cut`);
  const always = { compile: "always", workers: 1, engines: ["explore"] } as const;
  const wide = await check(within(r`x < 2 \/ x >= 2`), { ...always, keepsSample: true });
  const { warnings, details } = await check(within("x < 2"), {
    ...always,
    circuitSample: wide.details.search?.sample,
  });
  // the sample has made the search drop the premise
  expect([warnings.map(({ code }) => code), details.search?.sightings]).toEqual([["W612"], undefined]);
});

test("a search to a bound leaves nothing unseen", async () => {
  const { details } = await explore(counters("Inv == x = 24 => x > 0", plain), { compile: "always", depth: 5 });
  expect([details.search?.compiled?.circuits, details.search?.sightings]).toEqual([expect.any(Number), undefined]);
});
