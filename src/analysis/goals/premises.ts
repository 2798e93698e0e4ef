// Antecedent failure (Beatty and Bryant, DAC 1994): `P => Q` says nothing about Q if P is never true.
import { remember } from "../../base/remember.ts";
import type { Span } from "../../base/span.ts";
import { call, literal } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Expr, Level, Problem, Program } from "../../core/ir/ir.ts";
import { close, defining, type Frame, lookUp, type Part, unfold, unfoldFully } from "../../frontend/config/part.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { tuning } from "../../runtime/index.ts";
import { type Goal, withinConstraints } from "./goal.ts";

/** The left side of `=>` or `~>`, or the set of a quantifier, under the quantifiers and conditions around it. */
export interface Premise extends Goal {
  readonly kind: "premise";
  /** It says that the set at `span` is not empty. */
  readonly isSet: boolean;
  /** The part of the property that holds trivially if the premise is never true. */
  readonly guards: "property" | "conjunct" | "subformula";
  /** The index of the premise around it, which is true wherever this one is; null if there is none. */
  readonly parent: number | null;
}

/** The position of a subformula in its property. */
interface Position extends Pick<Premise, "name" | "guards" | "parent"> {
  readonly frames: readonly Frame[];
  readonly about: Check["about"];
  /** The property requires the subformula to be false. */
  readonly isNegated: boolean;
}

/** Returns the premises of all invariants and properties, outermost first. A premise counts wherever its property is
 *  evaluated: for a temporal property, only within the constraints. A problem always gets the same objects. */
export const premisesOf = remember(collectPremises, new WeakMap<Problem, readonly Premise[]>());

function collectPremises(problem: Problem): readonly Premise[] {
  const safety = checksOf(problem, "required");
  const temporal = problem.liveness.map((part) => ({ ...part, about: "initial state" }) as const);
  const collector = new PremiseCollector(problem.program);
  const collect = ({ name, expr, about }: Omit<Check, "role">): void => {
    const guards = [...safety, ...temporal].filter((part) => part.name === name).length > 1 ? "conjunct" : "property";
    collector.visits = 0;
    collector.visit(expr, { name, guards, parent: null, frames: [], about, isNegated: false });
  };
  safety.forEach(collect);
  const firstTemporal = collector.premises.length;
  temporal.forEach(collect);
  return collector.premises.map((premise, i) => {
    const { negations } = premise;
    // an action property also says something about a state that has no step, or only stuttering steps
    const isAboutSource = negations.every(({ about, expr }) => about === "step" && levelOf(problem.program, expr) < 2);
    if (isAboutSource) return withinConstraints(problem, aboutStates(premise));
    return i < firstTemporal ? premise : withinConstraints(problem, premise);
  });
}

const aboutStates = (premise: Premise): Premise => ({
  ...premise,
  negations: premise.negations.map(({ expr }) => ({ about: "state", expr })),
});

const under = (at: Position, frame: Frame): Position => ({ ...at, frames: [...at.frames, frame] });
const unless = (at: Position, condition: Expr): Position => under(at, { kind: "unless", condition });

/** Whether two frames bind one local, as nested calls of a higher-order operator do. `close` would confuse them. */
function rebinds(frames: readonly Frame[]): boolean {
  const ids = frames.flatMap((frame) => (frame.kind === "definitions" ? frame.definitions.map(({ id }) => id) : []));
  return new Set(ids).size < ids.length;
}

class PremiseCollector {
  readonly premises: Premise[] = [];
  /** Counts the subformulas of one property, since unfolding definitions may take exponential time. */
  visits = 0;
  readonly #program: Program;

  constructor(program: Program) {
    this.#program = program;
  }

