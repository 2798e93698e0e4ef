// The files of `-dump` and `-dump dot`. Other tools parse them line by line, so they follow TLC's layout exactly.
import { actionText } from "../../core/trace/index.ts";
import { tlcState } from "../../core/trace/to-tlc.ts";
import type { Checked } from "../../commands/answer/index.ts";
import { type Edge, searchedGraph } from "../../commands/api/searched-graph.ts";

/** Returns a string literal of the DOT language. */
export const dotString = (text: string): string => `"${text.trim().replace(/[\\"]/g, "\\$&").replaceAll("\n", "\\n")}"`;

/** Returns the text of the dump in parts. `dot` holds the options of a graph, and is null for a list of states. */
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

/** The colour scheme `paired12` has the colours 1 to 12. Actions cycle through all but the first. */
const actionColor = (index: number): number => 2 + (index % 11);

/**
 * Yields the text of `-dump dot FILE`. The `status` of an edge says whether its target is new, known already, or
 * excluded by a constraint. An edge without a source leads to an initial state.
 */
function* dotDump(variables: readonly string[], graph: Iterable<Edge>, options: readonly string[]): Generator<string> {
  const has = (option: string): boolean => options.includes(option);
  const colors = new Map<string, number>(); // by action
  const statesByDepth: bigint[][] = [];
  const drawnPairs = new Set<string>(); // filled only with `strict`, which draws one edge for each pair of states
  yield "strict digraph DiskGraph {\nnode [shape=box,style=rounded]\n";
  if (has("colorize")) yield 'edge [colorscheme="paired12"]\n';
  yield 'nodesep=0.35;\nsubgraph cluster_graph {\ncolor="white";\n';
  for (const edge of graph) {
    const { from, fingerprint: to, status, action, depth } = edge;
    if (status === "excluded" && (from === null || !has("constrained"))) continue;
    if (from !== null && action !== null && !drawnPairs.has(`${from} ${to}`)) {
      if (has("strict")) drawnPairs.add(`${from} ${to}`);
      if (has("colorize") && !colors.has(action.name)) colors.set(action.name, actionColor(colors.size));
      const color = colors.get(action.name) ?? "black";
      const label = dotString(has("actionlabels") ? actionText(action) : "");
      yield `${from} -> ${to} [label=${label},color="${color}",fontcolor="${color}"];\n`;
    }
    if (status === "known") continue;
    statesByDepth[depth] ??= [];
    if (status === "new") statesByDepth[depth].push(to);
    yield nodeLine(variables, edge);
  }
  for (const states of statesByDepth) yield `{rank = same; ${states.map((id) => `${id};`).join("")}}\n`;
  yield `}\n${colors.size > 1 ? legend(colors) : ""}}`;
}

/** Returns the line that declares the target of an edge. Initial and excluded states are filled. */
function nodeLine(variables: readonly string[], { from, fingerprint, status, values }: Edge): string {
  const label = dotString(tlcState(variables, values));
  if (from === null) return `${fingerprint} [label=${label},style = filled]\n`;
  const fill = status === "excluded" ? ",style = filled, fillcolor=lightyellow" : "";
  return `${fingerprint} [label=${label},tooltip=${label}${fill}];\n`;
}

function legend(colors: ReadonlyMap<string, number>): string {
  return [
    'subgraph cluster_legend {graph[style=bold];label = "Next State Actions" style="solid"',
    'node [ labeljust="l",colorscheme="paired12",style=filled,shape=record ]',
    ...[...colors].map(([name, color]) => `${name.replace(/\W/g, "_")} [label=${dotString(name)},fillcolor=${color}]`),
    "}",
  ].join("\n");
}
