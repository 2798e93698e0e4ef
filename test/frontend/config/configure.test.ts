// `talus init` drafts a configuration from the way in which a spec uses its names.
import { expect, test } from "vitest";
import { configure, memoryHost, readModel } from "../../../src/index.ts";

/** Returns the drafted configuration for a module with these lines, without comments. */
async function check(lines: readonly string[]): Promise<readonly string[]> {
  const text = ["---- MODULE Spec ----", "EXTENDS Integers, Sequences, FiniteSets", ...lines, "===="].join("\n");
  const model = await readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": text }));
  const { text: config } = await configure(model);
  const isBlankOrComment = (line: string): boolean => /^\s*(?:\\\*.*)?$/.test(line);
  return (config ?? "").split("\n").flatMap((line) => (isBlankOrComment(line) ? [] : [line.trim()]));
}

const behaviour = ["VARIABLE x", "Init == x = 0", "Next == x' = x"];

test.each<{ readonly title: string; readonly lines: readonly string[]; readonly config: readonly string[] }>([
  {
    title: "numbers, sets and Booleans are recognized by their uses",
    lines: ["CONSTANTS N, Node, Flag", "A == [n \\in Node |-> IF Flag THEN N + 1 ELSE 0]"],
    config: ["CONSTANTS", "N = 3", "Node = {n1, n2, n3}", "Flag = TRUE"],
  },
  {
    title: "quorums and a member of a set",
    lines: [
      "CONSTANTS Node, Quorum, Leader",
      "ASSUME Leader \\in Node",
      "ASSUME \\A Q \\in Quorum : Q \\subseteq Node",
    ],
    config: ["CONSTANTS", "Node = {n1, n2, n3}", "Quorum = {{n1, n2}, {n1, n3}, {n2, n3}}", "Leader = n1"],
  },
  {
    title: "None is a model value even among numbers, and an ASSUME bounds a number",
    lines: ["CONSTANTS None, Size", "ASSUME Size \\in Nat /\\ Size < 2", "A == {None} \\union 1..Size"],
    config: ["CONSTANTS", "None = None", "Size = 1"],
  },
  {
    title: "a number that is assigned to an uninitialized PlusCal variable",
    lines: [
      "CONSTANTS N, defaultInitValue",
      "VARIABLE x",
      "Init == x = defaultInitValue",
      "Next == x' = N - 1 \\/ x' = N",
    ],
    config: ["CONSTANTS", "N = 3", "INIT Init", "NEXT Next"],
  },
  {
    title: "an unbounded CHOOSE becomes a model value",
    lines: ["CONSTANTS Value, Voter", "NoValue == CHOOSE v : v \\notin Value", "A == Value \\union Voter"],
    config: ["CONSTANTS", "Value = {v1, v2, v3}", "Voter = {vo1, vo2, vo3}", "NoValue = NoValue"],
  },
  {
    title: "a specification is found by a theorem, and invariants by name, level and theorem",
    lines: [
      ...behaviour,
      "MySpec == Init /\\ [][Next]_x",
      "TypeOK == x \\in 0..1",
      "StepInv == x' = x",
      "Small == x < 2",
      "Other == x < 3",
      "Invert(a) == -a",
      "SafetyBound == 3",
      "THEOREM MySpec => [](TypeOK /\\ Small)",
    ],
    config: ["SPECIFICATION MySpec", "INVARIANTS", "TypeOK", "Small", "Other", "PROPERTIES"],
  },
  {
    title: "Init and Next are used, and an invariant that cannot be evaluated is left out",
    lines: [...behaviour, "Inv == \\A n \\in Nat : n >= x", "Safe == x = 0"],
    config: ["INIT Init", "NEXT Next", "INVARIANTS", "Safe"],
  },
])("$title", async ({ lines, config }) => {
  expect(await check(lines)).toEqual(config);
});

test("an ASSUME that the drafted values violate gets a warning", async () => {
  const text = "---- MODULE Spec ----\nEXTENDS Integers\nCONSTANT N\nASSUME N * N = 2\n====";
  const { warnings } = await configure(await readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": text })));
  expect(warnings.map(({ code, span }) => [code, text.slice(span.start, span.end)])).toEqual([["W720", "N * N = 2"]]);
});
