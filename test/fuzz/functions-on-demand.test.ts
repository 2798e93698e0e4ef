// TLC evaluates function constructors lazily: `[i \in {1, 2} |-> 6 \div (i - 1)][2]` is 6, although the value at 1 is
// undefined. It fails only when an operation needs the whole function. Both of our evaluators must fail in exactly the
// same cases, so the table records TLC's results.
import { expect, test } from "vitest";
import { createEvaluator } from "../../src/semantics/evaluator/evaluator.ts";
import { EvaluationError } from "../../src/semantics/evaluator/evaluation-error.ts";
import { printValue } from "../../src/core/value/print.ts";
import { disagreementIn } from "./agreement.ts";
import { problemOf } from "./problem-of.ts";

/** Functions whose value at 1 is a division by zero, and whose value at 2 is 6. Only Part depends on the state. */
const definitions = `
Part == [i \\in {1, 2} |-> 6 \\div (i - x)]
Fixed == [i \\in {1, 2} |-> 6 \\div (i - 1)]
InRecord == [a |-> 5, f |-> [i \\in {1, 2} |-> 6 \\div (i - 1)]]
InTuple == <<[i \\in {1, 2} |-> 6 \\div (i - 1)], 5>>`;

/** Expressions with TLC's result for x = 1: the value that is assigned to a variable, or an error. */
const rows: readonly (readonly [text: string, expected: string])[] = [
  // application, also inside records and tuples
  ["Part[2]", "6"],
  ["Part[1]", "error"],
  ["DOMAIN Part", "error"],
  ["DOMAIN Part = {1, 2}", "error"],
  ["[f |-> Part].f[2]", "6"],
  ["[f |-> Part].f[1]", "error"],
  ['[f |-> Part]["f"][2]', "6"],
  ["[a |-> 5, f |-> Part].a", "error"],
  ['[a |-> 5, f |-> Part]["a"]', "5"],
  ["<<Part, 5>>[2]", "5"],
  ["<<Part, 5>>[1][2]", "6"],
  ["<<Part, 5>>[1][1]", "error"],
  ["Len(<<Part, 5>>)", "error"],
  ["Len(<<Part, 5>>[1])", "error"],
  ["Len(Part)", "error"],
  ["Head(<<Part, 5>>)[2]", "6"],
  ["Tail(<<5, Part>>)[1][2]", "6"],
  ["Append(<<5>>, Part)[2][2]", "6"],
  ["Append(<<5>>, Part)[1]", "5"],
  ["(<<5>> \\o <<Part>>)[2][2]", "6"],
  ["SubSeq(<<5, Part>>, 1, 1)[1]", "5"],
  // EXCEPT
  ["[Part EXCEPT ![1] = 0]", "error"],
  ["[Part EXCEPT ![1] = 0][2]", "error"],
  ["[Part EXCEPT ![1] = 0][1]", "error"],
  ["[Part EXCEPT ![2] = 0][2]", "0"],
  ["[Part EXCEPT ![2] = @ + 1][2]", "7"],
  ["[Part EXCEPT ![3] = 0][2]", "6"],
  ["[<<1, 2>> EXCEPT ![1] = Part][2]", "2"],
  ["[<<1, 2>> EXCEPT ![1] = Part][1][2]", "6"],
  ["[<<1, 2>> EXCEPT ![1] = Part]", "error"],
  ["[[f |-> Part] EXCEPT !.f[2] = 0].f[2]", "0"],
  ["[[f |-> Part] EXCEPT !.f[1] = 0].f[1]", "error"],
  ["[[f |-> Part] EXCEPT !.f = <<7>>].f[1]", "7"],
  // sets and comparisons
  ["(CHOOSE g \\in {Part} : TRUE)[2]", "6"],
  ["(CHOOSE g \\in {Part} : DOMAIN g = {1, 2})[2]", "6"],
  ["(CHOOSE g \\in {Part, <<1, 2>>} : TRUE)[2]", "error"],
  ["(CHOOSE r \\in {[f |-> Part]} : TRUE).f[2]", "6"],
  ["(CHOOSE r \\in {[f |-> Part]} : r.f[2] = 6).f[2]", "6"],
  ["Cardinality({Part})", "error"],
  ["{Part} = {}", "error"],
  ["Part \\in {}", "error"],
  ["Part = <<1>>", "error"],
  ["Part = Part", "error"],
  // names and arguments; once an application has been evaluated, later uses of the same name can differ
  ["LET g == Part IN g = g", "error"],
  ["LET g == Part IN g[2] = 6 /\\ g = g", "error"],
  ["LET g == Part IN g[2]", "6"],
  ["LET g == Part IN DOMAIN g", "error"],
  ["LET g == Part IN g[2] = 6 /\\ DOMAIN g = {1, 2}", "TRUE"],
  ["LET g == Part IN DOMAIN g = {1, 2} /\\ g[2] = 6", "error"],
  ["LET g == Part IN <<g[2], g>>", "error"],
  ["LET g == Part IN <<g[2], g>>[1]", "6"],
  ["LET r == [f |-> Part] IN r.f[2]", "6"],
  ["LET r == [f |-> Part, a |-> 5] IN r.a", "error"],
  ["LET r == [f |-> Part, a |-> 5] IN r.f[2] + r.a", "11"],
  ["LET r == [f |-> Part, a |-> 5] IN r.a + r.f[2]", "error"],
  ['LET r == [f |-> Part, a |-> 5] IN r["a"]', "5"],
  ["LET r == <<Part, 5>> IN r[2]", "5"],
  ["LET r == <<Part, 5>> IN r[1][2]", "6"],
  ["LET Op(h) == h[2] IN Op(Part)", "6"],
  ["LET Op(h) == h.f[2] IN Op([f |-> Part])", "6"],
  ["LET Op(h) == h[2] IN Op(<<Part, 5>>)", "5"],
  ["LET Op(h) == DOMAIN h IN Op(Part)", "error"],
  ["(IF DOMAIN Part = {1, 2} THEN Part ELSE <<1>>)[2]", "6"],
  ["(IF Part = <<1>> THEN Part ELSE <<1, 2>>)[2]", "error"],
  ["(Part @@ (3 :> 4))[2]", "error"],
  ["(Part @@ (3 :> 4))[3]", "error"],
  ["((3 :> 4) @@ Part)[3]", "error"],
  ["(3 :> Part)[3][2]", "6"],
  ["(3 :> Part)[3][1]", "error"],
  ["[i \\in {1, 2} |-> Part][1][2]", "6"],
  ["[i \\in {1, 2} |-> [f |-> Part]][1].f[2]", "6"],
  ["[i \\in {1, 2} |-> Part][1] = <<1, 6>>", "error"],
  ["DOMAIN [i \\in {1, 2} |-> Part][1]", "error"],
  ["LET h == [i \\in {1, 2} |-> Part] IN h[1][2]", "6"],
  ["LET h == [i \\in {1, 2} |-> Part] IN DOMAIN h[1]", "error"],
  ["LET h == [i \\in {1, 2} |-> Part] IN Cardinality({h[1]})", "error"],
  // other kinds of domain, and recursive functions
  ["[i \\in SUBSET {1, 2} |-> 6 \\div Cardinality(i)][{1}]", "6"],
  ["LET g == [i \\in SUBSET {1, 2} |-> 6 \\div Cardinality(i)] IN Cardinality(DOMAIN g)", "4"],
  ["LET g == [i \\in SUBSET {1, 2} |-> 6 \\div Cardinality(i)] IN Cardinality({g})", "1"],
  ["LET g == [i \\in {1, 2} \\X {1} |-> 6 \\div (i[1] - x)] IN Cardinality(DOMAIN g)", "2"],
  ["LET g == [i \\in {1, 2}, j \\in {1} |-> 6 \\div (i - x)] IN Cardinality(DOMAIN g)", "error"],
  ["LET g == [i \\in {z \\in {1, 2} : z > 0} |-> 6 \\div (i - x)] IN Cardinality(DOMAIN g)", "error"],
  ["LET g == [i \\in 1..2 |-> 6 \\div (i - x)] IN Cardinality(DOMAIN g)", "error"],
  ["LET g == [i \\in {1} \\cup {2} |-> 6 \\div (i - x)] IN Cardinality(DOMAIN g)", "error"],
  ["LET g == [i \\in [{1} -> {1, 2}] |-> 6 \\div (i[1] - x)] IN Cardinality(DOMAIN g)", "2"],
  ["LET g == [i \\in [a : {1, 2}] |-> 6 \\div (i.a - x)] IN Cardinality(DOMAIN g)", "2"],
  ["LET g[i \\in {1, 2}] == 6 \\div (i - x) IN Cardinality(DOMAIN g)", "error"],
  ["LET g[i \\in {1, 2}] == IF i = 5 THEN g[1] ELSE 6 \\div (i - x) IN Cardinality(DOMAIN g)", "2"],
  ["LET g[i \\in {1, 2}] == IF i = 5 THEN g[1] ELSE 6 \\div (i - x) IN Len(<<g, 1>>)", "2"],
  ["LET g[i \\in {1, 2}] == IF i = 5 THEN g[1] ELSE 6 \\div (i - x) IN g", "error"],
  ["LET g[i \\in {1, 2}] == IF i = 5 THEN g[1] ELSE 6 \\div (i - x) IN Cardinality({g})", "1"],
  ["LET g[i \\in {1, 2}] == IF i = 5 THEN g[1] ELSE 6 \\div (i - x) IN [a |-> 5, f |-> g].a", "5"],
  ["TLCEval(Part)[2]", "error"],
  ["TLCEval(<<Part>>)[1][2]", "6"],
  ["[Part EXCEPT ![2] = 0] = <<1>>", "error"],
  ["{z \\in {Part} : z[2] = 6} = {}", "error"],
  ["Cardinality({z[2] : z \\in {Part}})", "error"],
  ["\\E z \\in {Part} : z[2] = 6", "error"],
  ["\\E z \\in {[f |-> Part]} : z.f[2] = 6", "error"],
  ["[[i \\in Nat |-> 6 \\div (i - x)] EXCEPT ![1] = 5][1]", "error"],
  ["[[i \\in Nat |-> 6 \\div (i - x)] EXCEPT ![1] = 5][2]", "error"],
  ["[[i \\in Nat |-> 6 \\div (i - x)] EXCEPT ![2] = 5][1]", "error"],
  ["(LET g == Part IN g)[2]", "6"],
  ["(LET g == Part IN <<g, g>>)[1][2]", "6"],
  ["(LET g == Part IN IF g[2] = 6 THEN g ELSE <<1>>)[2]", "6"],
  ["(CASE DOMAIN Part = {1} -> <<1>> [] OTHER -> Part)[2]", "6"],
  // constant definitions
  ["Fixed[2]", "6"],
  ["Fixed.f[2]", "error"],
  ["InRecord.f[2]", "6"],
  ["InRecord.a", "error"],
  ['InRecord["a"]', "5"],
  ['InRecord["f"][2]', "6"],
  ["InTuple[1][2]", "6"],
  ["InTuple[2]", "5"],
  ["DOMAIN InRecord.f", "error"],
  ["DOMAIN InTuple[1]", "{1, 2}"],
  ["[InRecord EXCEPT !.a = 7].a", "error"],
  ['[InRecord EXCEPT !.a = 7]["a"]', "7"],
  ["[InRecord EXCEPT !.a = 7].f[2]", "6"],
  ["Part \\in [{1, 2} -> Nat]", "error"],
  ["(IF Part \\in [{1, 2} -> Nat] THEN Part ELSE Part)[2]", "error"],
  ["<<Part>> \\in {<<1, 2>>}", "error"],
  ["<<Part, 1>> = <<Part, 2>>", "error"],
  ["<<1, Part>> = <<2, Part>>", "error"],
  ["([f |-> <<1, Part>>].f = <<2, Part>>)", "error"],
  ['[f |-> <<1, Part>>]["f"] = <<2, Part>>', "error"],
  ["IF <<Part>>[1][2] = 6 THEN 1 ELSE 2", "1"],
  ["SelectSeq(<<Part, Part>>, LAMBDA g : g[2] = 6)[1][2]", "6"],
  ["SelectSeq(<<Part, Part>>, LAMBDA g : g[2] = 6)", "error"],
  ["(IF TRUE THEN [f |-> Part] ELSE x).f[2]", "6"],
  ["[f |-> Part, a |-> [g |-> Part]].a.g[2]", "6"],
  ['[f |-> Part, a |-> [g |-> Part]].a["g"][2]', "6"],
  ["[i \\in {1, 2} |-> IF i = 1 THEN Part ELSE <<1>>][2][1]", "1"],
  ["LET F(g) == [g EXCEPT ![2] = 0] IN F(Part)[2]", "0"],
  ["LET r == [f |-> Part] s == [r EXCEPT !.f = <<1>>] IN s.f[1]", "1"],
  ["LET r == [f |-> Part] s == [r EXCEPT !.f = <<1>>] IN s", "error"],
  ["LET g == Part h == <<g>> IN h[1][2]", "6"],
  ["LET g == Part h == <<g>> IN Len(h)", "error"],
  ["(LET g == Part h == <<g>> IN IF Len(h) = 1 THEN g ELSE h)[2]", "6"],
  // operations in the condition of an IF whose result is applied
  ["(IF Len(Part) = 2 THEN Part ELSE Part)[2]", "error"],
  ["(IF 1 \\in DOMAIN Part THEN Part ELSE Part)[2]", "6"],
  ["(IF Cardinality({Part}) = 1 THEN Part ELSE Part)[2]", "6"],
  ["(IF Part = 5 THEN Part ELSE Part)[2]", "error"],
  ["(IF {Part} = {} THEN Part ELSE Part)[2]", "6"],
  ["(IF Part \\in {} THEN Part ELSE Part)[2]", "6"],
  ["(IF Part \\in {<<1, 2>>} THEN Part ELSE Part)[2]", "error"],
  ["(IF <<1, Part>> = <<2, Part>> THEN Part ELSE Part)[2]", "6"],
  ["(IF <<Part, 1>> = <<Part, 2>> THEN Part ELSE Part)[2]", "error"],
  ["(IF [f |-> Part] = [g |-> Part] THEN Part ELSE Part)[2]", "6"],
  ["(IF \\A g \\in {Part} : g[2] = 6 THEN Part ELSE Part)[2]", "6"],
  ["(IF \\A g \\in {Part, <<1>>} : g[1] = 6 THEN Part ELSE Part)[2]", "error"],
  ["(IF {g \\in {Part} : g[2] = 6} = {} THEN Part ELSE Part)[2]", "6"],
  ["(IF {g[2] : g \\in {Part}} = {6} THEN Part ELSE Part)[2]", "6"],
  ["(IF {Part} \\subseteq {} THEN Part ELSE Part)[2]", "6"],
  ["(IF {Part} \\cup {<<1>>} = {} THEN Part ELSE Part)[2]", "error"],
  ["(IF {Part} \\cup {} = {} THEN Part ELSE Part)[2]", "6"],
  ["(IF TLCEval(Part) = <<1>> THEN Part ELSE Part)[2]", "error"],
  ["(IF Part \\in [{1, 3} -> Nat] THEN Part ELSE Part)[2]", "error"],
  ["(IF <<Part, 1>> \\in {<<Part, 2>>} THEN Part ELSE Part)[2]", "error"],
  ["(IF [Part EXCEPT ![2] = 1] = <<1>> THEN Part ELSE Part)[2]", "error"],
  ["(IF Append(<<>>, Part) = <<>> THEN Part ELSE Part)[2]", "6"],
  ["(IF \\E g \\in {Part} \\X {1} : g[2] = 1 THEN Part ELSE Part)[2]", "6"],
  ["(IF \\E g \\in {Part} \\X {1} : g[1][2] = 6 THEN Part ELSE Part)[2]", "6"],
  ["(IF \\E g \\in [{1} -> {Part}] : g[1][2] = 6 THEN Part ELSE Part)[2]", "6"],
  ["(IF \\E g \\in SUBSET {Part} : g # {} THEN Part ELSE Part)[2]", "6"],
  ["(IF [z \\in {Part} |-> 1][Part] = 1 THEN Part ELSE Part)[2]", "error"],
  ["(IF DOMAIN [z \\in {Part} |-> 1] = {} THEN Part ELSE Part)[2]", "6"],
  ["[z \\in {1, 2} |-> IF z = 1 THEN Part[1] ELSE Part[2]][2]", "6"],
  ["LET h == [z \\in {1, 2} |-> IF z = 1 THEN Part[1] ELSE Part[2]] IN h[2]", "6"],
  ["[f |-> Part].f = <<1>>", "error"],
  ['LET m == [t |-> "a", l |-> Part] IN IF m.t = "a" THEN 1 ELSE 2', "error"],
  ['LET m == [t |-> "a", l |-> Part] IN IF m.l[2] = 6 /\\ m.t = "a" THEN 1 ELSE 2', "1"],
  ['LET m == CHOOSE r \\in {[t |-> "a", l |-> Part]} : TRUE IN m.l[2]', "6"],
  ['LET m == CHOOSE r \\in {[t |-> "a", l |-> Part]} : r.t = "a" IN m.l[2]', "6"],
  ["LET g == Part h == g IN IF x = 1 THEN DOMAIN h ELSE {h[2]}", "error"],
  ["LET g == Part h == g IN IF x = 1 /\\ h[2] = 6 THEN DOMAIN h ELSE {}", "{1, 2}"],
  ["IF x = 1 THEN LET g == Part IN {g[2], Cardinality(DOMAIN g)} ELSE {}", "{2, 6}"],
  ["LET g == Part IN {Cardinality(DOMAIN g), g[2]}", "error"],
  ["LET g == Part IN (\\E i \\in {2} : g[i] = 6) /\\ DOMAIN g = {1, 2}", "TRUE"],
  ["LET r == [a |-> 5, f |-> Part] IN {r.f[i] : i \\in {2}} \\cup {r.a}", "{5, 6}"],
  ["LET r == [a |-> 5, f |-> Part] IN {r.a} \\cup {r.f[i] : i \\in {2}}", "error"],
  ["LET r == [a |-> 5, f |-> [i \\in {1, 2} |-> [j \\in {1, 2} |-> 6 \\div (i + j - 3 + x)]]] IN r.f[2][1]", "6"],
  ["[i \\in {1, 2} |-> [j \\in {1, 2} |-> 6 \\div (i - j)]][1][2]", "-6"],
  ["LET h == [i \\in {1, 2} |-> [j \\in {1, 2} |-> 6 \\div (i - j)]] IN h[2][1] + h[1][2]", "0"],
  ["LET h == [i \\in {1, 2} |-> [j \\in {1, 2} |-> 6 \\div (i - j)]] IN h[2] = <<6, 6>>", "error"],
  ["LET Op(a, h) == IF a = 1 THEN h[2] ELSE h.z IN Op(x, Part)", "6"],
  ["LET Op(h(_)) == h(1)[2] IN Op(LAMBDA u : [i \\in {1, 2} |-> u \\div (i - x)])", "1"],
  ["LET Op(h(_)) == DOMAIN h(1) IN Op(LAMBDA u : [i \\in {1, 2} |-> u \\div (i - x)])", "error"],
  ["LET f[i \\in 0..3] == IF i = 0 THEN Part ELSE f[i - 1] IN f[3][2]", "6"],
  ["LET f[i \\in 0..3] == IF i = 0 THEN Part ELSE f[i - 1] IN DOMAIN f[3]", "error"],
  ["LET f[i \\in 0..3] == IF i = 0 THEN 1 ELSE (Part[2] + f[i - 1]) IN f[3]", "19"],
  ["LET f[i \\in 0..3] == IF i = 3 THEN 1 \\div 0 ELSE i IN [a |-> 5, g |-> f].g[2]", "2"],
  ["LET f[i \\in 0..3] == IF i = 3 THEN f[3 - 3] \\div 0 ELSE i IN [a |-> 5, g |-> f].g[2]", "2"],
  ["LET f[i \\in 0..3] == IF i = 3 THEN f[3 - 3] \\div 0 ELSE i IN [a |-> 5, g |-> f] = [a |-> 6, g |-> f]", "FALSE"],
  ["LET f[i \\in 0..3] == IF i = 3 THEN f[3 - 3] \\div 0 ELSE i IN <<f>>", "error"],
];

/** Unsupported by the bounded search: using such a function as a key. */
const unsupported = [/\|-> 1\]/];

test.each(rows)("%s: %s", async (text, expected) => {
  const problem = problemOf(
    `---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, y
${definitions}
Init == x = 1 /\\ y = 0
Next == x' = x /\\ y' = (${text})
Out == (${text})
Shown == Out = Out
====
`,
    "INIT Init\nNEXT Next\nINVARIANT Shown\n",
  );
  // the explicit evaluator agrees with TLC, and the symbolic one with the explicit one
  expect(assigned(problem)).toBe(expected);
  expect(await disagreementIn(problem)).toBe(unsupported.some((r) => r.test(text)) ? "unsupported" : null);
});

/** The value of y in the only next state. */
function assigned({ program, next }: ReturnType<typeof problemOf>): string {
  if (next === null) throw new Error("there is a Next");
  try {
    return printValue(createEvaluator(program).successors(next, [1, 0])[0].values[1]);
  } catch (error) {
    if (error instanceof EvaluationError) return "error";
    throw error;
  }
}
