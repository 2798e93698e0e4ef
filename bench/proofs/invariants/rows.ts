/** Replaces the first match in a module of the row's folder. */
export type Edit = readonly [module: string, from: string | RegExp, to: string];

/** A public spec with an inductive invariant: that of its authors, unless it has `lemmas`. */
export interface Row {
  readonly name: string;
  /** OWNER+NAME/FOLDER, under the folder of checkouts; or a folder of `specs`, if it `isBundled`. */
  readonly folder: string;
  readonly isBundled?: true;
  readonly module: string;
  /** A folder beside this file, with modules of ours that extend the spec. */
  readonly lemmas?: string;
  readonly options: readonly string[];
  /** The CONSTANTS section. */
  readonly constants: string;
  /** The INIT and NEXT sections; absent: Init and Next. */
  readonly behaviour?: string;
  /** The invariant is known not to be inductive. */
  readonly isRefuted?: true;
  /** Removes an ASSUME that excludes the configuration. */
  readonly edit?: Edit;
  /** Drops a guard that the invariant needs. */
  readonly mutant?: Edit;
}

/** The revisions that the edits were written for. */
export const revisions = {
  "tlaplus+Examples": "32a32c7",
  "will62794+scimitar": "f1b902d",
  "konnov+apalache-examples": "af36037",
  "nano-o+tetrabft-tla": "4ab459f",
  "apalache-mc+apalache": "4943c45",
  "ongardie+raft.tla": "6ecbdbc",
  "fpaxos+fpaxos-tlaplus": "ca5e524",
  "visualzhou+mongo-repl-tla": "7ea53f7",
  "etcfs+etcfs-tla-specs": "72ccfc8",
  "Alexander-N+tla-specs": "e17070a",
  "muratdem+PlusCal-examples": "559f4b1",
};

const examples = "tlaplus+Examples/specifications";
const scimitar = { folder: "will62794+scimitar/benchmarks", options: ["--inv", "IndGlobal"] };
const acceptors = "Acceptor = {a1, a2, a3} Value = {v1, v2}";
const quorums = `${acceptors} Quorum = {{a1, a2}, {a1, a3}, {a2, a3}}`;
const modelValues = (names: string): string => names.replaceAll(/\w+/g, "$& = $&");

const voting = {
  folder: `${examples}/PaxosHowToWinATuringAward`,
  module: "Voting",
  options: ["--inv", "Inv"],
  mutant: ["Voting", "/\\ \\E Q \\in Quorum : ShowsSafeAt(Q, b, v)", "/\\ TRUE"],
} as const;

