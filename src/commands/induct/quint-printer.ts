// Conjectures are mined in the TLA+ translation of a Quint spec. This file writes them in Quint, so that they can be pasted.
// TLA+ has one kind of function for Quint's maps, lists, tuples and records, so the printer infers types as it goes.
import type { Expr, LocalId, Problem } from "../../core/ir/ir.ts";
import { type QuintSpec, quintValue } from "../../core/trace/quint-notation.ts";
import type { Type } from "../../core/trace/type.ts";
import { isInteger, type Value } from "../../core/value/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { namesFor, type SpecPrinter } from "../../proofs/inference/lemma-module.ts";
import { namedValues } from "../../proofs/certificate/invariant/named-values.ts";

/** The text of an expression. A higher `precedence` binds more tightly. */
interface Printed {
  readonly text: string;
  readonly precedence: number;
  readonly type?: Type | undefined;
}

type Locals = ReadonlyMap<LocalId, Printed>;

const precedences = { implies: 1, or: 2, and: 3, comparison: 4, sum: 5, product: 6, atom: 7 };

const infix: Readonly<Partial<Record<string, readonly [operator: string, precedence: number]>>> = {
  "=>": ["implies", precedences.implies],
  "=": ["==", precedences.comparison],
  "#": ["!=", precedences.comparison],
  "<": ["<", precedences.comparison],
  ">": [">", precedences.comparison],
  "\\leq": ["<=", precedences.comparison],
  "\\geq": [">=", precedences.comparison],
  "+": ["+", precedences.sum],
  "-": ["-", precedences.sum],
  "*": ["*", precedences.product],
};

/** The operators that Quint writes as methods of their first operand, and whether the result has its type. */
const methods: Readonly<Partial<Record<string, readonly [name: string, keepsType: boolean]>>> = {
  "\\subseteq": ["subseteq", false],
  "\\union": ["union", true],
  "\\intersect": ["intersect", true],
  "\\": ["exclude", true],
  "..": ["to", false],
  Cardinality: ["size", false],
  Len: ["length", false],
};

const int: Type = { kind: "name", name: "Int" };

/** Thrown at an expression without a counterpart in Quint, and always caught in this file. */
class Unprintable extends Error {}

/** Returns a printer for the formulas of conjectures. */
export function quintPrinter(model: Model, quint: QuintSpec, { program }: Problem): SpecPrinter {
  const words = new Set(
    [...model.sources].flatMap(([file, text]) => (file.endsWith(".qnt") && text.match(/\w+/g)) || []),
  );
  const { names } = namedValues(program, namesFor(model, program));
  // the translation renames what TLA+ reserves, and adds definitions of its own
  const named = (name: string, type?: Type): Printed => (words.has(name) ? atom(name, type) : unprintable());
  const literal = (value: Value, type: Type | undefined): Printed => {
    const name = typeof value === "object" && value.kind === "set" ? names(value) : null;
    if (name !== null && words.has(name)) return atom(name, type);
    const precedence = isInteger(value) && value < 0 ? precedences.sum : precedences.atom;
    return { text: quintValue(value, type, quint.types), precedence, type };
  };
  /** `expected` is the type of the other operand, which tells how to write a literal. */
  const print = (e: Expr, locals: Locals, expected?: Type): Printed => {
    const part = (inner: Expr, type?: Type): Printed => print(inner, locals, type);
    switch (e.kind) {
      case "literal":
        return literal(e.value, expected);
      case "variable": {
        const { name } = program.variables[e.variable];
        return named(name, quint.types.get(name));
      }
      case "local":
        return locals.get(e.id) ?? unprintable();
      case "apply": {
        const { text } = named(program.definitions[e.definition].name);
        return atom(e.arguments.length === 0 ? text : `${text}(${listed(valuesOf(e).map((one) => part(one)))})`);
      }
      case "and":
      case "or": {
        const precedence = precedences[e.kind];
        return { text: e.items.map((item) => above(precedence, part(item))).join(` ${e.kind} `), precedence };
      }
      case "forall":
      case "exists": {
        const [{ variable, set }, ...bindings] = e.bindings;
        const range = variable.tuple === null ? part(set) : unprintable();
        const inner = new Map(locals).set(variable.id, atom(variable.name, elementOf(range.type)));
        const body = print(bindings.length === 0 ? e.body : { ...e, bindings }, inner);
        return atom(`${receiver(range)}.${e.kind}(${variable.name} => ${body.text})`);
      }
      case "filter": {
        const { variable, set } = e.binding;
        const range = variable.tuple === null ? part(set) : unprintable();
        const test = print(e.body, new Map(locals).set(variable.id, atom(variable.name, elementOf(range.type))));
        return atom(`${receiver(range)}.filter(${variable.name} => ${test.text})`, range.type);
      }
      case "set":
        return atom(`Set(${listed(e.elements.map((one) => part(one, elementOf(expected))))})`, expected);
      case "select":
        return selection(part(e.function), e.argument, part);
      case "builtin":
        return builtin(e.operator, valuesOf(e), part);
      default:
        return unprintable();
    }
  };
  return (e) => {
    try {
      return print(e, new Map()).text;
    } catch (error) {
      if (error instanceof Unprintable) return null;
      throw error;
    }
  };
}

