// The explanation of a lasso names the process that starves.
import { expect, test } from "vitest";
import { scripted, section } from "./explained.ts";

const lock = String.raw`---- MODULE Lock ----
VARIABLES at, lock
vars == <<at, lock>>
P == {"a", "b"}
Init == at = [p \in P |-> "idle"] /\ lock = FALSE
Ask(p) == at[p] = "idle" /\ at' = [at EXCEPT ![p] = "wait"] /\ UNCHANGED lock
Enter(p) == at[p] = "wait" /\ ~lock /\ lock' = TRUE /\ at' = [at EXCEPT ![p] = "in"]
Leave(p) == at[p] = "in" /\ lock' = FALSE /\ at' = [at EXCEPT ![p] = "idle"]
Never == FALSE /\ UNCHANGED vars
Next == \E p \in P : Ask(p) \/ Enter(p) \/ Leave(p)
Spec == Init /\ [][Next]_vars /\ WF_vars(Never) /\ \A p \in P : WF_vars(Leave(p))
Served(p) == at[p] = "wait" ~> at[p] = "in"
====`;

/** Returns a lasso in which "b" waits forever while "a" asks, enters and leaves. `property` is checked on it. */
function lasso(property: string) {
  const text = `---- MODULE M ----\nEXTENDS Lock\nI == INSTANCE Lock\nLive == ${property}\n====`;
  const files = { "Lock.tla": lock, "M.tla": text, "M.cfg": "SPECIFICATION Spec\nPROPERTY Live" };
  return scripted(files, "M.tla", 'Ask("b") Ask("a") Enter("a")', 1);
}

const waits = 'Process "b" starves: at["b"] = "wait" holds in state 2, but at["b"] = "in" never holds from then on.';
const idle = 'In the loop, "b" takes no step.';
const never = 'Process "b" starves: at["b"] = "in" never holds.';

test.each<[property: string, explanation: string[]]>([
  ["\\A p \\in P : Served(p)", [waits, idle]],
  ["\\A p \\in P : I!Served(p)", [waits, idle]],
  ['Served("a") /\\ Served("b")', [waits, idle]],
  ['\\A p \\in P : [](at[p] = "wait" => <>(at[p] = "in"))', [waits, idle]],
  ['\\A p \\in P : []<>(at[p] = "in")', [never, idle]],
  ['<>(\\A p \\in P : at[p] = "in")', [never, idle]],
  ['[]<>(at["b"] = "idle")', ['Process "b" starves: at["b"] = "idle" never holds from state 2 on.', idle]],
  [
    '<>[](at["a"] = "idle")',
    [
      'Process "a" never settles: at["a"] = "idle" is false in state 3, which the loop repeats forever.',
      'In the loop, "a" keeps taking Ask, Enter, Leave.',
    ],
  ],
  ["<>[]lock", ["lock is false in state 2, which the loop repeats forever."]],
  ['SF_vars(Enter("b"))', []], // a fairness condition has no single goal
])("the lasso that violates %s is explained", (property, lines) => {
  expect(section(lasso(property), "Failure")).toEqual(lines);
});

test.each<[property: string, explanation: string[]]>([
  ["\\A n \\in {1} : <>(y = n)", ["y = 1 never holds."]],
  ["\\A n \\in {1} : <>(f[n] = 1)", ["Process 1 starves: f[1] = 1 never holds.", "In the loop, 1 keeps taking Set."]],
])("the argument of an action is a process only if the goal is indexed by it: %s", (property, lines) => {
  const text = String.raw`---- MODULE M ----
VARIABLES x, y, f
Init == x = 0 /\ y = 0 /\ f = [n \in {0, 1} |-> 0]
Set(n) == x' = n /\ UNCHANGED <<y, f>>
Spec == Init /\ [][\E n \in {0, 1} : Set(n)]_<<x, y, f>>
Live == ${property}
====`;
  const files = { "M.tla": text, "M.cfg": "SPECIFICATION Spec\nPROPERTY Live" };
  expect(section(scripted(files, "M.tla", "Set(1)", 0), "Failure")).toEqual(lines);
});

test("the fairness conditions of the starving process come first", () => {
  const conditions = section(lasso("\\A p \\in P : Served(p)"), "Why").filter((line) => line.startsWith("WF_"));
  expect(conditions.map((line) => line.split(" ")[0])).toEqual(['WF_vars(Leave("b"))', "WF_vars(Never)"]);
});
