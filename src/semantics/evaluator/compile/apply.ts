import { invariant } from "../../../base/invariant.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Definition, Expr, Lambda, LocalDefinition, Parameter } from "../../../core/ir/ir.ts";
import type { Analysis } from "./analysis.ts";
import { argumentCode, computedAnew, dependsOnNextState, emitArguments } from "./arguments.ts";
import {
  bind,
  type Access,
  type CompileContext,
  emptyEnvironment,
  type Entry,
  keep,
  type Piece,
  within,
  recursiveCall,
} from "./context.ts";
import { compile, failOutOfScope } from "./expr.ts";
import { compileUse } from "./first-use.ts";
import { isConstantDraw, readsRun, usesRegister } from "./inputs.ts";
import { reboundByEnabled } from "./rebound-by-enabled.ts";
import { newOperator } from "../runtime/operation-cache.ts";
import { typeOf } from "./static-type.ts";
import type { Block } from "./block.ts";
import { FunctionCode, type Mode, type Unit } from "./unit.ts";

/** The value behind an access; `get`: the method of a thunk that yields it. */
export function read(access: Access, context: CompileContext, get: "get" | "getApplied" = "get"): Piece {
  const { name, type } = access;
  switch (access.form) {
    case "value":
      return { code: name, type };
    case "thunk":
      return keep(context, `${name}.${get}()`, type);
    case "value-or-thunk":
      return keep(context, `(${name} instanceof Thunk ? ${name}.${get}() : ${name})`, type);
    case "call":
      return keep(context, `${name}()`, type);
  }
}

/** The way to a parameter or LET definition from the mode of the context. */
export function accessOf(entry: Extract<Entry, { kind: "parameter" | "let" }>, context: CompileContext): Access | null {
  if (entry.kind === "parameter") return entry.mode === context.mode ? entry.current : entry.next;
  return letAccess(entry, context.mode);
}

export function compileLocal(e: Extract<Expr, { kind: "local" }>, context: CompileContext): Piece {
  const entry = context.environment.get(e.id);
  invariant(entry !== undefined, `the local ${e.name} is bound`, e.span);
  if (entry.kind === "value") return { code: entry.piece.code, type: entry.piece.type }; // it has many consumers
  if (entry.kind === "inlined") {
    invariant(entry.argument.kind !== "lambda", "an operator is applied", e.span);
    return compileUse(entry.argument, entry.appliedFirst, { ...context, environment: entry.environment });
  }
  if (entry.kind === "parameter" && reboundByEnabled(context.unit.analysis.program).locals.has(e.id))
    context.unit.base.unsupported ??= `the primed argument ${e.name} under ENABLED`; // it cannot be assigned there
  const access = accessOf(entry, context);
  return access === null ? failOutOfScope(`${e.name} under a prime or \\cdot`, e, context) : read(access, context);
}

/** Generates a LET definition for a mode, where it was defined; once. Values that depend on a state that is still being
 *  built are kept only until it changes. */
function letAccess(entry: Extract<Entry, { kind: "let" }>, mode: Mode): Access {
  const { definition } = entry;
  const key = String(mode);
  const known = entry.made.get(key);
  if (known !== undefined) return known;
  const origin = { ...entry.context(), block: entry.home, mode };
  const { analysis, base } = origin.unit;
  const name = base.fresh("l");
  if (definition.parameters.length > 0) {
    const access: Access = { name, form: "value", type: "any" };
    entry.made.set(key, access); // recursive ones refer to themselves
    compileClosure(name, definition, origin);
    return access;
  }
  const here = entry.context();
  if (mode !== here.mode && isConstantDraw(analysis.program, definition.body)) return letAccess(entry, here.mode);
  const changes =
    (entry.volatile && usesRegister(analysis.program, definition.body)) ||
    reboundByEnabled(analysis.program).locals.has(definition.id) ||
    ((entry.volatile || mode !== here.mode) &&
      (mode === 1
        ? analysis.mentionsVariable(definition.body) || freeLocals(definition.body).size > 0
        : dependsOnNextState(definition.body, here.environment, here)));
  const access: Access = {
    name,
    form: changes || definition.recursive ? "call" : "thunk",
    type: typeOf(definition.body, analysis),
  };
  entry.made.set(key, access);
  if (changes) {
    computedAnew(
      definition.body,
      origin,
      mode !== here.mode ? "primed" : entry.isArgument ? "argument" : "definition",
      name,
    );
    return access;
  }
  const body = entry.home.braced(
    access.form === "call" ? `const ${name} = () =>` : `const ${name} = new Thunk(() =>`,
    access.form === "call" ? "};" : "});",
  );
  const piece = compile(definition.body, { ...origin, block: body });
  body.line(`return ${piece.code};`);
  return access;
}

