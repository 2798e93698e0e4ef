// The TLAPS proofs that Talus writes. They are parsed here, but not checked by TLAPS.
import { expect, test } from "vitest";
import type { Answer } from "../../../../src/commands/answer/index.ts";
import { filesOf } from "../../../../src/commands/report/index.ts";
import { induct, memoryHost, prove } from "../../../../src/index.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";

const spec = `---- MODULE Election ----
EXTENDS FiniteSets, Naturals
CONSTANTS Node, None
VARIABLES vote, leaders
Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}
Init ==
  /\\ vote = [n \\in Node |-> None]
  /\\ leaders = {}
Vote(n, m) ==
  /\\ vote[n] = None
  /\\ vote' = [vote EXCEPT ![n] = m]
  /\\ UNCHANGED leaders
Win(n) ==
  /\\ \\E Q \\in Majority : \\A m \\in Q : vote[m] = n
  /\\ leaders' = leaders \\union {n}
  /\\ UNCHANGED vote
Step(n) == Win(n) \\/ \\E m \\in Node : Vote(n, m)
Next == \\E n \\in Node : Step(n)
vars == <<vote, leaders>>
Spec == Init /\\ [][Next]_vars
OneLeader == \\A n, m \\in leaders : n = m
Inv ==
  /\\ vote \\in [Node -> Node \\union {None}]
  /\\ leaders \\in SUBSET Node
  /\\ \\A n \\in leaders : \\E Q \\in Majority : \\A m \\in Q : vote[m] = n
====`;
const config = `SPECIFICATION Spec
INVARIANT OneLeader
CHECK_DEADLOCK FALSE
CONSTANTS Node = {n1, n2, n3}
None = None`;
const texts = { "Election.tla": spec, "Election.cfg": config };

/** Returns the text of the proof module, after checking that it parses without errors. */
function theoremIn(answer: Answer): string | undefined {
  const files = filesOf(answer, new Date(0), new Date(0));
  const found = files.find(({ name }) => name.endsWith("_theorem.tla"));
  if (found === undefined) return undefined;
  const all = { ...texts, ...Object.fromEntries(files.map(({ name, text }) => [name, text])) };
  const { diagnostics } = readModel({ spec: found.name, config: "Election.cfg" }, memoryHost(all));
  expect(diagnostics.filter((d) => d.severity === "error")).toEqual([]);
  return found.text;
}

test("a given inductive invariant for any number of nodes gets a TLAPS proof", async () => {
  const answer = await induct(readModel({ spec: "Election.tla" }, memoryHost(texts)), { candidate: ["Inv"] });
  await expect(theoremIn(answer)).toMatchFileSnapshot("golden/Election_theorem.tla");
});

test("an inferred invariant gets a TLAPS proof", async () => {
  const answer = await prove(readModel({ spec: "Election.tla" }, memoryHost(texts)));
  const text = theoremIn(answer);
  expect(text).toContain("EXTENDS Election_proof, TLAPS");
  expect(text).toContain("THEOREM Spec => []OneLeader");
});

test("a PlusCal algorithm gets a TLAPS proof", async () => {
  const algorithm = `---- MODULE Mutex ----
CONSTANT Proc
(* --algorithm Mutex
variable lock = FALSE;
process p \\in Proc
begin
  enter: await ~lock; lock := TRUE;
  leave: lock := FALSE; goto enter;
end process;
end algorithm; *)
Types == lock \\in BOOLEAN /\\ pc \\in [Proc -> {"enter", "leave"}]
====`;
  const host = memoryHost({ "Mutex.tla": algorithm });
  const model = readModel({ spec: "Mutex.tla", constants: ["Proc = {a, b}"], init: "Init", next: "Next" }, host);
  const answer = await induct(model, { candidate: ["Types"], safety: [] });
  expect(answer.details.theorem?.text).toContain("ASSUME NEW self \\in Proc, enter(self)\n");
});

test("the proof's bound variables do not clash with the spec's names", async () => {
  const lock = `---- MODULE Lock ----
EXTENDS FiniteSets, Naturals
CONSTANT q
VARIABLES x, r
Init == x = {} /\\ r = "nobody"
Next == \\E n \\in q : r = "nobody" /\\ r' = n /\\ x' = {n}
Inv == x \\in SUBSET q /\\ r \\in q \\union {"nobody"} /\\ \\A n \\in x : r = n
Mutex == Cardinality(x) <= 1
====`;
  const host = memoryHost({ "Lock.tla": lock });
  const model = readModel({ spec: "Lock.tla", constants: ["q = {a, b}"], init: "Init", next: "Next" }, host);
  const { details } = await induct(model, { candidate: ["Inv"], safety: ["Mutex"] });
  const text = details.theorem?.text ?? "";
  // q, r and x are taken, so the proof binds y
  expect(text).toContain(String.raw`\A y \in q : y \notin STRING`);
  const withTheorem = memoryHost({ "Lock.tla": lock, "Lock_theorem.tla": text });
  const { diagnostics } = readModel({ spec: "Lock_theorem.tla", constants: ["q = {a, b}"] }, withTheorem);
  expect(diagnostics.filter((d) => d.severity === "error")).toEqual([]);
});

test("behind an instance, the proof uses the names of the root module", async () => {
  const root = `---- MODULE Root ----
CONSTANTS Member, None
VARIABLES n, chosen
E == INSTANCE Election WITH Node <- Member, vote <- n, leaders <- chosen
Spec == E!Spec
====`;
  const files = {
    ...texts,
    "Root.tla": root,
    "Root.cfg": "SPECIFICATION Spec CONSTANTS Member = {a, b, c} None = None",
  };
  const model = readModel({ spec: "Root.tla", deadlock: false }, memoryHost(files));
  const text = (await induct(model, { candidate: ["E!Inv"], safety: ["E!OneLeader"] })).details.theorem?.text ?? "";
  // the root module has a variable n, so the bound n is renamed
  expect(text).toContain("ASSUME NEW n_2 \\in Member, NEW m \\in Member, E!Vote(n_2, m)\n");
  const withTheorem = readModel(
    { spec: "Root_theorem.tla", config: "Root.cfg" },
    memoryHost({ ...files, "Root_theorem.tla": text }),
  );
  expect(withTheorem.diagnostics.filter((d) => d.severity === "error")).toEqual([]);
});

test.each([
  ["Init <- Empty", "Init == s = Node\nEmpty == s = {}\nLOCAL Next == Add"],
  ["Next <- Add", "LOCAL Init == s = {}\nLOCAL Next == FALSE"],
  ["Init <- Empty", "LOCAL Init == s = Node\nLOCAL Empty == s = {}\nNext == Add"],
])("a proof stands if %s replaces a definition that is not constant (%#)", async (entry, definitions) => {
  const text = String.raw`---- MODULE Join ----
CONSTANT Node
VARIABLE s
Add == \E n \in Node : s' = s \union {n}
${definitions}
Inv == s \subseteq Node
====`;
  const host = memoryHost({
    "Join.tla": text,
    "Join.cfg": `INIT Init NEXT Next INVARIANT Inv CONSTANTS Node = {a, b} ${entry}`,
  });
  const answer = await prove(readModel({ spec: "Join.tla" }, host), { workers: 1 });
  expect(answer.verdict).toMatchObject({ kind: "proved", anySize: expect.anything() });
});
