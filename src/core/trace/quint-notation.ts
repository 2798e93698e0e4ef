import type { Span } from "../../base/span.ts";
import type { Omission } from "../diagnostic/omission.ts";
import { domainList, isFunction, rangeList, type Value } from "../value/index.ts";
import { type Notation, type Parts, withNotation } from "../value/notation.ts";
import type { Type, Types } from "./type.ts";
import { elementType } from "./typed-itf.ts";

/** The facts about a Quint spec that are needed to print and read its traces. */
export interface QuintSpec {
  readonly source: string;
  readonly types: Types;
  /** The name that Quint's tools use for each variable. */
  readonly names: ReadonlyMap<string, string>;
  /** The names of the variables that the main module sees. */
  readonly visibleVariables?: readonly string[];
  /** The names of the assumptions that the model lacks, because they need a constant without a value. */
  readonly uncheckedAssumptions?: readonly string[];
  /** The places where Quint's simulator may have behaviours that the translation lacks. */
  readonly omissions?: readonly Omission[];
  readonly partialCalls?: readonly PartialCall[];
  readonly decisionPoints?: readonly DecisionPoint[];
  /** Replaces the generated files, by path, with a translation that omits nothing: a fold is an evaluation error where
   *  its order may change its value. */
  readonly checkedFolds?: Readonly<Record<string, string>>;
  /** The same, but the folds take every order where the translation can choose one. */
  readonly everyOrder?: Readonly<Record<string, string>>;
}

/** The body of an action, an arm of an `any`, or the set of a `nondet` with the type of its elements. */
export type DecisionPoint =
  | { readonly kind: "action"; readonly name: string; readonly span: Span }
  | { readonly kind: "arm"; readonly span: Span }
  | { readonly kind: "nondet"; readonly name: string; readonly type: Type; readonly span: Span };

/** A call of a built-in operator of Quint that can fail. */
export interface PartialCall {
  readonly operator: string;
  readonly span: Span;
}

/** Runs `work` so that it prints values in the language of the model. */
export const inLanguageOf = <T>({ quint }: { readonly quint?: QuintSpec }, work: () => T): T =>
  withNotation(quint && quintNotation(quint.types), work);

/** Writes a value in Quint. Without a `type`, it takes one from the declared `types`. */
export function quintValue(value: Value, type: Type | undefined, types: Types): string {
  const { print, typed } = quintNotation(type === undefined ? types : new Map([["value", type]]));
  return print(type === undefined ? value : typed("value", value));
}

/**
 * Returns Quint's notation. In TLA+, lists, tuples and maps over 1..n are the same values, and so are records, variants
 * and maps over strings, so printing needs a type. A variable or a part of one uses its declared type. Any other value
 * uses the first matching type that occurs within the declared ones.
 */
function quintNotation(types: Types): Notation {
  const knownTypes = [...types.values()].flatMap(typesWithin);
  // Equal values may be shared and have different types, so a type is attached to a private copy of the value.
  const typeOfCopy = new WeakMap<object, Type>();
  const withType = (value: Value, type: Type | undefined): Value => {
    if (typeof value !== "object" || type === undefined || type.kind === "name" || !hasForm(value, type)) return value;
    const copy = copyOf(value, type, withType);
    typeOfCopy.set(copy, type);
    return copy;
  };
  const guessType = (value: Value): Type | undefined =>
    knownTypes.find((type) => type.kind !== "name" && hasType(value, type));
  const partsOf = (given: Value): Parts => {
    if (typeof given !== "object" || given.kind === "model") return delimited("", [], "");
    const value = typeOfCopy.has(given) ? given : withType(given, guessType(given));
    return partsByType(value, typeof value === "object" ? typeOfCopy.get(value) : undefined, print);
  };
  const print = (value: Value): string => {
    if (typeof value !== "object") return typeof value === "string" ? `"${value}"` : `${value}`;
    if (value.kind === "model") return value.name;
    const { open, parts, close } = partsOf(value);
    return open + parts.map((part) => part.label + print(part.value)).join(", ") + close;
  };
  /** Prints a path of TLA+ keys as Quint's selectors. Quint indexes lists from 0, and tuples from 1. */
  const select = (type: Type | undefined, [key, ...rest]: readonly Value[]): string => {
    if (key === undefined) return "";
    if (type?.kind === "record" || type?.kind === "variant") return `.${key}${select(type.fields.get(`${key}`), rest)}`;
    if (type?.kind === "Seq") return `[${Number(key) - 1}]${select(type.element, rest)}`;
    if (type?.kind === "tuple") return `._${key}${select(type.elements[Number(key) - 1], rest)}`;
    const map = type?.kind === "function" ? type : undefined;
    return `.get(${print(withType(key, map?.key))})${select(map?.value, rest)}`;
  };
  return {
    print,
    partsOf,
    place: (outer, path) => outer + select(typeOfPlace(outer, types), path),
    typed: (place, value) => withType(value, typeOfPlace(place, types)),
  };
}

