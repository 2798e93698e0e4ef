import { invariant } from "../../../base/invariant.ts";
import { type BuiltinName, builtin } from "../../../core/ir/builtins.ts";
import type { Argument, Expr } from "../../../core/ir/ir.ts";
import type { helpers } from "../runtime/helpers.ts";
import type { Machine } from "../runtime/machine.ts";
import { argumentCode, isHarmless } from "./arguments.ts";
import { call, type CompileContext, forced, keep, type Piece } from "./context.ts";
import { compileComposition } from "./compose.ts";
import { compileEquality } from "./equality.ts";
import { compile, condition } from "./expr.ts";
import { usesRegister } from "./inputs.ts";
import { compileBounds, loopOver } from "./loops.ts";
import { compileMember } from "./member.ts";
import { typeOfBuiltin } from "./static-type.ts";
import { forMembership, lazyFunctions } from "../../../core/ir/lazy-functions.ts";
import { skipsUndefined } from "./undefined-values.ts";
import { compileJunction } from "./logic.ts";

type Builtin = Extract<Expr, { kind: "builtin" }>;
type Compile = (e: Builtin, context: CompileContext) => Piece;

/** How each built-in operator is compiled: by the name of a helper that is applied to its operands, or by a function of
 *  its own. */
const operators: { readonly [N in BuiltinName]: keyof typeof helpers | Compile } = {
  "=": (e, context) => compileEquality(operand(e, 0), operand(e, 1), e, context),
  "#": (e, context) => negated(compileEquality(operand(e, 0), operand(e, 1), e, context)),
  "~": (e, context) => ({ code: `!${condition(operand(e, 0), context, "~")}`, type: "bool" }),
  "=>": compileImplication,
  "<=>": compileEquivalence,
  "\\in": (e, context) => compileMember(operand(e, 0), forMembership(operand(e, 1)), e, context),
  "\\notin": (e, context) => negated(compileMember(operand(e, 0), forMembership(operand(e, 1)), e, context)),
  "\\subseteq": "subset",
  "\\union": "union",
  "\\intersect": "intersect",
  "\\": "difference",
  SUBSET: "powerSet",
  UNION: compileBigUnion,
  DOMAIN: "domain",
  BOOLEAN: "booleanSet",
  STRING: ({ suffix, operator }) => ({
    code: suffix === undefined ? "strings" : `typedStrings(${JSON.stringify(suffix)})`,
    type: typeOfBuiltin(operator),
  }),
  "\\cdot": compileComposition,
  "->": "functionSet",
  "+": "add",
  "-": "subtract",
  "*": "multiply",
  "^": "power",
  "%": (e, context) =>
    call(context, e.isDivision ? "failDivisor" : "remainder", operandCodes(e, context), e.span, typeOfBuiltin("%")),
  "\\div": "quotient",
  "<": (e, context) => comparison("less", e, operand(e, 0), operand(e, 1), context),
  ">": (e, context) => comparison("less", e, operand(e, 1), operand(e, 0), context),
  "\\leq": (e, context) => comparison("atMost", e, operand(e, 0), operand(e, 1), context),
  "\\geq": (e, context) => comparison("atMost", e, operand(e, 1), operand(e, 0), context),
  "..": "interval",
  Nat: "naturals",
  Int: "integers",
  "-.": "negate",
  Real: "reals",
  "/": "divide",
  Infinity: (e, context) => call(context, "failConstruct", ['"E532"', '"Infinity"'], e.span, "value"),
  Seq: "sequenceSet",
  Len: "length",
  "\\o": "concatenate",
  Append: "append",
  Head: "head",
  Tail: "tail",
  SubSeq: "subSequence",
  SelectSeq: "selectSequence",
  IsFiniteSet: "isFinite",
  Cardinality: "cardinality",
  Print: compilePrint,
  PrintT: machine("printT"),
  WriteFile: machine("writeFile"),
  Assert: compileAssert,
  JavaTime: machine("time"),
  TLCGet: (e, context) =>
    call(context, "R.tlcGet", [value(e, 0, context), String(context.mode === 1)], e.span, "value"),
  TLCSet: machine("tlcSet"),
  ":>": "single",
  "@@": "overlay",
  Permutations: "permutations",
  SortSeq: "sortSequence",
  RandomElement: machine("randomElement"),
  Any: "anything",
  ToString: (e, context) => keep(context, `exactText(${unmoved(e, 0, context)})`, "string"),
  TLCEval: compileTlcEval,
  IsABag: "isBag",
  BagToSet: "bagToSet",
  SetToBag: "setToBag",
  BagIn: "bagIn",
  EmptyBag: "emptyTuple",
  CopiesIn: "copiesIn",
  BagCardinality: "bagCardinality",
  "\\oplus": "addBags",
  "\\ominus": "subtractBags",
  "\\sqsubseteq": "isSubBag",
  BagUnion: "bagUnion",
  BagOfAll: "bagOfAll",
  RandomSubset: machine("randomSubset"),
  RandomSetOfSubsets: machine("randomSetOfSubsets"),
  TLCGetOrDefault: machine("tlcGetOrDefault"),
  SetToSeq: (e, context) =>
    context.unit.base.watched
      ? call(context, "sequenceInAnyOrder", ["R", value(e, 0, context)], e.span, "value")
      : call(context, "setToSequence", ["R", value(e, 0, context)], e.span, "value"),
  FoldElements: (e, context) =>
    context.unit.base.watched
      ? call(context, "foldInAnyOrder", ["R", ...operandCodes(e, context)], e.span, "value")
      : call(context, "foldSet", ["R", ...operandCodes(e, context)], e.span, "value"),
  FoldItems: "foldSequence",
  OutsideValue: (e, context) =>
    call(context, "R.outside", [value(e, 0, context), unmoved(e, 1, context)], e.span, "value"),
  NotSupported: (e, context) => call(context, "failConstruct", ['"E532"', value(e, 0, context)], e.span, "value"),
};

