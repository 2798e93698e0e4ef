// Quint leaves the order of a fold over a set open. Talus takes the elements in sorted order, and Quint's simulator in
// the order of its hash table. The results agree if the steps for any two elements commute. This analysis evaluates a
// step abstractly, to find which parts of the accumulator it updates, and how.
import type { PassedArguments } from "./calls.ts";
import { type Application, childrenOf, type Lambda, type QuintExpr } from "./quint-ir.ts";
import { type Binder, definedAs, type Reached } from "./reach.ts";

/** The family of the update at each path into the accumulator, such as `.sent[]` for the entries of a field. Updates of
 *  one family commute with each other, and so do those of disjoint parts. */
type Updates = ReadonlyMap<string, string>;

/** The part of the accumulator at `place`, after some updates. `path` is the place without its keys. */
type Part = { readonly kind: "part"; readonly place: string; readonly path: string; readonly updates: Updates };

/** "free" does not depend on the accumulator, and equal texts mean equal values. Null is any other value. */
type Abstract =
  | Part
  | { readonly kind: "free"; readonly text: string }
  | { readonly kind: "operator"; readonly operator: QuintExpr; readonly locals: Locals }
  | null;

type Locals = ReadonlyMap<Binder, Abstract>;

/** The family of each built-in operator whose other operands do not depend on the accumulator. */
const symmetric = new Map(
  Object.entries({ iadd: "+", imul: "*", union: "∪", intersect: "∩", and: "false", or: "true" }),
);
/** The same, if the accumulator is the first operand. */
const onFirst = new Map(Object.entries({ isub: "+", exclude: "∩", filter: "∩" }));

const element: Abstract = { kind: "free", text: "#element" };
const accumulator: Part = { kind: "part", place: "", path: "", updates: new Map() };

/** The results of a step that is exactly the maximum or minimum of the accumulator and the element. They are compared by
 *  identity, which any further update or choice loses. */
const ofElement = {
  max: { ...accumulator, updates: new Map([["", "max"]]) },
  min: { ...accumulator, updates: new Map([["", "min"]]) },
} as const satisfies Record<string, Part>;

/** Returns the reached folds over sets whose steps are not known to commute. `partial` has the expressions that may be
 *  undefined. */
export function orderedFolds(
  { uses, binders }: Reached,
  passed: PassedArguments,
  partial: ReadonlySet<QuintExpr>,
): readonly QuintExpr[] {
  const steps = new Steps(binders, passed, partial);
  const expressions = [...uses.keys()];
  const folds = expressions.filter(
    (e): e is Application => e.kind === "app" && e.opcode === "fold" && e.args.length === 3,
  );
  const results = new Map(folds.map((e) => [e, steps.apply(e.args[2], new Map(), [accumulator, element])]));
  /** Whether `start` is the start of a maximum or minimum of `set`, which is the same from any of its elements. That of a
   *  selection or of a function of the elements is not, since the start may exceed all that it compares. */
  const startsExtremum = (start: QuintExpr, set: QuintExpr): boolean =>
    [...results].some(([{ args }, result]) => {
      const isSameSet = [set, args[0]].every((e) => e.kind === "name" && binders.get(e) === binders.get(set));
      return args[1] === start && isSameSet && (result === ofElement.max || result === ofElement.min);
    });
  const picksStart = (fold: Application): boolean => {
    const names = expressions.filter((e) => definedAs(binders.get(e)) === fold);
    return (
      results.get(fold) === element && (names.length > 0 ? names : [fold]).every((e) => startsExtremum(e, fold.args[0]))
    );
  };
  return folds.filter((e) => merge([accumulator, results.get(e) ?? null]) === null && !picksStart(e));
}

/** Returns the part with these further updates; null if two of them may not commute. */
function updated(part: Part, further: Iterable<readonly [path: string, family: string]>): Abstract {
  const updates = new Map(part.updates);
  for (const [path, family] of further) {
    const conflicts = ([known, other]: readonly [string, string]): boolean =>
      known === path ? other !== family : known.startsWith(path) || path.startsWith(known);
    if ([...updates].some(conflicts)) return null;
    updates.set(path, family);
  }
  return { ...part, updates };
}

