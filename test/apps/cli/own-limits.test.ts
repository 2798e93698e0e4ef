// A limit of the explicit evaluator gives `unknown`, never an error of the spec, wherever it is reached.
import { expect, test } from "vitest";
import { type Answer, type CommandName, exitCodeOf } from "../../../src/answer/index.ts";
import { toJson, toText } from "../../../src/api/report/index.ts";
import { commands } from "../../../src/apps/cli/commands.ts";
import { readOptions } from "../../../src/apps/cli/read-options.ts";
import { evaluationCatalogue } from "../../../src/eval/explicit/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { isNightly } from "../../nightly.ts";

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
  ASSUME: (c) => [`ASSUME ${c.replaceAll("x", "0")}`, ""],
  "a constant": (c) => [`Value == ${c.replaceAll("x", "0")}\nUses == C`, "CONSTANT C <- Value\nINVARIANT Uses"],
  Init: (c) => [`Start == x = 0 /\\ ${c}`, ""],
  Next: (c) => [`Step == x < 2 /\\ x' = x + 1 /\\ ${c}`, ""],
  INVARIANT: (c) => [`Inv == ${c}`, "INVARIANT Inv"],
  "PROPERTY of states": (c) => [`Inv == [](${c})`, "PROPERTY Inv"],
  "PROPERTY of steps": (c) => [`Inv == [][${c}]_x`, "PROPERTY Inv"],
  "PROPERTY of behaviours": (c) => [`Inv == <>(${c})`, "PROPERTY Inv"],
  CONSTRAINT: (c) => [`Near == ${c}`, "CONSTRAINT Near"],
  ACTION_CONSTRAINT: (c) => [`Near == ${c}`, "ACTION_CONSTRAINT Near"],
  VIEW: (c) => [`Seen == <<x, ${c}>>`, "VIEW Seen"],
  ALIAS: (c) => [`Shown == [x |-> x, y |-> ${c}]`, "ALIAS Shown"],
  POSTCONDITION: (c) => [`After == ${c.replaceAll("x", "0")}`, "POSTCONDITION After"],
  SYMMETRY: (c) => [`Same == IF ${c.replaceAll("x", "0")} THEN Permutations({}) ELSE {}`, "SYMMETRY Same"],
};

/** Positions that these commands do not evaluate, so a success is correct there. The other commands may succeed in any
 *  position. */
const notEvaluated: Partial<Record<CommandName, readonly string[]>> = {
  explore: ["ALIAS"],
  explain: ["ASSUME", "PROPERTY of behaviours", "VIEW", "ALIAS", "POSTCONDITION", "SYMMETRY"],
};

const testedCommands = ["check", "explore", "simulate", "prove", "induct", "compare", "replay", "explain"] as const;

/** A behaviour of the spec. */
const trace = JSON.stringify({ vars: ["x"], states: [0, 1, 2].map((n) => ({ x: { "#bigint": String(n) } })) });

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
  // a complete spec cannot reach these
  expect(ours.filter((code) => limits[code] === undefined)).toEqual(["E533", "E537"]);
});

test.each(testedCommands.flatMap((command) => Object.keys(limits).map((code) => [command, code] as const)))(
  "%s: %s is not an error of the spec",
  async (command, code) => {
    const wrong: string[] = [];
    // `check` starts a thread per engine, so outside the nightly run each position gets only one of the limits
    const step = command === "check" && !isNightly ? 5 : 1;
    const first = Object.keys(limits).indexOf(code) % step;
    for (const [position, lines] of Object.entries(positions).filter((_, i) => i % step === first)) {
      const answer = await run(command, ...lines(limits[code]));
      const exitCode = exitCodeOf(answer);
      const isUnknown = exitCode === 20 || (exitCode === 0 && notEvaluated[command]?.includes(position) !== false);
      if (!isUnknown || /"violations":\[\{/.test(JSON.stringify(toJson(answer)))) {
        const messages = answer.warnings.map((d) => d.message).join("; ");
        wrong.push(`${position}: ${exitCode} ${toText(answer, { color: false, width: 100 })}${messages}`);
      }
    }
    expect(wrong).toEqual([]);
  },
);
