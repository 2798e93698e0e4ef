// Evaluates nodes by closures. The search tries thousands of formulas, most of them on a few states only, so it cannot
// pay for the code that the explicit evaluator generates. No verdict depends on this evaluator.
import {
  applyFunction,
  domainList,
  domainOf,
  equalValues,
  isElement,
  isFunction,
  makeFunction,
  makeRecord,
  makeSet,
  makeTuple,
  rangeList,
  type SetValue,
  type Value,
} from "../../../core/value/index.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import type { Code, Constants, Frame, Head, Node, PlainOp, Variable } from "./node.ts";
import { expanded } from "./rewrite.ts";

type Maybe = Value | undefined;

export const valueOf = (n: Node, at: Frame): Maybe => codeOf(n)(at);
export const holds = (f: Node, at: Frame): boolean => codeOf(f)(at) === true;
export const codeOf = (n: Node): Code => (n.code ??= compile(n));

export const isSet = (v: Maybe): v is SetValue => typeof v === "object" && v.kind === "set";
export const isScalar = (v: Maybe): boolean => v !== undefined && (typeof v !== "object" || v.kind === "model");
export const elementsOf = (v: Maybe): readonly Value[] => (isSet(v) ? v.elements : []);

/** Returns the elements of a sequence; null for any other value. */
export const itemsOf = (v: Maybe): readonly Value[] | null =>
  typeof v === "object" && v.kind === "tuple" ? v.elements : null;

/** Returns the field names of a record; null for any other value. */
export const fieldsOf = (v: Maybe): readonly string[] | null =>
  typeof v === "object" && v.kind === "record" ? v.fields : null;

export const lookUp = (f: Maybe, key: Maybe): Maybe =>
  typeof f === "object" && f.kind !== "set" && f.kind !== "model" && key !== undefined
    ? applyFunction(f, key)
    : undefined;

/** Whether `element` is defined, and in the set. */
export const isIn = (element: Maybe, set: Maybe): boolean =>
  element !== undefined && isSet(set) && isElement(element, set);

function compile(n: Node): Code {
  const { head } = n;
  if (head.op === "call") return codeOf(expanded(n));
  const parts = n.parts.map(codeOf);
  const [a, b, c] = parts;
  switch (head.op) {
    case "constant":
      return constantCode(head.value);
    case "named":
      return namedCode(head.expr);
    case "variable":
      return variableCode(head.variable);
    case "state":
      return stateCode(head.index);
    case "next":
      return (at) => at.next?.[head.index];
    case "and":
    case "or":
      return junction(parts, head.op === "or");
    case "all":
    case "some":
      return quantifier(head.variable, a, n.parts[1], head.op === "some");
    case "filter":
    case "map":
    case "function":
      return comprehension(head, a, b);
    case "if":
      return (at) => (a(at) === true ? b(at) : c(at));
    case "apply": {
      const key = n.parts[1].head;
      return key.op === "constant" && typeof key.value === "string"
        ? fieldCode(a, key.value)
        : (at) => lookUp(a(at), b(at));
    }
    case "length":
      return (at) => itemsOf(a(at))?.length;
    case "domain":
      return domainCode(a);
    case "offset":
      return (at) => {
        const value = a(at);
        return typeof value === "number" ? value + head.by : undefined;
      };
    case "record":
      return strict(parts, (values) => makeRecord(head.fields.map((name, i) => [name, values[i]])));
    case "opaque":
      return strict(parts.slice(0, -1), (values, at) => at.constants.opaque(head.opaque, values));
    default:
      return isAtomOp(head.op) ? atoms[head.op](a, b) : strict(parts, operations[head.op]);
  }
}

const constantCode =
  (value: Value): Code =>
  () =>
    value;
const variableCode =
  (variable: Variable): Code =>
  () =>
    variable.value;
const stateCode =
  (index: number): Code =>
  (at) =>
    at.values[index];