/** Returns the value of a choice between branches that does not depend on the accumulator. */
function merge(branches: readonly Abstract[]): Abstract {
  const first = branches.find((branch) => branch?.kind === "part");
  if (first === undefined) return null;
  return branches.reduce<Abstract>((all, branch) => {
    if (all?.kind !== "part" || branch === null || branch.kind === "operator") return null;
    if (branch.kind === "part") return branch.place === all.place ? updated(all, branch.updates) : null;
    return ["true", "false"].includes(branch.text) ? updated(all, [[all.path, branch.text]]) : null;
  }, first);
}

/** Returns a field, or the entry of a map for a key. It must not be updated yet, since it may be stored back. */
function within(whole: Abstract, selector: Abstract, isField: boolean): Abstract {
  if (whole?.kind !== "part" || selector?.kind !== "free") return null;
  const path = whole.path + (isField ? `.${selector.text};` : "[]");
  if ([...whole.updates.keys()].some((known) => path.startsWith(known) && known !== path)) return null;
  const updates = new Map([...whole.updates].filter(([known]) => known.startsWith(path)));
  return { kind: "part", place: `${whole.place}[${selector.text}]`, path, updates };
}

/** Returns `whole` with `value` in place of its part `old`. */
const replaced = (whole: Abstract, old: Abstract, value: Abstract): Abstract => {
  const both = old?.kind === "part" ? merge([old, value]) : null;
  return whole?.kind === "part" && both?.kind === "part" ? updated(whole, both.updates) : null;
};

/** Evaluates steps abstractly. */
class Steps {
  readonly #binders: Reached["binders"];
  readonly #passed: PassedArguments;
  readonly #partial: ReadonlySet<QuintExpr>;
  /** The parameters whose arguments are being applied. */
  readonly #active = new Set<Binder>();
  #count = 0;

  constructor(binders: Reached["binders"], passed: PassedArguments, partial: ReadonlySet<QuintExpr>) {
    this.#binders = binders;
    this.#passed = passed;
    this.#partial = partial;
  }

  /** Returns the result of the operator that `e` is, names or calls. */
  apply(e: QuintExpr, locals: Locals, args: readonly Abstract[]): Abstract {
    if (e.kind === "lambda") return this.#value(e.expr, bound(e, locals, args));
    const binder = this.#binders.get(e);
    if (binder === undefined) return e.kind === "name" ? combined(e.name, args) : null;
    const local = locals.get(binder);
    if (local !== undefined) return local?.kind === "operator" ? this.apply(local.operator, local.locals, args) : null;
    const body = definedAs(binder);
    if (body !== null) return body.kind === "app" ? null : this.apply(body, new Map(), args);
    if (this.#active.has(binder)) return null;
    this.#active.add(binder);
    const operators = (this.#passed.get(binder) ?? []).map((operator) =>
      operator.kind === "app" ? null : this.apply(operator, new Map(), args),
    );
    this.#active.delete(binder);
    return operators.length === 1 ? operators[0] : merge(operators);
  }

  #fresh(): Abstract {
    return { kind: "free", text: `#${this.#count++}` };
  }

  /** Returns a text that identifies the value of `e`; null if that depends on the accumulator. */
  #textOf(e: QuintExpr, locals: Locals): string | null {
    if ("value" in e) return e.kind === "str" ? JSON.stringify(e.value) : `${e.value}`;
    const binder = this.#binders.get(e);
    const local = binder && locals.get(binder);
    if (local === null || local?.kind === "part") return null;
    let head = local?.kind === "operator" ? this.#textOf(local.operator, local.locals) : local?.text;
    if (local === undefined) head = binder ? `${binder.name}#${binder.id}` : e.kind === "app" ? e.opcode : `@${e.id}`;
    const parts = childrenOf(e).map((part) => this.#textOf(part, locals));
    if (head == null || parts.includes(null)) return null;
    return parts.length === 0 ? head : `${head}(${parts.join()})`;
  }

  #value(e: QuintExpr, locals: Locals): Abstract {
    if (e.kind === "lambda") return { kind: "operator", operator: e, locals };
    const binder = this.#binders.get(e);
    if (e.kind === "name" && binder !== undefined) {
      if (locals.has(binder)) return locals.get(binder) ?? null;
      if (definedAs(binder)?.kind === "lambda") return { kind: "operator", operator: e, locals };
    }
    const text = this.#textOf(e, locals);
    if (text !== null) return { kind: "free", text };
    if (e.kind === "let") return this.#value(e.expr, new Map(locals).set(e.opdef, this.#value(e.opdef.expr, locals)));
    if (e.kind !== "app") return null;
    const args = e.args.map((part) => this.#value(part, locals));
    if (binder === undefined) return this.#builtIn(e, locals, args);
    // an argument that is not used is evaluated too, and may fail in only some orders
    return args.includes(null) ? null : this.apply(e, locals, args);
  }

