// Sort inference for lemmas. Election terms and log indices are both integers, but a spec never compares one
// with the other, so lemmas should not either. Values get the same sort if the spec relates them.
import { children } from "../../../core/ir/children.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Binding, DefId, Definition, Expr, LocalId, Problem, Program } from "../../../core/ir/ir.ts";
import { isInteger } from "../../../core/value/index.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import { spend, ticks } from "../../../runtime/index.ts";

/** A class of values that the spec assigns to or compares with each other. It is a node of a union-find structure. */
export class Sort {
  #parent: Sort | null = null;
  /**
   * The sorts of its parts: "element" and "size" of a set, "key" and "value" of a function, and ".name" or ".1" for a
   * field of a record or tuple.
   */
  readonly #parts = new Map<string, Sort>();
  /** The integer literals among its values. Read it and `isOrdered` on the root. */
  readonly constants = new Set<number>();
  /** Whether the spec uses arithmetic or `<` on it. */
  isOrdered = false;

  get root(): Sort {
    if (this.#parent !== null) this.#parent = this.#parent.root;
    return this.#parent ?? this;
  }

  /** Returns the sort of a part, and creates it if it is new. */
  part(name: string): Sort {
    const parts = this.root.#parts;
    const part = parts.get(name) ?? new Sort();
    parts.set(name, part);
    this.#collapse();
    return part.root;
  }

  /** Whether the spec selects this key by a literal, as in `f[1]`, or builds a tuple that has it. */
  namesKey(key: number): boolean {
    return this.root.#parts.has(`.${key}`);
  }

  /** Merges the two sorts and their parts, and returns the result. */
  unify(other: Sort): Sort {
    const [kept, merged] = [this.root, other.root];
    if (kept === merged) return kept;
    merged.#parent = kept;
    kept.isOrdered ||= merged.isOrdered;
    for (const constant of merged.constants) kept.constants.add(constant);
    // a missing part is adopted, since copying a sort that contains itself would never end
    for (const [name, part] of merged.#parts) {
      const parts = kept.root.#parts;
      if (parts.has(name)) kept.part(name).unify(part);
      else parts.set(name, part);
    }
    kept.#collapse();
    return kept.root;
  }

  /** A function that is applied to a computed key has one sort for all its values. */
  #collapse(): void {
    const parts = this.root.#parts;
    const value = parts.get("value");
    if (value !== undefined) for (const [name, part] of parts) if (name.startsWith(".")) value.unify(part);
  }
}

/** The meaning of each local name: a sort for a value, and a function on sorts for an operator. */
export type SortScope = ReadonlyMap<LocalId, Sort | Operator>;
type Operator = (args: readonly (Sort | Operator)[]) => Sort;

/** The maximum number of expressions in one traversal, which expands each definition at each use. */
const maxSteps = 200_000;
/** The maximum number of argument lists that are recorded for one definition. */
const maxUses = 32;

/** Infers sorts by unification over Init, Next and the checks. They only select which values a lemma compares, so a
 *  wrong sort costs a lemma or time, and never a verdict. */
export class Sorts {
  readonly #program: Program;
  readonly #variables: readonly Sort[];
  /** For each definition, the distinct lists of argument sorts with which it is applied. */
  readonly #uses = new Map<DefId, (readonly (Sort | Operator)[])[]>();
  /** The definitions that are being expanded, so that a recursion ends. */
  readonly #expanding = new Set<unknown>();
  #steps = 0;

  constructor({ program, init, next, checks }: Problem) {
    this.#program = program;
    this.#variables = program.variables.map(() => new Sort());
    for (const root of [init, next, ...checks.map(({ expr }) => expr)]) if (root !== null) this.of(root, new Map());
  }

  /** Returns the sort of an expression, after unifying the sorts that it relates. */
  of(e: Expr, scope: SortScope): Sort {
    this.#steps = 0;
    return this.#of(e, scope).root;
  }

