import { noSpan as span } from "../../base/span.ts";
import { bind, call, literal, local } from "../../core/ir/build.ts";
import type { Expr, LocalId, Program, Variable } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import type { Type, Types } from "../../core/trace/type.ts";
import {
  applyFunction,
  atomsIn,
  domainList,
  equalValues,
  isFunction,
  makeSet,
  makeTuple,
  modelValue,
  rangeList,
  type Value,
} from "../../core/value/index.ts";

/** A set that a declared type leaves open, and that Talus has chosen. */
export interface Narrowing {
  /** "strings": the values of a string type. "keys": those of some maps. "some keys": a superset of them. */
  readonly kind: "strings" | "keys" | "some keys";
  /** The maps or strings, such as `votes` or `nodes[_].log`; empty for all strings that have no narrowing of their own. */
  readonly subject: string;
  readonly set: Value;
}

/** A part of a variable's value, with its values in the sampled states. */
interface Part {
  readonly text: string;
  readonly values: () => readonly Value[];
}

/** Turns declared types into sets of values. A set may lack values of its type, so its conjunct has to be proved. */
export class TypeSets {
  readonly narrowings: Narrowing[] = [];
  readonly #program: Program;
  readonly #fieldNames: ReadonlySet<Value>;
  readonly #sample: (() => readonly (readonly Value[])[]) | undefined;

  /** With a `sample` of reachable states, the types are Quint's. Its maps then get their keys from the sample. */
  constructor(program: Program, declared: Types, sample?: () => readonly (readonly Value[])[]) {
    this.#program = program;
    this.#sample = sample;
    this.#fieldNames = new Set([...declared.values()].flatMap(fieldNamesIn));
  }

  /** Returns the values of a variable's type. Without a sample, it is null for a variant, and for a function without a
   *  known `domain`. */
  of({ id, name }: Variable, type: Type, domain: Expr | null): Expr | null {
    return this.#setOf(type, { text: name, values: () => this.#sample?.().map((state) => state[id]) ?? [] }, domain);
  }

  #setOf(type: Type, part: Part, domain: Expr | null = null): Expr | null {
    const inner = (suffix: string, select: (value: Value) => readonly Value[]): Part => ({
      text: part.text + suffix,
      values: () => [...new Set(part.values().flatMap(select))],
    });
    const at = (suffix: string, key: Value): Part =>
      inner(suffix, (value) => (isFunction(value) ? [applyFunction(value, key) ?? []].flat() : []));
    switch (type.kind) {
      case "name":
        if (type.name === "Int") return call("Int");
        return literal(type.name === "Bool" ? makeSet([false, true]) : this.#atoms(type.name, part));
      case "Set":
      case "Seq": {
        const element = this.#setOf(type.element, inner("[_]", membersOf));
        return element && call(type.kind === "Set" ? "SUBSET" : "Seq", element);
      }
      case "tuple": {
        if (type.elements.length === 0) return literal(makeSet([makeTuple([])]));
        const factors = type.elements.flatMap((one, i) => this.#setOf(one, at(`._${i + 1}`, i + 1)) ?? []);
        return factors.length === type.elements.length ? { kind: "product", factors, span } : null;
      }
      case "record":
      case "variant": {
        const fields = [...type.fields].flatMap(([name, one]) =>
          [this.#setOf(one, at(`.${name}`, name)) ?? []].flat().map((value) => ({ name, value })),
        );
        if (fields.length < type.fields.size) return null;
        if (type.kind === "record") return { kind: "record-set", fields, span };
        // Quint's variant is translated to a record whose only field is its tag
        const cases = fields.map((field): Expr => ({ kind: "record-set", fields: [field], span }));
        return this.#sample === undefined ? null : cases.reduce((all, one) => call("\\union", all, one));
      }
      case "function": {
        const range = this.#setOf(type.value, inner("[_]", membersOf));
        return range && (domain === null ? this.#maps(part, range) : call("->", domain, range));
      }
    }
  }

  /** Returns the maps with the keys that all sampled ones have, or else with some of the keys that any has. */
  #maps({ text, values }: Part, range: Expr): Expr | null {
    const domains = values().map((map) => makeSet(isFunction(map) ? domainList(map) : []));
    if (domains.length === 0) return null;
    const keys = makeSet(domains.flatMap(membersOf));
    const isFixed = domains.every((domain) => equalValues(domain, keys));
    this.narrowings.push({ kind: isFixed ? "keys" : "some keys", subject: text, set: keys });
    if (isFixed) return call("->", literal(keys), range);
    const variable = { id: localLimit(this.#program, [range]) as LocalId, name: "d", tuple: null }; // an unused id
    const sets = bind("map", [{ variable, set: call("SUBSET", literal(keys)) }], call("->", local(variable), range));
    return { kind: "builtin", operator: "UNION", arguments: [sets], isLazy: true, span };
  }

  /** The values of Str or of an uninterpreted type: the model values, and the spec's strings of that type. In Quint, any
   *  string is a `str`, and an uninterpreted type also has the sampled values, since constants may give it any. */
  #atoms(type: string, part: Part): Value {
    const program = this.#program;
    const isQuint = this.#sample !== undefined;
    const hasType = (text: string): boolean => (isQuint && type === "Str") || typeOfString(text) === type;
    const strings = program.definitions
      .filter(({ span }) => !span.file.startsWith("<"))
      .flatMap(({ body }) => [...reachable(body)])
      .flatMap((e) => (e.kind === "literal" ? atomsIn(e.value) : []))
      .filter((text) => typeof text === "string" && hasType(text))
      // the translation of Quint spells fields and tags as strings
      .filter((text) => !isQuint || !this.#fieldNames.has(text) || part.values().includes(text));
    const listed = makeSet([...strings, ...program.modelValues.map((name) => modelValue(name))]);
    const set = isQuint && type !== "Str" ? makeSet([...listed.elements, ...part.values()]) : listed;
    const isOwn = set.elements.length > listed.elements.length || strings.some((text) => this.#fieldNames.has(text));
    const subject = isOwn ? part.text : "";
    const isKnown = (known: Narrowing): boolean =>
      known.kind === "strings" && known.subject === subject && equalValues(known.set, set);
    if (isQuint && !this.narrowings.some(isKnown)) this.narrowings.push({ kind: "strings", subject, set });
    return set;
  }
}

function fieldNamesIn(type: Type): readonly string[] {
  if (type.kind === "name") return [];
  if (type.kind === "function") return [type.key, type.value].flatMap(fieldNamesIn);
  if ("fields" in type) return [...type.fields].flatMap(([name, field]) => [name, ...fieldNamesIn(field)]);
  return ("elements" in type ? type.elements : [type.element]).flatMap(fieldNamesIn);
}

/** Returns the elements of a set, or the values of a function. */
function membersOf(value: Value): readonly Value[] {
  if (isFunction(value)) return rangeList(value);
  return typeof value === "object" && value.kind === "set" ? value.elements : [];
}

/** Returns the type of a string. In Apalache, "a_OF_NODE" has the uninterpreted type NODE. */
export const typeOfString = (text: string): string => /_OF_([A-Z_][A-Z0-9_]*)$/.exec(text)?.[1] ?? "Str";
