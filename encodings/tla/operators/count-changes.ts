// With integer terms, a cardinality is that of the state before, plus the elements that came, minus those that went. Linear
// arithmetic then cancels the old count, whereas two counts that each add up their own guards need a case for every subset.
// See NOTE(integer terms).
//
// The result is exact whichever earlier set it starts from, so a wrong guess of the corresponding set costs only time.
import { remember } from "../../../src/base/remember.ts";
import type { Span } from "../../../src/base/span.ts";
import { FALSE, not, type Term } from "../../../src/solver/term/term-table.ts";
import type { Context, Machine, StateSym } from "../context.ts";
import type { SymTable } from "../values/sym-table.ts";
import type { Guarded, IntegerTerm, Sym } from "../values/sym.ts";

/** For each possible element of a set, the condition that it is counted. */
type Guards = ReadonlyMap<Sym, Term>;

interface Count {
  readonly guards: Guards;
  readonly total: IntegerTerm;
}

/** The counts at one place in the spec, in the order of their evaluation. */
interface Counts {
  state: StateSym | null;
  current: Count[];
  /** Those of the state that was evaluated before. */
  earlier: readonly Count[];
}

const countsOf = remember(
  () => remember((): Counts => ({ state: null, current: [], earlier: [] }), new Map<Span, Counts>()),
  new WeakMap<Machine, (span: Span) => Counts>(),
);

/** Returns the number of cells whose guards hold. Precondition: no two of those are the same element. */
export function countChanges({ m, machine, state }: Context, cells: readonly Guarded<Sym>[], span: Span): Sym {
  const { terms, integers } = m;
  const counts = countsOf(machine)(span);
  if (counts.state !== state) [counts.state, counts.earlier, counts.current] = [state, counts.current, []];
  const before: Count = counts.earlier[counts.current.length] ?? { guards: new Map(), total: integers.constant(0n) };
  const guards = new Map<Sym, Term>();
  for (const { value, guard } of cells) guards.set(value, terms.or(guards.get(value) ?? FALSE, guard));
  const [came, went] = [countMissing(m, guards, before.guards), countMissing(m, before.guards, guards)];
  const total = integers.subtract(integers.add(before.total, came), went);
  counts.current.push({ guards, total });
  return m.integer(total);
}

/** Returns how many elements of `these` are not in `others`. Most steps move at most one, which needs no addition. */
function countMissing({ terms, integers }: SymTable, these: Guards, others: Guards): IntegerTerm {
  const [zero, one] = [integers.constant(0n), integers.constant(1n)];
  let [some, several, sum] = [FALSE, FALSE, zero];
  for (const [element, guard] of these) {
    const isMissing = terms.and(guard, not(others.get(element) ?? FALSE));
    several = terms.or(several, terms.and(some, isMissing));
    some = terms.or(some, isMissing);
    sum = integers.add(sum, integers.ite(isMissing, one, zero));
  }
  return integers.ite(several, sum, integers.ite(some, one, zero));
}
