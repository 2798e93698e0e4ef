// Explains why `x \in S` or `X \subseteq S` is false, by descending into the value and the set's definition together.
import { boundTo, type Part, unfold } from "../../frontend/config/part.ts";
import type { Argument, Expr } from "../../core/ir/ir.ts";
import { inReadingOrder, readablePlace, readableValue, shorten } from "../../core/trace/index.ts";
import { applyFunction, domainList, isElement, isFunction, makeSet, type Value } from "../../core/value/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { quote } from "./quote.ts";
import { instancesOf, type Scene, valueOrNull } from "./scene.ts";

/** A value that is not in its set, with a name for it. `depth` is the number of sets that it lies in. */
interface Offender {
  readonly value: Value;
  readonly place: string;
  readonly depth: number;
}

/** Sentences that lead to the innermost offender. `distance` says how far the value is from being in the set. */
interface Mismatch {
  readonly sentences: readonly string[];
  readonly distance: number;
}

/** The distance of a wrong component, of a missing or extra key, and of a wrong tag such as a message's type. */
const distances = { component: 1, key: 10, tag: 100 };
const maxAlternatives = 50;
const maxWidth = 160;

/** Returns sentences that name the part of the value that is outside its set. Null if the formula is not a false
 *  `\in` or `\subseteq`, or if there is no more to say than the formula does, as for `n \in 0..3`. */
export function whyNotMember(scene: Scene, { expr, frames }: Part, truth: boolean): readonly string[] | null {
  const operators = truth ? ["\\notin"] : ["\\in", "\\subseteq"];
  if (expr.kind !== "builtin" || !operators.includes(expr.operator)) return null;
  const [left, set] = operandsOf(expr, frames);
  const value = valueOrNull(scene, left);
  if (value === null) return null;
  const text = quote(scene, left);
  const offender = { value, place: ["builtin", "if", "let"].includes(left.expr.kind) ? `(${text})` : text, depth: 0 };
  if (expr.operator === "\\subseteq") return inElements(scene, offender, set)?.sentences ?? null;
  return inside(scene, offender, set)?.sentences ?? null;
}

function operandsOf(e: { readonly arguments: readonly Argument[] }, frames: Part["frames"]): readonly Part[] {
  return e.arguments.flatMap((expr) => (expr.kind === "lambda" ? [] : [{ expr, frames }]));
}

/** False also where the test has no value, as for a string in a set of numbers. */
function contains(scene: Scene, { expr: set, frames }: Part, value: Value): boolean {
  const { span } = set;
  const element: Expr = { kind: "literal", value, span };
  const expr: Expr = { kind: "builtin", operator: "\\in", arguments: [element, set], span };
  return valueOrNull(scene, { expr, frames }) === true;
}

/** Returns the values that are not in a set, with one evaluation where possible. */
function without(scene: Scene, set: Part, values: readonly Value[]): readonly Value[] {
  const { span } = set.expr;
  const all: Expr = { kind: "literal", value: makeSet(values), span };
  const expr: Expr = { kind: "builtin", operator: "\\", arguments: [all, set.expr], span };
  const rest = values.length > maxAlternatives ? elementsIn(scene, { expr, frames: set.frames }) : null;
  return values.filter((value) => (rest === null ? !contains(scene, set, value) : isElement(value, rest)));
}

const shown = (value: Value): string => shorten(inReadingOrder(value), maxWidth);

/** `v.term = 3`, or only the value if that is all the place says, as with a bound variable. */
const described = ({ place, value }: Offender): string =>
  place === shown(value) ? place : `${place} = ${shown(value)}`;

/** Returns the elements of a set, if they are cheap to enumerate. */
function elementsIn(scene: Scene, set: Part): Extract<Value, { kind: "set" }> | null {
  const result = abandonAfter(tuning.budgets.stepChoice, () => valueOrNull(scene, set));
  return typeof result === "object" && result?.kind === "set" ? result : null;
}

