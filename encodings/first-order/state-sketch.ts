// Describes a symbolic state, so that a partial model can be shown as facts such as `log[Server#1][3] = 2`.
// It only serves messages: no proof depends on it.
//
// The description is a formula with a marker for each kind of fact. For a set `net` of records it is
//   (exists ((x1 set_0) (x2 Int)) (and (f1 x1 x2) (shown0 x1 x2)))
// and the solver returns the arguments of each marker whose guards its model makes true.
import { printValue, type Value } from "../../src/core/value/index.ts";
import type { FreeSet } from "./free-sets.ts";
import { any, call, type Formula, no } from "./formula.ts";
import { ground, type Lifted, type LiftedFunction, NotLifted, test } from "./lifted.ts";
import type { Vocabulary } from "./sorts.ts";

/** Text with holes, each of which is a term of a sort. `print` gets their values, with NaN for an unknown one. */
interface Pattern {
  readonly holes: readonly (readonly [term: Formula, sort: string])[];
  print(values: readonly number[]): string;
}

const unknown = "?";

/** The items that are shown of a sequence inside an element. */
const maxItems = 4;

const text = (fixed: string): Pattern => ({ holes: [], print: () => fixed });

const hole = (term: Formula, sort: string, print: (value: number) => string): Pattern => ({
  holes: [[term, sort]],
  print: ([value]) => (Number.isNaN(value) ? unknown : print(value)),
});

/** Joins patterns. `print` gets a function that prints the part with an index. */
function combined(parts: readonly Pattern[], print: (part: (index: number) => string) => string): Pattern {
  const startOf = (index: number): number => parts.slice(0, index).reduce((sum, { holes }) => sum + holes.length, 0);
  return {
    holes: parts.flatMap(({ holes }) => holes),
    print: (values) => print((index) => parts[index].print(values.slice(startOf(index)))),
  };
}

const truthOf = (holds: Formula): Pattern => hole(holds, "Bool", (value) => (value === 1 ? "TRUE" : "FALSE"));

/** The description of one state in one query. */
export class StateSketch {
  /** The lines that define the formula `shown`, after the declarations of the query. */
  readonly lines: readonly string[];
  readonly #facts: Pattern[] = [];
  /** For the sort of each parameter set: its name, and the elements in the order in which they were printed. */
  readonly #sets: ReadonlyMap<string, { readonly name: string; readonly elements: number[] }>;

  constructor(vocabulary: Vocabulary, sets: readonly FreeSet[], state: ReadonlyMap<string, Lifted>) {
    this.#sets = new Map(sets.map((set) => [vocabulary.open.parameterSet(set).sort, { name: set.name, elements: [] }]));
    const shown = any([...state].map(([name, value]) => unlessNotLifted(() => this.#factsAbout(text(name), value))));
    const markers = this.#facts.map(
      ({ holes }, i) => `(declare-fun shown${i} (${holes.map(([, s]) => s).join(" ")}) Bool)`,
    );
    this.lines = [...markers, `(define-fun shown () Bool ${shown})`];
  }

  /** Returns the facts for the markers that hold, without those that say nothing. */
  print(marked: readonly { readonly marker: string; readonly values: readonly number[] }[]): readonly string[] {
    const indexed = marked.map(({ marker, values }) => ({ index: Number(marker.slice("shown".length)), values }));
    const lines = indexed
      .toSorted((a, b) => a.index - b.index)
      .map(({ index, values }) => this.#facts[index].print(values));
    return [...new Set(lines)].filter((line) => !line.endsWith(`= ${unknown}`));
  }

  #factsAbout(path: Pattern, whole: Lifted): Formula {
    const equation = (): Formula =>
      this.#mark(combined([path, this.#inline(whole)], (part) => `${part(0)} = ${part(1)}`));
    if (!hasCollection(whole)) return equation();
    return test(whole, (value) => {
      if (value.kind === "set")
        return value.some((x) => this.#mark(combined([this.#inline(x), path], (part) => `${part(0)} \\in ${part(1)}`)));
      if (value.kind !== "function" || !hasCollection(value)) return equation();
      const { length } = value.domain;
      const ofLength = (term: Formula): Formula =>
        this.#mark(combined([path, hole(term, "Int", String)], (part) => `Len(${part(0)}) = ${part(1)}`));
      const ofEntry = (key: Lifted): Formula => {
        const entry = combined([path, this.#inline(key)], (part) => `${part(0)}[${part(1)}]`);
        return this.#factsAbout(entry, value.at(key));
      };
      return any([length === undefined ? no : ofLength(length), value.domain.some(ofEntry)]);
    });
  }

  #mark(fact: Pattern): Formula {
    const terms = fact.holes.map(([term]) => term);
    return call(`shown${this.#facts.push(fact) - 1}`, terms);
  }

  /** A set, or a function other than a sequence, is left out inside an element. */
  #inline(value: Lifted): Pattern {
    switch (value.kind) {
      case "ground":
        return text(printValue(value.value));
      case "truth":
        return truthOf(value.holds);
      case "integer":
        return hole(value.term, "Int", String);
      case "element":
        return hole(value.term, value.sort, (element) => this.#nameOf(value.sort, element));
      case "cases": {
        const parts = value.branches.flatMap((branch) => [truthOf(branch.when), this.#inline(branch.value)]);
        return combined(parts, (part) => {
          const taken = value.branches.findIndex((_, i) => part(2 * i) === "TRUE");
          return taken < 0 ? unknown : part(2 * taken + 1);
        });
      }
      case "set":
        return text("{...}");
      default:
        return value.keys === null ? this.#sequence(value) : this.#record(value, value.keys);
    }
  }

  #record(record: LiftedFunction, keys: readonly Value[]): Pattern {
    const isTuple = keys.every((key, i) => key === i + 1);
    const fields = keys.map((key) => this.#inline(record.at(ground(key))));
    return combined(fields, (part) => {
      if (isTuple) return `<<${keys.map((_, i) => part(i)).join(", ")}>>`;
      return `[${keys.map((key, i) => `${typeof key === "string" ? key : printValue(key)} |-> ${part(i)}`).join(", ")}]`;
    });
  }

  #sequence({ domain: { length }, at }: LiftedFunction): Pattern {
    if (length === undefined) return text("[...]");
    const items = Array.from({ length: maxItems }, (_, i) => this.#inline(at(ground(i + 1))));
    return combined([hole(length, "Int", String), ...items], (part) => {
      const count = Number(part(0));
      if (Number.isNaN(count)) return unknown;
      const first = Array.from({ length: Math.min(count, maxItems) }, (_, i) => part(i + 1));
      return `<<${[...first, ...(count > maxItems ? [`${count - maxItems} more`] : [])].join(", ")}>>`;
    });
  }

  #nameOf(sort: string, element: number): string {
    const set = this.#sets.get(sort);
    if (set === undefined) return "{...}"; // a quorum
    if (!set.elements.includes(element)) set.elements.push(element);
    return `${set.name}#${set.elements.indexOf(element) + 1}`;
  }
}

/** Whether the value has a part that takes several facts: a set, or a function other than a record or a tuple. */
function hasCollection(value: Lifted): boolean {
  if (value.kind === "cases") return value.branches.some((branch) => hasCollection(branch.value));
  if (value.kind !== "function") return value.kind === "set";
  return value.keys?.some((key) => hasCollection(value.at(ground(key)))) ?? true;
}

function unlessNotLifted(describe: () => Formula): Formula {
  try {
    return describe();
  } catch (error) {
    if (error instanceof NotLifted) return no;
    throw error;
  }
}