  /** Returns the sorts of a definition's arguments at each use; those that its body implies if it has no use. */
  argumentsOf(definition: Definition): readonly (readonly Sort[])[] {
    this.#steps = 0;
    if (!this.#uses.has(definition.id))
      this.#call(
        definition,
        definition.parameters.map(() => new Sort()),
      );
    return (this.#uses.get(definition.id) ?? []).map((args) => args.map((a) => sortIn(a).root));
  }

  #call(definition: Definition, args: readonly (Sort | Operator)[]): Sort {
    const uses = this.#uses.get(definition.id) ?? [];
    const isKnown = uses.some((known) => known.every((a, i) => sortIn(a).root === sortIn(args[i]).root));
    if (!isKnown && uses.length < maxUses) this.#uses.set(definition.id, [...uses, args]);
    return this.#operator(definition, new Map())(args);
  }

  #operator(definition: Pick<Definition, "parameters" | "body">, scope: SortScope): Operator {
    return (args) => {
      if (this.#expanding.has(definition)) return new Sort();
      this.#expanding.add(definition);
      const bound = definition.parameters.map(({ id }, i) => [id, args[i]] as const);
      const result = this.#of(definition.body, new Map([...scope, ...bound]));
      this.#expanding.delete(definition);
      return result;
    };
  }