/** Returns the text of a set, followed by its elements if it has names in it and they fit. */
function setText(scene: Scene, set: Part): string {
  const text = quote(scene, set);
  const elements = /[a-z]/i.test(text.replaceAll(/"[^"]*"|BOOLEAN/g, "")) ? elementsIn(scene, set) : null;
  const listed = elements === null ? text : readableValue(elements);
  if (text === "") return elements === null ? "its set" : shown(elements);
  return listed === text || listed.length > maxWidth / 2 ? text : `${text} = ${listed}`;
}

/** Sees through names, but not into the standard modules. */
function definitionOf(scene: Scene, set: Part): Part {
  const inner = unfold(scene.program, set);
  const file = inner?.expr.span.file ?? "";
  return inner === null || (file.startsWith("<") && !scene.sources.has(file)) ? set : definitionOf(scene, inner);
}

/** Explains a component that is not in its set. */
function outside(scene: Scene, offender: Offender, set: Part): Mismatch {
  const sentence = (): string => `${described(offender)} is not in ${setText(scene, set)}`;
  return inside(scene, offender, set) ?? { sentences: [sentence()], distance: distances.component };
}

/** Finds the cause inside a value; null if the set is not built from parts, or if the value is of another kind. */
function inside(scene: Scene, offender: Offender, set: Part): Mismatch | null {
  const { expr, frames } = definitionOf(scene, set);
  const at = (e: Expr): Part => ({ expr: e, frames });
  const { value } = offender;
  const isTuple = typeof value === "object" && value.kind === "tuple";
  const firstWithout = (sets: readonly Part[]): Mismatch | null => {
    const lacking = sets.find((one) => !contains(scene, one, value));
    return lacking === undefined ? null : outside(scene, offender, lacking);
  };
  if (expr.kind === "record-set") {
    const sets = new Map<Value, Part>(expr.fields.map((field) => [field.name, at(field.value)]));
    const isRecord = typeof value === "object" && value.kind === "record";
    return isRecord ? inComponents(scene, offender, [...sets.keys()], (key) => sets.get(key), "field") : null;
  }
  if (expr.kind === "product" && isTuple) {
    const indices = expr.factors.map((_, i) => i + 1);
    return inComponents(scene, offender, indices, (key) => at(expr.factors[Number(key) - 1]), "index");
  }
  if (expr.kind === "filter") {
    const condition = quote(scene, at(expr.body));
    const sentence = `${described(offender)} does not satisfy ${condition}`;
    const isFiltered = (): boolean =>
      valueOrNull(scene, { expr: expr.body, frames: [...frames, ...boundTo(expr.binding, value)] }) === false;
    const filtered = (): Mismatch | null =>
      isFiltered() ? { sentences: [sentence], distance: distances.component } : null;
    return firstWithout([at(expr.binding.set)]) ?? filtered();
  }
  if (expr.kind !== "builtin") return null;
  const [first, second] = operandsOf(expr, frames);
  switch (expr.operator) {
    case "->": {
      const domain = elementsIn(scene, first);
      return domain && inComponents(scene, offender, domain.elements, () => second, "key");
    }
    case "Seq":
      return isTuple ? inComponents(scene, offender, domainList(value), () => first, "index") : null;
    case "SUBSET":
      return inElements(scene, offender, first);
    case "\\intersect":
      return firstWithout([first, second]);
    case "\\":
      return firstWithout([first]);
    case "\\union":
    case "UNION":
      return inNearest(scene, offender, alternativesOf(scene, at(expr)));
    default:
      return null;
  }
}

/** Explains a function, record or tuple that should have these `keys`, each with a value in `setAt(key)`. */
function inComponents(
  scene: Scene,
  { value, place, depth }: Offender,
  keys: readonly Value[],
  setAt: (key: Value) => Part | undefined,
  noun: "field" | "index" | "key",
): Mismatch | null {
  if (typeof value !== "object" || !isFunction(value)) return null;
  const expected = makeSet(keys);
  const missing = keys.filter((key) => applyFunction(value, key) === undefined);
  const extra = domainList(value).filter((key) => !isElement(key, expected));
  const components = keys.flatMap((key) => {
    const [component, set] = [applyFunction(value, key), setAt(key)];
    return component === undefined || set === undefined ? [] : [{ key, component, set }];
  });
  const wrong = [...Map.groupBy(components, ({ set }) => set)].flatMap(([set, those]) => {
    const [first] = without(
      scene,
      set,
      those.map(({ component }) => component),
    );
    return those.find(({ component }) => component === first) ?? [];
  });
  const name = (key: Value): string => (noun === "field" ? String(key) : shown(key));
  const explained = wrong.map(({ key, component, set }) => {
    const offender = { value: component, place: readablePlace(place, [key]), depth };
    const { sentences, distance } = outside(scene, offender, set);
    return { sentences, distance: (noun === "key" ? null : tagDistance(scene, set)) ?? distance };
  });
  const sentences = [
    ...missing.slice(0, 1).map((key) => `${place} lacks the ${noun} ${name(key)}${andMore(missing)}`),
    ...extra.slice(0, 1).map((key) => `${place} has the extra ${noun} ${name(key)}${andMore(extra)}`),
    ...explained.flatMap((one) => one.sentences),
  ];
  const distance = explained.reduce((sum, one) => sum + one.distance, (missing.length + extra.length) * distances.key);
  return sentences.length === 0 ? null : { sentences, distance };
}

const andMore = ({ length }: readonly unknown[]): string => (length > 1 ? ` (and ${length - 1} more)` : "");

/** A set that lists its elements tells the alternatives of a union apart, and the shorter it is, the better. Returns
 *  the distance of a value outside such a set, and null for any other set. */
function tagDistance(scene: Scene, set: Part): number | null {
  const { expr } = definitionOf(scene, set);
  return expr.kind === "set" ? distances.tag - Math.min(expr.elements.length, distances.key) : null;
}

/** Explains a set that is not a subset of `set`, by its first element outside. That element is called `e`. */
function inElements(scene: Scene, { value, place, depth }: Offender, set: Part): Mismatch | null {
  if (typeof value !== "object" || value.kind !== "set") return null;
  const outsiders = without(scene, set, value.elements);
  const [element] = outsiders;
  if (element === undefined) return null;
  const name = depth === 0 ? "e" : `e${depth + 1}`;
  const cause = inside(scene, { value: element, place: name, depth: depth + 1 }, set);
  const found = `${shown(element)}${andMore(outsiders)}`;
  return cause === null
    ? {
        sentences: [`${place} contains ${found}, which is not in ${setText(scene, set)}`],
        distance: distances.component,
      }
    : { ...cause, sentences: [`${place} contains ${name} = ${found}`, ...cause.sentences] };
}

/** Returns the operands of nested unions. */
function alternativesOf(scene: Scene, set: Part): readonly Part[] {
  const { expr, frames } = definitionOf(scene, set);
  if (expr.kind !== "builtin") return [set];
  const operands = operandsOf(expr, frames);
  if (expr.operator === "\\union") return operands.flatMap((operand) => alternativesOf(scene, operand));
  if (expr.operator !== "UNION") return [set];
  const { expr: family, frames: scope } = definitionOf(scene, operands[0]);
  if (family.kind === "set") return family.elements.flatMap((e) => alternativesOf(scene, { expr: e, frames: scope }));
  if (family.kind !== "map") return [];
  const instances = instancesOf(scene, family.bindings, scope, maxAlternatives) ?? [];
  return instances.flatMap((instance) => alternativesOf(scene, { expr: family.body, frames: instance.frames }));
}

/** Explains a value by the alternative that it is nearest to, which is named if there are several of its kind. */
function inNearest(scene: Scene, offender: Offender, alternatives: readonly Part[]): Mismatch | null {
  const candidates = alternatives.flatMap((set) => {
    const mismatch = inside(scene, offender, set);
    return mismatch === null ? [] : [{ set, ...mismatch }];
  });
  if (candidates.length < 2) return candidates[0] ?? null;
  const { set, sentences, distance } = candidates.reduce((a, b) => (b.distance < a.distance ? b : a));
  return {
    sentences: [`the nearest alternative for ${offender.place} is ${quote(scene, set)}`, ...sentences],
    distance,
  };
}
