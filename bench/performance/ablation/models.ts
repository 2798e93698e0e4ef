import type { ProverName } from "../../../src/commands/answer/engine-names.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import { type Checked, check, explore, induct, type Model, prove, simulate } from "../../../src/index.ts";

export type Method = "bounded" | "simulate" | "explore" | "induct" | "prove";

/** The provers that can be listed on their own. */
export const provers: readonly ProverName[] = [
  ...(["ic3", "houdini", "smaller", "mining"] as const),
  ...(["spacer", "inductive", "lemmas", "samples"] as const),
];

export interface Sample {
  /** Relative to `specs`. */
  readonly spec: string;
  readonly config: string;
  readonly options?: Options;
}

interface MethodRow {
  readonly run: (model: Model, options: Options) => Promise<Checked>;
  /** The options of its usual run, in which every heuristic is on. */
  readonly options: Options;
  readonly samples: readonly Sample[];
}

const sample = (folder: string, spec: string, config: string = spec, options: Options = {}): Sample => ({
  spec: `${folder}/${spec}.tla`,
  config: `${folder}/${config}.cfg`,
  options,
});

/** Each method runs in one thread, so that all its work is counted. */
export const methods: Readonly<Record<Method, MethodRow>> = {
  bounded: {
    run: check,
    options: { engines: ["bounded"] },
    samples: [
      sample("etcd-raft", "Invariants", "Invariants_Static", { length: 9 }),
      sample("consensus", "RaftNetProof", "RaftNetProof", { length: 7 }),
    ],
  },
  simulate: {
    run: simulate,
    options: { walks: Number.MAX_SAFE_INTEGER, minimize: "none" },
    samples: [
      sample("cluster-membership", "ClusterMembership", "ClusterMembership_Buggy"),
      sample("multi-paxos", "MultiPaxos", "MultiPaxos_FreeValue"),
      sample("onos-config", "Config", "Config_UnorderedCommit"),
    ],
  },
  explore: {
    run: explore,
    options: { detectsSymmetry: true },
    samples: [sample("classics", "TwoPhaseCommit"), sample("classics", "TokenRing")],
  },
  induct: {
    run: (model, options) => induct(model, { ...options, candidate: ["Inv"] }),
    options: { advice: "none" },
    samples: [sample("multi-paxos", "MultiPaxosProof")],
  },
  prove: {
    run: prove,
    options: { strategies: provers, advice: "none" },
    samples: [sample("classics", "Bakery"), sample("classics", "RingElection"), sample("integers", "Ledger")],
  },
};
