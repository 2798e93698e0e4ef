import type { ProofEngineName } from "../answer/engine-names.ts";
import type { Problem } from "../core/ir/ir.ts";
import type { PlainOptions } from "./options.ts";
import { largeConstants } from "../transforms/resize/large-constants.ts";

/** The properties of a strategy of `prove`. Scheduling and merging read these, and never its name. */
export interface ProofTraits {
  /** Whether it runs unless the user names strategies. Default: always. */
  readonly applies?: (problem: Problem, options: PlainOptions) => boolean;
  /**
   * Its relation to the finite domains of the variables. "infers": it finds them, and takes the spare threads. "needs":
   * it is useless without them.
   */
  readonly domains?: "infers" | "needs";
  /**
   * The source of its candidate lemmas:
   * - "invariants": the invariants of the model alone.
   * - "stated": all state predicates of the spec.
   * - "mined": templates that hold in sampled states.
   * - "searched": a search that starts from counterexamples to induction.
   */
  readonly candidates?: "invariants" | "stated" | "mined" | "searched";
  /** How it may improve a known proof: "size" with a proof for any size, "length" with a shorter invariant. */
  readonly improves?: "size" | "length";
  /**
   * Returns how many of the `workers` threads it gets in a worker of its own; 0 for no worker. Only one strategy gets
   * one.
   */
  readonly ownThreads?: (workers: number) => number;
  /** If the model has large or unbounded integers, it starts at once ("first") or with a head start ("sooner"). */
  readonly ifWide?: "first" | "sooner";
}

/** The traits of each strategy. `provers.ts` has their implementations. */
const table: Readonly<Record<ProofEngineName, ProofTraits>> = {
  ic3: { domains: "infers" },
  guards: { domains: "needs", improves: "length", ownThreads: (workers) => (workers > 2 ? 1 : 0) },
  houdini: { candidates: "stated", ifWide: "sooner" },
  smaller: {
    applies: ({ program }, { profile }) => profile !== true && largeConstants(program).length > 0,
    improves: "size",
    ownThreads: (workers) => Math.floor(workers / 2),
  },
  mining: { candidates: "mined", ifWide: "sooner" },
  spacer: { ifWide: "sooner" },
  inductive: { candidates: "invariants", ifWide: "first" },
  lemmas: { applies: (_, { besideOthers }) => besideOthers !== true, candidates: "searched" },
};

const byName: ReadonlyMap<string, ProofTraits> = new Map(Object.entries(table));

/** Returns the traits of a strategy. One that is added during a run has none. */
export const proofTraits = (name: string): ProofTraits => byName.get(name) ?? {};
