// First-order formulas without binders. A quantified formula is an atom: a predicate that stands for it, applied to the
// terms that it mentions. So substitution cannot capture a variable.

/** An uninterpreted function or constant, or a constant of an enumeration. */
export interface FunctionSymbol {
  readonly id: number;
  /** Empty unless the query declares it. */
  readonly name: string;
  readonly role: "declared" | "quantifier" | "witness" | "arbitrary";
  readonly domain: readonly string[];
  readonly range: string;
  readonly quantifier: Quantifier | null;
}

/** The meaning of a predicate of n arguments: `body`, with them as its variables 0 to n - 1, holds for every value of
 *  variable n. */
export interface Quantifier {
  readonly sort: string;
  readonly body: Node;
  /** The Skolem function, of the same n arguments. No other predicate has it. */
  readonly witness: FunctionSymbol;
}

type Operator = "variable" | "apply" | "not" | "and" | "ite" | "=" | "<=" | "sum" | "abs" | "*" | "div" | "mod";

/** A formula or a term. All nodes have one shape, since the search evaluates millions of them. */
export interface Node {
  readonly id: number;
  /** TRUE is an "and" without operands, and a numeral is a "sum" without operands. */
  readonly operator: Operator;
  readonly sort: string;
  readonly operands: readonly Node[];
  /** The index of a variable, or the constant of a sum. */
  readonly number: number;
  /** Of a sum: one for each operand. */
  readonly coefficients: readonly number[];
  readonly symbol: FunctionSymbol | null;
  readonly variables: ReadonlySet<number>;
}

/** The query is outside the language of this prover, or an integer in it is too large. It is then not refuted. */
export class OutsideFragment extends Error {}

export const isNumeral = (node: Node): boolean => node.operator === "sum" && node.operands.length === 0;

export const isGround = (node: Node): boolean => node.variables.size === 0;

const noVariables: ReadonlySet<number> = new Set();

/** Hash-conses the nodes of one query. Each constructor returns a node that is equivalent to what it was asked for.
 *  Precondition: the operands have the right sorts. */
export class FormulaTable {
  readonly #nodes = new Map<string, Node>();
  readonly #predicates = new Map<string, FunctionSymbol>();
  #symbolCount = 0;
  readonly true: Node = this.#node("and", "Bool", []);
  readonly false: Node = this.#node("not", "Bool", [this.true]);

  /** The predicates of the quantifiers, each after those in its body. */
  get predicates(): readonly FunctionSymbol[] {
    return [...this.#predicates.values()];
  }

  declare(
    role: Exclude<FunctionSymbol["role"], "quantifier">,
    domain: readonly string[],
    range: string,
    name = "",
  ): FunctionSymbol {
    return { id: this.#symbolCount++, name, role, domain, range, quantifier: null };
  }

  variable(index: number, sort: string): Node {
    return this.#node("variable", sort, [], index);
  }

  apply(symbol: FunctionSymbol, operands: readonly Node[] = []): Node {
    return this.#node("apply", symbol.range, operands, 0, [], symbol);
  }

  not(a: Node): Node {
    return a.operator === "not" ? a.operands[0] : this.#node("not", "Bool", [a]);
  }

  and(items: readonly Node[]): Node {
    const conjuncts = new Set(items.flatMap((item) => (item.operator === "and" ? item.operands : item)));
    const operands = [...conjuncts];
    const isFalse = (a: Node): boolean => a === this.false || (a.operator === "not" && conjuncts.has(a.operands[0]));
    if (operands.some(isFalse)) return this.false;
    return operands.length === 1 ? operands[0] : this.#node("and", "Bool", operands);
  }

  or(items: readonly Node[]): Node {
    return this.not(this.and(items.map((item) => this.not(item))));
  }

  ite(condition: Node, then: Node, other: Node): Node {
    if (condition === this.true || then === other) return then;
    if (condition === this.false) return other;
    if (then.sort !== "Bool") return this.#node("ite", then.sort, [condition, then, other]);
    return this.or([this.and([condition, then]), this.and([this.not(condition), other])]);
  }

  equal(a: Node, b: Node): Node {
    if (a === b) return this.true;
    if (isNumeral(a) && isNumeral(b)) return this.false;
    return a.sort === "Bool" ? this.ite(a, b, this.not(b)) : this.#node("=", "Bool", [a, b]);
  }

  atMost(a: Node, b: Node): Node {
    if (isNumeral(a) && isNumeral(b)) return a.number <= b.number ? this.true : this.false;
    const isTrivial = a === b || (isNumeral(a) && a.number <= 0 && b.operator === "abs");
    return isTrivial ? this.true : this.#node("<=", "Bool", [a, b]);
  }

  /** Returns `offset + factors[0] * items[0] + ...`, in which like terms are collected. */
  sum(offset: number, items: readonly Node[] = [], factors: readonly number[] = []): Node {
    let constant = exact(offset);
    const collected = new Map<Node, number>();
    const collect = (item: Node, factor: number): void => {
      if (item.operator === "sum") {
        constant = exact(constant + exact(factor * item.number));
        item.operands.forEach((inner, i) => collect(inner, exact(factor * item.coefficients[i])));
      } else collected.set(item, exact((collected.get(item) ?? 0) + factor));
    };
    items.forEach((item, i) => collect(item, factors[i]));
    const summands = [...collected].filter(([, factor]) => factor !== 0).toSorted(([a], [b]) => a.id - b.id);
    const [operands, coefficients] = [summands.map(([item]) => item), summands.map(([, factor]) => factor)];
    const isPlain = constant === 0 && operands.length === 1 && coefficients[0] === 1;
    return isPlain ? operands[0] : this.#node("sum", "Int", operands, constant, coefficients);
  }

  arithmetic(operator: "abs" | "*" | "div" | "mod", operands: readonly Node[]): Node {
    const at = operator === "*" ? operands.findIndex(isNumeral) : -1;
    return at < 0 ? this.#node(operator, "Int", operands) : this.sum(0, [operands[1 - at]], [operands[at].number]);
  }

  /** Replaces each variable i by `values[i]`, simultaneously. */
  substitute(node: Node, values: readonly Node[]): Node {
    return this.#replace(node, (part) => {
      if (isGround(part)) return part;
      return part.operator === "variable" ? values[part.number] : null;
    });
  }

