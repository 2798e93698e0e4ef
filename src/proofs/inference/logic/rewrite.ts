// Substitution. A node whose parts have changed is built again by the simplifying constructors.
import { and, asFormula, conditional, inBranches, not, or } from "./connectives.ts";
import { all, atMost, equal, less, member, some } from "./formulas.ts";
import { boundBy, type Head, type Node, node, same, use, Variable, variableOf } from "./node.ts";
import { apply, domain, length, offset, size } from "./terms.ts";

/** Builds a node with this head, and simplifies it. */
export function build(head: Head, parts: readonly Node[]): Node {
  const [a, b, c] = parts;
  switch (head.op) {
    case "and":
      return and(...parts.map(asFormula));
    case "or":
      return or(...parts.map(asFormula));
    case "some":
      return some(head.variable, a, b);
    case "all":
      return all(head.variable, a, b);
    case "=":
      return equal(a, b);
    case "#":
      return not(equal(a, b));
    case "<=":
      return atMost(a, b);
    case "<":
      return less(a, b);
    case "in":
      return member(a, b);
    case "notin":
      return not(member(a, b));
    case "true":
      return asFormula(a);
    case "false":
      return not(asFormula(a));
    case "if":
      return conditional(a, b, c);
    case "offset":
      return offset(a, head.by);
    case "apply":
      return apply(a, b);
    case "length":
      return length(a);
    case "domain":
      return domain(a);
    case "size":
      return size(a);
    case "append":
    case "tail":
    case "slice":
      return a.op === "if" ? inBranches(a, (branch) => node(head, parts.with(0, branch))) : node(head, parts);
    case "call":
      // only the body can simplify these
      return parts.some(({ op }) => op === "record" || op === "if") ? expanded(node(head, parts)) : node(head, parts);
    default:
      return node(head, parts);
  }
}

/** Rewrites from the top down. `change` returns the replacement of a node, or undefined to rewrite its parts. */
export function rewrite(n: Node, change: (part: Node, recurse: (part: Node) => Node) => Node | undefined): Node {
  const done = new Map<Node, Node>();
  const recurse = (part: Node): Node => {
    const result = done.get(part) ?? change(part, recurse) ?? withParts(part, part.parts.map(recurse));
    done.set(part, result);
    return result;
  };
  return recurse(n);
}

/** Returns the node with other parts. */
export const withParts = (n: Node, parts: readonly Node[]): Node =>
  parts.every((part, i) => part === n.parts[i]) ? n : build(n.head, parts);

/** Replaces a free variable by a term, and renames the bound variables that would capture one of that term. */
export const substitute = (n: Node, x: Variable, term: Node): Node => substituteAll(n, new Map([[x, term]]));

/** Replaces several variables at once. */
export function substituteAll(n: Node, terms: ReadonlyMap<Variable, Node>): Node {
  return rewrite(n, (part, recurse) => {
    if (!part.free.some((x) => terms.has(x))) return part;
    const [free, bound] = [variableOf(part), boundBy(part)];
    if (free !== undefined) return terms.get(free);
    if (bound === undefined || !("variable" in part.head)) return undefined;
    if (!terms.has(bound) && ![...terms.values()].some((term) => term.free.includes(bound))) return undefined;
    const variable = new Variable(bound.name);
    const body = substituteAll(part.parts[1], new Map(terms).set(bound, use(variable)));
    return build({ op: part.head.op, variable }, [recurse(part.parts[0]), body]);
  });
}

/** Replaces each occurrence of a term, except within the bodies of calls. */
export const replace = (n: Node, from: Node, to: Node): Node =>
  rewrite(n, (part) => (same(part, from) ? to : undefined));

/** Returns the body of a call, with its arguments; any other node as it is. */
export function expanded(n: Node): Node {
  if (n.head.op !== "call") return n;
  const { predicate, isNegated } = n.head;
  if (n.expansion === undefined) {
    const body = substituteAll(predicate.body, new Map(predicate.parameters.map((x, i) => [x, n.parts[i]])));
    n.expansion = isNegated ? not(body) : body;
  }
  return n.expansion;
}

/** Returns the formula without calls. */
export const withoutCalls = (f: Node): Node =>
  rewrite(f, (part, recurse) => (part.op === "call" ? recurse(expanded(part)) : undefined));
