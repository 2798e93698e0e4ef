// The search for fair cycles on random graphs and formulas, against two references: a stored product whose components come
// from its transitive closure, and the definition of the temporal operators on lassos.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { acceptanceOf } from "../../src/engines/bfs/liveness/acceptance.ts";
import { findLasso, hasFairCycle } from "../../src/engines/bfs/liveness/find-lasso.ts";
import type { Pace } from "../../src/engines/bfs/liveness/pace.ts";
import { Product } from "../../src/engines/bfs/liveness/product.ts";
import { type Conditions, conditionsOf } from "../../src/semantics/temporal/conditions.ts";
import { type Formula, FormulaTable } from "../../src/semantics/temporal/formula.ts";
import { holds, Tableau } from "../../src/semantics/temporal/tableau.ts";
import type { NodeLasso } from "../../src/semantics/temporal/without-stuttering.ts";
import { memoryDisk } from "../engines/bfs/stored-search.ts";
import { isLong } from "../long-checks.ts";
import {
  conjunctsIn,
  isStepAtom,
  type LabelledGraph,
  labelledGraphs,
  valuationOf,
  withGaps,
} from "./labelled-graph.ts";

const pace: Pace = { isDue: () => false, pause: () => Promise.resolve(), check: () => {}, room: () => Infinity };

interface Edge {
  readonly from: string;
  readonly to: string;
  readonly state: number;
  readonly has: (f: Formula) => boolean;
}

/** Returns the edges of the reachable product, and the distance of each vertex. */
function storedProduct(graph: LabelledGraph, tableau: Tableau): [readonly Edge[], ReadonlyMap<string, number>] {
  const distances = new Map(Array.from({ length: graph.initial }, (_, node) => [`${node} ${tableau.initial}`, 0]));
  const edges: Edge[] = [];
  for (const [from, distance] of distances) {
    const [node, state] = from.split(" ").map(Number);
    for (const target of graph.successorsOf(node)) {
      const has = (f: Formula): boolean => holds(f, (atom) => graph.truth(atom, node, target));
      for (const to of tableau.successorsBy(state, has).map((next) => `${target} ${next}`)) {
        edges.push({ from, to, state, has });
        if (!distances.has(to)) distances.set(to, distance + 1);
      }
    }
  }
  return [edges, distances];
}

/** Returns the edges that lie on a fair cycle of these edges. */
function fairEdges(edges: readonly Edge[], tableau: Tableau, conditions: Conditions): readonly Edge[] {
  const targets = new Map<string, string[]>();
  for (const { from, to } of edges) targets.set(from, [...(targets.get(from) ?? []), to]);
  const reach = new Map([...targets].map(([from, next]) => [from, new Set(next)]));
  for (const set of reach.values()) for (const at of set) for (const to of targets.get(at) ?? []) set.add(to);
  const leads = (from: string, to: string): boolean => reach.get(from)?.has(to) === true;
  const kept = edges.filter(({ from, to, has }) => {
    if (!leads(to, from)) return false;
    const around = edges.filter((e) => leads(from, e.from) && leads(e.to, from));
    const occurs = (f: Formula): boolean => around.some((e) => e.has(f));
    return (
      tableau.promises.every((promise) => around.some(({ state }) => !tableau.owes(state, promise))) &&
      conditions.recurring.every(occurs) &&
      conditions.strong.every(({ enabled, taken }) => !has(enabled) || occurs(taken))
    );
  });
  return kept.length === edges.length ? kept : fairEdges(kept, tableau, conditions);
}

/** Returns the truth of a formula at each place of a lasso. */
function truthsOn(graph: LabelledGraph, lasso: NodeLasso, f: Formula): readonly boolean[] {
  const { nodes, loop } = lasso;
  if (!f.temporal)
    return nodes.map((node, i) => holds(f, (atom) => graph.truth(atom, node, nodes[i + 1] ?? nodes[loop])));
  if (f.kind === "strong") return truthsOn(graph, lasso, f.meaning);
  const items = "items" in f ? f.items : "body" in f ? [f.body] : [];
  const parts = items.map((item) => truthsOn(graph, lasso, item));
  return nodes.map((_, i) => {
    const values = "items" in f ? parts.map((part) => part[i]) : parts[0].slice(Math.min(i, loop));
    return f.kind === "and" || f.kind === "always" ? values.every(Boolean) : values.some(Boolean);
  });
}

