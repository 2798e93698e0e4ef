// A signal ends a run cleanly: with a verdict, complete files and no leftover processes.
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withEnoughTime } from "../../with-enough-time.ts";
import { module, talus } from "./talus.ts";

/** The log nests its earlier values, so the trace is large and writing its files takes a while. */
const specLines = [
  "EXTENDS Naturals, Sequences",
  "VARIABLES x, log",
  "Init == x = 0 /\\ log = <<>>",
  "Next == x' = x + 1 /\\ log' = Append(log, [at |-> x, seen |-> log])",
  "Inv == x < 7",
];
const files = { "Spec.tla": module("Spec", ...specLines), "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv\n" };
const written = [
  "Spec_Trace1.cfg",
  "Spec_Trace1.html",
  "Spec_Trace1.itf.json",
  "Spec_Trace1.json",
  "Spec_Trace1.out",
  "Spec_Trace1.tla",
  "Spec_Trace1.txt",
];

// The delays let the signals arrive during the search, the end of the thread, the writing of files and the exit.
test.each<[delayMilliseconds: number, signals: readonly NodeJS.Signals[]]>([
  [0, ["SIGINT"]],
  [15, ["SIGTERM"]],
  [30, ["SIGHUP"]],
  [60, ["SIGINT", "SIGINT"]],
  [90, ["SIGTERM", "SIGINT", "SIGTERM"]],
  [120, ["SIGHUP", "SIGHUP"]],
  [200, ["SIGINT"]],
  [400, ["SIGTERM"]],
])(
  "after %i ms, %j leaves a verdict and complete files",
  async (delay, signals) => {
    const run = await talus.run(["check", "Spec.tla", "--out", "out"], files, {
      interruptAt: "step 4 of",
      signals,
      delay,
    });
    const found = readdirSync(join(run.directory, "out")).sort();
    // the signal came either before the violation was found (exit code 20) or after it (12)
    if (run.code === 20) {
      expect(run.stdout).toMatch(/^Unknown: interrupted\. There is no error up to \d steps?/);
      expect(found).toEqual([]);
    } else {
      expect([run.code, run.stdout.split("\n")[0]]).toEqual([12, "Invariant Inv is violated after 7 steps."]);
      expect(run.stdout).toMatch(/^Wrote .* to out$/m);
      expect(found).toEqual(written);
    }
  },
  60_000,
);

const ticker = {
  "Spec.tla": module(
    "Spec",
    "EXTENDS Naturals, Sequences",
    "VARIABLE log",
    "Init == log = <<>>",
    "Next == log' = Append(log, Len(log))",
    "Short == Len(log) < 50000",
  ),
};

test("SIGTERM makes a bounded success unknown, and keeps its depth", async () => {
  const line = "check Spec.tla --inv Short --workers 1 --timeout 20";
  const run = await talus.run(line.split(" "), ticker, { interruptAt: "step 20 ", signals: ["SIGTERM"], delay: 2000 });
  expect(run.code).toBe(20);
  expect(run.stdout).toMatch(/^Unknown: .*interrupted.*no error up to \d\d+ steps/is);
});

test("an early signal ends the process silently, or with a valid verdict", async () => {
  const run = await talus.run(["check", "Spec.tla", "--json"], files, { interruptAfter: 0.3 });
  if (run.code === null) expect(run.stdout).toBe("");
  else expect(["unknown", "violated"]).toContain(JSON.parse(run.stdout).verdict);
});

/** A solver that never answers, and starts a child. It writes both process ids to the file $STUCK, atomically. */
const stuckSolver = [
  "#!/bin/sh",
  "cat > /dev/null",
  "sleep 1000 &",
  'echo "$$ $!" > "$STUCK.part"',
  'mv "$STUCK.part" "$STUCK"',
  'echo "c I am stuck" >&2',
  "wait",
  "",
].join("\n");

test.skipIf(process.platform === "win32").each<[cause: string, signals: readonly NodeJS.Signals[]]>([
  ["Ctrl-C", ["SIGINT"]],
  ["three signals", ["SIGINT", "SIGTERM", "SIGINT"]],
  ["a closed terminal", ["SIGHUP"]],
  ["the time limit", []],
])("%s ends an external solver and its children", async (_, signals) => {
  const programs = mkdtempSync(join(tmpdir(), "talus-programs-"));
  const pidFile = join(programs, "note");
  writeFileSync(join(programs, "cadical"), stuckSolver);
  chmodSync(join(programs, "cadical"), 0o755);
  const spec = module(
    "Spec",
    "EXTENDS Naturals",
    "VARIABLES x, y",
    "Init == x = 0 /\\ y \\in 0..5",
    "Next == \\E d \\in 1..3 : x' = (x + d) % 9 /\\ y' \\in 0..5",
    "Inv == x < 8 \\/ y # 3",
  );
  const environment = { PATH: `${programs}:${process.env.PATH ?? ""}`, STUCK: pidFile };
  const line = ["check", "Spec.tla", "--engine", "bounded", "--solver", "cadical"];
  const run = await withEnoughTime(
    8,
    (seconds) =>
      talus.run(
        signals.length > 0 ? line : [...line, `--timeout=${seconds}`],
        { ...files, "Spec.tla": spec },
        { environment, interruptOnFile: pidFile, signals },
      ),
    () => existsSync(pidFile),
  );
  expect([run.code, run.stdout.split(":")[0]]).toEqual([20, "Unknown"]);
  const started = readFileSync(pidFile, "utf8").trim().split(" ").map(Number);
  rmSync(programs, { recursive: true });
  expect([started.length, started.filter(isRunning)]).toEqual([2, []]);
});

/** Whether the process exists and is not a zombie. */
function isRunning(id: number): boolean {
  try {
    process.kill(id, 0);
    return !existsSync(`/proc/${id}/stat`) || !/\) Z /.test(readFileSync(`/proc/${id}/stat`, "utf8"));
  } catch {
    return false;
  }
}
