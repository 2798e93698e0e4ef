// `talus apalache`: the command line, output and files of Apalache.
import { readdirSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { readApalacheArguments } from "../../../src/apps/apalache/arguments.ts";
import { runApalache } from "../../../src/apps/apalache/run-apalache.ts";
import { readModel, replay } from "../../../src/index.ts";
import { module, talus } from "../cli/talus.ts";
import { enterFolder, inSession, type Ran, read } from "../in-folder.ts";

/** Runs a command line in this process, in the working directory. */
function apalache(line: string): Promise<Ran> {
  const request = readApalacheArguments(line.split(" "), {});
  if (typeof request === "string" || request.command === "server") throw new Error(line);
  return inSession((session) => runApalache(request, session));
}

/** Count.tla counts from 0 to 3 and stops. Its other definitions serve as values of `--init`, `--next` and `--inv`. */
const files = {
  "Count.tla": module(
    "Count",
    "EXTENDS Integers, Sequences",
    "VARIABLE (* @type: Int; *) n",
    "Init == n = 0",
    "Put(v, k) == v' = k",
    "Primed == \\E k \\in {0, 1} : Put(n, k) /\\ n' > 0 /\\ ENABLED (n' = 5)",
    "Again == Put(n, n + 1)",
    "Can(A) == ENABLED A",
    "Passed == n' \\in {0, 5} /\\ Can(n' = 5)",
    "Named == LET A == n' = 5 IN n' \\in {0, 5} /\\ ENABLED A",
    "Kept == UNCHANGED n",
    "Never == n \\in {}",
    "Next == n < 3 /\\ n' = n + 1",
    "Trap == n >= 0 /\\ n' \\in {-1, n + 1}",
    "Narrow == n < 45 /\\ Trap",
    "Tiny == n >= 0 /\\ \\A m \\in {2} : n < 9 /\\ n < m",
    "Zero == n = 0",
    "Slow == n' < 2",
    "Short(states) == Len(states) < 3",
    "Partial == <<TRUE>>[n + 1]",
    "Stays == <>[](n = 0)",
    "Flip == n' = 1 - n",
    "Climb == n' = IF n < 3 THEN n + 1 ELSE n",
    "Arrives == <>(n = 3)",
    "Spec == Init /\\ [][Climb]_n",
    "Fork == (n = 0 /\\ n' = 1) \\/ (n # 1 /\\ n' = n + 2)",
    "Either == n' = n + 1 \\/ n' = n + 2",
    "Proofs == \\E p \\in SUBSET [a : 1..200, b : SUBSET (1..7)] : n' = IF \\E r \\in p : r.a = 77 THEN 1 ELSE 0",
    "Random == n' = (LET T == INSTANCE TLC IN T!RandomElement({1, 2}))",
  ),
  "Climb.cfg": "SPECIFICATION Spec PROPERTY Arrives",
  "Count.cfg": "INIT Init NEXT Next INVARIANT Tiny CONSTRAINT Zero",
  "Post.cfg": "INIT Init NEXT Next POSTCONDITION P",
  "Ends.cfg": "INIT Init NEXT Next CHECK_DEADLOCK FALSE",
  "options.json": '{"checker": {"length": 1, "inv": ["Zero"]}}',
  "tuning.txt": "# only the last step\r\nsearch.invariantFilter = 3->.*\r\n",
  "Broken.tla": module("Broken", "P == q"),
};

// Apalache's exit codes are 0 for a success, 12 for a counterexample, 75 for an evaluation error and 255 for any other.
test.each<[line: string, exitCode: number, outputPart: string]>([
  ["check --length=3", 0, "The outcome is: NoError\nChecker reports no error up to computation length 3\n"],
  ["check --length=1 --inv=Tiny --algo=offline --smtprof", 0, "NoError"],
  ["check --length=2 --inv=Tiny", 12, "State 2: state invariant 2 violated."],
  ["check --config=Count.cfg", 12, "W761"],
  ["check --length=2 --config=Post.cfg", 75, "POSTCONDITION P was not checked"],
  ["check --length=2 --config=Post.cfg --no-postcondition", 0, "NoError"],
  // a deadlock means that no behaviour is as long as the bound
  ["check --length=4", 12, "The outcome is: Deadlock"],
  ["check --next=Trap", 0, "NoError"],
  ["check --next=Narrow --length=45", 0, "NoError"],
  ["check --next=Narrow --length=50", 12, "Deadlock"],
  ["check --init=Never", 12, "No state satisfies the initial predicate"],
  // an initial predicate may assign primed variables; the other uses of primes are rejected (E323)
  ["check --init=Primed --next=Again --inv=Tiny", 12, "State 1: state invariant 2 violated."],
  ["check --init=Passed", 255, "E323"],
  ["check --init=Named", 255, "E323"],
  ["check --init=Kept", 255, "E323"],
  ["check --no-deadlock", 0, "The outcome is: ExecutionsTooShort"],
  ["check --config=Ends.cfg", 0, "ExecutionsTooShort"],
  ["check --config=Ends.cfg --no-deadlock=false", 12, "Deadlock"],
  ["check --inv=Slow", 12, "State 1: action invariant 0 violated."],
  ["check --inv=Short", 12, "State 2: trace invariant 0 violated."],
  // without a SPECIFICATION, a lasso must be closed by a step of Next within the bound
  ["check --temporal=Stays --length=3", 0, "NoError"],
  ["check --next=Flip --temporal=Stays --length=1", 0, "NoError"],
  ["check --next=Flip --temporal=Stays --length=2", 12, "State 2: state invariant 0 violated."],
  ["check --next=Climb --temporal=Arrives --length=6", 0, "NoError"],
  ["check --next=Climb --temporal=Stays --length=3", 0, "NoError"],
  ["check --next=Climb --temporal=Stays --length=4", 12, "The outcome is: Error"],
  ["check --config=Climb.cfg --length=6", 12, "stutters forever in state 1"],
  // tuning options and option files
  ["check --inv=Tiny,Slow --length=3 --tuning-options=search.invariantFilter=1->.*:smt.randomSeed=7", 0, "NoError"],
  ["check --inv=Slow --tuning-options=search.invariantFilter=2->.*", 12, "State 1: action invariant 0"],
  ["check --inv=Tiny --tuning-options-file=tuning.txt", 12, "State 3: state invariant 2 violated.\n  Invariant Tiny"],
  ["check --config-file=options.json", 12, "State 1"],
  ["check --config-file=options.json --length=0", 0, "NoError"],
  ["check --next=Trap --inv=Zero --max-error=2 --view=n", 12, "violation2.itf.json"],
  ["check --length=2 --output-traces", 0, "example0.itf.json"],
  ["check --inv=Partial", 75, "The outcome is: RuntimeError"],
  ["check --inv=Missing", 255, "Configuration error"],
  ["simulate --inv=Tiny", 12, "violation1.itf.json"],
  ["simulate --next=Either --length=3 --max-run=5", 0, "in 5 random runs (this is not a proof)"],
  ["simulate --next=Either --length=3", 0, "in 8 random runs; there are no more sequences of actions"],
  ["simulate --next=Fork --length=3", 12, "Deadlock"],
  ["simulate --next=Fork --length=3 --no-deadlock", 0, "NoError"],
  ["simulate --next=Proofs --length=1", 0, "only sets of up to 4 elements were tried"],
  ["simulate --next=Proofs --inv=Zero --length=1", 12, "State 1: state invariant 0 violated."],
  ["simulate --next=Random --length=3 --max-run=5", 0, "NoError"],
  ["simulate --length=3 --max-run=2 --output-traces", 0, "example2.itf.json"],
  ["simulate --max-run=2", 12, "Deadlock"],
  ["simulate --inv=Short", 12, "trace invariant"],
  ["typecheck", 0, "Types were not checked"],
  ["parse", 0, "Parsed successfully"],
])("apalache %s", async (line, code, text) => {
  enterFolder(files);
  const run = await apalache(`${line} Count.tla`);
  expect(run.output).toContain(text);
  expect([run.code, run.output.split("\n").at(-2)]).toEqual([
    code,
    code === 0 ? "EXITCODE: OK" : `EXITCODE: ERROR (${code})`,
  ]);
});

// The configuration gives N a value, and names an invariant that fails after two steps.
test.each<[options: string, exitCode: number, readsConfig: boolean]>([
  ["--length=1", 0, true],
  ["--length=2", 12, true],
  ["--init=Any --inv=Any --length=1", 0, true],
  ["--cinit=Constants --length=2", 0, false],
  ["--config=Empty.cfg", 255, false],
])("Ring.cfg is read only for a constant without a value: check %s", async (options, expected, readsConfig) => {
  const lines = ["EXTENDS Integers", "CONSTANT N", "VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % N"];
  enterFolder({
    "Ring.tla": module("Ring", ...lines, "Any == x \\in 0..(N - 1)", "Low == x < 2", "Constants == N = 5"),
    "Ring.cfg": "INIT Init NEXT Next CONSTANT N = 3 INVARIANT Low",
    "Empty.cfg": "INIT Init NEXT Next",
  });
  const { code, output } = await apalache(`check ${options} Ring.tla`);
  expect([code, output.includes("W765")]).toEqual([expected, readsConfig]);
});

test("unknown is neither a success nor a counterexample", async () => {
  enterFolder({ "G.tla": module("G", "EXTENDS Apalache", "VARIABLE x", "Init == x = Gen(1)", "Next == x' = x") });
  const { code, output } = await apalache("check G.tla");
  expect([code, output.match(/The outcome is.*|Checker.*/g)]).toEqual([75, ["The outcome is: Unknown"]]);
});

test.each<[line: string, message: string]>([
  ["test", "'test' is not supported"],
  ["parse --output=a.json A.tla", "--output is not supported"],
  ["check A.json", "JSON IR"],
  ["check --length=x A.tla", "--length takes an integer"],
  ["check --inv=A --inv=B A.tla", "--inv is given twice"],
  ["check --tuning-options=search.transitionFilter=0->1 A.tla", "search.transitionFilter is not supported"],
  ["check --tuning-options=search.invariantFilter=1->state3 A.tla", "by number"],
])("apalache %s is rejected", (line, message) =>
  expect(() => readApalacheArguments(line.split(" "), {})).toThrow(message),
);

test("Gen takes its shape from the annotation", async () => {
  const lines = ["EXTENDS Apalache, Sequences", "VARIABLE (* @type: Seq(Bool); *) x", "Init == x = Gen(2)"];
  enterFolder({ "G.tla": module("G", ...lines, "Next == x' = x", "Short == Len(x) # 2") });
  expect((await apalache("check --inv=Short G.tla")).code).toBe(12);
  expect((await apalache("check --length=1 G.tla")).output).toContain("computation length 1\n");
});

test.each(["check", "simulate"])("%s generates a new string in each step", async (command) => {
  const lines = ["EXTENDS Apalache, Integers, FiniteSets", "VARIABLE (* @type: Set(Str); *) x", "Init == x = {}"];
  enterFolder({ "G.tla": module("G", ...lines, "Next == x' = x \\cup {Gen(1)}", "I == Cardinality(x) <= 2") });
  expect((await apalache(`${command} --inv=I --length=3 G.tla`)).code).toBe(12);
});

test.each<[command: string, exitCode: number]>([
  ["check", 75],
  ["simulate", 0],
])("%s, where Gen may lack a field, exits with %i", async (command, code) => {
  const lines = ["EXTENDS Apalache", "VARIABLE x", "Init == x = Gen(1)", "Next == x' = x", "I == x.a \\/ ~x.a"];
  enterFolder({ "G.tla": module("G", ...lines) });
  expect((await apalache(`${command} --inv=I --length=1 --no-deadlock G.tla`)).code).toBe(code);
});

test("the keys of a generated function may depend on --cinit", async () => {
  const lines = ["EXTENDS Apalache, Integers", "CONSTANT N", "VARIABLE (* @type: Int -> Bool; *) x"];
  const init = ["C == N \\in {3, 4}", "Init == x = Gen(4) /\\ DOMAIN x = 1..N"];
  enterFolder({ "G.tla": module("G", ...lines, ...init, "Next == x' = x", "I == \\A k \\in DOMAIN x : k * k < 10") });
  expect((await apalache("check --cinit=C --inv=I --length=0 G.tla")).code).toBe(12);
});

test("--cinit chooses constants from and inside values of Gen", async () => {
  const lines = ["EXTENDS Apalache, Integers", "CONSTANTS A, B", "VARIABLE x", "C == A \\in Gen(1) /\\ B = <<Gen(1)>>"];
  enterFolder({ "G.tla": module("G", ...lines, "Init == x = A + B[1]", "Next == x' = x", "I == x # 7 \\/ A # 9") });
  expect((await apalache("check --cinit=C --inv=I G.tla")).code).toBe(12);
});

test("a lasso is reported although its last state has too many successors to enumerate", async () => {
  const lines = ["EXTENDS Integers", "VARIABLE f", "Init == f = [i \\in 1..9 |-> 0]"];
  const next = "Next == \\E d \\in [1..9 -> 0..20] : f' = [i \\in 1..9 |-> (f[i] + d[i] + 1) % 21]";
  enterFolder({ "L.tla": module("L", ...lines, next, "Full == []<>(\\E i \\in 1..9 : f[i] # 20)") });
  const { code, output } = await apalache("check --temporal=Full --length=2 L.tla");
  expect([code, output.match(/^State \d+/gm)]).toEqual([12, ["State 2"]]);
});

test("both directories get the files, and a trace with parameters replays", async () => {
  const lines = ["EXTENDS Integers", "CONSTANT (* @type: Seq(Int); *) N", "VARIABLE (* @type: Int -> Int; *) f"];
  enterFolder({ "P.tla": module("P", ...lines, "C == N = <<3>>", "Init == f = N", "Next == f' = f", "I == f # N") });
  const { output } = await apalache("check --cinit=C --inv=I --out-dir=o --run-dir=r P.tla");
  expect(readdirSync(/^Output directory: (.*\/o\/P\.tla\/.*)/.exec(output)?.[1] ?? "")).toEqual(readdirSync("r"));
  expect(readdirSync("r").join(" ")).toBe(
    "MCviolation.out MCviolation1.out detailed.log run.txt violation.itf.json violation.tla violation1.itf.json violation1.tla",
  );
  expect(read("r/violation1.tla")).toContain(
    "ConstInit == N = <<3>>\n\nState0 ==\n  N = <<3>>\n    /\\ f = SetAsFun({<<1, 3>>})",
  );
  expect(JSON.parse(read("r/violation1.itf.json"))).toMatchObject({
    params: ["N"],
    vars: ["f"],
    states: [{ N: [{ "#bigint": "3" }] }],
  });
  const model = await readModel({ spec: "P.tla", constantInit: "C" });
  expect(await replay(model, { trace: "r/violation1.itf.json" })).toMatchObject({ replay: { kind: "accepted" } });
});

test("the constants of the configuration are parameters", async () => {
  const spec = module("P", "CONSTANT S", "VARIABLE (* @type: Str; *) x", "Init == x \\in S", "Next == FALSE");
  enterFolder({ "P.tla": spec, "P.cfg": "INIT Init NEXT Next CONSTANT S = {a}" });
  await apalache("check --config=P.cfg --run-dir=r P.tla");
  const states = [{ S: { "#set": ["ModelValue_a"] }, x: "ModelValue_a" }];
  expect(JSON.parse(read("r/violation0.itf.json"))).toMatchObject({ params: ["S"], states });
});

test("the bundled command reports a parse error, and its version", async () => {
  const run = await talus.run(["apalache", "typecheck", "Broken.tla"], files);
  expect(run).toMatchObject({ code: 255, stdout: expect.stringContaining("Parser has failed") });
  expect((await talus.run(["apalache", "version"])).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
});

test.each(["check", "simulate"])("%s tries every element of a Guess", async (command) => {
  const lines = ["EXTENDS Apalache", "VARIABLE x", "Init == x = 0", "Next == x' = Guess({1, 2, 3})", "Inv == x # 3"];
  enterFolder({ "G.tla": module("G", ...lines) });
  expect((await apalache(`${command} --inv=Inv --length=2 G.tla`)).code).toBe(12);
});

// The specs below test undefined values. The warning W609 says that the steps which need one were skipped, and W610
// that one was taken as a free choice. E501 and E515 are evaluation errors.
const specWith = (...lines: readonly string[]): Readonly<Record<string, string>> => ({
  "B.tla": module("B", "EXTENDS Integers, Apalache", "VARIABLES n, v", ...lines),
});

/** `Fresh` guards its use of `v[from]` by a disjunction, so no value is undefined. */
const inbox = specWith(
  "Init == v = SetAsFun({}) /\\ n = 0",
  "Fresh(from, id) == from \\notin DOMAIN v \\/ id \\notin v[from]",
  "Seen(k) == IF k \\in DOMAIN v THEN v[k] ELSE {}",
  "Take(from, id) == v' = [k \\in DOMAIN v \\cup {from} |-> Seen(k) \\cup IF k = from THEN {id} ELSE {}]",
  "Next == \\E from \\in 1..2, id \\in 1..2 : Fresh(from, id) /\\ Take(from, id) /\\ n' = n + 1",
  "Few == n < 3",
);

/** `Share` and `Pay` divide by zero while `n` is 0. `Gate` and `Sets` index a tuple outside its domain. */
const pool = specWith(
  "Init == n = 0 /\\ v = 0",
  "Join == n' = n + 1 /\\ UNCHANGED v",
  "Share == v' = 12 \\div n /\\ UNCHANGED n",
  "Pay == \\E sum \\in 1..100 : v' = sum \\div n /\\ UNCHANGED n",
  "Next == Join \\/ Share",
  "Payout == Join \\/ Pay",
  "Gate == Join \\/ (<<TRUE>>[n + 2] /\\ v' = 50 /\\ UNCHANGED n)",
  "Sets == Join \\/ (v' \\in <<{1}>>[n + 2] /\\ UNCHANGED n)",
  "NeverFour == n = 3 => v # 4",
  "Few == n < 3",
  "Counts == n >= 0",
  "Small == v <= 12",
);

/** Only the amount 777 followed by 4242 violates the invariant, which random data would hardly hit. */
const vault = specWith(
  "Init == n = 0 /\\ v = 0",
  "Next == \\E a \\in 1..100000 : n' = n + a /\\ v' = v + (IF a = 4242 /\\ n = 777 THEN 2 * a ELSE a)",
  "Covered == v <= n",
);

test.each<[line: string, files: typeof pool, exitCode: number, output: RegExp]>([
  ["check --inv=Few --length=5", inbox, 12, /^(?!.*W609).*State 3: state invariant/s],
  ["check --inv=NeverFour --length=5", pool, 12, /W609.*B.tla:6.*State 4: state invariant/s],
  ["check --next=Payout --inv=Few --length=5", pool, 12, /W609.*State 3: state invariant/s],
  ["simulate --inv=NeverFour --length=4", pool, 12, /State 4: state invariant/],
  ["check --inv=Counts --length=3", pool, 0, /W610.*NoError/s],
  ["simulate --inv=Counts --length=1", pool, 0, /W610.*NoError/s],
  ["check --next=Gate --inv=Counts --length=3", pool, 0, /W610.*NoError/s],
  // only a choice of the undefined value violates the invariant, or reaches the bound
  ["check --inv=Small --length=3", pool, 75, /E515.*RuntimeError/s],
  ["simulate --inv=Small --length=1", pool, 75, /E515.*RuntimeError/s],
  ["check --next=Gate --inv=Small --length=3", pool, 75, /E501.*RuntimeError/s],
  ["check --next=Share --inv=Counts --length=3", pool, 75, /E515.*RuntimeError/s],
  // an undefined set is not a free choice
  ["check --next=Sets --inv=Counts --length=3", pool, 75, /E501.*RuntimeError/s],
  ["simulate --inv=Covered --length=3 --max-run=5", vault, 12, /State 2: state invariant/],
])("undefined values and rare data: apalache %s", async (line, spec, code, text) => {
  enterFolder(spec);
  const run = await apalache(`${line} B.tla`);
  expect(run).toEqual({ code, output: expect.stringMatching(text) });
});

/** Each action chooses from a set that cannot be enumerated, in another way. */
const bank = specWith(
  "Amounts == 1..(2^64 - 1)",
  "Init == n = 0 /\\ v = 0",
  "Deposit == \\E a \\in Amounts : n' = n + a /\\ UNCHANGED v",
  "Withdraw == \\E a \\in Amounts : a <= n /\\ n' = n - a - 1 /\\ v' = v + 1",
  "Reset == n' \\in Amounts /\\ UNCHANGED v",
  "Charge == n = 9000000000 /\\ n' = -1 /\\ UNCHANGED v",
  "Pay == \\E a \\in Amounts : v' = v /\\ n' = IF a = n THEN 1 \\div (a - n) ELSE n",
  "Next == Deposit \\/ Withdraw",
  "Charged == Deposit \\/ Reset \\/ Charge",
  "Paid == Reset \\/ Deposit \\/ Pay",
  "Solvent == n >= 0",
  "Even == n > 1997 => \\E half \\in Nat : n = 2 * half",
  "Coin == \\E a \\in 1..1000 : n' = n + a /\\ UNCHANGED v",
);

test.each<[line: string, exitCode: number, output: RegExp]>([
  ["--inv=Solvent --length=2", 12, /State 2: state invariant/],
  ["--next=Charged --inv=Solvent --length=2", 12, /State 2: state invariant/],
  ["--next=Paid --inv=Solvent --length=2", 75, /RuntimeError/],
  // random walks would miss the counterexample that the solver has found
  ["--next=Coin --inv=Even --length=2", 75, /cannot confirm.*Unknown/s],
])("a symbolic run keeps its counterexample: simulate %s", async (line, code, text) => {
  enterFolder(bank);
  const run = await apalache(`simulate ${line} --max-run=9 --tuning-options=smt.randomSeed=1 B.tla`);
  expect(run).toEqual({ code, output: expect.stringMatching(text) });
});

test("--solver selects the solver", async () => {
  enterFolder(files);
  expect(() => apalache("check --solver=yices Count.tla")).toThrow("--solver takes one of auto, z3");
  expect((await apalache("simulate --solver=z3 --inv=Tiny Count.tla")).code).toBe(12);
  vi.stubEnv("PATH", "");
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await apalache("simulate --solver=kissat --inv=Tiny Count.tla")).output).toMatch(
    /Configuration error.*kissat/,
  );
});

