import { invariant } from "../../../base/invariant.ts";
import { mayHave } from "../../../core/ir/effects.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Expr, Lambda, LocalId, Parameter, Program } from "../../../core/ir/ir.ts";
import type { CachedRole } from "../runtime/machine.ts";
import type { ActionContext } from "./action-context.ts";
import { accessOf, compileClosure } from "./apply.ts";
import { bind, type CompileContext, type Entry, type Environment } from "./context.ts";
import { compile } from "./expr.ts";
import { compileUse, declareAppliedFirst } from "./first-use.ts";
import { draws, isUnrepeatable, observesSearch, usesRegister, variablesBehind } from "./inputs.ts";
import { reboundByEnabled } from "./rebound-by-enabled.ts";

/** The JavaScript argument for a parameter: a function for an operator, a value where that is safe or `strict`, else a
 *  thunk. */
export function argumentCode(argument: Argument, context: CompileContext, strict: boolean): string {
  if (argument.kind === "lambda") return closureCode(argument, context);
  if (strict || isHarmless(argument, context)) return compile(argument, context).code;
  if (argument.kind === "local") {
    const entry = context.environment.get(argument.id);
    if (entry !== undefined && (entry.kind === "parameter" || entry.kind === "let")) {
      const access = accessOf(entry, context);
      if (access !== null && access.form !== "call") return access.name; // passed on as it came
    }
  }
  const name = context.unit.base.fresh("h");
  if (reboundByEnabled(context.unit.analysis.program).expressions.has(argument)) {
    context.block.line(
      `const ${name} = new UncachedThunk(R.unassignable(${computedAnew(argument, context, "argument")}));`,
    );
    return name;
  }
  const body = context.block.braced(`const ${name} = new Thunk(() =>`, "});");
  body.line(`return ${compile(argument, { ...context, block: body }).code};`);
  return name;
}

function closureCode(lambda: Lambda, context: CompileContext): string {
  const passed = passedOn(lambda);
  const entry = passed === null ? undefined : context.environment.get(passed);
  if (entry !== undefined && (entry.kind === "parameter" || entry.kind === "let")) {
    const access = accessOf(entry, context);
    if (access !== null) return access.name;
  }
  const name = context.unit.base.fresh("f");
  compileClosure(name, lambda, context);
  return name;
}

/** The operator parameter that is passed on by this argument, which only applies it. */
export function passedOn({ parameters, body }: Lambda): LocalId | null {
  const isPassedOn =
    body.kind === "apply-local" &&
    body.arguments.length === parameters.length &&
    body.arguments.every((a, i) => a.kind === "local" && a.id === parameters[i].id);
  return isPassedOn ? body.id : null;
}

const prints = mayHave(["print"]);

/** The code before and after a function that computes `e`, which caches its value. */
function cacheFor(program: Program, e: Expr, role: CachedRole): readonly [before: string, after: string] {
  if (usesRegister(program, e) && (role === "argument" || !observesSearch(program, e)))
    return ["R.perRegisters", `, "${role}"`];
  if (observesSearch(program, e)) return ["", ""];
  if (!draws(program, e)) return [prints(program, e) ? "" : "R.perStates", ""];
  // assigning a variable that it does not read must not change its value
  return ["R.perStates", `, ${JSON.stringify(variablesBehind(program, e))}`];
}

/** A JavaScript function for a value that depends on a state that may still be under construction, or on registers. It
 *  is evaluated again after they change. */
export function computedAnew(
  e: Expr,
  context: CompileContext,
  role: CachedRole,
  name = context.unit.base.fresh("n"),
): string {
  const appliedFirst = declareAppliedFirst(e, context);
  const [before, after] = cacheFor(context.unit.analysis.program, e, role);
  const body = context.block.braced(`const ${name} = ${before}(() =>`, `}${after});`);
  body.line(`return ${compileUse(e, appliedFirst, { ...context, block: body }).code};`);
  return name;
}

/** Whether evaluating it early cannot fail and costs little. */
export function isHarmless(e: Expr, context: CompileContext): boolean {
  switch (e.kind) {
    case "literal":
      return true;
    case "variable":
      return context.mode === 0 && !context.frame.open;
    case "local": {
      const entry = context.environment.get(e.id);
      invariant(entry !== undefined, `the local ${e.name} is bound`, e.span);
      if (entry.kind === "value") return true;
      if (entry.kind === "inlined")
        return (
          entry.argument.kind !== "lambda" && isHarmless(entry.argument, { ...context, environment: entry.environment })
        );
      return entry.kind === "parameter" && entry.mode === context.mode && entry.current?.form === "value";
    }
    case "tuple":
      return e.elements.every((part) => isHarmlessValue(part, context));
    case "record":
      return e.fields.every((part) => isHarmlessValue(part.value, context));
    case "set":
      return e.elements.length === 0 || (e.elements.length === 1 && isHarmlessValue(e.elements[0], context));
    case "apply": {
      const definition = context.unit.analysis.program.definitions[e.definition];
      return (
        definition.parameters.length === 0 &&
        (definition.body.kind === "literal" ||
          (definition.body.kind === "variable" && context.mode === 0 && !context.frame.open))
      );
    }
    default:
      return false;
  }
}

