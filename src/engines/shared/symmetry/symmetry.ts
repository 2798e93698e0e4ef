import { evaluationDiagnostic } from "../../../semantics/evaluator/catalogue.ts";
import { createEvaluator, EvaluationError } from "../../../semantics/evaluator/index.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { equalValues } from "../../../core/value/compare.ts";
import { domainList, isFunction, rangeList } from "../../../core/value/apply.ts";
import {
  functionOfSorted,
  makeFunction,
  makeSet,
  makeTuple,
  modelValue,
  recordOfSorted,
} from "../../../core/value/construct.ts";
import { printValue } from "../../../core/value/print.ts";
import type { ModelValue, Value } from "../../../core/value/value.ts";
import { limitOrError } from "../../../semantics/verdict/limit-verdict.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import { spend, ticks } from "../../../runtime/index.ts";
import { generateGroup, type Permutation, type PermutationGroup } from "./generate-group.ts";

export type { Permutation };

/** The group that the value of a problem's SYMMETRY declaration generates; trivial where there is none. Throws
 *  EvaluationError where it is not a set of permutations of model values. */
export function symmetryGroup(problem: Problem): PermutationGroup {
  return generateGroup(declaredPermutations(problem));
}

/** Returns the error or the limit that evaluating the SYMMETRY declaration meets, if any. */
export function symmetryError(problem: Problem): Verdict | null {
  try {
    declaredPermutations(problem);
    return null;
  } catch (error) {
    if (error instanceof EvaluationError) return limitOrError(error.diagnostic, -1);
    throw error;
  }
}

/** Returns the value of the SYMMETRY declaration. Throws as `symmetryGroup` does. */
function declaredPermutations({ program, symmetry }: Problem): readonly Permutation[] {
  if (symmetry === null) return [];
  const value = createEvaluator(program).constant(symmetry.expr);
  if (typeof value !== "object" || value.kind !== "set")
    throw wrong(symmetry, value, "a set of permutations of model values");
  return value.elements.map((element) => permutationOf(symmetry, element));
}

function permutationOf(symmetry: NamedExpr, value: Value): Permutation {
  if (typeof value !== "object" || !isFunction(value)) throw wrong(symmetry, value, "a permutation of model values");
  const keys = domainList(value);
  const images = rangeList(value);
  spend(keys.length * ticks.permutedPoint);
  const permutation = new Map<ModelValue, ModelValue>();
  for (let i = 0; i < keys.length; i++) permutation.set(asModel(symmetry, keys[i]), asModel(symmetry, images[i]));
  if (!keys.every((key) => images.includes(key))) throw wrong(symmetry, value, "a permutation of model values");
  return permutation;
}

function asModel(symmetry: NamedExpr, value: Value): ModelValue {
  if (typeof value === "object" && value.kind === "model") return value;
  throw wrong(symmetry, value, "a model value");
}

function wrong(symmetry: NamedExpr, value: Value, wanted: string): EvaluationError {
  return new EvaluationError(
    evaluationDiagnostic(
      "E521",
      { operator: `SYMMETRY ${symmetry.name}`, argument: printValue(value), wanted },
      symmetry.span,
    ),
  );
}

/** The value with its model values permuted; itself where nothing changes. */
export function permute(value: Value, by: Permutation): Value {
  if (typeof value !== "object") return value;
  switch (value.kind) {
    case "model":
      return by.get(modelValue(value.name)) ?? value;
    case "set": {
      const elements = permuteAll(value.elements, by);
      return elements === value.elements ? value : makeSet(elements);
    }
    case "tuple": {
      const elements = permuteAll(value.elements, by);
      return elements === value.elements ? value : makeTuple(elements);
    }
    case "record": {
      const values = permuteAll(value.values, by);
      return values === value.values ? value : recordOfSorted(value.fields, values);
    }
    case "function": {
      const keys = permuteAll(value.keys, by);
      const values = permuteAll(value.values, by);
      if (keys !== value.keys) return makeFunction(keys.map((key, i) => [key, values[i]]));
      return values === value.values ? value : functionOfSorted(value.keys, values);
    }
  }
}

/** Whether none of the permutations changes the value. */
export const isFixedBy = (permutations: readonly Permutation[], value: Value): boolean =>
  permutations.every((by) => equalValues(permute(value, by), value));

function permuteAll(list: readonly Value[], by: Permutation): readonly Value[] {
  spend(list.length * ticks.element);
  let changed: Value[] | null = null;
  for (let i = 0; i < list.length; i++) {
    const image = permute(list[i], by);
    if (image !== list[i]) (changed ??= list.slice())[i] = image;
  }
  return changed ?? list;
}
