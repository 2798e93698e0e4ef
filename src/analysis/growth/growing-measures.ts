import { children } from "../../core/ir/children.ts";
import type { Argument, Problem, Program } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { Value } from "../../core/value/index.ts";
import { readsLevel } from "../../engines/simulation/is-resumable.ts";
import type { Path } from "../../engines/simulation/path.ts";
import { Stepper } from "../../engines/simulation/stepper.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import { searchedExpressions } from "../../engines/shared/states/aspect.ts";
import { searchTools } from "../../engines/shared/states/search-tools.ts";
import { SharedSearch } from "../../engines/shared/states/shared-search.ts";
import { climb, isRising } from "./climb.ts";
import { coneOfInfluence } from "../../semantics/actions/cone/cone-of-influence.ts";
import type { ValueCounter } from "../../engines/shared/states/value-counter.ts";
import { isUniform, type Measure, Measures, stepsTo } from "./measures.ts";
import { sampleWithin } from "./sampling.ts";
import { statedLimits } from "./stated-limits.ts";

/**
 * Returns the measures that keep rising in walks, with the most likely cause first. `counter` gets
 * the states. If a measure is still short of a limit, the others may stop with it. They then count only if it cannot
 * influence them, or if they also rise in walks that hold it near its start.
 */
export function growingMeasures(problem: Problem, counter: ValueCounter, budget: Budget): readonly Measure[] {
  const { program } = problem;
  const { seconds, heldRoom } = tuning.diagnosis;
  const tools = searchTools(problem, { mode: "bfs", seed: 1, shared: new SharedSearch(1) });
  const variables = program.variables.map(({ id }) => id);
  const fields = fieldNames(program);
  const sample = (workSeconds: number, admits: (path: Path) => boolean): Measures => {
    const measures = new Measures(variables, fields);
    sampleWithin(budget, workSeconds, () => climb(new Stepper(tools, 1), measures, admits));
    sampleWithin(budget, workSeconds, () => measures.findNeeds());
    return measures;
  };
  const free = sample(seconds, ({ state }) => {
    counter.add(state);
    return true;
  });
  const rising = free.all.filter(keepsRising);
  if (rising.length === 0 || searchedExpressions(problem).some((e) => readsLevel(program, e))) return [];
  const limits = statedLimits(problem, tools.evaluator, free.all);
  const isLimited = (one: Measure): boolean => !isSize(one) && one.max <= limits[one.location.variable] + 1;
  const limited = rising.filter(isLimited);
  if (limited.length === 0) return ranked(rising);
  const others = rising.filter((one) => !isLimited(one));
  if (others.length === 0) return [];
  const cone = coneOfInfluence(
    problem,
    others.map(({ location }) => location.variable),
  );
  if (!limited.some(({ location }) => cone.has(location.variable))) return ranked(others);
  const independent = sample(seconds / 2, (path) => !free.exceeds(path, limited, heldRoom)).all.filter(keepsRising);
  return independent.some(isLimited) ? [] : ranked(independent);
}

const keepsRising = (one: Measure): boolean => one.raises >= tuning.diagnosis.minRaises && isRising(one);
const isSize = ({ kind }: Measure): boolean => kind === "size" || kind === "domain";

function ranked(rising: readonly Measure[]): readonly Measure[] {
  const amounts = rising.filter((one) => !isSize(one));
  // a set over finitely many values is bounded, however large it gets
  const hasGrowingMembers = ({ location }: Measure): boolean =>
    amounts.some((one) =>
      stepsTo(one.location).some(
        (step) => step.location === location && (step.selector === "member" || step.selector === "key"),
      ),
    );
  // a counter precedes the messages and logs that hold copies of it
  const containers = new Set(rising.map(({ location }) => location));
  const rank = (one: Measure): number =>
    stepsTo(one.location).some(({ location, selector }) => containers.has(location) || selector === "member")
      ? 2
      : Number(isSize(one));
  const mixed = ({ location }: Measure): number => Number(!isUniform(location));
  return rising
    .filter((one) => !isSize(one) || hasGrowingMembers(one))
    .sort((a, b) => rank(a) - rank(b) || mixed(a) - mixed(b) || b.raises - a.raises);
}

/** Returns the fields that the spec names, in `[name |-> e]` or `r.name`. */
function fieldNames({ definitions }: Program): ReadonlySet<Value> {
  const namesIn = (e: Argument): readonly Value[] => {
    if ("fields" in e) return e.fields.map(({ name }) => name);
    return e.kind === "select" && e.argument.kind === "literal" ? [e.argument.value] : [];
  };
  return new Set(definitions.flatMap(({ body }) => [...reachable(body, children)].flatMap(namesIn)));
}
