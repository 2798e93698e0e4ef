// Watch expressions: the user's expressions, evaluated in every state of the trace.
import { useEffect, useState } from "preact/hooks";
import type { Ask } from "../queries.ts";
import { runsOf } from "./runs.ts";
import type { Shown } from "./shown.ts";

/** An expression or a field of ALIAS, with its value in each state. */
export interface Watch {
  readonly name: string;
  readonly values: readonly string[];
  /** Absent for a field of ALIAS, which cannot be removed. */
  readonly remove?: () => void;
}

/** Returns the watches, evaluated again whenever the trace changes, and a function that adds one. */
export function useWatches({ trace, aliases }: Shown, ask: Ask): [readonly Watch[], (expression: string) => void] {
  const [expressions, setExpressions] = useState<readonly string[]>([]);
  const [result, setResult] = useState<{ trace: Shown["trace"]; watches: readonly Watch[] }>();
  useEffect(() => {
    const evaluate = async (expression: string): Promise<Watch> => ({
      name: expression,
      values: await ask("values", { expression, trace }).catch((error: Error) => trace.states.map(() => error.message)),
      remove: () => setExpressions((all) => all.filter((other) => other !== expression)),
    });
    let isCurrent = true;
    void Promise.all(expressions.map(evaluate)).then((watches) => isCurrent && setResult({ trace, watches }));
    return () => {
      isCurrent = false;
    };
  }, [trace, expressions, ask]);
  const evaluated = result?.trace === trace ? result.watches : []; // the values for another trace are stale
  const add = (expression: string): void => setExpressions((all) => [...new Set([...all, expression])]);
  return [[...aliases, ...evaluated], add];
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
