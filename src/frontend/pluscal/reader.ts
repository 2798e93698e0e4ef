import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { type Block, normalized, type Token } from "./block.ts";
import { plusCalDiagnostic } from "./catalogue.ts";

/** Aborts the translation of an algorithm with a diagnostic; `translate` catches it. */
export class Refusal extends Error {
  readonly diagnostic: Diagnostic;
  constructor(diagnostic: Diagnostic) {
    super(diagnostic.message);
    this.diagnostic = diagnostic;
  }
}

/** Keywords and symbols that end an expression. */
const delimiters: ReadonlySet<string> = new Set(
  `; := ≔ || ‖ do then begin variable variables end else elsif if either or while with call return goto print assert skip
  procedure define process fair`.split(/\s+/),
);

/** Tokens that may follow a statement without a ';'. */
const closers: ReadonlySet<string> = new Set(
  "end begin else elsif or do macro procedure process fair define { }".split(" "),
);

const opening: ReadonlySet<string> = new Set(["(", "[", "{", "<<", "⟨"]);
const closing: ReadonlySet<string> = new Set([")", "]", "}", ">>", "⟩", "]_", ">>_", "⟩_"]);

/** A cursor over tokens. Every method throws a `Refusal` if it finds an unexpected token. */
export class TokenReader {
  readonly #tokens: readonly Token[];
  readonly #end: Span;
  #position = 0;
  /** The statements that `close` has ended. */
  readonly #closed: { readonly first: Token; readonly end: Token }[] = [];

  /** `end` is the span after the last token. */
  constructor(tokens: readonly Token[], end: Span) {
    this.#tokens = tokens;
    this.#end = end;
  }

  /** Returns the text of an upcoming token; empty beyond the end. */
  peek(ahead = 0): string {
    return this.#tokens[this.#position + ahead]?.text ?? "";
  }

  /** Returns the span from `first` to the last consumed token. */
  spanFrom(first: Token): Span {
    const last = this.#tokens[this.#position - 1] ?? first;
    return { file: first.span.file, start: first.span.start, end: Math.max(first.span.end, last.span.end) };
  }

  /** Consumes any token. Here and below, `expected` describes it for the error message. */
  next(expected: string): Token {
    const token = this.#tokens[this.#position];
    if (token === undefined) return this.refuse(expected);
    this.#position += 1;
    return token;
  }

  /** Consumes the next token, which must be one of `texts`. */
  take(...texts: readonly string[]): Token {
    if (texts.includes(this.peek())) return this.next("");
    // the message leaves out Unicode spellings
    const asciiTexts = texts.filter((text) => /^[\u0000-\u007f]+$/.test(text));
    return this.refuse(asciiTexts.map((text) => `'${text}'`).join(" or "));
  }

  /** Consumes the next token if it is `text`, and returns whether it was. */
  skip(text: string): boolean {
    if (this.peek() !== text) return false;
    this.#position += 1;
    return true;
  }

  /** Consumes the `end if`, or the like, of the statement that begins with `first`, or reports E160. */
  close(first: Token): void {
    const word = first.text;
    if (this.peek() === "end" && this.peek(1) === word) {
      this.#closed.push({ first, end: this.next("") });
      this.next("");
      return;
    }
    const found = this.peek() === "end" && /^\w/.test(this.peek(1)) ? `'end ${this.peek(1)}'` : this.#found();
    const related = [{ message: `found ${found} here`, span: this.#currentSpan() }];
    throw new Refusal(plusCalDiagnostic("E160", { word }, this.#likelyUnclosed(first).span, related));
  }

  /**
   * Returns the statement that probably lacks its `end`, given that none was found for `outer`. A nested statement of
   * the same kind may have consumed it; the sign is an `end` that is indented like `outer`, not like that statement.
   */
  #likelyUnclosed(outer: Token): Token {
    const inner = this.#closed.findLast(
      ({ first, end }) =>
        first.text === outer.text &&
        first.span.start > outer.span.start &&
        first.column > outer.column &&
        end.column <= outer.column &&
        end.row > first.row,
    );
    return inner === undefined ? outer : this.#likelyUnclosed(inner.first);
  }

  /** Consumes an identifier. */
  name(expected: string): Token {
    return /^\w*[A-Za-z]/.test(this.peek()) ? this.next(expected) : this.refuse(expected);
  }

  /** Consumes the ';' after a statement. It is optional before a token that ends a list of statements. */
  semicolon(): void {
    if (closers.has(this.peek()) || this.skip(";")) return;
    throw new Refusal(plusCalDiagnostic("E141", { found: this.#found() }, this.#currentSpan()));
  }

  /** Consumes the ',' or ';' between declarations. */
  separator(): void {
    if (!this.skip(",")) this.semicolon();
  }

  /** Consumes an expression: the tokens up to the next delimiter. It must not be empty, unless `mayBeEmpty`.
   *  With `hasCommas`, a comma is no delimiter, as in the `WITH a <- x, b <- y` of a `define` block. */
  expression(mayBeEmpty = false, hasCommas = false): Block {
    const start = this.#position;
    const open: Token[] = []; // unclosed brackets
    let inQuantifierBounds = false; // a comma in the bounds of a quantifier belongs to it
    for (let token = this.#tokens[this.#position]; token !== undefined; token = this.#tokens[this.#position]) {
      const { text } = token;
      const last = open[open.length - 1];
      if (this.#isDelimiter(token, start)) {
        if (last !== undefined) throw new Refusal(plusCalDiagnostic("E156", { opening: last.text }, last.span));
        break;
      }
      if (last === undefined && (closing.has(text) || (text === "," && !inQuantifierBounds && !hasCommas))) break;
      if (opening.has(text)) open.push(token);
      else if (closing.has(text)) open.pop();
      else if (last === undefined && /^(?:\\A|\\E|∀|∃)$/.test(text)) inQuantifierBounds = true;
      else if (last === undefined && text === ":") inQuantifierBounds = false;
      this.#position += 1;
    }
    if (this.#position === start && !mayBeEmpty) {
      const after = this.#tokens[start - 1]?.text ?? "";
      throw new Refusal(plusCalDiagnostic("E142", { after: `'${after}'`, found: this.#found() }, this.#currentSpan()));
    }
    return normalized(this.#tokens.slice(start, this.#position));
  }

  /** A word after '.', '[' or ',' may be a field of a record. */
  #isDelimiter({ kind, text }: Token, start: number): boolean {
    const before = this.#position === start ? "" : (this.#tokens[this.#position - 1]?.text ?? "");
    return delimiters.has(text) && !(kind === "word" && [".", "[", ","].includes(before));
  }

  refuse(expected: string): never {
    throw new Refusal(plusCalDiagnostic("E140", { expected, found: this.#found() }, this.#currentSpan()));
  }

  #found(): string {
    return this.peek() === "" ? "the end of the comment" : `'${this.peek()}'`;
  }

  #currentSpan(): Span {
    return this.#tokens[this.#position]?.span ?? this.#end;
  }
}
