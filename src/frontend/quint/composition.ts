// `a.then(b)` is the composition of two actions. In Next it is TLA+'s `\cdot`. Init has no such operator, so there the
// composition is rewritten, in Quint's IR, to a choice from the set of the states that it produces.
import { app, define, lambda, named, text } from "./make-expression.ts";
import { type Application, childrenOf, type Definition, noId, type QuintExpr } from "./quint-ir.ts";
import { arityOf, typeOf } from "./quint-types.ts";
import { assignedBy, type Binder, reach } from "./reach.ts";
import { reject, type TranslationScope } from "./scope.ts";

const unionOver = (set: QuintExpr, name: string, body: QuintExpr): QuintExpr =>
  app("flatten", app("map", set, lambda(name, body)));

/** Returns the binders that `e` refers to and that are bound around it. */
function outerLocals(e: QuintExpr, scope: TranslationScope): ReadonlySet<Binder> {
  const { binders, locals } = scope.target.reached;
  const binder = binders.get(e);
  const found = new Set(childrenOf(e).flatMap((part) => [...outerLocals(part, scope)]));
  if (binder !== undefined && locals.has(binder)) found.add(binder);
  if (e.kind === "let") found.delete(e.opdef);
  if (e.kind === "lambda") for (const parameter of e.params) found.delete(parameter);
  return found;
}

/** Returns `a.then(b)` of Next. Quint passes arguments by value, while TLA+ would evaluate those that `b` uses in the
 *  state after `a`; so they are bound to their values first. Rejects a local name for which that is impossible. */
export function stepComposition(e: Application, scope: TranslationScope): QuintExpr {
  const { output } = scope.target;
  return [...outerLocals(e.args[1], scope)].reduce<QuintExpr>(
    (body, binder) => {
      if ("qualifier" in binder && binder.qualifier === "nondet") return body;
      const type = typeOf(output, binder.id);
      const mayBeAction = arityOf(output, binder.id) > 0 || (type.kind === "name" && ["Bool", "a"].includes(type.name));
      if ("kind" in binder || mayBeAction)
        reject("'then' whose second action has a local definition, a Boolean or an operator from outside it", e, scope);
      return define({ ...binder, id: noId }, "nondet", app("oneOf", app("Set", named(binder.name))), body);
    },
    app("#compose", ...e.args),
  );
}

/** Returns `a.then(b)` of Init, as assignments from one of its final states. */
export function initialComposition(e: Application, scope: TranslationScope): QuintExpr {
  const { globals, reached } = scope.target;
  const assigns = (part: QuintExpr): boolean => reached.uses.get(part)?.assignment === true;
  const valueOf = (variable: string): QuintExpr => app("get", named("#::state"), text(variable));
  /** Returns the set of the states that an action produces, each a map from the names of the assigned variables. */
  const statesOf = (action: QuintExpr): QuintExpr => {
    if (!assigns(action)) return app("ite", action, app("Set", app("Map")), app("Set"));
    if (action.kind === "name") return { ...action, id: noId };
    if (action.kind === "lambda") return { ...action, expr: statesOf(action.expr) };
    if (action.kind === "let") {
      const { opdef, expr } = action;
      if (opdef.qualifier !== "nondet") return withDefinition(opdef, statesOf(expr));
      if (opdef.expr.kind === "app" && opdef.expr.opcode === "oneOf")
        return unionOver(opdef.expr.args[0], opdef.name, statesOf(expr));
    }
    return action.kind === "app" ? statesOfCall(action) : reject("'apalache::generate' before 'then'", action, scope);
  };
  const statesOfCall = (call: Application): QuintExpr => {
    const [first, second] = call.args;
    if (reached.binders.has(call) && !call.args.some(assigns)) return { ...call, id: noId };
    switch (call.opcode) {
      case "assign":
        return app("Set", app("Map", app("Tup", text(first.kind === "name" ? first.name : ""), second)));
      case "actionAny":
        return app("flatten", app("Set", ...call.args.map(statesOf)));
      case "actionAll":
        return call.args.map(statesOf).reduce((left, right) => {
          const both = app("map", right, lambda("#::part", app("#merge", named("#::others"), named("#::part"))));
          return unionOver(left, "#::others", both);
        });
      case "ite":
      case "matchVariant":
        return app(
          call.opcode,
          first,
          ...call.args.slice(1).map((part) => (part.kind === "str" ? part : branchOf(part))),
        );
      case "then": {
        const after = assignedBy(first, globals).reduce(
          (body, name) => define({ id: noId, name }, "val", valueOf(name), body),
          withDefinitions(second),
        );
        return unionOver({ ...call, opcode: "#nonempty", args: [statesOf(first)] }, "#::state", after);
      }
      default:
        return reject(`'${call.opcode}' around an action of 'then' in init`, e, scope);
    }
  };
  const branchOf = (part: QuintExpr): QuintExpr =>
    part.kind === "lambda" ? { ...part, expr: statesOf(part.expr) } : statesOf(part);
  const withDefinition = (definition: Definition, body: QuintExpr): QuintExpr =>
    define(definition, "def", assigns(definition.expr) ? statesOf(definition.expr) : definition.expr, body);
  /** Hides the global definitions that depend on the state by local copies, which see the variables that are bound. */
  const withDefinitions = (action: QuintExpr): QuintExpr => {
    const isStateful = (item: Definition): boolean =>
      [...reach([item.expr], globals).declarations].some(({ kind }) => kind === "var");
    return [...reach([action], globals).declarations]
      .filter((item): item is Definition => item.kind === "def" && isStateful(item))
      .reduceRight((body, item) => withDefinition(item, body), statesOf(action));
  };
  if ([...outerLocals(e, scope)].some((binder) => "expr" in binder && assigns(binder.expr)))
    reject("'then' in init with a local action from outside it", e, scope);
  const assignments = assignedBy(e, globals).map((name) => app("assign", named(name), valueOf(name)));
  return define(
    { id: noId, name: "#::state" },
    "nondet",
    app("oneOf", withDefinitions(e)),
    app("actionAll", ...assignments),
  );
}