/** Records of one kind share their list of fields. */
function fieldCode(record: Code, name: string): Code {
  let [fields, index]: [readonly string[], number] = [[], -1];
  return (at) => {
    const value = record(at);
    if (typeof value !== "object" || value.kind !== "record") return lookUp(value, name);
    if (value.fields !== fields) {
      fields = value.fields;
      index = fields.indexOf(name);
    }
    return index < 0 ? undefined : value.values[index];
  };
}

function namedCode(expr: Expr): Code {
  let instance: Constants | undefined;
  let value: Maybe;
  return ({ constants }) => {
    if (constants !== instance) [instance, value] = [constants, constants.named(expr)];
    return value;
  };
}

function domainCode(f: Code): Code {
  const ofSequences: Value[] = [];
  return (at) => {
    const value = f(at);
    if (value === undefined || !isFunction(value)) return undefined;
    return value.kind === "tuple" ? (ofSequences[value.elements.length] ??= domainOf(value)) : domainOf(value);
  };
}

function junction(parts: readonly Code[], decisive: boolean): Code {
  return (at) => {
    for (let i = 0; i < parts.length; i++) if (parts[i](at) === decisive) return decisive;
    return !decisive;
  };
}

/** The parts of the body that are about the element alone, such as `m.type = "ack"`, are tested once for each set. An inner
 *  quantifier meets the same set again for each binding of the outer ones. */
function quantifier(variable: Variable, set: Code, formula: Node, decisive: boolean): Code {
  const parts = formula.op === (decisive ? "and" : "or") ? formula.parts : [formula];
  const isOwn = ({ free, reads, isPrimed }: Node): boolean =>
    reads === 0n && !isPrimed && free.every((x) => x === variable);
  const [own, body] = [parts.filter(isOwn), parts.filter((part) => !isOwn(part))].map((some) =>
    some.length === 1 ? codeOf(some[0]) : junction(some.map(codeOf), !decisive),
  );
  const hasOwn = parts.some(isOwn);
  let [known, candidates]: [SetValue | undefined, readonly Value[]] = [undefined, []];
  const candidatesIn = (domain: SetValue, at: Frame): readonly Value[] => {
    if (domain === known) return candidates;
    spend(domain.elements.length * ticks.lemmaBinding);
    const found: Value[] = [];
    for (const element of domain.elements) {
      variable.value = element;
      if (own(at) === decisive) found.push(element);
    }
    known = domain;
    return (candidates = found);
  };
  return (at) => {
    const domain = set(at);
    if (!isSet(domain)) return false;
    const outer = variable.value;
    const elements = hasOwn ? candidatesIn(domain, at) : domain.elements;
    let i = 0;
    for (; i < elements.length; i++) {
      variable.value = elements[i];
      if (body(at) === decisive) break;
    }
    variable.value = outer;
    spend((i + 1) * ticks.lemmaBinding);
    if (i === elements.length) return !decisive;
    variable.witness = elements[i];
    return decisive;
  };
}

function comprehension({ op, variable }: Extract<Head, { variable: Variable }>, set: Code, body: Code): Code {
  return (at) => {
    const domain = set(at);
    if (!isSet(domain)) return undefined;
    spend(domain.elements.length * ticks.explicitStep);
    const outer = variable.value;
    const results = domain.elements.map((element) => {
      variable.value = element;
      return body(at);
    });
    variable.value = outer;
    if (op === "filter") return makeSet(domain.elements.filter((_, i) => results[i] === true));
    if (!areDefined(results)) return undefined;
    return op === "map" ? makeSet(results) : makeFunction(domain.elements.map((key, i) => [key, results[i]]));
  };
}

const areDefined = (values: readonly Maybe[]): values is readonly Value[] => !values.includes(undefined);

const strict =
  (parts: readonly Code[], compute: (values: readonly Value[], at: Frame) => Maybe): Code =>
  (at) => {
    spend(ticks.explicitStep);
    const values = parts.map((part) => part(at));
    return areDefined(values) ? compute(values, at) : undefined;
  };

