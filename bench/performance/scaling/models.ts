/** A model of the benchmark. */
export interface ScalingModel {
  readonly name: string;
  /** Below the folder of the checkouts. */
  readonly spec: string;
  /** In the folder of the spec. */
  readonly config: string;
  /** Report it, and let it guide no change. */
  readonly isHeldOut?: true;
}

const examples = "tlaplus+Examples/specifications";
const studies = "specula-org+specula-case-studies";

/** Revisions: Examples 32a32c7, specula-case-studies 0545df7. */
export const models: readonly ScalingModel[] = [
  { name: "CometBFT", spec: `${studies}/cometbft/spec/MC.tla`, config: "MC.cfg" },
  { name: "PaxosCommit", spec: `${examples}/transaction_commit/PaxosCommit.tla`, config: "PaxosCommit.cfg" },
  { name: "MultiPaxos-SMR", spec: `${examples}/MultiPaxos-SMR/MultiPaxos_MC.tla`, config: "MultiPaxos_MC.cfg" },
  {
    name: "CheckpointCoordination",
    spec: `${examples}/CheckpointCoordination/MCCheckpointCoordination.tla`,
    config: "MCCheckpointCoordination.cfg",
    isHeldOut: true,
  },
  { name: "AptosBFT", spec: `${studies}/aptosbft/spec/MC.tla`, config: "MC.cfg", isHeldOut: true },
  {
    name: "SimplifiedFastPaxos",
    spec: `${examples}/SimplifiedFastPaxos/FastPaxos.tla`,
    config: "FastPaxos.cfg",
    isHeldOut: true,
  },
];
