import { expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { assemble } from "../../../src/frontend/config/assemble.ts";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { checkBounded } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { lower } from "../../../src/frontend/lower/lower.ts";
import { load } from "../../../src/frontend/module/load.ts";

/** The verdict of a check to length 4, and what it says about itself. */
async function check(lines: readonly string[], sections: string): Promise<readonly string[]> {
  const text = ["---- MODULE M ----", "EXTENDS Integers", "VARIABLES x, y", ...lines, "====", ""].join("\n");
  const { loaded } = load("M.tla", { read: (path) => (path === "M.tla" ? text : null) });
  const { config } = parseConfig(sections, "M.cfg");
  const lowered = loaded === null ? null : lower(loaded, config).lowered;
  const problem = lowered === null ? null : assemble(lowered, config, {}).problem;
  if (problem === null) throw new Error("the spec is right");
  const report = await checkBounded(
    problem,
    {
      length: 4,
      maxErrors: 1,
      view: null,
      seed: 1,
      solver: "auto",
      encoding: "auto",
      budget: new Budget(),
      findVacuous: true,
    },
    silentReporter,
  );
  const first = report.verdict;
  return [
    first.kind === "holds" ? `holds ${first.depth}${first.complete ? ", complete" : ""}` : first.kind,
    ...report.warnings.map((d) => `${d.code} ${d.message}`),
  ];
}

const init = "Init == x \\in 0..3 /\\ y = 0";
const up = "Up == x' = (x + 1) % 4 /\\ y' = y";
const model = "INIT Init\nNEXT Next\n";

test.each<[string, readonly string[], string, readonly string[]]>([
  [
    "an invariant that could not fail",
    [init, up, "Next == Up", "Inv == x # 5"],
    `${model}INVARIANT Inv`,
    [
      "holds 4",
      "N604 Inv could not have been violated within 4 steps: true for every combination of the values that the variables take up to that bound",
    ],
  ],
  [
    "an invariant that could fail",
    [init, "Up == y < 9 /\\ x' = x /\\ y' = y + 1", "Next == Up", "Inv == y < 5"],
    `${model}INVARIANT Inv`,
    ["holds 4"],
  ],
  [
    "Init is false",
    ["Init == x = 0 /\\ x = 1 /\\ y = 0", up, "Next == Up"],
    model,
    ["holds -1, complete", "W601 no state satisfies the initial predicate, so there is no behaviour to check"],
  ],
  [
    "Init is contradictory",
    ["Init == x \\in 0..3 /\\ y \\in 0..3 /\\ x < y /\\ y < x", up, "Next == Up"],
    model,
    ["holds -1, complete", "W601 no state satisfies the initial predicate, so there is no behaviour to check"],
  ],
  [
    "constraints exclude all",
    [init, up, "Next == Up", "Con == x + y > 7"],
    `${model}CONSTRAINT Con`,
    ["holds 0, complete", "W602 no initial state satisfies the constraints, so no step was checked"],
  ],
  [
    "a constraint that lets some through",
    [init, up, "Next == Up", "Con == x > 2"],
    `${model}CONSTRAINT Con`,
    ["holds 1, complete"],
  ],
  [
    "a violation says nothing of the sort",
    [init, up, "Never == x > 7 /\\ x' = 0 /\\ y' = y", "Next == Up \\/ Never", "Inv == x < 3"],
    `${model}INVARIANT Inv`,
    ["violated"],
  ],
])("%s", async (_, lines, sections, expected) => {
  expect(await check(lines, sections)).toEqual(expected);
});