/** Emits a function for an operator: its parameters are values or thunks. */
export function compileClosure(name: string, operator: LocalDefinition | Lambda, context: CompileContext): void {
  const entries = operator.parameters.map(
    (p) => [p.id, parameterEntry(p, context.unit.base.fresh("p"), context.mode)] as const,
  );
  const names = entries.map(([, entry]) =>
    entry.kind === "parameter" && entry.current !== null ? entry.current.name : "",
  );
  const body = context.block.braced(`const ${name} = (${names.join(", ")}) =>`, "};");
  const piece = compile(operator.body, within(context, body, bind(context.environment, entries)));
  body.line(`return ${piece.code};`);
}

function parameterEntry(parameter: Parameter, name: string, mode: Mode): Entry {
  return {
    kind: "parameter",
    mode,
    current: { name, form: parameter.arity > 0 ? "value" : "value-or-thunk", type: "any" },
    next: null,
  };
}

/** Makes the definitions of a LET available to its body; each is generated only when it is used. `volatile`: the next
 *  state is being built around it. */
export function compileLet(
  e: Extract<Expr, { kind: "let" }>,
  context: CompileContext,
  compileBody: (inner: CompileContext) => Piece,
): Piece {
  return compileBody(letContext(e, context, false));
}

export function letContext(
  e: Extract<Expr, { kind: "let" }>,
  context: CompileContext,
  volatile: boolean,
): CompileContext {
  const { analysis } = context.unit;
  let environment = context.environment;
  const inner = (): CompileContext => ({ ...context, environment });
  for (const definition of e.definitions) {
    if (!volatile && isEager(definition, e, analysis)) {
      const piece = compile(definition.body, inner());
      environment = bind(environment, [[definition.id, { kind: "value", piece, body: definition.body }]]);
      continue;
    }
    environment = bind(environment, [
      [
        definition.id,
        { kind: "let", definition, context: inner, home: context.block.child(), made: new Map(), volatile },
      ],
    ]);
  }
  return inner();
}

/** Whether a LET definition can be evaluated at once: its value is surely needed, and only in the mode of the LET. */
function isEager(definition: LocalDefinition, e: Extract<Expr, { kind: "let" }>, analysis: Analysis): boolean {
  if (definition.parameters.length > 0 || definition.recursive || !analysis.isStrict(definition.id)) return false;
  const later = e.definitions.slice(e.definitions.indexOf(definition));
  const free = freeLocals(definition.body);
  return later.every((d) => !free.has(d.id)) && !analysis.usedUnderPrime(e).has(definition.id);
}

export function compileApplyLocal(e: Extract<Expr, { kind: "apply-local" }>, context: CompileContext): Piece {
  const entry = context.environment.get(e.id);
  invariant(entry !== undefined && entry.kind !== "value", `the operator ${e.name} is bound`, e.span);
  if (entry.kind === "inlined") return compileInlinedOperator(entry, e, context);
  if (
    entry.kind === "let" &&
    !entry.definition.recursive &&
    passesToEnabled(e.arguments, entry.definition.parameters, context)
  ) {
    const { parameters, body } = entry.definition;
    const environment = emitArguments(parameters, e.arguments, context, entry.context().environment);
    return compile(body, { ...context, environment });
  }
  const access = accessOf(entry, context);
  if (access === null) return failOutOfScope(`${e.name} under a prime or \\cdot`, e, context);
  const args = e.arguments.map((a) => argumentCode(a, context, false));
  const code = `${read(access, context).code}(${args.join(", ")})`;
  const generate = (): Piece => calling(code, e.name, e, context, "any");
  return entry.kind === "let" && entry.definition.recursive
    ? recursiveCall(e.name, e.span, context, generate)
    : generate();
}

function compileInlinedOperator(
  entry: Extract<Entry, { kind: "inlined" }>,
  e: Extract<Expr, { kind: "apply-local" }>,
  context: CompileContext,
): Piece {
  const operator = entry.argument;
  if (operator.kind !== "lambda") {
    invariant(operator.kind === "local", "an operator argument is a lambda or another operator", e.span);
    return compileApplyLocal({ ...e, id: operator.id }, { ...context, environment: entry.environment });
  }
  const environment = emitArguments(operator.parameters, e.arguments, context, entry.environment);
  return compile(operator.body, { ...context, environment });
}

