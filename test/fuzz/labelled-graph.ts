// State graphs and temporal formulas without a spec. The atoms are numbers: the state atoms, and then as many step atoms.
import * as fc from "fast-check";
import type { Value } from "../../src/core/value/value.ts";
import { type AtomBit, type AtomPlan, group } from "../../src/engines/bfs/liveness/atom-plan.ts";
import { Valuation } from "../../src/engines/bfs/liveness/valuation.ts";
import type { QueuedBatch } from "../../src/engines/bfs/store/state-batches.ts";
import { StateGraph, unexpanded } from "../../src/engines/bfs/store/state-graph.ts";
import type { Evaluator } from "../../src/semantics/evaluator/index.ts";
import type { Formula, FormulaTable } from "../../src/semantics/temporal/formula.ts";

const stateAtoms = 4;

export const isStepAtom = (atom: number): boolean => atom >= stateAtoms;

export interface LabelledGraph {
  readonly size: number;
  readonly initial: number;
  /** With the node itself at the end; empty for a node that is not expanded. */
  readonly successorsOf: (node: number) => readonly number[];
  /** A step atom is false on a stuttering step. */
  readonly truth: (atom: number, node: number, target: number) => boolean;
  /** Whether the search has decided a group of atoms in a node. */
  readonly isDecided: (node: number, which: number) => boolean;
  /** The number of unused bits before those of the atoms. */
  readonly padding: number;
  /** Whether a step atom is decided only where its state atom holds. */
  readonly isGuarded: boolean;
}

const label = fc.noBias(fc.nat(2 ** stateAtoms - 1));

const node = fc.record({
  label,
  steps: fc.array(fc.tuple(fc.nat(100), label), { maxLength: 4 }),
  isExpanded: fc.nat(15).map((n) => n < 15),
  undecided: fc.constantFrom(0, 0, 0, 0, 1, 2, 3),
});

export const labelledGraphs: fc.Arbitrary<LabelledGraph> = fc
  .tuple(fc.array(node, { minLength: 2, maxLength: 8 }), fc.constantFrom(1, 2), fc.constantFrom(0, 6, 29), fc.boolean())
  .map(([nodes, initial, padding, isGuarded]): LabelledGraph => {
    const steps = nodes.map((one) => new Map(one.steps.map(([to, bits]) => [to % nodes.length, bits])));
    const bitsOf = (atom: number, from: number, to: number): number =>
      !isStepAtom(atom) ? nodes[from].label : from === to ? 0 : (steps[from].get(to) ?? 0);
    // as in a search, a node is found from an earlier one
    const expanded: number[] = [];
    for (const [at, { isExpanded }] of nodes.entries()) {
      if (at >= initial && expanded.length > 0 && !expanded.some((from) => steps[from].has(at)))
        steps[expanded[nodes[at].label % expanded.length]].set(at, nodes[at].label);
      if (isExpanded && (at < initial || expanded.length > 0)) expanded.push(at);
    }
    return {
      ...{ size: nodes.length, initial, padding, isGuarded, toString: () => JSON.stringify([nodes, initial]) },
      successorsOf: (from) => (expanded.includes(from) ? [...steps[from].keys(), from] : []),
      truth: (atom, from, to) => ((bitsOf(atom, from, to) >> (atom % stateAtoms)) & 1) === 1,
      isDecided: (at, which) => ((nodes[at].undecided >> which) & 1) === 0,
    };
  });

/** The first two atoms of each kind are fairness conditions, the third state atom is optional, and the others are lazy. */
function bitsOf({ padding, isGuarded }: LabelledGraph): readonly (AtomBit | undefined)[] {
  const first = padding + Object.keys(group).length;
  const ofStates = [group.required, group.required, group.optional].map((one, i) => ({ group: one, bit: first + i }));
  const ofSteps = [0, 1].map((i) => ({ group: group.required, bit: padding + i, ...(isGuarded && { enabled: i }) }));
  return [...ofStates, undefined, ...ofSteps, undefined, undefined];
}

/** Returns the graph with so many unexpanded nodes before each one that is not initial, and the new number of a node. */
export function withGaps(graph: LabelledGraph, gap: number): readonly [LabelledGraph, (node: number) => number] {
  const placeOf = (one: number): number => one + gap * Math.max(0, one - graph.initial + 1);
  const nodes = new Map(Array.from({ length: graph.size }, (_, one) => [placeOf(one), one]));
  const nodeAt = (place: number): number => nodes.get(place) ?? 0;
  const spread: LabelledGraph = {
    ...graph,
    size: placeOf(graph.size - 1) + 1,
    successorsOf: (place) => (nodes.has(place) ? graph.successorsOf(nodeAt(place)).map(placeOf) : []),
    truth: (atom, from, to) => graph.truth(atom, nodeAt(from), nodeAt(to)),
    isDecided: (place, which) => graph.isDecided(nodeAt(place), which),
  };
  return [spread, placeOf];
}

