// Actions and checks for the fuzzer of the compiled search, and a model that combines them. Its variables are a function
// `f`, a function of records `r`, a set `s`, a sequence `q` and a number `n`.
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";

/** Leaves all variables but these unchanged. */
const others = (...names: string[]): string =>
  `UNCHANGED <<${["f", "r", "s", "q", "n"].filter((name) => !names.includes(name)).join(", ")}>>`;
/** Completes an action that assigns only this variable. */
const only = (name: string, action: string): string => `${action} /\\ ${others(name)}`;

/** Actions of a process `p` that read and write the state in many ways. */
export const actions: Readonly<Record<string, string>> = {
  "an element": only("f", "f' = [f EXCEPT ![p] = (@ + 1) % 3]"),
  "an overwritten element": only("f", "f' = [f EXCEPT ![p] = 0]"),
  "an element that the state selects": only("f", "f' = [f EXCEPT ![(n % 2) + 1] = f[p]]"),
  "a nested element": only("r", "r' = [r EXCEPT ![p].a = 1 - @, ![3 - p].b = r[p].a]"),
  "a replaced record": only("r", "r' = [r EXCEPT ![p] = [a |-> 0, b |-> n % 2], ![p].a = @ + (f[p] % 2)]"),
  "a whole function": only("f", "f' = [k \\in P |-> 0]"),
  "a constant that equals the old value": only("n", "(n' = n \\/ n' = 0)"),
  "another variable's value": only("f", "f' = [<<r[1].a, r[2].b>> EXCEPT ![p] = 2]"),
  "a conditional update": only("f", "f' = (IF n = 0 THEN f ELSE [f EXCEPT ![p] = 1])"),
  "a conditional reset": only("f", "f' = (IF n = 0 THEN f ELSE <<1, 1>>)"),
  "a primed element": `f' = [f EXCEPT ![p] = 1] /\\ n' = f'[3 - p] /\\ ${others("f", "n")}`,
  "a primed guard": `${others("n")} /\\ r'[p].a = 1 /\\ n' = 2`,
  "a second assignment": only("f", "f' = [f EXCEPT ![p] = 2] /\\ f' = <<2, 2>>"),
  "a membership after an assignment": only("n", "n' = 1 /\\ f' = f /\\ f' \\in {<<0, 0>>, <<1, 2>>}"),
  "an assignment on one branch": only("f", "(f' = f \\/ n = 1) /\\ f' = [f EXCEPT ![p] = 1]"),
  "a shared LET": only("n", "LET g == f IN g[p] = 1 /\\ n' = (IF g = <<1, 1>> THEN 1 ELSE 2)"),
  "a LET that is assigned and read": `LET g == [f EXCEPT ![p] = 2] IN f' = g /\\ n' = g[3 - p] /\\ ${others("f", "n")}`,
  "a lazy argument": only("n", "n' = Either(f[p] = 0, f[3 - p], 1)"),
  "a variable as an argument": only("n", "n' = At(f, p)"),
  "a remembered definition": only("n", "Total > 0 /\\ n' = Total % 3"),
  "a recursive function": only(
    "n",
    "LET sum[k \\in 0..2] == IF k = 0 THEN 0 ELSE sum[k - 1] + f[k] IN n' = sum[p] % 3",
  ),
  "a lazy set": only("n", "2 \\in {k \\in Nat : k > f[p]} /\\ n' = 1"),
  "a domain": only("n", "\\E k \\in DOMAIN q : n' = q[k] /\\ DOMAIN f = P"),
  "a set of messages": only("s", "(s' = s \\union {p} \\/ \\E m \\in s : m # f[p] /\\ s' = s \\ {m})"),
  "a growing sequence": only("q", "q' = (IF Len(q) < 2 THEN Append(q, f[p]) ELSE Tail(q))"),
  "a changing domain": only("r", "n = 2 /\\ r' = [r EXCEPT ![p] = [a |-> 0, b |-> 0, c |-> 1]]"),
  "an update outside the domain": only("f", "f' = [f EXCEPT ![p + n] = 1]"),
  ENABLED: only("n", "ENABLED (f' = [f EXCEPT ![p] = 1] /\\ f'[3 - p] = 2) /\\ n' = 2"),
  "ENABLED under a prime": only("f", "f' = [f EXCEPT ![p] = 0] /\\ (ENABLED (f[3 - p] = 1 /\\ n' = 0))'"),
  "a composition": `(${only("f", "f' = [f EXCEPT ![p] = 1]")}) \\cdot (${only("n", "f[3 - p] > 0 /\\ n' = f[3 - p]")})`,
  "an instance": only("r", "Cell(p)!Bump"),
  "an overridden operator": only("n", "n' = Overridden(p)"),
  "a universal action": only("n", "\\A k \\in P : f[k] < 2 /\\ n' \\in {f[k], 2}"),
  "several bound variables": only("f", "\\E a \\in 0..1, b \\in {1, 2} : f' = [f EXCEPT ![b] = a]"),
  "an assertion that holds": only("n", 'Assert(f[p] < 3, "range") /\\ n\' = 0'),
};

