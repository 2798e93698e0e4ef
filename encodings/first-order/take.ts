// The first-order encoding of Init and of actions. It is in continuation-passing style: each conjunct passes the states
// that it has assigned so far to the encoding of the conjuncts after it.
import { call } from "../../src/core/ir/build.ts";
import type { Expr, Program, VariableId } from "../../src/core/ir/ir.ts";
import { throughNames } from "../../src/core/ir/through-names.ts";
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import { reaches } from "../../src/core/ir/reaches.ts";
import { mapsSubsets } from "./finite-states.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import { failures, formulaFailures } from "./failures.ts";
import { operand } from "./lift-builtin.ts";
import { encodedAt, type Lifted, notEncodable } from "./lifted.ts";
import type { Lifter, FirstOrderScope, State } from "./lifter.ts";

/** The current and the next state, whose variables may be unassigned. */
export interface States {
  readonly now: State;
  readonly next: State;
}

export interface AssignmentMode {
  /** The state whose variables the predicate assigns. */
  readonly assigns: keyof States;
  /** The formula also holds where evaluating the predicate may fail. */
  readonly orFails: boolean;
  /** True if the formula occurs positively in a satisfiability query, so that choices can be Skolemized. False if it is
   *  negated; a sample of the choices is then enough. */
  readonly isPositive: boolean;
  /** The sets that it assigns to variables may be assumed finite. Default false. */
  readonly isFinite?: boolean;
  /** The predicate is known to assign nothing. Default false. */
  readonly isTest?: boolean;
}

/** Encodes what follows a predicate, given the variables that it has assigned. */
type Continuation = (states: States) => Formula;

/** Encodes Init or an action as TLC evaluates it, assigning variables from left to right. Returns the formula that some
 *  branch of the predicate is enabled and `then` holds of the resulting states. */
export function take(
  lifter: Lifter,
  e: Expr,
  scope: FirstOrderScope,
  mode: AssignmentMode,
  then: Continuation,
): Formula {
  return encodedAt(e.span, () => takeByKind(lifter, e, scope, mode, then));
}

function takeByKind(
  lifter: Lifter,
  e: Expr,
  scope: FirstOrderScope,
  mode: AssignmentMode,
  then: Continuation,
): Formula {
  const { program } = lifter.evaluator;
  const encode = (x: Expr, inner: FirstOrderScope, rest: Continuation = then): Formula =>
    take(lifter, x, inner, mode, rest);
  const failing = (x: Expr, isAction = false): Formula =>
    mode.orFails ? formulaFailures(lifter, x, scope, isAction) : no;
  const states: States = { now: scope.now, next: scope.next };
  const under = (condition: Formula, rest: () => Formula): Formula =>
    condition === no ? no : all([condition, rest()]);
  const test = asTest(lifter, e, scope, mode);
  if (test !== null) return any([test.fails, under(test.holds, () => then(states))]);
  switch (e.kind) {
    case "and": {
      const visit = (i: number, known: States): Formula =>
        i === e.items.length ? then(known) : encode(e.items[i], { ...scope, ...known }, (more) => visit(i + 1, more));
      return visit(0, states);
    }
    case "or":
      return any(e.items.map((item) => encode(item, scope)));
    case "exists":
      return any([
        ...e.bindings.map((b) => (mode.orFails ? failures(lifter, b.set, scope) : no)),
        lifter.bind(
          e.bindings,
          scope,
          (inner) => encode(e.body, inner),
          mode.isPositive ? quantifierFor(lifter, e) : "sample",
        ),
      ]);
    case "if": {
      const condition = lifter.truth(e.condition, scope);
      return any([
        failing(e.condition),
        under(condition, () => encode(e.then, scope)),
        under(not(condition), () => encode(e.else, scope)),
      ]);
    }
    case "case": {
      const [arm, ...arms] = e.arms;
      if (e.arms.length === 0) return e.other === null ? String(mode.orFails) : encode(e.other, scope);
      return encode({ kind: "if", condition: arm.guard, then: arm.value, else: { ...e, arms }, span: e.span }, scope);
    }
    case "let":
      return encode(e.body, lifter.defined(e.definitions, scope));
    case "apply":
      return encode(program.definitions[e.definition].body, lifter.applied(e, scope));
    case "local":
    case "apply-local": {
      const expansion = lifter.expansion(e.id, e.kind === "local" ? [] : e.arguments, scope);
      if (expansion !== null) return encode(expansion.body, expansion.scope);
      break;
    }
    case "unchanged":
      return unchanged(lifter, e, scope, mode, then);
    case "builtin": {
      if (e.operator === "\\cdot" && mode.assigns === "next") return composed(lifter, e, scope, mode, then);
      const assignment = asAssignment(lifter, e, scope, mode, then);
      if (assignment !== null) return assignment;
      break;
    }
    default:
  }
  // anything else is a condition on the variables that are assigned so far
  return any([failing(e, true), under(lifter.truth(e, scope), () => then(states))]);
}

