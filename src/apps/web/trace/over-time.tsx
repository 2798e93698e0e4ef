import { useMemo, useState } from "preact/hooks";
import { printValue, type Value, valueAt } from "../../../core/value/index.ts";
import { pathOf, type VariableLayout } from "./columns.ts";
import type { Watch } from "./expressions.tsx";
import { keepArrows } from "./keep-arrows.tsx";
import { useKeepInView } from "./keep-in-view.ts";
import { isSame } from "./processes.ts";
import { type Run, runsOf } from "./runs.ts";
import { contributesToFailure, type Shown } from "./shown.ts";
import { shortText } from "./value-cell.tsx";

/** The timeline of one variable, one entry of a function, or one watch. */
interface Row {
  readonly label: string;
  /** `isCause` marks a value on which the failure depends. */
  readonly runs: readonly (Run<string> & { readonly isCause?: boolean })[];
  /** The value in a state, shortened so that it differs from the other entries of its variable. */
  readonly textAt?: (state: number) => string;
}

interface Props {
  readonly shown: Shown;
  readonly layout: VariableLayout;
  readonly watches: readonly Watch[];
  readonly at: number;
  readonly onlyChanged: boolean;
  readonly onStep: (state: number) => void;
}

/** The trace as in a waveform viewer: a row for each variable or part of one, with its value in the selected state
 *  and a bar for each run of equal values. */
export function OverTime({ shown, layout, watches, at, onlyChanged, onStep }: Props) {
  const { states, loop } = shown.trace;
  const [zoom, setZoom] = useState(0);
  const columnWidth = (states.length < 100 ? 16 : 24) + zoom; // in pixels, wide enough for the state's number
  const container = useKeepInView("thead .here", "column", [at, zoom, shown]);
  const variables = useMemo(() => rowsOf(shown, layout), [shown, layout]);
  const rows = [
    ...watches.map(({ name, values }) => ({ label: name, runs: runsOf(values) })),
    ...variables.filter(({ runs }) => runs.length > 1 || !onlyChanged),
  ];
  const longestLabel = Math.max(0, ...rows.map(({ label }) => label.length));
  return (
    <div class="over-time scroll" ref={container} style={{ "--characters": longestLabel }}>
      <table style={{ "--timeline": `${columnWidth * states.length}px` }}>
        <thead>
          <tr>
            <td class="label">
              <label>
                Zoom
                <input type="range" max={200} value={zoom} onInput={(e) => setZoom(e.currentTarget.valueAsNumber)} />
              </label>
            </td>
            <th scope="col" class="current">
              State {at + 1}
            </th>
            {states.map((_, i) => (
              <th key={i} scope="col" class={`${i === at ? "here" : ""} ${i >= (loop ?? Infinity) ? "loop" : ""}`}>
                <button type="button" onClick={() => onStep(i)}>
                  {i + 1}
                </button>
              </th>
            ))}
          </tr>
          {loop !== undefined && <LoopRow loop={loop} length={states.length} />}
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <Timeline key={i} row={row} at={at} onStep={onStep} />
          ))}
        </tbody>
      </table>
      {rows.length === 0 && <p class="nothing">No variable matches the filter.</p>}
    </div>
  );
}

/** A bracket under the states that repeat forever. */
function LoopRow({ loop, length }: { readonly loop: number; readonly length: number }) {
  const text = loop === length - 1 ? `stutters in state ${length}` : `states ${loop + 1} to ${length}`;
  return (
    <tr class="loop-row">
      <th scope="row" class="label">
        Loop
      </th>
      <td class="current">{text}</td>
      {loop > 0 && <td colSpan={loop} />}
      <td colSpan={length - loop} class="loop-span" title={`Repeats forever: ${text}`}>
        ↺ repeats forever
      </td>
    </tr>
  );
}

/** The minimum length of a bar, in states, that has room for the quotes around a name. */
const minQuotedRun = 3;

/** Drops the quotes around a name such as `"idle"` in a bar that is too short for them. */
function barText(value: string, length: number): string {
  return length < minQuotedRun ? value.replace(/^"(\w*[a-z]\w*)"$/i, "$1") : value;
}

function Timeline({ row: { label, runs, textAt }, at, onStep }: { readonly row: Row } & Pick<Props, "at" | "onStep">) {
  const current = runs.find(({ to }) => at < to);
  return (
    <tr>
      <th scope="row" class="label" title={label}>
        {label.split(/(?=\[)/).map((part) => [<wbr key={part} />, part])}
      </th>
      <td class={`current ${at > 0 && current?.from === at ? "changed" : ""}`} title={current?.value}>
        {textAt === undefined ? current?.value : keepArrows(textAt(at))}
      </td>
      {runs.map(({ from, to, value, isCause }) => (
        <td key={from} colSpan={to - from} class={`bar ${isCause ? "cause" : ""} ${from > 0 ? "changed" : ""}`}>
          <button type="button" tabIndex={-1} title={value} onClick={() => onStep(from)}>
            {barText(value, to - from)}
          </button>
        </td>
      ))}
    </tr>
  );
}

/** The width of the value in the selected state, in characters. */
const currentWidth = 40;

/** Returns a row for each cell of the layout's tables, and one for each other variable. */
function rowsOf({ trace, places }: Shown, { tables, others }: VariableLayout): readonly Row[] {
  const rowOf = (variable: number, path: readonly Value[], keys: readonly Value[] = []): Row => {
    const key = path.length === 0 ? null : printValue(path[0]);
    const values = trace.states.map((state) => valueAt(state.values[variable], path));
    return {
      label: trace.variables[variable] + (key === null ? "" : `[${key}]`),
      runs: runsOf(values, isSame).map(({ from, to, value }) => ({
        from,
        to,
        value: value === undefined ? "–" : shortText(value, [values[from - 1] ?? value], 200),
        isCause: places.slice(from, to).some((causes) => contributesToFailure(causes, variable, key)),
      })),
      textAt: (state) => {
        const value = values[state];
        const others = keys.flatMap((other) => valueAt(trace.states[state].values[variable], [other]) ?? []);
        return value === undefined ? "–" : shortText(value, others, currentWidth);
      },
    };
  };
  return [
    ...tables.flatMap((table) =>
      table.variables.flatMap((variable) =>
        table.keys.map((key) => rowOf(variable, pathOf(table, variable, key), table.keys)),
      ),
    ),
    ...others.map((variable) => rowOf(variable, [])),
  ];
}
