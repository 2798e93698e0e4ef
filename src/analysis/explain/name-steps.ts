import { remember } from "../../base/remember.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import { type Path, StepPaths } from "../../semantics/actions/index.ts";

/** Labels each step with the innermost named action that it takes: `RequestVote(s1, s2)` for `MCNextAsync(s1)`. The
 *  result is for display; replay and the stored formats need the original labels. `shown` is the trace under an ALIAS.
 *  Returns `shown` itself if no label changes. */
export function nameSteps(problem: Problem | null, trace: Trace, shown: Trace = trace): Trace {
  const paths = innerPaths(problem, trace);
  if (paths.size === 0) return shown;
  const back = paths.get(trace.states.length)?.action;
  return {
    ...shown,
    states: shown.states.map((state, i) => (paths.has(i) ? { ...state, action: paths.get(i)?.action ?? null } : state)),
    ...(back === undefined ? {} : { back }),
  };
}

/** Returns the paths of the steps that take an action inside their label, by the index of their state. The step back to
 *  the loop has the index after the last state. Only steps whose label contains an action are evaluated, from the last
 *  to the first, within `tuning.budgets.stepNames`. */
export function innerPaths(problem: Problem | null, trace: Trace): ReadonlyMap<number, Path> {
  return (problem && finderOf(problem))?.(trace) ?? new Map();
}

type Finder = (trace: Trace) => ReadonlyMap<number, Path>;

/** Returns null for a problem without Next. */
const finderOf = remember(({ program, next }: Problem): Finder | null => {
  if (next === null) return null;
  const paths = new StepPaths(program, next);
  return remember(({ variables, states, loop, back = null }: Trace) => {
    const found = new Map<number, Path>();
    // A trace omits the history variable of a trace invariant, which no named action reads.
    const columns = program.variables.map(({ name }) => variables.indexOf(name));
    const padded = (values: readonly Value[]): Value[] => columns.map((column) => values[column] ?? false);
    abandonAfter(tuning.budgets.stepNames, () => {
      for (let i = states.length; i > 0; i--) {
        const { action: label, values, witnesses } = states[i] ?? { ...states[loop ?? 0], action: back };
        if (label === null || !paths.hasInner(label)) continue;
        const step = { before: padded(states[i - 1].values), after: padded(values), label, level: i, witnesses };
        const path = paths.first(step);
        if (path.action !== label) found.set(i, path);
      }
    });
    return found;
  }, new WeakMap<Trace, ReadonlyMap<number, Path>>());
}, new WeakMap<Problem, Finder | null>());
