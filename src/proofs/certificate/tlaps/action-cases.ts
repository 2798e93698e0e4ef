import type { Expr, LocalId, Program } from "../../../core/ir/ir.ts";
import { substitute } from "../../../core/ir/substitute.ts";
import { inlineText } from "../../../frontend/print/index.ts";

/** One disjunct of Next, as a case of a proof. */
export interface ActionCase {
  /** The bindings of the action's variables, such as `n \in Node`. */
  readonly bound: readonly string[];
  /** The action, such as `SendVote(n, p)`. */
  readonly text: string;
  readonly expr: Expr;
}

export interface ActionCases {
  readonly cases: readonly ActionCase[];
  /** The names of the definitions that were unfolded into these cases. */
  readonly unfolded: ReadonlySet<string>;
}

/** A longer disjunct is referred to by the name of its enclosing definition. */
const maxWidth = 80;

/**
 * Splits a next-state relation into its disjuncts, looking through `\E` and definitions, and prints each. If a disjunct
 * cannot be printed on one line, the definition around it stays one case. Returns null if that fails too.
 */
export function actionCases(program: Program, next: Expr): ActionCases | null {
  const unfolded = new Set<string>();

  const casesOf = (e: Expr, bound: readonly string[], locals: Locals): readonly ActionCase[] | null => {
    if (e.kind === "or") {
      const lists = e.items.map((item) => casesOf(item, bound, locals));
      return lists.includes(null) ? null : lists.flatMap((list) => list ?? []);
    }
    if (e.kind === "exists") {
      const inner = new Map(locals);
      const newBindings = e.bindings.flatMap(({ variable: { id, name, tuple }, set }) => {
        const text = tuple === null ? inlineText(program, set, Infinity, locals) : null;
        inner.set(id, freshName(name, program, inner));
        return text === null ? [] : [`${inner.get(id)} \\in ${text}`];
      });
      return newBindings.length < e.bindings.length ? null : casesOf(e.body, [...bound, ...newBindings], inner);
    }
    const text = inlineText(program, e, e.kind === "apply" ? Infinity : maxWidth, locals);
    const whole = text === null ? null : [{ bound, text, expr: e }];
    if (e.kind !== "apply") return whole;
    const { id, name, parameters, captured, recursive, body } = program.definitions[e.definition];
    const values = new Map(
      e.arguments.flatMap((x, i) => (x.kind === "lambda" ? [] : [[parameters[i].id, x] as const])),
    );
    if (recursive || captured > 0 || values.size < parameters.length || !program.namespace.definitions.has(id))
      return whole;
    const cases = casesOf(substitute(body, values), bound, locals);
    // unfold the definition only if that gives several cases, or binds further variables
    if (cases === null || (cases.length < 2 && cases[0]?.bound.length === bound.length)) return whole;
    unfolded.add(name);
    return cases;
  };

  const cases = casesOf(next, [], new Map());
  return cases === null ? null : { cases, unfolded };
}

type Locals = ReadonlyMap<LocalId, string>;

function freshName(preferredName: string, { namespace }: Program, locals: Locals): string {
  let name = preferredName;
  for (let i = 2; namespace.taken.has(name) || [...locals.values()].includes(name); i++) name = `${preferredName}_${i}`;
  return name;
}
