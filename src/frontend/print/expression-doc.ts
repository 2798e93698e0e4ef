// Chooses the TLA+ syntax for each kind of IR expression. The result is a `Piece`: a document with optional line breaks
// (`doc.ts`), together with its outermost operator, from which `precedence.ts` decides on parentheses. A `PrintScope`
// gives each local a name that captures nothing.
import { absurd, invariant } from "../../base/invariant.ts";
import { junction, reference } from "../../core/ir/build.ts";
import { builtin } from "../../core/ir/builtins.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Binding, BoundVariable, Definition, Expr, LocalId, Parameter, Path } from "../../core/ir/ir.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import { isField, valueExpression } from "../../core/ir/value-expression.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { canonicalName } from "../lower/operator-names.ts";
import { concat, type Doc, filled, group, hardLine, joined, line } from "./doc.ts";
import {
  bindingSet,
  closed,
  junctionOf,
  listOf,
  operation,
  parenthesized,
  type Piece,
  selected,
  symbolOf,
  unlikeBinding,
} from "./precedence.ts";
import { constantFor, declare, freshName, reserve, type PrintScope, withName } from "./scope.ts";
import { UnprintableError } from "./unprintable.ts";

type Of<K extends Argument["kind"]> = Argument & { readonly kind: K };

const symbols = {
  prime: "'",
  unchanged: "UNCHANGED",
  enabled: "ENABLED",
  always: "[]",
  eventually: "<>",
  "leads-to": "~>",
  guarantees: "-+->",
} as const;

/**
 * Prints an expression. Each definition that it calls must have a name in the target module (see `inlineHidden`).
 * Throws `UnprintableError` if it has no TLA+ text there.
 */
export function pieceOf(e: Argument, scope: PrintScope): Piece {
  const all = (parts: readonly Argument[]): readonly Piece[] => parts.map((part) => pieceOf(part, scope));
  switch (e.kind) {
    case "literal":
      return valuePiece(e.value, scope);
    case "variable":
      return { doc: scope.program.variables[e.variable].name };
    case "replaced":
      throw new UnprintableError(`it has the variable ${e.name} of an instance under ENABLED`);
    case "local":
      return { doc: localName(e, scope) };
    case "apply-local":
      return applied(localName(e, scope), all(e.arguments));
    case "apply":
    case "builtin":
      return application(e, scope);
    case "and":
    case "or": {
      const flat = flattened(e);
      return flat.length > 1 ? junctionOf(e.kind, all(flat)) : pieceOf(junction(e.kind, flat), scope);
    }
    case "select":
      return selected(pieceOf(e.function, scope), selector(e.argument, e.isField === true, scope));
    case "product":
      return applied("\\X", all(e.factors), 2);
    case "prime":
    case "unchanged":
    case "enabled":
      return applied(symbols[e.kind], all([e.body]));
    case "temporal":
      return temporal(e, scope);
    case "forall":
    case "exists":
    case "unbounded":
    case "choose":
    case "lambda":
    case "if":
    case "case":
    case "let":
      return { doc: group(openForm(e, scope)), isOpen: true };
    default:
      return { doc: bracketed(e, scope) };
  }
}

const docOf = (e: Argument, scope: PrintScope): Doc => pieceOf(e, scope).doc;

const flattened = (e: Of<"and" | "or">): readonly Expr[] =>
  e.items.flatMap((item) => (item.kind === e.kind ? flattened(item) : [item]));

function localName({ id, name }: { readonly id: LocalId; readonly name: string }, scope: PrintScope): string {
  const found = id === scope.at ? "@" : scope.locals.get(id);
  if (found === undefined) throw new UnprintableError(`it has ${name} outside its scope`);
  return found;
}

function valuePiece(value: Value, scope: PrintScope): Piece {
  const name = scope.nameOf(value);
  if (name !== null) return { doc: name };
  const constructed = valueExpression(value);
  if (constructed !== null) return pieceOf(constructed, scope);
  if (typeof value !== "object") return { doc: printValue(value) };
  const constant = constantFor(scope.program, value);
  if (constant === undefined)
    throw new UnprintableError(`it has the model value ${printValue(value)}, which has no name`);
  return pieceOf(reference(constant), scope);
}

