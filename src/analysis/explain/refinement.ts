// Explains a refinement violation: a step of the concrete spec that no action of the abstract spec allows. It scores
// every abstract action by its distance from holding, and reports the failing conjuncts of the nearest one.
// A `Scene` is the step under evaluation, and a `Part` is a subexpression together with its scope (`frames`).
import type { Span } from "../../base/span.ts";
import { type Part, unfold, unfoldFully } from "../../frontend/config/part.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { equalValues, type Value } from "../../core/value/index.ts";
import { sourceText } from "../../semantics/problem/source-text.ts";
import { because, isOfLibrary } from "./because.ts";
import { labelText, visitActions } from "./disabled.ts";
import type { Reason } from "./reason.ts";
import { evaluate, instancesOf, type Scene, valueOrNull } from "./scene.ts";

/** Why a step is not a step of an abstract spec. */
export interface Refinement {
  /** The abstract module. */
  readonly module: string;
  /** The abstract state before and after the step, under the refinement mapping; null where it has no value. */
  readonly variables: readonly { readonly name: string; readonly before: Value | null; readonly after: Value | null }[];
  /** The abstract action that comes closest to holding, with its arguments: `L!Read(c1)`. */
  readonly action: string;
  /** Its conjuncts that fail. */
  readonly reasons: readonly Reason[];
  /** The names of the other abstract actions, the nearest first. */
  readonly others: readonly string[];
}

/** The maximum number of instances that are examined for one quantifier. */
const maxInstances = 200;

/** Explains a property that is false over the step of the scene; null unless it fails at `[Next]_vars` of an
 *  instantiated module. `concrete` is the name of the step, which breaks ties. */
export function refinementOf(scene: Scene, property: Part, concrete: string): Refinement | null {
  const box = failingBox(scene, property);
  if (box === null) return null;
  const { expr, frames } = box;
  const next: Part = { expr: expr.action, frames };
  const module = instanceOf(scene, next) ?? instanceAround(scene, expr);
  if (module === null) return null;
  const candidates: (Distance & { readonly name: string; readonly action: string })[] = [];
  visitActions(scene, next, { name: "Next", arguments: [], sets: [] }, (part, label) =>
    candidates.push({ ...distanceOf(scene, part), name: label.name, action: labelText(label) }),
  );
  const hasSameName = ({ name }: { readonly name: string }): number => Number(lastName(name) === lastName(concrete));
  candidates.sort((a, b) => a.cost - b.cost || hasSameName(b) - hasSameName(a));
  const [nearest] = candidates;
  return {
    module,
    variables: componentsOf(scene, { expr: expr.subscript, frames }).map((part) => ({
      name: sourceText(part, scene.sources),
      before: valueOrNull(scene, part),
      after: valueOrNull(scene, primed(part)),
    })),
    action: nearest.action,
    reasons: nearest.failing.map((part) => reasonOf(scene, part)),
    others: [...new Set(candidates.map(({ name }) => name))].slice(1),
  };
}

/** Returns `Read` for `L!Read`. */
const lastName = (name: string): string => name.slice(name.lastIndexOf("!") + 1);
const primed = ({ expr, frames }: Part): Part => ({ expr: { kind: "prime", body: expr, span: expr.span }, frames });

type Box = Extract<Expr, { kind: "box-action" | "angle-action" }>;

/** Descends through false conjuncts to the `[A]_v` that fails; null if there is none. */
function failingBox(scene: Scene, part: Part): (Part & { readonly expr: Box }) | null {
  const { expr, frames } = unfoldFully(scene.program, part);
  if (expr.kind === "box-action") return { expr, frames };
  const failing = conjunctsOf(scene, { expr, frames })?.find((conjunct) => evaluate(scene, conjunct) === false);
  return failing === undefined ? null : failingBox(scene, failing);
}

/** The operands of a conjunction, or the instances of `\A`; null for any other formula. */
function conjunctsOf(scene: Scene, { expr, frames }: Part): readonly Part[] | null {
  if (expr.kind === "and") return expr.items.map((item) => ({ expr: item, frames }));
  if (expr.kind !== "forall") return null;
  const instances = instancesOf(scene, expr.bindings, frames, maxInstances);
  return instances?.map((instance) => ({ expr: expr.body, frames: instance.frames })) ?? null;
}

/** Returns the instantiated module that defines an action or its first alternative. */
function instanceOf(scene: Scene, part: Part): string | null {
  const { expr, frames } = part;
  const module = expr.kind === "apply" ? scene.program.definitions[expr.definition].instance?.module : undefined;
  if (module !== undefined && !isOfLibrary(scene, expr)) return module;
  let inner: Expr | undefined;
  if (expr.kind === "or") inner = expr.items[0];
  if (expr.kind === "exists") inner = expr.body;
  const unfolded = inner === undefined ? unfold(scene.program, part) : { expr: inner, frames };
  return unfolded && instanceOf(scene, unfolded);
}

