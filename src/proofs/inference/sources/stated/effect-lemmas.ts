import { bind, call, field, junction, select } from "../../../../core/ir/build.ts";
import { freeLocals } from "../../../../core/ir/free-locals.ts";
import type { Expr, LocalId, Program } from "../../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../../core/ir/mentions-prime.ts";
import { reachable } from "../../../../core/ir/reachable.ts";
import { substitute } from "../../../../core/ir/substitute.ts";
import { printExpression } from "../../../../frontend/print/index.ts";
import { type ActionScope, bindingsIn, unfoldAction, withBindings } from "./action-scope.ts";

/** Limits on the number of candidates and on the nodes of a guard. Beyond them, the cost outweighs the benefit. */
const maxLemmas = 40;
const maxGuardSize = 40;
/** The search through Next ends at this nesting depth. */
const maxDepth = 20;

/**
 * Returns printable candidate invariants which say that an action's guards still hold wherever its effect does. For
 * example, if an action adds `v` to `decision` once a quorum has voted for it:
 *
 * `\A v \in Value : v \in decision => \E Q \in Quorum : <<Q, v>> \in decide`
 *
 * Such candidates quantify over quorums, whereas a search on state bits names their members.
 */
export function effectLemmas(program: Program, next: Expr): readonly Expr[] {
  const found = new Map<string, Expr>(); // keyed by text, since several actions may give the same lemma

  /**
   * Adds `effect => concluded`. The locals of the effect are quantified universally. Any other local is replaced by its
   * definition in the guards, or else quantified existentially.
   */
  const addLemma = (effect: Expr, concluded: readonly Expr[], guards: readonly Expr[], scope: ActionScope): void => {
    const known = new Set(freeLocals(effect).keys());
    const conclusion = junction("and", concluded);
    const otherLocals = [...freeLocals(conclusion).keys()].filter((id) => !known.has(id));
    const values = new Map(
      otherLocals.flatMap((id) => definitionsOf(id, guards, known).map((value) => [id, value] as const)),
    );
    const open = otherLocals.filter((id) => !values.has(id));
    const universal = bindingsIn(scope, known);
    const existential = bindingsIn(scope, open);
    if (universal === null || existential === null || found.size >= maxLemmas) return;
    const lemma = bind(
      "forall",
      universal,
      call("=>", effect, bind("exists", existential, substitute(conclusion, values))),
    );
    const printed = printExpression(program, lemma);
    if (printed.kind === "printed") found.set(printed.text, lemma);
  };

  /** Adds a lemma for each guard, and one for the conjunction of the guards that use a local not in the effect. */
  const addLemmas = (effect: Expr, guards: readonly Expr[], scope: ActionScope): void => {
    const plain = guards.filter((guard) => [...reachable(guard)].length <= maxGuardSize && !isDefinition(guard));
    for (const guard of plain) addLemma(effect, [guard], guards, scope);
    const open = plain.filter((guard) => [...freeLocals(guard).keys()].some((id) => !freeLocals(effect).has(id)));
    if (open.length > 1) addLemma(effect, open, guards, scope);
  };

  const walk = (e: Expr, scope: ActionScope, guards: readonly Expr[], depth: number): void => {
    if (depth > maxDepth || !mentionsPrime(program, e)) return;
    if (e.kind === "exists") return walk(e.body, withBindings(e.bindings, scope), guards, depth + 1);
    if (e.kind === "apply") {
      const inner = unfoldAction(program, e, scope);
      return inner === null ? undefined : walk(inner.body, inner.scope, [], depth + 1);
    }
    if (e.kind !== "and" && e.kind !== "or") return effectsOf(e).forEach((effect) => addLemmas(effect, guards, scope));
    const localGuards = e.kind === "and" ? e.items.filter((item) => !mentionsPrime(program, item)) : [];
    for (const item of e.items) walk(item, scope, [...guards, ...localGuards], depth + 1);
  };

  walk(next, new Map(), [], 0);
  return [...found.values()];
}

/** Returns the facts that an assignment establishes: `v \in decision` for `decision' = decision \union {v}`. */
function effectsOf(e: Expr): readonly Expr[] {
  if (e.kind !== "builtin" || e.operator !== "=") return [];
  const [left, right] = e.arguments;
  if (left.kind !== "prime" || left.body.kind !== "variable" || right.kind === "lambda") return [];
  if (right.kind !== "except") return effectsAt(left.body, right);
  const at = (f: Expr, key: Expr): Expr => (key.kind === "literal" ? field(f, key.value) : select(f, key));
  return right.updates.flatMap(({ path, value }) => effectsAt(path.reduce(at, left.body), value));
}

/** Returns the facts that hold after `target` is assigned a literal, or a union with listed elements. */
function effectsAt(target: Expr, value: Expr): readonly Expr[] {
  if (value.kind === "literal") return [call("=", target, value)];
  if (value.kind !== "builtin" || value.operator !== "\\union") return [];
  return value.arguments.flatMap((part) =>
    part.kind === "set" ? part.elements.map((x) => call("\\in", x, target)) : [],
  );
}

/** Returns `e` of the first guard `x = e` that defines the local in terms of `known`, if there is one. */
function definitionsOf(id: LocalId, guards: readonly Expr[], known: ReadonlySet<LocalId>): readonly Expr[] {
  return guards
    .flatMap((guard) => (guard.kind === "builtin" && guard.operator === "=" ? [guard.arguments] : []))
    .flatMap((sides) =>
      sides.filter((_, i) => sides.some((one, j) => j !== i && one.kind === "local" && one.id === id)),
    )
    .flatMap((e) => (e.kind !== "lambda" && [...freeLocals(e).keys()].every((local) => known.has(local)) ? [e] : []))
    .slice(0, 1);
}

/** Whether a guard defines a local, as `vs = votes[n]` does. */
const isDefinition = (guard: Expr): boolean =>
  guard.kind === "builtin" && guard.operator === "=" && guard.arguments.some(({ kind }) => kind === "local");