/** Encodes `A \cdot B`. A assigns a state of its own, from which B goes on with what is assigned so far. */
function composed(
  lifter: Lifter,
  e: Extract<Expr, { kind: "builtin" }>,
  scope: FirstOrderScope,
  mode: AssignmentMode,
  then: Continuation,
): Formula {
  const { program } = lifter.evaluator;
  const [first, second] = e.arguments.map(operand);
  if (hasLocalOfState(program, e, scope.locals))
    notEncodable("\\cdot is applied to a parameter or LET definition that depends on the state");
  return take(lifter, first, { ...scope, next: [] }, mode, ({ next: between }) => {
    if (program.variables.some(({ id }) => between[id] === undefined && lifter.openInteger(id) === null))
      notEncodable("the first action of \\cdot leaves a variable unassigned");
    return take(lifter, second, { ...scope, now: between }, mode, ({ next }) => then({ now: scope.now, next }));
  });
}

const mentionsVariable = reaches((e) => e.kind === "variable");

/** Whether a free local may stand for an expression with variables, whose value depends on the state that reads it. */
function hasLocalOfState(program: Program, e: Expr, locals: FirstOrderScope["locals"]): boolean {
  return freeLocals(e)
    .keys()
    .some((id) => {
      const bound = locals.get(id);
      if (bound?.kind !== "expression") return bound === undefined;
      if (bound.recursiveName !== undefined || mentionsVariable(program, bound.body)) return true;
      return hasLocalOfState(program, bound.body, bound.locals);
    });
}

/** Encodes `x = e`, `x \in S` or `x \subseteq S` as an assignment to x. Returns null for any other formula, and if x is
 *  already assigned. */
function asAssignment(
  lifter: Lifter,
  e: Extract<Expr, { kind: "builtin" }>,
  scope: FirstOrderScope,
  mode: AssignmentMode,
  then: Continuation,
): Formula | null {
  if (!["=", "\\in", "\\subseteq"].includes(e.operator)) return null;
  const [a, b] = e.arguments;
  const variable = assigned(lifter, operand(a), scope, mode.assigns);
  if (variable === null || scope[mode.assigns][variable] !== undefined) return null;
  const put = (value: Lifted): Formula => then(withValue({ now: scope.now, next: scope.next }, mode, variable, value));
  const right = e.operator === "\\subseteq" ? { ...call("SUBSET", operand(b)), span: e.span } : operand(b);
  const fails = mode.orFails ? failures(lifter, right, scope) : no;
  if (e.operator === "=") return any([fails, put(lifter.value(right, scope))]);
  return any([fails, chooseFrom(lifter, right, scope, mode, put)]);
}

/** Returns the truth and the failure of a branching formula that assigns nothing, so that what follows it is encoded
 *  once and not for each branch. Null for any other formula. */
