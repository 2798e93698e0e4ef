/** A type of Apalache's annotations (ADR-002), with aliases expanded. It only selects the form of a value in ITF. */
export type Type =
  /** Int, Bool, Str, an uninterpreted type, or a type variable. */
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "Set" | "Seq"; readonly element: Type }
  | { readonly kind: "tuple"; readonly elements: readonly Type[] }
  | { readonly kind: "function"; readonly key: Type; readonly value: Type }
  | { readonly kind: "record" | "variant"; readonly fields: ReadonlyMap<string, Type> };

/** Types by the name of a variable or constant. */
export type Types = ReadonlyMap<string, Type>;

/** Returns the type as Apalache prints it in `#meta.varTypes`. */
export function printType(type: Type): string {
  switch (type.kind) {
    case "name":
      return type.name;
    case "Set":
    case "Seq":
      return `${type.kind}(${printType(type.element)})`;
    case "tuple":
      return `<<${type.elements.map(printType).join(", ")}>>`;
    case "function":
      return `(${printType(type.key)} -> ${printType(type.value)})`;
    case "record":
    case "variant": {
      const fields = [...type.fields].sort(([a], [b]) => (a < b ? -1 : 1));
      return type.kind === "record"
        ? `{ ${fields.map(([name, field]) => `${name}: ${printType(field)}`).join(", ")} }`
        : fields.map(([name, field]) => `${name}(${printType(field)})`).join(" | ");
    }
  }
}

/**
 * Returns the type, or a phrase that says why the text is not one. `aliases` maps each name, without `$`, to its text.
 */
export function parseType(text: string, aliases: ReadonlyMap<string, string> = new Map()): Type | string {
  try {
    return new TypeParser(text, aliases, []).whole();
  } catch (error) {
    if (error instanceof SyntaxError) return error.message;
    throw error;
  }
}

/**
 * A recursive-descent parser that throws a `SyntaxError` at the first mistake.
 *
 *     type    ::= operand [ "->" type ]
 *     operand ::= "(" type ")" | "<<" types ">>" | "{" fields "}" | "[" fields "]" | "$" alias | name
 *               | ("Set" | "Seq") "(" type ")" | tag "(" type ")" { "|" tag "(" type ")" }
 */
class TypeParser {
  /** The remaining tokens. */
  readonly #tokens: string[];
  readonly #aliases: ReadonlyMap<string, string>;
  /** The aliases whose text is being parsed, to detect a recursive one. */
  readonly #expanding: readonly string[];

  constructor(text: string, aliases: ReadonlyMap<string, string>, expanding: readonly string[]) {
    this.#tokens = text.match(/->|<<|>>|\w+|\S/g) ?? [];
    this.#aliases = aliases;
    this.#expanding = expanding;
  }

  whole(): Type {
    const type = this.#type();
    return this.#tokens.length === 0 ? type : this.#fail("the end");
  }

  #type(): Type {
    const key = this.#operand();
    return this.#accept("->") ? { kind: "function", key, value: this.#type() } : key;
  }

  #operand(): Type {
    if (this.#tokens[0] === "(") return this.#parenthesized();
    if (this.#accept("<<")) return { kind: "tuple", elements: this.#list(">>", () => this.#type()) };
    if (this.#accept("{")) return this.#record("}");
    if (this.#accept("[")) return this.#record("]");
    if (this.#accept("$")) return this.#alias(this.#name());
    const name = this.#name();
    if (name === "Set" || name === "Seq") return { kind: name, element: this.#parenthesized() };
    if (this.#tokens[0] === "(") return this.#variant(name);
    // an upper-case name is an alias in the old syntax, or else an uninterpreted type
    if (/^[A-Z_][A-Z0-9_]*$/.test(name)) return this.#aliases.has(name) ? this.#alias(name) : { kind: "name", name };
    if (!/^(Int|Bool|Str|Real|[a-z]\d*)$/.test(name)) throw new SyntaxError(`unknown type '${name}'`);
    return { kind: "name", name };
  }

  /** Parses the fields of a record. A name without a type is a row variable, and is dropped, as in a variant. */
  #record(end: string): Type {
    const fields = new Map<string, Type>();
    this.#list(end, () => {
      const name = this.#name();
      if (this.#accept(":")) fields.set(name, this.#type());
    });
    return { kind: "record", fields };
  }

  #variant(first: string): Type {
    const fields = new Map([[first, this.#parenthesized()]]);
    while (this.#accept("|")) {
      const tag = this.#name();
      if (this.#tokens[0] === "(") fields.set(tag, this.#parenthesized());
    }
    return { kind: "variant", fields };
  }

  #alias(name: string): Type {
    const text = this.#aliases.get(name);
    if (text === undefined) throw new SyntaxError(`unknown alias '${name}'`);
    if (this.#expanding.includes(name)) throw new SyntaxError(`the alias '${name}' is recursive`);
    return new TypeParser(text, this.#aliases, [...this.#expanding, name]).whole();
  }

  #parenthesized(): Type {
    if (!this.#accept("(")) this.#fail("'('");
    const type = this.#type();
    return this.#accept(")") ? type : this.#fail("')'");
  }

  #list<T>(end: string, item: () => T): readonly T[] {
    const items = this.#tokens[0] === end ? [] : [item()];
    while (this.#accept(",")) items.push(item());
    return this.#accept(end) ? items : this.#fail(`'${end}'`);
  }

  #name(): string {
    const [token = ""] = this.#tokens;
    return /^\w/.test(token) && this.#accept(token) ? token : this.#fail("a name");
  }

  #accept(token: string): boolean {
    return this.#tokens[0] === token && this.#tokens.shift() !== undefined;
  }

  #fail(expected: string): never {
    const [found] = this.#tokens;
    throw new SyntaxError(`expected ${expected}, found ${found === undefined ? "the end" : `'${found}'`}`);
  }
}