/** Adds steps that take `s` through the subsets of 1..3, so that the search splits it into one slot for each
 *  element. */
const withSetChanges = (action: string): string =>
  `(${action}) \\/ (${only("s", "(\\E m \\in {p, 3} : s' = s \\union {m} \\/ s' = s \\ {m})")})`;
const allWithSetChanges = (forms: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(forms).map(([name, action]) => [name, withSetChanges(action)]));

/** Actions that read and write a set that has one slot for each element. */
export const setActions = allWithSetChanges({
  "a member": only("n", "p \\in s /\\ 7 \\notin s /\\ n' = 0"),
  "a member that the state selects": only("n", "f[p] + n \\in s /\\ n' = 1"),
  "a primed member": `s' = s \\union {p} /\\ n' = (IF 3 \\in s' THEN 1 ELSE 0) /\\ ${others("s", "n")}`,
  "a quantifier over the next set": `s' = s \\ {p} /\\ (\\E m \\in s' : m > 1 /\\ n' = m - 1) /\\ ${others("s", "n")}`,
  "a selected element": only("n", "\\E m \\in s : m # p /\\ m > f[p] /\\ n' = m % 3"),
  "a disjunction of tests": only("n", "\\E m \\in s : (m = p \\/ m \\in {3}) /\\ n' = m % 3"),
  "a test that is not the first conjunct": only("n", "\\E m \\in s : n' = m % 3 /\\ m = p"),
  "a filter": only("n", "n' = (IF {m \\in s : m >= p /\\ m # f[p]} = {3} THEN 1 ELSE 2)"),
  "a universal quantifier": only("n", "(\\A m \\in s : m > p => m = f[p] + 1) /\\ n' = 2"),
  "a universal quantifier without a premise": only("n", "(\\A m \\in s : m > p) /\\ n' = 2"),
  "a CHOOSE": only("n", "(\\E m \\in s : m > p) /\\ n' = (CHOOSE m \\in s : m > p) % 3"),
  "a subset": only("n", "n' = (IF s \\subseteq {p, n} THEN 1 ELSE IF s \\in SUBSET {p, 3} THEN 2 ELSE 0)"),
  "a replaced element": only("s", "\\E m \\in s : m = p /\\ s' = {3 - p} \\union (s \\ {m})"),
  "a conditional change": only("s", "s' = (IF n = 0 THEN s \\ {1, 2} ELSE s \\union {f[p] + 1})"),
  "a difference from another set": only("s", "s' = {1, 2, 3} \\ s"),
  "a lazy difference": only("s", "s' = s \\ {k \\in Nat : k > f[p] + 1}"),
  "a replaced set": only("s", "s' = {p}"),
  "a change that is only read": only("n", "n' = (IF s \\union {p} = {1, 2} THEN 1 ELSE 0)"),
  "a late element": only("s", "f = <<2, 2>> /\\ s' = s \\union {4}"),
  "a change after a universal action": only("s", "(\\A k \\in P : f[k] < 2 \\/ s' = {k}) /\\ s' = s \\union {p}"),
  "a composition of changes": `(${only("s", "s' = s \\union {p + 3}")}) \\cdot (${only("s", "3 \\in s /\\ s' = s \\ {4, 5, p}")})`,
});

