// A certificate counts only for the problem that it was written for.
import { expect, test } from "vitest";
import { certificateConfig } from "../../../../src/proofs/certificate/validate/certificate-config.ts";
import { problemDifference } from "../../../../src/core/ir/problem-difference.ts";
import { ProgramComparison } from "../../../../src/core/ir/program-comparison.ts";
import type { Overrides } from "../../../../src/frontend/config/config.ts";
import { parseConfig } from "../../../../src/frontend/config/parse-config.ts";
import { prove } from "../../../../src/index.ts";
import { definitionOf, programOf } from "../../../core/ir/lowered-program.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { provingOf } from "../../ic3/prove-text.ts";
import { counterModel } from "../../../soundness/counter-model.ts";
import { rows } from "../../../tables/rows-of.ts";

test("each form of expression equals itself, and no other", () => {
  const forms = rows`
    1 ;; 2 ;; x ;; y ;; x' ;; x + y ;; x - y ;; x /\ y ;; x \/ y ;; x /\ (y \/ x) ;; x /\ y /\ x ;; {x, y} ;; {x} ;; <<x, y>> ;; x \X y ;; x[y]
    \A a \in x : a ;; \E a \in x : a ;; \A <<a>> \in x : y ;; \A a \in x : y ;; {y : a \in x} ;; {y : <<a>> \in x} ;; {a \in x : y}
    \E <<a>> \in x, b \in x : y ;; \E a \in x, <<b>> \in x : y ;; {<<a>> \in x : y} ;; [a \in x |-> y] ;; [<<a>> \in x |-> y]
    CHOOSE a \in x : y ;; CHOOSE <<a>> \in x : y ;; CHOOSE a : y ;; \A a : y ;; \E a : y ;; \E a, b : y ;; [a |-> x] ;; [b |-> x] ;; [a : x]
    [b : x] ;; [x EXCEPT ![1][1] = 1, ![1] = 1] ;; [x EXCEPT ![1] = 1, ![1][1] = 1] ;; CASE x -> y ;; CASE x -> y [] OTHER -> x
    IF x THEN y ELSE x ;; LET F(a, b) == a IN F(x, y) ;; LET F(a, b) == b IN F(x, y) ;; LET F(a) == y IN F(x) ;; UNCHANGED x
    ENABLED (x') ;; [x']_y ;; <<x'>>_y ;; []x ;; <>x ;; Apply(LAMBDA a : a) ;; Apply(LAMBDA a : y) ;; One(x) ;; Two(x, x)
    LET f[a \in x] == f[a] IN f ;; LET f[a \in x] == a[a] IN f ;; I!Same ;; I!Both ;; I!Swapped`;
  const head = String.raw`---- MODULE Inner ----
    VARIABLES v, w
    Same == ENABLED (v' = 1 /\ v' = 2 /\ w' = 3)
    Both == ENABLED (v' = 1 /\ w' = 2 /\ w' = 3)
    Swapped == ENABLED (v' = 1 /\ w' = 2 /\ v' = 3)
    ====
    VARIABLES x, y
    I == INSTANCE Inner WITH v <- x + y, w <- x + y
    Apply(F(_)) == F(x) One(a) == a Two(a, b) == a`;
  const body = forms.map((form, i) => `E${i} == ${form}`).join("\n");
  const [first, second] = ["", "Shift(a) == a"].map((more) =>
    programOf(`---- MODULE Root ----\nEXTENDS Naturals\n${more}\n${head}\n${body}\n====`),
  );
  for (const [i, form] of forms.entries()) {
    const isEqual = (j: number): boolean =>
      new ProgramComparison(first, second).difference(
        definitionOf(first, `E${i}`).body,
        definitionOf(second, `E${j}`).body,
      ) === null;
    expect(forms.filter((_, j) => isEqual(j))).toEqual([form]);
  }
});

const whole = String.raw`---- MODULE Spec ----
EXTENDS Naturals
VARIABLES x, y
ASSUME 10 > 0
Spec == x = 11 /\ y = x /\ [][x' = 12 /\ y' = x]_<<x, y>> /\ WF_x(x' = 13)
First == x # 14 Inv == x # 15 Step == [][x' # 16]_x Live == <>(x = 17) Bound == x < 18 Move == x' < 19
====
SPECIFICATION Spec INVARIANT Inv PROPERTY First Step Live CONSTRAINT Bound ACTION_CONSTRAINT Move CHECK_DEADLOCK TRUE`;

