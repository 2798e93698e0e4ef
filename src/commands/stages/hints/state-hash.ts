import type { Program } from "../../../core/ir/ir.ts";
import { makeTuple } from "../../../core/value/construct.ts";
import { hashValue } from "../../../core/value/hash.ts";
import type { State } from "../../../engines/shared/states/expander.ts";

/** Returns a hash of these variables of a state, which does not depend on other variables or on the order of their
 *  declarations. Precondition: the program declares them. */
export function stateHash({ variables }: Program, names: readonly string[]): (state: State) => number {
  const positions = names.map((name) => variables.findIndex((variable) => variable.name === name));
  return (state) => hashValue(makeTuple(positions.map((position) => state[position])));
}