/** What is generated elsewhere does not look whether the variables have values. */
export function requireValues(definition: Definition, e: Expr, context: CompileContext): void {
  if (!context.frame.open) return;
  for (const variable of context.unit.analysis.variablesRead(definition.body))
    context.block.line(`if (S[${variable}] === undefined) R.open(${variable}, ${context.unit.base.site(e.span)});`);
}

/** A call, which in traced code leaves a note of itself when it fails. */
function calling(code: string, name: string, e: Expr, context: CompileContext, type: Piece["type"]): Piece {
  if (!context.unit.traced) return keep(context, code, type);
  return keep(context, `R.frame(${JSON.stringify(name)}, ${context.unit.base.site(e.span)}, () => ${code})`, type);
}

export function compileApply(e: Extract<Expr, { kind: "apply" }>, context: CompileContext): Piece {
  const { unit, mode } = context;
  const definition = unit.analysis.program.definitions[e.definition];
  const { body } = definition;
  if (definition.parameters.length === 0 && (body.kind === "literal" || body.kind === "variable"))
    return compile(body, { ...context, environment: emptyEnvironment });
  if (
    (mode === 0 || unit.analysis.mentionsSearch(body)) &&
    !definition.recursive &&
    needsInlining(definition, e.arguments, context)
  ) {
    return compile(body, {
      ...context,
      environment: emitArguments(definition.parameters, e.arguments, context, emptyEnvironment),
    });
  }
  if (mode === 0) requireValues(definition, e, context);
  const name = definitionFunction(definition, mode, context);
  const primed = mode === 0 ? unit.analysis.primedParameters(definition.id) : new Set();
  const args = definition.parameters.flatMap((p, i) => {
    const current = argumentCode(e.arguments[i], context, unit.analysis.isStrict(p.id));
    return primed.has(p.id) ? [current, nextArgument(e.arguments[i], context)] : [current];
  });
  const code = `${name}(${args.join(", ")})`;
  const generate = (): Piece => calling(code, definition.name, e, context, typeOf(e, unit.analysis));
  return definition.recursive ? recursiveCall(definition.name, e.span, context, generate) : generate();
}

/** An operator argument whose own parameters are used under a prime cannot be passed as a function; nor can a variable
 *  or an action to an operator that has an ENABLED or a composition, where it may be assigned to or searched, or mean
 *  another state. Where variables may have
 *  no value, those that are not read must not be missed. */
function needsInlining(definition: Definition, args: readonly Argument[], context: CompileContext): boolean {
  const { analysis } = context.unit;
  if (context.frame.open && analysis.variablesRead(definition.body).size > 0) return true;
  if (
    args.length > 0 &&
    analysis.mentionsSearch(definition.body) &&
    args.some(
      (a) =>
        analysis.mentionsVariable(a) ||
        analysis.mentionsPrime(a) ||
        freeLocals(a).size > 0 ||
        readsRun(analysis.program, a),
    )
  )
    return true;
  return passesToEnabled(args, [], context) || args.some((argument) => primesParameter(argument, analysis));
}

/** Whether ENABLED may search an action that is passed to one of `parameters`, or to a lambda among `args`. */
function passesToEnabled(
  args: readonly Argument[],
  parameters: readonly Parameter[],
  { unit }: CompileContext,
): boolean {
  const { locals } = reboundByEnabled(unit.analysis.program);
  return [...parameters, ...args.flatMap((a) => (a.kind === "lambda" ? a.parameters : []))].some((p) =>
    locals.has(p.id),
  );
}

/** Whether it is an operator that uses a parameter of its own under a prime. */
export function primesParameter(argument: Argument, analysis: Analysis): boolean {
  if (argument.kind !== "lambda") return false;
  const used = analysis.usedUnderPrime(argument.body);
  return argument.parameters.some((own) => used.has(own.id));
}

/** The argument in the next state. */
function nextArgument(argument: Argument, context: CompileContext): string {
  const next: CompileContext = { ...context, mode: 1 };
  return argument.kind === "lambda" ? argumentCode(argument, next, false) : computedAnew(argument, next, "primed");
}

