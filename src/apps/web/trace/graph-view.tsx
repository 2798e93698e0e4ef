import { useMemo, useState } from "preact/hooks";
import type { GraphPage } from "../../../commands/report/index.ts";
import { unpackTrace } from "../../../core/trace/index.ts";
import { ArrowHead } from "./arrow-head.tsx";
import { layoutVariables } from "./columns.ts";
import { noFilter } from "./filter.ts";
import { StateTable } from "./state-table.tsx";

// The layout of the text in a state's box, in pixels.
const textIndent = 8;
const firstBaseline = 17;
const lineHeight = 16;

/** Draws the state graph of a small model, above a table of the selected state. The page comes with all coordinates in
 *  `places`. The first `initial` states are the initial ones, and `path` lists the states that lead to an error. */
export function GraphView({ page }: { readonly page: GraphPage }) {
  const { finding, edges, places, path, initial, isWhole } = page;
  const trace = useMemo(() => unpackTrace(page.states), [page]);
  const [at, setAt] = useState(path.at(-1) ?? 0);
  const [zoom, setZoom] = useState(Math.max(0.5, Math.min(1, innerWidth / places.width)));
  const onPath = new Set(path.slice(1).map((to, i) => `${path[i]} ${to}`));
  // the table shows the selected state as a trace of one state
  const selected = {
    trace: { ...trace, states: [trace.states[at]] },
    finding,
    fails: path.length > 0,
    why: null,
    places: [],
    aliases: [],
  };
  return (
    <div class="graph-view">
      <header>
        <h1>{finding}</h1>
        <p class="tools">
          {trace.states.length} states, {edges.length} transitions{isWhole ? "" : " (partial state graph)"}
          <label>
            Zoom{" "}
            <input
              type="range"
              min="0.2"
              max="2"
              step="0.1"
              value={zoom}
              onInput={({ currentTarget }) => setZoom(Number(currentTarget.value))}
            />
          </label>
        </p>
      </header>
      <div class="drawing">
        <svg width={places.width * zoom} height={places.height * zoom} viewBox={`0 0 ${places.width} ${places.height}`}>
          <title>State graph</title>
          <defs>
            <ArrowHead />
          </defs>
          {places.edges.map(({ from, to, label, x, y, points }) => (
            <g key={`${from} ${to}`} class={`step ${onPath.has(`${from} ${to}`) ? "bad" : ""}`}>
              <polyline points={points.map((point) => point.join()).join(" ")} marker-end="url(#head)" />
              <text x={x} y={y + 4}>
                {label}
              </text>
            </g>
          ))}
          {places.states.map(({ x, y, width, height, lines }, i) => (
            // biome-ignore lint/a11y/useSemanticElements: a drawing has no buttons
            <g
              key={i}
              role="button"
              tabIndex={0}
              class={`node ${i === at ? "here" : ""} ${path.includes(i) ? "bad" : ""} ${i < initial ? "initial" : ""}`}
              aria-label={`State ${i + 1}`}
              onClick={() => setAt(i)}
              onKeyDown={({ key }) => key === "Enter" && setAt(i)}
            >
              <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={4} />
              {lines.map((line, k) => (
                <text key={line} x={x - width / 2 + textIndent} y={y - height / 2 + firstBaseline + lineHeight * k}>
                  {line}
                </text>
              ))}
            </g>
          ))}
        </svg>
      </div>
      <main>
        <h2>State {at + 1}</h2>
        <StateTable shown={selected} at={0} layout={layoutVariables(selected.trace, [])} filter={noFilter} />
      </main>
    </div>
  );
}
