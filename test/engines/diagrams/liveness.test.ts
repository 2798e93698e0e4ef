import { afterEach, expect, test, vi } from "vitest";
import { type Checked, headline } from "../../../src/commands/answer/index.ts";
import { check } from "../../../src/commands/api/check.ts";
import { Circuit } from "../../../src/engines/diagrams/circuit.ts";
import { SlotChanges } from "../../../src/engines/diagrams/liveness/prune-edges.ts";
import { Saturation } from "../../../src/engines/diagrams/saturation.ts";
import { StateSets } from "../../../src/engines/diagrams/state-sets.ts";
import { diagrams, explore, prove } from "../../commands/portfolio/alone.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { FALSE } from "../../../src/solver/term/term-table.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

afterEach(() => void vi.restoreAllMocks());

function outcomeOf({ verdict, warnings }: Checked) {
  if (verdict.kind === "holds") return warnings.some(({ code }) => code === "W606") ? "vacuous" : "holds";
  if (verdict.kind === "violated") return `${verdict.trace.states.length} states, back to ${verdict.trace.loop}`;
  return verdict.kind === "evaluation-error"
    ? `error in ${verdict.property} after ${verdict.trace.states.length - 1}`
    : verdict.kind;
}

const statuses = ({ obligations = [] }: Checked) =>
  Object.fromEntries(obligations.map(({ name, result }) => [name, result.status]));

const goal = `---- MODULE Goal ----
VARIABLE flag
LOCAL Raise == ~flag /\\ flag' = TRUE
Spec == flag = FALSE /\\ [][Raise]_flag /\\ WF_flag(Raise)
====`;

/** x turns in a ring, and the behaviour may leave it when x is 1. */
const ring = (fairness: string, property: string, config = "") =>
  modelOfLines(
    [
      "VARIABLES x, done",
      "vars == <<x, done>>",
      "Turn == ~done /\\ x' = (x + 1) % 3 /\\ done' = done",
      "Leave == x = 1 /\\ ~done /\\ done' = TRUE /\\ x' = x",
      "Next == Turn \\/ Leave",
      `Spec == x = 0 /\\ done = FALSE /\\ [][Next]_vars /\\ ${fairness}`,
      "G == INSTANCE Goal WITH flag <- done",
      "Low == x < 2 Rising == x' >= x Blind == done Inv == x < 3 Always == TRUE Gone == <>done",
      `P == ${property}`,
    ],
    `SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE ${config}`,
    { "Goal.tla": goal },
  );

const weak = "WF_vars(Turn) /\\ WF_vars(Leave)";
const strong = "WF_vars(Turn) /\\ SF_vars(Leave)";

// Columns: the case, fairness, the property, more configuration, and the outcome of both searches.
test.each([
  ["no fairness", "TRUE", "<>done", "", "1 states, back to 0"],
  ["weak fairness", weak, "<>done", "", "3 states, back to 0"],
  ["strong fairness", strong, "<>done", "", "holds"],
  ["fairness of Next", "WF_vars(Next)", "[]<>(x = 1)", "", "holds"],
  ["stuttering at the end", strong, "[]<>(x = 0)", "", "3 states, back to 2"],
  ["strong fairness of a step on the cycle", "SF_vars(Turn)", "<>done", "", "3 states, back to 0"],
  ["leads-to", strong, "x = 2 ~> done", "", "holds"],
  ["a nested formula", weak, "[](x = 2 => <>(x = 0 /\\ <>done))", "", "3 states, back to 0"],
  ["an action atom", weak, "[]<><<x' < x>>_x \\/ <><<Leave>>_vars", "", "holds"],
  ["a persistent action", weak, "<>[][x' > x]_x", "", "3 states, back to 0"],
  ["refinement with fairness", strong, "G!Spec", "", "holds"],
  ["refinement without enough fairness", weak, "G!Spec", "", "3 states, back to 0"],
  ["a cycle outside a constraint", weak, "<>done", "CONSTRAINT Low", "holds"],
  ["a cycle outside an action constraint", weak, "<>done", "ACTION_CONSTRAINT Rising", "holds"],
  ["a constraint that leaves nothing fair", "[]<>(x = 2)", "<>done", "CONSTRAINT Low", "vacuous"],
  ["unsatisfiable fairness", `${strong} /\\ []<>(x = 0)`, "<>(x = 7)", "", "vacuous"],
  ["an overridden constraint", weak, "<>done", "CONSTRAINT Low CONSTANT Low <- Always", "3 states, back to 0"],
  ["a VIEW", weak, "<>done", "VIEW Blind", "3 states, back to 0"],
  ["an error in a state", strong, "<>[](done \\/ 1 \\div (2 - x) = 7)", "", "error in P after 2"],
  ["an error on a step of no cycle", strong, "<>[][done' => 1 \\div (x - 1) = 7]_done", "", "error in P after 2"],
  ["an error in the tableau", strong, "(1 \\div (2 - x) = 1) ~> done", "", "error in P after 2"],
  ["an error that a guard avoids", strong, "[](done => [](1 \\div x = 1))", "", "holds"],
  ["an error in the fairness of a tautology", "[]<>(1 \\div (2 - x) = 1)", "<>done \\/ TRUE", "", "error in P after 2"],
  ["a formula that hides a variable", strong, "\\EE y : <>(y = x)", "", "unknown"],
])("liveness with %s", async (_, fairness, property, config, expected) => {
  const model = ring(fairness, property, config);
  expect(outcomeOf(await diagrams(model, {}))).toBe(expected);
  expect(outcomeOf(await explore(model, { workers: 1 }))).toBe(expected);
});

