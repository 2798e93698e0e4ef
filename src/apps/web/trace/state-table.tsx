import { equalValues, printValue, type Value, valueAt } from "../../../core/value/index.ts";
import type { VariableLayout } from "./columns.ts";
import { type Filter, toggled } from "./filter.ts";
import { isSame } from "./processes.ts";
import { matters, type Shown } from "./shown.ts";
import { ValueCell } from "./value-cell.tsx";

interface Props {
  readonly shown: Shown;
  readonly layout: VariableLayout;
  readonly at: number;
  readonly filter: Filter;
  /** Absent: variables cannot be pinned or hidden. */
  readonly onFilter?: ((filter: Filter) => void) | undefined;
}

/** Characters for the values of one row, and the minimum for one cell. */
const [rowWidth, minCellWidth] = [200, 14];

/** One state: functions over the same keys side by side, all else in lines of its own. */
export function StateTable({ shown, layout, at, filter, onFilter }: Props) {
  const { variables, states } = shown.trace;
  const [before, { values }] = [states[Math.max(0, at - 1)].values, states[at]];
  const isChanged = (v: number): boolean => !equalValues(before[v], values[v]);
  const isShown = (v: number): boolean => filter.only !== "changed" || isChanged(v);
  const row = (v: number, paths: readonly (readonly Value[])[]) => (
    <tr key={v}>
      <th scope="row" class={isChanged(v) ? "changed" : ""}>
        <span class="name">{variables[v]}</span>
        <PinAndHide name={variables[v]} filter={filter} onFilter={onFilter} />
      </th>
      {paths.map((path) => {
        const [old, now] = [valueAt(before[v], path), valueAt(values[v], path)];
        const key = path.length === 0 ? null : printValue(path[0]);
        const isCause = matters(shown.places[at], v, key);
        return (
          <td
            key={key}
            title={isCause ? "Contributes to the error" : undefined}
            class={`${isCause ? "cause" : ""} ${isSame(old, now) ? "" : "changed"}`}
          >
            <ValueCell value={now} before={old} room={Math.max(minCellWidth, Math.floor(rowWidth / paths.length))} />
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
      {tables.map(({ keys, variables: rows }) => (
        <table key={rows[0]} class="keys" style={{ "--columns": keys.length }}>
          <thead>
            <tr>
              <td />
              {keys.map(printValue).map((key) => (
                <th key={key} scope="col">
                  {key}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.filter(isShown).map((v) =>
              row(
                v,
                keys.map((key) => [key]),
              ),
            )}
          </tbody>
        </table>
      ))}
      {others.length > 0 && (
        <table class="lines">
          <tbody>{others.map((v) => row(v, [[]]))}</tbody>
        </table>
      )}
    </div>
  );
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