type Print = (e: Expr, expected?: Type) => Printed;

function selection(outer: Printed, argument: Expr, print: Print): Printed {
  const { type } = outer;
  const key = argument.kind === "literal" ? argument.value : undefined;
  const on = receiver(outer);
  if (type?.kind === "function") return atom(`${on}.get(${print(argument, type.key).text})`, type.value);
  if (type?.kind === "record" && typeof key === "string") return atom(`${on}.${key}`, type.fields.get(key));
  if (type?.kind === "tuple" && typeof key === "number") return atom(`${on}._${key}`, type.elements[key - 1]);
  if (type?.kind !== "Seq") return unprintable();
  // Quint indexes lists from 0
  const index = typeof key === "number" ? key - 1 : `${above(precedences.comparison, print(argument))} - 1`;
  return atom(`${on}[${index}]`, type.element);
}

function builtin(operator: string, [first, second]: readonly Expr[], print: Print): Printed {
  if (operator === "BOOLEAN") return atom("Bool");
  const left = first === undefined ? unprintable() : print(first);
  const [symbol, precedence] = infix[operator] ?? [];
  if (symbol !== undefined && precedence !== undefined && second !== undefined) {
    const right = print(second, left.type);
    const operands = [print(first, right.type), right].map((one) => above(precedence, one));
    return { text: operands.join(` ${symbol} `), precedence };
  }
  const [method, keepsType] = methods[operator] ?? [];
  if (method !== undefined) {
    const text = `${receiver(left)}.${method}(${second === undefined ? "" : print(second, left.type).text})`;
    return atom(text, keepsType ? left.type : undefined);
  }
  if (operator === "~") return atom(`not(${left.text})`);
  if (operator === "DOMAIN" && left.type?.kind === "function")
    return atom(`${receiver(left)}.keys()`, { kind: "Set", element: left.type.key });
  if (operator === "DOMAIN" && left.type?.kind === "Seq")
    return atom(`1.to(${receiver(left)}.length())`, { kind: "Set", element: int });
  if (operator !== "\\in" && operator !== "\\notin") return unprintable();
  const set = print(second, left.type && { kind: "Set", element: left.type });
  const text = `${receiver(set)}.contains(${print(first, elementOf(set.type)).text})`;
  return atom(operator === "\\in" ? text : `not(${text})`);
}

const atom = (text: string, type?: Type): Printed => ({ text, precedence: precedences.atom, type });

/** Returns the text as an operand of an operator with this precedence. */
const above = (outer: number, { text, precedence }: Printed): string => (precedence > outer ? text : `(${text})`);

const receiver = (printed: Printed): string => above(precedences.product, printed);

const listed = (parts: readonly Printed[]): string => parts.map(({ text }) => text).join(", ");

const elementOf = (type: Type | undefined): Type | undefined => (type?.kind === "Set" ? type.element : undefined);

const valuesOf = (e: Extract<Expr, { kind: "apply" | "builtin" }>): readonly Expr[] =>
  e.arguments.map((argument) => (argument.kind === "lambda" ? unprintable() : argument));

function unprintable(): never {
  throw new Unprintable();
}
