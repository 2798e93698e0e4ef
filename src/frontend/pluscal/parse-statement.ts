// A recursive-descent parser for PlusCal statements, in both P-syntax (`begin ... end`) and C-syntax (braces).
// Expressions are kept as blocks of tokens, and are only parsed later as part of the translation.
import type { Span } from "../../base/span.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import type { Block, Token } from "./block.ts";
import { Refusal, type TokenReader } from "./reader.ts";
import type { Action, Assignment, Label, Statement } from "./tree.ts";

/** The parser's context: the tokens, the syntax that the algorithm uses, and whether a macro is being parsed. */
export interface Syntax {
  readonly reader: TokenReader;
  /** C-syntax: `{ }` instead of `begin` and `end`. */
  readonly braces: boolean;
  readonly inMacro?: boolean;
}

const statementWords: ReadonlySet<string> = new Set(
  "while if assert print else elsif either or end with when await skip call return goto".split(" "),
);

/** Parses statements up to the end of their list: `}`, or `end`, `else`, `elsif` or `or`. */
export function parseStatements(syntax: Syntax): readonly Statement[] {
  const { reader, braces } = syntax;
  const ends = braces ? ["}"] : ["end", "else", "elsif", "or"];
  const statements: Statement[] = [];
  while (!ends.includes(reader.peek())) statements.push(...parseStatement(syntax));
  if (braces && statements.length === 0) reader.refuse("a statement");
  return statements;
}

/** Parses one statement, or in C-syntax the statements of a `{ }`. */
function parseStatement(syntax: Syntax): readonly Statement[] {
  const { reader, braces } = syntax;
  const label = parseLabel(syntax);
  if (!braces || !reader.skip("{")) {
    const at = reader.next("a statement");
    const action = parseAction(syntax, at);
    const span = reader.spanFrom(at);
    // a compound statement ends with its last inner statement, which has consumed the ';'
    if (!braces || !["if", "either", "while", "with"].includes(action.kind)) reader.semicolon();
    return [{ label, at, calledAt: null, span, ...action }];
  }
  const statements = parseStatements(syntax);
  reader.take("}");
  reader.semicolon();
  if (label === null) return statements;
  if (statements[0].label !== null) throw duplicateError("label", statements[0].label);
  return [{ ...statements[0], label }, ...statements.slice(1)];
}

function duplicateError(kind: string, { name, span }: { readonly name: string; readonly span: Span }): Refusal {
  return new Refusal(plusCalDiagnostic("E150", { kind, name }, span));
}

function parseLabel({ reader, inMacro }: Syntax): Label | null {
  if (statementWords.has(reader.peek()) || reader.peek(1) !== ":") return null;
  const { text: name, span } = reader.name("a label");
  if (inMacro === true) throw new Refusal(plusCalDiagnostic("E143", { name }, span));
  if (name === "Done" || name === "Error") throw new Refusal(plusCalDiagnostic("E144", { name }, span));
  reader.take(":");
  if (reader.skip("+")) return { name, span, fairness: "+" };
  return { name, span, fairness: reader.skip("-") ? "-" : "" };
}

/** Parses the rest of the statement whose first token was `first`, without the ';' after it. */
function parseAction(syntax: Syntax, first: Token): Action {
  const { reader } = syntax;
  switch (first.text) {
    case "if":
      return parseIf(syntax, first);
    case "either":
      return parseEither(syntax, first);
    case "while":
      return { kind: "while", test: parseCondition(syntax), body: parseBlock(syntax, first) };
    case "with":
      if (syntax.braces) reader.take("(");
      return parseWith(syntax, first);
    case "await":
    case "when":
      return { kind: "await", value: reader.expression() };
    case "print":
    case "assert":
      return { kind: first.text, value: reader.expression() };
    case "skip":
    case "return":
      return { kind: first.text };
    case "goto":
      return { kind: "goto", target: parseTarget(reader) };
    case "call":
      return parseCall(syntax);
    default:
      if (reader.peek() === "(") return { kind: "macro", macro: first, arguments: parseArguments(reader) };
      return { kind: "assign", assignments: parseAssignments(reader, first) };
  }
}

function parseCondition({ reader, braces }: Syntax): Block {
  if (braces) reader.take("(");
  const test = reader.expression();
  if (braces) reader.take(")");
  return test;
}

/** Parses `do ... end while`, or in C-syntax one statement or a `{ }`. */
function parseBlock(syntax: Syntax, first: Token): readonly Statement[] {
  const { reader, braces } = syntax;
  if (braces) return parseStatement(syntax);
  reader.take("do");
  const statements = parseStatements(syntax);
  if (statements.length === 0) reader.refuse("a statement");
  reader.close(first);
  return statements;
}

