import { useMemo } from "preact/hooks";
import { equalValues, printValue, type Value, valueAt } from "../../../core/value/index.ts";
import { partsOf, type Trace } from "../../../core/trace/index.ts";
import { pathOf, type VariableLayout } from "./columns.ts";
import { type Filter, toggled } from "./filter.ts";
import { isSame } from "./processes.ts";
import { contributesToFailure, type Shown } from "./shown.ts";
import { ValueCell } from "./value-cell.tsx";

interface Props {
  readonly shown: Shown;
  readonly layout: VariableLayout;
  readonly at: number;
  readonly filter: Filter;
  /** Absent: variables cannot be pinned or hidden. */
  readonly onFilter?: ((filter: Filter) => void) | undefined;
}

/** The width available for the values of one row, and the minimum width of a cell, in characters. */
const [rowWidth, minCellWidth] = [200, 14];

/** Shows one state. Functions with the same domain share a table, and every other variable gets its own line. */
export function StateTable({ shown, layout, at, filter, onFilter }: Props) {
  const { variables, states } = shown.trace;
  const [before, { values }] = [states[Math.max(0, at - 1)].values, states[at]];
  const isChanged = (v: number): boolean => !equalValues(before[v], values[v]);
  const isShown = (v: number): boolean => filter.only !== "changed" || isChanged(v);
  const lengths = useMemo(() => longestValues(shown.trace), [shown]);
  const row = (v: number, paths: readonly (readonly Value[])[]) => (
    <tr key={v}>
      <th
        scope="row"
        class={paths.every((path) => isSame(valueAt(before[v], path), valueAt(values[v], path))) ? "" : "changed"}
      >
        <span class="name">{variables[v]}</span>
        <PinAndHide name={variables[v]} filter={filter} onFilter={onFilter} />
      </th>
      {paths.map((path) => {
        const [old, current] = [valueAt(before[v], path), valueAt(values[v], path)];
        const key = path.length === 0 ? null : printValue(path[0]);
        const isCause = contributesToFailure(shown.places[at], v, key);
        return (
          <td
            key={key}
            title={isCause ? "Contributes to the error" : undefined}
            class={`${isCause ? "cause" : ""} ${isSame(old, current) ? "" : "changed"}`}
          >
            <ValueCell
              value={current}
              before={old}
              room={Math.max(minCellWidth, Math.floor(rowWidth / paths.length))}
            />
          </td>
        );
      })}
    </tr>
  );
  const others = layout.others.filter(isShown);
  const tables = layout.tables.filter((table) => table.variables.some(isShown));
  if (others.length + tables.length === 0) return <p class="nothing">No variable matches the filter.</p>;
  return (
    <div class="state" style={{ "--characters": Math.max(...variables.map((name) => name.length)) }}>
      {tables.map((table) => (
        <table
          key={`${table.variables[0]} ${printValue(table.keys[0])}`}
          class="keys"
          style={{
            "--columns": table.keys.length,
            "--cell": Math.max(...table.variables.map((v) => lengths[v][table.whole?.includes(v) ? "whole" : "part"])),
          }}
        >
          <thead>
            <tr>
              <td />
              {table.keys.map(printValue).map((key) => (
                <th key={key} scope="col">
                  {key}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {table.variables.filter(isShown).map((v) =>
              row(
                v,
                table.keys.map((key) => pathOf(table, v, key)),
              ),
            )}
          </tbody>
        </table>
      ))}
      {others.length > 0 && (
        <table class="lines" style={{ "--cell": Math.max(...others.map((v) => lengths[v].whole)) }}>
          <tbody>{others.map((v) => row(v, [[]]))}</tbody>
        </table>
      )}
    </div>
  );
}

/** The number of states that are sampled to compute the widths of the tables. */
const samples = 40;

/** The length of each variable's longest value, and of its longest value under one key. They are taken over the trace,
 *  so that the tables stay in place from step to step. */
function longestValues({ variables, states }: Trace): readonly { readonly whole: number; readonly part: number }[] {
  const stride = Math.ceil(states.length / samples);
  const sampled = states.filter((_, i) => (states.length - 1 - i) % stride === 0);
  const longest = (values: readonly Value[]): number =>
    values.reduce<number>((max, value) => Math.max(max, printValue(value).length), 0);
  return variables.map((_, v) => {
    const values = [...new Set(sampled.map((state) => state.values[v]))];
    return {
      whole: longest(values),
      part: longest(values.flatMap((value) => partsOf(value).parts.map((part) => part.value))),
    };
  });
}

function PinAndHide({ name, filter, onFilter }: { readonly name: string } & Pick<Props, "filter" | "onFilter">) {
  if (onFilter === undefined) return null;
  return (
    <span class="choices">
      <button type="button" onClick={() => onFilter(toggled(filter, "pinned", name))}>
        {filter.pinned.has(name) ? "unpin" : "pin"}
      </button>
      <button type="button" onClick={() => onFilter(toggled(filter, "hidden", name))}>
        hide
      </button>
    </span>
  );
}
