import { remember } from "../../base/remember.ts";
import type { Span } from "../../base/span.ts";
import { boundTo, close, type Frame, type Part, unfold } from "../../frontend/config/part.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { EvaluationError, evaluationDiagnostic, type Evaluator, witnessesIn } from "../evaluator/index.ts";
import { Instances } from "../temporal/instances.ts";
import { readsPosition } from "../temporal/reads-position.ts";
import { unfoldRecursion } from "../temporal/unfold-recursion.ts";
import type { Binding, Expr, Program } from "../../core/ir/ir.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";

/** An infinite behaviour: the states in their order, then again and again those from `loop` (from 0) on. */
export interface Lasso {
  readonly states: readonly (readonly Value[])[];
  readonly loop: number;
}

/** A formula that has no meaning here, such as one that hides variables. */
export class NoMeaning extends Error {
  readonly span: Span;
  constructor(what: string, span: Span) {
    super(what);
    this.span = span;
  }
}

/** The truth of a temporal formula at a place of the behaviour; null if it depends on the states after a prefix. */
type TruthAt = (place: number) => Truth;
type Truth = boolean | null;

const negation = (truth: Truth): Truth => (truth === null ? null : !truth);

/** Kleene's disjunction (`deciding` is true) or conjunction, from left to right. */
function junction<T>(deciding: boolean, items: readonly T[], truthOf: (item: T) => Truth): Truth {
  let result: Truth = !deciding;
  for (const item of items) {
    const truth = truthOf(item);
    if (truth === deciding) return deciding;
    if (truth === null) result = null;
  }
  return result;
}

const not =
  (operand: TruthAt): TruthAt =>
  (place) =>
    negation(operand(place));
const all =
  (items: readonly TruthAt[]): TruthAt =>
  (place) =>
    junction(false, items, (item) => item(place));
const any =
  (items: readonly TruthAt[]): TruthAt =>
  (place) =>
    junction(true, items, (item) => item(place));
const implies = (premise: TruthAt, conclusion: TruthAt): TruthAt => any([not(premise), conclusion]);

/** IF THEN ELSE. Without a known condition, it has a value only if the branches agree. */
const either =
  (condition: TruthAt, then: TruthAt, otherwise: TruthAt): TruthAt =>
  (place) => {
    const holds = condition(place);
    if (holds !== null) return (holds ? then : otherwise)(place);
    return then(place) === otherwise(place) ? then(place) : null;
  };

/** The truth of a Boolean connective or an IF, given that of its operands; null for any other expression. */
function connectiveOf(expr: Expr, at: (operand: Expr) => TruthAt): TruthAt | null {
  if (expr.kind === "and") return all(expr.items.map(at));
  if (expr.kind === "or") return any(expr.items.map(at));
  if (expr.kind === "if") return either(at(expr.condition), at(expr.then), at(expr.else));
  if (expr.kind !== "builtin" || !["~", "=>", "<=>"].includes(expr.operator)) return null;
  const [left, right] = expr.arguments.filter((a): a is Expr => a.kind !== "lambda").map(at);
  if (expr.operator === "~") return not(left);
  return expr.operator === "=>" ? implies(left, right) : either(left, right, not(right));
}

/** Whether the behaviour satisfies a temporal formula, by the definitions of *Specifying Systems*, 8.1 to 8.4 and
 *  16.2.4: `[]F` is F at this place and all later ones, of which there are as many as there are states. The subformulas
 *  are evaluated from the left, and only where their truth matters. `atLevel` is told TLCGet("level"). Throws
 *  NoMeaning, and EvaluationError where the formula has no value. */
export function satisfies(
  lasso: Lasso,
  formula: Expr,
  program: Program,
  evaluator: Evaluator,
  atLevel: (level: number) => void,
): boolean {
  return lassoEvaluator(program, evaluator, atLevel, witnessesIn)(lasso, formula);
}

/** A subformula without temporal operators. */
export interface Atom {
  readonly part: Part;
  readonly isStep: boolean;
}

/** Returns the truth that an atom is taken to have, given its actual one. */
type ReadAtom = (atom: Atom, truthAt: TruthAt) => TruthAt;

/** Returns a function for the truth of a formula for all continuations of a finite behaviour, which is null if its states
 *  do not show it. The prefix is evaluated as a lasso whose loop is one unknown state. Each call reads the atoms anew.
 *  Both throw as `satisfies` does. */
export function prefixEvaluator(
  states: Lasso["states"],
  formula: Expr,
  program: Program,
  evaluator: Evaluator,
  atLevel: (level: number) => void,
  readAtom?: ReadAtom,
): () => Truth {
  const semantics = new LassoSemantics(program, evaluator, atLevel, witnessesIn, readAtom);
  const truthAt = semantics.truth({ expr: formula, frames: [] });
  return () => {
    semantics.load({ states: [...states, null], loop: states.length });
    return truthAt(0);
  };
}

