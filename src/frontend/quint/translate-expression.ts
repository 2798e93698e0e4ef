// Translates Quint's expressions and definitions to TLA+ text. Operators of a fixed arity come from the table in
// `operators.ts`; binders, records, variants and variadic operators are handled here. Each result is a `Piece`
// (`pieces.ts`): `closed` text needs no parentheses as an operand, and `open` text does.
import { isIdentifier } from "../../core/trace/identifier.ts";
import { printString } from "../../core/value/print.ts";
import { concat, type Doc, group, line } from "../print/doc.ts";
import { initialComposition, stepComposition } from "./composition.ts";
import { builtInValues, exhaustiveOperators, operators, type Template } from "./operators.ts";
import { chain, closed, junction, listed, mapping, open, operand, type Piece, record, selector } from "./pieces.ts";
import { type Application, type Definition, type Named, noId, type QuintExpr } from "./quint-ir.ts";
import { arityOf, partsOfType, takesOperator, typeOf } from "./quint-types.ts";
import { recordSet } from "./record-set.ts";
import { asLambda, bind, type Closure, isInlined, meaningOf, reject, reserve, type TranslationScope } from "./scope.ts";
import { subscript } from "./subscript.ts";

/** Returns `name(parameters) == body`. */
export function translateDefinition(
  { id, name: original, expr }: Definition,
  name: string,
  outer: TranslationScope,
): Doc {
  const { target } = outer;
  const isOperator = expr.kind === "lambda" || arityOf(target.output, expr.id) > 0;
  const { params, expr: body } = isOperator
    ? asLambda(expr, arityOf(target.output, expr.id), outer)
    : { params: [], expr };
  const [names, scope] = bind(params, outer);
  const heads = params.map((item, i) => {
    const arity = arityOf(target.output, item.id);
    return arity === 0 ? names[i] : `${names[i]}(${Array(arity).fill("_").join(", ")})`;
  });
  const head = concat(target.located(name, id, original), heads.length === 0 ? "" : `(${heads.join(", ")})`);
  return target.located(group(concat(head, " ==", line(2), translateBody(params, body, scope).doc)), id);
}

/** Translates the body of an operator, after the parameters that Quint evaluates and the body may not. */
function translateBody(params: readonly Named[], body: QuintExpr, scope: TranslationScope): Piece {
  const { eager, output } = scope.target;
  const names = params.filter((item) => eager.parameters.has(item)).map(({ name }) => name);
  const values = names.map((name) => translateArgument({ id: noId, kind: "name", name }, scope));
  const piece = translate(body, scope);
  if (values.length === 0) return piece;
  const evaluation = open(listed("Len(<<", values, ">>)").doc, ` = ${values.length}`);
  const type = typeOf(output, body.id);
  return type.kind === "name" && type.name === "Bool"
    ? open(scope.target.located(junction("/\\", [evaluation, piece]).doc, body.id))
    : open("CASE ", evaluation.doc, " ->", line(2), piece.doc);
}

/** Returns the TLA+ expression with the same value. Rejects an unknown operator with E690. */
export function translate(e: QuintExpr, scope: TranslationScope): Piece {
  const located = (part: Piece): Piece => ({ ...part, doc: scope.target.located(part.doc, e.id) });
  const piece = translateNode(e, scope);
  const whole = scope.target.guards.has(e) ? open(operand(located(piece)), " = TRUE") : piece;
  return located(whole);
}

function translateNode(e: QuintExpr, scope: TranslationScope): Piece {
  switch (e.kind) {
    case "bool":
      return closed(e.value ? "TRUE" : "FALSE");
    case "int":
      return { doc: `${e.value}`, closed: e.value >= 0 };
    case "str":
      return closed(printString(e.value));
    case "name": {
      const name = meaningOf(e.name, scope) ?? builtInValues.get(e.name) ?? reject(`the name '${e.name}'`, e, scope);
      return typeof name === "string" ? closed(name) : reject("an operator as a value", e, scope);
    }
    case "lambda":
      return reject("an operator as a value", e, scope);
    case "let":
      return scope.target.eager.exhaustive.has(e) ? exhaustiveChoice(e, scope) : translateLet(e.opdef, e.expr, scope);
    case "app":
      return translateCall(e, scope);
  }
}

