import { useEffect, useRef } from "preact/hooks";
import { domainList, equalValues, isFunction, printValue, type Value, valueAt } from "../../../core/value/index.ts";
import { inReadingOrder, shorten } from "../../../core/trace/index.ts";
import { columnsOf } from "./columns.ts";
import { matters, type Shown } from "./shown.ts";

interface Row {
  readonly label: string;
  readonly variable: number;
  readonly key: Value | null;
}

interface Props {
  readonly shown: Shown;
  readonly at: number;
  readonly isShown: (variable: string) => boolean;
  readonly onlyChanged: boolean;
  readonly onStep: (state: number) => void;
}

/** All states side by side: a row for each variable, or for each of its parts, and a cell for each value that it has. */
export function OverTime({ shown, at, isShown, onlyChanged, onStep }: Props) {
  const { states } = shown.trace;
  const selected = useRef<HTMLTableCellElement>(null);
  useEffect(() => selected.current?.scrollIntoView({ block: "nearest", inline: "center" }), [at]);
  return (
    <div class="over-time">
      <table>
        <thead>
          <tr>
            <td />
            {states.map((_, i) => (
              <th key={i} scope="col" class={i === at ? "here" : ""} ref={i === at ? selected : undefined}>
                <button type="button" onClick={() => onStep(i)}>
                  {i + 1}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rowsOf(shown)
            .filter(({ variable }) => isShown(shown.trace.variables[variable]))
            .map((row) => ({ label: row.label, runs: runsOf(shown, row) }))
            .filter(({ runs }) => runs.length > 1 || !onlyChanged)
            .map(({ label, runs }) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                {runs.map(({ from, to, text, isCause }) => (
                  <td
                    key={from}
                    colSpan={to - from}
                    class={`${isCause ? "cause" : ""} ${from <= at && at < to ? "here" : ""} ${from > 0 ? "changed" : ""}`}
                    title={text}
                  >
                    {text}
                  </td>
                ))}
              </tr>
            ))}
        </tbody>
      </table>
    </div>
  );
}

function rowsOf({ trace }: Shown): readonly Row[] {
  const { tables, others } = columnsOf(trace);
  const parts = tables.flatMap(({ variables }) =>
    variables.flatMap((variable) => {
      const [{ values }] = trace.states;
      const value = values[variable];
      return (isFunction(value) ? domainList(value) : []).map((key) => ({
        label: `${trace.variables[variable]}[${printValue(key)}]`,
        variable,
        key,
      }));
    }),
  );
  return [...parts, ...others.map((variable) => ({ label: trace.variables[variable], variable, key: null }))];
}

interface Run {
  readonly from: number;
  readonly to: number; // excluded
  readonly text: string;
  readonly isCause: boolean;
}

/** The stretches in which a row stays the same. */
function runsOf({ trace, places }: Shown, { variable, key }: Row): readonly Run[] {
  const values = trace.states.map((state) =>
    key === null ? state.values[variable] : valueAt(state.values[variable], [key]),
  );
  const starts = values.flatMap((value, i) => (i > 0 && isSame(values[i - 1], value) ? [] : [i]));
  return starts.map((from, i) => {
    const to = starts[i + 1] ?? values.length;
    const value = values[from];
    return {
      from,
      to,
      text: value === undefined ? "–" : shorten(inReadingOrder(value), 200),
      isCause: places.slice(from, to).some((p) => matters(p, variable, key === null ? null : printValue(key))),
    };
  });
}

const isSame = (a: Value | undefined, b: Value | undefined): boolean =>
  a === undefined || b === undefined ? a === b : equalValues(a, b);
