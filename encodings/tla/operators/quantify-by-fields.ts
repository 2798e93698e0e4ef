// NOTE(by fields): a set of messages has a cell for each possible record, and a lemma about two or three messages has a
// combination for each pair or triple of cells. But its body reads only some fields. In
//
//   \A m \in msgs : m.type = "2b" => \E p \in msgs : p.type = "2a" /\ p.bal = m.bal
//
// the cells that agree in `type` and `bal` form a class, and the body is encoded once for each class. The inner
// quantifier reads only `m.bal`, so it is encoded once for each ballot, whatever the path.
//
// Precondition: the cells are constant records, and evaluating the body has no effect and makes no free choice. Then
// the members of a class have the same value and the same failures. The failures are met in TLC's order, cell by cell.
// A permutation changes that order, so under symmetry breaking the body must have no failure.
import { remember } from "../../../src/base/remember.ts";
import { hasEffect } from "../../../src/core/ir/effects.ts";
import { type Fields, fieldsRead } from "../../../src/core/ir/fields-read.ts";
import { freeLocals } from "../../../src/core/ir/free-locals.ts";
import type { Expr, LocalId, Program } from "../../../src/core/ir/ir.ts";
import { mentionsPrime } from "../../../src/core/ir/mentions-prime.ts";
import { reaches } from "../../../src/core/ir/reaches.ts";
import { applyFunction } from "../../../src/core/value/index.ts";
import { spend, ticks, tuning } from "../../../src/runtime/index.ts";
import { FALSE, not, type Term } from "../../../src/solver/term/term-table.ts";
import { hasOpenOrder } from "../actions/fresh-strings.ts";
import { bindVariable } from "../bindings.ts";
import {
  type Computed,
  type Context,
  derive,
  type Failure,
  isUnsupported,
  joinFailures,
  type Known,
  type Machine,
  Unsupported,
} from "../context.ts";
import { type Binding, type Environment, lookup } from "../environment.ts";
import { evaluateBool, truth } from "../evaluate.ts";
import { used } from "../names.ts";
import { emptyPath } from "../path.ts";
import { reachesEnabled, reachesRecursion } from "../static.ts";
import { forEachPossibleCell } from "../values/possible-cells.ts";
import type { Guarded, Sym } from "../values/sym.ts";
import { domainsOf } from "./combinations.ts";

type Quantifier = Extract<Expr, { kind: "forall" | "exists" }>;

/** The cells of a set in ascending order, each with its class. A class is its first cell, under the guard of any. */
interface Classes {
  readonly classes: readonly Guarded<Sym>[];
  readonly cells: readonly { readonly guard: Term; readonly of: Guarded<Sym> }[];
}

/** Returns the condition that the quantifier is TRUE; null if NOTE(by fields) does not apply, or no set is large. */
export function quantifyByFields(cx: Context, e: Quantifier, sets: readonly Sym[]): Term | null {
  const { machine } = cx;
  const { program } = machine;
  if (!sets.some(isLarge) || !sets.every(hasConstantCells) || cx.applied) return null;
  const isOrdered = !needingOrder(machine).has(e) && !sets.some((value) => hasOpenOrder(cx, [{ value }]));
  if (!isOrdered || machine.freeChoices !== null || program.skipsUndefined === true || hasEffect(program, e))
    return null;
  if (e.bindings.some(({ variable }) => variable.tuple !== null) || reachesRecursion(program, e)) return null;
  const bound = e.bindings.map(({ variable }) => variable.id);
  if (mayUseLazyFunction(program, e.body, cx.env, bound)) return null;
  const domains = e.bindings.map((binding, i) => {
    const fields = fieldsRead(program, e.body, binding.variable.id);
    const known = classesBySet(sets[i]);
    const classes = known.get(JSON.stringify(fields)) ?? classesOf(cx, domainsOf(cx, [binding], [sets[i]])[0], fields);
    known.set(JSON.stringify(fields), classes);
    return classes;
  });
  const encode = (inside: Context): Term => {
    const decided = decidedBy(inside, e, domains, domains.length - 1);
    return e.kind === "forall" ? not(decided) : decided;
  };
  // The path may exclude what cannot be encoded. So may an earlier cell, at which only the plain encoding stops.
  return unlessUnsupported(() => shared(cx, e, sets, encode)) ?? unlessUnsupported(() => encode(cx));
}

/** The quantifiers whose bodies have had failures under symmetry breaking. The plain encoding raises their doubts. */
const needingOrder = remember(() => new Set<Quantifier>(), new WeakMap<Machine, Set<Quantifier>>());

