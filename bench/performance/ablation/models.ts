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
  /** Multiplies the limit of work. Default 1. */
  readonly workFactor?: number;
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

const inductOnInv: MethodRow["run"] = (model, options) => induct(model, { candidate: ["Inv"], ...options });

/** Each method runs in one thread, so that all its work is counted. */
export const methods = {
  explore: {
    run: explore,
    options: {},
    samples: [
      sample("EWD840", `${examples}/ewd840/EWD840`, {
        ...withoutProperties,
        constants: ["N = 8"],
        options: { depth: 0 },
      }),
      sample("2PL", "cwi-swat+tla-ci/ClientCentric2PL_MC", {
        ...withoutProperties,
        constants: ["transactions = {t1, t2, t3}"],
        options: { depth: 16 },
      }),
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
      sample("Tank", "bench/cases/symbolic/Tank", { invariants: ["HasRoom"] }),
      sample("Lease", "specs/integers/Lease", { config: "Lease_Buggy.cfg" }),
    ],
  },
  simulate: {
    run: simulate,
    options: { walks: Number.MAX_SAFE_INTEGER, minimize: "none" },
    samples: [
      sample("BlockingQueue", "lemmy+BlockingQueue/BlockingQueue", { deadlock: false }),
      sample(
        "etcd-7280",
        `${studies}/etcd-raft/scenarios/snapshot/spec/bugs/reproduce/7280_async_apply_confchange/MCetcdraft`,
        { deadlock: false },
      ),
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
      sample("Stream", "bench/bugs/deep/data/Stream", { invariants: ["InOrder"], deadlock: false }),
      sample("Elevator", `${examples}/MultiCarElevator/Elevator`, { config: "ElevatorSafetyMedium.cfg" }),
      sample("Ledger", "specs/integers/Ledger"),
      sample("ONOS", "specs/onos-config/Config", { config: "Config_UnorderedCommit.cfg" }),
    ],
  },
  induct: {
    run: inductOnInv,
    options: { advice: "none" },
    workFactor: 3,
    samples: [
      sample("Multi-Paxos", "specs/multi-paxos/MultiPaxosProof"),
      sample("Synod", "specs/consensus/SynodProof", { config: "SynodProof_Small.cfg" }),
      sample("LogShip", "bench/proofs/invariants/LogShipProof", {
        config: "LogShip.cfg",
        options: { candidate: ["TypeOK", "StartSafe", "LogsFollow", "OneEntry", "AckKept", "OwnerStarted"] },
      }),
    ],
  },
  unbounded: {
    run: inductOnInv,
    options: { advice: "none" },
    workFactor: 4,
    samples: [
      sample("Synod", "specs/consensus/SynodProof"),
      sample("RaftNet", "specs/consensus/RaftNetProof", {
        config: "RaftNetProof_Logs.cfg",
        options: { candidate: ["LogInv"] },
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
    workFactor: 3,
    samples: [
      sample("AbstractRaft", "will62794+scimitar/benchmarks/AbstractRaft", { deadlock: false }),
      sample("Synod", "specs/consensus/SynodProof", { config: "SynodProof_Small.cfg" }),
      sample("leader election", "will62794+endive/benchmarks/quorum_leader_election", {
        constants: ["Node = {n1, n2, n3, n4}", "Nil = Nil", "n1 = n1", "n2 = n2", "n3 = n3", "n4 = n4"],
        invariants: ["Inv"],
        deadlock: false,
      }),
    ],
  },
} satisfies Record<string, MethodRow>;

export type Method = keyof typeof methods;

export const methodNamed = (name: Method): MethodRow => methods[name];