/** Returns the instantiated module whose text contains an expression. */
function instanceAround({ program }: Scene, { span }: Expr): string | null {
  const contains = ({ file, start, end }: Span): boolean =>
    file === span.file && start <= span.start && span.end <= end;
  return program.definitions.find(({ instance, body }) => instance && contains(body.span))?.instance?.module ?? null;
}

/** Returns the variables in a subscript such as `vars`. A substituted variable is not split, even if it is a tuple. */
function componentsOf(scene: Scene, part: Part): readonly Part[] {
  for (let at: Part | null = part; at !== null; at = unfold(scene.program, at)) {
    const { expr, frames } = at;
    if (expr.kind === "tuple")
      return expr.elements.flatMap((element) => componentsOf(scene, { expr: element, frames }));
    if (expr.kind === "variable") return [at];
    if (expr.kind === "apply" && scene.program.definitions[expr.definition].instance?.isVariable === true) return [at];
  }
  return [part];
}

/** How far an action is from holding over the step. */
interface Distance {
  readonly cost: number;
  readonly failing: readonly Part[];
}

/** One false guard or wrong new value counts as closer than a disagreement about which variables change. One forgotten
 *  update counts as closer than two of those. */
const costs = { condition: 2, missingChange: 3, forbiddenChange: 6 };

/** A conjunction costs the sum of its conjuncts. A disjunction or `\E` costs as much as its nearest alternative. */
function distanceOf(scene: Scene, part: Part): Distance {
  if (evaluate(scene, part) === true) return { cost: 0, failing: [] };
  const { expr, frames } = part;
  const inner = (e: Expr, at = frames): Distance => distanceOf(scene, { expr: e, frames: at });
  const nearest = (all: readonly Distance[]): Distance => all.reduce((a, b) => (b.cost < a.cost ? b : a));
  if (expr.kind === "and") {
    const all = expr.items.map((item) => inner(item));
    const failing = all.flatMap((one) => one.failing);
    // A conjunct after a false guard is often undefined.
    const shown = failing.filter((one, i) => i === 0 || evaluate(scene, one) === false);
    return { cost: all.reduce((sum, { cost }) => sum + cost, 0), failing: shown };
  }
  if (expr.kind === "or" && expr.items.length > 0) return nearest(expr.items.map((item) => inner(item)));
  if (expr.kind === "exists") {
    const instances = instancesOf(scene, expr.bindings, frames, maxInstances) ?? [];
    if (instances.length > 0) return nearest(instances.map((i) => inner(expr.body, i.frames)));
    const body = inner(expr.body);
    return { cost: costs.condition + body.cost, failing: [part] };
  }
  if (expr.kind === "if") {
    const truth = evaluate(scene, { expr: expr.condition, frames });
    if (typeof truth === "boolean") return inner(truth ? expr.then : expr.else);
  }
  if (expr.kind === "unchanged") {
    const changed = changedIn(scene, { expr: expr.body, frames });
    return { cost: costs.forbiddenChange * Math.max(1, changed.length), failing: [part] };
  }
  const unfolded = isOfLibrary(scene, expr) ? null : unfold(scene.program, part);
  if (unfolded !== null) return distanceOf(scene, unfolded);
  return { cost: costOfLeaf(scene, part), failing: [part] };
}

/** Returns the cost of a false atomic formula. Only `x' = e` can disagree with the step about whether `x` changes. */
function costOfLeaf(scene: Scene, { expr, frames }: Part): number {
  if (expr.kind !== "builtin" || expr.operator !== "=") return costs.condition;
  const [left, right] = expr.arguments;
  if (left.kind !== "prime" || right.kind === "lambda") return costs.condition;
  const variable: Part = { expr: left.body, frames };
  if (changedIn(scene, variable).length === 0) return costs.missingChange;
  const isUnchanged = sourceText(variable, scene.sources) === sourceText({ expr: right, frames }, scene.sources);
  return isUnchanged ? costs.forbiddenChange : costs.condition;
}

/** Returns the variables of a subscript that the step changes. */
function changedIn(scene: Scene, subscript: Part): readonly Part[] {
  return componentsOf(scene, subscript).filter((part) => {
    const before = valueOrNull(scene, part);
    const after = valueOrNull(scene, primed(part));
    return before !== null && after !== null && !equalValues(before, after);
  });
}

/**
 * Explains a failing conjunct. The abstract state is shown above the reasons, so they omit its variables and the
 * concrete locations behind them.
 */
function reasonOf(scene: Scene, part: Part): Reason {
  const { expr, frames } = part;
  const reason = because(scene, part, false);
  if (reason.kind !== "leaf") return reason;
  if (expr.kind === "unchanged") {
    const names = changedIn(scene, { expr: expr.body, frames }).map((item) => sourceText(item, scene.sources));
    return { ...reason, values: [], note: `the step changes ${names.join(", ")}` };
  }
  const operands = expr.kind === "builtin" ? expr.arguments.filter((operand) => operand.kind !== "lambda") : [];
  const texts = operands.map((operand) => sourceText({ expr: operand, frames }, scene.sources));
  return { ...reason, values: reason.values.filter(({ text }) => texts.includes(text)) };
}
