// Explanations name the innermost action of each step, with its arguments.
import { expect, test } from "vitest";
import { nameSteps } from "../../../src/analysis/explain/index.ts";
import { explore } from "../../../src/commands/api/explore.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { actionText, type Trace } from "../../../src/core/trace/index.ts";
import { abandonAfter } from "../../../src/runtime/index.ts";
import { scripted } from "./explained.ts";

const base = String.raw`---- MODULE Base ----
EXTENDS Naturals
VARIABLES net, term, votes
Send(m) == net' = net \cup {m}
Ask(i, j) == i # j /\ Send(<<i, j>>) /\ UNCHANGED <<term, votes>>
Ping(i) == Send(<<i, i>>) /\ UNCHANGED <<term, votes>>
Raise(n) == term' = term + n /\ UNCHANGED <<net, votes>>
LOCAL Grant(i) == votes' = votes \cup {i} /\ UNCHANGED <<net, term>>
Receive(i) == IF term = 0 THEN Grant(i) ELSE Raise(i)
====`;

/** Returns the files of a module M that instantiates Base as B, and has these definitions. */
function files(definitions: string, config = ""): Readonly<Record<string, string>> {
  const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES net, term, votes, n
B == INSTANCE Base
Init == net = {} /\ term = 0 /\ votes = {} /\ n = 0
${definitions}
====`;
  return { "Base.tla": base, "M.tla": text, "M.cfg": `INIT Init\nNEXT Next\n${config}` };
}

const labels = ({ states }: Trace): string =>
  states.flatMap(({ action }) => (action === null ? [] : actionText(action))).join(" ");

/** A Next whose steps are all labelled `Any(i)`, which hides the actions inside. */
const wrapper = String.raw`Any(i) == \/ (\E j \in 1..2 : B!Ask(i, j)) /\ UNCHANGED n
          \/ B!Ping(i) /\ UNCHANGED n
Next == \E i \in 1..2 : Any(i)`;

// `script` gives the steps by their original labels, and `names` are the labels that they should get.
test.each<[name: string, definitions: string, script: string, names: string, config?: string]>([
  ["an action behind a wrapper is named, but not its helper", wrapper, "Any(2) Any(1)", "Ask(2, 1) Ask(1, 2)"],
  [
    "a step keeps its own action and argument, although others allow it too",
    String.raw`Idle(i) == term' = 0 * i /\ UNCHANGED <<net, votes>>  Stay == term' = 0 /\ UNCHANGED <<net, votes, n>>
Next == Stay \/ \E i \in 1..2 : Idle(i) /\ n' = n`,
    "Next(2)",
    "Idle(2)",
  ],
  [
    "a wrapper that counts the steps is looked through",
    String.raw`MCPing(i) == n < 2 /\ B!Ping(i) /\ n' = n + 1  Next == MCPing(1)`,
    "MCPing",
    "Ping(1)",
  ],
  [
    "the branch of an IF, and a LOCAL action",
    String.raw`Next == (B!Receive(2) /\ UNCHANGED n) \/ (n = 0 /\ n' = 1 /\ term' = 1 /\ UNCHANGED <<net, votes>>)`,
    "Next",
    "Grant(2)",
  ],
  [
    "the arm of a CASE",
    String.raw`Next == n' = n + 1 /\ CASE n = 0 -> B!Raise(5) [] OTHER -> B!Ping(n)`,
    "Next Next",
    "Raise(5) Ping(1)",
  ],
  [
    "a tuple pattern and a LET",
    String.raw`Next == UNCHANGED n /\ \E <<i, j>> \in {<<3, 4>>} : LET k == i + j IN B!Ask(i, k)`,
    "Next",
    "Ask(3, 7)",
  ],
  [
    "an action that is passed as an argument",
    String.raw`Counted(A) == A /\ n' = n + 1  Next == Counted(B!Ping(7))`,
    "Counted",
    "Ping(7)",
  ],
  [
    "an override",
    String.raw`Step == FALSE /\ UNCHANGED <<net, term, votes>>  Other == term = 0 /\ B!Raise(4)  Next == Step /\ n' = 1`,
    "Next",
    "Raise(4)",
    "CONSTANT Step <- Other",
  ],
  [
    "two instances keep their prefixes",
    String.raw`C == INSTANCE Base WITH net <- votes, votes <- net  Next == (B!Ping(1) \/ C!Ping(1)) /\ n' = n`,
    "Next",
    "B!Ping(1)",
  ],
  [
    "an action on one component names the step if the others are UNCHANGED",
    String.raw`Tick == n' = n + 1  Next == (Tick /\ UNCHANGED <<net, term, votes>>) \/ (FALSE /\ B!Ping(1) /\ n' = n)`,
    "Next",
    "Tick",
  ],
  [
    "a helper that makes only some of the changes does not name the step",
    String.raw`Tick == n' = n + 1  Go == Tick /\ term' = 1 /\ UNCHANGED <<net, votes>>  Next == Go`,
    "Go",
    "Go",
  ],
  [
    "a definition that only says UNCHANGED does not name the step",
    String.raw`Rest == UNCHANGED <<net, term, votes>>  Go == n' = 1 /\ Rest  Next == Go`,
    "Go",
    "Go",
  ],
  [
    "a conjunction of two actions keeps the outer name",
    String.raw`Also == term' = term /\ votes' = votes /\ net' = {<<1, 1>>}  Next == B!Ping(1) /\ Also /\ n' = n`,
    "Next",
    "Next",
  ],
])("%s", (_, definitions, script, names, config) => {
  const { problem, trace } = scripted(files(definitions, config), "M.tla", script);
  expect(labels(nameSteps(problem, trace))).toBe(names);
});

test.each(["Nat", "1..1000000000"])("a choice from %s is found among the step's values", (set) => {
  const next = (range: string): string => String.raw`Next == UNCHANGED n /\ \E k \in ${range} : B!Raise(k)`;
  const { trace } = scripted(files(next("{900000000}")), "M.tla", "Next");
  const { problem } = scripted(files(next(set)), "M.tla", "");
  expect(labels(nameSteps(problem, trace))).toBe("Raise(900000000)");
});

test("the text shows the inner action, and the JSON adds it to the released label", async () => {
  const { model } = scripted(files(`${wrapper}\nQuiet == net = {}`, "INVARIANT Quiet"), "M.tla", "");
  const answer = await explore(model, { workers: 1 });
  expect(toText(answer, { color: false, width: 100 })).toContain("State 2: <Ask(1, 2)>  Base.tla:5");
  expect(toText(answer, { color: false, width: 100, full: true })).toContain("State 2: <Any(1) line");
  expect(toJson(answer)).toMatchObject({
    trace: { states: [{}, { "#meta": { action: "Any(1)" } }] },
    innerActions: [{ state: 1, action: "Ask(1, 2)", place: "Base.tla:5:14" }],
  });
});

test("all steps of a long trace are named, without compiling for each", () => {
  const { problem, trace } = scripted(files(wrapper), "M.tla", "Any(2) Any(2)");
  const long = { ...trace, states: [...trace.states, ...Array(20_000).fill(trace.states[2])] };
  // The budget of 0.2 seconds of counted work is too small to compile an expression for each step.
  const result = abandonAfter(0.2, () => nameSteps(problem, long));
  expect(new Set(result?.states.map(({ action }) => action?.name))).toEqual(new Set([undefined, "Ask"]));
});