const protocols: readonly Row[] = [
  { ...voting, name: "Voting, 3 ballots", constants: `${quorums} Ballot = {0, 1, 2}` },
  { ...voting, name: "Voting", constants: quorums },
  {
    name: "Paxos",
    folder: `${examples}/Paxos`,
    module: "Paxos",
    options: ["--inv", "Inv"],
    constants: `${quorums} None = None Ballot = {0, 1, 2} Ballot = [Voting] {0, 1, 2}`,
    isRefuted: true,
  },
  {
    name: "BPConProof",
    folder: `${examples}/byzpaxos`,
    module: "BPConProof",
    options: ["--inv", "Inv"],
    constants: `${acceptors} FakeAcceptor = {f} None = None Ballot = {0, 1, 2}
      ByzQuorum = {{a1, a2, f}, {a1, a3, f}, {a2, a3, f}, {a1, a2, a3}}
      WeakQuorum = {{a1, f}, {a2, f}, {a3, f}, {a1, a2}, {a1, a3}, {a2, a3}}`,
    mutant: ["BPConProof", /(\nPhase2b\(self, b\) ==\s+\/\\) maxBal\[self\] =< b/, "$1 TRUE"],
  },
  {
    name: "EWD840",
    folder: `${examples}/ewd840`,
    module: "EWD840_proof",
    options: ["--inv", "TypeOK,Inv"],
    constants: "N = 5",
    mutant: ["EWD840", /\/\\ ~ active\[i\] \\\/.*/, "/\\ TRUE"],
  },
  {
    name: "Boulanger",
    folder: `${examples}/Bakery-Boulangerie`,
    module: "Boulanger",
    options: ["--inv", "Inv"],
    constants: "N = 3",
    mutant: ["Boulanger", /await ~ flag\[nxt\]([\s\S]*)~ flag\[nxt'\[self\]\]/, "await TRUE$1TRUE"],
  },
  {
    name: "LamportMutex",
    folder: `${examples}/lamport_mutex`,
    module: "LamportMutex_proofs",
    options: ["--inv", "TypeOK,BasicInv,ClockInv"],
    constants: "N = 2 maxClock = 6",
    mutant: ["LamportMutex", "/\\ ack[p] = Proc", "/\\ TRUE"],
  },
  {
    name: "tcp",
    folder: `${examples}/tcp`,
    module: "tcp_proof",
    options: ["--inv", "IndInv"],
    constants: "Peers = {A, B}",
    mutant: ["tcp", 'IsPrefix(<<"ACK">>, network[local])', "network[local] # <<>>"],
  },
  {
    name: "BinarySearch",
    folder: `${examples}/LoopInvariance`,
    module: "BinarySearch",
    options: ["--inv", "Inv"],
    constants: "Values = {1, 2, 3}",
    mutant: ["BinarySearch", /if \(\s*val < mval\s*\)([\s\S]*)IF val < mval/, "if (TRUE)$1IF TRUE"],
  },
  {
    ...scimitar,
    name: "AsyncRaft",
    module: "AsyncRaft_IndProofs_nfm",
    constants: `Server = {1, 2, 3} n1 = 1 n2 = 2 n3 = 3 MaxTerm = 3 MaxLogLen = 3 MaxMsgCount = 1000
      ${modelValues("Follower Candidate Leader Nil RequestVoteRequest RequestVoteResponse")}
      ${modelValues("AppendEntriesRequest AppendEntriesResponse")}`,
    isRefuted: true, // its types allow SubSeq(log[i], 0, 0), which cannot be evaluated
    mutant: ["AsyncRaft", /(\nBecomeLeader\(i\) ==[\s\S]*?)votesGranted\[i\] \\in Quorum/, "$1TRUE"],
  },
  {
    ...scimitar,
    name: "GermanCache",
    module: "GermanCache_IndProofs",
    constants: "NODE_NUM = 3 DATA_NUM = 2",
    mutant: ["GermanCache", "/\\ \\A j \\in NODE : ShrSet[j] = FALSE", "/\\ TRUE"],
  },
  {
    ...scimitar,
    name: "Hermes",
    module: "Hermes_IndProofs",
    constants: "H_NODES = {0, 1, 2} H_MAX_VERSION = 3",
    edit: ["Hermes_IndProofs", /ASSUME A0 ==.*/, "ASSUME A0 == TRUE"], // it requires H_NODES = {0}
    mutant: ["Hermes", /(\nHSendVals\(n\) ==[\s\S]*?)receivedAllAcks\(n\)/, "$1TRUE"],
  },
  {
    ...scimitar,
    name: "AbstractRaft",
    module: "AbstractRaft_IndProofs_nfm",
    constants: `Server = {n1, n2, n3} MaxLogLen = 3 MaxTerm = 3 InitTerm = 0 Terms <- Nat LogIndices <- Nat
      ${modelValues("Nil Primary Secondary")}`,
    mutant: ["AbstractRaft", "/\\ currentTerm[i] < term", "/\\ TRUE"],
  },
  {
    name: "Ben-Or",
    folder: "konnov+apalache-examples/ben-or83",
    module: "MC_n6t1f1_inductive",
    options: ["--inv", "IndInit", "--safety", "AgreementInv"],
    constants: "",
    isRefuted: true, // Lemma5 applies VariantGetUnsafe to the other tag: an arbitrary value in Apalache, an error in TLC
  },
  {
    name: "TetraBFT",
    folder: "nano-o+tetrabft-tla",
    module: "ApaTetraBFT",
    options: ["--inv", "ConsistencyInvariant", "--safety", "Consistency"],
    constants: "",
    mutant: ["TetraBFT", "\\A vt \\in votes[p] : vt.round # r \\/ vt.phase # phase", "TRUE"],
  },
];

const further: readonly Row[] = [
  {
    name: "EWD998",
    folder: `${examples}/ewd998`,
    module: "EWD998",
    options: ["--inv", "TypedInv", "--safety", "TerminationDetection"],
    constants: "N = 4",
    mutant: ["EWD998", /\/\\ ~ active\[i\] .*\n(\s*\/\\ token.pos = i)/, "/\\ TRUE\n$1"],
  },
  {
    name: "FindHighest",
    folder: `${examples}/LearnProofs`,
    module: "FindHighest",
    options: ["--inv", "TypeOK,InductiveInvariant,DoneIndexValue", "--safety", "Correctness"],
    constants: "",
    mutant: ["FindHighest", /IF a >= b THEN a/g, "IF TRUE THEN a"],
  },
  {
    name: "Majority",
    folder: `${examples}/Majority`,
    module: "Majority",
    options: ["--inv", "TypeOK,Inv", "--safety", "Correct"],
    constants: "Value = {a, b, c}",
    mutant: ["Majority", "cnt # 0 /\\ cand = seq[i]", "cnt # 0"],
  },
  {
    name: "ReadersWriters",
    folder: `${examples}/ReadersWriters`,
    module: "ReadersWriters_proof",
    options: ["--inv", "Inv"],
    constants: "NumActors = 3",
    mutant: ["ReadersWriters", /(\nWrite\(actor\) ==\s+\/\\) readers = \{\}/, "$1 TRUE"],
  },
  {
    name: "PaxosCommit",
    folder: `${examples}/transaction_commit`,
    module: "PaxosCommit_proof",
    options: ["--inv", "Inv"],
    behaviour: "INIT PCInit NEXT PCNext",
    constants: "RM = {r1, r2} Acceptor = {a1, a2, a3} Majority = {{a1, a2}, {a1, a3}, {a2, a3}} Ballot = {0, 1, 2}",
    mutant: ["PaxosCommit", "IF maxbal = -1", "IF FALSE"],
  },
  {
    name: "SchedulingAllocator",
    folder: `${examples}/allocator`,
    module: "SchedulingAllocator_proof",
    options: ["--inv", "Inv"],
    constants: "Clients = {c1, c2, c3} Resources = {r1, r2}",
    mutant: ["SchedulingAllocator", "S \\subseteq available \\cap unsat[c]", "S \\subseteq unsat[c]"],
  },
  {
    name: "Bakery",
    folder: `${examples}/Bakery-Boulangerie`,
    module: "Bakery",
    options: ["--inv", "Inv", "--safety", "MutualExclusion"],
    constants: "N = 3",
    mutant: ["Bakery", /await ~ flag\[nxt\]([\s\S]*)~ flag\[nxt'\[self\]\]\n/, "await TRUE$1TRUE\n"],
  },
  {
    ...scimitar,
    name: "Zeus",
    module: "ZeusReliableCommit_IndProofs",
    constants: "R_NODES = {0, 1, 2} R_MAX_EPOCH = 4 R_MAX_VERSION = 4",
    edit: ["ZeusReliableCommit_IndProofs", /ASSUME A0 ==.*/, "ASSUME A0 == TRUE"], // it says ~(a < b) <=> a <= b
    mutant: [
      "ZeusReliableCommit",
      /(\nRSendVals\(n\) ==[\s\S]*?)\(rAliveNodes \\ \{n\}\) \\subseteq rKeyRcvedACKs\[n\]/,
      "$1TRUE",
    ],
  },
  {
    ...scimitar,
    name: "MongoLoglessDynamicRaft",
    module: "MongoLoglessDynamicRaft_IndProofs",
    options: ["--inv", "IndAuto"],
    constants: `Server = {n1, n2, n3} InitTerm = 0 MaxTerm = 3 MaxLogLen = 0 MaxConfigVersion = 3
      ${modelValues("Nil Primary Secondary")}`,
    mutant: ["MongoLoglessDynamicRaft", "/\\ currentTerm[i] < term", "/\\ TRUE"],
  },
  {
    name: "TwoPhaseTyped",
    folder: "apalache-mc+apalache/test/tla",
    module: "TwoPhaseTypedInv",
    options: ["--inv", "IndInv"],
    constants: `RM = {${Array.from({ length: 5 }, (_, i) => `"r${i + 1}_OF_RM"`).join(", ")}}`,
    mutant: ["TwoPhaseTyped", /(\nTMCommit ==[\s\S]*?)tmPrepared = RM/, "$1TRUE"],
  },
];

const raftKinds = "RequestVoteRequest RequestVoteResponse AppendEntriesRequest AppendEntriesResponse";
const ofRaft = {
  folder: "ongardie+raft.tla",
  lemmas: "raft",
  constants: `Server = {s1, s2, s3} Value = {v1, v2} ${modelValues(`Follower Candidate Leader Nil ${raftKinds}`)}`,
};

const raft: readonly Row[] = [
  {
    ...ofRaft,
    name: "Raft, election safety",
    module: "RaftElections",
    options: ["--inv", "ElectionInv", "--safety", "OneLeaderPerTerm", "--advice", "full"],
    mutant: ["raft", /votedFor\[i\] \\in \{.*\}/, "TRUE"],
  },
  {
    ...ofRaft,
    name: "Raft, log matching",
    module: "RaftLogs",
    options: ["--inv", "LogInv", "--safety", "LogMatching", "--advice", "full"],
    mutant: ["raft", /m\.mprevLogTerm = log.*/, "TRUE"],
  },
];

const blind: readonly Row[] = [
  {
    name: "FPaxos",
    folder: "fpaxos+fpaxos-tlaplus",
    lemmas: "blind",
    module: "FPaxosLemmas",
    options: ["--inv", "Inv", "--safety", "SafeValue"],
    constants: "Acceptor Value Quorum1 Quorum2 Ballot".replaceAll(/\w+/g, "$& <- MC$&"),
    mutant: ["FPaxos", "m.bal \\geq maxBal[a]", "TRUE"],
  },
  {
    name: "RaftMongo",
    folder: "visualzhou+mongo-repl-tla",
    lemmas: "blind",
    module: "RaftMongoLemmas",
    options: ["--inv", "Inv", "--safety", "NeverRollbackCommitted"],
    constants: `Server = {s1, s2, s3} ${modelValues("Follower Candidate Leader Nil")}`,
    mutant: ["RaftMongo", "LastTerm(log[i]) = LogTerm(j, Len(log[i]))", "TRUE"],
  },
  {
    name: "Fencing",
    folder: "etcfs+etcfs-tla-specs",
    lemmas: "blind",
    module: "FencingLemmas",
    options: ["--inv", "Inv", "--safety", "NoDoubleWriter,NoWedgedNode"],
    constants: `Nodes = {n1, n2, n3} Arenas = {a1, a2} NoNode = none MaxGen = 2 FencerMode = "reliable"
      GuardEnabled = TRUE ReleaseNeedsFencer = TRUE FenceChecksIncarnation = TRUE HonorDeparture = TRUE
      DepartureIsQuiescent = TRUE`,
    mutant: ["Fencing", /(\nClaimArena\(n, a\) ==[\s\S]*?)owner\[a\] = NoNode/, "$1TRUE"],
  },
  {
    name: "aiorwlock",
    folder: "Alexander-N+tla-specs/aiorwlock",
    lemmas: "blind",
    module: "RwLockLemmas",
    options: ["--inv", "Inv", "--safety", "TypeOK"],
    behaviour: "INIT LockInit NEXT Next",
    constants: "Task = {t1, t2, t3}",
    mutant: ["aiorwlock", "/\\ Unlocked", "/\\ TRUE"],
  },
  {
    name: "diningRound1",
    folder: "muratdem+PlusCal-examples/DiningPhil",
    lemmas: "blind",
    module: "DiningLemmas",
    options: ["--inv", "Inv", "--safety", "ME"],
    constants: "N = 5",
    mutant: ["diningRound1", /(forkAvailable\(i\) ==) fork\[i\]=N/g, "$1 TRUE"],
  },
];

const ofRaftNet = {
  folder: "consensus",
  module: "RaftNetReworded",
  constants: "Server = {s1, s2, s3} Value = {v1, v2} None = None",
};

/** The bundled invariants, each with the property that it implies. */
const bundled = [
  {
    folder: "multi-paxos",
    module: "MultiPaxosReworded",
    constants: `Acceptors = {a1, a2, a3} Proposers = {1, 2} Values = {v1, v2} Rounds = {1} MaxAttempts = 2 NONE = NONE
      Defect = "none"`,
    invariant: "Inv",
    safety: "Agreement",
  },
  { ...ofRaftNet, invariant: "LogInv", safety: "LogMatching" },
  { ...ofRaftNet, invariant: "Inv", safety: "LeaderCompleteness" },
];

const reworded: readonly Row[] = bundled.flatMap(({ invariant, safety, ...model }) =>
  ["Reordered", "Split", "Rephrased"].map((wording) => ({
    ...model,
    name: `${safety}, ${wording.toLowerCase()}`,
    isBundled: true,
    lemmas: "reworded",
    options: ["--inv", wording + invariant, "--safety", safety],
  })),
);

/** The rows, in groups that are reported separately. */
export const groups: Readonly<Record<string, readonly Row[]>> = { protocols, further, raft, blind, reworded };
