// Apalache accepts `always(A)` for an action A, which TLA+ does not. Its behaviours take only steps of `step`, so the
// formula says that each of those satisfies A. That is an action invariant; `[][A]_vars` would excuse the steps that
// change nothing.
import type { Compiled } from "./compile-spec.ts";
import { childrenOf, type Definition, declarationsOf, type QuintExpr } from "./quint-ir.ts";
import { definedAs, reach, type Reached } from "./reach.ts";

const actionOperators = ["next", "assign", "mustChange"];
const behaviourOperators = ["always", "eventually", "leadsTo", "weakFair", "strongFair"];
/** `always` may be applied to these in TLA+, although their operands are actions. */
const stutteringOperators = ["enabled", "orKeep"];

/** Turns each conjunct `always(A)` of the properties into the invariant A, if A is an action. Any other use of such a
 *  formula is left for the level check to reject. */
export function withStepInvariants(compiled: Compiled): Compiled {
  const [module] = compiled.output.modules;
  const globals = new Map(
    declarationsOf(module)
      .filter(({ kind }) => kind !== "assume")
      .map((item) => [item.name, item]),
  );
  const rewriter = new Rewriter(reach(compiled.properties, globals));
  const invariants = [...compiled.invariants];
  const properties = compiled.properties.flatMap((property) => {
    const conjuncts = rewriter.conjunctsOf(property);
    const actions = conjuncts.map((conjunct) => rewriter.actionOf(conjunct));
    invariants.push(...actions.filter((action) => action !== null));
    return actions.every((action) => action === null) ? [property] : conjuncts.filter((_, i) => actions[i] === null);
  });
  const declarations = [...module.declarations, ...rewriter.definitions.values()];
  return {
    ...compiled,
    invariants,
    properties,
    output: { ...compiled.output, modules: [{ ...module, declarations }] },
  };
}

class Rewriter {
  /** The definitions that the actions refer to, by name. */
  readonly definitions = new Map<string, Definition>();
  readonly #binders: Reached["binders"];
  readonly #locals: Reached["locals"];

  constructor({ binders, locals }: Reached) {
    this.#binders = binders;
    this.#locals = locals;
  }

  /** Under a binder, which could capture a name of its body, no definition is expanded. */
  conjunctsOf(e: QuintExpr, expands = true): readonly QuintExpr[] {
    if (e.kind === "app" && e.opcode === "and") return e.args.flatMap((item) => this.conjunctsOf(item, expands));
    if (e.kind === "let" && e.opdef.qualifier !== "nondet")
      return this.conjunctsOf(e.expr, false).map((expr) => (this.#mentions(expr, e.opdef) ? { ...e, expr } : expr));
    if (e.kind === "lambda") return this.conjunctsOf(e.expr, false).map((expr) => ({ ...e, expr }));
    if (e.kind === "app" && e.opcode === "forall")
      return this.conjunctsOf(e.args[1], false).map((body) => ({ ...e, args: [e.args[0], body] }));
    const body = e.kind === "name" && expands ? definedAs(this.#binders.get(e)) : null;
    const conjuncts = body === null ? [] : this.conjunctsOf(body);
    return conjuncts.length > 1 ? conjuncts : [e];
  }

  /** Returns the action A such that `e` is equivalent to `always(A)`; null if it has no such form. */
  actionOf(e: QuintExpr): QuintExpr | null {
    if (e.kind === "let") {
      const expr = e.opdef.qualifier === "nondet" ? null : this.actionOf(e.expr);
      // an action cannot use a temporal definition, so that is replaced under its own name
      return expr && { ...e, opdef: { ...e.opdef, expr: this.actionOf(e.opdef.expr) ?? e.opdef.expr }, expr };
    }
    if (e.kind === "lambda") {
      const expr = this.actionOf(e.expr);
      return expr && { ...e, expr };
    }
    if (e.kind === "name") {
      const name = this.#definitionFor(e);
      return name === null ? null : { ...e, name };
    }
    if (e.kind !== "app") return null;
    if (e.opcode === "always") return this.#isAction(e.args[0]) ? e.args[0] : null;
    if (e.opcode === "and") {
      const args = e.args.map((item) => this.actionOf(item));
      return args.every((item) => item !== null) ? { ...e, args } : null;
    }
    // outside `always`, a variable has its initial value
    if (e.opcode === "forall") {
      const body = this.#isConstant(e.args[0]) ? this.actionOf(e.args[1]) : null;
      return body && { ...e, args: [e.args[0], body] };
    }
    const opcode = e.args.every((item) => this.#isConstant(item)) ? this.#definitionFor(e) : null;
    return opcode === null ? null : { ...e, opcode };
  }

  /** Defines the action of the definition that `e` refers to, and returns its name. */
  #definitionFor(e: QuintExpr): string | null {
    const binder = this.#binders.get(e);
    if (binder === undefined || !("expr" in binder)) return null;
    const expr = this.actionOf(binder.expr);
    if (expr === null) return null;
    if (this.#locals.has(binder)) return binder.name;
    const name = `#step::${binder.name}`;
    this.definitions.set(name, { ...binder, name, expr });
    return name;
  }

  #mentions(e: QuintExpr, definition: Definition): boolean {
    return this.#binders.get(e) === definition || childrenOf(e).some((part) => this.#mentions(part, definition));
  }

  #isAction(e: QuintExpr): boolean {
    const isAboutBehaviours = this.#partsOf(e).some((part) => applies(behaviourOperators, part));
    return !isAboutBehaviours && this.#partsOf(e, stutteringOperators).some((part) => applies(actionOperators, part));
  }

  #isConstant(e: QuintExpr): boolean {
    const binders = this.#partsOf(e).flatMap((part) => this.#binders.get(part) ?? []);
    return !binders.some((binder) => "kind" in binder && binder.kind === "var");
  }

  /** Returns the parts of `e` and of the definitions that it uses, without the operands of the `opaque` operators. */
  #partsOf(e: QuintExpr, opaque: readonly string[] = []): readonly QuintExpr[] {
    const parts = new Set([e]);
    for (const part of parts) {
      if (applies(opaque, part)) continue;
      // a `let` definition counts where it is used
      const children = part.kind === "let" ? [part.expr] : childrenOf(part);
      for (const child of [...children, definedAs(this.#binders.get(part))]) if (child !== null) parts.add(child);
    }
    return [...parts];
  }
}

const applies = (operators: readonly string[], e: QuintExpr): boolean =>
  e.kind === "app" && operators.includes(e.opcode);
