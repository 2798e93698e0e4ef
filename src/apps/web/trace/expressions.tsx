import { useEffect, useState } from "preact/hooks";
import type { Ask } from "../questions.ts";
import type { Shown } from "./shown.ts";

/** An expression, with its value in each state. */
export interface Watch {
  readonly expression: string;
  readonly values: readonly string[];
}

interface Props {
  readonly shown: Shown;
  readonly at: number;
  readonly ask: Ask;
  readonly watches: readonly Watch[];
  readonly onWatch: (watches: readonly Watch[]) => void;
}

/** Evaluates expressions in all states; the columns of ALIAS are such expressions, too. */
export function Expressions({ shown: { trace, aliases }, at, ask, watches, onWatch }: Props) {
  const [text, setText] = useState("");
  const evaluate = (expressions: readonly string[]): void => {
    Promise.all(
      expressions.map((expression) =>
        ask("values", { expression, trace }).then(
          (values) => ({ expression, values }),
          (error: Error) => ({ expression, values: trace.states.map(() => error.message) }),
        ),
      ),
    ).then(onWatch, () => {});
  };
  useEffect(() => {
    if (watches.length > 0) evaluate(watches.map((w) => w.expression));
  }, [trace]);
  const rows = [...aliases.map(({ name, values }) => ({ expression: name, values })), ...watches];
  return (
    <form
      class="expressions"
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim() !== "") evaluate([...watches.map((w) => w.expression), text.trim()]);
        setText("");
      }}
    >
      <label>
        Evaluate in every state{" "}
        <input value={text} placeholder="an expression" onInput={({ currentTarget }) => setText(currentTarget.value)} />
      </label>
      <button type="submit">Evaluate</button>
      {rows.map(({ expression, values }) => (
        <dl key={expression}>
          <dt>{expression}</dt>
          <dd>
            <ol>
              {(values.every((value) => value === values[0]) ? values.slice(0, 1) : values).map((value, i, list) => (
                <li key={i} class={`${i === at ? "here" : ""} ${value === values[i - 1] ? "same" : ""}`}>
                  <span class="number">{list.length === 1 && trace.states.length > 1 ? "all" : i + 1}</span> {value}
                </li>
              ))}
            </ol>
          </dd>
        </dl>
      ))}
    </form>
  );
}