/** The function of a definition for one mode. */
function definitionFunction(definition: Definition, mode: Mode, context: CompileContext): string {
  const { unit } = context;
  return unit.sharedFunction(unit.definitionKey(definition.id, mode), (name) => {
    const primed = mode === 0 ? unit.analysis.primedParameters(definition.id) : new Set();
    const names: string[] = [];
    const entries = definition.parameters.map((p) => {
      const current = unit.base.fresh("p");
      names.push(current);
      const next = primed.has(p.id) ? unit.base.fresh("p") : null;
      if (next !== null) names.push(next);
      const form = p.arity > 0 || unit.analysis.isStrict(p.id) ? "value" : "value-or-thunk";
      const entry: Entry = {
        kind: "parameter",
        mode,
        current: { name: current, form, type: "any" },
        next: next === null ? null : { name: next, form: p.arity > 0 ? "value" : "call", type: "any" },
        fixed: !definition.recursive,
      };
      return [p.id, entry] as const;
    });
    const block = unit.body.braced(`function ${name}(${names.join(", ")})`);
    const before = block.child();
    const frame = new FunctionCode(block.child());
    const remembered =
      mode === 0 && isWorthRemembering(definition, unit.analysis) ? remember(name, before, unit) : null;
    const isKept =
      !unit.traced &&
      unit.base.profiled === null &&
      unit.base.probes === null &&
      isWorthKeeping(definition, unit.analysis);
    const keepResult = isKept ? keepByArguments(names, definition.body, before, unit) : (code: string) => code;
    const inner: CompileContext = {
      unit,
      frame,
      block: block.child(),
      environment: bind(emptyEnvironment, entries),
      mode,
    };
    const result = compile(definition.body, inner).code;
    if (remembered !== null)
      inner.block.line(
        `if (demand.unmade === ${remembered.unmade}) { ${remembered.value} = ${result}; ${remembered.epoch} = E.now; }`,
      );
    inner.block.line(`return ${keepResult(result)};`);
  });
}

/** Whether what an operator returns is kept with its arguments: it depends on them alone, and goes through a set. Such as
 *  `Quorums(S) == {Q \in SUBSET S : Cardinality(Q) * 2 > Cardinality(S)}`, in a model with configurations that change. */
function isWorthKeeping({ parameters, body }: Definition, analysis: Analysis): boolean {
  if (parameters.length !== 1 && parameters.length !== 2) return false;
  if (!parameters.every((p) => p.arity === 0 && analysis.isStrict(p.id)) || !analysis.goesThroughSet(body))
    return false;
  return !analysis.mentionsVariable(body) && !analysis.mentionsPrime(body) && !analysis.isImpure(body);
}

/** The function looks for its arguments first. Returns what makes the code of its result keep it. */
function keepByArguments(
  [left, right = "0"]: readonly string[],
  body: Expr,
  start: Block,
  unit: Unit,
): (code: string) => string {
  const { tag, seed } = newOperator();
  const [slot, known, unmade] = ["slot", "known", "u"].map((prefix) => unit.base.fresh(prefix));
  const isValid = unit.cacheCondition(body);
  start.line(`const ${slot} = ${isValid === null ? "" : `!${isValid} ? -1 : `}slotOf(${seed}, ${left}, ${right});`);
  start.line(`const ${known} = recalled(${slot}, ${tag}, ${left}, ${right});`);
  start.line(`if (${known} !== undefined) return ${known};`);
  start.line(`const ${unmade} = demand.unmade;`);
  return (code) => `remembered(demand.unmade === ${unmade} ? ${slot} : -1, ${tag}, ${left}, ${right}, ${code})`;
}

/** Whether the value of a definition is kept for as long as the state stays the same. */
function isWorthRemembering({ parameters, body }: Definition, analysis: Analysis): boolean {
  if (parameters.length > 0 || ["variable", "tuple", "record", "select", "literal"].includes(body.kind)) return false;
  return analysis.mentionsVariable(body) && !analysis.mentionsPrime(body) && !analysis.isImpure(body);
}

/** Two variables that hold the last value of a function and when it was computed; the function looks there first. A value
 *  is held only if `demand.unmade` is still `unmade` then. */
function remember(
  name: string,
  start: Block,
  unit: Unit,
): { readonly value: string; readonly epoch: string; readonly unmade: string } {
  const slots = { value: `v_${name}`, epoch: `e_${name}`, unmade: unit.base.fresh("u") };
  unit.head.line(`let ${slots.value}, ${slots.epoch} = -1;`);
  start.line(`if (${slots.epoch} === E.now) return ${slots.value};`);
  start.line(`const ${slots.unmade} = demand.unmade;`);
  return slots;
}
