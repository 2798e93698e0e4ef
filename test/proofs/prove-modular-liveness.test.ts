// Temporal properties of specs with INSTANCEs are proved by the liveness-to-safety reduction. Each certificate is a
// model of its own, so the explicit search can confirm it.
import { expect, test } from "vitest";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { explore, prove } from "../commands/portfolio/alone.ts";

const moduleOf = (name: string, body: string): string => `---- MODULE ${name} ----\n${body}\n====\n`;

const modules = {
  Queue: String.raw`CONSTANT S
VARIABLES asked, served
vars == <<asked, served>>
Ask(s) == asked' = asked \cup {s} /\ served' = served
LOCAL Serve(s) == s \in asked /\ served' = served \cup {s} /\ asked' = asked
Spec == asked = {} /\ served = {} /\ [][\E s \in S : Ask(s) \/ Serve(s)]_vars /\ \A s \in S : WF_vars(Serve(s))
Live == \A s \in S : s \in asked ~> s \in served`,
  Clock: `EXTENDS Naturals
VARIABLE hour
Tick == hour' = (hour + 1) % 2
Spec == hour = 0 /\\ [][Tick]_hour /\\ WF_hour(Tick)
Stuck == <>[]~ENABLED Tick`,
};

/** Returns the verdict of `prove` without the state graph. The explicit search must confirm each certificate. */
async function check(root: string, config = ""): Promise<string> {
  const texts = Object.entries({ ...modules, Root: root }).map(([name, body]) => [`${name}.tla`, moduleOf(name, body)]);
  const files = { ...Object.fromEntries(texts), "Root.cfg": `SPECIFICATION Whole PROPERTY Goal ${config}` };
  const model = readModel({ spec: "Root.tla" }, memoryHost(files));
  const { verdict, details } = await prove(model, { workers: 1, strategies: ["ic3"] });
  if (verdict.kind !== "proved") return verdict.kind === "unknown" ? `unknown: ${verdict.detail}` : verdict.kind;
  expect(verdict.temporal).toEqual(["Goal"]);
  for (const { module, text, config } of details.liveness ?? expect.unreachable("there are certificates")) {
    const host = memoryHost({ ...files, [`${module}.tla`]: text, [`${module}.cfg`]: config });
    const explored = await explore(readModel({ spec: `${module}.tla` }, host), { workers: 1 });
    expect(explored.verdict, text).toMatchObject({ kind: "holds", complete: true });
  }
  return "proved";
}

test.each([
  ["VARIABLES asked, served\nQ == INSTANCE Queue\nWhole == Q!Spec\nGoal == Q!Live"],
  ["VARIABLES u, v\nINSTANCE Queue WITH asked <- u, served <- v\nWhole == Spec\nGoal == Live"],
  [
    "VARIABLES u, v\nLOCAL Q(T) == INSTANCE Queue WITH S <- T, asked <- u, served <- v\nWhole == Q(S)!Spec\nGoal == Q(S)!Live",
  ],
  // the monitor names each element
  ["VARIABLES asked, served\nINSTANCE Queue\nWhole == Spec\nGoal == \\E s \\in S : asked = S ~> s \\in served"],
])("a leads-to is proved behind an instance: %s", async (root) => {
  expect(await check(`CONSTANT S\n${root}`, "CONSTANT S = {a, b}")).toBe("proved");
});

/** A root module that counts 6 minutes, and maps them to the 2 hours of Clock. `instance` names that instance. */
const minutes = (fairness: string, instance: string, goal: string): string => `EXTENDS Naturals
VARIABLE minute
Step == minute' = (minute + 1) % 6
Whole == minute = 0 /\\ [][Step]_minute /\\ ${fairness}
${instance} == INSTANCE Clock WITH hour <- minute \\div 3
${goal}`;

test.each([
  // Columns: the fairness of the minutes, the name of the instance, the property, and the verdict.
  ["WF_minute(Step)", "C", "Goal == C!Spec", "proved"],
  ["WF_minute(Step)", "LOCAL C", "LOCAL Goal == C!Spec", "proved"],
  ["WF_minute(Step /\\ minute # 4)", "C", "Goal == C!Spec", "violated"],
  // ENABLED is evaluated before the substitution: the hour can always tick, also where the minute cannot make it
  ["WF_minute(Step)", "C", "Goal == ~C!Stuck", "proved"],
  ["WF_minute(Step)", "C", "Goal == C!Stuck", "violated"],
])("under a refinement mapping with %s and %s, %s is %s", async (fairness, instance, goal, expected) => {
  expect(await check(minutes(fairness, instance, goal))).toBe(expected);
});

test.each([
  ["<>(x # 0)", "proved"],
  ["<>(x = 2)", "violated"],
])("with Guess in Next, %s is %s", async (goal, expected) => {
  const root = `EXTENDS Apalache
VARIABLE x
Next == x' = Guess({1, 2})
Whole == x = 0 /\\ [][Next]_x /\\ WF_x(x = 0 /\\ Next)
Goal == ${goal}`;
  expect(await check(root)).toBe(expected);
});

test("a model value may have a name that a monitor would use", async () => {
  const root = "CONSTANT S\nVARIABLES asked, served\nINSTANCE Queue\nWhole == Spec\nGoal == Live";
  expect(await check(root, "CONSTANTS Since = Since mark = mark S = {Since, mark}")).toBe("proved");
});
