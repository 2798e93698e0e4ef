import { raceEvents } from "../../../api/report/race-events.ts";
import { actionText, type Trace } from "../../../core/trace/index.ts";
import { Pane } from "../pane.tsx";
import { useKeepInView } from "./keep-in-view.ts";
import type { Ends } from "./messages-of.ts";
import type { Shown } from "./shown.ts";
import { stepTitle } from "./step-title.ts";

interface Props {
  readonly shown: Shown;
  readonly ends: Ends | null;
  /** The states that pass the filter. */
  readonly steps: readonly number[];
  readonly at: number;
  readonly onStep: (state: number) => void;
}

/** Up to this many steps have room for a second line each, so that no name or argument is cut. */
const maxWrapped = 24;

/** The steps of a behaviour, with the loop of a lasso. */
export function Steps({ shown: { trace, places, enabling = [], races = [] }, ends, steps, at, onStep }: Props) {
  const { states, loop } = trace;
  const container = useKeepInView("[aria-current]", "row", [at, steps.join()]);
  const decides = new Map(enabling.map((step) => [step.state, step.decides]));
  const isCause = (state: number): boolean => decides.get(state) ?? places[state]?.some(({ fresh }) => fresh) ?? false;
  const verbs = new Map(
    races
      .slice(0, 1)
      .flatMap(raceEvents)
      .map(({ state, verb }) => [state, verb]),
  );
  const caption =
    steps.length < states.length
      ? `${states.length - steps.length} hidden by the filter`
      : steps.some(isCause) && (
          <>
            <span class="mark">●</span> contributes
            {[...decides.values()].includes(false) ? (
              <>
                {" "}
                <span class="mark">○</span> only enables
              </>
            ) : (
              " to the error"
            )}
          </>
        );
  return (
    <Pane title="Steps" class="steps" caption={caption}>
      <div class="scroll" ref={container}>
        <ol class={steps.length <= maxWrapped ? "wrapped" : ""}>
          {steps.map((i) => (
            <li key={i} class={loop !== undefined && i >= loop ? "loop" : ""}>
              <button type="button" aria-current={i === at ? "step" : undefined} onClick={() => onStep(i)}>
                <StepLabel trace={trace} index={i} ends={ends} />
                {verbs.has(i) && (
                  <span class="verb" title={`Race on ${races[0].place}`}>
                    {verbs.get(i)}
                  </span>
                )}
                {(isCause(i) || decides.has(i)) && (
                  <span
                    class="mark"
                    role="img"
                    aria-label={isCause(i) ? "contributes to the error" : "enables a later step"}
                  >
                    {isCause(i) ? "●" : "○"}
                  </span>
                )}
              </button>
            </li>
          ))}
        </ol>
      </div>
      {loop !== undefined && (
        <button type="button" class="back" onClick={() => onStep(loop)}>
          {loop === states.length - 1 ? "Stuttering" : `↺ Back to state ${loop + 1}`}
        </button>
      )}
    </Pane>
  );
}

/** Arguments up to this length usually name processes, so the action's name is truncated instead of them. */
const maxUncut = 24;

/** A step on one line. */
export function StepLabel(props: { readonly trace: Trace; readonly index: number; readonly ends: Ends | null }) {
  const { trace, index, ends } = props;
  const { action } = trace.states[index];
  const title = stepTitle(action, index, ends, trace.hypothesis !== undefined);
  const name = action?.name ?? title;
  return (
    <span class="step-label" title={action === null ? title : actionText(action)}>
      <span class="number">{index + 1}</span>
      <span class="action">{name}</span>
      <span class={`arguments ${title.length - name.length <= maxUncut ? "short" : ""}`}>
        {title.slice(name.length)}
      </span>
    </span>
  );
}
