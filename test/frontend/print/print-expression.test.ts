// Printing IR expressions as TLA+.
import { expect, test } from "vitest";
import { call, literal } from "../../../src/core/ir/build.ts";
import type { Expr } from "../../../src/core/ir/ir.ts";
import { makeRecord, makeSet, makeTuple } from "../../../src/core/value/index.ts";
import { modelValue } from "../../../src/core/value/construct.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { printExpression, type PrintOptions } from "../../../src/frontend/print/index.ts";
import { modelOf, roundTrip } from "./round-trip.ts";

/** The text with the modules that it needs, or the reason why there is none. */
function printed(model: Model, e: Expr, options: PrintOptions = {}): string {
  if (model.lowered === null) throw new Error(model.diagnostics.map(({ message }) => message).join("\n"));
  const result = printExpression(model.lowered.program, e, options);
  if (result.kind === "unprintable") return result.reason;
  return result.modules.length === 0 ? result.text : `${result.text} (* ${result.modules.join(", ")} *)`;
}

/** Prints the body of the definition whose name ends with `Goal`, and checks that it parses to the same. */
function check(modules: Readonly<Record<string, string>>, config = "", options: PrintOptions = {}): string {
  const model = modelOf(modules, config);
  const body = model.lowered?.program.definitions.find(({ name }) => name.endsWith("Goal"))?.body ?? literal(false);
  expect(roundTrip(model, [body], options).faults).toEqual([]);
  return printed(model, body, options);
}

/** Prints an expression over the constants a, b, c and S and the variable x. */
const plain = (text: string, options?: PrintOptions): string =>
  check({ Spec: `EXTENDS Integers\nCONSTANTS a, b, c, S\nVARIABLE x\nGoal == ${text}` }, "", options);

test.each(
  String.raw`a - (b - c) - 1
(a + b) * c = -(a + 1)
~(a = b) /\ (b \/ c) => \E y \in S : y
(\A y, z \in S, <<u, v>> \in S \X S : y) /\ a
(SUBSET S) \union 1..(a + 1)
(S \X S) \X S
{(a \in S) : y \in S}
[x EXCEPT ![a, b].f = @ + 1]
x'[a].f = x["f"]'
[][(x \in S /\ x' = 1)]_<<x>> /\ WF_x(UNCHANGED x)
CASE a -> (IF b THEN 1 ELSE 2) [] OTHER -> 3
LET f[n \in Nat] == f[n - 1] IN f[2]`.split("\n"),
)("has exactly these parentheses: %s", (text) => expect(plain(text)).toBe(text));

test("a junction that does not fit becomes a bulleted list", () => {
  const text = String.raw`\A y \in S : (a = y /\ b = y /\ x = y) => (x' = y \/ (x' = a /\ y \in S /\ b = c))`;
  expect(plain(text, { width: 32, prefix: "Inv == " })).toBe(String.raw`Inv == \A y \in S :
         ( /\ a = y
           /\ b = y
           /\ x = y ) =>
           \/ x' = y
           \/ /\ x' = a
              /\ y \in S
              /\ b = c`);
});

const inner = (text: string): string => `EXTENDS Naturals\nCONSTANT K\nVARIABLE v\nOp(n) == n\n${text}`;

