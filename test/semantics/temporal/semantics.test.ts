// The normal form that the searches use and the evaluator that confirms their lassos agree on all short behaviours.
import { expect, test } from "vitest";
import { createEvaluator, createLevelled, EvaluationError } from "../../../src/semantics/evaluator/index.ts";
import { lassoEvaluator } from "../../../src/semantics/lasso/evaluate-lasso.ts";
import { confirmLasso, judgeLasso, type Lasso, NoMeaning } from "../../../src/semantics/lasso/index.ts";
import { alternativesOf } from "../../../src/semantics/temporal/conditions.ts";
import { atomsOf, type Formula } from "../../../src/semantics/temporal/formula.ts";
import { NotCheckable } from "../../../src/semantics/temporal/quantifier-scopes.ts";
import { Translator } from "../../../src/semantics/temporal/translate.ts";
import { definitionOf } from "../../core/ir/lowered-program.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { rows } from "../../tables/rows-of.ts";

const moduleOf = (text: string): string => String.raw`---- MODULE Root ----
EXTENDS Naturals, TLC
VARIABLE x
P == x = 0
Q == x = 1
Go(v) == x < 2 /\ x' = v
Other(v) == x' = v
Back == x = 2 /\ x' = 0
Via(F(_)) == F(1)
Next == Back \/ (\E v \in 1..2 : Go(v)) \/ Other(x) \/ Via(Go)
Often(F) == []<>F
${text}
====`;

function read(texts: readonly string[]) {
  const { program } = problemOf(moduleOf(texts.map((text, i) => `E${i} == ${text}`).join("\n")), "INIT P NEXT Next");
  const evaluator = createEvaluator(program);
  return {
    evaluator,
    formulas: texts.map((_, i) => definitionOf(program, `E${i}`).body),
    translator: new Translator(program, evaluator, definitionOf(program, "Next").body),
    satisfies: lassoEvaluator(program, evaluator, () => {}),
  };
}

const lassos: readonly Lasso[] = "0 1 2 01 02 10 12 20 21 012 021 102 120 201 210 0102"
  .split(" ")
  .flatMap((path) => [...path].map((_, loop) => ({ states: [...path].map((x) => [Number(x)]), loop })));

test.each(rows`
  P ;; TRUE ;; FALSE ;; P \/ Q ;; P \/ <>Q ;; ~P /\ []~Q ;; <>P \/ <>Q ;; []~P /\ []~Q ;; []P \/ []Q ;; <>P /\ <>Q ;; P ~> Q
  P \/ Often(Q) ;; P /\ <>[]Q ;; <>[]P \/ []<>Q ;; P \/ (Q /\ []<>P) ;; <>P => []Q ;; <>P <=> <>Q ;; IF P THEN <>Q ELSE []Q
  (<>P \/ []Q) /\ (Q \/ []<>P) ;; WF_x(Go(1)) ;; SF_x(Go(1)) ;; P \/ SF_x(Back) ;; SF_x(Go(1)) /\ SF_x(Go(2)) ;; <><<Back>>_x
  [][x' > x]_x ;; \A v \in 0..1 : <>(x = v) ;; \E v \in 0..1, w \in {1} : [](x = v + w) ;; \A v \in {}, w \in {1} : <>P
  \E <<v, w>> \in {<<0, 1>>, <<1, 2>>} : x = v /\ <>(x = w) ;; LET F(v) == <>(x = v) IN F(1) /\ ~F(2) ;; FALSE \/ (TRUE /\ <>P)
  Often(<<Back>>_x) ;; Often(x' > x)`)("%s has one meaning under each temporal operator", (text) => {
  const prefixes = ["", "[]", "<>", "[]<>", "<>[]"];
  const { formulas, translator, evaluator, satisfies } = read(prefixes.map((prefix) => `${prefix}(${text})`));
  const holds = (f: Formula, lasso: Lasso, at = 0): boolean => {
    const { states, loop } = lasso;
    if ("items" in f) return f.items[f.kind === "and" ? "every" : "some"]((item) => holds(item, lasso, at));
    if ("body" in f)
      return [...states.keys()]
        .slice(Math.min(at, loop))
        [f.kind === "always" ? "every" : "some"]((i) => holds(f.body, lasso, i));
    if (f.kind === "strong") return holds(f.meaning, lasso, at);
    if (f.kind !== "literal") return f.kind === "true";
    const { expr, ofStep } = translator.atoms[f.atom];
    return (
      (ofStep
        ? evaluator.step(expr, states[at], states[at + 1] ?? states[loop])
        : evaluator.state(expr, states[at])) !== f.negated
    );
  };
  for (const [i, expr] of formulas.entries())
    for (const isPositive of [true, false]) {
      const formula = translator.translate(expr, isPositive);
      const alternatives = alternativesOf(formula, translator.table) ?? [];
      const isAccepted = (lasso: Lasso): boolean => {
        const inLoop = (f: Formula): readonly boolean[] =>
          f.temporal
            ? expect.unreachable("a condition is a predicate")
            : lasso.states.map((_, at) => holds(f, lasso, at)).slice(lasso.loop);
        return alternatives.some(
          ({ recurring, persistent, strong, rest }) =>
            holds(rest, lasso) &&
            recurring.every((f) => inLoop(f).includes(true)) &&
            persistent.every((f) => !inLoop(f).includes(false)) &&
            strong.every(({ enabled, taken }) => !inLoop(enabled).includes(true) || inLoop(taken).includes(true)),
        );
      };
      const expected = lassos.map((lasso) => satisfies(lasso, expr) === isPositive).join();
      expect([lassos.map((lasso) => holds(formula, lasso)).join(), lassos.map(isAccepted).join()], prefixes[i]).toEqual(
        [expected, expected],
      );
    }
});

