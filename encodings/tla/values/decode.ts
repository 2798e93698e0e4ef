import { InternalError, invariant } from "../../../src/base/invariant.ts";
import type { ActionLabel, TraceState } from "../../../src/core/trace/trace.ts";
import { equalValues } from "../../../src/core/value/compare.ts";
import { makeFunction, makeSet } from "../../../src/core/value/construct.ts";
import type { Value } from "../../../src/core/value/value.ts";
import type { Assignment } from "../../../src/solver/term/assignment.ts";
import type { LabelSym } from "../actions/outcome.ts";
import type { Guarded, Sym } from "./sym.ts";
import { type SymTable, fromBigInt } from "./sym-table.ts";
import { type StateSym, Unsupported } from "../context.ts";
import { isInfinite } from "./infinite.ts";
import { factorsOf } from "./lazy-set.ts";
import { isInteger } from "./parts.ts";
import { intervalSize } from "../../../src/core/value/sizes.ts";
import { noSpan } from "../../../src/base/span.ts";
import type { Chooser } from "../../../src/core/ir/positive-binders.ts";
import { hasNoValue } from "./no-value.ts";
import { historyOf, isTotal, updatesIn } from "./updates.ts";

/** The explicit evaluator could not replay a state with a larger set. */
const maxDecoded = 2 ** 22;

/** The value that `s` is under `model`. Throws `Unsupported` if a part of it is infinite or too large. */
export function decode(m: SymTable, s: Sym, model: Assignment): Value {
  switch (s.kind) {
    case "ground":
      return s.value;
    case "bool":
      return model.truth(s.term);
    case "choice":
      return chosen(s.alternatives, model).value;
    case "union":
      return decode(m, chosen(s.alternatives, model), model);
    case "integer":
      return fromBigInt(m.integers.decode(s.integer, model));
    case "set":
      return makeSet(s.cells.filter((c) => model.truth(c.guard)).map((c) => decode(m, c.value, model)));
    case "function":
      return makeFunction(
        s.cells
          .filter((c) => model.truth(c.guard))
          .map((c) => [decode(m, c.key, model), decode(m, c.value, model)] as const),
      );
    case "pointwise":
      if (s.form.kind === "known") return decode(m, s.form.f, model);
      throw new Unsupported("a counterexample contains a function that cannot be enumerated", noSpan);
    case "lazy":
      return decodeLazy(m, s.set, model);
  }
}

function decodeLazy(m: SymTable, set: Extract<Sym, { kind: "lazy" }>["set"], model: Assignment): Value {
  if (set.kind === "interval") {
    const low = decode(m, set.low, model);
    const high = decode(m, set.high, model);
    invariant(isInteger(low) && isInteger(high), "an interval has integer bounds");
    if (intervalSize(low, high) > maxDecoded)
      throw new Unsupported(
        `a counterexample contains the set ${low}..${high}, which is too large to enumerate`,
        noSpan,
      );
    return makeSet(Array.from({ length: intervalSize(low, high) }, (_, i) => fromBigInt(BigInt(low) + BigInt(i))));
  }
  const elements = (s: Sym): readonly Value[] => {
    const v = decode(m, s, model);
    invariant(typeof v === "object" && v.kind === "set", "a set is made of sets");
    return v.elements;
  };
  const functions = (columns: readonly (readonly [Value, readonly Value[]])[]): Value =>
    makeSet(
      columns
        .reduce<readonly (readonly (readonly [Value, Value])[])[]>(
          (rows, [key, range]) => rows.flatMap((row) => range.map((v) => [...row, [key, v] as const])),
          [[]],
        )
        .map((row) => makeFunction(row)),
    );
  // an empty operand outweighs an infinite one, which cannot be decoded
  const isEmpty = (s: Sym): boolean => equalValues(tryDecode(m, s, model) ?? false, makeSet([]));
  if (factorsOf(set)?.some(isEmpty) === true) return makeSet([]);
  if (set.kind === "sequences" && isEmpty(set.base)) return functions([]);
  if (set.kind === "functions" && isInfinite(set.domain) && isEmpty(set.range)) return makeSet([]);
  switch (set.kind) {
    case "powerset":
      return makeSet(
        elements(set.base)
          .reduce<readonly (readonly Value[])[]>((all, e) => [...all, ...all.map((s) => [...s, e])], [[]])
          .map((s) => makeSet(s)),
      );
    case "functions":
      return functions(elements(set.domain).map((key) => [key, elements(set.range)] as const));
    case "records":
      return functions(set.fields.map((f) => [f.name, elements(f.set)] as const));
    case "product":
      return functions(set.factors.map((f, i) => [i + 1, elements(f)] as const));
    case "union":
      return makeSet([...elements(set.left), ...elements(set.right)]);
    case "difference":
      return makeSet(elements(set.left).filter((e) => !model.truth(set.removes(m.ground(e)))));
    default:
      throw new Unsupported("a counterexample contains a set that cannot be enumerated", noSpan);
  }
}

