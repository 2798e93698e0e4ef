// `talus eval` and `talus init` on the command line.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { check, type Files, module, talus } from "./talus.ts";

const spec = module(
  "Spec",
  "EXTENDS Naturals",
  "CONSTANTS Node, N",
  "VARIABLE x",
  "Quorum == {Q \\in SUBSET Node : Q # {}}",
  "Init == x = 0",
  "Next == x < N /\\ x' = x + 1",
  "TypeOK == x \\in 0..N",
);

// Each run is compared with golden/NAME.txt. Exit code 64 is a usage error, and 75 an evaluation error.
test.each<{
  readonly name: string;
  readonly args: readonly string[];
  readonly files?: Files;
  readonly code: number;
}>([
  { name: "eval-long-value", args: ["eval", "[s \\in SUBSET (1..4) |-> Cardinality(s)]"], code: 0 },
  {
    name: "eval-in-spec",
    args: ["eval", "Quorum", "Spec.tla", "--const", "N=2"],
    files: { "Spec.tla": spec, "Spec.cfg": "CONSTANT Node = {n1, n2}\n" },
    code: 0,
  },
  { name: "eval-state", args: ["eval", "x + 1", "Spec.tla"], files: { "Spec.tla": spec }, code: 64 },
  { name: "eval-without-value", args: ["eval", "1 + Head(<<>>)"], code: 75 },
  { name: "init-again", args: ["init", "Spec"], files: { "Spec.tla": spec, "Spec.cfg": "INIT Init\n" }, code: 64 },
])("$name", async ({ name, args, files, code }) => {
  await check(name, args, files ?? {}, code);
});

test("init writes a configuration that check accepts, and --force overwrites an existing one", async () => {
  const { code, directory } = await talus.run(["init", "Spec.tla"], { "Spec.tla": spec });
  expect(code).toBe(0);
  const text = readFileSync(join(directory, "Spec.cfg"), "utf8");
  expect(text).toContain("Node = {n1, n2, n3}");
  const checked = await talus.run(
    ["check", "Spec.tla", "--engine", "bounded", "--no-deadlock", "--json"],
    {},
    { directory },
  );
  expect(JSON.parse(checked.stdout)).toMatchObject({ verdict: "holds" });
  const again = await talus.run(["init", "Spec.tla", "--force"], { "Spec.cfg": "INIT Other\n" }, { directory });
  expect(again.code).toBe(0);
  expect(readFileSync(join(directory, "Spec.cfg"), "utf8")).toBe(text);
});