/** An operator of the current scope with its arguments, in its usual notation. */
function applied(name: string, args: readonly Piece[], arity = args.length): Piece {
  const symbol = symbolOf(canonicalName(name), arity);
  return symbol === undefined ? { doc: called(name, args) } : operation(symbol, args);
}

function called(name: string, args: readonly Piece[]): Doc {
  const docs = args.map(({ doc }) => doc);
  return args.length === 0 ? name : listOf(`${name}(`, docs, ")");
}

/** Prints `I(a)!Op(b)`, dealing out the arguments to the steps of the path. */
function qualified(path: Path, args: readonly Piece[]): Piece {
  if (path.length === 1) return applied(path[0].name, args);
  const rest = [...args];
  const steps = path.map(({ name, arity }) => called(name, rest.splice(0, arity)));
  return { doc: joined(steps, "!") };
}

function application(e: Of<"apply" | "builtin">, scope: PrintScope): Piece {
  const all = (): readonly Piece[] => e.arguments.map((argument) => pieceOf(argument, scope));
  const { definitions, constants, overridden } = scope.program.namespace;
  if (e.kind === "apply") {
    // after `C <- D` in the configuration, one definition has two names, and `anew` marks the uses written as C
    const own = overridden.get(e.definition) ?? definitions.get(e.definition);
    const constant = constants.get(e.definition);
    const path = e.anew === true ? (constant ?? own) : (own ?? constant);
    if (path !== undefined) return qualified(path, all());
  } else if (e.operator === "->") {
    const [domain, range] = all();
    return { doc: group(concat("[", closed(unlikeBinding(domain)), " ->", line(2), range.doc, "]")) };
  } else if (builtin(e.operator).module === null) return applied(e.operator, all());
  return libraryApplication(e, scope);
}

/** Prints a call of an operator of a standard or library module, which may need an EXTENDS or a local INSTANCE. */
function libraryApplication(e: Of<"apply" | "builtin">, scope: PrintScope): Piece {
  const all = (within = scope): readonly Piece[] => e.arguments.map((argument) => pieceOf(argument, within));
  const found = scope.program.namespace.library.get(e.kind === "apply" ? e.definition : e.operator);
  if (found === undefined) {
    const name = e.kind === "apply" ? scope.program.definitions[e.definition].name : e.operator;
    throw new UnprintableError(`it has the operator ${name}, which is overridden or private to a library module`);
  }
  if (found.access === "extends") scope.modules.add(found.module);
  if (found.access !== "instance") return applied(found.name, all());
  const instance = freshName(`${found.module}Ops`, scope);
  const args = all(reserve(scope, instance));
  const head = `LET ${instance} == INSTANCE ${found.module}`;
  return { doc: group(concat(head, line(), "IN ", called(`${instance}!${found.name}`, args))), isOpen: true };
}

function temporal(e: Of<"temporal">, scope: PrintScope): Piece {
  const { operator, arguments: args } = e;
  if (operator === "weak-fairness" || operator === "strong-fairness") {
    const prefix = operator === "weak-fairness" ? "WF_" : "SF_";
    // the step under ENABLED still has the variables that an INSTANCE replaces
    const step = args[2].kind === "enabled" ? args[2].body : args[2];
    invariant(step.kind === "angle-action", "the third argument of fairness is ENABLED <<A>>_v");
    return { doc: concat(prefix, subscript(step.subscript, scope), "(", docOf(step.action, scope), ")") };
  }
  if (operator === "forall" || operator === "exists") {
    const [inner] = args;
    if (inner.kind !== "unbounded") throw new UnprintableError("it has a temporal quantifier without variables");
    return {
      doc: group(unbounded(operator === "forall" ? "\\AA" : "\\EE", inner.variables, inner.body, scope)),
      isOpen: true,
    };
  }
  const pieces = args.map((part) => pieceOf(part, scope));
  return applied(symbols[operator], pieces);
}