/** Parses the rest of an `if` or `elsif`. */
function parseIf(syntax: Syntax, first: Token): Action {
  const { reader, braces } = syntax;
  const test = parseCondition(syntax);
  if (braces) {
    const then = parseStatement(syntax);
    return { kind: "if", test, then, else: reader.skip("else") ? parseStatement(syntax) : [] };
  }
  reader.take("then");
  const then = parseStatements(syntax);
  if (reader.peek() === "elsif") {
    const at = reader.next("");
    const inner = parseIf(syntax, first); // reads the 'end if' of both
    return { kind: "if", test, then, else: [{ label: null, at, calledAt: null, span: reader.spanFrom(at), ...inner }] };
  }
  const otherwise = reader.skip("else") ? parseStatements(syntax) : [];
  reader.close(first);
  return { kind: "if", test, then, else: otherwise };
}

function parseEither(syntax: Syntax, first: Token): Action {
  const { reader, braces } = syntax;
  const branches: (readonly Statement[])[] = [];
  do {
    const branch = braces ? parseStatement(syntax) : parseStatements(syntax);
    if (branch.length === 0) reader.refuse("a statement");
    branches.push(branch);
  } while (reader.skip("or"));
  if (!braces) reader.close(first);
  if (branches.length === 1) throw new Refusal(plusCalDiagnostic("E145", undefined, first.span));
  return { kind: "either", branches };
}

/** Parses the rest of a `with`. Several bindings become nested statements. */
function parseWith(syntax: Syntax, first: Token): Action {
  const { reader, braces } = syntax;
  const variable = reader.name("a name to bind");
  const relation = parseRelation(reader);
  const value = reader.expression();
  // the separator is optional after the last binding
  const isAtEnd = reader.peek() === "do" || (braces && reader.peek() === ")");
  if (!isAtEnd) reader.separator();
  if (reader.peek() === (braces ? ")" : "do")) {
    if (braces) reader.take(")");
    return { kind: "with", variable: variable.text, relation, value, body: parseBlock(syntax, first) };
  }
  const at = variable;
  const inner = parseWith(syntax, first);
  const body = [{ label: null, at, calledAt: null, span: reader.spanFrom(at), ...inner }];
  return { kind: "with", variable: variable.text, relation, value, body };
}

/** Parses `=` or `\in`. */
export function parseRelation(reader: TokenReader): "=" | "\\in" {
  return reader.take("=", "\\in", "∈").text === "=" ? "=" : "\\in";
}

function parseArguments(reader: TokenReader): readonly Block[] {
  reader.take("(");
  const values: Block[] = [];
  if (reader.skip(")")) return values;
  do values.push(reader.expression());
  while (reader.skip(","));
  reader.take(")");
  return values;
}

/** Parses the rest of a `call`. A `return` or `goto` directly after it belongs to the same step. */
function parseCall({ reader }: Syntax): Action {
  const procedure = reader.name("a procedure").text;
  const call = { kind: "call", procedure, arguments: parseArguments(reader) } as const;
  const follows = reader.peek() === ";" ? reader.peek(1) : "";
  if (follows !== "return" && follows !== "goto") return { ...call, after: { kind: "next" } };
  reader.take(";");
  reader.take(follows);
  return {
    ...call,
    after: follows === "return" ? { kind: "return" } : { kind: "goto", target: parseTarget(reader) },
  };
}

/** Parses the target of a `goto`: a label, which may be quoted. */
function parseTarget(reader: TokenReader): Token {
  const quoted = /^"(\w+)"$/.exec(reader.peek());
  return quoted === null ? reader.name("a label") : { ...reader.next("a label"), text: quoted[1] };
}

/** Finds the `=` of `x = e` written for `x := e`. An `=` inside an index is a comparison, and is skipped. */
function findEqualsSign(tokens: Block): Token | undefined {
  let depth = 0;
  return tokens.find(({ text }) => {
    if (text === "[") depth++;
    else if (text === "]") depth--;
    return text === "=" && depth === 0;
  });
}

/** Parses `x[i] := e || y := f`, whose first token has been consumed. */
function parseAssignments(reader: TokenReader, first: Token): readonly Assignment[] {
  const assignments: Assignment[] = [];
  for (let variable = first; ; variable = reader.name("a variable")) {
    const part = reader.expression(true);
    const equals = findEqualsSign(part);
    if (equals !== undefined) throw new Refusal(plusCalDiagnostic("E158", undefined, equals.span));
    reader.take(":=", "≔");
    assignments.push({ variable, part, value: reader.expression() });
    if (!reader.skip("||") && !reader.skip("‖")) return assignments;
  }
}
