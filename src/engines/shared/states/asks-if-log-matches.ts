// Recognizes a POSTCONDITION that means "the log was matched", and whose value does not depend on the order of the search.
import { checksOf } from "../../../core/ir/checks-of.ts";
import { effectOf, mayHave, mayHaveOther } from "../../../core/ir/effects.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Expr, Problem, Program, VariableId } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { evaluatedParts } from "../../../core/ir/reachable.ts";
import type { Value } from "../../../core/value/value.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../../../semantics/evaluator/index.ts";
import { close, type Part, unfoldFully } from "../../../frontend/config/part.ts";
import { tuning } from "../../../runtime/index.ts";

const harmless = ["print", "assert", "outside", "config", "property"] as const;
const hasSearchEffect = mayHaveOther(harmless);
const initHasOtherEffect = mayHaveOther([...harmless, "write-register"]);
const mayExit = mayHave(["exit"]);
const readsRegister = mayHave(["register"]);
const readsStatistic = mayHave(["statistic"], printless);
const readsOtherThanMarks = mayHaveOther([...harmless, "register"], (e, program) =>
  printless(e, program).filter((part) => !isDiameter(part)),
);

/**
 * Whether every search that the spec ends gives its POSTCONDITION the same value. That is so if one variable is a position
 * in a log:
 * - It starts at a constant, and each step keeps it or adds one.
 * - The spec ends the search only at its last value, from which no step advances.
 * - Of the search, the POSTCONDITION reads only how far it got. That is the diameter, if each step that changes the state
 *   advances, or a register that each advancing step raises to the position.
 *
 * Nothing else may read or write registers or statistics. A VIEW is trusted to merge only equivalent states. Any form that
 * is not recognized gives false.
 */
export function asksIfLogMatches(problem: Problem): boolean {
  const { program, init, next, view, postcondition, liveness, checks } = problem;
  if (init === null || next === null || postcondition === null) return false;
  const constraints = checksOf(problem, "restriction").map(({ expr }) => expr);
  const others = [...checks.filter(({ role }) => role !== "restriction"), ...liveness].map(({ expr }) => expr);
  if (![next, ...constraints].some((e) => mayExit(program, e))) return false;
  if (initHasOtherEffect(program, init) || others.some((e) => hasSearchEffect(program, e))) return false;
  if (readsOtherThanMarks(program, postcondition.expr) || (view !== null && viewHasOtherEffect(program, view.expr)))
    return false;
  const evaluator = createEvaluator(program, { writesFiles: () => false });
  return program.variables.some(({ id }) =>
    new Position(problem, id, evaluator).decides(rootOf(init), rootOf(next), postcondition.expr),
  );
}

const viewHasOtherEffect = mayHaveOther([...harmless, "level"]);

const rootOf = (expr: Expr): Part => ({ expr, frames: [] });

/** Like `evaluatedParts`, without the values that are only printed. */
function printless(e: Argument, program: Program): readonly Argument[] {
  return e.kind === "builtin" && effectOf(e) === "print" ? e.arguments.slice(1) : evaluatedParts(e, program);
}

/** Matches `TLCGet("diameter")` and `TLCGet("stats").diameter`. */
function isDiameter(e: Argument): boolean {
  const is = (one: Argument, value: string): boolean => one.kind === "literal" && one.value === value;
  const gets = (one: Argument, key: string): boolean =>
    one.kind === "builtin" && one.operator === "TLCGet" && is(one.arguments[0], key);
  return gets(e, "diameter") || (e.kind === "select" && gets(e.function, "stats") && is(e.argument, "diameter"));
}

/** A condition, and the value that it has on the way to a subexpression. */
type Guard = readonly [condition: Part, value: boolean];

/** A place with an effect on the search: it ends the search, raises a register to the position, or does anything else. */
type Site =
  | { readonly kind: "exit"; readonly guards: readonly Guard[] }
  | { readonly kind: "raise"; readonly key: Value; readonly isPrimed: boolean }
  | { readonly kind: "other" };

/** Tests one variable for being the position in the log. */
class Position {
  readonly #problem: Problem;
  readonly #program: Program;
  readonly #id: VariableId;
  readonly #evaluator: Evaluator;

  constructor(problem: Problem, id: VariableId, evaluator: Evaluator) {
    this.#problem = problem;
    this.#program = problem.program;
    this.#id = id;
    this.#evaluator = evaluator;
  }

