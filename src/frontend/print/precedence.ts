// Decides where printed expressions need parentheses. In TLA+, each operator has a range of precedences, from `low` to
// `high`, and an operand binds tighter only if its whole range is above that of its parent. The tables hold ten times
// the numbers of *Specifying Systems*.
import { invariant } from "../../base/invariant.ts";
import { usualName } from "../lower/operator-names.ts";
import {
  formerPrecedence,
  infixOperators,
  type OperatorSymbol,
  postfixOperators,
  prefixOperators,
} from "../syntax/operators.ts";
import { concat, type Doc, filled, group, joined, line, widthOf } from "./doc.ts";

/** A printed expression, with all that decides whether it needs parentheses. */
export interface Piece {
  readonly doc: Doc;
  /** Its outermost operator, if it is not bracketed. */
  readonly operator?: OperatorSymbol;
  /** It extends as far as possible, as IF and quantifiers do. */
  readonly isOpen?: boolean;
  /** It begins with `x \in S`, which would be read as a binding after `{` or `[`. */
  readonly isLikeBinding?: boolean;
  /**
   * For a conjunction or disjunction: its form as an operand, which has parentheses only if it becomes a bulleted list.
   */
  readonly guardedList?: Doc;
}

export const parenthesized = ({ doc }: Piece): Doc => concat("(", doc, ")");

/** Returns the piece for use before a `:`, `->` or `[]`, which it must not absorb. */
export const closed = (piece: Piece): Doc => (piece.isOpen === true ? parenthesized(piece) : piece.doc);

/** Returns the piece for use directly after `{` or `[`, where it must not look like a binding. */
export const unlikeBinding = (piece: Piece): Piece =>
  piece.isLikeBinding === true ? { doc: parenthesized(piece) } : piece;

/** The lowest precedence above that of `\in`. */
const aboveMembership = 60;

/** Returns the piece for use as the set of a binding, which in `{x \in S : P}` is parsed as an operand of `\in`. */
export const bindingSet = (piece: Piece): Doc =>
  piece.operator !== undefined && piece.operator.low < aboveMembership ? parenthesized(piece) : closed(piece);

/** Appends `[e]` or `.field`. In `x'[e]` the prime can still conflict with an operator on the left. */
export function selected(piece: Piece, selector: Doc): Piece {
  const { doc, operator, isOpen } = piece;
  const isNumeral = typeof doc === "string" && /^\d+$/.test(doc);
  return isNumeral || isOpen === true || (operator !== undefined && operator.text !== "'")
    ? { doc: concat(parenthesized(piece), selector) }
    : { doc: concat(doc, selector), operator };
}

/** Returns the operator with this name and number of operands, if it is written as a symbol or keyword. */
export function symbolOf(name: string, arity: number): OperatorSymbol | undefined {
  if (arity === 2) return infixOperators.get(name);
  const symbol = arity === 1 ? (prefixOperators.get(name) ?? postfixOperators.get(name)) : undefined;
  const former = symbol && formerPrecedence(symbol);
  // every version of SANY must read the text alike, so the range covers both precedences
  return symbol && former ? { ...symbol, low: 80, high: former.high } : symbol;
}

const logical: ReadonlySet<string> = new Set(["=>", "/\\", "\\/", "~"]);

/** Returns an operand of `parent`, in parentheses unless it binds tighter (*Specifying Systems*, 15.2.1). */
function operand(piece: Piece, parent: OperatorSymbol, position: "first" | "middle" | "last"): Piece {
  const { operator, isOpen } = piece;
  const continuesLeftChain =
    position === "first" && operator === parent && parent.fixity === "infix" && parent.leftAssociative;
  const isNestedPrefix = parent.fixity === "prefix" && operator?.fixity === "prefix" && operator.low >= parent.low;
  // `~a = b`, `1..n + 1` and `A \union B \X C` parse correctly, but mislead readers
  const isMisleading =
    operator?.fixity === "infix" &&
    (parent.fixity === "prefix" || parent.text === ".." || (parent.text === "\\union" && operator.text === "\\X"));
  const isTight =
    operator === undefined ||
    (continuesLeftChain && piece.guardedList === undefined && parent.text !== "\\X") ||
    (isNestedPrefix && parent.text !== "-.") ||
    (operator.low > parent.high && !isMisleading);
  // the last operand of a logical operator may be open, as in `a => \A x \in S : P`
  const isTail = position === "last" && logical.has(parent.text);
  if (!isTight || (isOpen === true && !isTail)) return { doc: parenthesized(piece) };
  return piece.guardedList === undefined || (isTail && parent.text === "=>")
    ? piece
    : { ...piece, doc: piece.guardedList };
}

/** Unary minus is named "-.", and a keyword such as SUBSET needs a space after it. */
function prefixText(name: string): string {
  if (name === "-.") return "-";
  return /\w/.test(name) ? `${name} ` : name;
}

const filling: ReadonlySet<string> = new Set(["@@", "/\\", "\\/"]);

/** Applies an operator to one operand, or between two or more. */
export function operation(operator: OperatorSymbol, pieces: readonly Piece[]): Piece {
  const { fixity, text } = operator;
  const last = fixity === "postfix" ? -1 : pieces.length - 1;
  const operands = pieces.map((piece, i) => {
    if (i === last) return operand(piece, operator, "last");
    return operand(piece, operator, i === 0 ? "first" : "middle");
  });
  const docs = operands.map(({ doc }) => doc);
  const isOpen = operands.at(-1)?.isOpen;
  if (fixity === "prefix") return { doc: concat(prefixText(text), docs[0]), operator, isOpen };
  const isLikeBinding = text === "\\in" || operands[0].isLikeBinding;
  if (fixity === "postfix") return { doc: concat(docs[0], text), operator, isLikeBinding };
  if (filling.has(text)) return { doc: group(filled(docs, ` ${text}`)), operator, isOpen, isLikeBinding };
  const doc = text === ".." ? joined(docs, text) : joined(docs, ` ${usualName(text)}`, line(2));
  return { doc: group(doc), operator, isOpen, isLikeBinding };
}

/** Two items of this width fit on a line. */
const shortItem = 42;

/** A conjunction or disjunction of two or more items: infix if it fits on the line, and a bulleted list otherwise.
 *  Many short premises or disjuncts, as in a clause, stay infix and fill their lines. */
export function junctionOf(kind: "and" | "or", items: readonly Piece[]): Piece {
  const operator = symbolOf(kind === "and" ? "/\\" : "\\/", 2);
  invariant(operator !== undefined, "the table of operators has the junctions");
  const inline = operation(operator, items);
  const bullets = items.map(({ doc }) => concat(`${operator.text} `, doc));
  const list = joined(bullets, line());
  if (items.length > 3 && items.every(({ doc }) => widthOf(doc) <= shortItem))
    return { ...inline, doc: kind === "or" ? inline.doc : group(inline.doc, list), guardedList: inline.doc };
  const enclosed = concat("( ", joined(bullets, line(2)), " )");
  return { ...inline, doc: group(inline.doc, list), guardedList: group(inline.doc, enclosed) };
}

/** Returns `open a, b close` on one line, or with one item on each. */
export function listOf(open: string, items: readonly Doc[], close: string): Doc {
  return concat(open, group(concat(joined(items, ",", line()), close)));
}
