/** A public command line with its variables expanded, and the result that its script or its text expects. */
export interface Line {
  /** The first word is the program, and the only one that is replaced. */
  readonly command: string;
  readonly code: number;
  readonly output?: readonly RegExp[];
  readonly files?: Readonly<Record<string, RegExp>>;
  /** The working directory, below `folder`. */
  readonly cwd?: string;
}

export interface Source {
  /** `owner/name@commit` on GitHub. */
  readonly repository: string;
  /** The file that has the command lines. */
  readonly script: string;
  /** The directory that is copied for a run. */
  readonly folder: string;
  readonly lines: readonly Line[];
}

const holds = { code: 0, output: [/Model checking completed\. No error has been found\./] };
const ok = { code: 0, output: [/^EXITCODE: OK$/m] };
const counterexample = { code: 12, output: [/^EXITCODE: ERROR \(12\)$/m, /violation1\.itf\.json/] };

const epoch = (library: string): string =>
  `java -XX:+UseParallelGC -DTLA-Library=${library} -cp /opt/tla2tools.jar tlc2.TLC -workers auto -deadlock -cleanup -config`;
const kelpie = "java -XX:+UseParallelGC -jar ~/tla2tools.jar -deadlock -config";
const workflow = (id: string): string =>
  `java -Dtlc2.TLC.stopAfter=1800 -Dtlc2.TLC.ide=Github -Dutil.ExecutionStatisticsCollector.id=${id} -cp tla2tools.jar tlc2.TLC -workers auto -lncheck final -checkpoint 60 -coverage 60 -tool -deadlock`;

