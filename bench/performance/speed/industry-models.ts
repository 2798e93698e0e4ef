/** A model of a system in production: `repository` is a public one, cloned as OWNER+NAME. */
export interface IndustryModel {
  readonly repository: string;
  readonly spec: string;
  /** In the folder of the spec. */
  readonly config: string;
  /** The deepest step that release d76f9f1 finishes within 60 processor seconds, or the length of its counterexample. */
  readonly length: number;
}

const model = (repository: string, spec: string, config: string, length: number): IndustryModel => ({
  repository,
  spec,
  config,
  length,
});
const studied = (spec: string, config: string, length: number): IndustryModel =>
  model("specula-org/specula-case-studies", spec, config, length);

/** Each as its authors check it. Revisions: specula-case-studies 0545df7, raft cdfbeed, CCF f157da8, tla-plus 8ae629d,
 *  logless-reconfig 05178a7, raft-tlaplus 69ad9d6, kafka-tlaplus 823615e, vsr-tlaplus 7566e8a. */
export const models: readonly IndustryModel[] = [
  studied("dragonboat/spec/MC.tla", "MC.cfg", 6),
  studied("besu-qbft/spec/MC.tla", "MC.cfg", 9),
  studied("autobahn/spec/MC.tla", "MC.cfg", 13),
  studied("braft/spec/MC.tla", "MC.cfg", 10),
  studied("hashicorp-raft/scenarios/base/spec/MChashiraft.tla", "MChashiraft.cfg", 10),
  studied("substrate/spec/MC.tla", "MC.cfg", 7),
  model("etcd-io/raft", "tla/MCetcdraft.tla", "MCetcdraft.cfg", 12),
  model("cjen1-msft/CCF", "tla/consistency/MCMultiNodeReads.tla", "MCMultiNodeReads.cfg", 8),
  model("pingcap/tla-plus", "DistributedTransaction/Test1.tla", "Test1.cfg", 12),
  model("will62794/logless-reconfig", "MCMongoRaftReconfig.tla", "models/MCMongoRaftReconfig.cfg", 10),
  model("Vanlightly/raft-tlaplus", "specifications/pull-raft/KRaft.tla", "KRaft.cfg", 14),
  model(
    "Vanlightly/kafka-tlaplus",
    "transactions/diary/02_AddPartitionsToTxn/tlaplus/kafka_transactions.tla",
    "kafka_transactions.cfg",
    12,
  ),
];

/** Not used for tuning the bounded search. */
export const heldOut: readonly IndustryModel[] = [
  studied("aptosbft/spec/MC.tla", "MC.cfg", 11),
  studied("cometbft/spec/MC.tla", "MC.cfg", 14),
  studied("sofa-jraft/spec/MC.tla", "MC.cfg", 8),
  model("pingcap/tla-plus", "RaftMerge/RaftMerge.tla", "Test1.cfg", 18),
  model("Vanlightly/vsr-tlaplus", "vsr-revisited/paper/VSR.tla", "VSR.cfg", 12),
  model("Vanlightly/raft-tlaplus", "specifications/flexible-raft/FlexibleRaft.tla", "FlexibleRaft.cfg", 14),
];

/** Protocols with large messages or histories, each to five steps. The last two were not used for tuning.
 *  Revision: azure-cosmos-tla 2cfd1c3. */
export const messages: readonly IndustryModel[] = [
  studied("epaxos/spec/MC.tla", "MC.cfg", 5),
  model("tlaplus/azure-cosmos-tla", "simple-model/MCCosmosDBProps.tla", "MCCosmosDBProps.cfg", 5),
  studied("n2paxos/spec/MC.tla", "MC.cfg", 5),
  studied("swiftpaxos/spec/StrictPaxosImpl.tla", "StrictPaxosImpl.cfg", 5),
];
