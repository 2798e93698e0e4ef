import { actionText } from "../../core/trace/index.ts";
import { tlcState } from "../../core/trace/to-tlc.ts";
import type { Checked } from "../../answer/index.ts";
import { type Edge, searchedGraph } from "../../api/searched-graph.ts";

/** Returns a string literal of the DOT language. */
export const dotString = (text: string): string => `"${text.trim().replace(/[\\"]/g, "\\$&").replaceAll("\n", "\\n")}"`;

/** Returns the parts of the file with the states that the search has found. `dot`: the options of a graph. */
export function dumpText(answer: Checked, dot: readonly string[] | null, seed: number): Iterable<string> {
  const variables = answer.problem?.program.variables.map(({ name }) => name) ?? [];
  const graph = searchedGraph(answer, seed);
  return dot === null ? stateDump(variables, graph) : dotDump(variables, graph, dot);
}

/** Yields the text of `-dump FILE`. */
function* stateDump(variables: readonly string[], graph: Iterable<Edge>): Generator<string> {
  let count = 0;
  for (const { status, values } of graph)
    if (status === "new") yield `State ${++count}:\n${tlcState(variables, values)}\n`;
}

/** Yields the text of `-dump dot FILE`, with TLC's line structure, on which its readers rely. */
function* dotDump(variables: readonly string[], graph: Iterable<Edge>, options: readonly string[]): Generator<string> {
  const has = (option: string): boolean => options.includes(option);
  const colors = new Map<string, number>();
  const ranks: bigint[][] = [];
  const pairs = new Set<string>();
  yield "strict digraph DiskGraph {\nnode [shape=box,style=rounded]\n";
  if (has("colorize")) yield 'edge [colorscheme="paired12"]\n';
  yield 'nodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n';
  for (const { from, fingerprint: to, status, values, action, depth } of graph) {
    if (status === "excluded" && (from === null || !has("constrained"))) continue;
    if (from !== null && action !== null && !pairs.has(`${from} ${to}`)) {
      if (has("strict")) pairs.add(`${from} ${to}`);
      if (has("colorize") && !colors.has(action.name)) colors.set(action.name, 2 + (colors.size % 11));
      const color = colors.get(action.name) ?? "black";
      const label = dotString(has("actionlabels") ? actionText(action) : "");
      yield `${from} -> ${to} [label=${label},color="${color}",fontcolor="${color}"];\n`;
    }
    if (status === "known") continue;
    ranks[depth] ??= [];
    if (status === "new") ranks[depth].push(to);
    const label = dotString(tlcState(variables, values));
    const fill = status === "excluded" ? ",style = filled, fillcolor=lightyellow" : "";
    yield `${to} [label=${label},${from === null ? "style = filled]" : `tooltip=${label}${fill}];`}\n`;
  }
  for (const rank of ranks) yield `{rank = same; ${rank.map((id) => `${id};`).join("")}}\n`;
  yield `}\n${colors.size > 1 ? legend(colors) : ""}}`;
}

function legend(colors: ReadonlyMap<string, number>): string {
  return [
    'subgraph cluster_legend {graph[style=bold];label = "Next State Actions" style="solid"',
    'node [ labeljust="l",colorscheme="paired12",style=filled,shape=record ]',
    ...[...colors].map(([name, color]) => `${name.replace(/\W/g, "_")} [label=${dotString(name)},fillcolor=${color}]`),
    "}",
  ].join("\n");
}
