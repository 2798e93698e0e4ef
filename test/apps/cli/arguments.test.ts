import { expect, test } from "vitest";
import { readArguments } from "../../../src/apps/cli/arguments.ts";
import { encodingNames } from "../../../encodings/index.ts";
import { options } from "../../../src/apps/cli/options.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import { UsageError } from "../../../src/apps/cli/usage-error.ts";
import { solverNames } from "../../../src/solver/index.ts";
import { type Changes, noSettings } from "../../../src/apps/cli/settings.ts";

/** The run that a command line asks for, or the message and hint of its usage error. */
function check(line: string): unknown {
  try {
    const request = readArguments(
      line.split(" ").filter((word) => word !== ""),
      ["check", "parse"],
    );
    return request.kind === "run" ? readOptions(request.command, request.operands, request.given) : request;
  } catch (error) {
    if (error instanceof UsageError) return [error.message, error.hint].filter((part) => part !== null).join(" | ");
    throw error;
  }
}

test.each<[string, Changes]>([
  ["check X.tla", {}],
  ["check X.tla --config Y.cfg --init I --next N", { request: { config: "Y.cfg", init: "I", next: "N" } }],
  ["check --length=3 X.tla -q", { options: { length: 3 }, quiet: true }],
  ["check X.tla --library a,b --library c", { request: { libraries: ["a", "b", "c"] } }],
  ["check Y.cfg X.tla", { request: { config: "Y.cfg" } }],
  ["check X.tla --invariant A --inv B --property=C", { request: { invariants: ["A", "B"], properties: ["C"] } }],
  ["check X.tla --timeout 2m", { options: { timeoutSeconds: 120 } }],
  ["check X.tla --timeout 1h0.5min2s", { options: { timeoutSeconds: 3632 } }],
  ["check X.tla -k 0", { options: { length: 0 } }],
  ["check X.tla --inv A,B --inv C", { request: { invariants: ["A", "B", "C"] } }],
  ["check X.tla --inv A --no-deadlock", { request: { invariants: ["A"], deadlock: false } }],
  ["check X.tla --no-deadlock=1 --inv=A --inv=B", { request: { invariants: ["A", "B"], deadlock: false } }],
  ["check X.tla --no-deadlock=0 --quiet=true --json=false", { quiet: true }],
  [
    "check X.tla --inv x<3,{a,b}=S --const N=3,S={a,b}",
    { request: { invariants: ["x<3", "{a,b}=S"], constants: ["N=3", "S={a,b}"] } },
  ],
  ["check X.tla --temporal Live,Fair", { request: { properties: ["Live", "Fair"] } }],
  [
    "check X.tla --timeout 1.5 --memory 2000 --seed 7",
    { options: { timeoutSeconds: 1.5, memoryMegabytes: 2000, seed: 7 } },
  ],
  [
    "check X.tla --max-error 3 --view V --solver z3 --encoding bits --out d --json --debug",
    { options: { maxErrors: 3, view: "V", solver: "z3", encoding: "bits" }, out: "d", json: true },
  ],
  ["check 12", { request: { spec: "12" } }],
  ["parse X.tla --json", { json: true }],
])("talus %s", (line, { request, ...others }) => {
  expect(check(line)).toEqual({ ...noSettings, ...others, request: { spec: "X.tla", libraries: [], ...request } });
});

test.each<[string, unknown]>([
  ["", { kind: "help", command: null, usage: true }],
  ["--help", { kind: "help", command: null, usage: false }],
  ["check -h", { kind: "help", command: "check", usage: false }],
  ["help parse", { kind: "help", command: "parse", usage: false }],
  ["check X.tla --version", { kind: "version" }],
])("talus %s asks for no run", (line, expected) => {
  expect(check(line)).toEqual(expected);
});

test.each<[string, string]>([
  ["chekc X.tla", "unknown command 'chekc' | did you mean talus check?"],
  ["frobnicate", "unknown command 'frobnicate' | the commands are check, parse"],
  ["X.tla", "'X.tla' is a file, not a command | did you mean talus check X.tla?"],
  ["check", "talus check needs a spec | talus check SPEC.tla"],
  ["check X.tla Y.tla Z.tla", "talus check takes one spec, but got 'X.tla' and 'Y.tla', 'Z.tla'"],
  ["check X.tla X.cfg Y.cfg", "talus check takes one configuration | talus test checks several models"],
  ["check X.cfg --config Y.cfg", "talus check takes one configuration | talus test checks several models"],
  [
    "check X.tla --timeout 2ms",
    "--timeout takes a positive number of seconds, not '2ms' | units work too: 90s, 2m, 1h30m",
  ],
  ["check X.tla -invariant A", "unknown option -invariant | did you mean --invariant?"],
  ["check X.tla --max-steps=5", "unknown option --max-steps | did you mean --length?"],
  ["verify X.qnt", "unknown command 'verify' | did you mean talus check?"],
  ["check X.tla --lenght 3", "unknown option --lenght | did you mean --length?"],
  ["check X.tla --frobnicate", "unknown option --frobnicate | talus <command> --help lists the options"],
  ["check X.tla -z", "unknown option -z | talus <command> --help lists the options"],
  ["check X.tla --constructor", "unknown option --constructor | talus <command> --help lists the options"],
  [
    "check X.tla --tuning-options=a=b",
    "unknown option --tuning-options | there are no tuning options; --timeout SECONDS limits the search",
  ],
  ["check X.tla --out-dir d", "unknown option --out-dir | --out DIR writes counterexamples there"],
  ["check X.tla -config X.cfg", "unknown option -config | did you mean --config?"],
  ["check X.tla -deadlock", "unknown option -deadlock | did you mean --no-deadlock?"],
  ["check X.tla --no-deadlock=maybe", "--no-deadlock takes no value, but got 'maybe'"],
  ["typecheck X.tla", "unknown command 'typecheck' | types are not needed: did you mean talus parse?"],
  ["check X.tla --deadlock", "unknown option --deadlock | did you mean --no-deadlock?"],
  ["check X.tla --config", "--config needs a value: --config FILE"],
  ["check X.tla --config a --config b", "--config is given twice"],
  ["check X.tla --length many", "--length takes an integer of at least 0, not 'many'"],
  ["check X.tla --length -1", "--length takes an integer of at least 0, not '-1'"],
  ["check X.tla --length 1e3", "--length takes an integer of at least 0, not '1e3'"],
  ["check X.tla --max-error 0", "--max-error takes an integer of at least 1, not '0'"],
  ["check X.tla --encoding foo", "--encoding takes auto, mixed, bits or integers, not 'foo'"],
  ["check X.tla --timeout 0", "--timeout takes a positive number of seconds, not '0' | units work too: 90s, 2m, 1h30m"],
  [
    "parse X.tla --length 3",
    "talus parse has no option --length | it applies to check, induct, compare, explain, simulate, dfs, split",
  ],
])("talus %s is refused", (line, message) => {
  expect(check(line)).toBe(message);
});

test("the choices are those that the solvers and encodings have", () => {
  expect(options.solver.choices).toEqual(solverNames);
  expect(options.encoding.choices).toEqual(["auto", ...encodingNames]);
});