/** Stores the graph as a search would. The bits of an undecided atom are wrong. */
export function valuationOf(graph: LabelledGraph): { readonly stateGraph: StateGraph; readonly valuation: Valuation } {
  const bits = bitsOf(graph);
  const widths = { stateBits: graph.padding + Object.keys(group).length + 3, stepBits: graph.padding + 2 };
  const row = (width: number, ones: readonly number[]): readonly number[] =>
    Array.from({ length: Math.ceil(width / 32) }, (_, i) =>
      ones.reduce((w, b) => (b >> 5 === i ? w | (1 << b) : w), 0),
    );
  const ones = (from: number, to: number | null): readonly number[] =>
    bits.flatMap((place, atom) => {
      if (place === undefined || isStepAtom(atom) !== (to !== null)) return [];
      const isDecided =
        graph.isDecided(from, place.group) && (place.enabled === undefined || graph.truth(place.enabled, from, from));
      return graph.truth(atom, from, to ?? from) === isDecided ? [place.bit] : [];
    });
  const edges = Array.from({ length: graph.size }, (_, from) => {
    const targets = graph.successorsOf(from);
    const flags = [group.required, group.optional].filter((which) => graph.isDecided(from, which));
    const steps = [...targets, ...targets].flatMap((to) => [to, ...row(widths.stepBits, ones(from, to))]);
    const words = [...row(widths.stateBits, [...flags, ...ones(from, null)]), ...steps];
    return targets.length === 0 ? unexpanded : Int32Array.of(words.length, ...words);
  });
  const read = ({ first }: QueuedBatch, index: number, values: Value[]): void => void (values[0] = first + index);
  const stateGraph = new StateGraph({ bytes: 0, read, nodeOf: (state) => state }, widths);
  for (const end of [graph.initial, graph.size]) {
    stateGraph.add({ first: stateGraph.size, count: end - stateGraph.size, bytes: new Uint8Array(1) });
    stateGraph.endLevel();
  }
  for (const words of edges) stateGraph.connect(words);
  // a literal with an atom's number stands for its expression, and a node's for its state
  const atoms = bits.map((_, atom) => ({
    expr: { kind: "literal", value: atom },
    ofStep: isStepAtom(atom),
    change: isStepAtom(atom) && graph.isGuarded ? "some" : null,
  }));
  const evaluator = {
    state: (atom: { value: number }, [at]: readonly number[]) => graph.truth(atom.value, at, at),
    step: (atom: { value: number }, [from]: readonly number[], [to]: readonly number[]) =>
      graph.truth(atom.value, from, to),
  };
  const plan = { bits, formulas: { problem: { program: {} }, translator: { atoms } } } as unknown as AtomPlan;
  return { stateGraph, valuation: new Valuation(stateGraph, plan, evaluator as unknown as Evaluator, () => {}) };
}

/** Returns the conjuncts of formulas that stuttering steps do not affect. */
export function conjunctsIn(table: FormulaTable): fc.Arbitrary<readonly Formula[]> {
  const atom = fc.noBias(fc.nat(stateAtoms - 1));
  const literal = fc.tuple(atom, fc.boolean()).map(([one, isNegated]) => table.literal(one, isNegated));
  const step = (one: number, isNegated = false): Formula => table.literal(stateAtoms + one, isNegated);
  const recurring = (f: Formula): Formula => table.always(table.eventually(f));
  const { nested } = fc.letrec<{ nested: Formula }>((tie) => {
    const pair = fc.tuple(tie("nested"), tie("nested"));
    return {
      nested: fc.oneof(
        { maxDepth: 3 },
        literal,
        atom.map((one) => table.eventually(step(one))),
        tie("nested").map((f) => table.always(f)),
        tie("nested").map((f) => table.eventually(f)),
        pair.map((both) => table.and(both)),
        pair.map((both) => table.or(both)),
        pair.map(([f, g]) => table.always(table.or([f, table.eventually(g)]))),
      ),
    };
  });
  const strong = atom.map((one) => table.strong(table.literal(one, false), table.literal(one, true), step(one)));
  const condition = fc.oneof(
    { arbitrary: strong, weight: 3 },
    atom.map((one) => recurring(table.or([table.literal(one, true), step(one)]))),
    atom.map((one) => recurring(step(one))),
    literal.map(recurring),
    fc
      .oneof(
        literal,
        atom.map((one) => step(one, true)),
      )
      .map((f) => table.eventually(table.always(f))),
  );
  return fc
    .tuple(fc.array(nested, { maxLength: 2 }), fc.array(condition, { maxLength: 4 }))
    .map((parts) => parts.flat());
}
