// Specs that read CSV and JSON files.
import { expect, test } from "vitest";
import { run } from "./project.ts";

const csv = (delimiter = ","): string => `CSVRead(<<"k", "v">>, ${JSON.stringify(delimiter)}, "data")`;
const json = 'JsonDeserialize("data")';
const ndjson = 'ndJsonDeserialize("data")';
const row = (k: string, v: string): string => `<<[k |-> ${JSON.stringify(k)}, v |-> ${JSON.stringify(v)}]>>`;
/** Checks `ASSUME formula` with this text in the file "data". The summary is "0" if it holds without warnings. */
const assume = (formula: string, data: string): ReturnType<typeof run> =>
  run({ "M.tla": ["EXTENDS CSV, Json", `ASSUME ${formula}`], data });

test.each<[expression: string, data: string, value: string]>([
  [csv(), '"a",1\r\n', row('"a"', "1")],
  [csv(), "null,1", row("null", "1")],
  [csv(), "a,1,x\n", row("a", "1")],
  [csv(), "a,\n", row("a", "")],
  [csv(), "\uFEFFa,1\n", row("a", "1")],
  [csv("(,|;)"), "a;1\n", row("a", "1")],
  [csv(""), "a1\n", row("a", "1")],
  ['CSVRecords("data")', "a,1\n\nb,2\n", "3"],
  [json, '\uFEFF{"a": "x\\"y"}', '[a |-> "x\\"y"]'],
  [ndjson, "\uFEFF1\n\n 2\r\n\n", "<<1, 2>>"],
])("%s reads %j", async (expression, data, value) => {
  expect((await assume(`${expression} = ${value}`, data)).summary).toBe("0");
});

test.each<[expression: string, data: string, reason: string]>([
  [csv(), '"a,b",1\n', "line 1 has the delimiter inside quotes"],
  [csv(), "a,1\n\nb,2\n", "line 2 is blank"],
  [csv(), "a;1\n", 'line 1 has 1 of 2 fields when it is split at ","'],
  [csv(), "a,1,5\nb,2\n", "line 1 has 3 fields, and another line has 2"],
  [json, '{"a": [null]}', 'null in the field "a"'],
  [ndjson, "1\n\nnull", "line 3: null"],
])("%s rejects %j", async (expression, data, reason) => {
  expect((await assume(`${expression} = <<>>`, data)).diagnostics[0].message).toContain(`the file "data": ${reason}`);
});