test.each([
  ...rows`P -+-> Q ;; \EE v : <>P ;; \AA v : <>P ;; \A v \in {x} : <>P ;; CASE P -> <>Q`.map(
    (text) => [text, NotCheckable, NoMeaning] as const,
  ),
  ["<>1", EvaluationError, EvaluationError] as const,
  ["\\A v \\in 1 : <>P", EvaluationError, NoMeaning] as const,
  ["\\A v \\in <<1>> : <>P", EvaluationError, NoMeaning] as const,
])("%s has no truth value", (text, ofSearch, ofEvaluator) => {
  const { formulas, translator, satisfies } = read([text]);
  expect(() => translator.translate(formulas[0], true)).toThrow(ofSearch);
  expect(() => satisfies(lassos[0], formulas[0])).toThrow(ofEvaluator);
});

test("only the fairness of disjuncts of Next is known to have a value", () => {
  const known = rows`WF_x(Next) ;; SF_x(Go(1)) ;; WF_<<x>>(Back \/ Go(2)) ;; WF_x(\E v \in {1} : Go(v))`;
  const others = rows`
    WF_x(Go(0)) ;; WF_x(Back \/ Go(0)) ;; WF_x(Other(1)) ;; WF_x(Other(x + 1)) ;; WF_x(Go(1 \div 0)) ;; WF_x(Via(Other))
    WF_x(\E v \in {x} : Go(v)) ;; WF_<<x, 1 \div x>>(Next) ;; WF_x(Back /\ Go(1))`;
  const texts = [...known, ...others];
  const { formulas, translator } = read(texts);
  const atoms = formulas.map((formula) => atomsOf(translator.translate(formula, true)));
  expect(atoms.map(({ length }) => length)).toEqual(texts.map(() => 2));
  expect(texts.filter((_, i) => atoms[i].some((atom) => translator.evaluable.has(atom)))).toEqual(known);
});

test("a formula with too many disjuncts is not expanded", () => {
  const wide = String.raw`\A v \in 1..2 : \E w \in 1..150 : <>(x = v + w)`;
  const { formulas, translator } = read([wide, `<>P \\/ ${wide}`, `<>Q /\\ (<>P \\/ ${wide})`]);
  for (const formula of formulas)
    expect(alternativesOf(translator.translate(formula, true), translator.table)).toBeNull();
});

// Columns: the cycle, a formula F, its role, the judgement of the lasso, and the verdict for the property.
test.each([
  ["0112", "WF_x(Back)", "fairness", "accepted", "violated"],
  ["0", "WF_x(Next)", "fairness", "rejected", null],
  ["02", "[](<>P /\\ <>Q)", "fairness", "rejected", null],
  ["02", "[][]<>Q", "fairness", "rejected", null],
  ["02", "\\A v \\in 1..2 : []<>(x = v)", "fairness", "rejected", null],
  ["02", "\\E v \\in 1..2 : []<>(x = v)", "fairness", "accepted", "violated"],
  ["02", "<>(1 \\div x = 1)", "fairness", "undecided", "unknown"],
  ["01", "x < 3", "CONSTRAINT", "rejected", null],
  ["120", "x < 3", "CONSTRAINT", "rejected", null],
  ["012", "x # 1", "CONSTRAINT", "rejected", null],
  ["02", "x # 1", "CONSTRAINT", "accepted", "violated"],
  ["02", "1 \\div x < 9", "CONSTRAINT", "rejected", null],
  ["02", "\\E v \\in Nat : v = x' + 0 /\\ x' # x", "ACTION_CONSTRAINT", "accepted", "violated"],
  ["02", "\\E v \\in Nat : v = x", "CONSTRAINT", "accepted", "violated"],
  ["02", "[]<>(\\E v \\in Nat : v = x) /\\ <>[][\\E v \\in Nat : v = x']_x", "fairness", "accepted", "violated"],
  ["012", 'TLCGet("level") % 3 = (x + 1) % 3', "CONSTRAINT", "accepted", "violated"],
  ["012", `TLCGet("level") % 3 = x'`, "ACTION_CONSTRAINT", "accepted", "violated"],
  ["012", `<>[](TLCGet("level") = x + 1) /\\ <>[][TLCGet("level") = x + 1]_x`, "fairness", "accepted", "violated"],
  ["002", "x' # x", "ACTION_CONSTRAINT", "accepted", "violated"],
  ["012", "x' > x", "ACTION_CONSTRAINT", "rejected", null],
  ["012", "<>Q", "PROPERTY", "accepted", null],
  ["012", "<>x", "PROPERTY", "accepted", "unknown"],
  ["012", "\\A v \\in {x} : <>Q", "PROPERTY", "accepted", "unknown"],
])("the cycle %s with %s as %s is %s", (path, formula, role, judgement, verdict) => {
  const isFairness = role === "fairness";
  const text = moduleOf(`F == ${formula}\nL == <>(x = 9)\nSpec == P /\\ [][Next]_x ${isFairness ? "/\\ F" : ""}`);
  const problem = problemOf(text, `SPECIFICATION Spec ${isFairness ? "" : `${role} F`} PROPERTY L`);
  const trace = { variables: ["x"], states: [...path].map((x) => ({ values: [Number(x)], action: null })), loop: 0 };
  const { evaluator, atLevel } = createLevelled(problem.program, {});
  expect(judgeLasso(problem, evaluator, trace, atLevel).kind).toBe(judgement);
  const confirm = () => confirmLasso(problem, problem.liveness[0], trace, 0);
  if (verdict === null) expect(confirm).toThrow("is wrong");
  else expect(confirm().kind).toBe(verdict);
});