  visit(e: Expr, at: Position): void {
    if (++this.visits > tuning.goals.maxSubformulas) return;
    switch (e.kind) {
      case "and":
      case "or":
        return this.#junction(e, at);
      case "forall":
      case "exists":
        return (e.kind === "exists") === at.isNegated ? this.#universal(e, at) : undefined;
      case "if":
        this.visit(e.then, { ...unless(at, call("~", e.condition)), guards: "subformula" });
        return this.visit(e.else, { ...unless(at, e.condition), guards: "subformula" });
      case "builtin": {
        const [left, right] = e.arguments.filter((argument) => argument.kind !== "lambda");
        if (e.operator === "~") return this.visit(left, { ...at, isNegated: !at.isNegated });
        return e.operator === "=>" && !at.isNegated ? this.#implication(left, right, at) : undefined;
      }
      case "box-action": // the action is also evaluated on the steps that leave its subscript unchanged
        return at.isNegated ? undefined : this.visit(e.action, { ...at, about: "step" });
      case "temporal":
        return this.#temporal(e, at);
      default: {
        // the premises inside a library operator are not the user's
        if (e.kind === "apply" && this.#program.definitions[e.definition].span.file.startsWith("<")) return;
        const inner = unfold(this.#program, { expr: e, frames: at.frames });
        if (inner !== null && !rebinds(inner.frames)) this.visit(inner.expr, { ...at, frames: inner.frames });
      }
    }
  }

  #junction({ kind, items }: Extract<Expr, { kind: "and" | "or" }>, at: Position): void {
    if (items.length === 1) return this.visit(items[0], at);
    const isConjunction = (kind === "or") === at.isNegated;
    // the disjuncts of an action property are the actions of another spec
    if (!isConjunction && at.about === "step") return;
    const isTopLevel = isConjunction && at.parent === null && at.guards !== "subformula";
    let position: Position = { ...at, guards: isTopLevel ? "conjunct" : "subformula" };
    for (const item of items) {
      this.visit(item, position);
      // a conjunct that the property requires is true anyway
      if (!isConjunction || at.guards === "subformula")
        position = unless(position, kind === "and" ? call("~", item) : item);
    }
  }

  #universal({ bindings, body }: Extract<Expr, { kind: "forall" | "exists" }>, at: Position): void {
    let inner = at;
    for (const [i, binding] of bindings.entries()) {
      const { set } = binding;
      const isRepeated = bindings[i - 1]?.set.span.start === set.span.start; // as in `\A x, y \in S`
      const isPremise = !isRepeated && this.#dependsOnState(set, at) && !this.#isRefutation(body, at);
      inner = under(inner, { kind: "forall", bindings: [binding] });
      if (isPremise) inner = this.#add(inner, this.#spanOf({ expr: set, frames: at.frames }), true);
    }
    this.visit(body, inner);
  }

  #implication(premise: Expr, conclusion: Expr, at: Position): void {
    if (this.#isRefutation(conclusion, at)) return;
    const part = { expr: premise, frames: at.frames };
    const { expr, frames } = unfoldFully(this.#program, part);
    if (expr.kind !== "temporal")
      this.visit(conclusion, this.#add(unless(at, call("~", premise)), this.#spanOf(part), false));
    else if (expr.operator === "eventually" && this.#levelOf(at) === 0)
      this.#implication(expr.arguments[0], literal(true), { ...at, frames, about: "state" });
  }

  /** The conditions around a temporal operator are about another state than its operand, so they must be constant. */
  #temporal({ operator, arguments: [first, second] }: Extract<Expr, { kind: "temporal" }>, at: Position): void {
    if (at.isNegated || this.#levelOf(at) > 0) return;
    if (operator === "always" || operator === "eventually") this.visit(first, { ...at, about: "state" });
    else if (operator === "leads-to" && !this.#isRefutation(second, at))
      this.#implication(first, literal(true), { ...at, about: "state" });
  }

  /** Adds the goal that evaluation gets to this position, and returns the position below it. */
  #add(at: Position, span: Span, isSet: boolean): Position {
    const { name, guards, parent, frames } = at;
    const level = this.#levelOf(at);
    if (level === 3) return at;
    const expr = close({ expr: { ...literal(false), span }, frames });
    const negations = [{ about: level === 2 ? "step" : at.about, expr }] as const;
    this.premises.push({ kind: "premise", name, span, negations, isSet, guards, parent });
    return { ...at, parent: this.premises.length - 1 };
  }

  /** Returns the level of the quantifiers and conditions around a position. */
  #levelOf({ frames }: Position): Level {
    return levelOf(this.#program, close({ expr: literal(false), frames }));
  }

  /** An element of a set that depends on the state does so too. */
  #dependsOnState(expr: Expr, { frames }: Position): boolean {
    const scope = frames.flatMap((frame): readonly Frame[] => {
      if (frame.kind !== "forall") return frame.kind === "unless" ? [] : [frame];
      return frame.bindings.flatMap(({ variable, set }) =>
        [variable, ...(variable.tuple ?? [])].map((local) => defining(local, set)),
      );
    });
    return levelOf(this.#program, close({ expr, frames: scope })) > 0;
  }

  /** `P => FALSE` says on purpose that P is never true. */
  #isRefutation(conclusion: Expr, { frames, isNegated }: Position): boolean {
    const { expr } = unfoldFully(this.#program, { expr: conclusion, frames });
    return expr.kind === "literal" && expr.value === isNegated;
  }

  /** A parameter is shown as its argument. */
  #spanOf({ expr, frames }: Part): Span {
    const found = expr.kind === "local" ? lookUp(frames, expr.id) : null;
    return found === null || found.isLet
      ? expr.span
      : this.#spanOf({ expr: found.definition.body, frames: found.scope });
  }
}
