// Encodes the condition under which the evaluation of an expression fails, for example by applying a function outside
// its domain. `Lifter.value` is exact only where the evaluation succeeds, so every claim includes this condition.
//
// An operand of the wrong kind is mostly not part of the condition: `Lifter.value` throws NotLifted for it. But that encodes
// functions and sets lazily, so this file encodes their parts too, whether or not the formula uses them.
import { absurd } from "../../src/base/invariant.ts";
import { children } from "../../src/core/ir/children.ts";
import type { Binding, Expr } from "../../src/core/ir/ir.ts";
import { applyArithmetic } from "./arithmetic.ts";
import { isNotBoolean } from "./boolean-operands.ts";
import { comparedCount } from "./compared-count.ts";
import { countedQuorums } from "./counted-quorums.ts";
import { all, any, type Formula, no, not, yes } from "./formula.ts";
import { scopeOfBody } from "./function-value.ts";
import { applyHigherOrder } from "./higher-order.ts";
import { combinations, operand } from "./lift-builtin.ts";
import { encodedAt, functionOf, groundCases, type Lifted, type LiftedSet, NotLifted, same, test } from "./lifted.ts";
import { asFunction, type Lifter, type FirstOrderScope, unsupportedKinds } from "./lifter.ts";
import { foldOfCall, foldOfFunction } from "./set-recursion.ts";
import { truthsUntil } from "./short-circuit.ts";
import { unionOfFunctions } from "./union-of-functions.ts";

/** Returns an over-approximation of the condition under which evaluating `e` fails: it includes operands that
 *  short-circuit evaluation might skip. `isAction`: `e` is a conjunct of Init or Next, where TLC also explores the
 *  disjuncts after a true one. */
export function failures(lifter: Lifter, e: Expr, scope: FirstOrderScope, isAction = false): Formula {
  const encode = (): Formula =>
    encodedAt(e.span, () => lifter.bounded(encodeFailures(lifter, e, scope, isAction), "Bool"));
  return isAction ? encode() : lifter.knownFailures.get(e, scope, lifter.vocabulary, encode);
}

/** Like `failures`, where the value must be a Boolean. Each use of `Lifter.truth` in a goal needs this condition. */
export function formulaFailures(lifter: Lifter, e: Expr, scope: FirstOrderScope, isAction = false): Formula {
  const fails = failures(lifter, e, scope, isAction);
  return fails === yes ? yes : any([fails, isNotBoolean(lifter, e, scope)]);
}

