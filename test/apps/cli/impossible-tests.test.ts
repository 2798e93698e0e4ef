// The command line and the editor warn about comparisons that are never true.
import { expect, test } from "vitest";
import { findingsOf } from "../../../src/apps/language/findings.ts";
import { placeOf } from "../language/place.ts";
import { module, talus } from "./talus.ts";

/** The invariant misspells "critical", so it holds vacuously. */
const turn = module(
  "Turn",
  "CONSTANT Proc",
  "VARIABLE at",
  'Init == at = [p \\in Proc |-> "idle"]',
  `Enter(p) == at[p] = "idle" /\\ at' = [at EXCEPT ![p] = "critical"]`,
  `Leave(p) == at[p] = "critical" /\\ at' = [at EXCEPT ![p] = "idle"]`,
  "Next == \\E p \\in Proc : Enter(p) \\/ Leave(p)",
  'Exclusive == \\A p, q \\in Proc : at[p] = "critical" /\\ at[q] = "critcal" => p = q',
);
const files = { "Turn.tla": turn, "Turn.cfg": "CONSTANT Proc = {a, b} INIT Init NEXT Next INVARIANT Exclusive" };
const message = 'at[q] is never "critcal", only "critical" or "idle"';

test.each<[args: readonly string[], stream: "stdout" | "stderr"]>([
  [["check", "Turn.tla", "--workers", "2"], "stderr"],
  [["parse", "Turn.tla"], "stderr"],
  [["init", "Turn.tla", "--force"], "stderr"],
  [["test"], "stderr"],
  [["tlc", "-tool", "Turn.tla"], "stdout"],
  [["apalache", "check", "--length=2", "--config=Turn.cfg", "Turn.tla"], "stdout"],
])("%j passes and warns once", async (args, stream) => {
  const result = await talus.run([...args], files);
  const warnings = result[stream].split(message).length - 1;
  expect({ code: result.code, warnings }).toEqual({ code: 0, warnings: 1 });
  expect(result[stream]).toContain("Turn.tla:8:");
});

test("comparing a tuple with a record gets a warning", async () => {
  const receipts = module(
    "Receipts",
    "EXTENDS Naturals, Sequences",
    "VARIABLE log",
    "Init == log = <<>>",
    `Next == Len(log) < 3 /\\ \\E k \\in {"refund", "ship"} : log' = Append(log, [kind |-> k, order |-> <<2026, 1>>, by |-> 1])`,
    "NeverBoth == \\A i, j \\in DOMAIN log : log[i].order = log[j] => log[i].kind = log[j].kind",
  );
  const args = ["explore", "Receipts.tla", "--inv", "NeverBoth", "--no-deadlock", "--json"];
  const { code, stdout } = await talus.run(args, { "Receipts.tla": receipts });
  const warning = { code: "W361", line: 6, message: expect.stringMatching(/^a tuple .* a record .* never equals it/) };
  expect([code, JSON.parse(stdout).warnings]).toEqual([0, expect.arrayContaining([expect.objectContaining(warning)])]);
});

const algorithm = module(
  "Turn",
  "(* --algorithm Turn",
  'variable at = "idle";',
  'begin A: at := "critical"; B: await at = "critcal";',
  "end algorithm *)",
);

test.each([
  { kind: "a spec with a configuration", given: files },
  { kind: "a spec without a configuration", given: { "Turn.tla": turn } },
  { kind: "a PlusCal algorithm", given: { "Turn.tla": algorithm } },
])("the editor warns in $kind", ({ given }) => {
  const { diagnostics } = findingsOf("Turn.tla", placeOf(given));
  expect(diagnostics.filter(({ severity }) => severity !== "note")).toMatchObject([
    { code: "W360", span: { file: "Turn.tla", start: given["Turn.tla"].indexOf('"critcal"') } },
  ]);
});
