// Combinators that build the text of TLA+ expressions, with parentheses only where they are needed.
import { isIdentifier } from "../../core/trace/identifier.ts";
import { printString } from "../../core/value/print.ts";
import { concat, type Doc, group, joined, line } from "../print/doc.ts";

/** The text of a TLA+ expression. `closed`: it needs no parentheses as an operand. */
export interface Piece {
  readonly doc: Doc;
  readonly closed: boolean;
}

export const closed = (...parts: readonly Doc[]): Piece => ({ doc: group(concat(...parts)), closed: true });
export const open = (...parts: readonly Doc[]): Piece => ({ doc: group(concat(...parts)), closed: false });

/** Returns the text, in parentheses unless it is closed. */
export const operand = ({ doc, closed }: Piece): Doc => (closed ? doc : concat("(", doc, ")"));

const docOf = ({ doc }: Piece): Doc => doc;

/** Returns `start a, b end`. */
export const listed = (start: string, items: readonly Piece[], end: string): Piece =>
  closed(start, group(joined(items.map(docOf), ",", line())), end);

/** Returns one or more operands with an associative operator between them. */
export const chain = (symbol: string, items: readonly Piece[]): Piece =>
  items.length === 1 ? items[0] : open(joined(items.map(operand), line(), `${symbol} `));

/** Returns a conjunction or disjunction, as a bulleted list if it is long. */
export function junction(symbol: "/\\" | "\\/", items: readonly Piece[]): Piece {
  if (items.length <= 1) return items[0] ?? closed(symbol === "/\\" ? "TRUE" : "FALSE");
  const bullets = items.map(({ doc }) => concat(`${symbol} `, doc));
  return { doc: group(joined(items.map(operand), ` ${symbol} `), joined(bullets, line())), closed: false };
}

/** Returns `.name`, or `["name"]` for a keyword of TLA+. */
export const selector = (name: string): string => (isIdentifier(name) ? `.${name}` : `[${printString(name)}]`);

/**
 * Returns a function of explicit pairs. In Quint the last pair for a key wins, and with `@@` the first, so they are
 * reversed.
 */
export const mapping = (pairs: readonly (readonly [Piece, Piece])[]): Piece =>
  pairs.length === 0
    ? closed("<<>>")
    : chain("@@", pairs.map(([key, value]) => open(operand(key), " :> ", operand(value))).reverse());

/** Returns `[a |-> x, ...]`, or a function over strings if a field name is not a TLA+ identifier. */
export function record(fields: readonly (readonly [string, Piece])[]): Piece {
  if (fields.length === 0 || !fields.every(([name]) => isIdentifier(name)))
    return mapping(fields.map(([name, value]) => [closed(printString(name)), value]));
  const entries = fields.map(([name, value]) => open(`${name} |-> `, value.doc));
  return listed("[", entries, "]");
}
