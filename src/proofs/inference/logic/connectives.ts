// The propositional constructors. They keep the order of their operands, since an earlier one may guard a later one.
import { binder, constant, isFormula, literalOf, type Node, node, plain, same } from "./node.ts";

export const and = (...formulas: readonly Node[]): Node => junction("and", formulas);
export const or = (...formulas: readonly Node[]): Node => junction("or", formulas);

function junction(op: "and" | "or", formulas: readonly Node[]): Node {
  const parts: Node[] = [];
  for (const part of formulas.flatMap((f) => (f.op === op ? f.parts : [f]))) {
    const truth = literalOf(part);
    if (truth === (op === "or")) return part;
    if (truth === undefined && !parts.some((other) => same(other, part))) parts.push(part);
  }
  return parts.length > 1 ? node({ op }, parts) : (parts[0] ?? constant(op === "and"));
}

const opposites = { "=": "#", "#": "=", in: "notin", notin: "in", true: "false", false: "true" } as const;

/** Returns the negation, which is pushed down to the atoms. */
export function not(f: Node): Node {
  const { head, parts } = f;
  switch (head.op) {
    case "constant":
      return constant(head.value === false);
    case "and":
      return or(...parts.map(not));
    case "or":
      return and(...parts.map(not));
    case "all":
    case "some":
      return binder(head.op === "all" ? "some" : "all", head.variable, parts[0], not(parts[1]));
    case "<=":
    case "<":
      return plain(head.op === "<" ? "<=" : "<", parts[1], parts[0]);
    case "call":
      return node({ ...head, isNegated: !head.isNegated }, parts);
    case "=":
    case "#":
    case "in":
    case "notin":
    case "true":
    case "false":
      return plain(opposites[head.op], ...parts);
    default:
      return not(asFormula(f));
  }
}

/** IF of formulas. */
export const cases = (condition: Node, then: Node, otherwise: Node): Node =>
  or(and(condition, then), and(not(condition), otherwise));

/** IF of terms. */
export function conditional(condition: Node, then: Node, otherwise: Node): Node {
  const truth = same(then, otherwise) || literalOf(condition);
  if (truth === undefined) return plain("if", condition, then, otherwise);
  return truth === true ? then : otherwise;
}

/** Returns the formula that a Boolean term is TRUE. */
export function asFormula(term: Node): Node {
  if (isFormula(term)) return term;
  if (term.op === "if") return inCases(term, asFormula);
  return term.op === "constant" ? constant(false) : plain("true", term);
}

/** Builds a formula from each branch of an IF term. */
export const inCases = ({ parts: [condition, then, otherwise] }: Node, build: (branch: Node) => Node): Node =>
  cases(condition, build(then), build(otherwise));

/** Builds a term from each branch of an IF term. */
export const inBranches = ({ parts: [condition, then, otherwise] }: Node, build: (branch: Node) => Node): Node =>
  conditional(condition, build(then), build(otherwise));

/** Returns the operands of a conjunction; none for TRUE. */
export const conjunctsOf = (f: Node): readonly Node[] => (f.op === "and" ? f.parts : literalOf(f) === true ? [] : [f]);
