// Decides whether a path adds no last state to another one. In general that needs a quantifier for the other's inputs.
// Instead, they are matched with this path's by position, and one query looks for a valuation for which that fails.
import { createMachine, isUnsupported, rootContext } from "../../../encodings/tla/index.ts";
import { identical } from "../../../encodings/tla/values/equal.ts";
import { noSpan } from "../../base/span.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { not } from "../../solver/term/term-table.ts";
import { Circuit, type Input } from "./circuit.ts";
import type { PossiblePath } from "./path.ts";
import { decide } from "./satisfy.ts";
import { copied, sliced } from "./simplify.ts";
import type { HardQuery, Solving } from "./solving.ts";

/** Whether the formulas of `wider` allow each last state of `path`, as far as the `variables` go. False if either path
 *  has a doubt or a guess, or if the solver cannot tell. Precondition: both have a state, of the same program. */
export function* subsumes(wider: PossiblePath, path: PossiblePath, variables: readonly number[]): Solving<boolean> {
  if ([wider, path].some(({ doubt, guesses }) => doubt !== null || guesses.length > 0)) return false;
  const { seconds } = tuning.paths.subsumption;
  try {
    const query = abandonAfter(seconds, () => missedState(wider, path, variables));
    return query != null && (yield* decide(query.circuit, query.conjuncts, new Map(), seconds)) === "unsat";
  } catch (error) {
    if (isUnsupported(error)) return false;
    throw error;
  }
}

/** Returns a query that is unsatisfiable only if `wider` subsumes `path`; null if their states cannot be compared. */
function missedState(wider: PossiblePath, path: PossiblePath, variables: readonly number[]): HardQuery | null {
  const [outer, inner] = [wider, path].map(({ frontier }) => {
    const last = frontier.states.at(-1) ?? [];
    return sliced({ ...frontier, states: [variables.map((id) => last[id])] });
  });
  const machine = createMachine(path.program, "integers");
  const circuit = new Circuit(machine.m);
  const own = copied(inner.frontier, {}, circuit);
  const other = copied(outer.frontier, { renamed: counterparts(outer.live, inner.live) }, circuit);
  const cx = rootContext(machine, null, null);
  const areEqual = own.states[0].map((sym, i) => identical(cx, sym, other.states[0][i], noSpan));
  if (cx.failures.length > 0 || machine.omissions.length > 0) return null;
  const given = new Set(own.constraints);
  const needed = [...areEqual, ...other.constraints.filter((term) => !given.has(term))];
  return { circuit, conjuncts: [...given, not(circuit.m.terms.all(needed))] };
}

/** Pairs the inputs that only one side has, in their order. Any pairing of inputs with equal ranges is sound. */
function counterparts(from: ReadonlySet<Input>, to: ReadonlySet<Input>): ReadonlyMap<Input, Input> {
  const rangeText = ({ range }: Input): string => (range === null ? "" : `${range.low}..${range.high}`);
  const unpaired = Map.groupBy([...to.difference(from)].reverse(), rangeText);
  return new Map([...from.difference(to)].map((input) => [input, unpaired.get(rangeText(input))?.pop() ?? input]));
}
