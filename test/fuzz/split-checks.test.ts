// Differential test of `split`, `run-job` and `merge` against `check`. Each spec has at most one fault, so its exit code
// does not depend on which engine or job answers first.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type EngineName, exitCodeOf, exitCodes, headline } from "../../src/commands/answer/index.ts";
import { check } from "../../src/commands/api/check.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { jobFolder } from "../commands/jobs/job-folder.ts";
import { isLong } from "../long-checks.ts";
import { mostlyDecided } from "./mostly-decided.ts";

/** The definitions and configuration lines of a correct spec. A fault or a feature replaces some of them. */
const correct = {
  assumption: "TRUE",
  init: "TRUE",
  guard: "TRUE",
  invariant: "TRUE",
  step: "TRUE",
  constraint: "TRUE",
  live: "TRUE",
  wrap: "TRUE",
  post: "TRUE",
  other: "FALSE",
  config: "",
};
type Change = Partial<typeof correct>;

/** Formulas that fail where x = At. */
const failures = {
  false: "x # At",
  undefined: "6 \\div (IF x = At THEN 0 ELSE 1) > 0",
  assert: 'Assert(x # At, "at")',
  type: 'x < IF x = At THEN "a" ELSE 9',
  infinite: "x = At => \\E n \\in Nat : n > x",
  unbounded: "x = At => \\E n : n = x",
};

const atConstant = (formula: string): string => formula.replace(/\bx\b/g, "At");

const faults: readonly Change[] = [
  {},
  { wrap: "FALSE" },
  { live: "<>(x = 9)", config: "PROPERTY Live" },
  { live: "[]<>(x = 0)", config: "PROPERTY Live" },
  { live: `[]<>(${failures.undefined})`, config: "PROPERTY Live" },
  { post: "FALSE", config: "POSTCONDITION Post" },
  ...Object.values(failures).flatMap((formula): readonly Change[] => [
    { assumption: atConstant(formula) },
    { init: atConstant(formula) },
    { guard: formula },
    { invariant: formula },
    { invariant: atConstant(formula) },
    { step: formula, config: "PROPERTY Steps" },
    { constraint: formula, config: "CONSTRAINT Within" },
  ]),
];

/** Further actions that are correct, but that only some engines can evaluate. */
const features: readonly Change[] = [
  {},
  { other: "x < 3 /\\ y' = 1 /\\ x' = x" },
  { other: "x < 3 /\\ x' = x /\\ \\E n \\in Nat : y' = n % 2" },
  { other: "x < 3 /\\ x' = x /\\ y' = \"none\"" },
];

function filesOf(parts: typeof correct, at: number, deadlock: boolean): Record<string, string> {
  const spec = `---- MODULE M ----
EXTENDS Integers, TLC
VARIABLES x, y
At == ${at}
ASSUME ${parts.assumption}
Init == x = 0 /\\ y = 0 /\\ (${parts.init})
Up == y' = 0 /\\ x < 3 /\\ (${parts.guard}) /\\ x' = x + 1
Wrap == x = 3 /\\ ${parts.wrap} /\\ x' = 0 /\\ y' = 0
Other == ${parts.other}
Next == Up \\/ Wrap \\/ Other
Spec == Init /\\ [][Next]_x /\\ WF_x(Up)
TypeOK == x \\in 0..3
Inv == ${parts.invariant}
Steps == [][${parts.step}]_x
Within == ${parts.constraint}
Live == ${parts.live}
Post == ${parts.post}
====`;
  const behaviour = parts.live === "TRUE" ? "INIT Init\nNEXT Next" : "SPECIFICATION Spec";
  const config = `${behaviour}\nINVARIANTS TypeOK Inv\nCHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}\n${parts.config}`;
  return { "M.tla": spec, "M.cfg": config };
}

const inputs = fc.record({
  fault: fc.noBias(fc.constantFrom(...faults)),
  feature: fc.noBias(fc.constantFrom(...features)),
  at: fc.integer({ min: 0, max: 2 }),
  deadlock: fc.boolean(),
  engines: fc.constantFrom<readonly EngineName[]>(
    ["bounded", "explore", "walks", "proof"],
    ["bounded", "explore"],
    ["bounded"],
    ["explore"],
  ),
  length: fc.constantFrom(undefined, undefined, 1, 5),
  parts: fc.constantFrom(1, 2, 5),
  /** Picks the next job among the open ones, over and over. */
  order: fc.array(fc.nat(40), { minLength: 7, maxLength: 7 }),
  /** So many jobs time out first, and are repeated. */
  timeouts: fc.nat(2),
});

test("jobs in any order give the exit code of check", async () => {
  await mostlyDecided(inputs, isLong ? 1000 : 25, async (input) => {
    const { fault, feature, at, deadlock, engines, length, parts, order, timeouts } = input;
    const files = filesOf({ ...correct, ...feature, ...fault }, at, deadlock);
    const model = readModel({ spec: "M.tla" }, memoryHost(files));
    const expected = exitCodeOf(await check(model, { engines, length, workers: 1 }));
    const folder = jobFolder(model, { engines, length, parts, timeoutSeconds: 60 });
    let turn = 0;
    const pick = (names: readonly string[]): string => names[order[turn++ % order.length] % names.length];
    for (let i = 0; i < timeouts; i++) folder.timeOut(pick(folder.open()));
    for (const left = new Set(folder.open()); left.size > 0;) {
      const name = pick([...left]);
      left.delete(name);
      await folder.run(name);
    }
    const merged = await folder.merge();
    const code = exitCodeOf(merged);
    // W752: a job has reached its time limit
    if (code === exitCodes.unknown.code && merged.warnings.some((warning) => warning.code === "W752")) return false;
    // a part may skip the invariant at which `check` reaches a limit, and so get to the fault
    if (expected === exitCodes.unknown.code && "trace" in merged.verdict) return false;
    // the search of a job ends at the bound, but that of `check` may finish beyond it, and evaluate the POSTCONDITION
    if (code === exitCodes.unknown.code && fault.post !== undefined && length !== undefined) return false;
    expect(code, `${files["M.tla"]}\n${files["M.cfg"]}\n${headline(merged.verdict)}`).toBe(expected);
    return expected !== exitCodes.unknown.code;
  });
}, 3_600_000);