function subscript(e: Expr, scope: PrintScope): Doc {
  const piece = pieceOf(e, scope);
  const isName = typeof piece.doc === "string" && isField(piece.doc) && e.kind !== "literal";
  return isName || e.kind === "tuple" ? piece.doc : parenthesized(piece);
}

/** Declares a bound variable or the names of a tuple pattern. */
function withPattern(scope: PrintScope, variable: BoundVariable): PrintScope {
  if (variable.tuple === null) return declare(scope, [variable]);
  const inner = declare(scope, variable.tuple);
  return withName(inner, variable.id, `<<${variable.tuple.map((part) => localName(part, inner)).join(", ")}>>`);
}

/** Prints `x, y \in S, z \in T`, and returns the scope of the body. */
function bindingsOf(bindings: readonly Binding[], scope: PrintScope): readonly [bindings: Doc, body: PrintScope] {
  const inner = bindings.map(({ variable }) => variable).reduce(withPattern, scope);
  const docs: Doc[] = [];
  let names = "";
  for (const [i, { variable, set }] of bindings.entries()) {
    const next: Binding | undefined = bindings[i + 1];
    names += localName(variable, inner);
    if (variable.tuple === null && next?.variable.tuple === null && isSameSet(set, next.set)) names += ", ";
    else {
      docs.push(concat(`${names} \\in `, bindingSet(pieceOf(set, scope))));
      names = "";
    }
  }
  return [listOf("", docs, ""), inner];
}

const isSameSet = (a: Expr, b: Expr): boolean =>
  a === b || sameExpression(a, b, new Map([...freeLocals(a).keys()].map((id) => [id, id])));

function unbounded(keyword: string, variables: readonly BoundVariable[], body: Expr, scope: PrintScope): Doc {
  const inner = variables.reduce(withPattern, scope);
  return concat(`${keyword} ${variables.map((v) => localName(v, inner)).join(", ")} :`, line(2), docOf(body, inner));
}

function bounded(keyword: string, bindings: readonly Binding[], body: Expr, scope: PrintScope): Doc {
  const [head, inner] = bindingsOf(bindings, scope);
  return concat(keyword, head, " :", line(2), docOf(body, inner));
}

/** Prints the forms that extend as far to the right as possible. */
function openForm(
  e: Of<"forall" | "exists" | "unbounded" | "choose" | "lambda" | "if" | "case" | "let">,
  scope: PrintScope,
): Doc {
  switch (e.kind) {
    case "forall":
    case "exists":
      return bounded(e.kind === "forall" ? "\\A " : "\\E ", e.bindings, e.body, scope);
    case "unbounded":
      return unbounded(e.quantifier === "forall" ? "\\A" : "\\E", e.variables, e.body, scope);
    case "choose":
      return e.set === null
        ? unbounded("CHOOSE", [e.variable], e.body, scope)
        : bounded("CHOOSE ", [{ variable: e.variable, set: e.set }], e.body, scope);
    case "lambda": {
      const variables = e.parameters.map((parameter) => ({ ...parameter, tuple: null }));
      return unbounded("LAMBDA", variables, e.body, scope);
    }
    case "if": {
      const [condition, then, otherwise] = [e.condition, e.then, e.else].map((part) => docOf(part, scope));
      return concat("IF ", condition, line(), "THEN ", then, line(), "ELSE ", otherwise);
    }
    case "case": {
      const arm = (guard: Doc, value: Expr): Doc => group(concat(guard, " ->", line(2), closed(pieceOf(value, scope))));
      const arms = e.arms.map(({ guard, value }) => arm(closed(pieceOf(guard, scope)), value));
      return concat("CASE ", joined(e.other === null ? arms : [...arms, arm("OTHER", e.other)], line(2), "[] "));
    }
    case "let":
      return letForm(e, scope);
    default:
      return absurd(e);
  }
}