/** Actions that fail in some states. */
export const failingActions: Readonly<Record<string, string>> = {
  "an application outside the domain": only("n", "n' = f[p + ((f[1] * f[2]) \\div 4)]"),
  "a failing assertion": only("n", 'Assert(f # <<2, 2>> \\/ n # 2, "reached") /\\ n\' = 0'),
  "an unassigned variable": `IF f[p] = 2 /\\ n = 2 THEN ${others("n")} ELSE ${others()}`,
  "an update of a number on a dead branch": only(
    "r",
    'r\' = [r EXCEPT ![p][IF f[p] = 2 THEN "a" ELSE "z"][1] = 0] /\\ FALSE',
  ),
  ...allWithSetChanges({
    "a member of another kind": only("n", 'f = <<2, 2>> /\\ "a" \\notin s /\\ n\' = 0'),
    "an added element of another kind": only("s", 'f = <<2, 2>> /\\ s\' = s \\union {"a"} /\\ FALSE'),
    "a test that fails for an element": only("n", "f = <<2, 2>> /\\ \\E m \\in s : m = 3 /\\ m.a = 1 /\\ n' = 0"),
  }),
};

/** Entries of the configuration, each of which adds one check, constraint or view of `modelWith`. */
export const checks: readonly string[] = [
  "INVARIANT TypeOK",
  "INVARIANT NotAllTwo",
  "INVARIANT Partial",
  "INVARIANT Enabled",
  "CONSTRAINT Small",
  "ACTION_CONSTRAINT Slow",
  "PROPERTY Steady",
  "PROPERTY Careful",
  "PROPERTY Returns",
  "VIEW View",
  "INVARIANT Spread",
  "CONSTRAINT Few",
  "PROPERTY Keeps",
];

const inner = `---- MODULE Inner ----
EXTENDS Integers
CONSTANT k
VARIABLE cells
LOCAL Flipped(x) == 1 - x
Bump == cells' = [cells EXCEPT ![k].b = Flipped(@)]
====`;

/** A model in which each of two processes can take the actions. */
export function modelWith(chosen: readonly string[], config: readonly string[]): { problem: Problem; text: string } {
  const text = `---- MODULE Spec ----
EXTENDS Integers, Sequences, TLC
VARIABLES f, r, s, q, n
vars == <<f, r, s, q, n>>
P == {1, 2}
Cell(i) == INSTANCE Inner WITH k <- i, cells <- r
Either(c, a, b) == IF c THEN a ELSE b
At(g, k) == g[k]
Total == f[1] + f[2]
Overridden(k) == 0
Replacement(k) == f[3 - k]
Init == f = <<0, 0>> /\\ r = [k \\in P |-> [a |-> 0, b |-> 0]] /\\ s = {} /\\ q = <<0>> /\\ n = 0
${chosen.map((action, i) => `A${i}(p) == ${action}`).join("\n")}
Tick == n' = (n + 1) % 3 /\\ ${others("n")}
Next == \\/ \\E p \\in P : ${chosen.map((_, i) => `A${i}(p)`).join(" \\/ ")}
        \\/ Tick
        \\/ \\E p \\in P, d \\in {1, 2} : n = d /\\ f' = [f EXCEPT ![p] = d] /\\ ${others("f")}
Spec == Init /\\ [][Next]_vars /\\ WF_vars(Tick)
TypeOK == f \\in [P -> 0..2] /\\ r \\in [P -> [a : 0..1, b : 0..1]] /\\ s \\subseteq P /\\ \\A p \\in P : f[p] < 3
NotAllTwo == \\A p \\in P : f[p] = 2 => (n # 1 \\/ f[3 - p] # 2)
Partial == f[1] + f[2] < 4 \\/ n # 0 \\/ f[3] = 0
Enabled == \\A p \\in P : ENABLED A0(p) \\/ n + Total < 6
Small == Total < 4
Slow == \\A p \\in P : f'[p] <= f[p] + 1
Steady == [][\\A p \\in P : f'[p] # f[p] => f'[3 - p] = f[3 - p]]_f
Careful == [][f[1] = 2 /\\ f[2] = 1 => (ENABLED (f[2] < 2 /\\ n' = 0))' \\/ n = 0]_vars
Returns == []<>(Total = 0 \\/ n = 1)
Spread == n = 2 /\\ f = <<2, 2>> => \\A m \\in s : m > 1 => m - 1 \\in s
Few == s \\subseteq {1, 3} \\/ n = 0
Keeps == [][2 \\in s /\\ f = <<2, 2>> => \\E m \\in s' : m > 1]_s
View == <<f, r, n>>
====`;
  const lines = ["SPECIFICATION Spec", "CONSTANT Overridden <- Replacement", ...config].join("\n");
  return { problem: problemOf(text, lines, {}, { "Inner.tla": inner }), text: `${text}\n${lines}` };
}
