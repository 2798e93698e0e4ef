// `--profile` still reports its measurements when a limit kills the run. Exit code 20 is the verdict `unknown`.
import { expect, test } from "vitest";
import { withEnoughTime } from "../../with-enough-time.ts";
import { module, talus } from "./talus.ts";

const spec = module(
  "Spec",
  "EXTENDS Naturals, FiniteSets",
  "VARIABLE x",
  "Init == x = 0",
  "Next == x' = (x + 1) % 3",
  "Wide == x \\in 0..2 /\\ Cardinality({<<a, b, c>> : a \\in 1..900, b \\in 1..900, c \\in 1..(900 + x)}) > 3",
);

const files = { "Spec.tla": spec, "Spec.cfg": "INIT Init\nNEXT Next\n" };

// A single evaluation outlasts the limit, so the thread has to be terminated.
test.each(["check", "prove", "induct", "explore", "simulate"])(
  "%s --profile reports the costs after a timeout",
  async (command) => {
    const line = [command, "Spec.tla", "--inv", "Wide", "--profile", "--json"];
    const run = await withEnoughTime(
      5,
      (seconds) => talus.run([...line, `--timeout=${seconds}`], files, { ownProcess: true }),
      ({ stdout }) => JSON.parse(stdout).profile?.length > 0,
    );
    expect([run.code, JSON.parse(run.stdout).profile.length > 0]).toEqual([20, true]);
  },
);

test("--profile also prints its tables when the heap is full", async () => {
  const run = await talus.run(["explore", "Spec.tla", "--inv", "Wide", "--profile", "-q", "--memory", "150"], files);
  expect(run).toMatchObject({
    code: 20,
    stdout: expect.stringMatching(/^Unknown: memory ran out\.[^]*^Profile: [^]*^Expressions by time:\n[^]*Wide/m),
  });
}, 120_000);
