import { type FreeSet, freeSets } from "../../eval/first-order/free-sets.ts";
import type { Program } from "../../core/ir/ir.ts";

/** Constants of more elements than this are first proved with fewer. */
const large = 4;

const isLarge = ({ elements }: FreeSet): boolean => elements.length > large;

/** The sets that are worth a proof with fewer elements: constants of the configuration, and lists of strings in the spec. */
export const largeConstants = (program: Program): readonly FreeSet[] =>
  freeSets(program).filter(
    (set) =>
      isLarge(set) &&
      (program.definitions[set.definition].body.kind === "literal" || typeof set.elements[0] === "string"),
  );