/** Prints a LET, with a RECURSIVE declaration for each definition that is used before it is complete. */
function letForm({ definitions, body }: Of<"let">, scope: PrintScope): Doc {
  const usedEarly = definitions.filter(({ id }, i) =>
    definitions.slice(0, i + 1).some((d) => freeLocals(d.body).has(id)),
  );
  let inner = declare(scope, usedEarly);
  const announced = usedEarly.map(({ id, name, parameters }) =>
    signature({ id, name, arity: parameters.length }, inner),
  );
  const units: Doc[] = usedEarly.length === 0 ? [] : [`RECURSIVE ${announced.join(", ")}`];
  for (const definition of definitions) {
    if (!usedEarly.includes(definition)) inner = declare(inner, [definition]);
    units.push(definitionDoc(localName(definition, inner), definition, inner));
  }
  return concat("LET ", joined(units, hardLine(4)), line(), "IN ", docOf(body, inner));
}

/** Prints `name(parameters) == body`, or `name[x \in S] == e` for a recursive function. */
export function definitionDoc(
  name: string,
  { parameters, body }: Pick<Definition, "parameters" | "body">,
  scope: PrintScope,
): Doc {
  if (body.kind === "function" && body.self !== null && parameters.length === 0) {
    const [head, within] = bindingsOf(body.bindings, scope);
    return group(concat(`${name}[`, head, "] ==", line(2), docOf(body.body, withName(within, body.self, name))));
  }
  const within = declare(scope, parameters);
  const head = parameters.length === 0 ? name : `${name}(${parameters.map((p) => signature(p, within)).join(", ")})`;
  return group(concat(`${head} ==`, line(2), docOf(body, within)));
}

const signature = (operator: Parameter, scope: PrintScope): string =>
  `${localName(operator, scope)}${operator.arity === 0 ? "" : `(${new Array(operator.arity).fill("_").join(", ")})`}`;

/** `.field`, `[e]` or `[a, b]`. */
function selector(key: Expr, mayBeField: boolean, scope: PrintScope): Doc {
  if (mayBeField && key.kind === "literal" && isField(key.value)) return `.${key.value}`;
  const keys = key.kind === "tuple" && key.elements.length > 1 ? key.elements : [key];
  const docs = keys.map((part) => docOf(part, scope));
  return listOf("[", docs, "]");
}

type Bracketed = "set" | "tuple" | "filter" | "map" | "function" | "record" | "record-set" | "except";

/** Prints the forms that have their own brackets, and so never need parentheses. */
function bracketed(e: Of<Bracketed | "box-action" | "angle-action">, scope: PrintScope): Doc {
  // `{x \in S}` and `[x \in S ...` would be parsed as a binding, so such an element gets parentheses
  const first = (part: Expr, within = scope): Piece => unlikeBinding(pieceOf(part, within));
  switch (e.kind) {
    case "set":
    case "tuple": {
      const docs = e.elements.map((part) => (e.kind === "set" ? first(part).doc : docOf(part, scope)));
      const [open, close] = e.kind === "set" ? ["{", "}"] : ["<<", ">>"];
      return concat(open, group(concat(filled(docs, ","), close)));
    }
    case "filter":
      return group(concat(bounded("{", [e.binding], e.body, scope), "}"));
    case "map":
    case "function": {
      const [head, inner] = bindingsOf(e.bindings, scope);
      return e.kind === "map"
        ? group(concat("{", closed(first(e.body, inner)), " :", line(2), head, "}"))
        : group(concat("[", head, " |->", line(2), docOf(e.body, inner), "]"));
    }
    case "record":
    case "record-set": {
      const separator = e.kind === "record" ? "|->" : ":";
      const fields = e.fields.map(({ name, value }) => concat(`${name} ${separator} `, docOf(value, scope)));
      return listOf("[", fields, "]");
    }
    case "except": {
      const updates = e.updates.map(({ path, at, value }) => {
        const target = joined(path.map((key) => selector(key, true, scope)));
        return group(concat("!", target, " =", line(2), docOf(value, { ...scope, at })));
      });
      return group(concat("[", closed(first(e.base)), " EXCEPT", line(2), listOf("", updates, "]")));
    }
    case "box-action":
      return concat("[", first(e.action).doc, "]_", subscript(e.subscript, scope));
    case "angle-action":
      return concat("<<", docOf(e.action, scope), ">>_", subscript(e.subscript, scope));
    default:
      return absurd(e);
  }
}
