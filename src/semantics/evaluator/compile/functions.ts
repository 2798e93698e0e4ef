import { freeLocals } from "../../../core/ir/free-locals.ts";
import { children } from "../../../core/ir/children.ts";
import type { Argument, Expr, LocalId } from "../../../core/ir/ir.ts";
import { accessOf, read } from "./apply.ts";
import {
  bind,
  call,
  type CompileContext,
  type Entry,
  forced,
  keep,
  type Piece,
  valueEntry,
  within,
  recursiveCall,
} from "./context.ts";
import { compile, compileValues, failOutOfScope } from "./expr.ts";
import { usesRegister } from "./inputs.ts";
import { reboundByEnabled } from "./rebound-by-enabled.ts";
import { bindVariable, compileBounds } from "./loops.ts";
import { anchored } from "./elsewhere.ts";

type FunctionExpr = Extract<Expr, { kind: "function" }>;

/** [x \in S |-> e]: computed at once for a finite set, on demand for a recursive function or an infinite set. */
export function compileFunction(e: FunctionExpr, context: CompileContext): Piece {
  const { base } = context.unit;
  // its values are memoized for one next state, and ENABLED has another
  if (e.self !== null && reboundByEnabled(context.unit.analysis.program).locals.has(e.self))
    return failOutOfScope("a function with primes that recurs under ENABLED", e, context);
  const self = base.fresh("f");
  if (e.self !== null) context.block.line(`let ${self};`);
  const itself: Entry = {
    kind: "parameter",
    mode: context.mode,
    current: { name: self, form: "value", type: "any" },
    next: null,
    isSelf: true,
  }; // of this state
  const outer = e.self === null ? context : { ...context, environment: bind(context.environment, [[e.self, itself]]) };
  const arms = compileArms(e, context, outer);
  if (e.self === null) return tabulated(arms, e, context);
  const { domain, compute } = arms;
  const parts = `${domain}, ${anchored(compute, e, context)}, ${compilePartial(e, e.self, outer)}`;
  const hasRegisters = usesRegister(context.unit.analysis.program, e);
  context.block.line(`${self} = ${hasRegisters ? `registerFunction(R, ${parts})` : `lazyFunction(${parts})`};`);
  return { code: self, type: "any" };
}

/** For a recursive function whose values are functions that use it: what makes such a value on demand. Else null. */
function compilePartial(e: FunctionExpr, self: LocalId, outer: CompileContext): string {
  const { body } = e;
  if (body.kind !== "function" || body.self !== null || !freeLocals(body).has(self)) return "null";
  const partial = outer.unit.base.fresh("f");
  const inner = openFunction(e, partial, outer);
  const { domain, compute } = compileArms(body, inner, inner);
  inner.block.line(`return lazyFunction(${domain}, ${anchored(compute, e, outer)});`);
  return anchored(partial, e, outer);
}

/** Opens the JavaScript function `name` of one argument, an argument of `e`; the context of its body. */
function openFunction(e: FunctionExpr, name: string, context: CompileContext): CompileContext {
  const argument = context.unit.base.fresh("x");
  const body = context.block.braced(`const ${name} = (${argument}) =>`, "};");
  let inner = within(context, body);
  if (e.bindings.length === 1) return bindVariable(e.bindings[0].variable, argument, inner, "value");
  e.bindings.forEach((binding, i) => {
    inner = bindVariable(binding.variable, keep(inner, `${argument}.elements[${i}]`, "value").code, inner, "value");
  });
  return inner;
}

/** What a function constructor is in generated code: the names of its domain and of a JavaScript function that computes
 *  its values, and the sets of the domain that may be lazy. */
interface Arms {
  readonly domain: string;
  readonly compute: string;
  readonly lazy: readonly string[];
}

/** The values are computed in `inside`. */
function compileArms(e: FunctionExpr, context: CompileContext, inside: CompileContext): Arms {
  const { base } = context.unit;
  const bounds = compileBounds(e.bindings, context, "a function's domain", false);
  const domain =
    bounds.length === 1
      ? bounds[0].set
      : keep(context, `productSet([${bounds.map((b) => b.set).join(", ")}], ${base.site(e.span)})`, "any").code;
  const compute = base.fresh("f");
  const inner = openFunction(e, compute, inside);
  const value = compile(e.body, inner);
  inner.block.line(`return ${forced(inner, value, e.body.span).code};`);
  return { domain, compute, lazy: bounds.filter((b) => !b.listed).map((b) => b.set) };
}

