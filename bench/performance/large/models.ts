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

/** Public models that release f9803c4d leaves incomplete after 120 s with one worker, on a busy machine. They have
 *  guided development too. EnvironmentController violates TypeOK. */
export const publicModels: readonly string[] = [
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

const quang = "QuangTung97+tla-plus";
const pragmatic = "ElliotSwart+pragmaticformalmodeling";
const zones = Array.from({ length: 20 }, (_, i) => `z${i + 1}`).join(",");

/**
 * Public models with liveness, on which nothing is tuned. They were chosen from published state counts and by reading,
 * as likely to take release f0578374 over 30 s. Revisions: QuangTung97 967f17c, pragmaticformalmodeling ea86b1b,
 * Distributed-Mutex-TLA-specs 2b7a931, vsr-tlaplus 7566e8a, learn-tla 14be321, agentplane 8dfeac3, nat 52dd6b0.
 * cacheinvalidationv3 needs a copy of `caching/cache-invalidation/cacherequirements.tla` beside it.
 */
export const heldOutLiveness: readonly string[] = [
  `${examples}/bcastByz/bcastByz.tla --config=bcastByz.cfg --const N=7 --const T=2 --const F=2`,
  `${quang}/Caching/MemCache/MemCache.tla --config=MemCache.cfg`,
  `${pragmatic}/caching/working-cache-invalidation/cacheinvalidationv3.tla --config=cacheinvalidationv3.cfg --const KEYS={k1,k2,k3}`,
  `${examples}/ewd998/AsyncTerminationDetection.tla --config=AsyncTerminationDetection.cfg --const N=7`,
  "SwethasriKavuri+Distributed-Mutex-TLA-specs/Spec2.toolbox/Model_1/MC.tla --config=MC.cfg --const NumProcs=3 --const NumNats=5",
  `${examples}/nbacg_guer01/nbacg_guer01.tla --config=nbacg_guer01.cfg --const N=4`,
  "hupe1980+agentplane/spec/Fencing.tla --config=Fencing.cfg --const Instances={1,2,3} --const MaxSteps=14",
  `${examples}/Disruptor/Disruptor_MPMC.tla --config=Disruptor_MPMC_liveliness.cfg --const Writers={w1,w2,w3} --const Readers={r1,r2,r3,r4}`,
  `CitrateNetwork+nat/formal/AsyncGather.tla --config=AsyncGather.cfg --const Zones={${zones}}`,
  `${quang}/BuildServer/PandoraWorkspace/PandoraWorkspace.tla --config=PandoraWorkspace.cfg --const Node={n1,n2,n3,n4,n5,n6}`,
  `${examples}/ReadersWriters/MC.tla --config=MC.cfg --const NumActors=6`,
  "josehu07+learn-tla/PlusCal-tutorial/Session10/Session10_MC.tla --config=Session10_MC.cfg --const Edges={{r,n1},{r,n2},{n1,n2},{n1,n3},{n2,n3},{n2,n4},{n3,n4},{n3,n5},{n4,n5}}",
  `${examples}/acp/ACP_NB_TLC.tla --config=ACP_NB_TLC.cfg --const participants={p0,p1,p2}`,
  `${examples}/c1cs/c1cs.tla --config=c1cs.cfg`,
  `${quang}/CacheCoherence/MESI/MESI.tla --config=MESI.cfg`,
  `${examples}/detector_chan96/EnvironmentController.tla --config=EnvironmentController.cfg`,
  `${pragmatic}/database-blob/storage-cleaner-working/storagecleaner.tla --config=storagecleaner.cfg`,
  `${examples}/CoffeeCan/CoffeeCan.tla --config=CoffeeCan3000Beans.cfg`,
  "Vanlightly+vsr-tlaplus/vsr-revisited/paper/analysis/01-view-changes/VR_ASSUME_NEWVIEWCHANGE.tla --config=VR_ASSUME_NEWVIEWCHANGE.cfg",
  `${examples}/chang_roberts/MCChangRoberts.tla --config=MCChangRoberts.cfg --const N=8`,
];
