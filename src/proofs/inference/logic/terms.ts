// The constructors of terms. They read through updates, so that a weakest precondition is about the old state alone:
// `[f EXCEPT ![a] = v][b]` becomes `IF b = a THEN v ELSE f[b]`, and `Len(Append(s, e))` becomes `Len(s) + 1`.
import { applyFunction, domainOf, isFunction } from "../../../core/value/index.ts";
import { conditional, inBranches } from "./connectives.ts";
import { equal, member } from "./formulas.ts";
import { constant, literalOf, type Node, node, plain } from "./node.ts";
import { substitute } from "./rewrite.ts";

/** Splits an integer term into another one, which is null for a number, and an offset. */
export function linear(term: Node): readonly [base: Node | null, offset: number] {
  const { head } = term;
  if (head.op === "constant" && typeof head.value === "number") return [null, head.value];
  return head.op === "offset" ? [term.parts[0], head.by] : [term, 0];
}

export function offset(term: Node, by: number): Node {
  if (term.op === "if") return inBranches(term, (branch) => offset(branch, by));
  const [base, old] = linear(term);
  if (base === null) return constant(old + by);
  return old + by === 0 ? base : node({ op: "offset", by: old + by }, [base]);
}

/** `f[key]`, for functions, sequences and records. */
export function apply(f: Node, key: Node): Node {
  if (key.op === "if") return inBranches(key, (branch) => apply(f, branch));
  const { head, parts } = f;
  const known = literalOf(key);
  switch (head.op) {
    case "if":
      return inBranches(f, (branch) => apply(branch, key));
    case "except":
      return conditional(equal(key, parts[1]), parts[2], apply(parts[0], key));
    case "function":
      return substitute(parts[1], head.variable, key);
    case "pair":
      return parts[1];
    case "merge":
      return conditional(member(key, domain(parts[0])), apply(parts[0], key), apply(parts[1], key));
    case "append":
      return conditional(equal(key, offset(length(parts[0]), 1)), parts[1], apply(parts[0], key));
    case "tail":
      return apply(parts[0], offset(key, 1));
    case "slice": {
      const [base, first] = linear(parts[1]);
      return base === null ? apply(parts[0], offset(key, first - 1)) : plain("apply", f, key);
    }
    case "record":
      return (typeof known === "string" ? parts[head.fields.indexOf(known)] : undefined) ?? plain("apply", f, key);
    case "tuple":
      return (typeof known === "number" ? parts[known - 1] : undefined) ?? plain("apply", f, key);
    case "constant": {
      const value = known !== undefined && isFunction(head.value) ? applyFunction(head.value, known) : undefined;
      return value === undefined ? plain("apply", f, key) : constant(value);
    }
    default:
      return plain("apply", f, key);
  }
}

export function length(sequence: Node): Node {
  const [inner, first, last] = sequence.parts;
  const known = literalOf(sequence);
  if (typeof known === "object" && known.kind === "tuple") return constant(known.elements.length);
  switch (sequence.op) {
    case "if":
      return inBranches(sequence, length);
    case "tuple":
      return constant(sequence.parts.length);
    case "except":
      return length(inner);
    case "append":
      return offset(length(inner), 1);
    case "tail":
      return offset(length(inner), -1);
    case "slice": {
      const [base, start] = linear(first);
      return base === null ? offset(last, 1 - start) : plain("length", sequence);
    }
    default:
      return plain("length", sequence);
  }
}

export function domain(f: Node): Node {
  const [first, second] = f.parts;
  const known = literalOf(f);
  if (known !== undefined && isFunction(known)) return constant(domainOf(known));
  switch (f.op) {
    case "if":
      return inBranches(f, domain);
    case "except":
      return domain(first);
    case "function":
      return first;
    case "pair":
      return plain("set", first);
    case "merge":
      return plain("union", domain(first), domain(second));
    case "tuple":
      return plain("set", ...f.parts.map((_, i) => constant(i + 1)));
    default:
      return f.head.op === "record" ? plain("set", ...f.head.fields.map(constant)) : plain("domain", f);
  }
}

/** Cardinality. */
export function size(set: Node): Node {
  const [rest, single] = set.parts;
  const known = literalOf(set);
  if (typeof known === "object" && known.kind === "set") return constant(known.elements.length);
  if (set.op === "if") return inBranches(set, size);
  if (set.op === "set" && set.parts.length === 1) return constant(1);
  if ((set.op !== "union" && set.op !== "difference") || single.op !== "set" || single.parts.length !== 1)
    return plain("size", set);
  const [isMember, old] = [member(single.parts[0], rest), size(rest)];
  return set.op === "union" ? conditional(isMember, old, offset(old, 1)) : conditional(isMember, offset(old, -1), old);
}
