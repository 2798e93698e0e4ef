import { close, type Frame, type Part, unfold } from "../../frontend/config/part.ts";
import { EvaluationError, witnessesIn } from "../../semantics/evaluator/index.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { readableValue } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { because, emptyChoice, isOfLibrary, leaf } from "./because.ts";
import { type Read, readsOf } from "./reads.ts";
import type { Reason } from "./reason.ts";
import { evaluate, instancesOf, type Scene } from "./scene.ts";
import { speaksOfNext } from "./speaks-of-next.ts";

/** Why an action has no step from a state: of the choices of its arguments, the one that comes nearest. */
export interface DisabledAction {
  /** `Send(n1, n2)`. */
  readonly action: string;
  readonly name: string;
  /** The choices of its arguments that there are; none of them has a step. */
  readonly choices: number;
  /** Conjuncts that hold before the first one that fails. */
  readonly passed: number;
  readonly reason: Reason;
  /** The places that keep all the choices of its arguments from having a step. */
  readonly reads: readonly Read[];
}

/** Choices of the arguments of one action that are looked at. */
const most = 500;
/** Instances of a quantifier inside an action that are compared. */
const maxInner = 20;

/** The names around an action. */
export interface Label {
  readonly name: string;
  readonly arguments: readonly string[];
  /** The sets that bound variables around it were chosen from. */
  readonly sets: readonly Part[];
}

/** `Send(n1, n2)`. */
export function labelText(label: Label): string {
  return label.arguments.length === 0 ? label.name : `${label.name}(${label.arguments.join(", ")})`;
}

/** For each action of a next-state relation without a step from the state of the scene: the first conjunct that fails.
 *  Actions in the order of the text. An action that has a step, which there is none of in a deadlock, is left out, and so
 *  are those that are not `wanted`. */
export function disabledActions(
  scene: Scene,
  next: Part,
  wanted: (label: Label) => boolean = () => true,
): readonly DisabledAction[] {
  const found: DisabledAction[] = [];
  visitActions(scene, next, { name: "Next", arguments: [], sets: [] }, (part, label) => {
    const action = wanted(label) ? disabledAction(scene, part, label) : null;
    if (action !== null) found.push(action);
  });
  return [...new Set(found.map((f) => f.name))].map((name) => {
    const those = found.filter((f) => f.name === name);
    const nearest = those.reduce((a, b) => (b.passed > a.passed ? b : a));
    return { ...nearest, choices: those.length, reads: those.flatMap((f) => f.reads) };
  });
}

/** Why one choice of the arguments of an action has no step; null where it has one. */
export function disabledAction(scene: Scene, part: Part, label: Label): DisabledAction | null {
  const failure = firstFailure(scene, part, 0);
  if (failure === null) return null;
  const { passed, reason } = failure;
  const reads = [...label.sets, ...failure.culprits].flatMap((p) => readsOf(scene, p));
  return { action: labelText(label), name: label.name, choices: 1, passed, reason, reads };
}

/** Calls `visit` with each action for each choice of its arguments: what is behind `\/`, `\E`, IF and names. */
export function visitActions(scene: Scene, part: Part, label: Label, visit: (part: Part, label: Label) => void): void {
  const { expr, frames } = part;
  const inner = (e: Expr): void => visitActions(scene, { expr: e, frames }, label, visit);
  switch (expr.kind) {
    case "or":
      return expr.items.length === 0 ? visit(part, label) : expr.items.forEach(inner);
    case "and":
      return expr.items.length === 1 ? inner(expr.items[0]) : visit(part, label);
    case "exists": {
      const instances = instancesOf(scene, expr.bindings, frames, most);
      if (instances === null || instances.length === 0) return visit(part, label);
      const sets = [...label.sets, ...expr.bindings.map((b): Part => ({ expr: b.set, frames }))];
      return instances.forEach((i) =>
        visitActions(
          scene,
          { expr: expr.body, frames: i.frames },
          { ...label, sets, arguments: [...label.arguments, ...i.bound.map((b) => readableValue(b.value))] },
          visit,
        ),
      );
    }
    case "box-action":
      return inner(expr.action);
    default: {
      const named = behindName(scene, part, label);
      return named === null ? visit(part, label) : visitActions(scene, named.part, named.label, visit);
    }
  }
}

/** Returns the action behind a LET or a name, with its label; null for any other part, and for a library's operator. */
export function behindName<L extends Label>(scene: Scene, part: Part, label: L): { part: Part; label: L } | null {
  const { expr, frames } = part;
  const isName = ["let", "local", "apply", "apply-local"].includes(expr.kind) && !isOfLibrary(scene, expr);
  const unfolded = isName ? unfold(scene.program, part) : null;
  if (unfolded === null) return null;
  return { part: unfolded, label: expr.kind === "apply" ? { ...label, ...applied(scene, expr, frames) } : label };
}

/** The label that an application gives to the steps of its body. */
export function applied(
  scene: Scene,
  e: Extract<Expr, { kind: "apply" }>,
  frames: readonly Frame[],
): Pick<Label, "name" | "arguments"> {
  const shown = e.arguments.map((argument) => {
    const value = argument.kind === "lambda" ? null : evaluate(scene, { expr: argument, frames });
    return value === null || value instanceof EvaluationError ? "_" : readableValue(value);
  });
  return { name: scene.program.definitions[e.definition].name, arguments: shown };
}

