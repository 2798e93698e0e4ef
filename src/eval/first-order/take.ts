import { call } from "../../core/ir/build.ts";
import type { Expr, VariableId } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { mapsSubsets } from "./finite-states.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import { failures } from "./failures.ts";
import { operand } from "./lift-builtin.ts";
import type { Lifted } from "./lifted.ts";
import type { Lifter, Scope, State } from "./lifter.ts";

/** The variables of both states, as far as they have values. */
export interface States {
  readonly now: State;
  readonly next: State;
}

export interface Taking {
  /** The state that the expression gives values to. */
  readonly assigns: keyof States;
  /** Where evaluating it may fail, the formula holds, too. */
  readonly orFails: boolean;
  /** The formula is asked to be satisfiable, so that values can be chosen from sets of sets and functions. Or its negation
   *  is: then a few of these values are enough. */
  readonly isAsked: boolean;
  /** The sets that it gives to variables may be taken to be finite; absent: false. */
  readonly isFinite?: boolean;
  /** The expression is known to assign nothing; absent: false. */
  readonly isTest?: boolean;
}

type Then = (states: States) => Formula;

/** Reads a predicate as TLC does, giving values to variables from left to right: whether it has a way after which `then`
 *  holds. */
export function take(lifter: Lifter, e: Expr, scope: Scope, taking: Taking, then: Then): Formula {
  const { program } = lifter.evaluator;
  const go = (x: Expr, inner: Scope, rest: Then = then): Formula => take(lifter, x, inner, taking, rest);
  const failing = (x: Expr, isAction = false): Formula =>
    taking.orFails ? failures(lifter, x, scope, isAction) : "false";
  const states: States = { now: scope.now, next: scope.next };
  const under = (condition: Formula, rest: () => Formula): Formula =>
    lifter.vocabulary.hasArithmetic && condition === "false" ? condition : all([condition, rest()]);
  const test = asTest(lifter, e, scope, taking);
  if (test !== null) return any([test.fails, under(test.holds, () => then(states))]);
  switch (e.kind) {
    case "and": {
      const visit = (i: number, known: States): Formula =>
        i === e.items.length ? then(known) : go(e.items[i], { ...scope, ...known }, (more) => visit(i + 1, more));
      return visit(0, states);
    }
    case "or":
      return any(e.items.map((item) => go(item, scope)));
    case "exists":
      return any([
        ...e.bindings.map((b) => failing(b.set)),
        lifter.bind(e.bindings, scope, (inner) => go(e.body, inner), taking.isAsked ? picking(lifter, e) : "sample"),
      ]);
    case "if": {
      const condition = lifter.truth(e.condition, scope);
      return any([
        failing(e.condition),
        under(condition, () => go(e.then, scope)),
        under(not(condition), () => go(e.else, scope)),
      ]);
    }
    case "case": {
      const [arm, ...arms] = e.arms;
      if (e.arms.length === 0) return e.other === null ? String(taking.orFails) : go(e.other, scope);
      return go({ kind: "if", condition: arm.guard, then: arm.value, else: { ...e, arms }, span: e.span }, scope);
    }
    case "let":
      return go(e.body, lifter.defined(e.definitions, scope));
    case "apply":
      return go(program.definitions[e.definition].body, lifter.applied(e, scope));
    case "local":
    case "apply-local": {
      const expansion = lifter.expansion(e.id, e.kind === "local" ? [] : e.arguments, scope);
      if (expansion !== null) return go(expansion.body, expansion.scope);
      break;
    }
    case "unchanged":
      return unchanged(lifter, e, scope, taking, then);
    case "builtin": {
      const [a, b] = e.arguments;
      const variable = ["=", "\\in", "\\subseteq"].includes(e.operator)
        ? assigned(throughNames(program, operand(a)), taking)
        : null;
      if (variable === null || scope[taking.assigns][variable] !== undefined) break;
      const put = (value: Lifted): Formula => then(withValue(states, taking, variable, value));
      const right = e.operator === "\\subseteq" ? { ...call("SUBSET", operand(b)), span: e.span } : operand(b);
      if (e.operator === "=") return any([failing(right), put(lifter.value(right, scope))]);
      return any([failing(right), chosen(lifter, right, scope, taking, put)]);
    }
    default:
  }
  return any([failing(e, true), under(lifter.truth(e, scope), () => then(states))]);
}