test.each([
  [2, "NoError"],
  [3, "Deadlock"],
])("behaviours from Gen that end after two steps, with the bound %i", async (length, outcome) => {
  const lines = ["VARIABLE x", "Init == x = Gen(1) /\\ x \\in 0..2", "Next == x < 2 /\\ x' = x + 1"];
  enterFolder({ "G.tla": module("G", "EXTENDS Apalache, Integers", ...lines) });
  expect((await apalache(`check --length=${length} G.tla`)).output).toContain(`The outcome is: ${outcome}`);
});

test.each([
  ["--enable-stats=false", 0, "Talus collects no statistics"],
  ["--enable-stats", 0, "EXITCODE: OK"],
  ["--enable-stats true", 0, "EXITCODE: OK"],
  ["--enable-stats=maybe", 255, "--enable-stats takes true or false, not 'maybe'"],
  ["--colour=true", 255, "the option --colour is not supported"],
])("config %s exits with %i, and writes nothing", async (options, code, part) => {
  const { directory, ...ran } = await talus.run(["apalache", "config", ...options.split(" ")]);
  expect(ran).toMatchObject({ code, stdout: expect.stringContaining(part) });
  expect(readdirSync(directory)).toEqual([]);
});

const ids = module(
  "Ids",
  "EXTENDS Integers",
  "VARIABLES issued, fresh",
  "Next == issued' = issued \\union {fresh} /\\ fresh' = fresh + 1",
  "Back == fresh' = fresh - 1 /\\ UNCHANGED issued",
  "Stop == FALSE /\\ Next",
  "Ind == issued \\in SUBSET Int /\\ fresh \\in Int /\\ \\A i \\in issued : i < fresh",
  "Small == fresh \\in 0..2 /\\ issued = {}",
  "Least == fresh = 2 /\\ Small",
);

test.each([
  ["--init=Ind --inv=Ind --length=1", "NoError"],
  ["--init=Ind --inv=Ind --length=1 --tuning-options=search.invariantFilter=1->.*", "NoError"],
  ["--init=Ind --inv=Ind --length=1 --next=Back", "Error"],
  // the proof does not settle Apalache's deadlock
  ["--init=Ind --inv=Ind --length=1 --next=Stop", "Unknown"],
  ["--init=Small --inv=Small --length=1 --next=Stop", "Deadlock"],
  // the counterexample to induction takes three steps from this Init
  ["--init=Least --inv=Small --length=2 --next=Back", "NoError"],
  ["--init=Small --inv=Small --length=1 --next=Back --tuning-options=search.invariantFilter=0->.*", "NoError"],
])("an initial predicate that assumes the invariant: %s", async (flags, outcome) => {
  const { stdout } = await talus.run(["apalache", "check", ...flags.split(" "), "Ids.tla"], { "Ids.tla": ids });
  expect(stdout).toContain(`The outcome is: ${outcome}\n`);
});
