import type { Trace } from "../../../core/trace/index.ts";
import type { Ends } from "./messages-of.ts";
import { stepTitle } from "./step-title.ts";

interface Props {
  readonly trace: Trace;
  readonly ends: Ends | null;
  readonly at: number;
  /** States that the failure follows from. */
  readonly causes: ReadonlySet<number>;
  readonly onStep: (state: number) => void;
}

/** The steps of a behaviour, and how it goes on where it does not end. */
export function Steps({ trace, ends, at, causes, onStep }: Props) {
  const { states, loop } = trace;
  return (
    <nav class="steps" aria-label="Steps">
      <ol>
        {states.map(({ action }, i) => (
          <li key={i} class={loop !== undefined && i >= loop ? "loop" : ""}>
            <button type="button" aria-current={i === at ? "step" : undefined} onClick={() => onStep(i)}>
              <span class="number">{i + 1}</span>
              <span>{stepTitle(action, i, ends)}</span>
              {causes.has(i) && (
                <span class="mark" role="img" aria-label="matters" title="The failure follows from this step">
                  ●
                </span>
              )}
            </button>
          </li>
        ))}
      </ol>
      {causes.size > 0 && (
        <p class="legend-of-steps">
          <span class="mark">●</span> used in the failed check
        </p>
      )}
      {loop !== undefined && (
        <button type="button" class="back" onClick={() => onStep(loop)}>
          {loop === states.length - 1 ? "Nothing changes any more" : `↺ Back to state ${loop + 1}, again and again`}
        </button>
      )}
    </nav>
  );
}