function* shortLassos(graph: LabelledGraph, nodes: readonly number[]): Generator<NodeLasso> {
  for (const target of graph.successorsOf(nodes[nodes.length - 1])) {
    for (const [loop, node] of nodes.entries()) if (node === target) yield { nodes, loop };
    if (nodes.length < 4) yield* shortLassos(graph, [...nodes, target]);
  }
}

const table = new FormulaTable();

test("a lasso is found exactly if the product has a fair cycle, and no fair cycle is nearer", async () => {
  const seen = { holds: 0, stutters: 0, cycles: 0, longerTableauCycles: 0, onlyStrong: 0 };
  const numRuns = isLong ? 30_000 : 1000;
  const property = fc.property(labelledGraphs, conjunctsIn(table), async (graph, conjuncts) => {
    const conditions = conditionsOf(conjuncts, table);
    const { stateGraph, valuation } = valuationOf(graph);
    const product = new Product(stateGraph, new Tableau(conditions.rest, isStepAtom), valuation);
    await product.explore(pace);
    const lasso = await findLasso(acceptanceOf(product, conditions), pace);
    expect(await hasFairCycle(acceptanceOf(product, conditions), pace)).toBe(lasso !== null);

    const tableau = new Tableau(conditions.rest, isStepAtom);
    const [all, distances] = storedProduct(graph, tableau);
    const edges = all.filter(({ has }) => conditions.persistent.every(has));
    const fair = fairEdges(edges, tableau, conditions);
    expect(lasso !== null).toBe(fair.length > 0);
    const satisfies = (one: NodeLasso): boolean => conjuncts.every((f) => truthsOn(graph, one, f)[0]);
    if (product.tableau.cycles().some(({ length }) => length > 1)) seen.longerTableauCycles++;
    if (lasso === null) {
      for (let node = 0; node < graph.initial; node++)
        expect([...shortLassos(graph, [node])].filter(satisfies)).toEqual([]);
      if (fairEdges(edges, tableau, { ...conditions, strong: [] }).length > 0) seen.onlyStrong++;
      return void seen.holds++;
    }
    const { nodes, loop } = lasso;
    expect(nodes[0]).toBeLessThan(graph.initial);
    nodes.forEach((node, i) => expect(graph.successorsOf(node)).toContain(nodes[i + 1] ?? nodes[loop]));
    expect(satisfies(lasso)).toBe(true);
    const stutters = loop === nodes.length - 1;
    if (!stutters) expect(loop).toBeLessThanOrEqual(Math.min(...fair.map(({ from }) => distances.get(from) ?? 0)));
    seen[stutters ? "stutters" : "cycles"]++;
  });
  await fc.assert(property, { numRuns });
  expect(Object.entries(seen).filter(([, count]) => count < numRuns / 100)).toEqual([]);
});

test("a graph in files has the lasso of the graph in memory, however far apart its nodes are", async () => {
  const lassoIn = async (graph: LabelledGraph, conditions: Conditions, room: number | null) => {
    const { stateGraph, valuation } = valuationOf(graph);
    if (room !== null) stateGraph.spill(memoryDisk());
    const product = new Product(stateGraph, new Tableau(conditions.rest, isStepAtom), valuation);
    await product.explore(pace);
    const acceptance = acceptanceOf(product, conditions);
    const own = { ...pace, room: () => room ?? Infinity };
    return { lasso: await findLasso(acceptance, own), isFair: await hasFairCycle(acceptance, own) };
  };
  const gaps = fc.constantFrom(...Array<number>(30).fill(0), 31, 31, 400);
  // without room, it trims for as long as that helps
  const rooms = fc.constantFrom(0, Infinity);
  const property = fc.property(labelledGraphs, conjunctsIn(table), gaps, rooms, async (graph, all, gap, room) => {
    const conditions = conditionsOf(all, table);
    const [spread, placeOf] = withGaps(graph, gap);
    const { lasso, isFair } = await lassoIn(graph, conditions, null);
    const expected = { lasso: lasso && { ...lasso, nodes: lasso.nodes.map(placeOf) }, isFair };
    expect(await lassoIn(spread, conditions, room)).toEqual(expected);
  });
  await fc.assert(property, { numRuns: isLong ? 30_000 : 1000 });
});
