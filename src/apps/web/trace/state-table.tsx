import { equalValues, type Value, valueAt, domainList, isFunction } from "../../../core/value/index.ts";
import { changesAt } from "../../../core/trace/index.ts";
import { type Columns, columnsOf } from "./columns.ts";
import { matters, type Shown } from "./shown.ts";
import { ValueCell } from "./value-cell.tsx";

/** Which variables are shown. */
export interface Selection {
  readonly only: "all" | "changed" | "pinned";
  /** Part of a name. */
  readonly filter: string;
  readonly pinned: ReadonlySet<string>;
  readonly hidden: ReadonlySet<string>;
}

interface Props {
  readonly shown: Shown;
  readonly at: number;
  readonly selection: Selection;
  /** Told which variable to pin or to hide; absent: nobody may. */
  readonly onPin?: (name: string) => void;
  readonly onHide?: (name: string) => void;
}

/** One state: functions over the same keys side by side, all else in lines of its own. */
export function StateTable({ shown, at, selection, onPin, onHide }: Props) {
  const { variables, states } = shown.trace;
  const { values } = states[at];
  const before = at === 0 ? null : states[at - 1].values;
  const isChanged = (v: number): boolean => before !== null && !equalValues(before[v], values[v]);
  const isShown = (v: number): boolean => {
    const name = variables[v];
    if (selection.hidden.has(name) || !name.toLowerCase().includes(selection.filter.toLowerCase())) return false;
    return selection.only === "all" || (selection.only === "pinned" ? selection.pinned.has(name) : isChanged(v));
  };
  const { tables, others } = columnsOf(shown.trace);
  const head = (v: number) => (
    <th scope="row" class={isChanged(v) ? "changed" : ""}>
      <span class="name">{variables[v]}</span>
      {onPin !== undefined && onHide !== undefined && (
        <span class="choices">
          <button type="button" onClick={() => onPin(variables[v])} aria-pressed={selection.pinned.has(variables[v])}>
            {selection.pinned.has(variables[v]) ? "unpin" : "pin"}
          </button>
          <button type="button" onClick={() => onHide(variables[v])}>
            hide
          </button>
        </span>
      )}
    </th>
  );
  const rows = others.filter(isShown);
  const visible = tables
    .map((table) => ({ ...table, variables: table.variables.filter(isShown) }))
    .filter((table) => table.variables.length > 0);
  if (rows.length + visible.length === 0)
    return (
      <p class="nothing">{selection.only === "changed" ? "No variable changes here." : "No variable is selected."}</p>
    );
  return (
    <div class="state">
      {at > 0 && <Changes lines={changesAt(shown.trace, at, 70).flatMap((change) => change.lines)} />}
      {visible.map((table) => (
        <KeyTable
          key={table.keys.join()}
          table={table}
          values={values}
          before={before}
          places={shown.places[at]}
          head={head}
        />
      ))}
      {rows.length > 0 && (
        <table class="lines">
          <tbody>
            {rows.map((v) => (
              <tr key={v}>
                {head(v)}
                <td class={cellClass(matters(shown.places[at], v, null), isChanged(v))}>
                  <ValueCell value={values[v]} before={before?.[v]} room={72} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

/** Lines that are shown; the table has all of them. */
const mostLines = 8;

/** The step in short. */
function Changes({ lines }: { readonly lines: readonly string[] }) {
  const rest = lines.length - mostLines;
  return (
    <pre class="changes">
      {lines.length === 0 ? "This step changes nothing." : lines.slice(0, mostLines).join("\n")}
      {rest > 0 && `\n… and ${rest} more`}
    </pre>
  );
}

function KeyTable({
  table,
  values,
  before,
  places,
  head,
}: {
  readonly table: Columns;
  readonly values: readonly Value[];
  readonly before: readonly Value[] | null;
  readonly places: Shown["places"][number] | undefined;
  readonly head: (variable: number) => preact.JSX.Element;
}) {
  const first = values[table.variables[0]];
  const keys = isFunction(first) ? domainList(first) : [];
  return (
    <table class="keys">
      <thead>
        <tr>
          <td />
          {table.keys.map((key) => (
            <th key={key} scope="col">
              {key}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.variables.map((v) => (
          <tr key={v}>
            {head(v)}
            {keys.map((key, i) => {
              const [now, old] = [valueAt(values[v], [key]), before === null ? undefined : valueAt(before[v], [key])];
              const isChanged = old !== undefined && now !== undefined && !equalValues(old, now);
              return (
                <td key={table.keys[i]} class={cellClass(matters(places, v, table.keys[i]), isChanged)}>
                  <ValueCell value={now} before={old} room={Math.max(14, Math.floor(50 / keys.length))} />
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function cellClass(isCause: boolean, isChanged: boolean): string {
  return [isCause ? "cause" : "", isChanged ? "changed" : ""].join(" ").trim();
}
