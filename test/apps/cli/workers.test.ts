// Interrupting multi-threaded runs. Each spec keeps one command busy.
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

/** A feedback shift register with many cycles: a proof has to visit the states of one cycle almost one by one. */
const register = module(
  "Spec",
  "EXTENDS Naturals",
  "VARIABLE bit",
  "Place == 1..24",
  "Init == bit = [p \\in Place |-> p = 1]",
  "Next == bit' = [p \\in Place |-> IF p = 1 THEN bit[24] # bit[5] ELSE IF p = 9 THEN bit[8] # bit[24] ELSE bit[p - 1]]",
  "Inv == \\E p \\in Place : bit[p] # (p % 3 = 0)",
);

/** A pigeonhole problem, which takes a solver very long to refute. */
const pigeons = module(
  "Spec",
  "EXTENDS Naturals",
  "VARIABLE hole",
  "Init == hole = [p \\in 1..13 |-> 1]",
  "Next == UNCHANGED hole",
  "Inv == hole \\in [1..13 -> 1..12]",
  ...["First", "Second", "Third"].map(
    (name, i) => `${name} == \\E p, q \\in 1..13 : p # q /\\ hole[p] = hole[q] /\\ hole[1] < ${i + 13}`,
  ),
);

/** Four independent counters: an infinite model whose levels are wide enough for several threads. */
const grid = module(
  "Spec",
  "EXTENDS Naturals",
  "VARIABLES a, b, c, d",
  "Init == a = 0 /\\ b = 0 /\\ c = 0 /\\ d = 0",
  "Next == \\/ a' = a + 1 /\\ UNCHANGED <<b, c, d>>",
  "        \\/ b' = b + 1 /\\ UNCHANGED <<a, c, d>>",
  "        \\/ c' = c + 1 /\\ UNCHANGED <<a, b, d>>",
  "        \\/ d' = d + 1 /\\ UNCHANGED <<a, b, c>>",
  "Inv == a >= 0",
);

const markThread = fileURLToPath(new URL("mark-thread.cjs", import.meta.url));
const onceAThreadRuns = {
  environment: { NODE_OPTIONS: `--require ${JSON.stringify(markThread)}` },
  interruptOnFile: "thread",
};

test.each<[command: string, spec: string, options: readonly string[]]>([
  ["prove", register, []],
  ["induct", pigeons, ["--safety", "First,Second,Third", "--solver", "z3"]], // the SAT solver has no thread of its own
  ["explore", grid, ["--eager-threads"]],
])("Ctrl-C and --timeout end all threads of %s", async (command, spec, more) => {
  const files = { "Spec.tla": spec, "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n" };
  const line = [command, "Spec.tla", "--inv", "Inv", "--workers", "3", ...more];
  // the process exits only after its last thread
  const interrupted = await talus.run(line, files, onceAThreadRuns);
  expect(interrupted.stdout).toContain("Unknown: interrupted.");
  expect(interrupted.code).toBe(20);
  const limited = await talus.run([...line, "--timeout", "5", "--json"], files);
  expect(JSON.parse(limited.stdout)).toMatchObject({ verdict: "unknown", reason: expect.stringContaining("timeout") });
  expect(limited.code).toBe(20);
});
