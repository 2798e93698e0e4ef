// Many instances of an action repeat a test, such as whether a quorum has answered one server. Like NOTE(shared), this
// encodes it once for the same values of its locals, without a path condition.
import { functionBehind } from "../../../../../encodings/tla/actions/action-select.ts";
import { valuesOf } from "../../../../../encodings/tla/apply-definition.ts";
import { type Context, derive, type Failure, fail, joinFailures } from "../../../../../encodings/tla/context.ts";
import { bind, type Environment, lookup } from "../../../../../encodings/tla/environment.ts";
import type { Machine } from "../../../../../encodings/tla/index.ts";
import { emptyPath } from "../../../../../encodings/tla/path.ts";
import { leadsTo } from "../../../../../encodings/tla/see-through.ts";
import { reachesEnabled } from "../../../../../encodings/tla/static.ts";
import { partsOf } from "../../../../../encodings/tla/values/parts.ts";
import type { Sym } from "../../../../../encodings/tla/values/sym.ts";
import { remember } from "../../../../base/remember.ts";
import { freeLocals, type LocalReference } from "../../../../core/ir/free-locals.ts";
import type { Expr } from "../../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../../core/ir/mentions-prime.ts";
import { unlessRefused } from "./is-refusal.ts";
import type { Test } from "./tests.ts";

interface Shared {
  readonly test: Test;
  readonly failures: readonly Failure[];
}

/** A test is shared from its second use on, unless it needs its path condition. */
type Entry = "used once" | "needs path" | Shared;

/** For each expression, its entries by the values of its locals. */
const entriesOf = remember(
  (_: Machine) => remember((_: Expr) => new Map<string, Entry>()),
  new WeakMap<Machine, (e: Expr) => Map<string, Entry>>(),
);

/** Returns `encode(cx)`, which encodes the test `e`. Precondition: all calls for one machine have the same state. */
export function sharedTest(cx: Context, e: Expr, encode: (cx: Context) => Test): Test {
  const locals = localsOf(cx, e);
  if (locals === null) return encode(cx);
  const entries = entriesOf(cx.machine)(e);
  let entry = entries.get(locals.key);
  if (entry === undefined) {
    const doubts = cx.machine.doubts.length;
    entries.set(locals.key, "needs path");
    const test = encode(cx);
    // without the path, a doubt would also trap the states that never get to the test
    if (cx.machine.doubts.length === doubts) entries.set(locals.key, "used once");
    return test;
  }
  if (entry === "used once") {
    entries.set(locals.key, "needs path");
    entry = withoutPath(derive(cx, { env: locals.env }), encode);
    entries.set(locals.key, entry);
  }
  if (entry === "needs path") return encode(cx);
  for (const { guard, kind, span } of entry.failures) fail(cx, guard, kind, span);
  return entry.test;
}

function withoutPath(cx: Context, encode: (cx: Context) => Test): Shared | "needs path" {
  const failures: Failure[] = [];
  const test = unlessRefused(() => encode(derive(cx, { path: emptyPath, caller: null, failures })));
  // the path may end a recursion
  return test === undefined ? "needs path" : { test, failures: joinFailures(cx.m.terms, failures) };
}

/** Binds the free locals of `e` to their values. Returns null unless those and the current state determine the test. */
function localsOf(cx: Context, e: Expr): { readonly env: Environment | null; readonly key: string } | null {
  const locals = [...freeLocals(e).values()];
  // an operator has no value, and its arguments may be bound only inside `e`
  if (locals.some(({ kind }) => kind === "apply-local")) return null;
  if (leadsTo(cx, e, mentionsPrime) || leadsTo(cx, e, reachesEnabled)) return null;
  const values = valuesOf(cx, locals);
  if (values === null || locals.some((local, i) => hidesWays(cx, local, values[i]))) return null;
  return {
    env: locals.reduce<Environment | null>(
      (env, { id }, i) => bind(env, id, { kind: "value", value: values[i] }),
      null,
    ),
    key: values.map(({ id }) => id).join(),
  };
}

/** Whether a local may stand for a formula, or for a function of formulas, which can be true in several ways. */
function hidesWays(cx: Context, local: LocalReference, value: Sym): boolean {
  if (lookup(cx.env, local.id, local.name).kind === "value") return false;
  return functionBehind(cx, local) !== null || partsOf(value).some((part) => mayBeBoolean(part.value));
}

function mayBeBoolean(value: Sym): boolean {
  if (value.kind === "choice") return value.alternatives.some((alternative) => mayBeBoolean(alternative.value));
  return value.kind === "bool" || (value.kind === "ground" && typeof value.value === "boolean");
}
