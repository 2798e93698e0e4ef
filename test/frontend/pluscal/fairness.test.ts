// The fairness conditions that an algorithm and its options give `Spec`.
import { expect, test } from "vitest";
import { translated } from "./translated.ts";

const body = "{ a: skip }";

test.each([
  ["", `algorithm M { ${body} }`, ""],
  ["", `fair algorithm M { ${body} }`, "WF_vars(Next)"],
  ["wf", `algorithm M { ${body} }`, "WF_vars(Next)"],
  ["nof", `algorithm M { ${body} }`, ""],
  ["nof", `fair algorithm M { ${body} }`, "WF_vars(Next)"],
  ["nof", `fair algorithm M { process (p = 1) ${body} }`, ""],
  ["wfNext", `algorithm M { process (p = 1) ${body} }`, "WF_vars(Next)"],
  ["sf", `algorithm M { process (p = 1) ${body} }`, "SF_vars(p)"],
  [
    "",
    "algorithm M { fair process (p = 1 +\n 2) { a:- skip; b: skip } }",
    'LET self == 1 + 2 IN WF_vars((pc[self] # "a") /\\ p)',
  ],
])("with the options %j, %s has the fairness %j", (options, algorithm, expected) => {
  const comment = options === "" ? "" : `\\* PlusCal options (${options})\n`;
  const text = translated(`---- MODULE M ----\n${comment}(* --${algorithm} *)\n====\n`);
  const [, fairness] = /\[\]\[Next\]_vars(?:\s+\/\\ )?(.*?)\n\n/s.exec(text) ?? [];
  expect(fairness.replaceAll(/\s+/g, " ")).toBe(expected);
});
