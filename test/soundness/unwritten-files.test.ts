// A run that writes no files does not pass a spec that may read what it writes.
import { expect, test } from "vitest";
import { exitCodeOf, headline } from "../../src/commands/answer/index.ts";
import { check, explore } from "../../src/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;
const read = 'JsonDeserialize("in.json") = <<0>>';

test.each([
  [r`JsonSerialize("in.json", <<x>>) /\ ${read}`, 20],
  [r`JsonSerialize("./" \o Name, <<x>>) /\ ${read}`, 20],
  [r`JsonSerialize(ToString(x) \o ".json", <<x>>) /\ ${read}`, 20],
  [r`Save("in.json") /\ ${read}`, 20],
  [r`CSVWrite("%1$s", <<x>>, "log.csv") /\ CSVRecords("log.csv") < 2`, 20],
  [r`JsonSerialize("again.json", <<x>>) /\ ${read}`, 0],
  [r`JsonSerialize(ToString(x) \o ".out", <<x>>) /\ ${read}`, 0],
  [r`CSVRecords("log.csv") = 0 => CSVWrite("x", <<>>, "log.csv")`, 0],
  [r`JsonSerialize("in.json", <<x>>) /\ ${read} /\ x < 2`, 12],
])("the invariant %s gives %i", async (invariant, code) => {
  const lines = [
    "LOCAL INSTANCE Json",
    "LOCAL INSTANCE CSV",
    "VARIABLE x",
    'Name == "in.json"',
    "Save(path) == JsonSerialize(path, <<x>>)",
    "Init == x = 0",
    "Next == x' = (x + 1) % 3",
    `Inv == ${invariant}`,
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv", { "in.json": "[0]" });
  for (const answer of [
    await explore(model, { workers: 1 }),
    await check(model, { workers: 1, engines: ["explore"] }),
  ]) {
    expect(exitCodeOf(answer)).toBe(code);
    if (code === 20) expect(headline(answer.verdict)).toContain("--allow-write");
  }
});
