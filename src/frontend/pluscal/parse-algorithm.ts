import type { Span } from "../../base/span.ts";
import type { Token } from "./block.ts";
import { parseRelation, parseStatements, type Syntax } from "./parse-statement.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import { Refusal, TokenReader } from "./reader.ts";
import { type Algorithm, callsOf, type Macro, type Procedure, type Process, type Variable } from "./tree.ts";

/**
 * Parses an algorithm, starting at its name; `tokens` may continue after its end. `end` is the span after the last
 * token, and `fairBody` comes from the options. Throws a `Refusal` at the first syntax error. Source: the grammars of
 * the PlusCal manuals (p-syntax and c-syntax).
 */
export function parseAlgorithm(tokens: readonly Token[], fair: boolean, end: Span, fairBody = false): Algorithm {
  const reader = new TokenReader(tokens, end);
  const name = reader.name("the name of the algorithm");
  const syntax = { reader, braces: reader.skip("{") };
  const variables = startsVariables(reader) ? parseVariables(reader) : [];
  const definitions = parseDefinitions(syntax);
  const macros = repeated(reader, ["macro"], () => parseMacro({ ...syntax, inMacro: true }));
  const procedures = repeated(reader, ["procedure"], () => parseProcedure(syntax));
  const isFair = fairBody && skipFair(reader);
  const processes = repeated(reader, ["process", "fair"], () => parseProcess(syntax));
  const body = processes.length > 0 ? [] : parseBody(syntax, null);
  if (syntax.braces) reader.take("}");
  else {
    reader.take("end");
    reader.take("algorithm");
  }
  return {
    name,
    fair,
    fairBody: isFair,
    variables,
    definitions,
    macros,
    procedures,
    processes: processes.length > 0 ? processes : null,
    body,
  };
}

/** Parses items for as long as the next token is one of `starts`. */
function repeated<T>(reader: TokenReader, starts: readonly string[], parse: () => T): readonly T[] {
  const all: T[] = [];
  while (starts.includes(reader.peek())) all.push(parse());
  return all;
}

function startsVariables(reader: TokenReader): boolean {
  return reader.peek() === "variable" || reader.peek() === "variables";
}

function parseVariables(reader: TokenReader): readonly Variable[] {
  const ends = ["begin", "{", "procedure", "process", "fair", "define", "macro"];
  const variables: Variable[] = [];
  reader.take("variable", "variables");
  while (!ends.includes(reader.peek())) {
    variables.push(parseVariable(reader));
    reader.separator();
  }
  return variables;
}

function parseVariable(reader: TokenReader): Variable {
  const name = reader.name("a variable");
  if (!["=", "\\in", "∈"].includes(reader.peek())) return { name, relation: "=", value: null };
  return { name, relation: parseRelation(reader), value: reader.expression() };
}

function parseDefinitions({ reader, braces }: Syntax): Algorithm["definitions"] {
  if (!reader.skip("define")) return [];
  if (braces) reader.take("{");
  const definitions = reader.expression(true, true);
  if (braces) reader.take("}");
  else {
    reader.take("end");
    reader.take("define");
  }
  reader.skip(";");
  return definitions;
}

/** Consumes a `fair` or `fair+` that does not belong to a process, and returns whether there was one. */
function skipFair(reader: TokenReader): boolean {
  const isOfProcess = reader.peek(reader.peek(1) === "+" ? 2 : 1) === "process";
  if (isOfProcess || !reader.skip("fair")) return false;
  reader.skip("+");
  return true;
}

/**
 * Parses `begin ... end WORD` or `{ ... }`. `word` is null for the algorithm's own body, whose end the caller parses.
 */
function parseBody(syntax: Syntax, word: string | null): Algorithm["body"] {
  const { reader, braces } = syntax;
  reader.take(braces ? "{" : "begin");
  const body = parseStatements(syntax);
  if (braces) reader.take("}");
  else if (word !== null) {
    reader.take("end");
    reader.take(word);
  }
  if (word !== null) reader.skip(";");
  return body;
}

function parseMacro(syntax: Syntax): Macro {
  const { reader } = syntax;
  reader.take("macro");
  const name = reader.name("the name of the macro");
  const parameters = parseParameters(reader, () => reader.name("a parameter"));
  return { name, parameters, body: parseBody(syntax, "macro") };
}

function parseParameters<T>(reader: TokenReader, parse: () => T): readonly T[] {
  const parameters: T[] = [];
  reader.take("(");
  while (reader.peek() !== ")") {
    if (parameters.length > 0) reader.take(",");
    parameters.push(parse());
  }
  reader.take(")");
  return parameters;
}

function parseProcedure(syntax: Syntax): Procedure {
  const { reader } = syntax;
  const at = reader.take("procedure");
  const name = reader.name("the name of the procedure");
  const parameters = parseParameters(reader, () => parseVariable(reader));
  const variables = startsVariables(reader) ? parseVariables(reader) : [];
  const nondeterministic = [...parameters, ...variables].find(({ relation }) => relation !== "=")?.name;
  if (nondeterministic !== undefined)
    throw new Refusal(plusCalDiagnostic("E159", { name: nondeterministic.text }, nondeterministic.span));
  const body = parseBody(syntax, "procedure");
  return { at, name, parameters, variables, body, calls: callsOf(body) };
}

/** Parses `fair`, `fair+` or nothing. */
function parseFairness(reader: TokenReader): Process["fairness"] {
  if (!reader.skip("fair")) return "none";
  return reader.skip("+") ? "strong" : "weak";
}

function parseProcess(syntax: Syntax): Process {
  const { reader, braces } = syntax;
  const fairness = parseFairness(reader);
  const at = reader.take("process");
  if (braces) reader.take("(");
  const name = reader.name("the name of the process");
  const relation = parseRelation(reader);
  const id = reader.expression();
  if (braces) reader.take(")");
  const variables = startsVariables(reader) ? parseVariables(reader) : [];
  const body = parseBody(syntax, "process");
  return { at, name, fairness, relation, id, variables, body, calls: callsOf(body) };
}
