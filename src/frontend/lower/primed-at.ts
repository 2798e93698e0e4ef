// The IR binds the `@` of an EXCEPT to a value, which a prime does not change. In TLA+ it abbreviates an expression:
// in `[[last |-> n] EXCEPT !.last = @']`, `@'` is `n'`. So a primed `@` becomes a LET definition, and so does one
// that `\cdot` or ENABLED may evaluate in other states.
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalDefinition, LocalId } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { isPrimed } from "../../core/ir/mentions-prime.ts";
import { reachable } from "../../core/ir/reachable.ts";

type Except = Extract<Expr, { kind: "except" }>;

const isComposition = (e: Argument): boolean => e.kind === "builtin" && e.operator === "\\cdot";
const isCall = (e: Argument): boolean => (e.kind === "apply" || e.kind === "apply-local") && e.arguments.length > 0;

/** Returns each `@` in these definitions that may occur in an operand of `\cdot`, or under an ENABLED that rebinds a
 *  primed variable in it. Calls are not followed: any may lead to such a place. */
export function reboundAts(bodies: readonly Expr[]): ReadonlySet<LocalId> {
  const excepts: Except[] = [];
  let composes = false;
  for (const body of bodies)
    for (const e of reachable(body)) {
      if (e.kind === "except") excepts.push(e);
      composes ||= isComposition(e);
    }
  const mayRebind = ({ base }: Except, e: Argument): boolean =>
    isComposition(e) || e.kind === "enabled" || (isCall(e) && (composes || reachable(base).some(isPrimed)));
  const updates = excepts.flatMap((except) =>
    except.updates.filter(
      ({ at, value }) => freeLocals(value).has(at) && reachable(value).some((e) => mayRebind(except, e)),
    ),
  );
  return new Set(updates.map(({ at }) => at));
}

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
