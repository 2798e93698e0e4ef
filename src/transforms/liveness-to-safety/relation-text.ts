import type { Sources } from "../../core/diagnostic/index.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";

/** How an action says what it does of an earlier state. */
export interface EarlierState {
  /** The record of the earlier state. */
  readonly mark: string;
  /** The instance of the spec with that state in place of its variables. */
  readonly instance: string;
}

/** An action as a predicate of two states that need not follow one another: `count' < count` becomes `count <
 *  mark.count`. Null: it cannot be said in this way. Whoever uses the text has to check what it says. */
export function relationText(
  program: Program,
  action: Expr,
  sources: Sources,
  { mark, instance }: EarlierState,
): string | null {
  const textOf = ({ span }: Argument): string => sources.get(span.file)?.slice(span.start, span.end) ?? "";
  const changes: { readonly start: number; readonly end: number; readonly text: string }[] = [];
  const visit = (e: Argument): boolean => {
    const put = (text: string): boolean => changes.push({ ...e.span, text }) > 0;
    switch (e.kind) {
      case "prime":
        return put(/^\w+$/.test(textOf(e.body)) ? textOf(e.body) : `(${textOf(e.body)})`);
      case "variable":
        return put(`${mark}.${program.variables[e.variable].name}`);
      case "apply": {
        const { level, name, captured, parameters } = program.definitions[e.definition];
        if (level === 0) return children(e).every(visit);
        return level === 1 && captured === 0 && parameters.length === 0 && put(`${instance}!${name}`);
      }
      case "unchanged":
      case "enabled":
      case "box-action":
      case "angle-action":
      case "temporal":
        return false;
      default:
        return children(e).every(visit);
    }
  };
  const source = textOf(action);
  if (source === "" || source.includes("\n") || !visit(action)) return null;
  const { start } = action.span;
  return changes
    .sort((a, b) => b.start - a.start)
    .reduce(
      (text, change) => text.slice(0, change.start - start) + change.text + text.slice(change.end - start),
      source,
    );
}
