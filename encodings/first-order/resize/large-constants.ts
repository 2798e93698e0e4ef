import { type FreeSet, freeSets } from "../free-sets.ts";
import type { Program } from "../../../src/core/ir/ir.ts";

/** A constant set with more elements than this is first proved with a smaller one. */
const large = 4;

const isLarge = ({ elements }: FreeSet): boolean => elements.length > large;

/**
 * Returns the large sets that are worth shrinking for a proof: constants of the configuration, and sets of strings in
 * the spec.
 */
export const largeConstants = (program: Program): readonly FreeSet[] =>
  freeSets(program).filter(
    (set) =>
      isLarge(set) &&
      (program.definitions[set.definition].body.kind === "literal" || typeof set.elements[0] === "string"),
  );
