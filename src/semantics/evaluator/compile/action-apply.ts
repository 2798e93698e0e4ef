import { invariant } from "../../../base/invariant.ts";
import type { Definition, Expr } from "../../../core/ir/ir.ts";
import type { ActionContext, Continuation, OpenLabel } from "./action-context.ts";
import { compileAction, guard } from "./action.ts";
import { primesParameter, requireValues } from "./apply.ts";
import {
  argumentCode,
  argumentEntry,
  changesMeanwhile,
  emitArguments,
  isHarmless,
  namedBy,
  registerCacheOf,
} from "./arguments.ts";
import { bind, emptyEnvironment, type Entry, type Environment, valueEntry } from "./context.ts";
import { compile } from "./expr.ts";
import { draws } from "./inputs.ts";
import { joined } from "./join-paths.ts";
import { mayAssign } from "./may-assign.ts";
import { recursiveAction } from "./recursive-action.ts";
import { FunctionCode } from "./unit.ts";

type Apply = Extract<Expr, { kind: "apply" }>;
type ApplyLocal = Extract<Expr, { kind: "apply-local" }>;

/** An action that is a definition: generated in place with its arguments, or, where nothing has been assigned yet and
 *  nothing follows, as a function of its own, so that no function grows too large for the JavaScript compiler. */
export function applyAction(e: Apply, context: ActionContext, next: Continuation): void {
  const { analysis } = context.unit;
  const definition = analysis.program.definitions[e.definition];
  if (definition.recursive) return recursiveDefinition(e, definition, context, next);
  const arguments_ = bindArguments(e, definition, context);
  const label = labelOf(definition, context, arguments_);
  if (
    !label?.open ||
    next.tail === false ||
    context.target !== "next" ||
    context.known.possibly !== 0n ||
    !definition.parameters.every((p) => arguments_.get(p.id)?.kind === "value")
  ) {
    const environment = bind(emptyEnvironment, arguments_);
    return compileAction(definition.body, { ...context, environment, label }, restore(next, context.environment));
  }
  tailAction(definition, context, next, arguments_);
}

function restore(next: Continuation, environment: Environment): Continuation {
  return { tail: next.tail, generate: (at) => next.generate({ ...at, environment }) };
}

/** The action as a function of the unit, called with its arguments. */
function tailAction(definition: Definition, context: ActionContext, next: Continuation, arguments_: Environment): void {
  const { unit } = context;
  const types = definition.parameters.map((p) => {
    const entry = arguments_.get(p.id);
    return entry?.kind === "value" ? entry.piece : { code: "undefined", type: "any" as const };
  });
  const key = `a${definition.id}_${unit.labelled ? "labelled" : "plain"}_${types.map((t) => t.type).join("_")}`;
  const name = unit.sharedFunction(key, (made) => {
    const names = definition.parameters.map(() => unit.base.fresh("p"));
    const block = unit.body.braced(`function ${made}(${names.join(", ")})`);
    const frame = new FunctionCode(block.child());
    const entries = definition.parameters.map((p, i) => [p.id, valueEntry(names[i], types[i].type)] as const);
    const label: OpenLabel = {
      name: definition.name,
      span: definition.body.span,
      defined: definition.span,
      fixed: definition.parameters.length > 0,
      open: true,
      arguments: definition.parameters.map((p, i) => ({ name: p.name, code: names[i] })),
    };
    compileAction(
      definition.body,
      { ...context, frame, block: block.child(), environment: bind(emptyEnvironment, entries), label },
      next,
    );
  });
  context.block.line(`${name}(${types.map((t) => t.code).join(", ")});`);
}

/** Arguments that need no state under construction are evaluated where that is safe; all others are generated where
 *  they are used. */
function bindArguments(e: Apply, definition: Definition, context: ActionContext): Environment {
  const { analysis } = context.unit;
  const primed = analysis.primedParameters(definition.id);
  const anyPrimed = e.arguments.some((a) => primesParameter(a, analysis));
  return bind(
    emptyEnvironment,
    definition.parameters.map((p, i): readonly [typeof p.id, Entry] => {
      const argument = e.arguments[i];
      const isPrimed = anyPrimed || primed.has(p.id);
      if (
        argument.kind === "lambda" ||
        isPrimed ||
        changesMeanwhile(argument, context) ||
        mayAssign(argument, context, true)
      ) {
        return [p.id, argumentEntry(p, argument, context)];
      }
      if (analysis.isStrict(p.id) || isHarmless(argument, context))
        return [p.id, { kind: "value", piece: compile(argument, context) }];
      const name = argumentCode(argument, context, false);
      return [
        p.id,
        { kind: "parameter", mode: context.mode, current: { name, form: "value-or-thunk", type: "any" }, next: null },
      ];
    }),
  );
}