/** Is there a step that satisfies the part? Why that cannot be told, if so. */
export function isEnabled(
  scene: Scene,
  items: readonly Expr[],
  frames: readonly Frame[],
): Value | EvaluationError | null {
  const [first] = items;
  const body: Expr = items.length === 1 ? first : { kind: "and", items, span: first.span };
  return evaluate(scene, { expr: { kind: "enabled", body, span: body.span }, frames });
}

interface Failing {
  readonly passed: number;
  readonly reason: Reason;
  /** The parts that keep it from having a step. */
  readonly culprits: readonly Part[];
}

/** The first conjunct that keeps a part from having a step; null where it has one. */
function firstFailure(scene: Scene, part: Part, passed: number): Failing | null {
  const { expr, frames } = part;
  if (expr.kind === "let" || expr.kind === "local" || expr.kind === "apply" || expr.kind === "apply-local") {
    const unfolded = isOfLibrary(scene, expr) ? null : unfold(scene.program, part);
    if (unfolded !== null) return firstFailure(scene, unfolded, passed);
  }
  const guard = expr.kind === "and" ? falseGuard(scene, expr.items, frames) : null;
  if (guard === null && isEnabled(scene, [expr], frames) === true) return null;
  if (expr.kind === "and") {
    const at = guard ?? expr.items.findIndex((_, i) => isEnabled(scene, expr.items.slice(0, i + 1), frames) !== true);
    if (at < 0) return null;
    const culprit = { expr: expr.items[at], frames };
    const alone = isOpenAlone(scene, culprit) ? null : firstFailure(scene, culprit, passed + at);
    const together: Part = { expr: { kind: "and", items: expr.items.slice(0, at + 1), span: expr.span }, frames };
    return (
      alone ?? {
        passed: passed + at,
        reason: overStep(scene, expr.items.toSpliced(at, 1), culprit) ?? contradiction(scene, culprit),
        culprits: [together],
      }
    );
  }
  if (expr.kind === "if") {
    const condition: Part = { expr: expr.condition, frames };
    const truth = evaluate(scene, condition);
    const inside =
      typeof truth === "boolean" ? firstFailure(scene, { expr: truth ? expr.then : expr.else, frames }, passed) : null;
    if (typeof truth === "boolean" && inside !== null)
      return {
        ...inside,
        reason: both(because(scene, condition, truth), inside.reason),
        culprits: [condition, ...inside.culprits],
      };
  }
  const reason = speaksOfNext(scene.program, part)
    ? (ofAlternatives(scene, part) ?? leaf(scene, part))
    : because(scene, part, false);
  return { passed, reason, culprits: [part] };
}

/** Returns the index of the first false conjunct, if only true guards precede it. That saves compiling the whole action. */
function falseGuard(scene: Scene, conjuncts: readonly Expr[], frames: readonly Frame[]): number | null {
  for (const [i, expr] of conjuncts.entries()) {
    const truth = speaksOfNext(scene.program, { expr, frames }) ? null : evaluate(scene, { expr, frames });
    if (truth !== true) return truth === false ? i : null;
  }
  return null;
}

/** Explains a disjunction of actions by all its disjuncts, and an `\E` by the instance that comes nearest. Null for
 *  any other formula, and if it cannot be evaluated. */
function ofAlternatives(scene: Scene, part: Part): Reason | null {
  const { expr, frames } = part;
  if ((expr.kind !== "or" && expr.kind !== "exists") || isEnabled(scene, [expr], frames) !== false) return null;
  const whole = { kind: "because", named: null, bound: [], others: 0, passed: 0 } as const;
  if (expr.kind === "or")
    return { ...whole, parts: expr.items.flatMap((e) => firstFailure(scene, { expr: e, frames }, 0)?.reason ?? []) };
  if (expr.kind !== "exists") return null;
  const instances = instancesOf(scene, expr.bindings, frames, most);
  if (instances === null) return null;
  if (instances.length === 0) return emptyChoice(scene, expr, part);
  const failures = instances.slice(0, maxInner).flatMap(({ bound, frames: scope }) => {
    const failure = firstFailure(scene, { expr: expr.body, frames: scope }, 0);
    return failure === null ? [] : [{ bound, ...failure }];
  });
  if (failures.length === 0) return null;
  const { bound, reason } = failures.reduce((a, b) => (b.passed > a.passed ? b : a));
  return { ...whole, bound, others: instances.length - 1, parts: [reason] };
}

/** Whether a conjunct speaks of a next state that only the others determine. */
function isOpenAlone(scene: Scene, part: Part): boolean {
  return speaksOfNext(scene.program, part) && isEnabled(scene, [part.expr], part.frames) instanceof EvaluationError;
}

/** Why a conjunct is false of the step that the others allow; null where they allow none or too many, or leave a variable open. */
function overStep(scene: Scene, others: readonly Expr[], culprit: Part): Reason | null {
  const { frames, expr } = culprit;
  const rest: Part = { expr: { kind: "and", items: others, span: expr.span }, frames };
  scene.enter();
  try {
    const [step] =
      abandonAfter(tuning.budgets.stepNames, () => scene.evaluator.successors(close(rest), scene.values)) ?? [];
    if (step === undefined) return null;
    const witnesses = witnessesIn([...scene.values, ...step.values]);
    return because({ ...scene, next: step.values, witnesses }, culprit, false);
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}

function contradiction(scene: Scene, culprit: Part): Reason {
  return { ...leaf(scene, culprit, "it contradicts the conjuncts before it"), diagnostic: null };
}

function both(first: Reason, second: Reason): Reason {
  return { kind: "because", named: null, bound: [], others: 0, passed: 0, parts: [first, second] };
}
