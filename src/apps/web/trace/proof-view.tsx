import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import type { ProofCell, ProofPage, TracePage } from "../../../commands/report/index.ts";

interface Props {
  readonly page: ProofPage;
  readonly traceView: (page: TracePage) => ComponentChild;
}

const marks = { proved: "✓", bounded: "≤", failed: "✗", undecided: "?" } as const;
const legend = { proved: "proved", bounded: "proved up to a size", failed: "fails", undecided: "undecided" } as const;

/** Shows an induction proof as a table with a row for each lemma and a column for each action. Selecting an obligation
 *  shows its support, the other lemmas that it needs, or opens its counterexample if it has one. */
export function ProofView({ page, traceView }: Props) {
  const [chosen, choose] = useState<ProofCell | null>(null);
  const { columns, rows, others } = page.table;
  if (chosen?.counterexample != null)
    return (
      <div class="proof-trace">
        <nav>
          <button type="button" onClick={() => choose(null)}>
            ← Back to the table
          </button>
          <code>{chosen.text}</code>
        </nav>
        {traceView(page.counterexamples[chosen.counterexample])}
      </div>
    );
  const button = (cell: ProofCell) => (
    <button
      type="button"
      class={`${cell.status}${cell.isCached ? " cached" : ""}`}
      aria-label={`${cell.text}: ${resultOf(cell)}`}
      title={`${cell.text}: ${resultOf(cell)}`}
      aria-pressed={cell === chosen}
      onClick={() => choose(cell)}
    >
      {marks[cell.status]}
    </button>
  );
  return (
    <div class="proof-view">
      <header>
        <h1>{page.finding}</h1>
      </header>
      <main>
        <table>
          <thead>
            <tr>
              <td />
              {columns.map((name) => (
                <th key={name} scope="col">
                  <span>{name}</span>
                </th>
              ))}
              <td>Support</td>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ lemma, cells }) => (
              <tr key={lemma} class={chosen?.support?.includes(lemma) ? "supports" : ""}>
                <th scope="row">
                  {lemma}
                  {page.unneeded.includes(lemma) && <small> not needed</small>}
                </th>
                {cells.map((cell, i) => (
                  <td key={columns[i]}>{cell.map(button)}</td>
                ))}
                <td>{supportOfRow(cells).join(", ")}</td>
              </tr>
            ))}
          </tbody>
        </table>
        <ul>
          {others.map((cell) => (
            <li key={cell.text}>
              {button(cell)} <code>{cell.text}</code>
            </li>
          ))}
        </ul>
        <details open={page.counterexamples.length > 0}>
          <summary>The result as text</summary>
          <pre>{page.text}</pre>
        </details>
      </main>
      <footer aria-live="polite">{chosen === null ? <Legend /> : <Details cell={chosen} />}</footer>
    </div>
  );
}

function Legend() {
  const entries = (["proved", "bounded", "failed", "undecided"] as const).map(
    (status) => `${marks[status]} ${legend[status]}`,
  );
  return <p>{entries.join(" · ")} · dashed: cached. Select a cell to see its support or its counterexample.</p>;
}

function Details({ cell }: { readonly cell: ProofCell }) {
  const { text, support, reason } = cell;
  return (
    <p>
      <code>{text}</code>: {resultOf(cell)}.{" "}
      {support !== undefined &&
        (support.length === 0 ? "It needs no other lemma. " : `It needs ${support.join(", ")}. `)}
      {cell.lacksSupport === true && "Its support is unknown. "}
      {reason !== null && `Reason: ${reason}.`}
    </p>
  );
}

function resultOf({ status, size, isCached }: ProofCell): string {
  const result = size === undefined ? legend[status] : `proved up to size ${size}`;
  return isCached ? `${result}, cached` : result;
}

/** Returns the lemmas that any obligation of a row needs. */
function supportOfRow(cells: readonly (readonly ProofCell[])[]): readonly string[] {
  const known = [...new Set(cells.flat().flatMap(({ support = [] }) => support))];
  if (!cells.flat().some(({ lacksSupport }) => lacksSupport)) return known;
  return [...known, known.length === 0 ? "unknown" : "perhaps more"];
}
