// Enumerates the branches of Next for branch coverage. Each comes with a copy of the program in which it is disabled.
import { noSpan, type Span } from "../../base/span.ts";
import { call, junction, literal } from "../../core/ir/build.ts";
import type { DefId, Definition, Expr, Program } from "../../core/ir/ir.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { keyOf } from "../../semantics/actions/index.ts";
import type { Goal } from "./goal.ts";
import type { Target } from "./target-steps.ts";
import { valueBranches } from "./value-branches.ts";

/** A branch of an action, with a program in which it is disabled. A step covers the branch if that step is impossible
 *  in the program `without` it. Branches share a goal if an action uses one value in several conjuncts. */
export interface Branch {
  readonly goal: Goal;
  readonly without: Program;
  readonly target: Target;
}

/** Returns the program with `part` in place of the current subexpression. `added` are the definitions that `part`
 *  needs. */
type Replace = (part: Expr, added?: readonly Definition[]) => Program;

/** The context of a subexpression of Next. */
interface Position {
  /** The name of the innermost action around it; null in Next itself. */
  readonly action: string | null;
  /** The operators between the action and this subexpression. */
  readonly enclosing: readonly DefId[];
  /** Inside a conjunction, where a definition no longer names the step. */
  readonly isConjunct: boolean;
  /** No conjunction or conditional lies between Next and here, so an action here labels its steps, and is a goal. */
  readonly mayLabel: boolean;
  readonly replace: Replace;
}

/** Returns the branches in source order: the disjuncts of each action and those of the operators in its guards, and the
 *  arms of IF and CASE in it and in its values. A disjunct that is itself an action is left out. */
export function branchesOf(program: Program, next: Expr): readonly Branch[] {
  const finder = new BranchFinder(program, next);
  finder.walk(next, { action: null, enclosing: [], isConjunct: false, mayLabel: true, replace: () => program });
  return finder.found;
}

/** In the IR, constants have level 0, state functions level 1 and actions level 2. */
const actionLevel = 2;

class BranchFinder {
  readonly found: Branch[] = [];
  readonly #program: Program;
  readonly #visitedActions = new Set<DefId>();
  readonly #valueBranches: ReturnType<typeof valueBranches>;
  readonly #valueGoals = new Map<string, Goal>();

  constructor(program: Program, next: Expr) {
    this.#program = program;
    this.#valueBranches = valueBranches(program, next);
  }

  walk(e: Expr, at: Position): void {
    // `rebuild` returns `e` with another expression in the place of one child.
    const childPosition = (rebuild: (part: Expr) => Expr): Position => ({
      ...at,
      isConjunct: at.isConjunct || e.kind === "and",
      mayLabel: at.mayLabel && !["and", "if", "case"].includes(e.kind),
      replace: (part, added) => at.replace(rebuild(part), added),
    });
    const visitOperands = (elements: readonly Expr[], isAfter = false): void =>
      this.#values({ kind: "tuple", elements, span: e.span }, e, at, isAfter);
    const visitArm = (arm: Expr, rebuild: (part: Expr) => Expr): void => this.#branch(arm, childPosition(rebuild));
    switch (e.kind) {
      case "and":
      case "or":
        for (const [i, item] of e.items.entries()) {
          const position = childPosition((part) => ({ ...e, items: e.items.with(i, part) }));
          if (e.kind === "or" && e.items.length > 1) this.#branch(item, position, e.items.toSpliced(i, 1));
          else this.walk(item, position);
        }
        return;
      case "if":
        visitOperands([e.condition]);
        visitArm(e.then, (part) => ({ ...e, then: part }));
        visitArm(e.else, (part) => ({ ...e, else: part }));
        return;
      case "case":
        visitOperands([{ kind: "or", items: e.arms.map(({ guard }) => guard), span: e.span }]);
        for (const [i, arm] of e.arms.entries())
          visitArm(arm.value, (value) => ({ ...e, arms: e.arms.with(i, { ...arm, value }) }));
        if (e.other !== null) visitArm(e.other, (other) => ({ ...e, other }));
        return;
      case "exists":
      case "let":
        if (e.kind === "exists") visitOperands(e.bindings.map(({ set }) => set));
        return this.walk(
          e.body,
          childPosition((body) => ({ ...e, body })),
        );
      case "apply":
        visitOperands(
          e.arguments.filter((argument) => argument.kind !== "lambda"),
          at.isConjunct,
        );
        return this.#apply(e, at);
      default:
        return this.#values(e, e, at, true);
    }
  }