  #builtIn(e: Application, locals: Locals, args: readonly Abstract[]): Abstract {
    const [first, second, third] = args;
    const applied = (index: number, ...values: readonly Abstract[]): Abstract =>
      this.apply(e.args[index], locals, values);
    switch (e.opcode) {
      case "ite":
        return first?.kind === "free" ? merge([second, third]) : this.#extremum(e.args[0], locals, second, third);
      case "matchVariant":
        if (first?.kind !== "free") return null;
        return merge(e.args.flatMap((part, i) => (i === 0 || part.kind === "str" ? [] : [applied(i, this.#fresh())])));
      case "field":
      case "get":
        return within(first, second, e.opcode === "field");
      case "with":
        return replaced(first, within(first, second, true), third);
      case "put":
      case "set":
      case "setBy": {
        const old = within(first, second, false);
        // each element changes only its own entry of a map
        if (second === element && first?.kind === "part")
          if ((e.opcode === "setBy" ? applied(2, this.#fresh()) : third)?.kind === "free")
            return updated(first, [[first.path, "entry"]]);
        if (e.opcode === "put") return null;
        return replaced(first, old, e.opcode === "setBy" ? applied(2, old) : third);
      }
      case "mapBy": {
        const [keys] = e.args;
        const whole = keys.kind === "app" && keys.opcode === "keys" ? this.#value(keys.args[0], locals) : null;
        const key = this.#fresh();
        return replaced(whole, within(whole, key, false), applied(1, key));
      }
      case "fold":
      case "foldl":
        return first?.kind === "free" ? merge([second, applied(2, second, this.#fresh())]) : null;
      default: {
        // whether such an operand is evaluated depends on the accumulator
        const isConditional = ["and", "or", "filter"].includes(e.opcode);
        if (isConditional && e.args.slice(args.findIndex(isPart) + 1).some((part) => this.#partial.has(part)))
          return null;
        const isFreeOperator = (i: number): boolean => this.#textOf(e.args[i], locals) !== null;
        return combined(
          e.opcode,
          args.map((value, i) => (isFreeOperator(i) ? this.#fresh() : value)),
        );
      }
    }
  }

  /** Evaluates `if (accumulator < x) x else accumulator` and its variants. */
  #extremum(condition: QuintExpr, locals: Locals, ...branches: readonly Abstract[]): Abstract {
    if (condition.kind !== "app" || !["ilt", "ilte", "igt", "igte"].includes(condition.opcode)) return null;
    const operands = condition.args.map((part) => this.#value(part, locals));
    const part = operands.find(isPart);
    if (part === undefined || !operands.some((value) => value?.kind === "free")) return null;
    const textOf = (all: readonly Abstract[]): string =>
      JSON.stringify(
        all.map((value) => (isPart(value) ? [value.place, ...value.updates] : value?.kind === "free" && value.text)),
      );
    const isStraight = textOf(branches) === textOf(operands);
    if (!isStraight && textOf(branches.toReversed()) !== textOf(operands)) return null;
    const family = isStraight === condition.opcode.startsWith("igt") ? "max" : "min";
    return part === accumulator && operands.includes(element)
      ? ofElement[family]
      : updated(part, [[part.path, family]]);
  }
}

const isPart = (value: Abstract): value is Part => value?.kind === "part";

const bound = ({ params }: Lambda, locals: Locals, args: readonly Abstract[]): Locals =>
  new Map([...locals, ...params.map((parameter, i) => [parameter, args[i] ?? null] as const)]);

/** Returns the result of a built-in operator that has one part of the accumulator among its operands. */
function combined(opcode: string, args: readonly Abstract[]): Abstract {
  const [part, ...others] = args.filter((value) => value?.kind !== "free");
  const family = symmetric.get(opcode) ?? (part === args[0] ? onFirst.get(opcode) : undefined);
  return isPart(part) && others.length === 0 && family !== undefined ? updated(part, [[part.path, family]]) : null;
}