function translateCall(e: Application, scope: TranslationScope): Piece {
  const callee = meaningOf(e.opcode, scope);
  if (callee === null) return translateBuiltIn(e, scope);
  if (typeof callee !== "string") return inline(callee, e, scope);
  if (e.args.length === 0) return closed(callee);
  const args = e.args.map((item) => translateArgument(item, scope));
  return listed(`${callee}(`, args, ")");
}

/** Translates a call as the body of its operator. An argument that takes an operator is inlined in turn, and any other
 *  becomes a LET. This terminates, because Quint has no recursion. */
function inline({ operator, locals }: Closure, call: Application, caller: TranslationScope): Piece {
  const { output } = caller.target;
  const { params, expr } = asLambda(operator, call.args.length, caller);
  if (params.length !== call.args.length) reject(`'${call.opcode}' with ${call.args.length} arguments`, call, caller);
  let scope: TranslationScope = { ...caller, locals };
  const definitions: Doc[] = [];
  for (const [i, binder] of params.entries()) {
    const argument = call.args[i];
    // generated arguments have no type, so an operator is also passed on as it is bound
    const isOperator = argument.kind === "lambda" || (argument.kind === "name" && argument.id === noId);
    if (isOperator || takesOperator(output, argument.id) || takesOperator(output, binder.id)) {
      const known = argument.kind === "name" ? caller.locals.get(argument.name) : undefined;
      const meaning = known ?? { operator: argument, locals: caller.locals };
      scope = { ...scope, locals: new Map(scope.locals).set(binder.name, meaning) };
      continue;
    }
    const [[name], inner] = bind([binder], scope);
    const definition = { ...binder, id: noId, kind: "def", qualifier: "def", expr: argument } as const;
    definitions.push(translateDefinition(definition, name, { ...caller, bound: inner.bound }));
    scope = inner;
  }
  return definitions.reduceRight((body, definition) => letIn(definition, body), translateBody(params, expr, scope));
}

function translateArgument(e: QuintExpr, outer: TranslationScope): Piece {
  // a generated name has no type, but the operator that it stands for has one
  const meaning = e.kind === "name" && e.id === noId ? outer.locals.get(e.name) : undefined;
  const typed = typeof meaning === "object" ? meaning.operator : e;
  const arity = typed.kind === "lambda" ? typed.params.length : arityOf(outer.target.output, typed.id);
  if (arity === 0) return translate(e.kind === "lambda" ? e.expr : e, outer);
  const { params, expr } = asLambda(e, arity, outer);
  const [names, scope] = bind(params, outer);
  return open(`LAMBDA ${names.join(", ")} :`, line(2), translateBody(params, expr, scope).doc);
}

const letIn = (definition: Doc, body: Piece): Piece => open("LET ", definition, line(), "IN ", body.doc);

/** Translates a `nondet` that assigns nothing as an `exists` that tries every element. */
function exhaustiveChoice({ opdef, expr }: QuintExpr & { kind: "let" }, outer: TranslationScope): Piece {
  if (opdef.expr.kind !== "app" || opdef.expr.opcode !== "oneOf") return translateLet(opdef, expr, outer);
  const [[name], scope] = bind([opdef], outer);
  const set = operand(translate(opdef.expr.args[0], outer));
  return open("TRUE \\in {", operand(translate(expr, scope)), " :", line(2), `${name} \\in `, set, "}");
}

/** `nondet x = oneOf(S)` and a generated value become \E. Any other definition becomes a LET. */
function translateLet(definition: Definition, body: QuintExpr, outer: TranslationScope): Piece {
  const { expr } = definition;
  if (isInlined(expr, outer.target)) {
    const locals = new Map(outer.locals).set(definition.name, { operator: expr, locals: outer.locals });
    return translate(body, { ...outer, locals });
  }
  const [[name], scope] = bind([definition], outer);
  if (definition.qualifier === "nondet" && expr.kind === "app" && expr.opcode === "oneOf" && expr.args.length === 1)
    return open(
      `\\E ${name} \\in `,
      operand(translate(expr.args[0], outer)),
      " :",
      line(2),
      translate(body, scope).doc,
    );
  const inner = { ...outer, bound: scope.bound };
  if (expr.kind === "app" && expr.opcode === "apalache::generate") {
    // Gen takes the shape of a record from its uses, which would leave out tags
    const types = partsOfType(typeOf(outer.target.output, expr.id));
    if (types.some((type) => type.kind === "variant" && type.fields.size > 1))
      reject("'apalache::generate' for a value with a sum type", expr, outer);
    return open(`\\E ${name} \\in {`, translate(expr, inner).doc, "} :", line(2), translate(body, scope).doc);
  }
  return letIn(translateDefinition(definition, name, inner), translate(body, scope));
}