const roles = rows`
  an assumption ;; the initial predicate ;; the next-state relation ;; a fairness condition ;; a property of initial states
  an invariant ;; an action property ;; a temporal property ;; a constraint ;; an action constraint`;

test.each([
  ...roles.map((role, i) => [`${10 + i}`, "99", `${role} differs`]),
  ["TRUE", "FALSE", "the deadlock check differs"],
  ["y", "z", "the variable y is missing"],
  ["CONSTRAINT Bound", "CONSTRAINT Bound Inv", "a constraint is missing or was added"],
  ["Step Live", "Step", "a temporal property is missing or was added"],
])("with %s replaced by %s, %s", (from, to, expected) => {
  const [posed, read] = [whole, whole.replaceAll(from, to)].map((text) => problemOf(text, text.split("====")[1]));
  expect(problemDifference(posed, read)).toContain(expected);
  expect(problemDifference({ ...posed, liveness: [] }, posed)).toBeNull();
});

test.each<[config: string | null, Overrides, expected: string]>([
  [null, {}, "customary INVARIANTS Ind"],
  [null, { init: "A" }, "INIT A NEXT Next INVARIANTS Ind"],
  [null, { next: "B", checkDeadlock: true }, "INIT Init NEXT B INVARIANTS Ind CHECK_DEADLOCK TRUE"],
  ["", {}, "customary INVARIANTS Ind"],
  ["INIT I", {}, "INIT I INVARIANTS Ind"],
  ["NEXT N", {}, "NEXT N INVARIANTS Ind"],
  ["INIT I NEXT N INVARIANT P", { next: "B", invariants: ["Q"] }, "INIT I NEXT B INVARIANTS Ind Q"],
  ["SPECIFICATION S", { init: "A", next: "B" }, "INIT A NEXT B INVARIANTS Ind"],
  [
    "SPECIFICATION S CHECK_DEADLOCK TRUE",
    { init: "A", checkDeadlock: false },
    "SPECIFICATION S INVARIANTS Ind CHECK_DEADLOCK FALSE",
  ],
  [
    "CONSTANT K = 1 F <- G INVARIANT P PROPERTY L CONSTRAINT C ACTION_CONSTRAINT D",
    {},
    "CONSTANTS K = 1 F <- G customary INVARIANTS Ind P PROPERTIES L CONSTRAINTS C ACTION_CONSTRAINTS D",
  ],
])("the configuration %j with %j is carried over", (text, overrides, expected) => {
  const config = text === null ? null : parseConfig(text, "M.cfg").config;
  const written = certificateConfig({ constants: [], invariant: "Ind", property: null }, config, overrides, [
    "customary",
  ]);
  expect(written.trim().replaceAll(/\s+/g, " ")).toBe(expected);
});

test("the expressions of a request are carried over", async () => {
  const request = {
    init: "x = K",
    next: "x' = 3 - x",
    constantInit: "K \\in 1..2",
    invariants: ["x > 0", "x' # x"],
    properties: ["[][x' < 3]_x"],
  };
  expect((await prove(counterModel("CONSTANT K", "", request), { workers: 1 })).verdict.kind).toBe("proved");
});

test("a certificate that cannot be read is neither valid nor refuted", async () => {
  const spec = "---- MODULE Spec ----\nVARIABLE x\nInit == x = 0\nNext == x' = 1\nP == x # 2\n====";
  const proving = provingOf(spec, "INIT Init NEXT Next INVARIANT P");
  const certificate = (await proving.prove()).details.certificate ?? expect.unreachable("P is proved");
  for (const damage of [{ text: "" }, { invariant: "Absent" }])
    expect(await proving.recheck({ ...certificate, ...damage })).toMatchObject({
      proved: false,
      obligations: [{ answer: "unknown", reason: expect.stringContaining("has an error") }],
    });
});

test("a certificate's property takes the place of its invariant", () => {
  const written = certificateConfig({ constants: [], invariant: "Ind", property: "Always" }, null, {}, []);
  expect(written).toBe("PROPERTIES\n  Always\n");
});
