import { FormulaTable, type FunctionSymbol, type Node, OutsideFragment } from "./formula-table.ts";

/** The assertions of a script, as one ground formula. */
export interface Query {
  readonly table: FormulaTable;
  readonly formula: Node;
  /** The constants of each enumeration sort. */
  readonly enumerations: ReadonlyMap<string, readonly FunctionSymbol[]>;
  /** The Boolean constants that are assumed to be true, by their names. */
  readonly assumptions: ReadonlyMap<string, Node>;
  /** The formula `shown`, if the script defines one. It is not asserted. */
  readonly shown: Node | null;
}

type Expression = string | readonly Expression[];

/** The local names, and a bound on the indices of their variables. */
interface Scope {
  readonly names: ReadonlyMap<string, Node>;
  readonly depth: number;
}

interface Definition {
  readonly domain: readonly string[];
  apply(operands: readonly Node[]): Node;
}

const outermost: Scope = { names: new Map(), depth: 0 };

/** Reads SMT-LIB with uninterpreted sorts and functions, enumerations, integers and quantifiers. Throws
 *  `OutsideFragment` for anything else, and for a script that is not well sorted. */
export function readQuery(text: string, assumed: readonly string[]): Query {
  const reader = new Reader();
  const formula = reader.table.and(parse(text).flatMap((command) => reader.command(listOf(command)) ?? []));
  const assumptions = new Map(assumed.map((name) => [name, reader.formula(name, outermost)]));
  const shown = reader.defines("shown") ? reader.formula("shown", outermost) : null;
  return { table: reader.table, formula, enumerations: reader.enumerations, assumptions, shown };
}

class Reader {
  readonly table = new FormulaTable();
  readonly enumerations = new Map<string, readonly FunctionSymbol[]>();
  readonly #sorts = new Set(["Bool", "Int"]);
  readonly #definitions = new Map<string, Definition>();

