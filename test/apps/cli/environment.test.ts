// Output and traces do not leak environment variables.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { module, talus } from "./talus.ts";

const spec = module(
  "Spec",
  "EXTENDS Naturals, Sequences, TLC, IOUtils",
  "VARIABLES n, s, t",
  'Init == n = 0 /\\ s = <<>> /\\ t = ""',
  "Next == n' = n + 1 /\\ t' = IOEnv.SHOWN /\\ s' = CASE n = 0 -> IOEnv",
  "  [] n = 1 -> <<{IOEnv}, [env |-> IOEnv]>>",
  '  [] n = 2 -> [IOEnv EXCEPT !.SHOWN = "other"]',
  "  [] OTHER -> ToString(Len(ToString(IOEnv)) > 10)",
  "Short == n < 4",
  "Odd == n = 1 => s = 3",
);
const files = { "Spec.tla": spec, "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Short\n" };
const environment = { HIDDEN: "top-secret", "odd name": "top-secret", SHOWN: "for all to see" };

test.each<[command: string, exitCode: number]>([
  ["check", 12],
  ["explore", 12],
  ["simulate", 12],
  ["explain", 12],
  ["check --json", 12],
  ["check --inv Odd", 76],
])("%s shows only the environment variables that the spec names", async (command, code) => {
  const [name, ...more] = command.split(" ");
  const run = await talus.run([name, "Spec.tla", "--out", "out", ...more], files, { environment });
  const written = readdirSync(join(run.directory, "out")).map((file) =>
    readFileSync(join(run.directory, "out", file), "utf8"),
  );
  expect(run.code, run.stderr).toBe(code);
  const all = [run.stdout, run.stderr, ...written].join("\n");
  expect(all).not.toContain("top-secret");
  expect(all).toContain("for all to see");
  expect(all).toContain("IOEnv");
});

test("a trace that leaves values out replays, here and as a module", async () => {
  const { directory } = await talus.run(["check", "Spec.tla", "--out", "."], files, { environment });
  const replay = await talus.run(["replay", "Spec_Trace1.itf.json", "Spec.tla"], {}, { environment, directory });
  expect(replay).toMatchObject({ code: 0, stdout: expect.stringContaining("Spec allows this trace: 5 states") });
  const again = await talus.run(["check", "Spec_Trace1.tla", "-q"], {}, { environment, directory });
  expect(again, again.stderr).toMatchObject({
    code: 12,
    stdout: expect.stringContaining("Invariant Short is violated"),
  });
});