function translateBuiltIn(e: Application, scope: TranslationScope): Piece {
  const { opcode, args } = e;
  const all = (): readonly Piece[] => args.map((item) => translate(item, scope));
  const argumentAt = (i: number): Piece =>
    translate(args[i] ?? reject(`'${opcode}' with too few arguments`, e, scope), scope);
  switch (opcode) {
    case "and":
    case "actionAll":
      return junction("/\\", all());
    case "or":
    case "actionAny":
      return scope.target.eager.exhaustive.has(e)
        ? open(listed("TRUE \\in {", all(), "}").doc)
        : junction("\\/", all());
    case "Set":
      return listed("{", all(), "}");
    case "List":
    case "Tup":
      return listed("<<", all(), ">>");
    case "tuples":
      // for one set, Quint's type checker and its simulator disagree
      return args.length > 1 ? chain("\\X", all()) : reject("'tuples' with fewer than two sets", e, scope);
    case "map": {
      const fields = [...(recordSet(e) ?? [])];
      if (fields.length === 0 || !fields.every(([name]) => isIdentifier(name))) return fromTable(e, scope);
      return listed(
        "[",
        fields.map(([name, set]) => open(`${name} : `, translate(set, scope).doc)),
        "]",
      );
    }
    case "fold":
      return translateFold(e, scope);
    case "Map":
      return mapping(args.map((pair) => [component(pair, 1, scope), component(pair, 2, scope)]));
    case "Rec":
    case "variant":
      return record(args.flatMap((_, i) => (i % 2 === 0 ? [[labelAt(e, i, scope), argumentAt(i + 1)] as const] : [])));
    case "field":
      return closed(operand(argumentAt(0)), selector(labelAt(e, 1, scope)));
    case "with":
      return closed(
        "[",
        operand(argumentAt(0)),
        ` EXCEPT !${selector(labelAt(e, 1, scope))} =`,
        line(2),
        argumentAt(2).doc,
        "]",
      );
    case "matchVariant":
      return translateMatch(e, scope);
    case "then":
      if (args.length !== 2) reject(`'then' with ${args.length} arguments`, e, scope);
      return translate(scope.isInitial ? initialComposition(e, scope) : stepComposition(e, scope), scope);
    case "enabled":
      return fromTable(e, { ...scope, isInitial: false });
    case "orKeep":
    case "mustChange":
    case "weakFair":
    case "strongFair":
      return fromTable({ ...e, args: args.map((item, i) => (i === 1 ? subscript(item, scope) : item)) }, scope);
    default:
      return opcode === "assign" && scope.isInitial
        ? fillTemplate({ text: "$0 =\n  $1" }, e, scope)
        : fromTable(e, scope);
  }
}

/** Folds are compared by id, since the translation of `then` copies expressions. */
function translateFold(e: Application, scope: TranslationScope): Piece {
  const { checksFolds, folds } = scope.target;
  const isChecked = checksFolds && (e.id === noId || folds.some(({ id }) => id === e.id));
  return fromTable(isChecked ? { ...e, opcode: "#checkedFold" } : e, scope);
}

function fromTable(e: Application, scope: TranslationScope): Piece {
  const table = scope.target.eager.exhaustive.has(e) ? exhaustiveOperators : operators;
  const construct = e.opcode === "oneOf" ? "'oneOf' outside a nondet definition" : `the operator '${e.opcode}'`;
  return fillTemplate(table.get(e.opcode) ?? reject(construct, e, scope), e, scope);
}

