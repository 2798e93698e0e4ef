import type { DefId, Program } from "../../core/ir/ir.ts";
import { createSamples, type Samples } from "./sample-value.ts";
import { Inference } from "./infer.ts";
import type { Unknown } from "./shape.ts";

/** A constant that has no value yet. */
interface OpenConstant {
  readonly definition: DefId;
  readonly name: string;
  readonly arity: number;
}

/**
 * Suggests values for constants, the most likely first, from the types that their uses imply. The list is empty if a
 * constant's uses say too little, or if a configuration could not express the values. Constant operators get no list.
 * New model values avoid the names in `taken`.
 */
export function sampleConstants(
  program: Program,
  constants: readonly OpenConstant[],
  taken: ReadonlySet<string>,
): ReadonlyMap<DefId, Samples> {
  const nonOperators = constants.filter((constant) => constant.arity === 0);
  const ids = new Set(nonOperators.map((constant) => constant.definition));
  // PlusCal's placeholder stands in for values of every type, so each use is inferred separately, like a use of `Gen`
  const isPlaceholder = (id: DefId): boolean => program.definitions[id].name === "defaultInitValue";
  const inference = new Inference(program, isPlaceholder, ids);
  for (const { expr } of program.assumptions) inference.look(expr);
  for (const { id, parameters, span, body } of program.definitions) {
    const isBuiltIn = span.file.startsWith("<");
    if (parameters.length === 0 && !ids.has(id) && !isBuiltIn) inference.look(body);
  }
  const typeByName = new Map<string, Unknown>(
    nonOperators.map((constant) => [constant.name, inference.constant(constant.definition)]),
  );
  const samples = createSamples(typeByName, taken);
  return new Map(nonOperators.map((constant) => [constant.definition, samples(constant.name)]));
}
