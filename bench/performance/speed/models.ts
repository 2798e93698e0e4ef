/** The suites 001indinv and 002bmc in `performance` of informalsystems/apalache-tests (1b76b8e): a spec and its options.
 *  Apalache reports a deadlock only if all behaviours end. Where only some do, Talus would stop early without `--no-deadlock`. */
export const apalacheBenchmarks: readonly string[] = [
  "Bakery-Boulangerie/APABakery.tla --init=Init --inv=Inv --length=0",
  "Bakery-Boulangerie/APABakery.tla --init=Inv --inv=Inv --length=1 --no-deadlock",
  "ewd840/APAEWD840.tla --inv=InvAndTypeOK --length=0 --cinit=ConstInit10",
  "ewd840/APAEWD840.tla --init=InvAndTypeOK --inv=InvAndTypeOK --length=1 --cinit=ConstInit10 --no-deadlock",
  "bcastByz/APAbcastByz.tla --init=InitNoBcast --inv=IndInv_Unforg_NoBcast --length=0 --cinit=ConstInit4",
  "bcastByz/APAbcastByz.tla --init=IndInv_Unforg_NoBcast --inv=IndInv_Unforg_NoBcast --length=1 --cinit=ConstInit4",
  "two-phase/APATwoPhase.tla --inv=Inv --length=0 --cinit=ConstInit7",
  "two-phase/APATwoPhase.tla --init=InitInv --inv=Inv --length=1 --cinit=ConstInit7",
  "traffic/APAtraffic.tla --length=4",
  "Prisoners/APAPrisoners.tla --inv=SafetyInv --length=15 --cinit=ConstInit",
  "Bakery-Boulangerie/APABakery.tla --inv=MutualExclusion --length=8",
  "ewd840/APAEWD840.tla --inv=Inv --length=12 --cinit=ConstInit4 --no-deadlock",
  "ewd840/APAEWD840.tla --inv=Inv --length=30 --cinit=ConstInit10 --no-deadlock",
  "allocator/APASimpleAllocator.tla --inv=ResourceMutex --length=7 --cinit=ConstInit22",
  "allocator/APASimpleAllocator.tla --inv=ResourceMutex --length=7 --cinit=ConstInit53",
  "bcastFolklore/APAbcastFolklore.tla --init=Init --length=10 --cinit=ConstInit4",
  "bcastFolklore/APAbcastFolklore.tla --init=Init --length=10 --cinit=ConstInit20",
  "bcastByz/APAbcastByz.tla --init=Init --length=10 --cinit=ConstInit4",
  "bcastByz/APAbcastByz.tla --init=Init --length=11 --cinit=ConstInit6",
  "two-phase/APATwoPhase.tla --inv=TCConsistent --length=11 --cinit=ConstInit3",
  "two-phase/APATwoPhase.tla --inv=TCConsistent --length=10 --cinit=ConstInit7",
  "paxos/Apa3Paxos.tla --inv=OneValuePerBallot --length=13",
  "paxos/Apa5Paxos.tla --inv=OneValuePerBallot --length=14",
  "raft/APAraft.tla --inv=OneLeader --length=8",
];

/** Models in `specifications` of tlaplus/Examples (32a32c7) on which TLC takes 10 to 120 s with two cores of a 2 GHz Xeon.
 *  With the options, `explore` searches the same states as TLC. */
export const exampleModels: readonly (readonly [spec: string, config: string, ...options: string[]])[] = [
  ["Bakery-Boulangerie/MCBakery.tla", "MCBakery.cfg"],
  ["CoffeeCan/CoffeeCan.tla", "CoffeeCan1000Beans.cfg"],
  ["FiniteMonotonic/MCCRDT.tla", "MCCRDT.cfg"],
  ["GameOfLife/GameOfLife.tla", "GameOfLife.cfg"],
  ["MultiCarElevator/Elevator.tla", "ElevatorLivenessMedium.cfg"],
  ["MultiPaxos-SMR/MultiPaxos_MC.tla", "MultiPaxos_MC_small.cfg"],
  ["NanoBlockchain/MCNano.tla", "MCNanoMedium.cfg", "--trust-view"],
  ["allocator/AllocatorImplementation.tla", "AllocatorImplementation.cfg"],
  ["bcastByz/bcastByz.tla", "bcastByz.cfg"],
  ["btree/btree.tla", "btree.cfg"],
  ["byzpaxos/VoteProof.tla", "VoteProof.cfg"],
  ["dag-consensus/TLCSailfish1.tla", "TLCSailfish1.cfg"],
  ["lamport_mutex/MCLamportMutex.tla", "MCLamportMutex.cfg"],
  ["dijkstra-mutex/DijkstraMutex.toolbox/LSpec-model/MC.tla", "MC.cfg"],
  ["ewd687a/MCEWD687a.tla", "MCEWD687a.cfg"],
];

const mongo = "will62794+logless-reconfig";
const examples = "tlaplus+Examples/specifications";

/** Models that declare a SYMMETRY, with options. Their groups have 144, 120, 24, 24 and 36 permutations, then 12 and 6. */
export const symmetricModels: readonly string[] = [
  `${examples}/SimplifiedFastPaxos/FastPaxos.tla`,
  `${mongo}/MCMongoLoglessDynamicRaft.tla --config=models/MCMongoLoglessDynamicRaft-5Servers-T4-CV4.cfg --depth=7`,
  `${mongo}/MCMongoRaftReconfig.tla --config=models/MCMongoRaftReconfig-4Servers-L2-T2-CV3.cfg --depth=8`,
  "josehu07+summerset/tla+/bodega/Bodega_MC.tla --depth=11",
  "code-artifacts+vanillacore-mit/tla/l1/VC_L1_SX.tla --config=VC_L1_SX_3x3.cfg --depth=13",
  `${examples}/MultiPaxos-SMR/MultiPaxos_MC.tla --depth=13`,
  `${examples}/KeyValueStore/MCKVS.tla --config=MCKVSSafetyLarge.cfg --depth=12`,
];
