import type { Problem, VariableId } from "../../core/ir/ir.ts";
import { createMachine } from "../../eval/symbolic/index.ts";
import { buildSystem } from "../../transforms/finite-domains/build-system.ts";
import { functionDomains } from "./function-domains.ts";
import { NameSupply } from "../../transforms/text/name-supply.ts";
import { namedValues } from "./named-values.ts";
import { hasLengths } from "./needed-modules.ts";
import { shapeConjuncts } from "./shape-text.ts";

/** Enough for specs of a few hundred lines; more takes longer than it helps. */
const limits = { rounds: 20, bits: 4000, terms: 500_000 };

/** What the variables may be, as TLA+ text: `x \in 0..3`. All of them together are inductive. Empty where the values grow
 *  without bound or cannot be written down. `names`: those of the root module; `isOver`: asked now and then. */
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
  const own = {
    names: named.names,
    supply,
    scope: [],
    domains: functionDomains(system, []),
    lengths: hasLengths(taken),
  };
  const conjuncts = variables.flatMap((variable) => shapeConjuncts(program, system, variable, own));
  return named.made().length > 0 ? [] : conjuncts; // the spec has no names for some values
}