/** Fills the placeholders of a template with the translated arguments of `e`. */
function fillTemplate(template: Template, e: Application, outer: TranslationScope): Piece {
  const { text, arity } = template;
  const argumentCount = Math.max(...[...text.matchAll(/[$#](\d)/g)].map(([, digit]) => Number(digit))) + 1;
  if (e.args.length !== argumentCount) reject(`'${e.opcode}' with ${e.args.length} arguments`, e, outer);
  const preferredNames = [...new Set(text.match(/(?<=%)[a-zA-Z]/g))];
  const isAtom = ({ kind }: QuintExpr): boolean => kind === "name" || kind === "int" || kind === "str";
  const repeated = e.args.filter((item, i) => !isAtom(item) && text.split(new RegExp(`[$#]${i}`)).length > 2);
  const [names, named] = reserve(
    repeated.map(() => "arg"),
    outer,
  );
  const [fresh, scope] = reserve(preferredNames, named);
  const lambda = arity === undefined ? null : asLambda(e.args[argumentCount - 1], arity, scope);
  const [params, inner] = bind(lambda?.params ?? [], scope);
  if (params.length !== (arity ?? 0)) reject(`'${e.opcode}' with an operator of ${params.length} parameters`, e, outer);
  const args = e.args.map((item, i) => {
    if (repeated.includes(item)) return closed(outer.target.located(names[repeated.indexOf(item)], item.id));
    return lambda && i === argumentCount - 1 ? translate(lambda.expr, inner) : translate(item, scope);
  });
  // literal text is at the even indices, and placeholders at the odd ones
  const parts = text.split(/([$#]\d|%\w|\n *)/).map((part, i): Doc => {
    if (i % 2 === 0) return part;
    if (part[0] === "\n") return line(part.length - 1);
    if (part[0] === "%") return params[Number(part[1])] ?? fresh[preferredNames.indexOf(part[1])];
    return part[0] === "$" ? operand(args[Number(part[1])]) : args[Number(part[1])].doc;
  });
  return repeated.reduceRight(
    (body, item, i) => letIn(concat(`${names[i]} == `, translate(item, named).doc), body),
    template.closed === true ? closed(...parts) : open(...parts),
  );
}

/** Returns the field name or tag that is the argument at `index`. */
function labelAt(e: Application, index: number, scope: TranslationScope): string {
  const name = e.args.at(index);
  return name?.kind === "str"
    ? name.value
    : reject(`'${e.opcode}' with a label that is not a string literal`, e, scope);
}

/** Translates the key (1) or the value (2) of an entry of a map. */
function component(pair: QuintExpr, index: 1 | 2, scope: TranslationScope): Piece {
  if (pair.kind === "app" && pair.opcode === "Tup" && pair.args.length === 2)
    return translate(pair.args[index - 1], scope);
  return closed(operand(translate(pair, scope)), `[${index}]`);
}

/**
 * Translates `matchVariant(value, tag1, case1, tag2, case2, ...)` to nested IFs; the tag "_" matches anything. A
 * variant is a record whose only field is its tag. Quint checks that the cases are exhaustive, so the last needs no
 * test.
 */
function translateMatch(e: Application, outer: TranslationScope): Piece {
  if (e.args.length < 3 || e.args.length % 2 === 0) reject(`'matchVariant' with ${e.args.length} arguments`, e, outer);
  // the matched value is used several times, so it gets a name unless it has one
  const isName = e.args[0].kind === "name";
  const [[fresh], scope] = isName ? [[""], outer] : reserve(["variant"], outer);
  const matched = translate(e.args[0], scope).doc;
  const variant = isName ? matched : fresh;
  const casesFrom = (index: number): Piece => {
    const tag = labelAt(e, index, scope);
    const { params, expr } = asLambda(e.args[index + 1], 1, scope);
    const isUsed = params.some((item) => item.id === noId || scope.target.reached.locals.has(item));
    const [[name], inner] = bind(isUsed ? params : [], scope);
    const [[anyTag]] = reserve(["tag"], inner);
    const select = tag === "_" ? concat(`[CHOOSE ${anyTag} \\in DOMAIN `, variant, " : TRUE]") : selector(tag);
    const body = isUsed
      ? letIn(concat(`${name} == `, variant, select), translate(expr, inner))
      : translate(expr, inner);
    if (tag === "_" || index + 2 === e.args.length) return body;
    const test = concat(`IF ${printString(tag)} \\in DOMAIN `, variant);
    return open(test, line(), "THEN ", body.doc, line(), "ELSE ", casesFrom(index + 2).doc);
  };
  // the value is evaluated even if no case tests it
  const isUntested = labelAt(e, 1, scope) === "_" || e.args.length === 3;
  const cases =
    isUntested && scope.target.eager.partial.has(e.args[0])
      ? open("CASE DOMAIN ", variant, " /= {} ->", line(2), casesFrom(1).doc)
      : casesFrom(1);
  return isName ? cases : letIn(concat(`${fresh} == `, matched), cases);
}