  /** Returns the atom for `\A bound : body`. Its arguments are the largest terms without `bound`, so `\A x : R(x, a)` and
   *  `\A y : R(y, f(b))` share a predicate, and are equivalent by congruence if `a = f(b)`. */
  forall(bound: Node, body: Node): Node {
    if (!body.variables.has(bound.number)) return body; // no sort is empty
    const parameters = new Map<Node, Node>();
    const isArgument = ({ operator, sort, variables }: Node): boolean =>
      !variables.has(bound.number) &&
      (operator === "variable" || (sort !== "Bool" && operator !== "sum" && operator !== "ite"));
    this.#replace(body, (part) => {
      if (!isArgument(part)) return null;
      parameters.set(part, this.variable(parameters.size, part.sort));
      return part;
    });
    const last = this.variable(parameters.size, bound.sort);
    const schema = this.#replace(body, (part) => (part === bound ? last : (parameters.get(part) ?? null)));
    const operands = [...parameters.keys()];
    const domain = operands.map(({ sort }) => sort);
    const key = `${schema.id} ${bound.sort} ${domain.join(" ")}`;
    const predicate = this.#predicates.getOrInsertComputed(key, () => {
      const quantifier = { sort: bound.sort, body: schema, witness: this.declare("witness", domain, bound.sort) };
      return { id: this.#symbolCount++, name: "", role: "quantifier", domain, range: "Bool", quantifier };
    });
    return this.apply(predicate, operands);
  }

  /** Replaces the outermost parts for which `replacement` returns a node. It is called once for each distinct part. */
  #replace(root: Node, replacement: (part: Node) => Node | null): Node {
    const done = new Map<Node, Node>();
    const visit = (node: Node): Node => {
      const result = done.get(node) ?? replacement(node) ?? this.#withOperands(node, node.operands.map(visit));
      done.set(node, result);
      return result;
    };
    return visit(root);
  }

  #withOperands(node: Node, operands: readonly Node[]): Node {
    const [a, b, c] = operands;
    switch (node.operator) {
      case "variable":
        return node;
      case "apply":
        return this.#node("apply", node.sort, operands, 0, [], node.symbol);
      case "not":
        return this.not(a);
      case "and":
        return this.and(operands);
      case "ite":
        return this.ite(a, b, c);
      case "=":
        return this.equal(a, b);
      case "<=":
        return this.atMost(a, b);
      case "sum":
        return this.sum(node.number, operands, node.coefficients);
      default:
        return this.arithmetic(node.operator, operands);
    }
  }

  #node(
    operator: Operator,
    sort: string,
    operands: readonly Node[],
    number = 0,
    coefficients: readonly number[] = [],
    symbol: FunctionSymbol | null = null,
  ): Node {
    let key = `${operator} ${sort} ${symbol?.id ?? number} ${coefficients.join()}`;
    for (const { id } of operands) key += ` ${id}`;
    const known = this.#nodes.get(key);
    if (known !== undefined) return known;
    let variables = operator === "variable" ? new Set([number]) : noVariables;
    for (const operand of operands) if (!isGround(operand)) variables = variables.union(operand.variables);
    const node = { id: this.#nodes.size, operator, sort, operands, number, coefficients, symbol, variables };
    this.#nodes.set(key, node);
    return node;
  }
}

/** A result beyond 2^53 may have been rounded. */
function exact(n: number): number {
  if (!Number.isSafeInteger(n)) throw new OutsideFragment("an integer is too large");
  return n;
}
