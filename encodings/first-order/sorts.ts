// The vocabulary of one first-order query: its sorts, functions and axioms, as SMT-LIB. The encoder declares symbols
// here as it meets them, and the query is `lines`, then `open.axioms`, then the encoded formula.
//
// Symbols are numbered: `set_0` is a parameter set, `c0` an open integer, `Q0` a sort of quorums, `E0` an enumeration,
// `f1` an uninterpreted function, `d0` a named term, and `x1` the outermost bound variable.
import { Auxiliaries, type Template } from "./auxiliaries.ts";
import { commonOffset, freeVariables } from "./bound-variables.ts";
import { call, type Formula, no, yes } from "./formula.ts";
import type { Declare } from "./lifted.ts";
import { OpenSets } from "./open-sets.ts";

/** `shared` names the terms that have more characters than this. */
const maxUnnamed = 200;

/** Z3's options for a query. Each line sets both, since they outlast the query. The fields of a record are bound one by one,
 *  and only all of them together have a trigger, so nested quantifiers are joined. The default tactic decides pure
 *  arithmetic, but may spend the budget of other queries on contextual simplification. */
const z3Settings = {
  functions: "(set-option :smt.pull_nested_quantifiers true) (set-option :combined_solver.ignore_solver1 true)",
  arithmetic: "(set-option :smt.pull_nested_quantifiers false) (set-option :combined_solver.ignore_solver1 false)",
} as const;

/** Declares the sorts and functions of one query as the encoding needs them. */
export class Vocabulary {
  readonly #lines: string[] = [];
  readonly #enumerations = new Map<string, string>();
  #functionCount = 0;
  /** The enclosing bound variables x1, x2, ... */
  readonly #bound: { readonly sort: string }[] = [];
  /** Counts the calls of `enclosing`, whose results mention all bound variables. */
  #enclosingCalls = 0;
  readonly #definitions = new Map<string, string>();
  readonly auxiliaries = new Auxiliaries(this, (axiom) => {
    const line = `(assert ${axiom})`;
    if (!this.#lines.includes(line)) this.#lines.push(line);
  });
  /** Whether the subsets that are being chosen may be assumed finite. `take` sets this while it assigns a variable. */
  choosesFiniteSets = false;
  readonly open = new OpenSets(this, (line) => this.#lines.push(line));

  /** Returns an enumeration sort with `size` constants, the same for the same key. */
  enumeration(key: string, size: number): { readonly sort: string; readonly constants: readonly Formula[] } {
    const sort = this.#enumerations.get(key) ?? `E${this.#enumerations.size}`;
    const constants = Array.from({ length: size }, (_, i) => `${sort}_${i}`);
    if (!this.#enumerations.has(key))
      this.#lines.push(`(declare-datatype ${sort} (${constants.map((c) => `(${c})`).join(" ")}))`);
    this.#enumerations.set(key, sort);
    return { sort, constants };
  }

  /** Returns the formula that some value of the sort satisfies `holds`. */
  exists(sort: string, holds: (term: Formula) => Formula): Formula {
    // named by its depth, so that a formula that a step leaves unchanged has the same text after it
    const name = `x${this.#bound.push({ sort })}`;
    try {
      const body = holds(name);
      if (body === yes || body === no) return body;
      const offset = sort === "Int" ? commonOffset(body, name) : null;
      const shifted = offset === null ? body : `(let ((${name} (- ${name} ${offset}))) ${body})`;
      return `(exists ((${name} ${sort})) ${shifted})`;
    } finally {
      this.#bound.pop();
    }
  }

  /** Encodes a formula or term once, for a variable of the sort. The result instantiates that text by a `let`, so its
   *  instances for equal terms are equal. It is valid until the innermost quantifier ends. */
  template(sort: string, encode: Template): Template {
    const name = `x${this.#bound.push({ sort })}`;
    try {
      const body = encode(name);
      return (term) => (body === yes || body === no || term === name ? body : `(let ((${name} ${term})) ${body})`);
    } finally {
      this.#bound.pop();
    }
  }

  /** Returns an uninterpreted sort without other uses. */
  indexSort(): string {
    const line = "(declare-sort Index 0)";
    if (!this.#lines.includes(line)) this.#lines.push(line);
    return "Index";
  }

  /** Returns the enclosing bound variables that the formula depends on, and their sorts. */
  parametersOf(formula: Formula): { readonly args: readonly Formula[]; readonly sorts: readonly string[] } {
    const args = freeVariables(formula);
    return { args, sorts: args.map((name) => this.#bound[Number(name.slice(1)) - 1].sort) };
  }

  /** The number of enclosing bound variables. */
  get depth(): number {
    return this.#bound.length;
  }

  /** Returns all enclosing bound variables, and their sorts. */
  enclosing(): { readonly args: readonly Formula[]; readonly sorts: readonly string[] } {
    this.#enclosingCalls++;
    return { args: this.#bound.map((_, i) => `x${i + 1}`), sorts: this.#bound.map(({ sort }) => sort) };
  }

  /** Returns the result of `make`, and a function that recalls it. A result that uses `enclosing` is forgotten when the
   *  innermost quantifier ends, because it mentions variables that its expression does not. */
  cached<T>(make: () => T): { readonly value: T; recall(): T | undefined } {
    const before = this.#enclosingCalls;
    const value = make();
    const binder = before === this.#enclosingCalls ? undefined : this.#bound.at(-1);
    const recall = (): T | undefined => {
      if (binder === undefined) return value;
      if (!this.#bound.includes(binder)) return undefined;
      this.#enclosingCalls++;
      return value;
    };
    return { value, recall };
  }

  /** Returns the term, or a name for it if it is long. Z3 shares the uses of a name. */
  shared(term: Formula, sort: string): Formula {
    if (term.length <= maxUnnamed) return term;
    const { args, sorts } = this.parametersOf(term);
    const definition = `(${args.map((name, i) => `(${name} ${sorts[i]})`).join(" ")}) ${sort} ${term}`;
    const name = this.#definitions.get(definition) ?? `d${this.#definitions.size}`;
    if (!this.#definitions.has(definition)) this.#lines.push(`(define-fun ${name} ${definition})`);
    this.#definitions.set(definition, name);
    return call(name, args);
  }

  /** The options for Z3, followed by the declarations. */
  get lines(): readonly string[] {
    const hasFunctions = this.#lines.some((line) => /^\(declare-fun \w+ \(\w/.test(line));
    return [z3Settings[hasFunctions ? "functions" : "arithmetic"], ...this.#lines];
  }

  readonly declare: Declare = (parameters, result) => {
    const name = `f${++this.#functionCount}`;
    this.#lines.push(`(declare-fun ${name} (${parameters.join(" ")}) ${result})`);
    return (args) => call(name, args);
  };
}
