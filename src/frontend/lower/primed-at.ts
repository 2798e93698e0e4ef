// The IR binds the `@` of an EXCEPT to a value, which a prime does not change. In TLA+ it abbreviates an expression:
// in `[[last |-> n] EXCEPT !.last = @']`, `@'` is `n'`. So a primed `@` becomes a LET definition.
import type { Expr, LocalDefinition, LocalId } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";

type Except = Extract<Expr, { kind: "except" }>;

/** Rewrites each update whose `@` is in `primed`: `[f EXCEPT ![k] = e]` becomes
 *  `LET whole == f  key == k IN [whole EXCEPT ![key] = LET @ == whole[key] IN e]`. */
export function definePrimedAts(e: Expr, primed: ReadonlySet<LocalId>, fresh: () => LocalId): Expr {
  const inner = mapParts(e, (part) => definePrimedAts(part, primed, fresh));
  if (inner.kind !== "except" || !inner.updates.some(({ at }) => primed.has(at))) return inner;
  const { span } = inner;
  const define = (id: LocalId, name: string, body: Expr): LocalDefinition => ({
    id,
    name,
    parameters: [],
    body,
    recursive: false,
    span,
  });
  const use = ({ id, name }: LocalDefinition): Expr => ({ kind: "local", id, name, span });
  const apply = (base: Expr, update: Except["updates"][number]): Expr => {
    const whole = define(fresh(), "whole", base);
    const keys = update.path.map((key) => define(fresh(), "key", key));
    const old = keys.reduce((f, key): Expr => ({ kind: "select", function: f, argument: use(key), span }), use(whole));
    const value: Expr = { kind: "let", definitions: [define(update.at, "old", old)], body: update.value, span };
    const updates = [{ ...update, path: keys.map(use), at: fresh(), value }];
    return { kind: "let", definitions: [whole, ...keys], body: { ...inner, base: use(whole), updates }, span };
  };
  return inner.updates.reduce(apply, inner.base);
}