  /** Records a disjunct or an arm as a branch, which is disabled by replacing it with FALSE, and walks into it. */
  #branch(part: Expr, at: Position, otherDisjuncts: readonly Expr[] = []): void {
    const span = writtenSpan(part);
    // a step depends on a disjunct of a guard only if the others are false
    const otherGuards = otherDisjuncts.filter((other) => !mentionsPrime(this.#program, other));
    if (at.action !== null && span !== null && !(at.mayLabel && isAction(this.#program, part)))
      this.found.push({
        goal: { kind: "branch", name: at.action, after: null, span },
        without: at.replace(booleanAt(false, part)),
        target: { expr: part, test: call("~", junction("or", otherGuards)), action: at.action },
      });
    this.walk(part, at);
  }

  /** Records the IF and CASE arms inside `value`, a part of `formula`. Such an arm cannot be replaced by FALSE, so it
   *  is disabled by a test of its path condition. With `isAfter`, the test follows the formula; otherwise it precedes
   *  it. */
  #values(value: Expr, formula: Expr, { action, replace }: Position, isAfter: boolean): void {
    if (action === null) return;
    for (const { arm, condition, definitions } of this.#valueBranches(value)) {
      const span = writtenSpan(arm);
      if (span === null) continue;
      const fresh: Goal = { kind: "branch", name: action, after: null, span };
      const goal = this.#valueGoals.get(keyOf(fresh)) ?? fresh;
      this.#valueGoals.set(keyOf(goal), goal);
      // an IF without a span does not change the label of a step
      const unlessTaken = (rest: Expr): Expr => ({
        kind: "if",
        condition,
        then: booleanAt(false, arm),
        else: rest,
        span: noSpan,
      });
      const guarded: Expr = isAfter
        ? { kind: "and", items: [formula, unlessTaken(booleanAt(true, arm))], span: formula.span }
        : unlessTaken(formula);
      this.found.push({
        goal,
        without: replace(guarded, definitions),
        target: { expr: arm, test: literal(true), action },
      });
    }
  }

  /** Walks into a definition. An action is walked once, and changed in place; any other operator at each call. */
  #apply(e: Extract<Expr, { kind: "apply" }>, at: Position): void {
    const { definitions } = this.#program;
    const definition = definitions[e.definition];
    const { id, level, name, body } = definition;
    if (level === actionLevel) {
      if (this.#visitedActions.has(id)) return;
      this.#visitedActions.add(id);
      const replace: Replace = (part, added = []) => ({
        ...this.#program,
        definitions: [...definitions.with(id, { ...definition, body: part }), ...added],
      });
      return this.walk(body, { ...at, action: name, enclosing: [], isConjunct: false, replace });
    }
    if (at.enclosing.includes(id)) return; // a recursive call
    // Change a copy, because other actions apply the operator as well.
    const replace: Replace = (part, added = []) => {
      const copy = (definitions.length + added.length) as DefId; // ids are indices
      return at.replace({ ...e, definition: copy }, [...added, { ...definition, id: copy, body: part }]);
    };
    this.walk(body, { ...at, enclosing: [...at.enclosing, id], replace });
  }
}

/** Returns the text of a branch; null if only a translation has the branch. A case of Quint's `match` is under a LET. */
function writtenSpan(e: Expr): Span | null {
  if (e.span.start < e.span.end) return e.span;
  return e.kind === "let" ? writtenSpan(e.body) : null;
}

const booleanAt = (value: boolean, { span }: Expr): Expr => ({ kind: "literal", value, span });

/** Whether an expression is an application of an action, possibly under `\E`. */
function isAction(program: Program, e: Expr): boolean {
  if (e.kind === "exists") return isAction(program, e.body);
  if (e.kind === "and" || e.kind === "or") return e.items.length === 1 && isAction(program, e.items[0]);
  return e.kind === "apply" && program.definitions[e.definition].level === actionLevel;
}