/** Returns the truth and the failure of a branching formula that assigns nothing, so that what follows it is encoded once
 *  and not for each branch. Null for any other formula. */
function asTest(
  lifter: Lifter,
  e: Expr,
  scope: Scope,
  taking: Taking,
): { readonly holds: Formula; readonly fails: Formula } | null {
  const isBranching = e.kind === "or" || e.kind === "exists" || e.kind === "if";
  if (!isBranching || taking.isTest === true || !lifter.vocabulary.hasArithmetic) return null;
  let assigns = false;
  const holds = take(lifter, e, scope, { ...taking, orFails: false, isTest: true }, ({ now, next }) => {
    assigns ||= now !== scope.now || next !== scope.next;
    return yes;
  });
  if (assigns) return null;
  return { holds, fails: taking.orFails ? take(lifter, e, scope, { ...taking, isTest: true }, () => no) : no };
}

const shiftsIndices = reaches((e) => e.kind === "builtin" && (e.operator === "Tail" || e.operator === "SubSeq"));

/** An action that shifts one of several sequences gets a disjunct for each value of its parameters. With a symbolic
 *  parameter, a quantifier would apply one function to both `i` and `i + 1`, and Z3 misses the instances. */
const picking = (lifter: Lifter, e: Expr): "pick" | "split" =>
  shiftsIndices(lifter.evaluator.program, e) ? "split" : "pick";

/** Whether `put` holds for an element of the type. */
function chosen(lifter: Lifter, type: Expr, scope: Scope, taking: Taking, put: (value: Lifted) => Formula): Formula {
  const { vocabulary, evaluator } = lifter;
  const set = lifter.set(type, scope);
  if (!taking.isAsked) return set.sample(put);
  const isFinite = taking.isFinite === true && freeLocals(type).size === 0 && !mapsSubsets(evaluator.program, type);
  const choosing = (isOn: boolean, make: () => Formula): Formula => {
    const before = vocabulary.choosesFiniteSets;
    vocabulary.choosesFiniteSets = isOn;
    const formula = make();
    vocabulary.choosesFiniteSets = before;
    return formula;
  };
  return choosing(isFinite, () => set.pick((value) => choosing(false, () => put(value))));
}

function withValue(states: States, { assigns }: Taking, variable: VariableId, value: Lifted): States {
  const changed = [...states[assigns]];
  changed[variable] = value;
  return { ...states, [assigns]: changed };
}

/** The variable that may get a value where this stands on the left. */
function assigned(e: Expr, { assigns }: Taking): VariableId | null {
  const variable = assigns === "next" && e.kind === "prime" ? e.body : e;
  return variable.kind === "variable" && (assigns === "now" || e.kind === "prime") ? variable.variable : null;
}

function unchanged(
  lifter: Lifter,
  e: Extract<Expr, { kind: "unchanged" }>,
  scope: Scope,
  taking: Taking,
  then: Then,
): Formula {
  const { body, span } = e;
  if (body.kind === "tuple") {
    const items = body.elements.map((x): Expr => ({ kind: "unchanged", body: x, span }));
    return take(lifter, { kind: "and", items, span }, scope, taking, then);
  }
  if (body.kind === "apply" && body.arguments.length === 0) {
    const inner = lifter.evaluator.program.definitions[body.definition].body;
    return take(lifter, { kind: "unchanged", body: inner, span }, scope, taking, then);
  }
  const equal = { kind: "builtin", operator: "=", arguments: [{ kind: "prime", body, span }, body], span } as const;
  return take(lifter, equal, scope, taking, then);
}