/** All values at once, unless TLC leaves the function a rule, see NOTE(demand). */
function tabulated({ domain, compute, lazy }: Arms, e: Expr, context: CompileContext): Piece {
  const { block, unit } = context;
  const site = unit.base.site(e.span);
  const [result, keys, values, i] = ["t", "a", "r", "i"].map((p) => unit.base.fresh(p));
  const isRule = ["demand.applied", ...lazy.map((s) => `isDomainOfRules(${s})`)].join(" || ");
  block.line(`let ${result};`);
  const parts = `${domain}, ${anchored(compute, e, context)}`;
  const rule = usesRegister(unit.analysis.program, e)
    ? `registerFunction(R, ${parts})`
    : `functionOnDemand(${parts}, ${site})`;
  block.line(`if (${isRule}) ${result} = ${rule};`);
  const all = block.braced("else");
  all.line(`const ${keys} = (${domain}.kind === "set" ? ${domain} : ${domain}.expand(${site})).elements;`);
  all.line(`const ${values} = ${keys}.slice();`); // a first push would reserve 17 elements
  all.line(`for (let ${i} = 0; ${i} < ${keys}.length; ${i}++) ${values}[${i}] = ${compute}(${keys}[${i}]);`);
  all.line(`${result} = makeFunctionOf(${keys}, ${values});`);
  return { code: result, type: "any" };
}

export function compileRecord(e: Extract<Expr, { kind: "record" }>, context: CompileContext): Piece {
  const values = compileValues(
    e.fields.map((f) => f.value),
    context,
  );
  const sorted = e.fields.map((f, i) => ({ name: f.name, code: values[i] })).sort((a, b) => (a.name < b.name ? -1 : 1));
  const fields = fieldList(
    sorted.map((f) => f.name),
    context,
  );
  return keep(context, `recordOfSorted(${fields}, [${sorted.map((f) => f.code).join(", ")}])`, "value");
}

export function compileRecordSet(e: Extract<Expr, { kind: "record-set" }>, context: CompileContext): Piece {
  const sets = e.fields.map((f) => compile(f.value, context).code);
  const sorted = e.fields.map((f, i) => ({ name: f.name, code: sets[i] })).sort((a, b) => (a.name < b.name ? -1 : 1));
  return call(
    context,
    "recordSet",
    [
      fieldList(
        sorted.map((f) => f.name),
        context,
      ),
      `[${sorted.map((f) => f.code).join(", ")}]`,
    ],
    e.span,
    "any",
  );
}

function fieldList(fields: readonly string[], context: CompileContext): string {
  const { base } = context.unit;
  return context.unit.constantName(base.shared(base.fieldList(fields)));
}

/** f[x]; for a literal string the place of the field is remembered. */
export function compileSelect(e: Extract<Expr, { kind: "select" }>, context: CompileContext): Piece {
  const f = asOperand(e.isField ? compile(e.function, context) : compileApplied(e.function, context));
  if (e.argument.kind === "literal" && typeof e.argument.value === "string") {
    const { unit } = context;
    const cache = unit.constantName(unit.base.object({ fields: null, index: 0 }));
    const name = JSON.stringify(e.argument.value);
    const code = `${f.code}.fields === ${cache}.fields ? ${f.code}.values[${cache}.index] : field(${f.code}, ${name}, ${cache}, ${unit.base.site(e.span)})`;
    return keep(context, code, "value");
  }
  const key = compile(e.argument, context).code;
  const select = (): Piece => call(context, "select", [f.code, key], e.span, "value");
  if (e.function.kind !== "local") return select();
  const entry = context.environment.get(e.function.id);
  const isRecursive = entry?.kind === "parameter" && entry.isSelf === true;
  return isRecursive ? recursiveCall(e.function.name, e.span, context, select) : select();
}

