// A search that continues after violations, as with TLC's `-continue`.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf, headline } from "../../../src/commands/answer/index.ts";
import { toJson } from "../../../src/commands/report/index.ts";
import { explore } from "../../commands/portfolio/alone.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { shift } from "./stored-search.ts";
import type { ExploreOptions } from "../../../src/commands/api/explore.ts";

/** The states form a binary tree: 1, then 2 and 3, then 4 to 7. */
const lines = [
  "VARIABLE x",
  "Init == x = 1",
  "Next == x < 4 /\\ x' \\in {2 * x, 2 * x + 1}",
  "Small == x < 5",
  "NotOne == x # 1",
  "NotSeven == x # 7",
  "Defined == 1 \\div (6 - x) >= 0",
  "Slow == [][x' < x + 3]_x",
  "Live == <>(x = 9)",
  "Undefined == 1 \\div 0 = 0",
];

const run = (config: string, options: ExploreOptions = {}): Promise<Checked> =>
  explore(modelOfLines(lines, `INIT Init\nNEXT Next\n${config}`), { continue: true, ...options });

/** Prints each verdict as its property or kind, followed by the values of x in its trace. */
const traces = ({ verdict, others }: Checked): string =>
  [verdict, ...others]
    .map((v) =>
      [
        v.kind === "violated" ? v.property : v.kind,
        ...("trace" in v ? v.trace.states.map((s) => s.values[0]) : []),
      ].join(" "),
    )
    .join("; ");

// Columns: the checks, the expected verdicts, and the exit code, which is that of the first violation: 12 for an
// invariant, 13 for a property.
test.each([
  ["", "holds", 0],
  ["INVARIANTS Small NotSeven", "Small 1 2 5; Small 1 3 6; Small 1 3 7", 12],
  ["INVARIANTS NotOne NotSeven", "NotOne 1; NotSeven 1 3 7", 12],
  ["INVARIANT NotSeven\nPROPERTY Slow", "Slow 1 2 5; Slow 1 3 6; NotSeven 1 3 7; Slow 1 3 7", 13],
  ["INVARIANTS Defined Small", "Small 1 2 5; evaluation-error 1 3 6", 12],
  ["INVARIANT NotSeven\nPROPERTY Live", "NotSeven 1 3 7; Live 1", 12],
  ["INVARIANT NotSeven\nPOSTCONDITION Undefined", "NotSeven 1 3 7; error", 12],
])("continues with %j", async (config, expected, code) => {
  const answer = await run(`CHECK_DEADLOCK FALSE\n${config}`);
  expect([traces(answer), exitCodeOf(answer)]).toEqual([expected, code]);
});

test("a deadlock ends the search", async () => {
  expect(traces(await run("INVARIANT NotOne"))).toBe("NotOne 1; deadlock 1 2 4");
});

test("beyond maxErrors, violations are counted, and each property gets one trace", async () => {
  const answer = await run("CHECK_DEADLOCK FALSE\nINVARIANTS NotSeven Small", { maxErrors: 1 });
  expect(answer.details.search).toMatchObject({ violations: 3, distinct: 7, whole: true });
  expect(toJson(answer).counterexamples).toMatchObject([{ property: "Small" }, { property: "NotSeven" }]);
});

test("an interrupted search keeps its violations, and claims no depth beyond them", async () => {
  const stop = new AbortController();
  const options = { continue: true, workers: 1, signal: stop.signal, onDraft: () => stop.abort() };
  const { verdict, others } = await explore(shift(10 ** 6, "INVARIANT Sparse"), options);
  expect(headline(verdict)).toBe("Invariant Sparse is violated after 14 steps.");
  expect(others.at(-1)).toMatchObject({ kind: "unknown", reason: "interrupted", depth: 13 });
});

test("the effects of invariants happen once in each state, violating or not", async () => {
  const counting = ["ASSUME TLCSet(1, 0)", "Count == TLCSet(1, TLCGet(1) + 1)", "Show == PrintT(TLCGet(1))"];
  const config = "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\nINVARIANTS Count Small\nPOSTCONDITION Show";
  const notes: string[] = [];
  await explore(modelOfLines([...lines, ...counting], config), { continue: true, onNote: (text) => notes.push(text) });
  expect(notes).toEqual(["7"]); // the number of states
});
