import type { DefId, Program } from "../../core/ir/ir.ts";
import { createSamples, type Samples } from "./sample-value.ts";
import { Inference } from "./infer.ts";
import type { Unknown } from "./shape.ts";

/** A constant that has no value yet. */
interface Open {
  readonly definition: DefId;
  readonly name: string;
  readonly arity: number;
}

/**
 * Suggests values for constants, the most likely first. The list is empty if a constant's uses say too little, or if a
 * configuration could not express the values. New model values avoid the names in `taken`.
 */
export function sampleConstants(
  program: Program,
  constants: readonly Open[],
  taken: ReadonlySet<string>,
): ReadonlyMap<DefId, Samples> {
  const plain = constants.filter((c) => c.arity === 0);
  const ids = new Set(plain.map((c) => c.definition));
  // PlusCal's placeholder stands in for values of every type, so each use is inferred separately, like a use of `Gen`
  const isPlaceholder = (id: DefId): boolean => program.definitions[id].name === "defaultInitValue";
  const inference = new Inference(program, isPlaceholder, ids);
  for (const { expr } of program.assumptions) inference.look(expr);
  for (const d of program.definitions)
    if (d.parameters.length === 0 && !ids.has(d.id) && !d.span.file.startsWith("<")) inference.look(d.body);
  const uses = new Map<string, Unknown>(plain.map((c) => [c.name, inference.constant(c.definition)]));
  const samples = createSamples(uses, taken);
  return new Map(plain.map((c) => [c.definition, samples(c.name)]));
}