/** `s' = 1` has no value on a step that makes s a string. `Put` is not enabled there, since k is not 0. */
const mixed = (next: string, fairness: string, property: string) =>
  modelOfLines(
    [
      "VARIABLES s, k",
      "Put == s' = 1 /\\ k = 0 /\\ k' = 1",
      "Same == s' = 1 /\\ k = 0 /\\ k' = 1",
      "Spoil == k = 1 /\\ s' = \"a\" /\\ k' = 2",
      "Skip == k = 0 /\\ s' = \"a\" /\\ k' = 2",
      "Back == k = 2 /\\ s' = 0 /\\ k' = 0",
      "Quit == s' = 3 /\\ k = 0 /\\ k' = 3",
      "Leave == s' = 3 /\\ k = 0 /\\ k' = 3",
      `Next == ${next}`,
      `Spec == s = 0 /\\ k = 0 /\\ [][Next]_<<s, k>> /\\ WF_<<s, k>>(Next) /\\ ${fairness}`,
      `P == ${property}`,
    ],
    "SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE",
  );

test.each([
  ["a part of Next, on a step of no cycle", "Put \\/ Skip", "WF_k(Put)"],
  [
    "a part of Next, on a step to a state that was searched",
    "Skip \\/ (k = 0 /\\ k' = 1 /\\ s' = 1) \\/ Spoil \\/ Put",
    "SF_k(Put)",
  ],
  ["an action that is not enabled", "Put \\/ Spoil", "SF_k(Same)"],
])("a property about the fairness of %s has an error", async (_, next, property) => {
  const model = mixed(next, "TRUE", property);
  expect(outcomeOf(await diagrams(model, {}))).toContain("error in P");
  expect(outcomeOf(await explore(model, { workers: 1 }))).toContain("error in P");
});

test("strong fairness that has an error on a cycle, where it is not enabled, gives no success", async () => {
  const model = mixed("Put \\/ Spoil \\/ Back \\/ Quit", "SF_k(Leave)", "<>(k = 3)");
  expect(outcomeOf(await diagrams(model, {}))).toBe("unknown");
  expect(outcomeOf(await explore(model, { workers: 1 }))).toContain("error in P");
});

test("a tautology gets a warning", async () => {
  const { warnings } = await diagrams(ring(strong, "done ~> TRUE"), {});
  expect(warnings.map(({ code }) => code)).toContain("W605");
});

test("a tableau with too many cases leaves its property open", async () => {
  const answer = await withTuning({ "diagrams.liveness.maxCases": 2 }, () =>
    diagrams(ring(strong, "[](x = 2 => <>(x = 0 /\\ <>done))", "INVARIANT Inv"), {}),
  );
  expect(statuses(answer)).toEqual({ Inv: "proved", P: "unchecked" });
  expect(text(answer)).toContain("its tableau is too large");
});

test("the invariants and other properties count if a temporal property stays open", async () => {
  const drafts: Checked[] = [];
  const model = ring(strong, "\\EE y : <>(y = x)", "INVARIANT Inv PROPERTY Gone");
  const answer = await diagrams(model, { onDraft: (draft) => void drafts.push(draft) });
  expect(drafts.map(statuses)).toEqual([{ Inv: "proved", Gone: "unchecked", P: "unchecked" }]);
  expect(statuses(answer)).toEqual({ Inv: "proved", Gone: "proved", P: "unchecked" });
});

test("a property that reads the level stays open", async () => {
  const answer = await diagrams(ring(strong, '<>(x + TLCGet("level") > 0)', "INVARIANT Inv"), {});
  expect(statuses(answer)).toEqual({ Inv: "proved", P: "unchecked" });
});

/** Each dial turns by itself, so there are 10^count states, all on cycles. */
const dials = (count: number, property: string, view?: string) =>
  modelOfLines(
    [
      "VARIABLE d",
      "Turn(i) == d' = [d EXCEPT ![i] = (@ + 1) % 10]",
      `Spec == d = [i \\in 1..${count} |-> 0] /\\ [][\\E i \\in 1..${count} : Turn(i)]_d /\\ WF_d(Turn(1)) /\\ WF_d(Turn(2))`,
      `Inv == \\A i \\in 1..${count} : d[i] \\in 0..9`,
      `P == ${property}`,
      `V == ${view ?? "d"}`,
    ],
    `SPECIFICATION Spec INVARIANT Inv PROPERTY P ${view === undefined ? "" : "VIEW V"}`,
  );

