// Test generation covers each action, pair of actions or branch, and says why a goal is missed.
import { expect, test } from "vitest";
import { actionText } from "../../../src/core/trace/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { tests, type TestsOptions } from "../../../src/commands/api/index.ts";

const lock = `---- MODULE Lock ----
EXTENDS Integers
VARIABLES owner, count
Init == owner = 0 /\\ count = 0
Free == owner = 0 \\/ count > 8
Take(n) == Free /\\ owner' = n /\\ IF count < 2 THEN count' = count + 1 ELSE count' = 0
Drop == owner # 0 /\\ owner' = 0 /\\ UNCHANGED count
Break == count = 7 /\\ UNCHANGED <<owner, count>>
Next == (\\E n \\in 1..2 : Take(n)) \\/ Drop \\/ Break
====
`;

/** Returns the actions of each generated behaviour, then each missed goal with the conjunct that disables it. A missed
 *  goal starts with "never" if it is unreachable, and otherwise with the limit that ended the search. */
async function check(options: TestsOptions): Promise<readonly string[]> {
  const answer = await tests(readModel({ spec: "Lock.tla" }, memoryHost({ "Lock.tla": lock })), options);
  if (answer.kind === "checked") throw new Error("expected a model without errors");
  const { behaviours, missing, cut } = answer.report;
  return [
    ...behaviours.map(({ trace }) =>
      trace.states.flatMap(({ action }) => (action === null ? [] : [actionText(action)])).join(" "),
    ),
    ...missing.map(({ name, after, span, why }) => {
      const goal = options.goal === "branches" ? lock.slice(span.start, span.end) : name;
      const reason = why?.reason.kind === "leaf" ? `: ${why.reason.text}` : "";
      return `${cut ?? "never"} ${after === null ? "" : `${after}, `}${goal}${reason}`;
    }),
  ];
}

test.each<[name: string, options: TestsOptions, expected: readonly string[]]>([
  ["each action", {}, ["Take(1) Drop", "never Break: count = 7"]],
  [
    "each pair",
    { goal: "pairs" },
    [
      "Take(1) Drop Take(1)",
      "never Take, Take",
      "never Break, Take",
      "never Drop, Drop: owner # 0",
      "never Break, Drop",
      "never Take, Break: count = 7",
      "never Drop, Break: count = 7",
      "never Break, Break",
    ],
  ],
  [
    "each branch",
    { goal: "branches" },
    ["Take(1) Drop Take(1) Drop Take(1)", "never count > 8", "never count = 7 /\\ UNCHANGED <<owner, count>>"],
  ],
  [
    "each action within one step",
    { goal: "actions", depth: 1 },
    ["Take(1)", "length Drop: owner # 0", "length Break: count = 7"],
  ],
  ["each action, also beyond one state", { states: 1 }, ["Take(1) Drop", "states Break: count = 7"]],
])("tests are generated for %s", async (_, options, expected) => expect(await check(options)).toEqual(expected));
