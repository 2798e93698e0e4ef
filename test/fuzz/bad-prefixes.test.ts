// Differential test of the bounded search for bad prefixes. The explicit search decides the property, and finds the
// shortest bad prefix as a violated invariant of the spec with a monitor, which is written here for each form.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { check, explore } from "../../src/index.ts";
import { replayTrace } from "../../src/semantics/replay/index.ts";
import { isLong } from "../long-checks.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

const r = String.raw;
const bound = 4;

const predicate = fc.constantFrom("x = 0", "x = 1", "x # 2", "x < 3", "x > 1", "y", "~y");
const guard = fc.constantFrom("TRUE", "TRUE", "y", "~y", "x # 1", "x < 2");
const effect = fc.constantFrom(
  r`x' = (x + 1) % 4 /\ y' = y`,
  r`x < 5 /\ x' = x + 1 /\ y' \in BOOLEAN`,
  r`y' = ~y /\ x' = x`,
  r`x' = 0 /\ y' = y`,
);
const action = fc.tuple(guard, effect).map((parts) => parts.join(r` /\ `));

/** A property is violated once `first` and `second` have each been true. The latter may read whether the former has, as
 *  `seen`. `step` is an action that takes its place. */
const property = fc
  .tuple(predicate, predicate)
  .chain(([p, q]) =>
    fc.constantFrom(
      { formula: `[]((${p}) => [](${q}))`, first: p, second: r`seen /\ ~(${q})`, step: "FALSE" },
      { formula: r`[](${p}) \/ [](${q})`, first: `~(${p})`, second: `~(${q})`, step: "FALSE" },
      { formula: `<>(${p}) => [](${q})`, first: p, second: `~(${q})`, step: "FALSE" },
      { formula: r`~<>((${p}) /\ <>(${q}))`, first: p, second: r`seen /\ (${q})`, step: "FALSE" },
      { formula: `[]((${p}) => [][x' >= x]_x)`, first: p, second: "FALSE", step: r`seen /\ x' < x` },
      { formula: r`[]((${p}) => \A k \in 2..3 : [](x # k))`, first: p, second: r`seen /\ x \in 2..3`, step: "FALSE" },
    ),
  );

/** Next has A and B as disjuncts, and C under a guard. D is no part of it. */
const subactions = ["WF_vars(A)", "SF_vars(B)", "WF_vars(Next)", r`SF_x(y /\ A)`, r`WF_vars(A \/ B)`];
const otherActions = ["WF_vars(C)", "SF_vars(C)", "WF_vars(D)", r`WF_vars(A \/ D)`, "[]<>y"];

const specs = fc.record({
  actions: fc.tuple(action, action, action, action),
  guardOfC: guard,
  property,
  closing: fc.subarray(subactions, { maxLength: 2 }),
  others: fc.oneof(fc.constant([]), fc.subarray(otherActions, { maxLength: 2 })),
  constraint: fc.constantFrom("", "", "", "CONSTRAINT Small", "ACTION_CONSTRAINT Forwards"),
});

test("the bounded search reports a bad prefix exactly if it has a fair continuation", async () => {
  const outcomes = new Set<string>();
  const trial = fc.property(specs, async ({ actions, guardOfC, property, closing, others, constraint }) => {
    const behaviours = [
      "vars == <<x, y>>",
      ...actions.map((body, i) => `${"ABCD"[i]} == ${body}`),
      r`Init == x = 0 /\ y = FALSE`,
      r`Next == A \/ B \/ (${guardOfC} /\ C)`,
      "Small == x < 3",
      "Forwards == x' >= x",
    ];
    const spec = `Spec == ${["Init", "[][Next]_vars", ...closing, ...others].join(r` /\ `)}`;
    const model = modelOfLines(
      ["VARIABLES x, y", ...behaviours, spec, `P == ${property.formula}`],
      `SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE ${constraint}`,
    );
    const within = constraint === "" ? "TRUE" : constraint.endsWith("Small") ? "Small'" : "Forwards";
    const monitored = modelOfLines(
      [
        "VARIABLES x, y, seen, failed",
        ...behaviours,
        r`Start == Init /\ seen = (${property.first}) /\ failed = (${property.second})`,
        r`Step == Next /\ ${within} /\ seen' = (seen \/ (${property.first})')`,
        r`             /\ failed' = (failed \/ (${property.second})' \/ (${property.step}))`,
        r`Good == ~(seen /\ failed)`,
      ],
      "INIT Start NEXT Step INVARIANT Good CHECK_DEADLOCK FALSE",
    );
    const quick = { workers: 1, findVacuous: false };
    const shortest = (await explore(monitored, quick)).verdict;
    const steps = shortest.kind === "violated" ? shortest.trace.states.length - 1 : Infinity;
    const { verdict, warnings, problem } = await check(model, { ...quick, engines: ["bounded"], length: bound });
    const isWarned = warnings.some(({ code }) => code === "W617");
    if (verdict.kind !== "violated") {
      const isClosed = others.length === 0;
      const kind = verdict.kind === "unknown" && verdict.cause === "vacuous" ? "holds" : verdict.kind;
      expect([kind, isWarned, isClosed && isWarned]).toEqual(["holds", steps <= bound, false]);
      outcomes.add(isWarned ? "warning" : "nothing");
      return;
    }
    expect((await explore(model, quick)).verdict.kind).toBe("violated");
    expect(isWarned).toBe(false);
    const replayed = replayTrace(problem ?? expect.unreachable(), verdict.trace);
    expect(replayed).toMatchObject({ kind: "accepted", violations: [{ property: "P" }] });
    if (verdict.trace.loop === undefined) expect(verdict.trace.states.length - 1).toBe(steps);
    outcomes.add(verdict.trace.loop === undefined ? "prefix" : "lasso");
  });
  await fc.assert(trial, { numRuns: isLong ? 3000 : 120 });
  expect([...outcomes].sort()).toEqual(["lasso", "nothing", "prefix", "warning"]);
}, 1_200_000);
