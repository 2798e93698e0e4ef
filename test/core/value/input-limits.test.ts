// Every reader applies the limits on integers and strings, and no message repeats a huge value.
import { expect, test } from "vitest";
import { type Answer, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { explore, replay, trace } from "../../../src/commands/api/index.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { codeFrame } from "../../../src/core/diagnostic/code-frame.ts";
import { paintFor } from "../../../src/core/diagnostic/index.ts";
import { integerWithinLimit } from "../../../src/core/value/input-limits.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import type { ModelRequest } from "../../../src/frontend/model/model.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { parseOutput } from "../../../src/frontend/quint/quint-ir.ts";

const limit = 2n ** (2n ** 20n);

test.each([
  ["", 10],
  ["-", 10],
  ["0b", 2],
  ["0o", 8],
  ["0x", 16],
])("a numeral after '%s' is read up to the limit, whatever its leading zeros", (prefix, radix) => {
  const read = (n: bigint) => integerWithinLimit(`${prefix}${"0".repeat(500_000)}${n.toString(radix)}`);
  const sign = prefix === "-" ? -1n : 1n;
  expect([read(0n), read(limit - 1n) === sign * (limit - 1n), read(limit) === null]).toEqual([0n, true, true]);
});

const digits = "7".repeat(400_000);
const string = `"${"a".repeat(2 ** 20 + 1)}"`;

function model({ more = "", value = "0", data = "", request = {} as Partial<ModelRequest> }) {
  const spec = `---- MODULE M ----\nEXTENDS Integers, Json\nCONSTANT C\nVARIABLE x\nInit == x = C\nNext == x' = x\n${more}\n====`;
  const files = { "M.tla": spec, "M.cfg": `INIT Init NEXT Next CONSTANT C = ${value}`, "data.json": data };
  return readModel({ spec: "M.tla", ...request }, memoryHost(files));
}

const search = (parts: Parameters<typeof model>[0]) => explore(model(parts), { workers: 1 });
const json = (data: string) => search({ more: 'ASSUME JsonDeserialize("data.json") # <<>>', data });
const itf = (x: string) => replay(model({ data: `{"vars": ["x"], "states": [{"x": ${x}}]}` }), { trace: "data.json" });
const log = (data: string, more = "") => trace(model({ data, more }), { logs: ["data.json"] });

const [bits, characters, more] = ["more than 1048576 bits", "more than 1048576 characters", "more characters) ..."];

test.each<[name: string, run: () => Answer | Promise<Answer>, exitCode: number, message: string]>([
  ["a decimal in a module", () => search({ more: `D == 0.${digits}` }), 150, bits],
  ["a hexadecimal in a module", () => search({ more: `D == \\h${digits}` }), 150, bits],
  ["a string in a module", () => search({ more: `D == ${string}` }), 150, characters],
  ["a string of ten million characters", () => search({ more: `D == "${"a".repeat(1e7)}"` }), 150, characters],
  ["the end of a range in a configuration", () => search({ value: `1..${digits}` }), 151, bits],
  ["a string in a configuration", () => search({ value: `{${string}}` }), 151, characters],
  ["an integer in --const", () => search({ request: { constants: [`C = ${digits}`] } }), 64, bits],
  ["an integer in --inv", () => search({ request: { invariants: [`x < ${digits}`] } }), 64, bits],
  ["an integer in JSON", () => json(`[${digits}]`), 10, bits],
  ["a string in JSON", () => json(`[${string}]`), 10, characters],
  ["a key in JSON", () => json(`{${string}: 1}`), 10, characters],
  ["an integer for FromLog", () => log(`{"x": ${digits}}`, "FromLog(line) == line"), 64, bits],
  ["a clock", () => log(`{"x": 0, "clock": ${digits}}`), 64, more],
  ["an integer in a log", () => log(`{"x": ${digits}}`), 21, more],
  ["an argument in a log", () => log(`{"action": "Next", "arguments": [${string}]}`), 21, more],
  ["a malformed integer in a trace", () => itf(`{"#bigint": "${digits}x"}`), 64, more],
  ["a value in an evaluation error", () => search({ more: "ASSUME 2 ^ 100000 /\\ TRUE" }), 10, more],
])("%s gets a short message", async (_, run, exitCode, message) => {
  const answer = await run();
  const text = [toText(answer, { color: false, width: 1000 }), ...answer.warnings.map((one) => one.message)].join("\n");
  expect([exitCodeOf(answer), text.slice(0, 3000)]).toEqual([exitCode, expect.stringContaining(message)]);
  expect(text.length).toBeLessThan(3000);
});

test.each([
  ["an integer", `{"#bigint": "${digits}"}`],
  ["a string", string],
])("a stored trace with %s beyond the limit still opens", async (_, value) => {
  expect(exitCodeOf(await itf(value))).not.toBe(64);
});

test("a compiled Quint spec has the same limit", () => {
  expect(() => parseOutput(`{"value": ${digits}}`, "m.json")).toThrow(bits);
});

test("a code frame shows the surroundings of its place in a huge line", () => {
  const text = `${"a".repeat(100_000)} here ${"b".repeat(100_000)}`;
  const span = { file: "", start: 100_001, end: 100_005 };
  const [, line, carets] = codeFrame(text, span, paintFor(false), String, 44);
  expect([line, carets.indexOf("^^^^")]).toEqual([" 1 | ...aaaaaaaaaa here bbbbbbbbbbbbbb...", line.indexOf("here")]);
});