export function compileBuiltin(e: Builtin, context: CompileContext): Piece {
  const how = operators[e.operator];
  if (typeof how === "function") return how(e, context);
  const type = typeOfBuiltin(e.operator);
  if (builtin(e.operator).takes.length === 0) return { code: how, type };
  return call(context, how, operandCodes(e, context), e.span, type);
}

function operand(e: Builtin, i: number): Expr {
  const argument: Argument | undefined = e.arguments[i];
  invariant(argument !== undefined && argument.kind !== "lambda", "an operand is an expression");
  return argument;
}

const operandCodes = (e: Builtin, context: CompileContext): readonly string[] =>
  e.arguments.map((a) => (a.kind === "lambda" ? argumentCode(a, context, true) : compile(a, context).code));

/** An operand that is listed if it is lazy. */
const value = (e: Builtin, i: number, context: CompileContext): string =>
  forced(context, compile(operand(e, i), context), e.span).code;

/** An operand whose text matters, so that no exchange of values may change it. */
function unmoved(e: Builtin, i: number, context: CompileContext): string {
  const code = value(e, i, context);
  return context.unit.base.watched
    ? call(context, "unmoved", ["R", code, JSON.stringify(e.operator)], e.span, "value").code
    : code;
}

/** A method of the machine, for what looks at, or changes, more than the state. Sets are given as they are, other
 *  operands as values. */
function machine(method: keyof Machine): Compile {
  return (e, context) => {
    const { takes, effect } = builtin(e.operator);
    if (effect === "random" && context.unit.base.watched)
      call(context, "R.refuse", [JSON.stringify(e.operator)], e.span, "value");
    const operands = takes.map((taken, i) =>
      taken.kind === "set" ? compile(operand(e, i), context).code : value(e, i, context),
    );
    return call(context, `R.${method}`, operands, e.span, typeOfBuiltin(e.operator));
  };
}