/** The function of an application, see NOTE(demand). One that is written there and no constant is applied only once. */
function compileApplied(e: Expr, context: CompileContext): Piece {
  if (e.kind === "function" && e.self === null && !context.unit.analysis.isConstant(e)) {
    const { domain, compute } = compileArms(e, context, context);
    return keep(context, `lazyFunction(${domain}, ${compute})`, "any");
  }
  const entry = e.kind === "local" ? context.environment.get(e.id) : undefined;
  if (entry?.kind === "inlined" && entry.argument.kind !== "lambda") {
    if (entry.appliedFirst !== undefined) context.block.line(`${entry.appliedFirst} ??= true;`);
    return compileApplied(entry.argument, { ...context, environment: entry.environment });
  }
  const access = entry?.kind === "parameter" || entry?.kind === "let" ? accessOf(entry, context) : null;
  if (access !== null && access.form !== "call") return read(access, context, "getApplied");
  if (!mayMakeFunction(e, context)) return compile(e, context);
  const before = keep(context, "demand.applied", "bool").code;
  context.block.line("demand.applied = true;");
  const f = compile(e, context);
  context.block.line(`demand.applied = ${before};`);
  return f;
}

/** May evaluating `e` compute the values of a function that is written somewhere? `applied`: it is evaluated and applied. */
function mayMakeFunction(e: Argument, context: CompileContext, applied = false): boolean {
  const { analysis } = context.unit;
  switch (e.kind) {
    case "function":
    case "apply-local":
    case "let":
    case "replaced":
      return true;
    case "local": {
      const entry = context.environment.get(e.id);
      if (entry?.kind === "inlined")
        return mayMakeFunction(entry.argument, { ...context, environment: entry.environment }, applied);
      if (entry?.kind === "value") return applied && entry.piece.type === "any";
      return entry?.kind === "let" || (entry !== undefined && (applied || accessOf(entry, context)?.form !== "value"));
    }
    case "select":
      return mayMakeFunction(e.function, context, e.isField !== true) || mayMakeFunction(e.argument, context);
    case "apply":
      if (analysis.makesFunction(analysis.program.definitions[e.definition].body)) return true;
      break;
  }
  return children(e).some((part) => mayMakeFunction(part, context));
}

/** A piece that `.` can follow. */
function asOperand(piece: Piece): Piece {
  return /^[A-Za-z_]\w*$/.test(piece.code) ? piece : { ...piece, code: `(${piece.code})` };
}

/** Updates in order. Where a path leads outside a domain nothing changes, and the new value is not evaluated. */
export function compileExcept(e: Extract<Expr, { kind: "except" }>, context: CompileContext): Piece {
  const { base } = context.unit;
  const result = base.fresh("t");
  const start = forced(context, compile(e.base, context), e.base.span);
  context.block.line(`let ${result} = ${start.code};`);
  for (const part of e.updates) {
    const keys = part.path.map(
      (key) => forced(context, compile(key, context), (part.path.length === 1 ? part : key).span).code,
    );
    if (keys.length === 1) updateOne(result, part, keys[0], context);
    else updatePath(result, part, keys, context);
  }
  return { code: result, type: "value" };
}

type Update = Extract<Expr, { kind: "except" }>["updates"][number];

function updateOne(result: string, part: Update, key: string, context: CompileContext): void {
  const site = context.unit.base.site(part.span);
  const index = keep(context, `indexOf(${result}, ${key}, ${site})`, "int").code;
  const inside = context.block.braced(`if (${index} < 0) R.warnExcept(${result}, [${key}], ${site}); else`);
  const usesOld = freeLocals(part.value).has(part.at);
  const old = usesOld
    ? keep({ ...context, block: inside }, `valueAt(${result}, ${index}, ${key}, ${site})`, "value").code
    : "undefined";
  const inner = within(context, inside, bind(context.environment, [[part.at, valueEntry(old, "value")]]));
  const value = forced(inner, compile(part.value, inner), part.value.span);
  inside.line(`${result} = replaceAt(${result}, ${index}, ${key}, ${value.code}, ${site});`);
}

function updatePath(result: string, part: Update, keys: readonly string[], context: CompileContext): void {
  const site = context.unit.base.site(part.span);
  const list = keep(context, `[${keys.join(", ")}]`, "value").code;
  const old = keep(context, `at(${result}, ${list}, ${site})`, "value").code;
  const inside = context.block.braced(`if (${old} === undefined) R.warnExcept(${result}, ${list}, ${site}); else`);
  const inner = within(context, inside, bind(context.environment, [[part.at, valueEntry(old, "value")]]));
  const value = forced(inner, compile(part.value, inner), part.value.span);
  inside.line(`${result} = updateAt(${result}, ${list}, 0, ${value.code}, ${site});`);
}