  /** Returns the formula of an assertion, and null for a declaration. */
  command([head, first, ...rest]: readonly Expression[]): Node | null {
    if (head === "assert" && rest.length === 0) return this.formula(first, outermost);
    const name = wordOf(first);
    if (head === "declare-const") this.#declare(name, [], this.#sort(rest[0]));
    else if (head === "declare-fun") {
      const domain = listOf(rest[0]).map((sort) => this.#sort(sort));
      this.#declare(name, domain, this.#sort(rest[1]));
    } else if (head === "define-fun") {
      const { scope, variables } = this.#bind(rest[0], outermost);
      const body = this.#term(rest[2], scope);
      ensure(body.sort === this.#sort(rest[1]), name);
      const domain = variables.map(({ sort }) => sort);
      this.#define(name, { domain, apply: (operands) => this.table.substitute(body, operands) });
    } else if (head === "declare-sort" || head === "declare-datatype") {
      ensure(!this.#sorts.has(name), name);
      this.#sorts.add(name);
      if (head === "declare-datatype") this.#enumerate(name, listOf(rest[0]).map(listOf));
    } else ensure(head === "set-option", String(head));
    return null;
  }

  defines(name: string): boolean {
    return this.#definitions.has(name);
  }

  formula(e: Expression, scope: Scope): Node {
    const node = this.#term(e, scope);
    ensure(node.sort === "Bool", "a formula");
    return node;
  }

  #term(e: Expression, scope: Scope): Node {
    const { table } = this;
    if (typeof e === "string") return scope.names.get(e) ?? (/^\d+$/.test(e) ? table.sum(+e) : this.#call(e, []));
    const [head, ...rest] = listOf(e);
    if (head === "let") {
      const names = new Map(scope.names);
      for (const [name, value] of listOf(rest[0]).map(listOf)) names.set(wordOf(name), this.#term(value, scope));
      return this.#term(rest[1], { ...scope, names });
    }
    if (head === "forall" || head === "exists") {
      const { scope: inner, variables } = this.#bind(rest[0], scope);
      const dual = (node: Node): Node => (head === "exists" ? table.not(node) : node);
      const body = dual(this.formula(rest[1], inner));
      return dual(variables.reduceRight((formula, variable) => table.forall(variable, formula), body));
    }
    const operands = rest.map((operand) => this.#term(operand, scope));
    return this.#call(wordOf(head), operands);
  }

  #call(name: string, operands: readonly Node[]): Node {
    const defined = this.#definitions.get(name);
    if (defined === undefined) return builtin(this.table, name, operands);
    ensure(defined.domain.join() === operands.map(({ sort }) => sort).join(), name);
    return defined.apply(operands);
  }

  /** The new variables differ from all that the enclosing names mention. */
  #bind(declarations: Expression, outer: Scope): { readonly scope: Scope; readonly variables: readonly Node[] } {
    const names = new Map(outer.names);
    const variables = listOf(declarations).map((declaration, i) => {
      const [name, sort] = listOf(declaration);
      const variable = this.table.variable(outer.depth + i, this.#sort(sort));
      names.set(wordOf(name), variable);
      return variable;
    });
    return { scope: { names, depth: outer.depth + variables.length }, variables };
  }

  #enumerate(sort: string, constructors: readonly (readonly Expression[])[]): void {
    ensure(constructors.length > 0 && constructors.every(({ length }) => length === 1), sort);
    const constants = constructors.map(([name]) => this.#declare(wordOf(name), [], sort));
    this.enumerations.set(sort, constants);
  }

  #declare(name: string, domain: readonly string[], range: string): FunctionSymbol {
    const symbol = this.table.declare("declared", domain, range, name);
    this.#define(name, { domain, apply: (operands) => this.table.apply(symbol, operands) });
    return symbol;
  }

  #define(name: string, definition: Definition): void {
    ensure(!this.#definitions.has(name), name);
    this.#definitions.set(name, definition);
  }

  #sort(e: Expression): string {
    const name = wordOf(e);
    ensure(this.#sorts.has(name), name);
    return name;
  }
}

/** Applies an operator of the theories Core and Ints. */
function builtin(table: FormulaTable, name: string, operands: readonly Node[]): Node {
  const [a, b, c] = operands;
  const { length } = operands;
  const are = (sort: string): boolean => operands.every((operand) => operand.sort === sort);
  const chain = (relate: (x: Node, y: Node) => Node): Node =>
    table.and(operands.slice(1).map((y, i) => relate(operands[i], y)));
  if (name === "ite" && length === 3 && a.sort === "Bool" && b.sort === c.sort) return table.ite(a, b, c);
  if (are("Bool")) {
    if ((name === "true" || name === "false") && length === 0) return table[name];
    if (name === "and" || name === "or") return table[name](operands);
    if (name === "not" && length === 1) return table.not(a);
    if (name === "=>" && length > 1) return table.or(operands.map((x, i) => (i + 1 < length ? table.not(x) : x)));
  }
  if (length > 1 && are(a.sort)) {
    if (name === "=") return chain((x, y) => table.equal(x, y));
    if (name === "distinct")
      return table.and(operands.flatMap((x, i) => operands.slice(i + 1).map((y) => table.not(table.equal(x, y)))));
  }
  ensure(length > 0 && are("Int"), name);
  if (name === "+" || name === "-") {
    const signs = operands.map((_, i) => (name === "-" && (i > 0 || length === 1) ? -1 : 1));
    return table.sum(0, operands, signs);
  }
  if (name === "abs" && length === 1) return table.arithmetic(name, operands);
  ensure(length > 1, name);
  if (name === "<=") return chain((x, y) => table.atMost(x, y));
  if (name === ">=") return chain((x, y) => table.atMost(y, x));
  if (name === "<") return chain((x, y) => table.not(table.atMost(y, x)));
  if (name === ">") return chain((x, y) => table.not(table.atMost(x, y)));
  ensure(name === "*" || name === "div" || name === "mod", name);
  return operands.reduce((x, y) => table.arithmetic(name, [x, y]));
}

function parse(text: string): readonly Expression[] {
  const enclosing: Expression[][] = [];
  let items: Expression[] = [];
  for (const [token] of text.matchAll(/;.*|[()]|[^\s();]+/g)) {
    ensure(!/^[^;]*["|]/.test(token), "quoted text");
    if (token === "(") {
      enclosing.push(items);
      items = [];
    } else if (token === ")") {
      const outer = enclosing.pop();
      ensure(outer !== undefined, token);
      outer.push(items);
      items = outer;
    } else if (!token.startsWith(";")) items.push(token);
  }
  ensure(enclosing.length === 0, "(");
  return items;
}

function wordOf(e: Expression | undefined): string {
  ensure(typeof e === "string", "a name");
  return e;
}

function listOf(e: Expression | undefined): readonly Expression[] {
  ensure(typeof e === "object", "a list");
  return e;
}

function ensure(isUnderstood: boolean, subject: string): asserts isUnderstood {
  if (!isUnderstood) throw new OutsideFragment(`cannot read ${subject}`);
}