/** The same for a part of a value, which has to be listed if it is lazy: locals may be. */
function isHarmlessValue(e: Expr, context: CompileContext): boolean {
  if (e.kind !== "local") return isHarmless(e, context);
  const entry = context.environment.get(e.id);
  return entry?.kind === "value" && entry.piece.type !== "any";
}

/** The environment of an operator's body that is generated in place: arguments are generated wherever their parameter
 *  is used. */
export function inlineArguments(
  parameters: readonly Parameter[],
  args: readonly Argument[],
  context: CompileContext,
  environment: Environment,
): Environment {
  const entries = parameters.map((p, i): readonly [LocalId, Entry] => [
    p.id,
    { kind: "inlined", argument: args[i], environment: context.environment },
  ]);
  return bind(environment, entries);
}

/** Like `inlineArguments`, for a body whose code is emitted next. */
export function emitArguments(
  parameters: readonly Parameter[],
  args: readonly Argument[],
  context: CompileContext,
  environment: Environment,
): Environment {
  return bind(
    environment,
    parameters.map((p, i) => [p.id, argumentEntry(p, args[i], context)]),
  );
}

/** Whether inlining would repeat a random draw or the reading of a register, or multiply the copies of an enclosing
 *  call's argument. */
function isShared(e: Expr, context: CompileContext): boolean {
  const { environment } = context;
  const { program } = context.unit.analysis;
  if (e.kind === "local") return usesRegister(program, e) && !isHarmless(e, context);
  if (isUnrepeatable(program, e)) return !isHarmless(e, context);
  return (
    !observesSearch(program, e) &&
    !dependsOnNextState(e, environment, context) &&
    [...freeLocals(e).values()].some(
      (use) => use.kind === "local" && environment.get(use.id)?.kind === "inlined" && !isHarmless(use, context),
    )
  );
}

/** The entry of an argument that is generated at each use, or like a LET definition if it `isShared`. */
export function argumentEntry({ id, name }: Parameter, argument: Argument, context: CompileContext): Entry {
  if (argument.kind !== "lambda" && isShared(argument, context)) {
    const definition = { id, name, parameters: [], body: argument, recursive: false, span: argument.span };
    const home = context.block.child();
    return { kind: "let", definition, context: () => context, home, made: new Map(), volatile: true, isArgument: true };
  }
  const appliedFirst = declareAppliedFirst(argument, context);
  return { kind: "inlined", argument, environment: context.environment, appliedFirst };
}

/** The expression that a parameter or a LET definition stands for here; null for a value, and for an operator. */
export function namedBy(
  e: Extract<Expr, { kind: "local" }>,
  environment: Environment,
): { readonly expr: Expr; readonly environment: Environment } | null {
  const entry = environment.get(e.id);
  if (entry?.kind === "inlined")
    return entry.argument.kind === "lambda" ? null : { expr: entry.argument, environment: entry.environment };
  if (entry?.kind !== "let" || entry.definition.parameters.length > 0 || entry.definition.recursive) return null;
  return { expr: entry.definition.body, environment: entry.context().environment };
}

/** Whether the value depends on the next state, also through what its locals stand for. */
export function dependsOnNextState(
  e: Argument,
  environment: Environment,
  context: CompileContext,
  seen: Set<Entry> = new Set(),
): boolean {
  const { analysis } = context.unit;
  if (analysis.mentionsPrime(e)) return true;
  return [...freeLocals(e).keys()].some((id) => {
    const entry = environment.get(id);
    if (entry === undefined || seen.has(entry)) return false;
    seen.add(entry);
    if (entry.kind === "parameter")
      return entry.current?.form === "call" || reboundByEnabled(analysis.program).locals.has(id);
    if (entry.kind === "inlined") return dependsOnNextState(entry.argument, entry.environment, context, seen);
    return (
      entry.kind === "let" && dependsOnNextState(entry.definition.body, entry.context().environment, context, seen)
    );
  });
}

/** Whether the value may change while a state is searched: in Init, that of all that mentions a variable does. */
export function changesMeanwhile(e: Argument, context: ActionContext): boolean {
  const { analysis } = context.unit;
  const isInit = context.target === "init";
  if (isInit && analysis.mentionsVariable(e)) return true;
  if (dependsOnNextState(e, context.environment, context) || usesRegister(analysis.program, e)) return true;
  return [...freeLocals(e).keys()].some((id) => {
    const entry = context.environment.get(id);
    return isInit && (entry?.kind === "inlined" || entry?.kind === "let");
  });
}

/** The function that may cache an argument that uses registers. As in TLC, a conjunct reads that cache without filling it. */
export function registerCacheOf(e: Argument, context: ActionContext): string | null {
  const entry = e.kind === "local" ? context.environment.get(e.id) : undefined;
  const isArgument = entry?.kind === "parameter" || (entry?.kind === "let" && entry.isArgument);
  const access = isArgument && usesRegister(context.unit.analysis.program, e) ? accessOf(entry, context) : null;
  return access?.form === "call" ? access.name : null;
}
