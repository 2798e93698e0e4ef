import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { problemOf } from "../../fuzz/problem-of.ts";
import { specArbitrary } from "../../fuzz/spec-arbitrary.ts";
import { enumerate } from "../../proofs/ic3/enumerate.ts";
import { specProblem } from "../../engines/spec-problem.ts";
import { type Exported, exportProblem, isOnPath } from "./export-text.ts";
import { installed } from "../../installed.ts";
import { isLong } from "../../long-checks.ts";

const runs = isLong ? 40 : 8;

let directory = "";
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "talus-export-"));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

type Verdict = "safe" | "bad";

/** Z3's answer to the Horn clauses: `sat` is an inductive invariant. */
function byZ3(horn: string, engine = "spacer"): Verdict {
  const file = join(directory, "system.smt2");
  writeFileSync(file, horn);
  const answer = execFileSync("z3", ["-T:500", `fp.engine=${engine}`, file], { encoding: "utf8" }).trim();
  if (answer !== "sat" && answer !== "unsat") throw new Error(`z3 says ${answer}`);
  return answer === "sat" ? "safe" : "bad";
}

/** What a hardware model checker's PDR says of the binary file, and the time at which something bad happens. */
function byAbc(binary: Uint8Array): Verdict {
  const file = join(directory, "system.aig");
  writeFileSync(file, binary);
  const script = join(directory, "script");
  writeFileSync(script, `read_aiger ${file}\nfold\norpos\npdr\nprint_status\n`);
  const text = execFileSync("berkeley-abc", ["-f", script], { encoding: "utf8", cwd: directory });
  const status = /Status = (-?\d)/.exec(text)?.[1];
  if (status !== "0" && status !== "1") throw new Error(text);
  return status === "1" ? "safe" : "bad";
}

const checkers = [
  {
    name: "z3",
    // Spacer is slow on circuits, so the bounded engine looks for an error that is known to exist
    ask: (e: Exported, expected?: Verdict) => byZ3(e.horn, expected === "bad" ? "bmc" : "spacer"),
    tooHard: ["small/BoundedQueue.cfg"], // for Spacer of Z3 4.8, which Debian 12 has
  },
  { name: "berkeley-abc", ask: (e: Exported) => byAbc(e.binary), tooHard: [] },
];

const ours: readonly (readonly [string, string, Verdict])[] = [
  ["classics/Peterson.tla", "classics/Peterson.cfg", "safe"],
  ["classics/Peterson.tla", "classics/Peterson_Buggy.cfg", "bad"],
  ["classics/RingElection.tla", "classics/RingElection_Deadlock.cfg", "bad"],
  ["small/Philosophers.tla", "small/Philosophers.cfg", "safe"],
  ["small/BoundedQueue.tla", "small/BoundedQueue.cfg", "safe"],
  ["small/BoundedQueue.tla", "small/BoundedQueue_Buggy.cfg", "bad"],
];

for (const { name, ask, tooHard } of checkers) {
  const isThere = installed(isOnPath(name), `${name} on PATH`);
  test.runIf(isThere)(
    `${name} answers as Talus does on our specs`,
    async () => {
      for (const [spec, config, expected] of ours.filter(([, config]) => !tooHard.includes(config)))
        expect(ask(await exportProblem(specProblem(spec, config)), expected), config).toBe(expected);
    },
    600_000,
  );

  test.runIf(isThere)(
    `${name} answers as enumeration does on random specs`,
    async () => {
      await fc.assert(
        fc.property(
          specArbitrary(),
          fc.constantFrom(
            "x + y < 5",
            "s # P \\/ x = 0",
            "h # N => h.n < 2",
            "q = <<>> \\/ Head(q) \\in P",
            "~(x = 2 /\\ s = P)",
          ),
          fc.boolean(),
          async (text, invariant, deadlock) => {
            const spec = text.replace(/====$/, `Inv == ${invariant}\n====\n`);
            const problem = problemOf(
              spec,
              `INIT Init\nNEXT Next\nCONSTRAINT Bound\nINVARIANT Inv\nCONSTANTS P = {p1, p2}\n N = N\nCHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}\n`,
            );
            const expected = enumerate(problem, 4000);
            fc.pre(expected.kind !== "large");
            expect(ask(await exportProblem(problem)), spec).toBe(expected.kind);
          },
        ),
        { numRuns: runs },
      );
    },
    3_600_000,
  );
}

test("the Horn clauses name their latches as TLA+", async () => {
  const { horn } = await exportProblem(specProblem("classics/Peterson.tla", "classics/Peterson.cfg"));
  expect(horn).toContain('; l1: pc[0] = "begun"\n');
  expect(horn).toContain("; bad 0: MutualExclusion is violated\n");
  expect(readFileSync(new URL("../../../specs/classics/Peterson.tla", import.meta.url), "utf8")).toContain(
    "MutualExclusion ==",
  );
});
