import { type Filter, toggled } from "./filter.ts";

interface Props {
  readonly filter: Filter;
  readonly onFilter: (filter: Filter) => void;
}

/** One toggle for each process. A selected process keeps its toggle when a modified trace no longer has it. */
export function ProcessFilter({ names, filter, onFilter }: Props & { readonly names: readonly string[] }) {
  const { processes } = filter;
  if (names.length < 2 && processes.size === 0) return null;
  return (
    <fieldset class="process-filter" aria-label="Processes">
      <span>Processes</span>
      <button
        type="button"
        aria-pressed={processes.size === 0}
        onClick={() => onFilter({ ...filter, processes: new Set() })}
      >
        All
      </button>
      {[...new Set([...names, ...processes])].map((name) => (
        <button
          type="button"
          key={name}
          aria-pressed={processes.has(name)}
          onClick={() => onFilter(toggled(filter, "processes", name))}
        >
          {name}
        </button>
      ))}
    </fieldset>
  );
}

const choices = [
  ["all", "All variables"],
  ["changed", "Changed"],
  ["pinned", "Pinned"],
] as const;

/** The controls that select variables: by kind, by name, and a button that shows the hidden ones again. */
export function VariableFilter({ filter, onFilter }: Props) {
  return (
    <>
      <select
        aria-label="Variables to show"
        value={filter.only}
        onChange={({ currentTarget }) => onFilter({ ...filter, only: choices[currentTarget.selectedIndex][0] })}
      >
        {choices.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
      <input
        type="search"
        placeholder="Filter variables"
        title="Parts of variable names, separated by commas"
        value={filter.text}
        onInput={({ currentTarget }) => onFilter({ ...filter, text: currentTarget.value })}
      />
      {filter.hidden.size > 0 && (
        <button type="button" onClick={() => onFilter({ ...filter, hidden: new Set() })}>
          Show {filter.hidden.size} hidden
        </button>
      )}
    </>
  );
}