function asTest(
  lifter: Lifter,
  e: Expr,
  scope: FirstOrderScope,
  mode: AssignmentMode,
): { readonly holds: Formula; readonly fails: Formula } | null {
  const isBranching = e.kind === "or" || e.kind === "exists" || e.kind === "if";
  if (!isBranching || mode.isTest === true) return null;
  let assigns = false;
  const holds = take(lifter, e, scope, { ...mode, orFails: false, isTest: true }, ({ now, next }) => {
    assigns ||= now !== scope.now || next !== scope.next;
    return yes;
  });
  if (assigns) return null;
  return { holds, fails: mode.orFails ? take(lifter, e, scope, { ...mode, isTest: true }, () => no) : no };
}

const shiftsIndices = reaches((e) => e.kind === "builtin" && (e.operator === "Tail" || e.operator === "SubSeq"));

/** Selects how the `\E` of an action is encoded. It is normally Skolemized. But an action that shifts one of several
 *  sequences gets a disjunct for each value of its parameters: with a symbolic parameter, a quantifier would apply one
 *  function to both `i` and `i + 1`, and Z3 misses the instances. */
const quantifierFor = (lifter: Lifter, e: Expr): "pick" | "split" =>
  shiftsIndices(lifter.evaluator.program, e) ? "split" : "pick";

/** Returns the formula that `put` holds for some element of the type. */
function chooseFrom(
  lifter: Lifter,
  type: Expr,
  scope: FirstOrderScope,
  mode: AssignmentMode,
  put: (value: Lifted) => Formula,
): Formula {
  const { vocabulary, evaluator } = lifter;
  const set = lifter.set(type, scope);
  if (!mode.isPositive) return set.sample(put);
  const isFinite = mode.isFinite === true && freeLocals(type).size === 0 && !mapsSubsets(evaluator.program, type);
  const withFiniteSets = (isOn: boolean, make: () => Formula): Formula => {
    const before = vocabulary.choosesFiniteSets;
    vocabulary.choosesFiniteSets = isOn;
    const formula = make();
    vocabulary.choosesFiniteSets = before;
    return formula;
  };
  // only this choice is assumed finite, not those that the continuation makes
  return withFiniteSets(isFinite, () => set.pick((value) => withFiniteSets(false, () => put(value))));
}

function withValue(states: States, { assigns }: AssignmentMode, variable: VariableId, value: Lifted): States {
  const changed = [...states[assigns]];
  changed[variable] = value;
  return { ...states, [assigns]: changed };
}

/** Returns the variable that `e` assigns as the left side of `=` or `\in`; null if it is not such a variable. */
function assigned(lifter: Lifter, written: Expr, scope: FirstOrderScope, state: keyof States): VariableId | null {
  const e = throughNames(lifter.evaluator.program, written);
  const argument = e.kind === "local" ? lifter.expansion(e.id, [], scope) : null;
  if (argument !== null) return assigned(lifter, argument.body, argument.scope, state);
  if (state === "next") return e.kind === "prime" ? assigned(lifter, e.body, scope, "now") : null;
  // an open integer has the form of a variable, but `N = 3` only tests it
  return e.kind === "variable" && lifter.openInteger(e.variable) === null ? e.variable : null;
}

/** Encodes `UNCHANGED e` as `e' = e`, after splitting tuples and unfolding names so that it assigns each variable. */
function unchanged(
  lifter: Lifter,
  e: Extract<Expr, { kind: "unchanged" }>,
  scope: FirstOrderScope,
  mode: AssignmentMode,
  then: Continuation,
): Formula {
  const { body, span } = e;
  if (body.kind === "tuple") {
    const items = body.elements.map((x): Expr => ({ kind: "unchanged", body: x, span }));
    return take(lifter, { kind: "and", items, span }, scope, mode, then);
  }
  if (body.kind === "apply" && body.arguments.length === 0) {
    const inner = lifter.evaluator.program.definitions[body.definition].body;
    return take(lifter, { kind: "unchanged", body: inner, span }, scope, mode, then);
  }
  const argument = body.kind === "local" ? lifter.expansion(body.id, [], scope) : null;
  if (argument !== null) return take(lifter, { ...e, body: argument.body }, argument.scope, mode, then);
  const equal = { kind: "builtin", operator: "=", arguments: [{ kind: "prime", body, span }, body], span } as const;
  return take(lifter, equal, scope, mode, then);
}
