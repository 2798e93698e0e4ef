import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import { fileName } from "../../../base/path.ts";
import type { CheckRow, ResultPage, TracePage } from "../../../commands/report/index.ts";
import { Pane, Splitter } from "../pane.tsx";
import { type Lines, linesAt, Source } from "./source.tsx";

interface Props {
  readonly page: ResultPage;
  readonly traceView: (page: TracePage) => ComponentChild;
}

const marks = { proved: "✓", holds: "≤", violated: "✗", unchecked: "?", trace: "→" } as const;

/** Shows an answer: its checks and constants beside the spec. A check opens its trace, or else its inductive invariant
 *  and its definition. */
export function ResultView({ page, traceView }: Props) {
  const { checks, files, constants } = page;
  const [chosen, setChosen] = useState<CheckRow | null>(null);
  const [lines, setLines] = useState<Lines | null>(null);
  const choose = (row: CheckRow): void => {
    setChosen(row);
    setLines(row.place === null ? null : linesAt(files, row.place));
  };
  if (chosen?.trace != null)
    return (
      <div class="proof-trace">
        <nav>
          <button type="button" onClick={() => setChosen(null)}>
            ← Back to the checks
          </button>
          <code>{chosen.name}</code>
        </nav>
        {traceView(page.traces[chosen.trace])}
      </div>
    );
  const invariant = chosen?.invariant == null ? null : page.invariants[chosen.invariant];
  return (
    <div class="result-view">
      <header>
        <h1>{page.finding}</h1>
      </header>
      <div class="split-row">
        <main class="scroll padded">
          <h2>Checks of {page.spec}</h2>
          {checks.length === 0 ? <p class="note">None.</p> : <Checks rows={checks} chosen={chosen} onChoose={choose} />}
          <h2>Constants</h2>
          <ul class="constants">
            {constants.map((entry) => (
              <li key={entry}>
                <code>{entry}</code>
              </li>
            ))}
          </ul>
          {constants.length === 0 && <p class="note">None.</p>}
          {page.warnings !== "" && <TextBlock title="Warnings" text={page.warnings} isOpen />}
          <TextBlock
            title="The result as text"
            text={page.text}
            isOpen={page.traces.length + page.invariants.length === 0}
          />
        </main>
        <Splitter label="Resize the checks" dimension="width" resizes="previous" />
        <div class="split-column">
          {invariant !== null && (
            <Pane title="Inductive invariant" class="invariant" caption={`proves ${chosen?.name}`}>
              <pre class="scroll padded">{invariant}</pre>
            </Pane>
          )}
          <nav class="tools padded" aria-label="Files">
            {Object.keys(files).map((file) => (
              <button type="button" key={file} onClick={() => setLines({ file, from: 0, to: 0 })}>
                {fileName(file)}
              </button>
            ))}
          </nav>
          <Source files={files} lines={lines} requested={lines} failing={[]} />
        </div>
      </div>
    </div>
  );
}

interface ChecksProps {
  readonly rows: readonly CheckRow[];
  readonly chosen: CheckRow | null;
  readonly onChoose: (row: CheckRow) => void;
}

function Checks({ rows, chosen, onChoose }: ChecksProps) {
  return (
    <table class="checks">
      <tbody>
        {rows.map((row, i) => (
          <tr key={i} class={`${row.status} ${row === chosen ? "chosen" : ""}`}>
            <td class="status">{marks[row.status]}</td>
            <th scope="row">
              <code>{row.name}</code> {!row.name.includes(row.kind) && <span class="note">{row.kind}</span>}
            </th>
            <td>{row.result}</td>
            <td>
              {targetOf(row) !== null && (
                <button type="button" aria-label={`${targetOf(row)} of ${row.name}`} onClick={() => onChoose(row)}>
                  {targetOf(row)}
                </button>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Names what a row opens; null if there is nothing. */
function targetOf({ trace, invariant, place }: CheckRow): string | null {
  if (trace !== null) return "Trace";
  if (invariant !== null) return "Invariant";
  return place === null ? null : "Definition";
}

function TextBlock(props: { readonly title: string; readonly text: string; readonly isOpen: boolean }) {
  return (
    <details open={props.isOpen}>
      <summary>{props.title}</summary>
      <pre>{props.text}</pre>
    </details>
  );
}
