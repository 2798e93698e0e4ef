import type { Sources } from "../../core/diagnostic/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { type ActionScope, boundText, namesLocal, scopeOfCall, withBindings } from "./action-scope.ts";

/** A thing that an action makes true: `v \in decision` of `decision' = decision \union {v}`. */
interface Effect {
  readonly text: string;
  readonly locals: ReadonlySet<LocalId>;
}

/** More of them cost more than they help. */
const mostTexts = 40;

/** Claims that what an action waited for is still so, where its effect is there: `\A v \in Value : v \in decision => \E Q
 *  \in Quorum : <<Q, v>> \in decide`. Some are invariants. They speak of quorums by their names, where a search on single
 *  bits names the members. */
export function effectTexts(program: Program, next: Expr, sources: Sources): readonly string[] {
  const found = new Set<string>();
  const textOf = (e: Expr): string => sources.get(e.span.file)?.slice(e.span.start, e.span.end) ?? "";
  const isPlain = (e: Expr): boolean => textOf(e) !== "" && !textOf(e).includes("\n") && !namesLocal(program, e);

  /** That all of `chosen` are so where the effect is there. */
  const claim = (effect: Effect, chosen: readonly Expr[], guards: readonly Expr[], scope: ActionScope): void => {
    const known = effect.locals;
    const keys = [...known].map((id) => scope.get(id));
    const others = [...new Set(chosen.flatMap((guard) => [...freeLocals(guard).keys()]))].filter(
      (id) => !known.has(id),
    );
    const values = new Map(others.map((id) => [id, valueOf(id, guards, known)]));
    const bound = others.filter((id) => values.get(id) === null).map((id) => scope.get(id));
    if (keys.includes(undefined) || bound.includes(undefined) || found.size >= mostTexts) return;
    const listed = (some: typeof keys): string => boundText(some.filter((one) => one !== undefined));
    const all = keys.length === 0 ? "" : `\\A ${listed(keys)} : `;
    const some = bound.length === 0 ? "" : `\\E ${listed(bound)} : `;
    const texts = chosen.map((guard) =>
      textWith(guard, (id) => {
        const value = values.get(id) ?? null;
        return value === null ? null : /^\w[\w.[\],]*$/.test(textOf(value)) ? textOf(value) : `(${textOf(value)})`;
      }),
    );
    const whole = texts.length === 1 ? texts : texts.map((text) => (isAtom(text) ? text : `(${text})`));
    found.add(`${all}${effect.text} => ${some}${whole.join(" /\\ ")}`);
  };

  /** Each guard by itself, and those together that speak of one thing that is not in the effect. */
  const claims = (effect: Effect, guards: readonly Expr[], scope: ActionScope): void => {
    const plain = guards.filter((guard) => isPlain(guard) && !isDefinition(guard));
    for (const guard of plain) claim(effect, [guard], guards, scope);
    const open = plain.filter((guard) => [...freeLocals(guard).keys()].some((id) => !effect.locals.has(id)));
    if (open.length > 1) claim(effect, open, guards, scope);
  };

  /** The text of an expression, with others in place of some of its locals. */
  const textWith = (e: Expr, replaced: (id: LocalId) => string | null): string => {
    const { start } = e.span;
    let text = textOf(e);
    const places = [...localsIn(e)].sort((x, y) => y.span.start - x.span.start);
    for (const { id, span } of places) {
      const other = replaced(id);
      if (other !== null) text = `${text.slice(0, span.start - start)}${other}${text.slice(span.end - start)}`;
    }
    return text;
  };

  /** What an assignment `x' = e` makes true. */
  const effectsOf = (e: Expr): readonly Effect[] => {
    if (e.kind !== "builtin" || e.operator !== "=") return [];
    const [left, right] = e.arguments;
    if (left.kind !== "prime" || left.body.kind !== "variable" || right.kind === "lambda") return [];
    const { name } = program.variables[left.body.variable];
    if (right.kind !== "except") return effectsAt(name, [], right);
    return right.updates.flatMap(({ path, value }) => {
      if (!path.every(isPlain)) return [];
      const at = path.map((key) =>
        key.kind === "literal" && typeof key.value === "string" ? `.${key.value}` : `[${textOf(key)}]`,
      );
      return effectsAt(`${name}${at.join("")}`, path, value);
    });
  };

  const effectsAt = (place: string, path: readonly Expr[], value: Expr): readonly Effect[] => {
    const effect = (text: string, parts: readonly Expr[]): Effect => ({
      text,
      locals: new Set([...path, ...parts].flatMap((part) => [...freeLocals(part).keys()])),
    });
    if (value.kind === "literal") return isPlain(value) ? [effect(`${place} = ${textOf(value)}`, [])] : [];
    if (value.kind !== "builtin" || value.operator !== "\\union") return [];
    return value.arguments.flatMap((part) =>
      part.kind === "set"
        ? part.elements.filter(isPlain).map((element) => effect(`${textOf(element)} \\in ${place}`, [element]))
        : [],
    );
  };

  const walk = (e: Expr, scope: ActionScope, guards: readonly Expr[], depth: number): void => {
    if (depth > 20 || !mentionsPrime(program, e)) return;
    switch (e.kind) {
      case "and": {
        const all = [...guards, ...e.items.filter((item) => !mentionsPrime(program, item))];
        return e.items.forEach((item) => walk(item, scope, all, depth + 1));
      }
      case "or":
        return e.items.forEach((item) => walk(item, scope, guards, depth + 1));
      case "exists":
        return walk(e.body, withBindings(program, sources, e.bindings, scope), guards, depth + 1);
      case "apply": {
        const definition = program.definitions[e.definition];
        const inner = scopeOfCall(definition, e, scope);
        return inner === null ? undefined : walk(definition.body, inner, [], depth + 1);
      }
      default:
        for (const effect of effectsOf(e)) claims(effect, guards, scope);
    }
  };

  walk(next, new Map(), [], 0);
  return [...found];
}

/** What a guard `x = e` says that a local is, in terms of `known`. */
function valueOf(id: LocalId, guards: readonly Expr[], known: ReadonlySet<LocalId>): Expr | null {
  for (const guard of guards) {
    if (guard.kind !== "builtin" || guard.operator !== "=") continue;
    const [a, b] = guard.arguments;
    for (const [one, other] of [
      [a, b],
      [b, a],
    ] as const) {
      const isIt = one.kind === "local" && one.id === id && other.kind !== "lambda";
      if (isIt && [...freeLocals(other).keys()].every((local) => known.has(local))) return other;
    }
  }
  return null;
}

/** Does a guard say what a local is, as `vs = votes[n]` does? */
const isDefinition = (guard: Expr): boolean =>
  guard.kind === "builtin" && guard.operator === "=" && guard.arguments.some(({ kind }) => kind === "local");

/** Can it stand in a conjunction without parentheses? */
const isAtom = (text: string): boolean => /^[^\\=~]*(?:\\(?:not)?in\b[^\\=~]*)?$/.test(text);

/** All references to locals in the text of an expression. */
function localsIn(e: Argument): readonly Extract<Expr, { kind: "local" }>[] {
  return e.kind === "local" ? [e] : children(e).flatMap(localsIn);
}
