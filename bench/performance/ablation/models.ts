import { type EngineName, engineNames } from "../../../src/commands/answer/engine-names.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import {
  type Checked,
  check,
  explore,
  induct,
  type Model,
  type ModelRequest,
  prove,
  simulate,
} from "../../../src/index.ts";

/** A model. Its `spec` is below the project, or below the checkouts if it starts with OWNER+NAME. Its `config` is relative
 *  to the spec's folder. */
export interface Sample extends ModelRequest {
  readonly name: string;
  readonly options?: Options;
}

interface MethodRow {
  readonly run: (model: Model, options: Options) => Promise<Checked>;
  /** The options of its usual run, in which every heuristic is on. */
  readonly options: Options;
  /** Each of these engines runs alone, and the first to decide the model counts. */
  readonly engines?: readonly EngineName[];
  readonly samples: readonly Sample[];
}

const examples = "tlaplus+Examples/specifications";
const studies = "specula-org+specula-case-studies";
const own = "bench/performance/ablation/specs";

function sample(name: string, spec: string, more: Omit<Partial<Sample>, "name" | "spec"> = {}): Sample {
  return { name, spec: `${spec}.tla`, ...more };
}

const withSeeds = (one: Sample): readonly Sample[] =>
  [1, 2, 3].map((seed) => ({ ...one, name: `${one.name} (seed ${seed})`, options: { seed } }));

const withoutProperties = { properties: [], deadlock: false } as const;
const steps = (length: number): Pick<Sample, "options" | "deadlock"> => ({ options: { length }, deadlock: false });
const exactData = (name: string, invariant: string): Sample =>
  sample(name, `bench/bugs/deep/data/${name}`, { invariants: [invariant], deadlock: false });

/** Each method runs in one thread, so that all its work is counted. */
export const methods = {
  explore: {
    run: explore,
    options: {},
    samples: [
      sample("Bakery", `${examples}/Bakery-Boulangerie/MCBakery`, { options: { depth: 0 } }),
      sample("bcastByz", `${examples}/bcastByz/bcastByz`),
      sample("KVsnap", `${examples}/KeyValueStore/MCKVsnap`, withoutProperties),
      sample("LamportMutex", `${examples}/lamport_mutex/MCLamportMutex`),
      sample("Sailfish", `${examples}/dag-consensus/TLCSailfish1`),
      sample("MultiPaxos-SMR", `${examples}/MultiPaxos-SMR/MultiPaxos_MC`, { config: "MultiPaxos_MC_small.cfg" }),
    ],
  },
  interpret: {
    run: explore,
    options: { compile: "never", detectsSymmetry: true },
    samples: [
      sample("FastPaxos", `${examples}/SimplifiedFastPaxos/FastPaxos`, { options: { depth: 10 } }),
      sample("KVsnap", `${examples}/KeyValueStore/MCKVsnap`, withoutProperties),
      sample("TwoPhase", `${examples}/transaction_commit/TwoPhase`, { constants: ["RM = {a, b, c, d, e, f, g}"] }),
      sample("Tickets", `${own}/Tickets`),
    ],
  },
  logs: { run: check, options: { engines: ["explore"] }, samples: [sample("Arrivals", `${own}/Arrivals`)] },
  bounded: {
    run: check,
    options: { engines: ["bounded"] },
    samples: [
      sample("etcd", "specs/etcd-raft/Invariants", { config: "Invariants_Static.cfg", ...steps(9) }),
      sample("Multi-Paxos", "specs/multi-paxos/MultiPaxos", steps(9)),
      sample("Gossip", "bench/cases/symbolic/Gossip", { properties: ["Spreads"], ...steps(5) }),
      sample("EPaxos", `${studies}/epaxos/spec/MC`, steps(3)),
      sample("Besu", `${studies}/besu-qbft/spec/MC`, steps(6)),
      sample("bcastByz", `${examples}/bcastByz/bcastByz`, { ...withoutProperties, options: { length: 5 } }),
    ],
  },
  integers: {
    run: check,
    options: { engines: ["bounded"] },
    samples: [
      sample("Ledger", "specs/integers/Ledger", { config: "Ledger_Buggy.cfg" }),
      sample("Lease", "specs/integers/Lease", { config: "Lease_Buggy.cfg" }),
      sample("Stripes", "bench/cases/symbolic/Stripes", { invariants: ["Fresh"], ...steps(10) }),
    ],
  },
  simulate: {
    run: simulate,
    options: { walks: Number.MAX_SAFE_INTEGER, minimize: "none" },
    samples: [
      sample("membership", "specs/cluster-membership/ClusterMembership", { config: "ClusterMembership_Buggy.cfg" }),
      sample("Multi-Paxos", "specs/multi-paxos/MultiPaxos", { config: "MultiPaxos_FreeValue.cfg" }),
      sample("ONOS", "specs/onos-config/Config", { config: "Config_UnorderedCommit.cfg" }),
    ].flatMap(withSeeds),
  },
  minimize: {
    run: simulate,
    options: { walks: Number.MAX_SAFE_INTEGER },
    samples: [
      sample("Multi-Paxos", "specs/multi-paxos/MultiPaxos", { config: "MultiPaxos_FreeValue.cfg" }),
      sample("Peterson", "specs/classics/Peterson", { config: "Peterson_Buggy.cfg" }),
    ],
  },
  check: {
    run: check,
    options: {},
    engines: engineNames,
    samples: [
      exactData("Stream", "InOrder"),
      sample("Elevator", `${examples}/MultiCarElevator/Elevator`, { config: "ElevatorSafetyMedium.cfg" }),
      sample("Ledger", "specs/integers/Ledger"),
      sample("ONOS", "specs/onos-config/Config", { config: "Config_UnorderedCommit.cfg" }),
    ],
  },
  induct: {
    run: (model, options) => induct(model, { ...options, candidate: ["Inv"] }),
    options: { advice: "none" },
    samples: [
      sample("Multi-Paxos", "specs/multi-paxos/MultiPaxosProof"),
      sample("Synod", "specs/consensus/SynodProof"),
      sample("Synod, buggy", "specs/consensus/SynodProof", {
        config: "SynodProof_Buggy.cfg",
        options: { advice: "basic" },
      }),
    ],
  },
  ic3: {
    run: prove,
    options: { strategies: ["ic3"], advice: "none" },
    samples: [
      sample("TwoPhase", `${examples}/transaction_commit/TwoPhase`, { constants: ["RM = {a, b, c, d, e}"] }),
      sample("TwoPhaseCommit", "specs/classics/TwoPhaseCommit"),
      sample("RingElection", "specs/classics/RingElection"),
    ],
  },
  lemmas: {
    run: prove,
    options: { strategies: ["lemmas"], advice: "none" },
    samples: [
      sample("AbstractRaft", "will62794+scimitar/benchmarks/AbstractRaft", { deadlock: false }),
      sample("Synod", "specs/consensus/SynodProof", { config: "SynodProof_Small.cfg" }),
    ],
  },
} satisfies Record<string, MethodRow>;

export type Method = keyof typeof methods;

export const methodNamed = (name: Method): MethodRow => methods[name];