  #bind(bindings: readonly Binding[], outer: SortScope): Map<LocalId, Sort | Operator> {
    const scope = new Map(outer);
    for (const { variable, set } of bindings) {
      scope.set(variable.id, this.#of(set, outer).part("element"));
      for (const { id, body } of variable.tuple ?? []) scope.set(id, this.#of(body, scope));
    }
    return scope;
  }

  #of(e: Expr, scope: SortScope): Sort {
    spend(ticks.symbolicValue);
    if (++this.#steps > maxSteps) return new Sort();
    const of = (part: Expr): Sort => this.#of(part, scope);
    const argument = (a: Argument): Sort | Operator => (a.kind === "lambda" ? this.#operator(a, scope) : of(a));
    switch (e.kind) {
      case "literal":
        return isInteger(e.value) ? constantSort(Number(e.value)) : new Sort();
      case "variable":
        return this.#variables[e.variable];
      case "local":
        return sortIn(scope.get(e.id));
      case "apply":
        return this.#call(this.#program.definitions[e.definition], e.arguments.map(argument));
      case "apply-local": {
        const operator = scope.get(e.id);
        return typeof operator === "function" ? operator(e.arguments.map(argument)) : new Sort();
      }
      case "builtin":
        return this.#ofBuiltin(
          e,
          e.arguments.map((a) => sortIn(argument(a))),
        );
      case "let": {
        const inner = new Map(scope);
        for (const d of e.definitions)
          inner.set(d.id, d.parameters.length > 0 ? this.#operator(d, inner) : this.#of(d.body, inner));
        return this.#of(e.body, inner);
      }
      case "prime":
        return of(e.body);
      case "if":
        of(e.condition);
        return of(e.then).unify(of(e.else));
      case "case":
        for (const { guard } of e.arms) of(guard);
        return unified([...e.arms.map(({ value }) => value), ...(e.other === null ? [] : [e.other])].map(of));
      default:
        return this.#ofStructure(e, scope);
    }
  }

  /** Returns the sort of an expression that binds variables, or builds or accesses a collection. */
  #ofStructure(e: Expr, scope: SortScope): Sort {
    const of = (part: Expr): Sort => this.#of(part, scope);
    const at = (f: Sort, key: Expr): Sort => {
      if (key.kind === "literal" && typeof key.value !== "object") return f.part(`.${key.value}`);
      f.part("key").unify(of(key));
      return f.part("value");
    };
    switch (e.kind) {
      case "forall":
      case "exists":
      case "map":
        return setOf(this.#of(e.body, this.#bind(e.bindings, scope)));
      case "function": {
        const inner = this.#bind(e.bindings, scope);
        const keys = e.bindings.map(({ variable }) => sortIn(inner.get(variable.id)));
        return withParts({ key: keys.length === 1 ? keys[0] : tupleOf(keys), value: this.#of(e.body, inner) });
      }
      case "filter":
      case "choose": {
        const binding = e.kind === "filter" ? e.binding : e.set && { variable: e.variable, set: e.set };
        const inner = this.#bind(binding === null ? [] : [binding], scope);
        this.#of(e.body, inner);
        const element = sortIn(binding === null ? undefined : inner.get(binding.variable.id));
        return e.kind === "filter" ? setOf(element) : element;
      }
      case "set":
        return setOf(unified(e.elements.map(of)));
      case "tuple":
        return tupleOf(e.elements.map(of));
      case "record":
        return withParts(Object.fromEntries(e.fields.map(({ name, value }) => [`.${name}`, of(value)])));
      case "record-set":
        return setOf(withParts(Object.fromEntries(e.fields.map((f) => [`.${f.name}`, of(f.value).part("element")]))));
      case "select":
        return at(of(e.function), e.argument);
      case "except": {
        const base = of(e.base);
        for (const update of e.updates) {
          const old = update.path.reduce(at, base);
          old.unify(this.#of(update.value, new Map([...scope, [update.at, old]])));
        }
        return base;
      }
      default:
        for (const part of children(e)) if (part.kind !== "lambda") of(part);
        return new Sort();
    }
  }

  #ofBuiltin(e: Extract<Expr, { kind: "builtin" }>, args: readonly Sort[]): Sort {
    const [a, b] = args;
    const ordered = (): Sort => {
      // the 1 of `n + 1` and the bound of `n < 5` are not values that `n` is known to take
      const isFixed = (x: Argument): boolean =>
        x.kind === "lambda" || (freeLocals(x).size === 0 && levelOf(this.#program, x) === 0);
      const sort = unified(args.filter((_, i) => !isFixed(e.arguments[i])));
      sort.isOrdered = true;
      return sort;
    };
    if (arithmetic.has(e.operator)) return ordered();
    if (preserving.has(e.operator)) return unified(args);
    switch (e.operator) {
      case "..":
        return setOf(ordered());
      case "-.":
        return e.arguments[0].kind === "literal" ? constantSort(-Number(e.arguments[0].value)) : a;
      case "\\in":
      case "\\notin":
        return b.part("element").unify(a);
      case "SUBSET":
        return setOf(a);
      case "UNION":
        return a.part("element");
      case "DOMAIN":
        return setOf(a.part("key"));
      case "Cardinality":
        return a.part("size");
      case "Len":
        a.part("key").isOrdered = true;
        return a.part("key");
      case "Head":
        return a.part("value");
      case "Append":
        return a.unify(withParts({ value: b }));
      case ":>":
        return withParts({ key: a, value: b });
      case "Tail":
      case "SubSeq":
      case "SelectSeq":
        return a;
      default:
        return new Sort();
    }
  }
}

const arithmetic: ReadonlySet<string> = new Set(["+", "-", "*", "%", "\\div", "<", ">", "\\leq", "\\geq"]);

/** Operators whose operands have one sort, which is also that of the result unless it is Boolean. */
const preserving: ReadonlySet<string> = new Set(["=", "#", "\\subseteq", "\\union", "\\intersect", "\\", "\\o", "@@"]);

/** Returns the sort of a value, and a fresh one for an operator or an unknown name. */
const sortIn = (known: Sort | Operator | undefined): Sort => (known instanceof Sort ? known : new Sort());

const unified = (sorts: readonly Sort[]): Sort => sorts.reduce((a, b) => a.unify(b), new Sort());

const setOf = (element: Sort): Sort => withParts({ element });

const tupleOf = (items: readonly Sort[]): Sort => withParts(Object.fromEntries(items.map((x, i) => [`.${i + 1}`, x])));

function withParts(parts: Readonly<Record<string, Sort>>): Sort {
  const sort = new Sort();
  for (const [name, part] of Object.entries(parts)) sort.part(name).unify(part);
  return sort;
}

function constantSort(value: number): Sort {
  const sort = new Sort();
  sort.constants.add(value);
  return sort;
}