type AtomOp = "=" | "#" | "<=" | "<" | "in" | "notin" | "true" | "false";

const isAtomOp = (op: string): op is AtomOp => op in atoms;

const atoms: Readonly<Record<AtomOp, (a: Code, b: Code) => Code>> = {
  "=": (a, b) => (at) => areEqual(a(at), b(at)) === true,
  "#": (a, b) => (at) => areEqual(a(at), b(at)) === false,
  "<=": (a, b) => (at) => difference(a(at), b(at)) <= 0,
  "<": (a, b) => (at) => difference(a(at), b(at)) < 0,
  in: (a, b) => (at) => isIn(a(at), b(at)),
  notin: (a, b) => (at) => {
    const [element, set] = [a(at), b(at)];
    return element !== undefined && isSet(set) && !isElement(element, set);
  },
  true: (a) => (at) => a(at) === true,
  false: (a) => (at) => a(at) === false,
};

function areEqual(a: Maybe, b: Maybe): boolean | undefined {
  if (a === undefined || b === undefined) return undefined;
  return a === b || (typeof a === "object" && a.kind !== "model" && equalValues(a, b));
}

const difference = (a: Maybe, b: Maybe): number =>
  typeof a === "number" && typeof b === "number" ? a - b : Number.NaN;

/** Longer intervals are undefined here. */
const maxRange = 1000;

type Operation = (values: readonly Value[]) => Maybe;

const onSets =
  (compute: (a: SetValue, b: SetValue) => readonly Value[]): Operation =>
  ([a, b]) =>
    isSet(a) && isSet(b) ? makeSet(compute(a, b)) : undefined;

const onSequence =
  (compute: (items: readonly Value[], ...more: readonly Value[]) => Maybe): Operation =>
  ([sequence, ...more]) => {
    const items = itemsOf(sequence);
    return items === null ? undefined : compute(items, ...more);
  };

const entriesOf = (f: Value): readonly (readonly [Value, Value])[] | undefined =>
  isFunction(f) ? domainList(f).map((key, i) => [key, rangeList(f)[i]]) : undefined;

const operations: Readonly<
  Record<Exclude<PlainOp, AtomOp | "and" | "or" | "if" | "apply" | "length" | "domain">, Operation>
> = {
  set: (values) => makeSet(values),
  range: ([low, high]) =>
    typeof low === "number" && typeof high === "number" && high - low < maxRange
      ? makeSet(Array.from({ length: high - low + 1 }, (_, i) => low + i))
      : undefined,
  union: onSets((a, b) => [...a.elements, ...b.elements]),
  intersection: onSets((a, b) => a.elements.filter((element) => isElement(element, b))),
  difference: onSets((a, b) => a.elements.filter((element) => !isElement(element, b))),
  flatten: ([sets]) => (isSet(sets) ? makeSet(sets.elements.flatMap(elementsOf)) : undefined),
  size: ([set]) => (isSet(set) ? set.elements.length : undefined),
  except: ([f, key, value]) => {
    const entries = entriesOf(f);
    return entries && makeFunction(entries.map((entry) => (equalValues(entry[0], key) ? [key, value] : entry)));
  },
  pair: ([key, value]) => makeFunction([[key, value]]),
  merge: ([f, g]) => {
    const [first, second] = [entriesOf(f), entriesOf(g)];
    return first && second && makeFunction([...first, ...second.filter(([key]) => lookUp(f, key) === undefined)]);
  },
  tuple: (values) => makeTuple(values),
  append: onSequence((items, item) => makeTuple([...items, item])),
  tail: onSequence((items) => (items.length === 0 ? undefined : makeTuple(items.slice(1)))),
  slice: onSequence((items, first, last) => {
    if (typeof first !== "number" || typeof last !== "number") return undefined;
    if (last < first) return makeTuple([]);
    return first < 1 || last > items.length ? undefined : makeTuple(items.slice(first - 1, last));
  }),
};