function encodeFailures(lifter: Lifter, e: Expr, scope: FirstOrderScope, isAction: boolean): Formula {
  // `branch` is for a part that is still an action if `e` is one; `failsIn` for a part that is evaluated as a value
  const branch = (x: Expr, inner: FirstOrderScope = scope): Formula => failures(lifter, x, inner, isAction);
  const failsIn = (x: Expr, inner: FirstOrderScope = scope): Formula => failures(lifter, x, inner);
  const testFails = (x: Expr, asAction = false): Formula => formulaFailures(lifter, x, scope, asAction);
  const holds = (x: Expr): Formula => lifter.truth(x, scope);
  // a failure counts only if the conditions lead the evaluation to it
  const under = (conditions: readonly Formula[], fails: () => Formula): Formula =>
    conditions.includes(no) ? no : all([...conditions, fails()]);
  if (e.kind === "literal") return no;
  if (lifter.isFixed(e)) return lifter.tryConstant(e) === null ? yes : no;
  switch (e.kind) {
    case "variable":
      return no;
    case "local":
    case "apply-local": {
      const expansion = lifter.expansion(e.id, e.kind === "local" ? [] : e.arguments, scope);
      return expansion === null ? no : branch(expansion.body, expansion.scope);
    }
    case "apply":
      // the body of a parameter set names its configured elements, which a set of another size need not have
      if (lifter.isParameterSet(e.definition)) return no;
      return (
        foldOfCall(lifter, e, scope)?.fails() ??
        branch(lifter.evaluator.program.definitions[e.definition].body, lifter.applied(e, scope))
      );
    case "let":
      return branch(e.body, lifter.defined(e.definitions, scope));
    case "prime":
      return failsIn(e.body, { ...scope, primed: true });
    case "and":
      return any(
        e.items.map((item, i) =>
          under(truthsUntil(lifter, e.items.slice(0, i), scope, no), () => testFails(item, isAction)),
        ),
      );
    case "or":
      if (isAction) return any(e.items.map((item) => testFails(item, true)));
      return any(
        e.items.map((item, i) =>
          under(truthsUntil(lifter, e.items.slice(0, i), scope, yes).map(not), () => testFails(item)),
        ),
      );
    case "map":
      requireComparable(lifter.set(e, scope));
      return quantifierFailures(lifter, e.bindings, scope, (inner) => failsIn(e.body, inner));
    case "exists":
    case "forall":
      return quantifierFailures(lifter, e.bindings, scope, (inner) => formulaFailures(lifter, e.body, inner, isAction));
    case "function":
      return functionFailures(lifter, e, scope);
    case "set":
      requireComparable(lifter.set(e, scope));
      return any(e.elements.map((x) => failsIn(x)));
    case "filter":
      return countedQuorums(lifter, e, scope) === null
        ? lazyBodyFailures(lifter, [e.binding], e.body, scope, "truth")
        : no;
    case "if":
      return any([
        testFails(e.condition),
        under([holds(e.condition)], () => branch(e.then)),
        under([not(holds(e.condition))], () => branch(e.else)),
      ]);
    case "case": {
      const guards = e.arms.map((arm) => holds(arm.guard));
      const earlierGuardsFail = (i: number): readonly Formula[] => guards.slice(0, i).map(not);
      return any([
        ...e.arms.flatMap((arm, i) => [
          all([...earlierGuardsFail(i), testFails(arm.guard)]),
          under([...earlierGuardsFail(i), guards[i]], () => branch(arm.value)),
        ]),
        all([...earlierGuardsFail(guards.length), e.other === null ? "true" : branch(e.other)]),
      ]);
    }
    case "select": {
      const key = lifter.value(e.argument, scope);
      const outside = test(lifter.value(e.function, scope), (v) => not(functionOf(v)?.domain.has(key) ?? no));
      return any([failsIn(e.function), failsIn(e.argument), outside]);
    }
    case "except":
      return exceptFailures(lifter, e, scope);
    case "builtin":
      return builtinFailures(lifter, e, scope, isAction);
    case "unchanged":
      return any([failsIn(e.body), failsIn(e.body, { ...scope, primed: true })]);
    case "box-action":
    case "angle-action":
      return any([testFails(e.action, isAction), failsIn({ kind: "unchanged", body: e.subscript, span: e.span })]);
    case "tuple":
    case "record":
    case "product":
    case "record-set":
      return any(children(e).map((x) => failsIn(operand(x))));
    case "choose": {
      if (e.set === null) throw new NotLifted("CHOOSE has no set");
      const bindings = [{ variable: e.variable, set: e.set }];
      const hasMatch = lifter.bind(bindings, scope, (inner) => lifter.truth(e.body, inner));
      lifter.value(e, scope); // states the axioms that show a match
      const bodyFails = (inner: FirstOrderScope): Formula => formulaFailures(lifter, e.body, inner);
      return any([quantifierFailures(lifter, bindings, scope, bodyFails), not(hasMatch)]);
    }
    case "enabled":
    case "replaced":
    case "temporal":
    case "unbounded":
      throw new NotLifted(unsupportedKinds[e.kind]);
    default:
      return absurd(e);
  }
}

/** A function fails if its domain does, or its body at some key. */
function functionFailures(lifter: Lifter, e: Extract<Expr, { kind: "function" }>, scope: FirstOrderScope): Formula {
  const fold = foldOfFunction(lifter, e, scope);
  if (fold !== null) return fold.fails();
  if (e.self !== null) requireTermination(lifter.value(e, scope));
  return lazyBodyFailures(lifter, e.bindings, e.body, scopeOfBody(lifter, e, scope), "value");
}

/** An update fails if its path leaves the domain of the function, or if its new value fails. */
function exceptFailures(lifter: Lifter, e: Extract<Expr, { kind: "except" }>, scope: FirstOrderScope): Formula {
  const { span } = e;
  const failsIn = (x: Expr): Formula => failures(lifter, x, scope);
  const ofUpdates = e.updates.map(({ path, at, value }, i) => {
    const updatedSoFar: Expr = i === 0 ? e.base : { ...e, updates: e.updates.slice(0, i) };
    const old = path.reduce<Expr>((f, argument) => ({ kind: "select", function: f, argument, span }), updatedSoFar);
    const definitionOfAt = { id: at, name: "@", parameters: [], body: old, recursive: false, span };
    const newValue: Expr = { kind: "let", definitions: [definitionOfAt], body: value, span };
    const fails = any([failsIn(old), failsIn(newValue)]);
    if (fails !== yes) lifter.value(newValue, scope);
    return fails;
  });
  return any([failsIn(e.base), ...ofUpdates]);
}

/** Throws NotLifted unless the elements of `added` can be compared with those of `set`; otherwise TLC could not build
 *  the set. The formula is built only for that effect. */
