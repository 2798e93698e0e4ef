// The constructors of atoms and quantifiers. They take set expressions apart: `\E m \in msgs \union {new} : P(m)`
// becomes `(\E m \in msgs : P(m)) \/ P(new)`, and `x \in {y \in S : Q(y)}` becomes `x \in S /\ Q(x)`.
import { equalValues, isElement, type Value } from "../../../core/value/index.ts";
import { and, asFormula, cases, inCases, not, or } from "./connectives.ts";
import { binder, constant, isFormula, literalOf, type Node, plain, same, use, Variable } from "./node.ts";
import { replace, substitute } from "./rewrite.ts";
import { apply, domain, length, linear, offset } from "./terms.ts";

const isCount = ({ op }: Node): boolean => op === "length" || op === "size";

/** `a <= b + slack`. Its normal form has no negative offset. */
export function atMost(a: Node, b: Node, slack = 0): Node {
  const [[left, i], [right, j]] = [linear(a), linear(b)];
  const room = j + slack - i;
  if (left === null) {
    if (right === null || (isCount(right) && room >= 0)) return constant(room >= 0);
    return plain("<=", constant(0 - room), right);
  }
  if (right === null) return isCount(left) && room < 0 ? constant(false) : plain("<=", left, constant(room));
  if (same(left, right)) return constant(room >= 0);
  return room >= 0 ? plain("<=", left, offset(right, room)) : plain("<", offset(left, -room - 1), right);
}

export const less = (a: Node, b: Node): Node => atMost(a, b, -1);

export function subset(a: Node, b: Node): Node {
  const x = new Variable("x");
  return all(x, a, member(use(x), b));
}

/** `a = b`. A primed variable stands on the left, and a constant on the right. */
export function equal(a: Node, b: Node): Node {
  if (same(a, b)) return constant(true);
  if (a.op === "next") return plain("=", a, b);
  if (b.op === "next" || (a.op === "constant" && b.op !== "constant")) return equal(b, a);
  const [x, y] = [literalOf(a), literalOf(b)];
  if (x !== undefined && y !== undefined) return constant(equalValues(x, y));
  if (typeof y === "boolean") return y ? asFormula(a) : not(asFormula(a));
  if (isFormula(a) || isFormula(b)) return cases(asFormula(a), asFormula(b), not(asFormula(b)));
  if (a.op === "if") return inCases(a, (branch) => equal(branch, b));
  if (b.op === "if") return inCases(b, (branch) => equal(a, branch));
  return byComponents(b, a) ?? byComponents(a, b) ?? equalScalars(a, b);
}

function equalScalars(a: Node, b: Node): Node {
  const [[left, i], [right, j]] = [linear(a), linear(b)];
  if (left === null) return right === null ? constant(i === j) : equalScalars(b, a);
  if (right === null) return isCount(left) && j < i ? constant(false) : plain("=", left, constant(j - i));
  if (same(left, right)) return constant(i === j);
  return j >= i ? plain("=", left, offset(right, j - i)) : plain("=", right, offset(left, i - j));
}

const setConstructors: ReadonlySet<string> = new Set("set union intersection difference flatten filter map".split(" "));

/** Compares a term with one that is built from parts; null if `built` is not. */
function byComponents(built: Node, other: Node): Node | null {
  const known = literalOf(built);
  const kind = typeof known === "object" ? known.kind : null;
  const fields = fieldsOf(built);
  if (fields !== null) {
    const own = fieldsOf(other);
    if (own === null ? literalOf(other) !== undefined : own.join() !== fields.join()) return constant(false);
    const equations = fields.map((name) => [apply(other, constant(name)), apply(built, constant(name))]);
    // a tag comes first, since the other fields may exist only with it
    const rank = ([, value]: readonly Node[]): number => Number(value.op !== "constant");
    return and(...equations.toSorted((p, q) => rank(p) - rank(q)).map(([p, q]) => equal(p, q)));
  }
  if (built.op === "tuple" || kind === "tuple") {
    if (literalOf(other) !== undefined && literalOf(length(other)) === undefined) return constant(false);
    const [, count] = linear(length(built));
    const keys = Array.from({ length: count }, (_, i) => constant(i + 1));
    const hasLength = other.op === "variable" && count > 1 ? [] : [equal(length(other), constant(count))];
    return and(...hasLength, ...keys.map((key) => equal(apply(other, key), apply(built, key))));
  }
  // the parameter of an operator such as IsPrefix may become a tuple, whose components make plainer literals
  if (built.op === "slice" && (other.op === "variable" || other.op === "tuple")) return null;
  if (built.op === "append" || built.op === "slice") return equalSequences(built, other);
  const isEmptySet = fewElements(built)?.length === 0;
  // `votes[n] = {m}` reads better than its two inclusions
  if (built.op === "set" && !setConstructors.has(other.op) && other.op !== "constant") return null;
  return setConstructors.has(built.op) || isEmptySet ? and(subset(built, other), subset(other, built)) : null;
}

