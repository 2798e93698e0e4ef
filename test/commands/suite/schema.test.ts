// docs/talus.schema.json agrees with the reader of talus.json.
import { readFileSync } from "node:fs";
import Ajv2020 from "ajv/dist/2020.js";
import { expect, test } from "vitest";
import { fields } from "../../../src/commands/suite/expectation.ts";
import { readExpectations } from "../../../src/commands/suite/read-expectations.ts";

const schema: object = JSON.parse(readFileSync(new URL("../../../docs/talus.schema.json", import.meta.url), "utf8"));
const conforms = new Ajv2020({ allowUnionTypes: true }).compile(schema);

/** Sample values of every type. Each is tried for each field. */
const values = [
  "",
  "all",
  "text",
  "holds",
  "violated",
  "unknown",
  "proof",
  0,
  3,
  2.5,
  -1,
  true,
  [],
  ["Take"],
  [""],
  [3],
  {},
  { steps: "all", states: 3 },
  { steps: 2 },
  { steps: 2, states: "all" },
  null,
];

test.each([...Object.keys(fields), "other"])("the schema and the reader accept the same values for %s", (field) => {
  const accepted = values.filter((value) => {
    const text = JSON.stringify({ models: { "Lock.cfg": { [field]: value } } });
    const codes = readExpectations("talus.json", text).diagnostics.map(({ code }) => code);
    const isRead = codes.every((code) => code === "E744"); // a schema cannot express contradictory fields
    expect([value, conforms(JSON.parse(text))]).toEqual([value, isRead]);
    return isRead;
  });
  expect(accepted.length > 0).toBe(field !== "other"); // "other" is not a field, so it accepts no value
});
