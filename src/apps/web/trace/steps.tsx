import { readableAction } from "../../../core/trace/index.ts";
import { Pane } from "../pane.tsx";
import type { StateViolation } from "../queries.ts";
import { useKeepInView } from "./keep-in-view.ts";
import type { Ends } from "./messages-of.ts";
import { type Shown, stateAfter } from "./shown.ts";
import { stepTitle } from "./step-title.ts";
import { storiesOf } from "./stories.tsx";

interface Props {
  readonly shown: Shown;
  readonly ends: Ends | null;
  /** The states that pass the filter. */
  readonly steps: readonly number[];
  readonly at: number;
  readonly violations: readonly StateViolation[];
  readonly onStep: (state: number) => void;
}

/** Up to this many steps have room for a second line each, so that no name or argument is cut. */
const maxWrapped = 24;

/**
 * Lists the steps of a behaviour, with the loop of a lasso. A filled dot marks a step that contributes to the error,
 * and a hollow one a step that only enables later steps. If all steps contribute, the caption says so instead.
 * A cross marks each of the `violations`.
 */
export function Steps({ shown, ends, steps, at, violations, onStep }: Props) {
  const { trace, places, enabling = [] } = shown;
  const { states, loop } = trace;
  const container = useKeepInView("[aria-current]", "row", [at, steps.join()]);
  // for each enabling step: whether it computes what it writes, rather than only advancing a program counter
  const decides = new Map(enabling.map((step) => [step.state, step.decides]));
  const writesCause = (state: number): boolean => places[state]?.some(({ fresh }) => fresh) ?? false;
  const isCause = (state: number): boolean => decides.get(state) ?? writesCause(state);
  // the steps of the first story are labelled with their role in it
  const story = storiesOf(shown).at(0);
  const verbs = new Map(story?.events.map(({ state, verb }) => [state, verb]));
  const allContribute = states.length > 1 && states.every((_, i) => i === 0 || isCause(i));
  const legend = allContribute
    ? "all contribute to the error"
    : steps.some(isCause) && <Legend hasEnablingSteps={[...decides.values()].includes(false)} />;
  const caption = steps.length < states.length ? `${states.length - steps.length} hidden by the filter` : legend;
  return (
    <Pane title="Steps" class="steps" caption={caption}>
      <div class="scroll" ref={container}>
        <ol class={steps.length <= maxWrapped ? "wrapped" : ""}>
          {steps.map((i) => (
            <li key={i} class={loopClass(shown, i)}>
              <button type="button" aria-current={i === at ? "step" : undefined} onClick={() => onStep(i)}>
                <StepLabel shown={shown} index={i} ends={ends} />
                <Violated violations={violations.filter(({ state }) => state === i)} />
                {verbs.has(i) && (
                  <span class="verb" title={`${story?.title} ${story?.subject}`}>
                    {verbs.get(i)}
                  </span>
                )}
                {!allContribute && (isCause(i) || decides.has(i)) && (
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
          {loopText(shown)}
        </button>
      )}
    </Pane>
  );
}

function Violated({ violations }: Pick<Props, "violations">) {
  if (violations.length === 0) return null;
  const label = violations.map(({ text }) => text).join("; ");
  return (
    <span class="mark violated" role="img" aria-label={label} title={label}>
      ✗
    </span>
  );
}

/** The class of a step that leads to a state of the loop. */
export function loopClass({ trace: { loop = Infinity }, closing }: Shown, step: number): string {
  if (step === closing) return "closing";
  return step >= loop ? "loop" : "";
}

/** Says which states of a lasso repeat. */
export function loopText({ trace: { loop = 0 }, closing }: Shown): string {
  return closing === undefined
    ? `Stutters in state ${loop + 1} forever`
    : `States ${loop + 1} to ${closing} repeat forever`;
}

function Legend({ hasEnablingSteps }: { readonly hasEnablingSteps: boolean }) {
  if (!hasEnablingSteps)
    return (
      <>
        <span class="mark">●</span> contributes to the error
      </>
    );
  return (
    <>
      <span class="unbroken">
        <span class="mark">●</span> contributes
      </span>{" "}
      <span class="unbroken">
        <span class="mark">○</span> only enables
      </span>
    </>
  );
}

/** Arguments up to this length usually name processes, so the action's name is truncated instead of them. */
const maxUncut = 24;

/** A step on one line. */
export function StepLabel(props: { readonly shown: Shown; readonly index: number; readonly ends: Ends | null }) {
  const { shown, index, ends } = props;
  const { trace } = shown;
  const { action } = trace.states[index];
  const title = stepTitle(action, index, ends, trace.hypothesis !== undefined);
  const name = action?.name ?? title;
  return (
    <span class="step-label" title={action === null ? title : readableAction(action)}>
      <span class="number">
        {index === shown.closing && "↺"}
        {stateAfter(shown, index) + 1}
      </span>
      <span class="action">{name}</span>
      <span class={`arguments ${title.length - name.length <= maxUncut ? "short" : ""}`}>
        {title.slice(name.length)}
      </span>
    </span>
  );
}
