import { isPerProcess, type VariableLayout } from "./columns.ts";
import type { Processes } from "./processes.ts";
import { nameOf } from "./step-title.ts";

/** The user's selection of processes and variables, shared by all tabs. */
export interface Filter {
  /** The selected processes. If the set is empty, all are shown. */
  readonly processes: ReadonlySet<string>;
  readonly only: "all" | "changed" | "pinned";
  /** Parts of variable names, separated by commas or spaces. */
  readonly text: string;
  readonly pinned: ReadonlySet<string>;
  readonly hidden: ReadonlySet<string>;
}

export const noFilter: Filter = { processes: new Set(), only: "all", text: "", pinned: new Set(), hidden: new Set() };

/** Returns the filter with `name` added to one of its sets, or removed if it is there. */
export function toggled(filter: Filter, field: "processes" | "pinned" | "hidden", name: string): Filter {
  const names = new Set(filter[field]);
  if (!names.delete(name)) names.add(name);
  return { ...filter, [field]: names };
}

export const showsProcess = ({ processes }: Filter, name: string): boolean =>
  processes.size === 0 || processes.has(name);

/** Returns the states whose step involves a selected process, and always the selected state `at`. */
export function filterSteps(filter: Filter, { byStep }: Processes, at: number): readonly number[] {
  return [...byStep.keys()].filter(
    (i) => i === at || filter.processes.size === 0 || [...byStep[i]].some((name) => filter.processes.has(name)),
  );
}

/** Removes the variables and process columns that the filter hides. `only: "changed"` is left to the caller, because
 *  its meaning depends on the tab. */
export function filterVariables(
  filter: Filter,
  { tables, others }: VariableLayout,
  names: readonly string[],
  processes: readonly string[],
): VariableLayout {
  const searchTerms = filter.text.toLowerCase().match(/[^\s,]+/g) ?? [""];
  const isShown = (variable: number): boolean => {
    const name = names[variable];
    if (filter.hidden.has(name) || (filter.only === "pinned" && !filter.pinned.has(name))) return false;
    return searchTerms.some((part) => name.toLowerCase().includes(part));
  };
  return {
    tables: tables
      .map((table) => ({
        ...table,
        keys: table.keys.filter((key) => showsProcess(filter, nameOf(key)) || !isPerProcess(table, processes)),
        variables: table.variables.filter(isShown),
      }))
      .filter(({ keys }) => keys.length > 0),
    others: others.filter(isShown),
  };
}
