// LOCAL definitions: the module of a certificate extends the spec and does not see them.
import { expect, test } from "vitest";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { prove } from "../commands/portfolio/alone.ts";

const color = `---- MODULE Spec ----
LOCAL Color == {"red", "green"}
VARIABLE x
Init == x \\in Color
Next == x' \\in Color
Inv == x # "blue"
====
`;

const election = `---- MODULE Spec ----
CONSTANTS Node, Quorum, None
VARIABLES votes, leader
LOCAL Wins(n) == \\E Q \\in Quorum : \\A m \\in Q : votes[m] = n
Init == votes = [n \\in Node |-> None] /\\ leader = {}
Vote(n, m) == votes[n] = None /\\ votes' = [votes EXCEPT ![n] = m] /\\ UNCHANGED leader
Become(n) == Wins(n) /\\ leader' = leader \\union {n} /\\ UNCHANGED votes
Next == \\E n, m \\in Node : Vote(n, m) \\/ Become(n)
Inv == \\A a, b \\in leader : a = b
====
`;
const nodes = ["Node = {a, b, c}", "None = None", "Quorum = {{a, b}, {b, c}, {a, c}}"];

test.each([
  // Columns: the LOCAL definition, the spec, and its constants.
  ["a set", color, []],
  ["the guard of an action", election, nodes],
])("a spec is proved although %s is LOCAL", async (_, spec, constants) => {
  const model = readModel(
    { spec: "Spec.tla", invariants: ["Inv"], constants, deadlock: false },
    memoryHost({ "Spec.tla": spec }),
  );
  expect((await prove(model)).verdict.kind).toBe("proved");
});
