// Temporal properties that a finite behaviour violates. The counter `events` grows, so these specs have no lassos but
// those that stutter.
import { expect, test } from "vitest";
import { counterexampleTest } from "../../../src/analysis/mutation/killing-traces.ts";
import { exitCodeOf, headline } from "../../../src/commands/answer/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { check, explore } from "../../../src/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const r = String.raw;

const orders = r`VARIABLES paid, events
vars == <<paid, events>>
Init == paid = FALSE /\ events = 0
Set(value) == paid' = value /\ events' = events + 1
Pay == Set(TRUE)
Timeout == Set(FALSE)
Refund == paid' = FALSE /\ events' = events + 2
Next == Pay \/ Timeout \/ (events > 100 /\ Refund)
Few == events < 4
StaysPaid == [](paid => []paid)`;

const modelWith = (spec: string, config = "") =>
  modelOfLines([orders, `Spec == ${spec}`], `SPECIFICATION Spec PROPERTY StaysPaid ${config}`);
const fairly = (fairness: string): string => r`Init /\ [][Next]_vars /\ ${fairness}`;
const options = { engines: ["bounded"], length: 4, workers: 1, findVacuous: false } as const;

test.each([
  r`Init /\ [][Next]_vars`,
  fairly("WF_vars(Next)"),
  fairly(r`SF_vars(Pay) /\ WF_paid(Timeout)`),
  fairly(r`\A value \in BOOLEAN : WF_vars(Set(value))`),
  fairly(r`WF_vars(events < 9 /\ Pay)`),
  fairly("LET Fair(A) == WF_vars(A) IN Fair(Next)"),
  r`LET Step == \E value \in BOOLEAN : Set(value) IN Init /\ [][Step]_vars /\ WF_vars(Step)`,
])("two steps are a counterexample under %s", async (spec) => {
  const answer = await check(modelWith(spec), { ...options, findVacuous: true });
  expect(headline(answer.verdict)).toBe("Property StaysPaid is violated after 2 steps, whatever follows.");
  expect([exitCodeOf(answer), answer.details.fair, answer.details.fairnessTrial]).toEqual([13, undefined, undefined]);
});

test("the spec may be that of an INSTANCE", async () => {
  const files = {
    "Orders.tla": `---- MODULE Orders ----\nEXTENDS Integers\n${orders}\nSpec == ${fairly("WF_vars(Pay)")}\n====`,
  };
  const lines = [
    "VARIABLES a, b",
    "O == INSTANCE Orders WITH paid <- a, events <- b",
    "Spec == O!Spec",
    "P == O!StaysPaid",
  ];
  const { verdict } = await check(modelOfLines(lines, "SPECIFICATION Spec PROPERTY P", files), options);
  expect(headline(verdict)).toBe("Property P is violated after 2 steps, whatever follows.");
});

test.each([
  ["an action under a guard", fairly("WF_vars(Refund)")],
  ["a fairness condition of another form", fairly("[]<><<Next>>_vars")],
])("with %s, they are a warning", async (_, spec) => {
  const { verdict, warnings } = await check(modelWith(spec), options);
  expect(verdict.kind).toBe("holds");
  expect(warnings.filter(({ code }) => code === "W617")).toMatchObject([
    { message: expect.stringMatching(/these 2 steps violates StaysPaid.*State 3.*events = 2/s) },
  ]);
});

test("a lasso with a bad prefix gets no advice about fairness", async () => {
  const { verdict, details } = await explore(modelWith(r`Init /\ [][Next]_vars`, "CONSTRAINT Few"), { workers: 1 });
  expect([verdict.kind, details.fair, details.fairnessTrial]).toEqual(["violated", undefined, undefined]);
});

test("a bad prefix kills only a mutant that is machine closed", async () => {
  const { verdict } = await check(modelWith(fairly("WF_vars(Pay)")), options);
  const kills = (fairness: string): boolean =>
    counterexampleTest(pose(modelWith(fairly(fairness))).problem ?? expect.unreachable())(verdict);
  expect([kills("WF_vars(Timeout)"), kills("WF_vars(Refund)")]).toEqual([true, false]);
});

test.each([
  "WF_vars(Next) => StaysPaid",
  r`LET Fair == \A v \in BOOLEAN : SF_vars(Set(v)) IN Fair /\ WF_vars(Pay) => (WF_paid(Next) => StaysPaid)`,
])("with the fairness of subactions as a premise, they are a counterexample: %s", async (property) => {
  const answer = await check(modelOfLines([orders, `P == ${property}`], "INIT Init NEXT Next PROPERTY P"), options);
  expect(headline(answer.verdict)).toBe("Property P is violated after 2 steps, whatever follows.");
  expect(counterexampleTest(answer.problem ?? expect.unreachable())(answer.verdict)).toBe(true);
});

test.each([
  [r`WF_vars(Next) => (WF_vars(Refund) => StaysPaid)`, 1],
  ["WF_vars(Next) => [](events >= 0)", 0],
  [r`WF_vars(Next) /\ [](events < 0) => StaysPaid`, 0],
])("with another premise, a bad prefix of the conclusion is at most a warning: %s", async (property, count) => {
  const lines = [orders, `P == ${property}`];
  const { verdict, warnings } = await check(modelOfLines(lines, "INIT Init NEXT Next PROPERTY P"), options);
  expect(verdict.kind).toBe("holds");
  const shown = warnings.filter(({ code }) => code === "W617").map(({ message }) => message.split("\n")[0]);
  const text = "every continuation of these 2 steps violates the conclusion of P, but no fair one was found";
  expect(shown).toEqual(Array(count).fill(text));
});

test.each([
  [r`~paid /\ Pay`, "[](A \\/ ~paid)"],
  [r`paid => events < 0 /\ Timeout`, "[](A)"],
  [r`~(paid \/ Refund) \/ ~paid`, "[](A)"],
  [r`IF paid THEN FALSE ELSE Next \/ TRUE`, "[](A)"],
  [r`paid <=> (~paid /\ Refund)`, "[](A)"],
  [r`LET Unpaid(B) == ~paid /\ B IN Unpaid(Pay)`, "[](paid => A)"],
  [r`~paid /\ Pay`, r`[](paid => IF A THEN <>paid ELSE events = 0)`],
  [r`TRUE \/ Pay`, r`[](paid => ~[](A))`],
])("the last state of a prefix may decide the action %s in %s", async (action, formula) => {
  const lines = [orders, `Spec == ${fairly("WF_vars(Next)")}`, `Of(A) == ${formula}`, `P == Of(${action})`];
  const { verdict } = await check(modelOfLines(lines, "SPECIFICATION Spec PROPERTY P"), options);
  expect(headline(verdict)).toBe("Property P is violated after 1 step, whatever follows.");
});
