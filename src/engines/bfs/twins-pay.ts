// Decides whether NOTE(twins) is worth using. CHOOSE takes identifiers in a fixed order, so the renamings of a state may
// be unreachable, and the group then costs time without saving a state.
import type { Problem } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { abandonAfter, spend, ticks, tuning, uses } from "../../runtime/index.ts";
import { type Asymmetry, EvaluationError } from "../../semantics/evaluator/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { mayUseTwins, type SearchTools, searchTools, type ToolSettings } from "../shared/states/search-tools.ts";
import { SharedSearch } from "../shared/states/shared-search.ts";
import { traverseGraph } from "../shared/states/traverse-graph.ts";
import { asymmetricConstant } from "../shared/symmetry/asymmetric-constant.ts";
import type { PermutationGroup } from "../shared/symmetry/generate-group.ts";

interface ProbeOptions extends Pick<ToolSettings, "seed" | "now"> {
  readonly depth: number | null;
}

/** Whether the rule might have prevented this asymmetry: it applies only to Next. */
export function twinsMayPrevent(problem: Problem, { span: { file, start } }: Asymmetry): boolean {
  const reachesCulprit = reaches(({ span }) => span.file === file && span.start === start);
  return problem.next !== null && mayUseTwins(problem) && reachesCulprit(problem.program, problem.next);
}

/** Whether the group has swaps, and the first states of the unreduced search cost more than their orbits would. A search
 *  that ends within the probe's budget is short either way, and keeps its SYMMETRY. Throws `Asymmetry` if one of those
 *  states breaks the symmetry despite the rule. */
export function twinsPay(problem: Problem, group: PermutationGroup, { seed, now, depth }: ProbeOptions): boolean {
  if (!uses("twins")) return false;
  const settings = { seed, now, symmetry: group.elements, usesTwins: true };
  const tools = searchTools(problem, { mode: "bfs", shared: new SharedSearch(1), ...settings });
  if (tools.swaps === null || tools.swaps.all.length === 0) return false;
  const probe = (): boolean => {
    try {
      if (checkAssumptions(problem, tools.evaluator) !== null) return false; // it sets the registers
      return asymmetricConstant(problem, tools.evaluator, group.generators) === null && orbitsCostLess(tools, depth);
    } catch (error) {
      if (error instanceof EvaluationError) return false; // a search without the reduction reports it
      throw error;
    }
  };
  return abandonAfter(tuning.symmetry.twins.seconds, probe) === true;
}

/** Runs until the orbits have cost less than the states, or no state is left. The unit is a compiled, unreduced state. */
function orbitsCostLess(
  { problem, evaluator, facts, identity, symmetry }: SearchTools,
  maxDepth: number | null,
): boolean {
  const { compiledCost, permutationsPerState, interpretedCost, maxUnmerged } = tuning.symmetry.twins;
  const isCompiled = symmetry.length < tuning.compiled.maxPermutations;
  const usualCost = isCompiled ? compiledCost + symmetry.length / permutationsPerState : interpretedCost;
  const atLevel = (level: number): void => void (facts.level = level);
  const orbits = new Set<string>();
  let [states, cost] = [0, 0];
  for (const { source, depth, arrivals } of traverseGraph(problem, undefined, { evaluator, atLevel })) {
    if (depth > (maxDepth ?? Infinity)) break;
    const { repetitions } = evaluator;
    for (const _ of arrivals) spend(ticks.state);
    if (source === null) continue;
    identity.of(source.values);
    const orbit = identity.words.join();
    // a state that needs repetitions would trap
    if (!orbits.has(orbit)) cost += evaluator.repetitions === repetitions ? usualCost : interpretedCost;
    orbits.add(orbit);
    if (++states >= cost) return true;
    if (states > maxUnmerged && states === orbits.size) return false;
  }
  return true;
}
