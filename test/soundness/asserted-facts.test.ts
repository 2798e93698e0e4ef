// The bounded search asserts facts about Skolem constants, and stands placeholders in for strings. Neither may hide a
// violation. Each one here needs a value that no random walk draws.
import { expect, test } from "vitest";
import { check } from "../../src/index.ts";
import { modelOfLines } from "./model-of-lines.ts";

const bounded = { engines: ["bounded"], length: 3, workers: 1 } as const;

// Columns: the case, the value of a closed cursor, and a CHOOSE that is evaluated only where the cursor is open.
test.each([
  ["a model value as the lower bound", "None", "CHOOSE a \\in cursor..1048576 : a % 8 = 0"],
  ["a model value as the upper bound", "None", "CHOOSE a \\in 5..(1048576 * cursor) : a % 8 = 0"],
  ["a model value as an argument", "None", "Aligned(cursor)"],
  ["a computed bound", "None", "CHOOSE a \\in (cursor + 1)..1048576 : a % 8 = 0"],
  ["a bound outside a domain", "0", "CHOOSE a \\in <<1, 2, 3>>[cursor]..1048576 : a % 8 = 0"],
  ["a bound without a CASE", "0", "CHOOSE a \\in (CASE cursor = 1 -> 1 [] cursor = 3 -> 3)..1048576 : a % 8 = 0"],
])("a CHOOSE over a wide interval removes no state: %s", async (_, closed, choice) => {
  const lines = String.raw`CONSTANT None
VARIABLES cursor, page, corrupt
Aligned(n) == CHOOSE a \in n..1048576 : a % 8 = 0
Boundary == ${choice}
Init == cursor = 1 /\ page = -1 /\ corrupt = FALSE
Align == cursor # ${closed} /\ page' = Boundary /\ UNCHANGED <<cursor, corrupt>>
Request == \E size \in Nat : cursor' = (IF 3 * size = 215319 THEN ${closed} ELSE 3) /\ UNCHANGED <<page, corrupt>>
WriteClosed == cursor = ${closed} /\ page = 8 /\ corrupt' = TRUE /\ UNCHANGED <<cursor, page>>
Next == Align \/ Request \/ WriteClosed
Intact == ~corrupt`.split("\n");
  const model = modelOfLines(lines, "CONSTANT None = None INIT Init NEXT Next INVARIANT Intact");
  expect((await check(model, bounded)).verdict).toMatchObject({ kind: "violated", property: "Intact" });
});

const numbered = String.raw`\E n \in Nodes, t \in Nat : holder' = n /\ ticket' = "tx" \o ToString(t)`;
const chosen = String.raw`\E n \in STRING, t \in Nat : holder' = n /\ ticket' = IF t = 70001 THEN "tx70001" ELSE "tx"`;
const released = String.raw`\A n \in Nodes : holder = n ~> holder = "free"`;

// Columns: the case, how the lock is taken, the fairness, the property, and the verdict.
test.each([
  ["numbered strings", numbered, "WF_vars(Release)", released, "violated"],
  ["a choice from STRING", chosen, "WF_vars(Release)", released, "violated"],
  [
    "names in records",
    numbered,
    "WF_vars(Release)",
    String.raw`\A r \in [name : Nodes] : holder = r.name ~> holder = "free"`,
    "violated",
  ],
  [
    "names in fairness",
    numbered,
    String.raw`\A n \in Nodes : WF_vars(holder = n /\ Release)`,
    String.raw`holder # "free" ~> (holder = "free" \/ ticket = "tx70001")`,
    "holds",
  ],
])("a temporal quantifier ranges over computed strings: %s", async (_, take, fairness, property, verdict) => {
  const lines = String.raw`VARIABLES holder, ticket
vars == <<holder, ticket>>
Nodes == {"node" \o ToString(i) : i \in 1..2}
Init == holder = "free" /\ ticket = "none"
Release == holder # "free" /\ ticket # "tx70001" /\ holder' = "free" /\ ticket' = "none"
Next == (holder = "free" /\ ${take}) \/ Release \/ UNCHANGED vars
Spec == Init /\ [][Next]_vars /\ ${fairness}
Live == ${property}`.split("\n");
  const answer = await check(modelOfLines(lines, "SPECIFICATION Spec PROPERTY Live"), bounded);
  expect(answer.verdict.kind).toBe(verdict);
});