function chosen<T extends Sym>(alternatives: readonly Guarded<T>[], model: Assignment): T {
  const found = alternatives.find((a) => model.truth(a.guard));
  invariant(found !== undefined, "one alternative of a guarded value holds in a model");
  return found.value;
}

/** `decode`, with each total function restricted to the keys of its updates. */
function outline(m: SymTable, s: Sym, model: Assignment): Value {
  if (s.kind === "union") return outline(m, chosen(s.alternatives, model), model);
  if (s.kind !== "function" && (s.kind !== "pointwise" || !isTotal(s))) return decode(m, s, model);
  const cells =
    s.kind === "function" ? s.cells : updatesIn(historyOf(s)).map(({ when, ...cell }) => ({ ...cell, guard: when }));
  const entries = cells
    .filter(({ guard }) => model.truth(guard))
    .map(({ key, value }) => [decode(m, key, model), value] as const);
  const isLast = (key: Value, i: number): boolean =>
    s.kind === "function" || entries.findLastIndex(([other]) => equalValues(key, other)) === i;
  return makeFunction(
    entries.filter(([key], i) => isLast(key, i)).map(([key, v]) => [key, outline(m, v, model)] as const),
  );
}

/** A state of a trace, with the action that led to it. */
export function decodeState(
  m: SymTable,
  state: StateSym,
  labels: readonly Guarded<LabelSym | null>[] | null,
  model: Assignment,
): TraceState {
  const values = state.map((s) => {
    invariant(s !== null, "all variables are assigned");
    return m.hasTotals ? outline(m, s, model) : decode(m, s, model);
  });
  const label = labels?.find((l) => model.truth(l.guard))?.value ?? null;
  return { values, action: label === null ? null : decodeLabel(m, label, model) };
}

/** What was chosen in a step, as far as it is plain values; what was chosen on another way may be anything. */
export function decodeChosen(
  m: SymTable,
  chosen: ReadonlyMap<Chooser, ReadonlySet<Sym>>,
  model: Assignment,
): ReadonlyMap<Chooser, readonly Value[]> {
  return new Map(
    [...chosen].map(([id, all]) => [id, [...new Set([...all].flatMap((s) => tryDecode(m, s, model) ?? []))]]),
  );
}

function decodeLabel(m: SymTable, label: LabelSym, model: Assignment): ActionLabel {
  const shown: { name: string; value: Value }[] = [];
  for (const argument of label.arguments) {
    const value = tryDecode(m, argument.value, model);
    if (value !== null) shown.push({ name: argument.name, value });
  }
  return { name: label.name, arguments: shown, span: label.span };
}

/** Null for what is not a plain value (an infinite set passed as an argument): a label shows what it can. */
function tryDecode(m: SymTable, s: Sym, model: Assignment): Value | null {
  try {
    const value = decode(m, s, model);
    return hasNoValue(value) ? null : value;
  } catch (error) {
    if (error instanceof InternalError || error instanceof Unsupported) return null;
    throw error;
  }
}