/** The label inside the definition: while it is open, the definition's own name and arguments. */
function labelOf(definition: Definition, context: ActionContext, arguments_: Environment): OpenLabel | null {
  const { label } = context;
  if (label === null || !label.open) return label;
  const own = definition.parameters.flatMap((p) => {
    const entry = arguments_.get(p.id);
    if (entry?.kind === "value") return [{ name: p.name, code: entry.piece.code }];
    if (entry?.kind !== "inlined" || entry.argument.kind === "lambda" || !isHarmless(entry.argument, context))
      return [];
    return [{ name: p.name, code: compile(entry.argument, context).code }];
  });
  return {
    name: definition.name,
    span: definition.body.span,
    defined: definition.span,
    arguments: own,
    fixed: definition.parameters.length > 0,
    open: true,
  };
}

/** A recursive definition: its functions belong to the unit. */
function recursiveDefinition(e: Apply, definition: Definition, context: ActionContext, next: Continuation): void {
  const { unit } = context;
  requireValues(definition, e, context);
  recursiveAction(
    definition,
    e,
    {
      functionFor: (key, generate) =>
        unit.sharedFunction(`r${definition.id}_${key}`, (name) => generate(name, unit.body)),
      inside: (body) => ({ frame: new FunctionCode(body.child()), block: body.child(), environment: emptyEnvironment }),
    },
    context,
    { ...next, generate: (at) => next.generate({ ...at, label: labelOf(definition, context, emptyEnvironment) }) },
  );
}

/** A recursive operator of a LET: its functions stand where it is defined. */
function recursiveLocal(
  e: ApplyLocal,
  { definition, ...entry }: Extract<Entry, { kind: "let" }>,
  context: ActionContext,
  next: Continuation,
): void {
  recursiveAction(
    definition,
    e,
    {
      functionFor: (key, generate) => {
        const known = entry.made.get(key);
        if (known !== undefined) return known.name;
        const name = context.unit.base.fresh("r");
        entry.made.set(key, { name, form: "value", type: "any" });
        generate(name, entry.home);
        return name;
      },
      inside: (block) => ({ ...entry.context(), block }),
    },
    context,
    next,
  );
}

/** A LET operator, or an operator parameter that is known here. */
export function applyLocalAction(e: ApplyLocal, context: ActionContext, next: Continuation): void {
  const entry = context.environment.get(e.id);
  invariant(entry !== undefined, `the operator ${e.name} is bound`, e.span);
  if (entry.kind === "let" && !entry.definition.recursive) {
    const { definition } = entry;
    const environment = emitArguments(definition.parameters, e.arguments, context, entry.context().environment);
    return compileAction(definition.body, { ...context, environment }, restore(next, context.environment));
  }
  if (entry.kind === "inlined") {
    if (entry.argument.kind === "lambda") {
      const environment = emitArguments(entry.argument.parameters, e.arguments, context, entry.environment);
      return compileAction(entry.argument.body, { ...context, environment }, restore(next, context.environment));
    }
    invariant(entry.argument.kind === "local", "an operator argument is a lambda or another operator", e.span);
    // The arguments are seen from here, the operator from where it was passed.
    const environment = bind(context.environment, [
      [entry.argument.id, entry.environment.get(entry.argument.id) ?? entry],
    ]);
    return applyLocalAction(
      { ...e, id: entry.argument.id },
      { ...context, environment },
      restore(next, context.environment),
    );
  }
  if (entry.kind === "let" && mayAssign(e, context, true)) return recursiveLocal(e, entry, context, next);
  guard(e, context, next);
}

/** A parameter or LET definition that may stand for an action. */
export function localAction(e: Extract<Expr, { kind: "local" }>, context: ActionContext, next: Continuation): void {
  const named = namedBy(e, context.environment);
  const cache = registerCacheOf(e, context);
  const test = (code: string, at: ActionContext, then: Continuation): void =>
    guard(
      e,
      { ...at, environment: bind(at.environment, [[e.id, valueEntry(code, "any")]]) },
      restore(then, at.environment),
    );
  if (named === null)
    return cache === null ? guard(e, context, next) : test(`(${cache}.asConjunct ?? ${cache})()`, context, next);
  // a random test has the value that its other uses see
  if (draws(context.unit.analysis.program, e) && !mayAssign(e, context, true)) return guard(e, context, next);
  const expand = (at: ActionContext, then: Continuation): void =>
    compileAction(named.expr, { ...at, environment: named.environment }, restore(then, at.environment));
  if (cache === null || mayAssign(e, context)) return expand(context, next);
  joined(context, next, (each) => {
    test(`${cache}()`, { ...context, block: context.block.braced(`if (${cache}.peek?.() !== undefined)`) }, each);
    expand({ ...context, block: context.block.braced("else") }, each);
  });
}