  decides(init: Part, next: Part, postcondition: Expr): boolean {
    const keeps = (part: Part): boolean => this.#keptBy(part).includes(this.#id);
    const first = this.#firstValue(init);
    if (first === undefined || !this.#always(next, (part) => keeps(part) || this.#advances(part))) return false;
    const [ofSteps, ofConstraints] = [this.#sites(next, []), this.#constraintSites()];
    const sites = [...ofSteps, ...ofConstraints];
    const last = sites.some(({ kind }) => kind === "other") ? undefined : this.#firstExit(sites, first);
    if (last === undefined || last === first) return false;
    if (!this.#always(next, (part) => keeps(part) || this.#valueAt(part, last) === false, last)) return false;
    if (readsStatistic(this.#program, postcondition) && !this.#isLevel(next)) return false;
    if (!readsRegister(this.#program, postcondition)) return true;
    const [inSteps, all] = [ofSteps, sites].map((list) => list.filter((site) => site.kind === "raise"));
    if (new Set(all.map(({ key }) => key)).size > 1 || inSteps.some(({ isPrimed }) => !isPrimed)) return false;
    return inSteps.length === 0 || this.#always(next, (part) => keeps(part) || this.#raise(part) !== undefined);
  }

  /** Whether the position of each distinct state gives its level. */
  #isLevel(next: Part): boolean {
    const { view } = this.#problem;
    if (view !== null && !this.#variablesIn(rootOf(view.expr)).includes(this.#id)) return false;
    // with the level in the VIEW, even a stuttering step leads to a new state
    const mayStutter = view === null || !hasSearchEffect(this.#program, view.expr);
    const stutters = (part: Part): boolean =>
      mayStutter && new Set(this.#keptBy(part)).size === this.#program.variables.length;
    return this.#always(next, (part) => stutters(part) || this.#advances(part));
  }

  /** An effect in a constraint must not depend on which state has reached a position. */
  #constraintSites(): readonly Site[] {
    const constraints = checksOf(this.#problem, "restriction");
    const sites = constraints.flatMap(({ expr, about }) =>
      this.#sites(rootOf(expr), []).map((site): Site => (about === "step" && site.kind === "raise" ? other : site)),
    );
    return sites.length === 0 || constraints.every(({ expr }) => this.#readsNoOtherVariable(expr)) ? sites : [other];
  }

  /** Returns the least position at which the spec may end the search. */
  #firstExit(sites: readonly Site[], first: number): number | undefined {
    const exits = sites.flatMap((site) =>
      site.kind === "exit" ? [site.guards.map(([part, value]) => [this.#closed(part), value] as const)] : [],
    );
    for (let position = first; position <= first + tuning.check.untilExit.maxLines; position++)
      if (exits.some((guards) => guards.every(([e, value]) => this.#evaluate(e, position) !== !value))) return position;
    return undefined;
  }

  /** Returns the number that a conjunct of Init assigns to the position. */
  #firstValue(given: Part): number | undefined {
    const part = this.#unfolded(given);
    if (part.expr.kind === "and")
      return this.#within(part, part.expr.items)
        .map((item) => this.#firstValue(item))
        .find((one) => one !== undefined);
    const [left, right] = this.#operands(part, "=");
    if (right === undefined || !this.#isPosition(left) || mentionedVariables(this.#program, close(right)).size > 0)
      return undefined;
    const value = this.#valueAt(right, 0);
    return typeof value === "number" ? value : undefined;
  }

  /**
   * Whether each way to take the action passes a conjunct that satisfies `test`, before it writes a register. If the
   * `position` is given, the branches that it excludes do not count.
   */
  #always(given: Part, test: (part: Part) => boolean, position?: number): boolean {
    const part = this.#unfolded(given);
    const { expr } = part;
    const holds = (e: Expr): boolean => this.#always({ ...part, expr: e }, test, position);
    if (test(part)) return true;
    if (expr.kind === "or") return expr.items.every(holds);
    if (expr.kind === "exists") return holds(expr.body);
    if (expr.kind === "case") return [...expr.arms.map(({ value }) => value), expr.other ?? []].flat().every(holds);
    if (expr.kind === "if") {
      const value = position === undefined ? undefined : this.#valueAt({ ...part, expr: expr.condition }, position);
      return (value === false || holds(expr.then)) && (value === true || holds(expr.else));
    }
    if (expr.kind !== "and") return false;
    const passing = expr.items.findIndex(holds);
    const writes = (e: Expr): boolean => setsRegister(this.#program, close({ ...part, expr: e }));
    return passing >= 0 && !expr.items.slice(0, passing).some(writes);
  }

  /** Returns the places in a formula that affect the search. */
  #sites(given: Part, guards: readonly Guard[]): readonly Site[] {
    const part = this.#unfolded(given);
    const { expr } = part;
    if (!hasSearchEffect(this.#program, close(part))) return [];
    const inner = (e: Expr, ...more: readonly (readonly [Expr, boolean])[]): readonly Site[] =>
      this.#sites({ ...part, expr: e }, [
        ...guards,
        ...more.map(([one, value]): Guard => [{ ...part, expr: one }, value]),
      ]);
    const plain = (e: Expr): readonly Site[] => (inner(e).length === 0 ? [] : [other]);
    const raise = this.#raise(part);
    if (raise !== undefined) return [raise];
    const [key, value] = this.#operands(part, "TLCSet").map((operand) => this.#literal(operand));
    if (key === "exit" && value === true) return [{ kind: "exit", guards }];
    const [premise, conclusion] = this.#operands(part, "=>").map((operand) => operand.expr);
    if (conclusion !== undefined) return [...plain(premise), ...inner(conclusion, [premise, true])];
    switch (expr.kind) {
      case "and":
        return expr.items.flatMap((item, i) => inner(item, ...expr.items.slice(0, i).map((e) => [e, true] as const)));
      case "or":
        return expr.items.flatMap((item) => inner(item));
      case "exists":
        return [...expr.bindings.flatMap(({ set }) => plain(set)), ...inner(expr.body)];
      case "if":
        return [
          ...plain(expr.condition),
          ...inner(expr.then, [expr.condition, true]),
          ...inner(expr.else, [expr.condition, false]),
        ];
      default:
        return [other];
    }
  }

  /** Matches `p > TLCGet(k) => TLCSet(k, p)` for the position `p`, primed or not; also with `>=`, reversed, or as an IF. */
  #raise(part: Part): Extract<Site, { kind: "raise" }> | undefined {
    const { expr } = part;
    const isIf = expr.kind === "if" && this.#literal({ ...part, expr: expr.else }) === true;
    const [condition, write] = isIf ? this.#within(part, [expr.condition, expr.then]) : this.#operands(part, "=>");
    if (write === undefined) return undefined;
    const [larger, smaller] = [
      ...this.#operands(condition, ">", "\\geq"),
      ...this.#operands(condition, "<", "\\leq").toReversed(),
    ];
    const [written, value] = this.#operands(write, "TLCSet");
    const [read] = smaller === undefined ? [] : this.#operands(smaller, "TLCGet");
    const key = read && this.#literal(read);
    if (typeof key !== "number" || value === undefined || this.#literal(written) !== key) return undefined;
    const isPrimed = [true, false].find((primed) => [larger, value].every((one) => this.#isPosition(one, primed)));
    return isPrimed === undefined ? undefined : { kind: "raise", key, isPrimed };
  }

  /** Matches `p' = p + 1`. */
  #advances(part: Part): boolean {
    const [left, right] = this.#operands(part, "=");
    const [position, one] = right === undefined ? [] : this.#operands(right, "+");
    return one !== undefined && this.#isPosition(left, true) && this.#isPosition(position) && this.#literal(one) === 1;
  }

  /** Returns the variables that `UNCHANGED` keeps, or the position for `p' = p`. */
  #keptBy(part: Part): readonly VariableId[] {
    if (part.expr.kind === "unchanged") return this.#variablesIn({ ...part, expr: part.expr.body });
    const [left, right] = this.#operands(part, "=");
    return right !== undefined && this.#isPosition(left, true) && this.#isPosition(right) ? [this.#id] : [];
  }

  /** Returns the variables that are elements of nested tuples. */
  #variablesIn(given: Part): readonly VariableId[] {
    const part = this.#unfolded(given);
    if (part.expr.kind === "variable") return [part.expr.variable];
    return part.expr.kind === "tuple"
      ? this.#within(part, part.expr.elements).flatMap((one) => this.#variablesIn(one))
      : [];
  }

  #isPosition(given: Part, isPrimed = false): boolean {
    const part = this.#unfolded(given);
    const { expr } = part;
    if (isPrimed) return expr.kind === "prime" && this.#isPosition({ ...part, expr: expr.body });
    return expr.kind === "variable" && expr.variable === this.#id;
  }

  #valueAt(part: Part, position: number): Value | undefined {
    return this.#evaluate(this.#closed(part), position);
  }

  /** Returns the part as an expression of its own; undefined unless it depends on the position alone. */
  #closed(part: Part): Expr | undefined {
    const e = close(part);
    const isOpen = freeLocals(e).size > 0 || mentionsPrime(this.#program, e) || hasSearchEffect(this.#program, e);
    return isOpen || !this.#readsNoOtherVariable(e) ? undefined : e;
  }

  #evaluate(e: Expr | undefined, position: number): Value | undefined {
    try {
      return (
        e &&
        this.#evaluator.state(
          e,
          this.#program.variables.map(() => position),
        )
      );
    } catch (error) {
      if (error instanceof EvaluationError) return undefined;
      throw error;
    }
  }

  #readsNoOtherVariable(e: Expr): boolean {
    return [...mentionedVariables(this.#program, e)].every((id) => id === this.#id);
  }

  /** Returns the operands of a call of one of these operators; none for any other expression. */
  #operands(given: Part, ...operators: readonly string[]): readonly Part[] {
    const part = this.#unfolded(given);
    const { expr } = part;
    if (expr.kind !== "builtin" || !operators.includes(expr.operator)) return [];
    return this.#within(
      part,
      expr.arguments.filter((one) => one.kind !== "lambda"),
    );
  }

  #literal(part: Part): Value | undefined {
    const { expr } = this.#unfolded(part);
    return expr.kind === "literal" ? expr.value : undefined;
  }

  #within({ frames }: Part, exprs: readonly Expr[]): readonly Part[] {
    return exprs.map((expr) => ({ expr, frames }));
  }

  #unfolded(part: Part): Part {
    return unfoldFully(this.#program, part);
  }
}

const other: Site = { kind: "other" };
const setsRegister = mayHave(["write-register"]);