function fieldsOf({ head }: Node): readonly string[] | null {
  if (head.op === "record") return head.fields;
  return head.op === "constant" && typeof head.value === "object" && "fields" in head.value ? head.value.fields : null;
}

export function equalSequences(a: Node, b: Node): Node {
  const k = new Variable("k");
  return and(equal(length(a), length(b)), all(k, domain(a), equal(apply(a, use(k)), apply(b, use(k)))));
}

/** Returns the elements of a literal set that has at most one. */
function fewElements(set: Node): readonly Value[] | null {
  const known = literalOf(set);
  return typeof known === "object" && known.kind === "set" && known.elements.length <= 1 ? known.elements : null;
}

/** `element \in set`. */
export function member(element: Node, set: Node): Node {
  if (element.op === "next") return plain("in", element, set);
  const { head } = set;
  const [a, b] = set.parts;
  const known = literalOf(element);
  const byEquation = (): Node => {
    const x = new Variable(element.op === "record" ? "m" : "x");
    return some(x, set, equal(use(x), element));
  };
  switch (head.op) {
    case "if":
      return inCases(set, (branch) => member(element, branch));
    case "set":
      return or(...set.parts.map((part) => equal(element, part)));
    case "range":
      return and(atMost(a, element), atMost(element, b));
    case "union":
      return or(member(element, a), member(element, b));
    case "intersection":
      return and(member(element, a), member(element, b));
    case "difference":
      return and(member(element, a), not(member(element, b)));
    case "filter":
      return and(member(element, a), substitute(b, head.variable, element));
    case "map":
    case "flatten":
      return byEquation();
    case "constant":
    case "named": {
      if (known !== undefined && typeof head.value === "object" && head.value.kind === "set")
        return constant(isElement(known, head.value));
      const few = fewElements(set);
      if (few !== null) return or(...few.map((value) => equal(element, constant(value))));
      return element.op === "if" ? inCases(element, (branch) => member(branch, set)) : plain("in", element, set);
    }
    default:
      if (element.op === "if") return inCases(element, (branch) => member(branch, set));
      return element.op === "record" || element.op === "tuple" ? byEquation() : plain("in", element, set);
  }
}

/** `\E x \in set : body`. */
export function some(x: Variable, set: Node, body: Node): Node {
  if (literalOf(body) === false) return body;
  const { head } = set;
  const [a, b] = set.parts;
  switch (head.op) {
    case "if":
      return inCases(set, (branch) => some(x, branch, body));
    case "set":
      return or(...set.parts.map((part) => substitute(body, x, part)));
    case "union":
      return or(some(x, a, body), some(x, b, body));
    case "intersection":
      return some(x, a, and(member(use(x), b), body));
    case "difference":
      return some(x, a, and(not(member(use(x), b)), body));
    case "filter":
      return some(x, a, and(substitute(b, head.variable, use(x)), body));
    case "map": {
      const y = new Variable(head.variable.name);
      return some(y, a, substitute(body, x, substitute(b, head.variable, use(y))));
    }
    case "flatten": {
      const inner = new Variable("S");
      return some(inner, a, some(x, use(inner), body));
    }
    case "range":
      return literalOf(a) === 1 && b.op === "length" ? someIndex(x, b.parts[0], body) : binder("some", x, set, body);
    case "domain":
      return someIndex(x, a, body);
    default: {
      const few = fewElements(set);
      return few === null ? binder("some", x, set, body) : or(...few.map((v) => substitute(body, x, constant(v))));
    }
  }
}

/** `\E k \in DOMAIN f : body`. */
function someIndex(k: Variable, f: Node, body: Node): Node {
  const [old, first, last] = f.parts;
  if (f.op === "append") {
    const before = replace(body, apply(f, use(k)), apply(old, use(k)));
    return or(some(k, domain(old), before), substitute(body, k, length(f)));
  }
  if (f.op === "tail")
    return some(k, domain(old), and(atMost(constant(2), use(k)), substitute(body, k, offset(use(k), -1))));
  if (f.op === "slice" && literalOf(first) === 1) return some(k, domain(old), and(atMost(use(k), last), body));
  return binder("some", k, plain("domain", f), body);
}

/** `\A x \in set : body`. */
export const all = (x: Variable, set: Node, body: Node): Node => not(some(x, set, not(body)));
