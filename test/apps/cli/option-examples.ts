// The inputs of option-effects.test.ts. `@` stands for the folder of the files.
import type { CommandName } from "../../../src/commands/answer/index.ts";

/** `x` climbs to N. The other definitions are values for options such as `--init`, `--next` and `--inv`. */
const spec = (name: string, imports: string): string => String.raw`---- MODULE ${name} ----
EXTENDS Integers, TLC${imports}
CONSTANT N
VARIABLES
  \* @type: Int;
  x,
  \* @type: Seq(Int);
  y
Init == x = 0 /\ y = <<0>>
Later == x = 3 /\ y = <<0>>
Up(n) == x + n <= N /\ x' = x + n /\ UNCHANGED y
Next == \E n \in 1..2 : Up(n)
Jump == x = 0 /\ x' = 3 /\ UNCHANGED y
Type == x \in 0..N /\ y \in {<<0>>}
Few == x < 1
Wide == x \in 0..2 /\ y \in {<<0>>}
Never == <>(x = 9)
Step == [][x' < 2]_<<x, y>>
Choose == N = 1
Zero == 0
Lax == (y[2] = 0 \/ x >= 0) /\ Next
Unbounded == x \in Int /\ y \in {<<0>>}
Random == x = RandomElement(0..3) /\ y = <<0>>
====`;

const config = "INIT Init NEXT Next INVARIANT Type";
const state = (x: number): object => ({ x: { "#bigint": String(x) }, y: [{ "#bigint": "0" }] });
const pluscal = "(* --algorithm count { variable x = 0; { skip } } *)";

export const files: Readonly<Record<string, string>> = {
  "M.tla": spec("M", ""),
  "M.cfg": `${config} CONSTANT N = 3`,
  "Other.cfg": "INIT Later NEXT Jump INVARIANT Few CONSTANT N = 1",
  "Viewed.cfg": `${config} CONSTANT N = 3 VIEW Zero`,
  "Open.cfg": config,
  "Stops.cfg": `${config} CONSTANT N = 3 CHECK_DEADLOCK FALSE`,
  "Bare.tla": spec("Bare", ""),
  "Uses.tla": spec("Uses", ", Shared"),
  "Uses.cfg": `${config} CONSTANT N = 3`,
  "Mistyped.tla": spec("Mistyped", "").replace("Seq(Int)", "Seq(Int"),
  "Mistyped.cfg": `${config} CONSTANT N = 3`,
  "lib/Shared.tla": "---- MODULE Shared ----\n====",
  "Count.tla": `---- MODULE Count ----\n${pluscal}\n====`,
  "Edited.tla": `---- MODULE Edited ----\n${pluscal}\n\\* BEGIN TRANSLATION (chksum(pcal) \\in STRING /\\ chksum(tla) = "1")\nA == 1\n\\* END TRANSLATION\n====`,
  "Differs.tla": spec("Differs", `\n${pluscal}\n\\* BEGIN TRANSLATION`).replace("====", "\\* END TRANSLATION\n===="),
  "Differs.cfg": `${config} CONSTANT N = 3`,
  "Writes.tla": `---- MODULE Writes ----\nEXTENDS Json\nVARIABLE x\nInit == x = 0\nNext == x' = 1 /\\ JsonSerialize("@/scratch/x.json", x)\n====`,
  "Grows.tla": `---- MODULE Grows ----\nEXTENDS Sequences\nVARIABLE q\nInit == q = <<>>\nNext == q' = Append(q, 0)\nInv == q \\in Seq({0})\nShort == Inv /\\ Len(q) # 3\n====`,
  // true, and no engine can see that without trying each of the 10^10 cases
  "Endless.tla": spec(
    "Endless",
    `\nCount == IF \\A a, b, c, d, e \\in 1..100 : a^5 + b^5 + c^5 + d^5 # e^5 THEN 3 ELSE 0`,
  ),
  "Endless.cfg": `${config} CONSTANT N <- Count`,
  "Huge.cfg": `${config} CONSTANT N = 3`,
  "Rises.tla":
    "---- MODULE Rises ----\nEXTENDS Integers\nVARIABLES x, y\nInit == x = 0 /\\ y = 0\nNext == x' = x + 1 /\\ y' = y + 1\nInv == x + y \\in Int\n====",
  "Lock.tla":
    "---- MODULE Lock ----\nCONSTANT P\nVARIABLE held\nInit == held = {}\nNext == \\E p \\in P : held' = {p}\nInv == held \\subseteq P\n====",
  "Lock.cfg": "INIT Init NEXT Next INVARIANT Inv CONSTANT P = {a, b}",
  "Reads.tla": "---- MODULE Reads ----\nEXTENDS Json, IOUtils\n====",
  "t.itf.json": JSON.stringify({ vars: ["x", "y"], states: [0, 2, 3].map(state) }),
  "open.itf.json": JSON.stringify({ vars: ["x", "y", "N"], states: [{ ...state(0), N: 1 }] }),
  "log.ndjson": '{"x":0}\n{"x":2}\n{"x":3}\n',
  "gap.ndjson": '{"x":0}\n{"x":3}\n',
};