const text = (answer: Checked) => toText(answer, { color: false, width: 120, verbose: true });

test("plain check decides liveness on a model that cannot be enumerated", async () => {
  const answer = await check(dials(12, "d[1] = 3 ~> d[2] = 7"), { workers: 2 });
  expect(text(answer)).toContain("P holds for every fair behaviour, checked on a decision diagram.");
});

test.each([
  ["1 \\div 0", "evaluation-error"],
  ["{i \\in Nat : i > d[1]}", "unknown"],
  ["<<[i \\in Nat |-> d[1]]>>", "unknown"],
  ["CHOOSE i : i = d[1]", "unknown"],
  ["SUBSET {d[1]}", "holds"],
])("a VIEW that is %s in one state of a million", async (value, expected) => {
  const model = dials(6, "d[1] = 3 ~> d[2] = 7", `<<d, IF \\A j \\in 1..6 : d[j] = j THEN ${value} ELSE 0>>`);
  expect((await diagrams(model, { minimize: "none" })).verdict.kind).toBe(expected);
});

test("a lasso among a trillion states is short, and explained", async () => {
  const answer = await diagrams(dials(12, "d[1] = 3 ~> d[3] = 7"), {});
  expect(outcomeOf(answer)).toBe("20 states, back to 0");
  expect(answer.details.fair).toBeDefined();
});

test("prove falls back on a diagram if the state graph is too large", async () => {
  const tuning = { "prove.stateGraph.seconds": 0.01, "prove.afterStateGraph": 1 };
  const answer = await withTuning(tuning, () =>
    prove(dials(8, "[](d[1] = 3 => <>(d[2] = 7 /\\ <>(d[1] = 0)))"), { workers: 1 }),
  );
  expect(answer.verdict).toMatchObject({ kind: "proved", byStateGraph: ["P"], byDiagram: ["P"] });
  expect(headline(answer.verdict)).toContain("checked on a decision diagram");
});

test("the fixpoints free dead nodes", async () => {
  const copies = async (minGarbage: number) => {
    const copy = vi.spyOn(StateSets.prototype, "copy").mockClear();
    const answer = await withTuning({ "diagrams.liveness.minGarbage": minGarbage }, () =>
      diagrams(dials(6, "d[1] = 3 ~> d[2] = 7"), {}),
    );
    expect(outcomeOf(answer)).toBe("holds");
    return copy.mock.calls.length;
  };
  expect(await copies(1)).toBeGreaterThan(await copies(2 ** 26));
});

test("an interruption during the fixpoints keeps the proof of safety", async () => {
  const controller = new AbortController();
  const answer = await diagrams(dials(12, "d[1] = 3 ~> d[2] = 7"), {
    signal: controller.signal,
    onProgress: ({ phase }) => void (phase === "checking P" && controller.abort()),
  });
  expect(answer.verdict).toMatchObject({ kind: "unknown", reason: "interrupted" });
  expect(statuses(answer)).toMatchObject({ Inv: "proved", P: "unchecked" });
});

test("fixpoints that exceed the memory budget keep the proof of safety", async () => {
  const onDraft = () => void vi.spyOn(StateSets.prototype, "bytes", "get").mockReturnValue(2 ** 40);
  const answer = await diagrams(dials(12, "d[1] = 3 ~> d[2] = 7"), { onDraft });
  expect(answer.verdict).toMatchObject({ kind: "unknown", reason: "memory" });
  expect(statuses(answer)).toMatchObject({ Inv: "proved", P: "unchecked" });
});

const { run } = Saturation.prototype;
const { predicate } = Circuit.prototype;

test.each([
  [
    "wrong ranks",
    () =>
      vi.spyOn(SlotChanges.prototype, "ranks").mockReturnValue([
        [0, 1, 2],
        [0, 1, 2],
      ]),
    "lowers a rank",
  ],
  ["lost steps", () => vi.spyOn(SlotChanges.prototype, "add").mockReturnValue(false), "raises no rank is kept"],
  [
    "an unfinished closure",
    () =>
      vi.spyOn(Saturation.prototype, "run").mockImplementation(function (this: Saturation, root, within) {
        return within === undefined ? run.call(this, root) : root;
      }),
    "keeps every fair cycle",
  ],
  [
    "a wrong atom",
    () =>
      vi.spyOn(Circuit.prototype, "predicate").mockImplementation(function (this: Circuit, expr, next) {
        return { ...predicate.call(this, expr, next), ...(next === null ? {} : { holds: FALSE }) };
      }),
    "wrong value for a part of a temporal formula",
  ],
])("a search with %s is no success", async (_, plant, message) => {
  plant();
  await expect(diagrams(ring(weak, "<>done"), { crossCheck: false })).rejects.toThrow(message);
});
