import { expect, test } from "vitest";
import { checkAssignments } from "../../../src/frontend/config/check-assignments.ts";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { lower } from "../../../src/frontend/lower/lower.ts";
import { load } from "../../../src/frontend/module/load.ts";

/** What is warned of `Next`: a code, the message and the text it points to, up to its first line break. */
function warnings(body: string, config = ""): readonly string[] {
  const source = `---- MODULE Spec ----\nEXTENDS Integers, TLC\nCONSTANT C\nVARIABLES x, y\nvars == <<x, y>>\n${body}\n====\n`;
  const { loaded } = load("Spec.tla", { read: (path) => (path === "Spec.tla" ? source : null) });
  const { lowered, diagnostics } =
    loaded === null
      ? { lowered: null, diagnostics: [] }
      : lower(loaded, parseConfig(`CONSTANT C = ${config === "" ? "1" : config}`, "Spec.cfg").config);
  const next = lowered?.find("Next");
  if (lowered == null || next == null)
    throw new Error(`the spec is read: ${diagnostics.map((d) => d.message).join("; ")}`);
  return checkAssignments(lowered.program, next.body).map(
    (d) => `${d.code} ${d.message} @ ${source.slice(d.span.start, d.span.end).split("\n")[0]}`,
  );
}

const branch = "W308 this branch of the next-state relation leaves";

test.each<[string, readonly string[]]>([
  ["Next == x' = 1 /\\ y' = 2", []],
  ["Next == x' = 1", [`${branch} 'y' unassigned @ x' = 1`]],
  ["Next == x > 0", [`${branch} 'x', 'y' unassigned @ x > 0`]],
  ["Next == (x' = 1 /\\ UNCHANGED y) \\/ x' = 2", [`${branch} 'y' unassigned @ x' = 2`]],
  ["Next == UNCHANGED vars", []],
  ["Next == x' \\in 1..2 /\\ y' \\in SUBSET {1}", []],
  ["Next == (x' = 1 \\/ x' = 2) /\\ y' = x'", []],
  ["Next == y' = 1 /\\ (IF y = 0 THEN x' = 1 ELSE TRUE)", [`${branch} 'x' unassigned @ TRUE`]],
  [
    "Next == y' = 1 /\\ CASE y = 0 -> x' = 1 [] y = 1 -> UNCHANGED x [] OTHER -> y > 2",
    [`${branch} 'x' unassigned @ y > 2`],
  ],
  // a branch is warned of only if all ways through it leave the variable alone
  ["Next == y' = 1 /\\ (IF y = 0 THEN x' = 1 ELSE TRUE) /\\ (IF y = 0 THEN TRUE ELSE x' = 2)", []],
  [
    "A(i) == x' = i\nB == UNCHANGED vars\nNext == (\\E i \\in 1..2 : A(i)) \\/ B",
    ["W308 'A' leaves 'y' unassigned @ A"],
  ],
  [
    "A(i) == \\/ x' = i\n        \\/ UNCHANGED vars\nNext == \\E i \\in 1..2 : A(i)",
    [`${branch} 'y' unassigned @ x' = i`],
  ],
  ["Set(v, e) == v' = e\nNext == Set(x, 1) /\\ Set(y, 2)", []],
  [
    "Set(v, e) == v' = e\nNext == Set(x, 1) /\\ Set(x, 2)",
    ["W308 this branch of the next-state relation leaves 'y' unassigned @ Set(x, 1) /\\ Set(x, 2)"],
  ],
  ["Both(P(_), Q(_)) == P(1) /\\ Q(2)\nNext == Both(LAMBDA a : x' = a, LAMBDA a : y' = a)", []],
  ["Next == LET n == x + 1 S == x' = n IN S /\\ y' = n", []],
  ["Next == LET n == x + 1 IN x' = n", [`${branch} 'y' unassigned @ LET n == x + 1 IN x' = n`]],
  ["Next == [x' = 1 /\\ y' = 1]_vars", []],
  ["RECURSIVE R(_)\nR(n) == IF n = 0 THEN x' = 1 ELSE R(n - 1)\nNext == R(3) /\\ y' = 1", []],
  // what a constant rules out is not looked at
  ["Next == (C = 2 /\\ x' = 1) \\/ (C = 1 /\\ UNCHANGED vars)", []],
  ["Next == IF C # 1 THEN x' = 1 ELSE UNCHANGED vars", []],
  ['Next == UNCHANGED vars \\/ (x > 3 /\\ Assert(FALSE, "too much"))', []],
  ["Next == UNCHANGED vars \\/ FALSE", []],
  ["Next == (x' = 1 /\\ UNCHANGED y) \\cdot (UNCHANGED vars)", []],
  // changed and UNCHANGED
  [
    "Next == x' = 1 /\\ y' = 1 /\\ UNCHANGED x",
    ["W309 'x' is changed here and UNCHANGED in the same conjunction @ x' = 1"],
  ],
  ["Next == x' = x /\\ UNCHANGED vars", []],
  [
    "Next == UNCHANGED vars /\\ (x' = x + 1 \\/ y = 1)",
    ["W309 'x' is changed here and UNCHANGED in the same conjunction @ x' = x + 1"],
  ],
  [
    "A == x' = x + 1\nNext == A /\\ UNCHANGED <<x, y>>",
    ["W309 'x' is changed here and UNCHANGED in the same conjunction @ x' = x + 1"],
  ],
  [
    "Next == x' = 1 /\\ y' = 1 /\\ (C = 1 => UNCHANGED x)",
    ["W309 'x' is changed here and UNCHANGED in the same conjunction @ x' = 1"],
  ],
  ["Next == x' = 1 /\\ y' = 1 /\\ (C = 2 => UNCHANGED x) /\\ (y = 2 => UNCHANGED x)", []],
  ["Next == (x' = 1 /\\ UNCHANGED y) \\/ (y' = 1 /\\ UNCHANGED x)", []],
  ["Next == y' = 1 /\\ (IF y = 0 THEN x' = 1 ELSE UNCHANGED x)", []],
])("%s", (body, expected) => expect(warnings(body)).toEqual(expected));

