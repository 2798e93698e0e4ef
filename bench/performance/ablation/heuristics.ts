import type { EngineName } from "../../../src/commands/answer/engine-names.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import type { Overrides } from "../../../test/override-tuning.ts";
import type { Method } from "./models.ts";

/** A change to the usual run of a method. */
export interface Switch {
  readonly tuning?: Overrides;
  readonly options?: Options;
  /** Leaves out one of the method's engines. */
  readonly without?: EngineName;
}

export interface Heuristic {
  readonly name: string;
  /** The method whose models measure it. */
  readonly method: Method;
  /** Turns it off. */
  readonly off: Switch;
}

const never = 1e15;

const unused = (name: string): Switch => ({ tuning: { [`use.${name}`]: 0 } });

/** The heuristics of over 200 lines, except the provers. */
export const heuristics: readonly Heuristic[] = [
  { name: "compiled search", method: "explore", off: { options: { compile: "never" } } },
  { name: "circuit for a wide Init", method: "explore", off: { tuning: { "compiled.wideInit.delay": never } } },
  { name: "interpreted invariants", method: "explore", off: unused("interpretedInvariants") },
  { name: "memos", method: "interpret", off: unused("memos") },
  { name: "detected symmetry", method: "interpret", off: { options: { detectsSymmetry: false } } },
  { name: "sorted orbits", method: "interpret", off: unused("sortedOrbits") },
  { name: "fresh identifiers under SYMMETRY", method: "interpret", off: unused("twins") },
  { name: "depth-first search for a log", method: "logs", off: unused("depthFirstLogs") },
  { name: "pruning", method: "bounded", off: unused("pruning") },
  { name: "symmetry breaking", method: "bounded", off: unused("symmetryBreaking") },
  { name: "integers as names", method: "bounded", off: unused("integerNames") },
  { name: "rich records", method: "bounded", off: { tuning: { "bounded.maxRecords.base": never } } },
  { name: "bit-blasting", method: "integers", off: { options: { solver: "z3" } } },
  { name: "guided search", method: "simulate", off: { options: { uniform: true } } },
  { name: "projections", method: "simulate", off: unused("projections") },
  { name: "minimizing a walk", method: "minimize", off: { options: { minimize: "none" } } },
  { name: "chained layers", method: "check", off: { without: "chained" } },
  { name: "decision diagrams", method: "check", off: { without: "diagrams" } },
  { name: "quantifiers by fields", method: "induct", off: { tuning: { "quantifiers.minCellsByFields": never } } },
  { name: "shared step", method: "induct", off: { tuning: { "induction.step.isShared": 0 } } },
  { name: "own instantiation", method: "unbounded", off: unused("instantiation") },
  { name: "symmetric clauses", method: "ic3", off: unused("clauseSymmetry") },
  { name: "folded certificates", method: "ic3", off: unused("foldedCertificates") },
  { name: "quorum lemmas", method: "lemmas", off: unused("quorumLemmas") },
];
