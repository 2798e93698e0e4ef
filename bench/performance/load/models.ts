/** One command line. `from`: our specs, the files of a guide page, or a folder with checkouts of tlaplus/Examples,
 *  rita-aga/kelpie and lemmy/BlockingQueue (at 2fa4839) under their own names. */
export interface LoadModel {
  readonly from: "specs" | "guide" | "checkouts";
  readonly folder: string;
  readonly args: readonly string[];
}

const inFolder = (from: LoadModel["from"], folder: string, ...lines: string[]): readonly LoadModel[] =>
  lines.map((line) => ({ from, folder, args: line.split(" ") }));

const example = (folder: string, line: string): readonly LoadModel[] =>
  inFolder("checkouts", `Examples/specifications/${folder}`, line);

/** Both have a shortest counterexample of 7 steps, and random walks find longer ones first. */
export const membership: readonly LoadModel[] = [
  ...inFolder("specs", "cluster-membership", "check ClusterMembership.tla --config ClusterMembership_Buggy.cfg"),
  ...inFolder(
    "checkouts",
    "kelpie/docs/tla",
    "check KelpieClusterMembership.tla --config KelpieClusterMembership_Buggy.cfg --no-deadlock",
  ),
];

export const models: readonly LoadModel[] = [
  ...membership,
  ...inFolder("guide", "first-ten-minutes", "check Lock.tla"),
  ...inFolder("guide", "pluscal", "check Safe.tla --inv NoDebt --temporal Termination"),
  ...inFolder("guide", "traces", "check Queue.tla --inv Short"),
  ...inFolder("guide", "prove-an-invariant", "prove Lock.tla --inv Mutex", "prove Tickets.tla --inv NoneSkipped"),
  ...inFolder("guide", "any-size", "prove Election.tla"),
  ...inFolder("guide", "liveness", "prove Door.tla", "prove FairDoor.tla"),
  ...inFolder(
    "specs",
    "small",
    "check BoundedQueue.tla",
    "check Counter.tla --config Counter_Unbounded.cfg",
    "check Elevator.tla --config Elevator_Buggy.cfg",
    "check Hourglasses.tla",
    "check Philosophers.tla --config Philosophers_Deadlock.cfg",
    "check MergeRuns.tla",
    "prove Elevator.tla",
  ),
  ...inFolder(
    "specs",
    "classics",
    "check Bakery.tla --config Bakery_Buggy.cfg",
    "check RingElection.tla",
    "check TokenRing.tla --config TokenRing_Buggy.cfg",
    "prove Peterson.tla",
    "prove TwoPhaseCommit.tla",
  ),
  ...inFolder("specs", "cluster-membership", "check ClusterMembership.tla"),
  ...inFolder(
    "specs",
    "multi-paxos",
    "check MultiPaxos.tla --config MultiPaxos_FreeValue.cfg",
    "prove MultiPaxos.tla --config MultiPaxos_Small.cfg",
  ),
  ...inFolder("specs", "onos-config", "check Config.tla --config Config_UnorderedApply.cfg"),
  ...inFolder("checkouts", "BlockingQueue", "check BlockingQueue.tla --no-deadlock"),
  ...example("DieHard", "check DieHard.tla"),
  ...example("MissionariesAndCannibals", "check MissionariesAndCannibals.tla"),
  ...example("DiningPhilosophers", "check DiningPhilosophers.tla"),
  ...example("ewd840", "check EWD840.tla"),
  ...example("Chameneos", "check Chameneos.tla"),
  ...example("Bakery-Boulangerie", "check MCBakery.tla"),
  ...example("acp", "check ACP_NB_WRONG_TLC.tla"),
  ...example("transaction_commit", "prove TCommit.tla"),
  ...example("transaction_commit", "prove TwoPhase.tla"),
  ...example("Prisoners_Single_Switch", "prove Prisoner.tla"),
  ...example("CigaretteSmokers", "prove CigaretteSmokers.tla"),
  ...example("MultiCarElevator", "prove Elevator.tla --config ElevatorSafetySmall.cfg"),
  ...example("byzpaxos", "prove VoteProof.tla"),
];

/** Inductions over unbounded integers, for the cost of the cross-check. */
export const inductions: readonly LoadModel[] = inFolder(
  "specs",
  "../bench/proofs/integer-proofs/specs",
  ...["ILease", "ILedger", "ITicket"].map((name) => `induct ${name}.tla --inv Ind --config Safe.cfg`),
);