function requireComparable(set: LiftedSet, added: LiftedSet = set): void {
  added.sample((v) => set.has(v));
}

/** Throws NotLifted unless the recursion of the function ends at each key, which unfolding it shows. */
function requireTermination(f: Lifted): void {
  test(f, (v) => asFunction(v).domain.some((key) => same(asFunction(v).at(key), asFunction(v).at(key))));
}

/** Returns the condition that a set of the bindings fails, or the body does for some of their elements. */
function quantifierFailures(
  lifter: Lifter,
  bindings: readonly Binding[],
  scope: FirstOrderScope,
  bodyFails: (inner: FirstOrderScope) => Formula,
): Formula {
  const sets = bindings.map((b) => failures(lifter, b.set, scope));
  return any([...sets, lifter.bind(bindings, scope, bodyFails)]);
}

/** Like `quantifierFailures`, for the body of a function or a filter. It also encodes the body, by the method `as`. */
function lazyBodyFailures(
  lifter: Lifter,
  bindings: readonly Binding[],
  body: Expr,
  scope: FirstOrderScope,
  as: "value" | "truth",
): Formula {
  const sets = bindings.map((b) => failures(lifter, b.set, scope));
  const failsAt = (inner: FirstOrderScope): Formula => {
    const fails = (as === "truth" ? formulaFailures : failures)(lifter, body, inner);
    if (fails !== yes) lifter[as](body, inner);
    return fails;
  };
  // a failure occurs only positively in a query, so a filter's sequence or function can be chosen
  return any([...sets, lifter.bind(bindings, scope, failsAt, as === "truth" ? "pick" : "some")]);
}

const connectives: readonly string[] = ["~", "=>", "<=>"];

/** Returns the condition that an operand fails, or that the operator is undefined for the operands. */
function builtinFailures(
  lifter: Lifter,
  e: Extract<Expr, { kind: "builtin" }>,
  scope: FirstOrderScope,
  isAction: boolean,
): Formula {
  const type = unionOfFunctions(e);
  if (type !== null) {
    lifter.value(e, scope); // throws NotLifted unless the operands are sets
    return any(type.operands.map((set) => failures(lifter, set, scope)));
  }
  const higherOrder = applyHigherOrder(lifter, e, scope);
  if (higherOrder !== null)
    return any([
      ...e.arguments.map((x) => (x.kind === "lambda" ? no : failures(lifter, x, scope))),
      higherOrder.fails(),
    ]);
  const [a, b] = e.arguments.map(operand);
  if (e.operator === "=>" && lifter.truth(a, scope) === no) return formulaFailures(lifter, a, scope);
  const counted = comparedCount(lifter, e, scope);
  if (counted !== null) return any(counted.sets.map((set) => failures(lifter, set.body, set.scope)));
  const isTest = (i: number): boolean => connectives.includes(e.operator) || (e.operator === "Assert" && i === 0);
  const ofOperands = e.arguments.map((x, i) =>
    (isTest(i) ? formulaFailures : failures)(lifter, operand(x), scope, isAction && e.operator === "=>" && i === 1),
  );
  if (e.operator === "\\union") requireComparable(lifter.set(a, scope), lifter.set(b, scope));
  if (e.operator === "\\intersect" || e.operator === "\\") {
    const [left, right] = [lifter.set(a, scope), lifter.set(b, scope)];
    // an infinite set, such as `Seq(S)`, may have no sample
    if (right.isFinite === true) requireComparable(left, right);
    else requireComparable(right, left);
  }
  if (e.operator === "UNION") requireComparable(lifter.set(e, scope));
  if (e.operator === "=>") return any([ofOperands[0], all([lifter.truth(a, scope), ofOperands[1]])]);
  if (e.operator === "Assert") {
    lifter.value(b, scope); // TLC evaluates the message even if the condition holds
    return any([...ofOperands, not(lifter.truth(a, scope))]);
  }
  const applied = applyArithmetic(lifter, e, scope);
  if (applied !== null) return any([...ofOperands, applied.fails]);
  if (!e.arguments.every((x) => groundCases(lifter.value(operand(x), scope)) !== null)) {
    lifter.value(e, scope); // throws NotLifted unless the operator has an encoding for these operands
    return any(ofOperands);
  }
  // each operand has finitely many concrete values, so the explicit evaluator tries all combinations
  const undefinedCases = combinations(lifter, e, scope).filter(({ values }) => lifter.applyBuiltin(e, values) === null);
  return any([...ofOperands, ...undefinedCases.map(({ when }) => when)]);
}
