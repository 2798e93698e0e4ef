// Rewrites formulas so that a fold takes the elements of its set in every order. An expression has only one value, so
// the order is chosen before it, by a `nondet` in an action and by a `forall` in an invariant:
//
//     x' = f(S)   becomes   val s = S  nondet p = #orders(s).oneOf()  x' = #foldIn(s, p, start, step)
//
// The definitions on the way to the fold are inlined, so that each call has its own order. The result has all behaviours
// of the spec, and maybe more: two folds of one set may disagree, and the set of an unused `val` is evaluated.
//
// Precondition: the fold is not in an operator argument, which may run several times, and the action around it is
// taken, not tested as by `enabled`, fairness or `then`. Any other fold is left as it is, and must not depend on the order.
import { passedArguments, spread } from "./calls.ts";
import { app, define, lambda, named, text } from "./make-expression.ts";
import type { Application, Declaration, Definition, Named, QuintExpr, QuintOutput } from "./quint-ir.ts";
import { declarationsOf, noId } from "./quint-ir.ts";
import { arityOf } from "./quint-types.ts";
import { type Binder, definedAs, reach, type Reached } from "./reach.ts";

/** Bounds the size of the result, which nested calls would make exponential. */
const maxInlined = 500;

/** Built-in operators whose later operands are evaluated only if the earlier ones have this value. */
const continuesIf = new Map(Object.entries({ and: true, actionAll: true, implies: true, or: false }));

/** The new name of each bound name. Every copy gets its own, so that moving a definition outwards captures nothing. */
type Names = ReadonlyMap<Binder, string>;

/** The position of a value within a condition or an assignment. */
interface Position {
  readonly names: Names;
  /** The value is evaluated only if each of these names has the given value. */
  readonly conditions: readonly (readonly [name: string, value: boolean])[];
  /** Collects the definitions and choices that must precede it, outermost first. */
  readonly prefix: ((body: QuintExpr) => QuintExpr)[];
  readonly role: Role;
}

export type Role = "action" | "invariant";

/** Rewrites the formulas of one flat module, and collects the definitions that they need. */
export class EveryOrder {
  /** Whether some fold has been rewritten. */
  hasChoice = false;
  readonly #output: QuintOutput;
  readonly #reached: Reached;
  readonly #folds: ReadonlySet<QuintExpr>;
  /** The expressions that contain one of the folds, directly or through definitions. */
  readonly #ordered: ReadonlySet<QuintExpr>;
  /** The expressions that may be actions or temporal formulas. */
  readonly #modal: ReadonlySet<QuintExpr>;
  readonly #rewritten = new Map<string, Declaration>();
  readonly #mentioned = new Set<string>();
  #count = 0;
  #inlined = 0;

  constructor(output: QuintOutput, formulas: readonly QuintExpr[], folds: readonly QuintExpr[]) {
    const globals = declarationsOf(output.modules[0]).filter(({ kind }) => kind !== "assume");
    const reached = reach(formulas, new Map(globals.map((item) => [item.name, item])));
    this.#output = output;
    this.#reached = reached;
    this.#folds = new Set(folds);
    this.#ordered = spread(reached, new Map(), (e) => this.#folds.has(e));
    this.#modal = spread(reached, passedArguments(reached), (e) => reached.uses.get(e)?.temporal === true);
  }

  /** Returns the rewritten form of one of the constructor's formulas. */
  formula(e: QuintExpr, role: Role): QuintExpr {
    return this.#formula(e, new Map(), role);
  }

