// A formula gets the same answer as a witness and as _POSSIBLE, which is that of an enumeration, and the invariant
// keeps the answer that it has without the goal. The counter `n` makes the model infinite.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../src/commands/answer/index.ts";
import { check, type CheckOptions } from "../../src/commands/api/check.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { mostlyDecided } from "./mostly-decided.ts";

const node = fc.nat(3);
const edge = fc.tuple(node, node);
const inputs = fc.record({
  edges: fc.array(edge, { minLength: 3, maxLength: 7 }),
  goal: fc.oneof(node, edge),
  outside: fc.integer({ min: 1, max: 6 }),
  hasView: fc.boolean(),
  shortSearch: fc.constantFrom(0, 0, 0.2),
  method: fc.constantFrom<readonly [isInfinite: boolean, CheckOptions]>(
    [false, { engines: ["explore"] }],
    [false, { engines: ["diagrams"] }],
    [false, { timeoutSeconds: 500, workers: 8 }],
    [true, { engines: ["proof"] }],
    [true, { engines: ["bounded"], length: 4 }],
    [true, { engines: ["walks", "proof"], workers: 2 }],
  ),
});

const step = ([from, to]: readonly number[]) => `(x = ${from} /\\ x' = ${to})`;
const invariantIn = ({ obligations }: Checked) => obligations?.find(({ name }) => name === "Inv")?.result.status;
const summary = (answer: Checked) => [exitCodeOf(answer), answer.details.witnesses?.[0].status, invariantIn(answer)];

test("a witness and _POSSIBLE agree", () =>
  mostlyDecided(inputs, isLong ? 400 : 8, async ({ edges, goal, outside, hasView, shortSearch, method }) => {
    const [isInfinite, chosen] = method;
    const kept = edges.filter(([, to]) => to !== outside);
    const reached = new Set([0]);
    for (const from of reached) for (const one of kept) if (one[0] === from) reached.add(one[1]);
    const isReachable =
      typeof goal === "number" ? reached.has(goal) : reached.has(goal[0]) && kept.some((one) => `${one}` === `${goal}`);
    const lines = [
      "VARIABLES x, n",
      "Init == x = 0 /\\ n = 0",
      `Next == (${[[0, 0], ...edges].map(step).join(" \\/ ")}) /\\ n' = ${isInfinite ? "n + 1" : "n"}`,
      `Goal == ${typeof goal === "number" ? `x = ${goal}` : step(goal)}`,
      `Inv == n >= 0  Inside == x # ${outside}  Parity == x % 2`,
    ];
    const sections = `${outside > 3 ? "" : "CONSTRAINT Inside"} ${hasView ? "VIEW Parity" : ""}`;
    const run = (more: string, witnesses?: readonly string[]) => {
      const model = modelOfLines(lines, `INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANT Inv ${sections} ${more}`);
      const options = { workers: 1, findVacuous: false, witnesses, ...chosen };
      return withTuning({ "goals.witnesses.work": shortSearch }, () => check(model, options));
    };
    const asWitness = summary(await run("", ["Goal"]));
    expect(summary(await run("_POSSIBLE Goal"))).toEqual(asWitness);
    const [, status, invariant] = asWitness;
    expect(invariant).toBe(invariantIn(await run("")));
    if (status !== "not reached") expect(status === "reached").toBe(isReachable || `${goal}` === "0,0");
    return status !== "not reached";
  }));