function unlessUnsupported(encode: () => Term | null): Term | null {
  try {
    return encode();
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
}

const isLarge = (set: Sym): boolean =>
  set.kind === "set" &&
  set.cells.length >= tuning.quantifiers.minCellsByFields &&
  set.cells.some(
    ({ value }) => value.kind === "ground" && typeof value.value === "object" && value.value.kind === "record",
  );

/** Ground cells come first. */
const hasConstantCells = (set: Sym): boolean =>
  set.kind === "set"
    ? set.cells.at(-1)?.value.kind === "ground"
    : set.kind === "ground" && typeof set.value === "object" && set.value.kind === "set";

const buildsFunction = reaches((e) => e.kind === "function");

/** Whether a free local of `e` may stand for a function whose errors depend on its first use; see NOTE(applied). The
 *  classes are not visited in the order of the cells that are present. */
function mayUseLazyFunction(
  program: Program,
  e: Expr,
  env: Environment | null,
  bound: readonly LocalId[],
  visited = new Set<Binding>(),
): boolean {
  return [...freeLocals(e)].some(([id, { name }]) => {
    const binding = bound.includes(id) ? null : lookup(env, id, name);
    if (binding === null || visited.has(binding)) return false;
    if (binding.kind === "value") return binding.value.kind === "pointwise";
    if (binding.kind === "lazy-function") return true;
    visited.add(binding);
    const [body, parameters] = binding.kind === "thunk" ? [binding.expr, []] : [binding.body, binding.parameters];
    const own = parameters.map((parameter) => parameter.id);
    return buildsFunction(program, body) || mayUseLazyFunction(program, body, binding.env, own, visited);
  });
}

const classesBySet = remember(() => new Map<string, Classes>(), new WeakMap<Sym, Map<string, Classes>>());

/** Returns a key that is equal for two values if these fields cannot tell them apart. */
function keyOf({ m }: Context, sym: Sym, fields: Fields): string {
  const record = sym.kind === "ground" ? sym.value : false;
  if (fields === null || typeof record !== "object" || record.kind !== "record") return `${sym.id}`;
  spend(fields.length * ticks.symbolicValue);
  const values = fields.map((name) => applyFunction(record, name));
  return `[${values.map((value) => (value === undefined ? "" : m.ground(value).id)).join()}]`;
}

function classesOf(cx: Context, cells: readonly Guarded<Sym>[], fields: Fields): Classes {
  const keys = cells.map(({ value }) => keyOf(cx, value, fields));
  const members = Map.groupBy([...cells.keys()], (i) => keys[i]);
  const classes = new Map(
    [...members].map(([key, own]) => [
      key,
      { value: cells[own[0]].value, guard: cx.m.terms.any(own.map((i) => cells[i].guard)) },
    ]),
  );
  return {
    classes: [...classes.values()],
    cells: cells.map(({ guard }, i) => ({ guard, of: classes.get(keys[i]) ?? cells[i] })),
  };
}

/** Returns the condition that a combination of the bindings up to `last` decides the quantifier. As in TLC, the first
 *  variable changes fastest. */
function decidedBy(cx: Context, e: Quantifier, domains: readonly Classes[], last: number): Term {
  if (last < 0) return e.kind === "forall" ? not(evaluateBool(cx, e.body)) : evaluateBool(cx, e.body);
  const { terms } = cx.m;
  const { variable, set } = e.bindings[last];
  const answers = new Map<Guarded<Sym>, { readonly decides: Term; readonly failures: readonly Failure[] }>();
  forEachPossibleCell(cx, domains[last].classes, set.span, (one, present) => {
    const inside = bindVariable(derive(present, { failures: [] }), variable, one.value, set.span);
    const decides = decidedBy(inside, e, domains, last - 1);
    if (inside.failures.length > 0 && cx.machine.exchanges.length > 0) {
      needingOrder(cx.machine).add(e);
      throw new Unsupported("a permutation may change which error is met", e.span);
    }
    answers.set(one, { decides, failures: joinFailures(terms, inside.failures) });
  });
  if ([...answers.values()].some(({ failures }) => failures.length > 0)) {
    let settled: Term = FALSE;
    for (const { guard, of } of domains[last].cells) {
      const { decides = FALSE, failures = [] } = answers.get(of) ?? {};
      for (const failure of failures) {
        const isMet = terms.all([failure.guard, guard, not(settled)]);
        if (isMet !== FALSE) cx.failures.push({ ...failure, guard: isMet });
      }
      settled = terms.or(settled, terms.and(guard, decides));
    }
  }
  return terms.any([...answers].map(([{ guard }, { decides }]) => terms.and(guard, decides)));
}

/** The inner quantifiers of each state, beside the values of its operators. */
const memos = remember(
  () => remember(() => new Map<string, Computed>(), new WeakMap<Expr, Map<string, Computed>>()),
  new WeakMap<Known, (e: Expr) => Map<string, Computed>>(),
);

/** Encodes an inner quantifier once for the fields that it reads of the outer variables, as NOTE(shared) does for an
 *  operator. Returns null if it depends on more than those and the state. */
function shared(cx: Context, e: Quantifier, sets: readonly Sym[], encode: (inside: Context) => Term): Term | null {
  const { machine, state } = cx;
  const { program } = machine;
  const outer = [...freeLocals(e)].filter(([id]) => freeLocals(e.body).has(id));
  if (state === null || cx.env === null) return null;
  if (mentionsPrime(program, e) || reachesEnabled(program, e)) return null;
  let key = sets.map(({ id }) => id).join();
  for (const [id, { name }] of outer) {
    const binding = lookup(cx.env, id, name);
    if (binding.kind !== "value") return null;
    key += ` ${keyOf(cx, binding.value, fieldsRead(program, e.body, id))}`;
  }
  const memo = memos(machine.knownIn(state))(e);
  let computed = memo.get(key);
  if (computed === undefined) {
    const inside = derive(cx, { path: emptyPath, caller: null, failures: [] });
    const { unmade } = cx.m;
    const value = cx.m.bool(encode(inside));
    const failures = joinFailures(cx.m.terms, inside.failures);
    computed = { value, failures, anywhere: cx.m.unmade === unmade, applied: false, unfoldings: cx.unfoldings };
    memo.set(key, computed);
  }
  return truth(cx, used(cx, computed), e.span);
}
