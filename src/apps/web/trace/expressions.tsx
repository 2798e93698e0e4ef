// Watch expressions: the user's expressions, evaluated in every state of the trace.
import { useEffect, useRef, useState } from "preact/hooks";
import type { Trace } from "../../../core/trace/index.ts";
import { stopped } from "../start-engine.ts";
import { runsOf } from "./runs.ts";
import type { Shown } from "./shown.ts";
import type { TraceEngine } from "./trace-engine.ts";

/** An expression or a field of ALIAS, with its value in each state. */
export interface Watch {
  readonly name: string;
  readonly values: readonly string[];
  /** Absent for a field of ALIAS, which cannot be removed. */
  readonly remove?: () => void;
}

/** An expression of the user. Each has its own engine, so a slow one delays nothing else, and can be stopped alone. */
interface Evaluation {
  readonly engine: TraceEngine;
  /** The trace of the latest query. */
  trace?: Trace;
  /** Its values, or a message for all states; absent while the query is pending. */
  values?: readonly string[] | string | undefined;
}

interface Watching {
  readonly watches: readonly Watch[];
  /** The expressions that are being evaluated. */
  readonly pending: readonly { readonly name: string; readonly stop: () => void }[];
  add(expression: string): void;
}

/** Evaluates the user's expressions whenever the trace changes. A stopped one rests until it is entered again. */
export function useWatches({ trace, aliases }: Shown, connect: () => TraceEngine): Watching {
  const evaluations = useRef(new Map<string, Evaluation>()).current;
  const [, setVersion] = useState(0);
  const render = (): void => setVersion((version) => version + 1);
  const evaluate = async (expression: string, evaluation: Evaluation): Promise<void> => {
    Object.assign(evaluation, { trace, values: undefined });
    render();
    const values = await evaluation.engine.ask("values", { expression, trace }).catch((error: Error) => error.message);
    if (evaluation.trace === trace) evaluation.values = values;
    render();
  };
  useEffect(() => {
    for (const [name, evaluation] of evaluations) if (evaluation.values !== stopped) void evaluate(name, evaluation);
  }, [trace]);
  useEffect(
    () => () => {
      for (const { engine } of evaluations.values()) engine.end();
    },
    [],
  );
  const watches = [...evaluations].flatMap(([name, { engine, values, trace: evaluated }]): Watch[] => {
    if (values === undefined || (evaluated !== trace && values !== stopped)) return [];
    const remove = (): void => {
      engine.end();
      evaluations.delete(name);
      render();
    };
    return [{ name, values: typeof values === "string" ? trace.states.map(() => values) : values, remove }];
  });
  return {
    watches: [...aliases, ...watches],
    pending: [...evaluations].flatMap(([name, { engine, values }]) => (values ? [] : [{ name, stop: engine.end }])),
    add: (name) =>
      void evaluate(
        name,
        evaluations.getOrInsertComputed(name, () => ({ engine: connect() })),
      ),
  };
}

/** The expressions that are being evaluated, each with a Stop button. */
export function PendingWatches({ pending }: Pick<Watching, "pending">) {
  return pending.map(({ name, stop }) => (
    <p key={name} class="evaluating">
      <span>
        Evaluating <code>{name}</code>…
      </span>
      <button type="button" onClick={stop}>
        Stop
      </button>
    </p>
  ));
}

/** The input in which the user adds a watch. */
export function ExpressionForm({ onAdd }: { readonly onAdd: (expression: string) => void }) {
  const [text, setText] = useState("");
  return (
    <form
      class="expressions"
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim() !== "") onAdd(text.trim());
        setText("");
      }}
    >
      <input
        value={text}
        aria-label="Expression to evaluate in every state"
        placeholder="Enter an expression"
        onInput={({ currentTarget }) => setText(currentTarget.value)}
      />
      <button type="submit">Evaluate</button>
    </form>
  );
}

/** The values in the selected state, each with the range of states that share it. */
export function Watches({ watches, at }: { readonly watches: readonly Watch[]; readonly at: number }) {
  if (watches.length === 0) return null;
  return (
    <ul class="watches">
      {watches.map(({ name, values, remove }) => {
        const run = runsOf(values).find(({ to }) => at < to);
        return (
          <li key={name}>
            <code>
              <strong>{name}</strong>: {values[at]}
            </code>
            {run !== undefined && run.to - run.from > 1 && (
              <span class="note">{` in states ${run.from + 1}–${run.to}`}</span>
            )}
            {remove !== undefined && (
              <button type="button" class="place" onClick={remove}>
                remove
              </button>
            )}
          </li>
        );
      })}
    </ul>
  );
}
