import type { Problem } from "../core/ir/ir.ts";
import type { TraceState } from "../core/trace/trace.ts";
import { EvaluationError, Judge, type Tell } from "../eval/explicit/index.ts";
import { spend, ticks } from "../runtime/index.ts";
import { symmetryGroup } from "../transforms/symmetry/symmetry.ts";
import { searchTools } from "./search-tools.ts";
import { SharedSearch } from "./shared-search.ts";

/** An initial state, or a step with the state that it reaches. States are named by their signed 64-bit fingerprints. */
export interface Arrival extends TraceState {
  readonly from: bigint | null;
  readonly to: bigint;
  readonly depth: number;
  /** "excluded": the state or the step is outside the constraints. */
  readonly status: "new" | "known" | "excluded";
}

/** Yields the state graph under VIEW and SYMMETRY in the order of a breadth-first search by one thread, with the action
 *  arguments that the search itself does not compute. Checks nothing. Ends before state `maxStates` + 1, or at an
 *  evaluation error. Holds all fingerprints and two levels of states in memory. */
export function* traverseGraph(problem: Problem, seed: number, maxStates: number): Generator<Arrival> {
  const { init, next } = problem;
  if (init === null || next === null || maxStates === 0) return;
  const symmetry = symmetryGroup(problem).elements;
  const settings = { mode: "bfs", shared: new SharedSearch(1), symmetry, seed } as const;
  const { evaluator, identity, facts } = searchTools(problem, settings);
  const judge = new Judge(problem, evaluator);
  const known = new Set<bigint>();
  const arrive = (source: Arrival | null, state: TraceState, depth: number): Arrival => {
    spend(ticks.state);
    facts.level = depth + 1;
    identity.of(state.values);
    const to = (BigInt(identity.words[0]) << 32n) | BigInt(identity.words[1] >>> 0);
    const isStateKept = judge.allowsState(state.values, ignore);
    facts.level = depth;
    const isKept = isStateKept && (source === null || judge.allowsStep(source.values, state.values, ignore));
    const status = !isKept ? "excluded" : known.has(to) ? "known" : "new";
    return { ...state, from: source?.to ?? null, to, depth, status };
  };
  try {
    evaluator.assumption(); // sets the registers
    const frontier: (Arrival | null)[] = [null];
    for (let depth = 0; frontier.length > 0; depth++)
      for (const source of frontier.splice(0)) {
        facts.level = depth;
        for (const state of source === null
          ? evaluator.initialStates(init)
          : evaluator.successors(next, source.values)) {
          const arrival = arrive(source, state, depth);
          if (arrival.status === "new") {
            if (known.size === maxStates) return;
            known.add(arrival.to);
            frontier.push(arrival);
          }
          yield arrival;
        }
      }
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
  }
}

const ignore: Tell = () => {};
