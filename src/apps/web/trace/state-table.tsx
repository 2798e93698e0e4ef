import { useMemo } from "preact/hooks";
import { equalValues, printValue, type Value, valueAt } from "../../../core/value/index.ts";
import { partsOf, type Trace } from "../../../core/trace/index.ts";
import { type Columns, pathOf, type VariableLayout } from "./columns.ts";
import { type Filter, toggled } from "./filter.ts";
import { isSame } from "./processes.ts";
import { contributesToFailure, type Shown, violatingParts } from "./shown.ts";
import { ValueCell } from "./value-cell.tsx";

interface Props {
  readonly shown: Shown;
  readonly layout: VariableLayout;
  readonly at: number;
  readonly filter: Filter;
  /** Absent: variables cannot be pinned or hidden. */
  readonly onFilter?: ((filter: Filter) => void) | undefined;
}

/** The width available for the values of one row, in characters. */
const rowWidth = 200;
const minCellWidth = 14;

/** Shows the state with index `at`, and marks what the step to it has changed. Functions with the same domain share a
 *  table, and every other variable gets its own line. */
export function StateTable(props: Props) {
  const { shown, layout, at, filter } = props;
  const { variables, states } = shown.trace;
  const before = states[Math.max(0, at - 1)].values;
  const { values } = states[at];
  const isShown = (variable: number): boolean =>
    filter.only !== "changed" || !equalValues(before[variable], values[variable]);
  const lengths = useMemo(() => longestValues(shown.trace), [shown]);
  const cellWidth = ({ variables: rows, whole }: Columns): number =>
    Math.max(...rows.map((variable) => lengths[variable][whole?.includes(variable) ? "whole" : "part"]));
  const wordWidth = (rows: readonly number[]): number => Math.max(...rows.map((variable) => lengths[variable].word));
  const others = layout.others.filter(isShown);
  const tables = layout.tables.filter((table) => table.variables.some(isShown));
  if (others.length + tables.length === 0) return <p class="nothing">No variable matches the filter.</p>;
  return (
    <div class="state" style={{ "--characters": Math.max(...variables.map((name) => name.length)) }}>
      {tables.map((table) => (
        <table
          key={`${table.variables[0]} ${printValue(table.keys[0])}`}
          class="keys"
          style={{ "--columns": table.keys.length, "--cell": cellWidth(table), "--word": wordWidth(table.variables) }}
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
            {table.variables.filter(isShown).map((variable) => {
              const paths = table.keys.map((key) => pathOf(table, variable, key));
              return <VariableRow key={variable} {...props} variable={variable} paths={paths} />;
            })}
          </tbody>
        </table>
      ))}
      {others.length > 0 && (
        <table
          class="lines"
          style={{
            "--cell": Math.max(...others.map((variable) => lengths[variable].whole)),
            "--word": wordWidth(others),
          }}
        >
          <tbody>
            {others.map((variable) => (
              <VariableRow key={variable} {...props} variable={variable} paths={[[]]} />
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

interface RowProps extends Props {
  readonly variable: number;
  /** For each cell, the keys that select its value in the variable. The empty path selects the whole variable. */
  readonly paths: readonly (readonly Value[])[];
}

function VariableRow({ shown, at, filter, onFilter, variable, paths }: RowProps) {
  const { variables, states } = shown.trace;
  const cells = paths.map((path) => {
    const before = valueAt(states[Math.max(0, at - 1)].values[variable], path);
    const value = valueAt(states[at].values[variable], path);
    const key = path.length === 0 ? null : printValue(path[0]);
    const isCause = contributesToFailure(shown.places[at], variable, key);
    return { key, before, value, isCause, isChanged: !isSame(before, value) };
  });
  const room = Math.max(minCellWidth, Math.floor(rowWidth / paths.length));
  const others = cells.flatMap(({ value }) => (value === undefined ? [] : [value]));
  return (
    <tr>
      <th scope="row" class={cells.some(({ isChanged }) => isChanged) ? "changed" : ""}>
        <span class="name">{variables[variable]}</span>
        <PinAndHide name={variables[variable]} filter={filter} onFilter={onFilter} />
      </th>
      {cells.map(({ key, before, value, isCause, isChanged }) => (
        <td
          key={key}
          title={isCause ? "Contributes to the error" : undefined}
          class={`${isCause ? "cause" : ""} ${isChanged ? "changed" : ""}`}
        >
          <ValueCell
            value={value}
            before={before}
            room={room}
            others={others}
            causes={violatingParts(shown, at, variable, key)}
          />
        </td>
      ))}
    </tr>
  );
}

/** The number of states that are sampled to compute the widths of the tables. */
const samples = 40;

/** A longer word may break, so that it does not make a table very wide. */
const maxWord = 28;

/** The length of each variable's longest value, of its longest value under one key, and of its longest word. They are
 *  taken over the trace, so that the tables stay in place from step to step. */
function longestValues({ variables, states }: Trace): readonly Readonly<Record<"whole" | "part" | "word", number>>[] {
  const stride = Math.ceil(states.length / samples);
  const sampled = states.filter((_, i) => (states.length - 1 - i) % stride === 0);
  const longest = (texts: readonly string[]): number => texts.reduce((max, { length }) => Math.max(max, length), 0);
  return variables.map((_, variable) => {
    const values = [...new Set(sampled.map((state) => state.values[variable]))];
    const texts = values.map((value) => printValue(value));
    return {
      whole: longest(texts),
      part: longest(values.flatMap((value) => partsOf(value).parts.map((part) => printValue(part.value)))),
      word: Math.min(maxWord, longest(texts.flatMap((text) => text.split(" ")))),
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