/** A lasso in which null stands for an unknown state. */
interface PartialLasso {
  readonly states: readonly (readonly Value[] | null)[];
  readonly loop: number;
}

/** Candidates for an \E over an infinite set, from the values of a state or step. Without them it has no value. */
type Witnesses = (values: readonly Value[]) => readonly Value[] | undefined;

/** Returns `satisfies` for many behaviours: each formula is compiled once. */
export function lassoEvaluator(
  program: Program,
  evaluator: Evaluator,
  atLevel: (level: number) => void,
  witnesses: Witnesses = () => undefined,
): (lasso: Lasso, formula: Expr) => boolean {
  const semantics = new LassoSemantics(program, evaluator, atLevel, witnesses);
  const truthOf = remember((expr: Expr) => semantics.truth({ expr, frames: [] }));
  return (lasso, formula) => {
    semantics.load(lasso);
    return truthOf(formula)(0) === true;
  };
}

class LassoSemantics {
  #lasso: PartialLasso = { states: [], loop: 0 };
  readonly #known: Map<number, Truth>[] = [];
  readonly #instances: Instances;
  readonly #predicates = new Map<string, TruthAt>();
  readonly #program: Program;
  readonly #evaluator: Evaluator;
  readonly #atLevel: (level: number) => void;
  readonly #witnesses: Witnesses;
  readonly #readAtom: ReadAtom;

  constructor(
    program: Program,
    evaluator: Evaluator,
    atLevel: (level: number) => void,
    witnesses: Witnesses,
    readAtom: ReadAtom = (_, truthAt) => truthAt,
  ) {
    this.#readAtom = readAtom;
    this.#witnesses = witnesses;
    this.#program = program;
    this.#instances = new Instances(program);
    this.#evaluator = evaluator;
    this.#atLevel = atLevel;
  }

  load(lasso: PartialLasso): void {
    this.#lasso = lasso;
    for (const known of this.#known) known.clear();
  }

  truth(part: Part): TruthAt {
    const closed = close(part);
    const level = this.#instances.levelOf(closed);
    if (level > 2) return this.#remembered(this.#meaning(part));
    const key = this.#instances.keyOf(closed);
    const isStep = level === 2;
    const known = this.#predicates.get(key);
    if (known !== undefined) return known;
    const whole = this.#readAtom({ part, isStep }, isStep ? this.#ofStep(closed) : this.#ofState(closed));
    let ofParts: TruthAt | undefined;
    const truth = this.#remembered((place) => {
      if (!isStep || this.#stepAt(place) !== null) return whole(place);
      ofParts ??= this.#ofUnknownStep(part);
      return ofParts(place);
    });
    this.#predicates.set(key, truth);
    return truth;
  }

  /** The truth of an action on a step beyond the prefix. Its state predicates may decide it, as in `x = 1 /\ x' = 2`. */
  #ofUnknownStep(part: Part): TruthAt {
    if (this.#instances.levelOf(close(part)) < 2) return this.truth(part);
    const connective = connectiveOf(part.expr, (expr) => this.#ofUnknownStep({ expr, frames: part.frames }));
    if (connective !== null) return connective;
    const inner = unfold(this.#program, part);
    return inner === null ? () => null : this.#ofUnknownStep(inner);
  }

  #remembered(truth: TruthAt): TruthAt {
    return remember(truth, this.#table());
  }

  /** Returns a table of truths by place, which `load` clears. */
  #table(): Map<number, Truth> {
    const known = new Map<number, Truth>();
    this.#known.push(known);
    return known;
  }

  #meaning(part: Part): TruthAt {
    const expanded = unfoldRecursion(this.#evaluator, part);
    if (expanded !== null) return this.truth(expanded);
    const { expr, frames } = part;
    const connective = connectiveOf(expr, (inner) => this.truth({ expr: inner, frames }));
    if (connective !== null) return connective;
    switch (expr.kind) {
      case "forall":
      case "exists": {
        const instances = this.#scopes(expr.bindings, frames).map((scope) =>
          this.truth({ expr: expr.body, frames: scope }),
        );
        return expr.kind === "forall" ? all(instances) : any(instances);
      }
      case "temporal":
        return this.#temporal(expr, frames);
      default: {
        const inner = unfold(this.#program, part);
        if (inner === null) throw new NoMeaning("a temporal formula of this form", expr.span);
        return this.truth(inner);
      }
    }
  }

  #temporal(e: Extract<Expr, { kind: "temporal" }>, frames: readonly Frame[]): TruthAt {
    const [first, second, third] = e.arguments;
    const at = (inner: Expr): TruthAt => this.truth({ expr: inner, frames });
    switch (e.operator) {
      case "always":
        return this.#always(at(first));
      case "eventually":
        return this.#eventually(at(first));
      case "leads-to": {
        const cause = at(first);
        const effect = this.#eventually(at(second));
        return this.#always(implies(cause, effect));
      }
      case "weak-fairness":
      case "strong-fairness": {
        const step: Expr = { kind: "angle-action", action: second, subscript: first, span: e.span };
        const enabled = at(third);
        const taken = this.#always(this.#eventually(at(step)));
        const able =
          e.operator === "weak-fairness"
            ? this.#eventually(this.#always(enabled))
            : this.#always(this.#eventually(enabled));
        return implies(able, taken);
      }
      case "guarantees":
        throw new NoMeaning("a formula with -+->", e.span);
      case "forall":
      case "exists":
        throw new NoMeaning("a formula that hides variables with \\EE or \\AA", e.span);
    }
  }