  /** Returns the module with the definitions that the rewritten formulas name. */
  finish(): QuintOutput {
    const [module] = this.#output.modules;
    const declarations = [...module.declarations, ...this.#rewritten.values()];
    return { ...this.#output, modules: [{ ...module, declarations }] };
  }

  #formula(e: QuintExpr, names: Names, role: Role): QuintExpr {
    if (!this.#ordered.has(e)) return this.#copy(e, names);
    if (e.kind === "lambda") {
      const [params, inner] = this.#bind(e.params, names);
      return { ...e, params, expr: this.#formula(e.expr, inner, role) };
    }
    const at: Position = { names, conditions: [], prefix: [], role };
    const isAction = role === "action" && this.#modal.has(e);
    const body = e.kind === "name" || isAction ? this.#taken(e, at) : this.#value(e, at);
    return at.prefix.reduceRight((inner, wrap) => ({ ...wrap(inner), id: e.id }), body);
  }

  /** Rewrites an action, or the name of a formula. A global definition stays one, since reports name it. */
  #taken(e: QuintExpr, at: Position): QuintExpr {
    if (e.kind === "let") {
      if (e.opdef.qualifier !== "nondet") return this.#formula(e.expr, this.#local(e.opdef, at), at.role);
      const [[own], inner] = this.#bind([e.opdef], at.names);
      const opdef = { ...own, expr: this.#value(own.expr, at) };
      return { ...e, opdef, expr: this.#formula(e.expr, inner, at.role) };
    }
    const binder = this.#reached.binders.get(e);
    const isGlobal = binder !== undefined && "expr" in binder && !at.names.has(binder);
    if (e.kind === "name" && isGlobal) return { ...e, name: this.#global(binder, at.role) };
    if (e.kind !== "app") return this.#copy(e, at.names);
    const withValues = (count: number): Application => ({
      ...e,
      args: e.args.map((part, i) => (i < count ? this.#value(part, at) : this.#formula(part, at.names, at.role))),
    });
    if (isGlobal && binder.expr.kind === "lambda")
      return { ...withValues(e.args.length), opcode: this.#global(binder, at.role) };
    if (e.opcode === "assign") return withValues(2);
    if (e.opcode === "ite" || e.opcode === "matchVariant") return withValues(1);
    return e.opcode === "actionAll" || e.opcode === "actionAny" ? withValues(0) : this.#copy(e, at.names);
  }

  /** Returns the name of a rewritten definition. The original remains for the uses that are not rewritten. */
  #global(definition: Definition, role: Role): string {
    if (!this.#ordered.has(definition.expr)) return definition.name;
    const name = `#${role}::${definition.name}`;
    if (!this.#rewritten.has(name))
      this.#rewritten.set(name, { ...definition, name, expr: this.#formula(definition.expr, new Map(), role) });
    return name;
  }

  #value(e: QuintExpr, at: Position): QuintExpr {
    if (!this.#ordered.has(e) || this.#modal.has(e) || this.#isOperator(e)) return this.#copy(e, at.names);
    if (e.kind === "let" && e.opdef.qualifier !== "nondet")
      return this.#value(e.expr, { ...at, names: this.#local(e.opdef, at) });
    const binder = this.#reached.binders.get(e);
    const body = definedAs(binder);
    // a local value is rewritten where it is defined
    const isShared = binder !== undefined && at.names.has(binder) && body?.kind !== "lambda";
    if (body !== null && this.#ordered.has(body) && !isShared) return this.#inline(e, body, at);
    if (e.kind !== "app") return this.#copy(e, at.names);
    if (this.#folds.has(e)) return this.#fold(e, at);
    if (e.opcode === "matchVariant") return this.#match(e, at);
    if (e.opcode === "ite") {
      const condition = this.#hoist(e.args[0], at);
      const branches = e.args.slice(1).map((part, i) => this.#value(part, where(at, condition, i === 0)));
      return { ...e, args: [named(condition), ...branches] };
    }
    const continues = continuesIf.get(e.opcode);
    let next = at;
    const args = e.args.map((part) => {
      if (continues === undefined) return this.#value(part, at);
      const operand = this.#hoist(part, next);
      next = where(next, operand, continues);
      return named(operand);
    });
    return { ...e, opcode: this.#nameOf(e, at.names) ?? e.opcode, args };
  }

  #fold(e: Application, at: Position): QuintExpr {
    this.hasChoice = true;
    const set = this.#hoist(e.args[0], at);
    const evaluated = at.conditions.reduceRight(
      (inner, [name, value]) => app("ite", value ? named(name) : app("not", named(name)), inner, app("Set")),
      named(set),
    );
    const [name, orders] = [this.#fresh("order"), app("#orders", evaluated)];
    at.prefix.push((body) =>
      at.role === "action"
        ? define({ id: noId, name }, "nondet", app("oneOf", orders), body)
        : app("forall", orders, lambda(name, body)),
    );
    const rest = e.args.slice(1).map((part) => this.#value(part, at));
    return { ...e, opcode: "#foldIn", args: [named(set), named(name), ...rest] };
  }

  /** Rewrites a `match` to conditionals. A variant is translated to a record whose only field is its tag. */
  #match(e: Application, at: Position): QuintExpr {
    const variant = this.#hoist(e.args[0], at);
    const casesFrom = (index: number, outer: Position): QuintExpr => {
      const [label, branch] = e.args.slice(index);
      if (label.kind !== "str" || branch.kind !== "lambda") return this.#copy(e, at.names);
      const payload = this.#hoist(app("field", named(variant), text(label.value)), at);
      const inner = { ...outer, names: new Map(at.names).set(branch.params[0], payload) };
      if (label.value === "_" || index + 2 === e.args.length) return this.#value(branch.expr, inner);
      const test = this.#hoist(app("contains", app("fieldNames", named(variant)), text(label.value)), at);
      const value = this.#value(branch.expr, where(inner, test, true));
      return app("ite", named(test), value, casesFrom(index + 2, where(outer, test, false)));
    };
    return after([variant], casesFrom(1, at));
  }

  #inline(call: QuintExpr, body: QuintExpr, at: Position): QuintExpr {
    const args = call.kind === "app" ? call.args : [];
    const { params, expr } = body.kind === "lambda" ? body : { params: [], expr: body };
    if (params.length !== args.length || ++this.#inlined > maxInlined) return this.#copy(call, at.names);
    const given = args.map((part) => this.#hoist(part, at));
    const names = new Map([...at.names, ...params.map((parameter, i) => [parameter, given[i]] as const)]);
    const values = given.filter((_, i) => !this.#isOperator(args[i]));
    return after(values, this.#value(expr, { ...at, names }));
  }

  /** Moves a local definition to the prefix. An operator is dropped if all its calls are inlined. */
  #local(definition: Definition, at: Position): Names {
    const { expr } = definition;
    if (expr.kind !== "lambda") return new Map(at.names).set(definition, this.#hoist(expr, at));
    const [[own], names] = this.#bind([definition], at.names);
    at.prefix.push((body) =>
      this.#mentioned.has(own.name) ? define(own, own.qualifier, this.#copy(expr, at.names), body) : body,
    );
    return names;
  }

  /** Defines a new name for `e` in the prefix. Definitions are lazy, so this evaluates nothing. */
  #hoist(e: QuintExpr, at: Position): string {
    const [name, value] = [this.#fresh("value"), this.#value(e, at)];
    at.prefix.push((body) => define({ id: noId, name }, "def", value, body));
    return name;
  }

  #copy(e: QuintExpr, names: Names): QuintExpr {
    switch (e.kind) {
      case "name":
        return { ...e, name: this.#nameOf(e, names) ?? e.name };
      case "app":
        return { ...e, opcode: this.#nameOf(e, names) ?? e.opcode, args: e.args.map((one) => this.#copy(one, names)) };
      case "lambda": {
        const [params, inner] = this.#bind(e.params, names);
        return { ...e, params, expr: this.#copy(e.expr, inner) };
      }
      case "let": {
        const [[own], inner] = this.#bind([e.opdef], names);
        return { ...e, opdef: { ...own, expr: this.#copy(own.expr, names) }, expr: this.#copy(e.expr, inner) };
      }
      default:
        return { ...e };
    }
  }

  #nameOf(use: QuintExpr, names: Names): string | undefined {
    const binder = this.#reached.binders.get(use);
    const name = binder && names.get(binder);
    if (name !== undefined) this.#mentioned.add(name);
    return name;
  }

  #bind<T extends Named>(binders: readonly T[], names: Names): readonly [renamed: readonly T[], inner: Names] {
    const renamed = binders.map((binder) => ({ ...binder, name: this.#fresh(binder.name) }));
    return [renamed, new Map([...names, ...binders.map((binder, i) => [binder, renamed[i].name] as const)])];
  }

  #fresh(name: string): string {
    return `#copy${this.#count++}::${name}`;
  }

  #isOperator(e: QuintExpr): boolean {
    return e.kind === "lambda" || arityOf(this.#output, e.id) > 0;
  }
}

const where = (at: Position, name: string, value: boolean): Position => ({
  ...at,
  conditions: [...at.conditions, [name, value]],
});

/** Returns `value`, after evaluating the names, as Quint does even if it does not need them. */
const after = (names: readonly string[], value: QuintExpr): QuintExpr =>
  names.reduceRight((inner, name) => app("q::debug", named(name), inner), value);
