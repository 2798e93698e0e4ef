// The command line prints the parts of an induction while it still runs.
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

/** `Small` fails at once. `Crowded` is the pigeonhole principle, which no run of the SAT solver proves for so many holes. */
const spec = (holes: number): Record<string, string> => ({
  "M.tla": module(
    "M",
    "EXTENDS Naturals",
    "VARIABLES x, hole, ok",
    `Pigeon == 0..${holes}`,
    "Init == x = 0 /\\ hole = [p \\in Pigeon |-> 1] /\\ ok = TRUE",
    "Double == x' = 2 * x /\\ UNCHANGED <<hole, ok>>",
    "Look == ok' = (\\E p, q \\in Pigeon : p < q /\\ hole[p] = hole[q]) /\\ UNCHANGED <<x, hole>>",
    "Next == Double \\/ Look",
    "Small == x \\in 0..1",
    `Holes == hole \\in [Pigeon -> 1..${holes}] /\\ ok \\in BOOLEAN`,
    "Crowded == ok",
  ),
  "M.cfg": "INIT Init NEXT Next",
});
const words = ["induct", "M.tla", "--inv", "Small,Holes,Crowded", "--workers", "1"];

test("Ctrl-C after the counterexample keeps the exit code, and prints nothing twice", async () => {
  const { code, stdout } = await talus.run(words, spec(20), { interruptAtOutput: "Failure in state 2" });
  expect(code).toBe(12);
  expect(stdout).toMatch(/^Small .* is not an inductive invariant\.\n[\s\S]*Crowded +open for Look\n/);
  expect(stdout.match(/Counterexample to induction/g)).toHaveLength(1);
});

test.each([["--explain"], ["--verbose"], ["--out", "out"]])(
  "with %s, the early text is not withdrawn",
  async (...more) => {
    const { code, stdout } = await talus.run([...words, ...more], spec(7));
    expect([code, stdout.match(/Counterexample to induction/g)?.length]).toEqual([12, 1]);
  },
);

test("the closing of many broken lemmas fits 15 lines", async () => {
  const names = Array.from({ length: 12 }, (_, i) => `TheCounterNeverReachesLevel${i + 1}`);
  const lemmas = names.map((name, i) => `${name} == x # ${i + 1}`);
  const lines = ["EXTENDS Naturals", "VARIABLE x", "Init == x = 0", "Next == x' \\in 0..19", "TypeOK == x \\in 0..19"];
  const files = { "M.tla": module("M", ...lines, ...lemmas), "M.cfg": "INIT Init NEXT Next" };
  const { stdout } = await talus.run(["induct", "M.tla", "--inv", ["TypeOK", ...names].join()], files);
  const closing = stdout.trimEnd().split("\n\n").at(-1) ?? "";
  expect(closing).toMatch(/Also broken: [\s\S]*\nThe candidate is not an inductive invariant\.$/);
  expect(closing.split("\n").reduce((sum, line) => sum + Math.ceil(line.length / 80), 0)).toBeLessThanOrEqual(15);
});
