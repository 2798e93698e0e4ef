import type { Problem, VariableId } from "../../../core/ir/ir.ts";
import { createMachine } from "../../../../encodings/tla/index.ts";
import { buildSystem } from "../../../../encodings/finite-domains/build-system.ts";
import { functionDomains } from "./function-domains.ts";
import { NameSupply } from "../../../frontend/print/name-supply.ts";
import { namedValues } from "./named-values.ts";
import { lineOf } from "../../../frontend/print/vocabulary.ts";
import { shapeConjuncts } from "./shape-conjuncts.ts";

/** These limits suffice for specs of a few hundred lines. Higher ones cost more time than a suggestion is worth. */
const limits = { rounds: 20, bits: 4000, terms: 500_000 };

/** Infers type conjuncts such as `x \in 0..3`, whose conjunction is inductive. Returns none if a variable is unbounded,
 *  or if its values cannot be written in TLA+. `names` are those of the root module; `isOver` is polled for
 *  cancellation. */
export async function typeConjuncts(
  problem: Problem,
  variables: readonly VariableId[],
  names: readonly string[],
  isOver: () => boolean,
): Promise<readonly string[]> {
  const { program } = problem;
  const machine = createMachine(program, "bits", {}, null);
  const built = await buildSystem(machine, { ...problem, checks: [], liveness: [] }, isOver, limits);
  if (built.kind !== "system") return [];
  const { system } = built;
  const taken = new Set([...names, ...program.variables.map((v) => v.name)]);
  const supply = new NameSupply(taken);
  const named = namedValues(program, supply);
  const own = { program, names: named.names, supply, scope: [], domains: functionDomains(system, []) };
  const conjuncts = variables.flatMap((variable) => shapeConjuncts(system, variable, own)).map((e) => lineOf(e, own));
  return named.made().length > 0 ? [] : conjuncts; // the spec has no names for some values
}
