// Each line is a spec and its options; `--temporal=TRUE` replaces the temporal properties. Revisions: Examples 32a32c7,
// specula-case-studies 0545df7, logless-reconfig 05178a7, tla-plus 8ae629d, fpaxos-tlaplus fe07056, summerset 1daf80a.
const examples = "tlaplus+Examples/specifications";
const studies = "specula-org+specula-case-studies";
const mongo = "will62794+logless-reconfig";

/** Models on which the decision diagrams are tuned. */
export const development: readonly string[] = [
  "./specs/onos-config/Config.tla --config=Config.cfg",
  "./specs/onos-config/Config.tla --config=Config_TwoNodes.cfg",
  `${examples}/Bakery-Boulangerie/MCBoulanger.tla --config=MCBoulanger.cfg`,
  `${examples}/aba-asyn-byz/aba_asyn_byz.tla --config=aba_asyn_byz.cfg --temporal=TRUE`,
  `${examples}/aba-asyn-byz/aba_asyn_byz.tla --config=aba_asyn_byz.cfg --temporal=TRUE --const N=8 --const T=2 --const F=2`,
];

/** Public models that release f9803c4d leaves incomplete after 120 s with one worker, on a busy machine. */
export const heldOut: readonly string[] = [
  `${examples}/SlushProtocol/Slush.tla --config=SlushLarge.cfg`,
  `${examples}/MultiCarElevator/Elevator.tla --config=ElevatorSafetyLarge.cfg`,
  `${examples}/MultiCarElevator/Elevator.tla --config=ElevatorSafetyMedium.cfg`,
  `${examples}/diskpaxos/MC_HDiskSynod.tla --config=MC_HDiskSynod.cfg`,
  `${examples}/detector_chan96/EnvironmentController.tla --config=EnvironmentController.cfg --temporal=TRUE`,
  `${examples}/byzpaxos/BPConProof.tla --config=BPConProof.cfg`,
  `${examples}/NanoBlockchain/MCNano.tla --config=MCNanoLarge.cfg`,
  `${examples}/MultiPaxos-SMR/MultiPaxos_MC.tla --config=MultiPaxos_MC.cfg`,
  `${examples}/dag-consensus/TLCSailfish2.tla --config=TLCSailfish2.cfg`,
  `${examples}/ewd998/EWD998Chan.tla --config=EWD998Chan.cfg --temporal=TRUE`,
  `${studies}/n2paxos/spec/MC.tla --config=MC.cfg`,
  `${mongo}/MCMongoLoglessDynamicRaft.tla --config=models/MCMongoLoglessDynamicRaft-5Servers-T4-CV4.cfg`,
  `${mongo}/MCMongoRaftReconfig.tla --config=models/MCMongoRaftReconfig-4Servers-L2-T2-CV3.cfg`,
  "pingcap+tla-plus/DistributedTransaction/Test1.tla --config=Test1.cfg",
  "fpaxos+fpaxos-tlaplus/MCFPaxosFourAccLarge.tla --config=MCFPaxos.cfg",
  `${studies}/aptosbft/spec/MC.tla --config=MC.cfg`,
  "josehu07+summerset/tla+/bodega/Bodega_MC.tla --config=Bodega_MC.cfg",
  `${studies}/besu-qbft/spec/MC.tla --config=MC.cfg`,
  `${studies}/dpdk-ring/spec/MC.tla --config=MC.cfg --no-deadlock`,
  `${studies}/substrate/spec/MC.tla --config=MC.cfg --no-deadlock`,
];