const negated = ({ code }: Piece): Piece => ({ code: `!${code}`, type: "bool" });

function comparison(helper: "less" | "atMost", e: Builtin, a: Expr, b: Expr, context: CompileContext): Piece {
  const codes = [a, b].map((x) => compile(x, context).code);
  return call(context, helper, [...codes, JSON.stringify(e.operator)], e.span, "bool");
}

function compileImplication(e: Builtin, context: CompileContext): Piece {
  if (skipsUndefined(context)) {
    const items: Expr[] = [{ ...e, operator: "~", arguments: [operand(e, 0)] }, operand(e, 1)];
    return compileJunction({ kind: "or", items, span: e.span }, context);
  }
  const result = context.unit.base.fresh("t");
  const left = condition(operand(e, 0), context, "=>");
  context.block.line(`let ${result} = true;`);
  const inner = context.block.braced(`if (${left})`);
  const right = condition(operand(e, 1), { ...context, block: inner }, "=>");
  inner.line(`${result} = ${right};`);
  return { code: result, type: "bool" };
}

function compileEquivalence(e: Builtin, context: CompileContext): Piece {
  const [left, right] = [0, 1].map((i) => condition(operand(e, i), context, "<=>"));
  return { code: `(${left} === ${right})`, type: "bool" };
}

/** UNION S; where S is written as {A, B} or {A : x \in T} its elements need not be listed, so they may be infinite. */
function compileBigUnion(e: Builtin, context: CompileContext): Piece {
  const functions = lazyFunctions(e);
  if (functions !== null) {
    const operands = [functions.domains, functions.range].map((set) => compile(set, context).code);
    return call(context, "partialFunctionSet", operands, e.span, "any");
  }
  const sets = operand(e, 0);
  if (sets.kind !== "set" && sets.kind !== "map")
    return call(context, "bigUnion", [compile(sets, context).code], e.span, "any");
  const parts = keep(context, "[]", "value").code;
  if (sets.kind === "set")
    for (const part of sets.elements) context.block.line(`${parts}.push(${compile(part, context).code});`);
  else {
    const bounds = compileBounds(sets.bindings, context, "a set constructor");
    let inner: CompileContext = { ...context, block: context.block.braced("") };
    for (const bound of bounds) inner = loopOver({ ...bound, isImage: true }, inner, false);
    inner.block.line(`collect(${parts}, ${compile(sets.body, inner).code}, ${context.unit.base.site(sets.span)});`);
  }
  return call(context, "unionOf", [parts], e.span, "any");
}

function compilePrint(e: Builtin, context: CompileContext): Piece {
  const shown = value(e, 0, context);
  const result = compile(operand(e, 1), context);
  keep(context, `R.print(${shown} , ${forced(context, result, e.span).code})`, "value");
  return result;
}

function compileAssert(e: Builtin, context: CompileContext): Piece {
  const test = compile(operand(e, 0), context);
  // TLC evaluates the message in any case, so it may fail in any case.
  const early = isHarmless(operand(e, 1), context) ? null : value(e, 1, context);
  const failed = { ...context, block: context.block.braced(`if (${test.code} !== true)`) };
  call(failed, "R.failAssert", [early ?? value(e, 1, failed)], e.span, "value");
  return { code: "true", type: "bool" };
}

/** TLC keeps the value for the whole run if it has no variables, and no parameter or bound variable is in scope. */
function compileTlcEval(e: Builtin, context: CompileContext): Piece {
  const { analysis } = context.unit;
  const result = keep(context, `evaluated(${value(e, 0, context)})`, "value");
  const mayBeKept =
    usesRegister(analysis.program, e) &&
    !analysis.mentionsVariable(e) &&
    [...context.environment.values()].every((entry) => entry.kind === "let" && !entry.isArgument);
  return mayBeKept ? call(context, "R.requireSameValue", [result.code], e.span, "value") : result;
}