export const sources: readonly Source[] = [
  {
    repository: "tiagonapoli/lightepoch-tla@77319ab",
    script: "tla/run.sh",
    folder: "tla",
    lines: [
      { cwd: "memory-models", command: `${epoch("..")} X86TSO_Fence.cfg X86TSO.tla`, ...holds },
      {
        cwd: "epoch",
        command: `${epoch("..")} LightEpoch_tso.cfg LightEpoch.tla`,
        code: 12,
        output: [/Error: Invariant .* is violated/],
      },
      {
        cwd: "epoch/fixes",
        command: `${epoch("../..")} FixedLightEpochWithMemoryBarrier_arm.cfg FixedLightEpochWithMemoryBarrier.tla`,
        ...holds,
      },
    ],
  },
  {
    repository: "rita-aga/kelpie@f550264",
    script: "docs/tla/README.md",
    folder: "docs/tla",
    lines: [
      { command: `${kelpie} KelpieTeleport.cfg KelpieTeleport.tla`, code: 0, output: [/ 1508 distinct states/] },
      {
        command: `${kelpie} KelpieMigration_Buggy.cfg KelpieMigration.tla`,
        code: 12,
        output: [/Invariant MigrationAtomicity is violated/],
      },
    ],
  },
  {
    repository: "lemmy/BlockingQueue@6871597",
    script: ".github/workflows/main.yml",
    folder: ".",
    lines: [{ command: `${workflow("1efd5c60f238424fa70d124d0c77bbf1")} BlockingQueueFair`, ...holds }],
  },
  {
    repository: "elh/petri-tlaplus@2ec7e58",
    script: "README.md",
    folder: ".",
    lines: [
      { command: "tlc -deadlock Example3_Parallel", ...holds },
      {
        command: "tlc -deadlock Example6_Bound -dump dot Example6_Bound",
        ...holds,
        files: { "Example6_Bound.dot": /^strict digraph DiskGraph/ },
      },
    ],
  },
  {
    repository: "jafingerhut/tlaplus-learning@632aded",
    script: "alternating-bit-variants/README.md",
    folder: "alternating-bit-variants",
    lines: [
      { command: "tlc AB_ql3.tla -config AB_ql3_fss_satisfies_fs.cfg", ...holds },
      {
        command: "tlc AB_ql3.tla -config AB_ql3_fww_satisfies_fs.cfg",
        code: 13,
        output: [/Temporal propert.* violated/],
      },
      {
        command: "tlc -difftrace AB_nonfifo_ql3.tla -config AB_ql3_safety_only.cfg",
        code: 13,
        output: [/^State 2: <ASnd line .*>\n\/\\ AtoB = \{<<d1, 1>>\}\n\n/m],
      },
    ],
  },
  {
    repository: "mitchellh/tlaplus-radix-tree@de8be53",
    script: "Makefile",
    folder: ".",
    lines: [{ command: "tlc2 ./models/RadixTreesValidation/MC.tla", code: 0, output: [/^TRUE$/m] }],
  },
  {
    repository: "obsidiandynamics/spire-tla@bd24155",
    script: "Makefile",
    folder: ".",
    lines: [
      {
        command:
          "java -cp tla2tools.jar -XX:+UseParallelGC tlc2.TLC SpireSafe.tla -workers 1 -tool -modelcheck -config SpireSafe.cfg",
        ...holds,
      },
    ],
  },
  {
    repository: "ajdavis/knowledge-tlaplus@32319cc",
    script: "lib/tlc.py",
    folder: "muddy-children",
    lines: [
      {
        command: "java -jar tla2tools.jar -deadlock MuddyChildren.tla -dump dot MuddyChildren",
        code: 0,
        files: { "MuddyChildren.dot": /^-?\d+ -> -?\d+ /m },
      },
    ],
  },
  {
    repository: "tlaplus-workshops/ewd998@36880a0",
    script: ".github/workflows/main.yml",
    folder: ".",
    lines: [
      { command: `${workflow("aabbcc60f238424fa70d124d0c77bbf1")} MCAsyncTerminationDetection`, ...holds },
      {
        command:
          "apalache-mc check --config=APAsyncTerminationDetection.cfg --length=2 --init=StableInv --inv=StableActionInv AsyncTerminationDetection_apalache.tla",
        ...ok,
      },
      {
        command:
          "apalache-mc check --features=no-rows --config=APEWD998.cfg --length=2 --init=IInvA --next=Next --inv=InvA APEWD998.tla",
        ...ok,
      },
    ],
  },
  {
    repository: "nano-o/Distributed-termination-detection@48d7201",
    script: "Makefile, check.sh",
    folder: ".",
    lines: [
      {
        command:
          "java -Xmx1G -XX:+UseParallelGC -XX:MaxDirectMemorySize=3G -Dtlc2.tool.fp.FPSet.impl=tlc2.tool.fp.OffHeapDiskFPSet -Dtlc2.tool.ModelChecker.BAQueue=true -jar tla2tools.jar -workers 2 Termination.tla",
        code: 12,
        output: [/Invariant Canary1 is violated/],
      },
      { command: "apalache-mc check --init=Init --inv=Inv1 --length=0 ApaTermination.tla", ...ok },
      {
        command:
          "apalache-mc check --tuning-options=search.invariant.mode=after:search.invariantFilter=1->.*:smt.randomSeed=4711 --init=Inv1_ --inv=Inv1 --length=1 ApaTermination.tla",
        ...ok,
      },
    ],
  },
  {
    repository: "nano-o/tetrabft-tla@4ab459f",
    script: "Makefile, check.sh",
    folder: ".",
    lines: [
      {
        command:
          "apalache-mc check --tuning-options=search.invariant.mode=after --init=ConsistencyInvariant --inv=Consistency --length=0 ApaPaxos.tla",
        ...ok,
      },
    ],
  },
  {
    repository: "freespek/ssf-mc@f20745b",
    script: "spec1-2/Makefile",
    folder: "spec1-2",
    lines: [
      { command: "apalache-mc typecheck MC_ffg.tla", ...ok },
      {
        command:
          "apalache-mc check --init=Init_SingleChain --inv=Inv_SingleChain_PrecomputeOK --length=0 MC_ffg_examples.tla",
        ...ok,
      },
    ],
  },
  {
    repository: "informalsystems/ics29-fee-tla@1387e56",
    script: "README.md",
    folder: ".",
    lines: [
      { command: "apalache-mc typecheck spec/Main.tla", ...ok },
      { command: "apalache-mc check --inv=WantedStateInvariant spec/Main.tla", ...counterexample },
    ],
  },
  {
    repository: "informalsystems/tla-apalache-workshop@f327c96",
    script: "run-tests.sh, run-experiments-simulate.sh",
    folder: "examples",
    lines: [
      {
        cwd: "clock-sync",
        command: "apalache-mc check --init=Test1_Init --next=Test1_Next --inv=Test1_Inv --length=1 MC_ClockSync1.tla",
        ...ok,
      },
      {
        cwd: "erc20-approve-attack",
        command:
          "apalache-mc simulate --max-run=10000000 --length=10 --inv=NoTransferFromWhileApproveInFlight MC_ERC20.tla",
        ...counterexample,
      },
    ],
  },
  {
    repository: "konnov/apalache-examples@af36037",
    script: "labyrinth/labyrinth.tla",
    folder: "labyrinth",
    lines: [{ command: "apalache-mc check --length=20 --inv=NoWallInv MC_labyrinth_10x10.tla", ...ok }],
  },
  {
    repository: "apalache-mc/apalache@4943c45",
    script: "test/tla/cli-integration-tests.md",
    folder: "test/tla",
    lines: [
      { command: "apalache-mc simulate --timeout-smt=1 --length=10 --inv=Inv Paxos.tla", ...ok },
      {
        command: "apalache-mc check --length=0 --inv=Inv --run-dir=_run3158 Bug3158.tla",
        ...counterexample,
        files: { "_run3158/violation1.tla": /State0 == fun = SetAsFun\(\{\}\)/ },
      },
    ],
  },
];