type Composite = Extract<Value, object>;

/** Returns the type of a text such as `log[1].votes.get("a")`; undefined unless it selects a part of a variable. */
function typeOfPlace(text: string, types: Types): Type | undefined {
  const [variable, ...steps] = withoutArguments(text).split(/(?=[.[])/);
  return steps.reduce((type: Type | undefined, step) => {
    if (type?.kind === "function") return step === ".get()" ? type.value : undefined;
    if (type?.kind === "Seq") return step === "[]" ? type.element : undefined;
    if (type?.kind === "tuple") return type.elements[Number(step.slice("._".length)) - 1];
    return type !== undefined && "fields" in type ? type.fields.get(step.slice(1)) : undefined;
  }, types.get(variable));
}

/** Removes primes and the contents of brackets: `log'[1].votes.get("a")` becomes `log[].votes.get()`. */
function withoutArguments(text: string): string {
  let depth = 0;
  const isOutermost = (character: string): boolean => {
    if ("([".includes(character)) return depth++ === 0;
    if (")]".includes(character)) return --depth === 0;
    return depth === 0;
  };
  return [...text.replaceAll(/"[^"]*"|'/g, "")].filter(isOutermost).join("");
}

/** Returns the composite types that occur in a type, outermost first. */
function typesWithin(type: Type): readonly Type[] {
  if (type.kind === "name") return [];
  if (type.kind === "function") return [type, ...typesWithin(type.key), ...typesWithin(type.value)];
  if ("fields" in type) return [type, ...[...type.fields.values()].flatMap(typesWithin)];
  const elements = "elements" in type ? type.elements : [type.element];
  return [type, ...elements.flatMap(typesWithin)];
}

/** Whether the value has the outermost constructor of the type. */
function hasForm(value: Composite, type: Type): boolean {
  if (type.kind === "function") return isFunction(value);
  if (type.kind === "tuple") return value.kind === "tuple" && value.elements.length === type.elements.length;
  if (!("fields" in type)) return value.kind === (type.kind === "Set" ? "set" : "tuple");
  const size = type.kind === "variant" ? 1 : type.fields.size;
  return value.kind === "record" && value.fields.length === size && value.fields.every((name) => type.fields.has(name));
}

const scalars: Readonly<Record<string, string>> = { number: "Int", bigint: "Int", boolean: "Bool", string: "Str" };

/** Whether the value has the type at every level. The type variable `a` matches any value. */
function hasType(value: Value, type: Type | undefined): boolean {
  if (type === undefined || type.kind === "name") return type?.name === "a" || type?.name === scalars[typeof value];
  if (typeof value !== "object" || !hasForm(value, type)) return false;
  let fits = true;
  copyOf(value, type, (part, expected) => {
    fits &&= hasType(part, expected);
    return part;
  });
  return fits;
}

/** Copies a value, with `part` applied to each component and its type. Precondition: `hasForm(value, type)`. */
function copyOf(value: Composite, type: Type, part: (value: Value, type: Type | undefined) => Value): Composite {
  if (type.kind === "function" && isFunction(value)) {
    const keys = domainList(value).map((key) => part(key, type.key));
    return { kind: "function", keys, values: rangeList(value).map((item) => part(item, type.value)) };
  }
  if (value.kind === "record" && "fields" in type)
    return { ...value, values: value.values.map((item, i) => part(item, type.fields.get(value.fields[i]))) };
  return "elements" in value
    ? { ...value, elements: value.elements.map((item, i) => part(item, elementType(type, i))) }
    : value;
}

function delimited(open: string, values: readonly Value[], close: string, labels: readonly string[] = []): Parts {
  return {
    open,
    close,
    separator: ", ",
    parts: values.map((value, i) => ({ label: labels[i] ?? "", key: null, value })),
  };
}

function partsByType(value: Value, type: Type | undefined, print: (value: Value) => string): Parts {
  if (typeof value !== "object" || value.kind === "model") return delimited("", [], "");
  if (value.kind === "set") return delimited("Set(", value.elements, ")");
  if (value.kind === "tuple")
    return type?.kind === "tuple" ? delimited("(", value.elements, ")") : delimited("[", value.elements, "]");
  if (value.kind === "function") {
    const labels = value.keys.map((key) => `${print(key)} -> `);
    return delimited("Map(", value.values, ")", labels);
  }
  if (type?.kind !== "variant") {
    const labels = value.fields.map((name) => `${name}: `);
    return delimited("{ ", value.values, " }", labels);
  }
  // a variant is a record whose only field is the tag; a payload of the unit type is not printed
  const [tag] = value.fields;
  const content = type.fields.get(tag);
  return content?.kind === "tuple" && content.elements.length === 0
    ? delimited(tag, [], "")
    : delimited(`${tag}(`, value.values, ")");
}
