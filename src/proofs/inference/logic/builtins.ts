import type { BuiltinName } from "../../../core/ir/builtins.ts";
import { asFormula, cases, not, or } from "./connectives.ts";
import { itemsOf } from "./evaluate.ts";
import { atMost, less, subset } from "./formulas.ts";
import { constant, literalOf, type Node, type PlainOp } from "./node.ts";
import { build } from "./rewrite.ts";
import { apply, linear, offset } from "./terms.ts";

/** The built-in operators that are nodes as they are, with their numbers of operands. */
export const plainBuiltins: readonly (readonly [BuiltinName, PlainOp, number])[] = [
  ["=", "=", 2],
  ["#", "#", 2],
  ["\\leq", "<=", 2],
  ["<", "<", 2],
  ["\\in", "in", 2],
  ["\\notin", "notin", 2],
  ["\\union", "union", 2],
  ["\\intersect", "intersection", 2],
  ["\\", "difference", 2],
  ["..", "range", 2],
  ["UNION", "flatten", 1],
  ["Cardinality", "size", 1],
  ["DOMAIN", "domain", 1],
  [":>", "pair", 2],
  ["@@", "merge", 2],
  ["Len", "length", 1],
  ["Append", "append", 2],
  ["Tail", "tail", 1],
  ["SubSeq", "slice", 3],
];

/** Returns the node for a built-in operator; null if it stays opaque. */
export function builtinNode(name: BuiltinName, operand: (index: number) => Node): Node | null {
  const [, op, arity = 0] = plainBuiltins.find(([builtin]) => builtin === name) ?? [];
  const operands = (): readonly Node[] => Array.from({ length: arity }, (_, i) => operand(i));
  if (op !== undefined) return build({ op }, operands());
  const formula = (index: number): Node => asFormula(operand(index));
  switch (name) {
    case "~":
      return not(formula(0));
    case "=>":
      return or(not(formula(0)), formula(1));
    case "<=>":
      return cases(formula(0), formula(1), not(formula(1)));
    case "\\subseteq":
      return subset(operand(0), operand(1));
    case ">":
      return less(operand(1), operand(0));
    case "\\geq":
      return atMost(operand(1), operand(0));
    case "+":
      return shifted(operand(0), operand(1), 1) ?? shifted(operand(1), operand(0), 1);
    case "-":
      return shifted(operand(0), operand(1), -1);
    case "Head":
      return apply(operand(0), constant(1));
    case "\\o":
      return concatenated(operand(0), operand(1));
    case "Assert":
    case "TLCEval":
      return operand(0);
    case "Print":
      return operand(1);
    case "PrintT":
      return constant(true);
    default:
      return null;
  }
}

function shifted(term: Node, amount: Node, sign: number): Node | null {
  const [base, by] = linear(amount);
  return base === null ? offset(term, sign * by) : null;
}

function concatenated(sequence: Node, suffix: Node): Node | null {
  const items = suffix.op === "tuple" ? suffix.parts : itemsOf(literalOf(suffix))?.map(constant);
  return items?.reduce((prefix, item) => build({ op: "append" }, [prefix, item]), sequence) ?? null;
}
