import { lookUp, type Part, unfold } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Binding, Expr, Program } from "../../core/ir/ir.ts";
import { sourceText } from "../../eval/problem/source-text.ts";

/** One way to take a step, as a proof assumes it. */
export interface ActionCase {
  /** `n \in Node`, for the variables that the action is taken with. */
  readonly bound: readonly string[];
  /** `SendVote(n, p)` */
  readonly text: string;
  readonly expr: Expr;
}

export interface ActionCases {
  readonly cases: readonly ActionCase[];
  /** Names of definitions that consist of these cases. */
  readonly seenThrough: ReadonlySet<string>;
}

/** The actions that a next-state relation is a disjunction of, each with its text in the scope of the module. An
 *  action that cannot be said so stays a part of the definition around it. Null: not even that can be. */
export function actionCases(program: Program, next: Expr, sources: Sources): ActionCases | null {
  const seenThrough = new Set<string>();

  const casesOf = (part: Part, bound: readonly Bound[]): readonly ActionCase[] | null => {
    const { expr, frames } = part;
    switch (expr.kind) {
      case "or":
        return joined(expr.items.map((item) => casesOf({ expr: item, frames }, bound)));
      case "exists": {
        const more = expr.bindings.map((binding) => boundIn(binding, part));
        const all = [...bound, ...more];
        if (new Set(all.map(({ name }) => name)).size < all.length || more.some(({ set }) => set === "")) return null;
        return casesOf({ expr: expr.body, frames }, all);
      }
      case "apply": {
        const inner = unfold(program, part);
        const { name, local, captured } = program.definitions[expr.definition];
        const cases = inner === null || local === true || captured > 0 ? null : casesOf(inner, bound);
        if (cases === null || (cases.length < 2 && cases[0]?.bound.length === bound.length)) return only(part, bound);
        seenThrough.add(name);
        return cases;
      }
      default:
        return sources.get(expr.span.file)?.slice(expr.span.start, expr.span.end).includes("\n") === false
          ? only(part, bound)
          : null;
    }
  };

  const boundIn = ({ variable, set }: Binding, { frames }: Part): Bound => ({
    name: variable.name,
    set: variable.tuple === null ? sourceText({ expr: set, frames }, sources) : "",
  });

  /** Steps of an algorithm have the places of its labels, so the text of an application is made from its parts. */
  const textOf = ({ expr, frames }: Part): string => {
    if (expr.kind === "local" && lookUp(frames, expr.id) === null) return expr.name;
    const name = expr.kind === "apply" ? program.definitions[expr.definition].name : "";
    if (expr.kind !== "apply" || !/^[\w!]+$/.test(name)) return sourceText({ expr, frames }, sources);
    const texts = expr.arguments.map((e) => (e.kind === "lambda" ? "" : textOf({ expr: e, frames })));
    return texts.length === 0 ? name : texts.includes("") ? "" : `${name}(${texts.join(", ")})`;
  };

  const only = (part: Part, bound: readonly Bound[]): readonly ActionCase[] | null => {
    const text = textOf(part);
    return text === "" ? null : [{ bound: bound.map(({ name, set }) => `${name} \\in ${set}`), text, expr: part.expr }];
  };

  const cases = casesOf({ expr: next, frames: [] }, []);
  return cases === null ? null : { cases, seenThrough };
}

interface Bound {
  readonly name: string;
  readonly set: string;
}

function joined(lists: readonly (readonly ActionCase[] | null)[]): readonly ActionCase[] | null {
  const found = lists.flatMap((list) => list ?? []);
  return lists.includes(null) ? null : found;
}