/** The operands of each command, with options that keep it in one thread. */
export const baseLines: Readonly<Record<CommandName, string>> = {
  check: "@/M.tla --engine bounded",
  explain: "@/M.tla --engine bounded",
  prove: "@/M.tla",
  induct: "@/M.tla --inv Wide",
  explore: "@/M.tla",
  simulate: "@/M.tla --walks 20",
  dfs: "@/M.tla",
  compare: "@/M.tla",
  mutate: "@/M.tla --mutant 1",
  replay: "@/t.itf.json @/M.tla",
  step: "@/M.tla Up(2)",
  trace: "@/M.tla @/log.ndjson",
  tests: "@/M.tla",
  export: "@/M.tla",
  parse: "@/M.tla",
  init: "@/Bare.tla",
  translate: "@/Count.tla",
  eval: "N @/M.tla",
  split: "@/M.tla @/scratch",
  "run-job": "@/jobs/job-1.json",
  merge: "@/jobs",
  test: "",
  worker: "redis://localhost",
  mcp: "",
  lsp: "",
};

/**
 * An example in which each option has an effect. The test runs the command with and without the option.
 *
 * The key is "--option", or "command --option" for a command that needs its own example. The entry is "VALUE" or
 * "VALUE | CONTEXT", and the value of a switch is empty. CONTEXT holds further arguments for both runs. They are added
 * to the command's line in `baseLines`, or replace it if they begin with a file.
 */
