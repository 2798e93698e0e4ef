import type { Options } from "../../../src/commands/api/options.ts";
import type { ProverName } from "../../../src/commands/answer/engine-names.ts";
import type { Overrides } from "../../../test/override-tuning.ts";
import { type Method, provers } from "./models.ts";

/** A change to the usual run of a method. */
export interface Switch {
  readonly tuning?: Overrides;
  readonly options?: Options;
}

export interface Heuristic {
  readonly name: string;
  /** The method whose models measure it. */
  readonly method: Method;
  /** Turns it off. */
  readonly off: Switch;
}

const never = 1e15;

const prover = (name: ProverName): Heuristic => ({
  name: `prover ${name}`,
  method: "prove",
  off: { options: { strategies: provers.filter((other) => other !== name) } },
});

/** The large heuristics outside the explicit search that have a switch. */
export const heuristics: readonly Heuristic[] = [
  { name: "rich records", method: "bounded", off: { tuning: { "bounded.maxRecords.base": never } } },
  { name: "quantifiers by fields", method: "induct", off: { tuning: { "quantifiers.minCellsByFields": never } } },
  { name: "guided search", method: "simulate", off: { options: { uniform: true } } },
  { name: "detected symmetry", method: "explore", off: { options: { detectsSymmetry: false } } },
  ...provers.map(prover),
];
