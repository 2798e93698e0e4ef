import { nearest } from "../../base/nearest.ts";
import { beside, type Block, substitute, type Token } from "./block.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import { Refusal } from "./reader.ts";
import {
  type Algorithm,
  type Assignment,
  type Macro,
  mapExpressions,
  mapParts,
  type Procedure,
  type Process,
  type Statement,
} from "./tree.ts";

/** Replaces each macro call by the macro's body. A macro may call the macros defined before it. */
export function expandMacros(algorithm: Algorithm): Algorithm {
  const macros = new Map<string, Macro>();
  for (const macro of algorithm.macros) {
    const { text: name, span } = macro.name;
    if (macros.has(name)) throw new Refusal(plusCalDiagnostic("E150", { kind: "macro", name }, span));
    macros.set(name, { ...macro, body: expand(macro.body, macros) });
  }
  const expanded = <P extends Procedure | Process>(part: P): P => ({ ...part, body: expand(part.body, macros) });
  return {
    ...algorithm,
    macros: [],
    procedures: algorithm.procedures.map(expanded),
    processes: algorithm.processes?.map(expanded) ?? null,
    body: expand(algorithm.body, macros),
  };
}

function expand(statements: readonly Statement[], macros: ReadonlyMap<string, Macro>): readonly Statement[] {
  return statements.flatMap((statement) =>
    statement.kind === "macro" ? inlineCall(statement, macros) : mapParts(statement, (part) => expand(part, macros)),
  );
}

/** Returns the body of the called macro with its arguments substituted. The first statement takes the call's label. */
function inlineCall(
  call: Extract<Statement, { kind: "macro" }>,
  macros: ReadonlyMap<string, Macro>,
): readonly Statement[] {
  const { text: name, span } = call.macro;
  const macro = macros.get(name);
  if (macro === undefined) {
    const near = nearest(name, [...macros.keys()])[0] ?? null;
    throw new Refusal(plusCalDiagnostic("E146", { kind: "macro", name, near }, span));
  }
  const wanted = macro.parameters.length;
  const given = call.arguments.length;
  if (wanted !== given) throw new Refusal(plusCalDiagnostic("E147", { kind: "macro", name, wanted, given }, call.span));
  const values = new Map(macro.parameters.map(({ text }, i) => [text, call.arguments[i]]));
  return macro.body.map((statement, i) => {
    const inner = instantiate(statement, values, call.at);
    return i === 0 ? { ...inner, label: call.label } : inner;
  });
}

function instantiate(statement: Statement, values: ReadonlyMap<string, Block>, calledAt: Token): Statement {
  const substituted = mapExpressions(
    { ...statement, calledAt },
    (expression) => substitute(expression, values),
    (assignment) => substituteTarget(assignment, values),
  );
  return mapParts(substituted, (part) => part.map((inner) => instantiate(inner, values, calledAt)));
}

/** Substitutes into the left side of an assignment: with the argument `x[i]` for `p`, `p[j]` becomes `x[i][j]`. */
function substituteTarget({ variable, part, value }: Assignment, values: ReadonlyMap<string, Block>): Assignment {
  const given = values.get(variable.text);
  const inner = part.length === 0 ? part : substitute(part, values);
  if (given === undefined) return { variable, part: inner, value };
  const [first, ...rest] = given;
  const startsWithName = first.kind === "word" && !/^[0-9]/.test(first.text);
  if (!startsWithName) {
    const argument = `'${given.map(({ text }) => text).join(" ")}'`;
    throw new Refusal(plusCalDiagnostic("E155", { name: variable.text, value: argument }, first.span));
  }
  return { variable: first, part: beside(shiftedToColumnZero(rest), inner), value };
}

function shiftedToColumnZero(block: Block): Block {
  const left = block[0]?.column ?? 0;
  return block.map((token) => ({ ...token, column: token.column - left }));
}
