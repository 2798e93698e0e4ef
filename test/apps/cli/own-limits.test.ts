// A limit of the explicit evaluator gives `unknown`, never an error of the spec, wherever it is reached.
import { expect, test } from "vitest";
import { type Answer, type CommandName, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { commands } from "../../../src/apps/cli/commands.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import { evaluationCatalogue } from "../../../src/semantics/evaluator/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";

/** True conditions that exceed a limit of the explicit evaluator, by diagnostic code. */
const limits: Readonly<Record<string, string>> = {
  E517: "{} \\in UNION {SUBSET (1..40), {{x}}}  /\\ Cardinality(UNION {SUBSET (1..40), {{x}}}) > 1",
  E518: "Deep(x + 100000) >= 0",
  E532: "Infinity = Infinity",
  E539: "2 ^ (2 ^ 40 + x) > x",
  E541: 'TLCGet("weather") = "fine"',
};

/** The positions that a condition can have in a model. Each gives the lines to add to the module and to the config. */
const positions: Readonly<Record<string, (condition: string) => readonly [module: string, config: string]>> = {
  ASSUME: (condition) => [`ASSUME ${condition.replaceAll("x", "0")}`, ""],
  "a constant": (condition) => [
    `Value == ${condition.replaceAll("x", "0")}\nUses == C`,
    "CONSTANT C <- Value\nINVARIANT Uses",
  ],
  Init: (condition) => [`Start == x = 0 /\\ ${condition}`, ""],
  Next: (condition) => [`Step == x < 2 /\\ x' = x + 1 /\\ ${condition}`, ""],
  INVARIANT: (condition) => [`Inv == ${condition}`, "INVARIANT Inv"],
  "PROPERTY of states": (condition) => [`Inv == [](${condition})`, "PROPERTY Inv"],
  "PROPERTY of steps": (condition) => [`Inv == [][${condition}]_x`, "PROPERTY Inv"],
  "PROPERTY of behaviours": (condition) => [`Inv == <>(${condition})`, "PROPERTY Inv"],
  CONSTRAINT: (condition) => [`Near == ${condition}`, "CONSTRAINT Near"],
  ACTION_CONSTRAINT: (condition) => [`Near == ${condition}`, "ACTION_CONSTRAINT Near"],
  VIEW: (condition) => [`Seen == <<x, ${condition}>>`, "VIEW Seen"],
  ALIAS: (condition) => [`Shown == [x |-> x, y |-> ${condition}]`, "ALIAS Shown"],
  POSTCONDITION: (condition) => [`After == ${condition.replaceAll("x", "0")}`, "POSTCONDITION After"],
  SYMMETRY: (condition) => [
    `Same == IF ${condition.replaceAll("x", "0")} THEN Permutations({}) ELSE {}`,
    "SYMMETRY Same",
  ],
};

const ofSearches = ["VIEW", "ALIAS", "SYMMETRY"];

/** Exit code 0 is correct only where a command does not evaluate the condition. */
const notEvaluated: Readonly<Record<(typeof testedCommands)[number], readonly string[]>> = {
  check: ofSearches, // a proof is about the full model
  explore: ["ALIAS"],
  simulate: [],
  prove: ofSearches,
  induct: [...ofSearches, "PROPERTY of behaviours", "POSTCONDITION"],
  compare: ["ALIAS"],
  // the verdict says only that the trace is a behaviour
  replay: Object.keys(positions).filter((position) => !/^(Init|Next)$|CONSTRAINT/.test(position)),
  explain: [...ofSearches, "ASSUME", "PROPERTY of behaviours", "POSTCONDITION"],
};

function maySucceed(command: (typeof testedCommands)[number], code: string, position: string, answer: Answer): boolean {
  // the stack of a worker is deep enough to find that the condition is true
  if (command === "check" && code === "E518") return true;
  // an induction does without such an assumption, and says so
  if (command === "induct" && position === "ASSUME") return answer.warnings.some((warning) => warning.code === "W777");
  return notEvaluated[command].includes(position);
}

const unknownExitCode = 20;

const testedCommands = ["check", "explore", "simulate", "prove", "induct", "compare", "replay", "explain"] as const;

/** A behaviour of the spec. */
const trace = JSON.stringify({ vars: ["x"], states: [0, 1, 2].map((n) => ({ x: { "#bigint": String(n) } })) });

/** Runs a command on a counter from 0 to 2, with these lines added to its module and its configuration. */
async function run(command: CommandName, module: string, config: string): Promise<Answer> {
  const lines = [
    "---- MODULE Spec ----",
    "EXTENDS Integers, Reals, FiniteSets, TLC",
    "VARIABLE x",
    ...(config.includes("C <-") ? ["CONSTANT C"] : []),
    "RECURSIVE Deep(_)",
    "Deep(n) == IF n = 0 THEN 0 ELSE 1 + Deep(n - 1)",
    module,
    ...(module.startsWith("Start") ? [] : ["Start == x = 0"]),
    ...(module.startsWith("Step") ? [] : ["Step == x < 2 /\\ x' = x + 1"]),
    "Range == x \\in 0..2",
    "====",
  ];
  const files: Readonly<Record<string, string>> = {
    "Spec.tla": lines.join("\n"),
    "Spec.cfg": `INIT Start\nNEXT Step\nCHECK_DEADLOCK FALSE\n${config}\n`,
    "t.itf.json": trace,
  };
  const given = { length: "3", ...(command === "induct" ? { inv: ["Range"] } : {}) };
  const takesTrace = command === "replay" || command === "explain";
  const settings = readOptions(
    command,
    { request: { spec: "Spec.tla" }, options: takesTrace ? { trace: "t.itf.json" } : {} },
    given,
  );
  const model = readModel(settings.request, memoryHost(files));
  const row = commands[command];
  if (!("ask" in row)) throw new Error(`${command} asks nothing of a model`);
  return row.ask(model, settings.options, settings);
}

test("each limit of the catalogue is in the table", () => {
  const ours = Object.entries(evaluationCatalogue).flatMap(([code, entry]) => ("limit" in entry ? [code] : []));
  // a complete spec cannot reach the first two, and test/commands/api/time-limits.test.ts has the others
  expect(ours.filter((code) => limits[code] === undefined)).toEqual(["E533", "E537", "E542", "E543"]);
});

test.each(testedCommands.flatMap((command) => Object.keys(limits).map((code) => [command, code] as const)))(
  "%s: %s is not an error of the spec",
  async (command, code) => {
    const wrong: string[] = [];
    for (const [position, linesFor] of Object.entries(positions)) {
      const answer = await run(command, ...linesFor(limits[code]));
      const exitCode = exitCodeOf(answer);
      const isAcceptable =
        exitCode === unknownExitCode || (exitCode === 0 && maySucceed(command, code, position, answer));
      const reportsViolation = /"violations":\[\{/.test(JSON.stringify(toJson(answer)));
      if (!isAcceptable || reportsViolation) {
        const messages = answer.warnings.map((d) => d.message).join("; ");
        wrong.push(`${position}: ${exitCode} ${toText(answer, { color: false, width: 100 })}${messages}`);
      }
    }
    expect(wrong).toEqual([]);
  },
);
