import type { Sources } from "../../core/diagnostic/index.ts";
import { isName } from "../../core/ir/is-name.ts";
import type { Argument, Expr } from "../../core/ir/ir.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { printValue } from "../../core/value/print.ts";

/** A spec that texts are taken from: the scope of its root module, and the texts of its files. */
export interface Scope {
  readonly lowered: Lowered;
  readonly sources: Sources;
  /** Names of the variables of the spec. */
  readonly variables: readonly string[];
  /** Names that a module which extends it does not use for anything else. */
  readonly taken: ReadonlySet<string>;
}

/** The expression in brackets, or a name or value, as a module that extends the root module can write it; null where
 *  there is none. Names and what the language adds are put together, everything else is taken from the source: whoever
 *  uses the text has to read it again and compare. */
export function expressionText(scope: Scope, e: Argument): string | null {
  const { program } = scope.lowered;
  const joined = (parts: readonly Argument[], separator: string): string | null => {
    const texts = parts.map((part) => expressionText(scope, part));
    return texts.includes(null) ? null : texts.join(separator);
  };
  switch (e.kind) {
    case "local":
      return e.name;
    case "variable":
      return program.variables[e.variable].name;
    case "literal":
      return typeof e.value === "object" ? sourceText(scope, e) : printValue(e.value);
    case "apply": {
      const { name, captured } = program.definitions[e.definition];
      const isKnown = scope.lowered.find(name)?.id === e.definition && e.anew !== true && captured === 0;
      if (!isKnown) return sourceText(scope, e);
      const args = joined(e.arguments, ", ");
      return isName(program, e) ? name : args === null ? null : `${name}(${args})`;
    }
    case "tuple": {
      const elements = joined(e.elements, ", ");
      return elements === null ? null : `<<${elements}>>`;
    }
    case "enabled": {
      const body = expressionText(scope, e.body);
      return body === null ? null : `(ENABLED ${body})`;
    }
    case "angle-action": {
      const [action, subscript] = [expressionText(scope, e.action), expressionText(scope, e.subscript)];
      return action === null || subscript === null ? null : `<<${action}>>_${subscript}`;
    }
    case "and":
    case "or": {
      const isMade = e.items.length > 1 && e.items[0].span.end === e.span.end;
      const items = isMade ? joined(e.items, e.kind === "and" ? " /\\ " : " \\/ ") : null;
      return isMade ? items && `(${items})` : sourceText(scope, e);
    }
    case "let":
      return e.span.end === e.body.span.end && e.span.start === e.body.span.start
        ? letText(scope, e)
        : sourceText(scope, e);
    default:
      return sourceText(scope, e);
  }
}

/** A LET that stands for what the expression is written under. */
function letText(scope: Scope, { definitions, body }: Extract<Expr, { kind: "let" }>): string | null {
  const lines = definitions.map(({ name, parameters, body: meaning }) => {
    const text = expressionText(scope, meaning);
    const given = parameters.length === 0 ? "" : `(${parameters.map((p) => p.name).join(", ")})`;
    return text === null ? null : `${name}${given} == ${text}`;
  });
  const inner = expressionText(scope, body);
  return inner === null || lines.includes(null) ? null : `(LET ${lines.join(" ")} IN ${inner})`;
}

/** The text in its file, where it has several lines at the column that it has there, so that lists of conjuncts stay as
 *  they are. */
function sourceText({ sources }: Scope, { span: { file, start, end } }: Argument): string | null {
  const source = sources.get(file);
  if (source === undefined || start === end) return null;
  const text = source.slice(start, end);
  if (!text.includes("\n")) return `(${text})`;
  const column = start - (source.lastIndexOf("\n", start - 1) + 1);
  return `(\n${" ".repeat(column)}${text}\n  )`;
}
