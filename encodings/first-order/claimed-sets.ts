import type { Program } from "../../src/core/ir/ir.ts";
import type { IntegerClaim, SizeClaim } from "../../src/semantics/verdict/verdict.ts";
import { type FreeSet, freeSets } from "./free-sets.ts";
import { type IntegerConstant, integerConstants } from "./open-constants.ts";

/** A set of a claim, with its definition. */
export type ClaimedSet = FreeSet & SizeClaim["sets"][number];

/** Returns the sets of a claim. Precondition: the claim is about this program, whose free sets have distinct names;
 *  `counterpartIn` leads to those of another. */
export const claimedSets = (program: Program, claim: SizeClaim | undefined): readonly ClaimedSet[] =>
  (claim?.sets ?? []).flatMap((claimed) =>
    freeSets(program).flatMap((set) => (set.name === claimed.name ? [{ ...set, ...claimed }] : [])),
  );

/** Returns the integers and the sets of integers of a claim about this program, with their conditions. */
export const claimedIntegers = (program: Program, claim: IntegerClaim | undefined): readonly IntegerConstant[] =>
  integerConstants(program).flatMap((constant) => {
    const claimed = (constant.kind === "integer" ? claim?.values : claim?.sets)?.find(
      ({ name }) => name === constant.name,
    );
    return claimed === undefined ? [] : [{ ...constant, ...claimed }];
  });