  #always(body: TruthAt): TruthAt {
    return this.#fromHereOn(false, body);
  }

  #eventually(body: TruthAt): TruthAt {
    return this.#fromHereOn(true, body);
  }

  /** The `junction` of `body` at a place and all later ones, in their order. It stops at a place whose result is known,
   *  since the same evaluations would follow. So all places together take linear time. */
  #fromHereOn(deciding: boolean, body: TruthAt): TruthAt {
    const known = this.#table();
    return (place) => {
      const { states, loop } = this.#lasso;
      const count = states.length - Math.min(place, loop);
      const passed: number[] = [];
      let at = place;
      for (; passed.length < count && !known.has(at) && body(at) !== deciding; at = this.#after(at)) passed.push(at);
      spend((passed.length + 1) * ticks.memo);
      let truth = known.get(at);
      // a walk that has passed all later places has gone once round the loop
      if (passed.length === count) truth = junction(deciding, passed.slice(loop - states.length), body);
      else if (truth === undefined) truth = deciding;
      for (const earlier of passed.reverse()) {
        if (truth !== deciding && body(earlier) === null) truth = null;
        known.set(earlier, truth);
      }
      return truth;
    };
  }

  #after(place: number): number {
    const { states, loop } = this.#lasso;
    return place + 1 < states.length ? place + 1 : loop;
  }

  #ofState(expr: Expr): TruthAt {
    return (place) => {
      const values = this.#lasso.states[place];
      if (values === null) {
        const isConstant = this.#instances.levelOf(expr) === 0 && !readsPosition(this.#program, expr);
        return isConstant ? this.#boolean(expr, this.#evaluator.constant(expr)) : null;
      }
      this.#atLevel(place + 1);
      return this.#boolean(expr, this.#evaluator.state(expr, values, this.#witnesses(values)));
    };
  }

  #ofStep(expr: Expr): TruthAt {
    return (place) => {
      const step = this.#stepAt(place);
      if (step === null) return null;
      const [values, next] = step;
      this.#atLevel(place + 1);
      return this.#boolean(expr, this.#evaluator.step(expr, values, next, this.#witnesses([...values, ...next])));
    };
  }

  /** The state at this place and the one after it; null if either is unknown. */
  #stepAt(place: number): Lasso["states"] | null {
    const { states } = this.#lasso;
    const [values, next] = [states[place], states[this.#after(place)]];
    return values === null || next === null ? null : [values, next];
  }

  #boolean(expr: Expr, value: Value): boolean {
    if (typeof value === "boolean") return value;
    throw new EvaluationError(
      evaluationDiagnostic("E510", { operator: "a temporal formula", value: printValue(value) }, expr.span),
    );
  }

  /** A scope for each way to choose the bound variables, whose sets are constant. */
  #scopes(bindings: readonly Binding[], frames: readonly Frame[]): readonly (readonly Frame[])[] {
    return bindings.reduce<readonly (readonly Frame[])[]>(
      (scopes, { variable, set }) => {
        const range = close({ expr: set, frames });
        if (levelOf(this.#program, range) > 0)
          throw new NoMeaning("a temporal formula under a quantifier whose set depends on the state", set.span);
        const values = this.#evaluator.constant(range);
        if (typeof values !== "object" || values.kind !== "set")
          throw new NoMeaning("a quantifier that does not range over a finite set", set.span);
        return scopes.flatMap((scope) =>
          values.elements.map((value) => [...scope, ...boundTo({ variable, set }, value)]),
        );
      },
      [frames],
    );
  }
}