const log = "Log == <<[x |-> 1], [x |-> 2]>>\nEntry == Log[y]\nAt(k) == Log[k]\n";

test.each([
  "x' = Log[y].x",
  'IF "x" \\in DOMAIN Entry THEN x\' = Entry.x ELSE TRUE',
  "x' = At(y' - 1).x",
  'x\' = Log[TLCGet("level")].x',
  "LET Is(v, e) == v' = e.x IN Is(x, Entry)",
  "x' = [x EXCEPT ![1] = Entry.x]",
  "LET RECURSIVE Add(_, _) Add(v, n) == IF n = 0 THEN v ELSE Add(v + 1, n - 1) IN x' = Add(x, Entry.x)",
  "x' = Sum(x, Entry.x)",
])("a logged value beside UNCHANGED is a comparison: %s", (logged) => {
  const sum = "RECURSIVE Sum(_, _)\nSum(v, n) == IF n = 0 THEN v ELSE Sum(v + 1, n - 1)\n";
  // the second action shows that the analysis ran to its end
  const next = `Next == (y' = y + 1 /\\ (${logged}) /\\ UNCHANGED x) \\/ y' = 0`;
  expect(warnings(log + sum + next)).toEqual([`${branch} 'x' unassigned @ y' = 0`]);
});

test.each(["x' = Log[1].x", "x' = Log[x].x", "x' = x[y]", "x' = y + Log[1].x"])("%s reads no log", (changed) => {
  expect(warnings(`${log}Next == y' = y + 1 /\\ ${changed} /\\ UNCHANGED x`)).toEqual([
    `W309 'x' is changed here and UNCHANGED in the same conjunction @ ${changed}`,
  ]);
});

test("a constant decides which branch is looked at", () => {
  const body = 'Next == (C = "defect" /\\ x\' = 1) \\/ UNCHANGED vars';
  expect(warnings(body, '"none"')).toEqual([]);
  expect(warnings(body, '"defect"')).toEqual([`${branch} 'y' unassigned @ C = "defect" /\\ x' = 1`]);
});
