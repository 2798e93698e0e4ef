import { hasVerdict, type Run } from "../conformance/run-limited.ts";

/** The parts of TLC's output that are compared. A part is null if the run did not print it. */
export interface Outcome {
  readonly exit: Run["exit"];
  /** Whether the modules and the configuration were accepted. */
  readonly isLoaded: boolean;
  readonly initialStates: number | null;
  /** The generated and the distinct states at a verdict. */
  readonly counts: string | null;
}

export const aspects = ["loading", "initial states", "verdict", "state counts"] as const;
export type Aspect = (typeof aspects)[number];

/** The line that ends the computation of the initial states, in both of its forms. */
export const initialStatesLine = /^Finished computing initial states: (?:.* with )?(\d+) (?:of them )?distinct/m;

/** Reads the output of TLC or of `talus tlc`. */
export function outcomeOf(run: Run): Outcome {
  const { exit, output } = run;
  const initial = initialStatesLine.exec(output);
  const counts = /^(\d+) states generated, (\d+) distinct/m.exec(output);
  return {
    exit,
    isLoaded: hasVerdict(run) || (exit !== 150 && exit !== 151 && /^Computing initial states/m.test(output)),
    initialStates: initial === null ? null : Number(initial[1]),
    counts: hasVerdict(run) && counts !== null ? `${counts[1]} / ${counts[2]}` : null,
  };
}

/** Whether a run has loaded its model and ended within its limit. */
const isFinished = ({ isLoaded, exit }: Outcome): boolean => isLoaded && exit !== "limit";

/** Returns whether the checkers agree on each aspect, or null for one on which TLC gives no answer. */
export function compare(tlc: Outcome, talus: Outcome): Readonly<Record<Aspect, boolean | null>> {
  return {
    loading: tlc.isLoaded || tlc.exit !== "limit" ? tlc.isLoaded === talus.isLoaded : null,
    "initial states": tlc.initialStates === null ? null : tlc.initialStates === talus.initialStates,
    verdict: isFinished(tlc) ? tlc.exit === talus.exit : null,
    "state counts": tlc.counts === null ? null : tlc.counts === talus.counts,
  };
}