// Goal is defined in Inner, and is printed for a module that extends Spec. A comment lists further modules to extend.
test.each<[title: string, inSpec: string, inInner: string, printed: string]>([
  ["a named instance", "I == INSTANCE Inner WITH K <- N, v <- x", "Goal == Op(v) = K", "I!Op(x) = N"],
  ["an unnamed instance", "INSTANCE Inner WITH K <- N, v <- x", "Goal == Op(v) < K", "Op(x) < N"],
  ["a LOCAL instance", "LOCAL I == INSTANCE Inner WITH K <- N, v <- x", "Goal == Op(v)", "LET Op(n) == n IN Op(x)"],
  ["a substitution", "I == INSTANCE Inner WITH K <- 2, v <- x.f", "Goal == v' = K", "x.f' = 2"],
  ["a repeated substitution", "I == INSTANCE Inner WITH K <- 2, v <- x.f", "Goal == v' = v", "LET v == x.f IN v' = v"],
  ["a missing module", "I == INSTANCE Inner WITH K <- N, v <- x", "Goal == v + 1", "x + 1 (* Naturals *)"],
  [
    "a module that clashes",
    "a - b == a\nI == INSTANCE Inner WITH K <- N, v <- x",
    "Goal == v + 1",
    "LET NaturalsOps == INSTANCE Naturals IN NaturalsOps!+(x, 1)",
  ],
  [
    "a bound name that is taken",
    "I == INSTANCE Inner WITH K <- N, v <- x",
    String.raw`Goal == \E x, x_2 \in K : x = v`,
    String.raw`\E x_2, x_2_2 \in N : x_2 = x`,
  ],
  [
    "a LOCAL recursive operator",
    "I == INSTANCE Inner WITH K <- N, v <- x",
    "RECURSIVE N(_)\nLOCAL N(n) == N({n})\nGoal == N(K)",
    "LET RECURSIVE N_2(_)\n    N_2(n) == N_2({n})\nIN N_2(N)",
  ],
  [
    "a LOCAL higher-order operator",
    "I == INSTANCE Inner WITH K <- N, v <- x",
    "LOCAL Twice(F(_)) == F(F(v))\nGoal == Twice(Op)",
    "LET Twice(F(_)) == F(F(x)) IN Twice(LAMBDA p1 : I!Op(p1))",
  ],
  [
    "a library operator",
    "I == INSTANCE Inner WITH K <- N, v <- x",
    "LOCAL INSTANCE FiniteSetsExt\nGoal == SumSet(v)",
    "LET FiniteSetsExtOps == INSTANCE FiniteSetsExt IN FiniteSetsExtOps!SumSet(x)",
  ],
  ["fairness of renamed variables", "I == INSTANCE Inner WITH K <- N, v <- x", "Goal == WF_v(v' = K)", "WF_x(x' = N)"],
  [
    "fairness under a refinement mapping",
    "I == INSTANCE Inner WITH K <- N, v <- x.f",
    "Goal == WF_v(v' = K)",
    "it has ENABLED or fairness of an instance whose variables are replaced by expressions",
  ],
])("%s", (_, root, text, expected) => {
  expect(check({ Spec: `CONSTANT N\nVARIABLE x\n${root}`, Inner: inner(text) })).toBe(expected);
});

test("an instance takes its arguments on the path", () => {
  const Spec = "VARIABLE x\nI(k) == INSTANCE Inner WITH K <- k, v <- x\nGoal == I(1)!Op(2)";
  expect(check({ Spec, Inner: inner("") })).toBe("I(1)!Op(2)");
});

test("an overridden name is printed as written, and its original meaning is unprintable", () => {
  const Spec = "EXTENDS Naturals\nCONSTANT N\nTwo == 2\nFew == 0..2\nOld == 1\nNew == 3\nGoal == <<N, Two, Nat, Old>>";
  const config = "CONSTANTS N <- Two Nat <- Few Old <- New";
  expect(check({ Spec }, config)).toBe("<<N, Two, Nat, Old>>");
  expect(printed(modelOf({ Spec }, config), call("Nat"))).toMatch(/operator Nat, which is overridden/);
});

test("the caller can reserve names", () => {
  expect(plain(String.raw`\E y \in S : y`, { mayBind: (name) => name !== "y" })).toBe(String.raw`\E y_2 \in S : y_2`);
});

test("values are spelled out, and model values need a name", () => {
  const model = modelOf({ Spec: "CONSTANTS Nil, S" }, "CONSTANTS Nil = nil S = {s1}");
  const value = makeTuple([makeSet([-1]), makeRecord([["IF", modelValue("nil")]]), makeRecord([["f", "a\n"]])]);
  expect(printed(model, literal(value))).toBe(String.raw`<<{-1}, "IF" :> Nil, [f |-> "a\n"]>> (* Integers, TLC *)`);
  expect(printed(model, literal(modelValue("s1")))).toBe("it has the model value s1, which has no name");
  expect(printed(model, literal(modelValue("s1")), { nameOf: () => "First" })).toBe("First");
});

test("an operator that a library module only re-exports is reached through its own module", () => {
  expect(check({ Spec: "EXTENDS SequencesExt\nGoal == Cardinality(Range(<<>>))" })).toBe(
    "Cardinality(LET FunctionsOps == INSTANCE Functions IN FunctionsOps!Range(<<>>)) (* FiniteSets *)",
  );
});

test.each([
  ["{1001, 1002, 1003, 1004, 1005, 1006}", "{1001, 1002, 1003,\n 1004, 1005, 1006}"],
  ["<<1001, 1002, 1003, 1004, 1005>>", "<<1001, 1002, 1003,\n  1004, 1005>>"],
  ["1 :> 2 @@ 3 :> 4 @@ 5 :> 6 @@ 7 :> 8", "1 :> 2 @@ 3 :> 4 @@\n5 :> 6 @@ 7 :> 8"],
  ["TRUE /\\ TRUE /\\ TRUE /\\ TRUE => FALSE", "TRUE /\\ TRUE /\\\nTRUE /\\ TRUE =>\n  FALSE"],
])("%s fills its lines", (text, expected) => {
  expect(check({ Spec: `EXTENDS TLC\nGoal == ${text}` }, "", { width: 20 })).toBe(expected);
});