export const examples: Readonly<Record<string, string>> = {
  "--config": "@/Other.cfg",
  "--const": "N=1",
  "tests --const": "N=0",
  "parse --const": "N=Gone+1",
  "parse --config": "@/Gone.cfg",
  "step --state": "2 | @/M.tla @/t.itf.json",
  "eval --state": "2 | @/M.tla x @/t.itf.json",
  "eval --cinit": "Choose | @/M.tla N @/open.itf.json --config @/Open.cfg",
  "step --const": "N=1",
  "--pluscal": "algorithm",
  "--sweep": "N=1..2",
  "--init": "Later",
  "--next": "Jump",
  "--inv": "Few",
  "--temporal": "Step",
  "--constraint": "x<1",
  "--require-complete": "| --no-deadlock --length 1",
  "explore --require-complete": "| --no-deadlock --depth 1",
  "--max-size": "1 | @/Grows.tla --inv Short",
  "--safety": "Few",
  "--focus": "Few | --inv Few",
  "--focus-action": "Nothing",
  "--only": "| --focus Type",
  "--generalize": "Nothing",
  "--advice": "none",
  "prove --advice": "none | @/Lock.tla",
  "--cinit": "Choose | --config @/Open.cfg",
  "--no-deadlock": "",
  "--check-deadlock": "| --config @/Stops.cfg",
  "--induct": "Type",
  "--length": "0",
  "induct --length": "2",
  "--beyond-length": "| @/M.tla --engine explore --length 0",
  "--engine": "explore",
  "split --engine": "explore",
  "--strategy": "houdini",
  "--lemma": "FALSE",
  "--fit": "| @/M.tla --engine bounded --length 0",
  "--hints": "@/scratch/hints.json",
  "--keep-going": "| --inv Few,Type",
  "--trust-view": "| --config @/Viewed.cfg",
  "--compile": "always | @/M.tla --engine explore",
  "explore --compile": "always",
  "--witness": "Few | @/M.tla --no-deadlock",
  "--mutant": "1 | @/M.tla",
  "--threshold": "100 | @/M.tla --next Jump --no-deadlock",
  "--parts": "1",
  "--continue": "| --inv Few",
  "--max-error": "2 | --inv Few",
  "explore --max-error": "1 | --inv Few --continue",
  "induct --max-error": "2 | --inv Few --full", // otherwise a false lemma gets only its behaviour
  "induct --view": "Zero | --inv Few --max-error 2 --full",
  "--undefined": "skip | --next Lax",
  "--view": "Zero | --inv Few --max-error 2",
  "--simulate": "",
  "--depth": "1",
  "tests --depth": "0",
  "tests --steps": "1 | --cover all",
  "tests --witness": "Few",
  "tests --seed": "7 | --cover all --const N=20",
  "--cover": "pairs",
  "--walks": "1 | @/M.tla --no-deadlock --uniform",
  "--uniform": "| --no-deadlock",
  "explore --walks": "1 | --simulate --no-deadlock --uniform",
  "explore --uniform": "| --simulate --no-deadlock --walks 20",
  "--tlc": "@/none.jar",
  "--solver": "z3",
  "--encoding": "bits | --init Unbounded",
  "prove --encoding": "bits | --init Unbounded --strategy ic3", // a short error is found before any prover starts
  "induct --encoding": "bits | @/M.tla --inv Unbounded",
  "check --no-cross-check": "| --no-deadlock",
  "explore --no-cross-check": "| --no-deadlock",
  "explain --no-cross-check": "| --no-deadlock",
  "--seed": "7 | --init Random",
  "check --seed": "7 | @/M.tla --engine explore --init Random",
  "explain --seed": "7 | @/M.tla --engine explore --init Random",
  "check --workers": "1 | @/M.tla --engine explore",
  "explain --workers": "1 | @/M.tla --engine explore",
  "induct --workers": "1 | @/Grows.tla --inv Inv", // only first-order obligations use threads
  "prove --workers": "1 | --no-deadlock",
  "--workers": "1",
  "--unlogged": "1 | @/M.tla @/gap.ndjson",
  "--field": "x=ignore",
  "--actor": "Gone=n",
  "--checkpoint": "@/scratch | --depth 1",
  "--allow-write": "@/scratch | @/Writes.tla",
  "simulate --allow-write": "@/scratch | @/Writes.tla --walks 1 --length 1",
  "--format": "smtlib",
  "--explain": "",
  "--markdown": "",
  "--coverage": "",
  "--profile": "",
  "--full": "",
  "--out": "@/scratch",
  "--portable-itf": "| --out @/scratch",
  "trace --portable-itf": "| --json",
  "--typed-itf": "| --out @/scratch",
  "replay --typed-itf": "| @/t.itf.json @/Mistyped.tla",
  "trace --typed-itf": "| @/Mistyped.tla @/log.ndjson",
  "replay --full": "| --next Jump",
  "--html": "",
  "--open": "",
  "--embed-data": "",
  "--graph": "",
  "init --force": "| @/M.tla",
  "translate --force": "| @/Edited.tla",
  "--library": "@/lib",
  "init --library": "@/lib | @/Uses.tla --force",
  "translate --library": "@/lib | @/Uses.tla",
  "split --beyond-length": "| --length 1",
  "split --json": "",
  "split --timeout": "5",
  "split --memory": "500",
  "worker --json": "",
  "mcp --json": "",
  "lsp --json": "",
  "--main": "other",
  "prove --no-cross-check": "| --no-deadlock",
  "induct --no-cross-check": "| @/M.tla --inv Type",
  "mutate --trust-view": "| @/M.tla --config @/Viewed.cfg --inv TRUE --mutant 2 --workers 1",
  "mutate --no-cross-check": "| @/Rises.tla --inv Inv --mutant 1 --workers 1",
  "--spill": "@/M.tla/states",
  "check --spill": "@/M.tla/states | @/M.tla --engine explore",
  "explain --spill": "@/M.tla/states | @/M.tla --engine explore",
  "--disk": "0 | --spill @/M.tla/states",
  "check --disk": "0 | @/M.tla --engine explore --spill @/M.tla/states",
  "explain --disk": "0 | @/M.tla --engine explore --spill @/M.tla/states",
  "--checkpoint-interval": "0.000001 | --checkpoint @/scratch",
};
