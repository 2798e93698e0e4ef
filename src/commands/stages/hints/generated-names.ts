// A Toolbox model or a translation of Quint names a formula after its position, or after the time of the launch. The
// next run may give that name to another formula, so a store has the formula in its place.
import type { Problem } from "../../../core/ir/ir.ts";
import type { Model } from "../../../frontend/model/index.ts";
import type { Hints } from "../../task/hints.ts";

const quintName = /^(?:invariant|property)\d+$/;
const toolboxName = /^(?:(?:inv|prop)_\d{13,}|toolbox_(?:invariant|property)_\d+)$/;

type Renaming = readonly (readonly [from: string, to: string])[];

/** Returns hints to store, with formulas in place of the generated names of this problem. */
export function withFormulas(hints: Hints, problem: Problem, model: Model): Hints {
  return renamed(hints, formulasOf(problem, model));
}

/** Returns stored hints with the names that this problem gives to their formulas. */
export function withGeneratedNames(hints: Hints, problem: Problem, model: Model): Hints {
  const names: Renaming = formulasOf(problem, model).map(([name, formula]) => [formula, name]);
  return renamed(hints, names);
}

function formulasOf({ program }: Problem, { sources, quint }: Model): Renaming {
  const generatedName = quint === undefined ? toolboxName : quintName;
  return program.definitions
    .filter(({ name }) => generatedName.test(name))
    .map(({ name, body: { span } }) => [name, sources.get(span.file)?.slice(span.start, span.end) ?? name]);
}

function renamed(hints: Hints, renaming: Renaming): Hints {
  const names = new Map<string | null, string>(renaming);
  const rename = <T extends { readonly name: string | null }>(items: readonly T[]): readonly T[] =>
    items.map((item) => ({ ...item, name: names.get(item.name) ?? item.name }));
  return { ...hints, traces: rename(hints.traces), checks: rename(hints.checks), reached: rename(hints.reached) };
}
