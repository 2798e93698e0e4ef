// A claim for other sizes states its conditions, and is made only if every copy of a set and every assumption allow it.
import { expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { induct, memoryHost, prove } from "../../src/index.ts";
import { filesOf, toJson } from "../../src/commands/report/index.ts";
import { sizesLines } from "../../src/commands/report/qualifications.ts";

const r = String.raw;
type Modules = Readonly<Record<string, string>>;

/** Reads the module Root. Each module extends Naturals and FiniteSets, unless it has its own EXTENDS. */
function modelOf(modules: Modules, config: string): Model {
  const files = Object.entries(modules).map(([name, text]) => [
    `${name}.tla`,
    `---- MODULE ${name} ----\n${text.startsWith("EXTENDS") ? "" : "EXTENDS Naturals, FiniteSets\n"}${text}\n====`,
  ]);
  const cfg = `INIT Init NEXT Next INVARIANT Inv CONSTANTS ${config}`;
  return readModel({ spec: "Root.tla" }, memoryHost({ ...Object.fromEntries(files), "Root.cfg": cfg }));
}

const inductionOf = (modules: Modules, config: string): Promise<Checked> =>
  induct(modelOf(modules, config), { candidate: ["Inv"], workers: 1 });

function claimOf(answer: Checked): string {
  if (answer.verdict.kind !== "proved") return answer.verdict.kind;
  const [line] = sizesLines(answer.verdict, answer);
  return line.startsWith("No claim") ? "none" : line.replace("This also holds for any number of elements in ", "");
}

/** At most one node is down. */
const spec = (fact = "TRUE"): string => r`VARIABLE down
Init == down = {}
Next == \E n \in Node : down' = {n}
Inv == down \in SUBSET Node /\ Cardinality(down) <= 1 /\ (${fact})`;
const twoUp = r`\E p, s \in Node \ down : p # s`;
const three = "Node = {a, b, c}";
const abc = "a = a b = b c = c";
const toolbox = "EXTENDS Base CONSTANTS a, b, c MCNode == {a, b, c}";
const tie = "CONSTANTS Node, N ASSUME N = Cardinality(Node) Ok == N > 0";

test.each([
  ["ASSUME IsFiniteSet(Node) /\\ N > 0", "TRUE", "Node, as long as no set is empty."],
  ["", "N > 1", "Node, as long as no set is empty, and N keeps its value."],
  ["ASSUME B \\in Node", "TRUE", "Node, as long as Node contains b, and B keeps its value."],
  [
    "",
    "down # {A, B}",
    "Node, as long as Node has at least 2 elements, including a and b, and A and B keep their values.",
  ],
  ["ASSUME Cardinality(Node) >= N", twoUp, "Node, as long as Node has at least 3 elements, and N keeps its value."],
  ["Size == Cardinality(Node) ASSUME Size > 1", "TRUE", "Node, as long as Node has at least 2 elements."],
  ["ASSUME Cardinality(Node) > 1", twoUp, "none"],
  ["ASSUME Cardinality(Node) < 5", "TRUE", "none"],
  ["ASSUME Cardinality(Node) % 2 = 1", "TRUE", "none"],
  ["ASSUME N = Cardinality(Node)", "TRUE", "none"],
  ["AXIOM N = Cardinality(Node)", "TRUE", "none"],
  ["Slot == 1..3 ASSUME Cardinality(Slot) = Cardinality(Node)", "TRUE", "none"],
  ["Q == {{A}} ASSUME N > Cardinality(Q)", "TRUE", "none"],
  [
    "Q == {{A}}",
    r`\A q \in Q : q \subseteq Node`,
    "Node, and any subsets in Q that intersect as these do, as long as no set is empty.",
  ],
  ["INSTANCE Tie", "TRUE", "none"],
  ["T(S) == INSTANCE Tie WITH Node <- S", "T(Node)!Ok", "none"],
  ["T(k) == INSTANCE Tie WITH N <- k", "T(3)!Ok", "none"],
  ["T(k) == INSTANCE Outer", "T(0)!Fine", "none"],
  ["", "LET T == INSTANCE Tie IN T!Ok", "none"],
  ["T(k) == INSTANCE Tie WITH Node <- 1..3", "T(0)!Ok", "Node, as long as no set is empty, and N keeps its value."],
  [r`ASSUME Node # {} /\ Cardinality(Node) \in Nat`, "TRUE", "Node, as long as no set is empty."],
  [r`Size == Cardinality(Node) ASSUME Size \in Nat \ {0, 1}`, "TRUE", "Node, as long as Node has at least 2 elements."],
  [r`ASSUME Cardinality(Node) \in Nat \ {4}`, "TRUE", "none"],
  [r`ASSUME Cardinality(Node) \in 1..3`, "TRUE", "none"],
  ["INSTANCE TLC ASSUME PrintT(Node)", "TRUE", "Node, as long as no set is empty."],
  ["ASSUME Cardinality(Node) < 20000", "TRUE", "none"],
  ["", r`Cardinality(Node \union down) < 100`, "none"],
])("with %j and the conjunct %s, the claim is: %s", async (text, fact, claim) => {
  const Outer = "CONSTANTS Node, N INSTANCE Tie Fine == TRUE";
  const modules = { Tie: tie, Outer, Root: `CONSTANTS Node, N, A, B ${text}\n${spec(fact)}` };
  expect(claimOf(await inductionOf(modules, `${three} N = 3 A = a B = b`))).toBe(claim);
});

test.each([
  [r`ASSUME Node \subseteq STRING /\ "none" \notin Node`, "Node, as long as no set is empty."],
  [r`Client == {"x", "y"} ASSUME Node \intersect Client = {}`, "Node and Client, as long as no set is empty."],
  [r`ASSUME Node \intersect {s \in STRING : Len(s) > 1} = {}`, "none"],
  [r`AXIOM ("" \o "a") \notin Node`, "none"],
])("for a set of strings with %s, the claim is: %s", async (text, claim) => {
  const Root = `EXTENDS Naturals, FiniteSets, Sequences Node == {"a", "b"} ${text}\n${spec()}`;
  expect(claimOf(await inductionOf({ Root }, ""))).toBe(claim);
});

test.each([
  [r`"m4" \notin Node`, 'Node, as long as Node does not contain "m4", and no set is empty.'],
  [
    r`\A x \in Node \union {"z", "y"} : x \in down => x \in Node`,
    'Node, as long as Node does not contain "y" or "z", and no set is empty.',
  ],
  [r`("" \o "a") \in Node`, "none"],
])("for a set of strings and the conjunct %s, the claim is: %s", async (fact, claim) => {
  const Root = `EXTENDS Naturals, FiniteSets, Sequences Node == {"a", "b"}\n${spec(fact)}`;
  expect(claimOf(await inductionOf({ Root }, ""))).toBe(claim);
});

test("the claim names no constant of the certificate", async () => {
  const { request, host } = modelOf({ Root: `CONSTANT Node ${spec()}` }, three);
  const model = readModel({ ...request, invariants: ["Inv", r`c \in Node`] }, host);
  expect(claimOf(await prove(model, { workers: 1 }))).toBe("Node, as long as Node contains c.");
});

const common = "CONSTANTS a, b, c Node == {a, b, c}";

test.each<[string, Modules, string]>([
  [
    "the Toolbox's set is just large enough",
    { Base: `CONSTANT Node ${spec(twoUp)}`, Root: toolbox },
    `${abc} Node <- MCNode`,
  ],
  ["an instance ties a set of strings", { Tie: tie, Root: `Node == {"a", "b"} N == 2 INSTANCE Tie ${spec()}` }, ""],
  [
    "a set has a copy",
    { Common: common, Root: `EXTENDS Common L == INSTANCE Common ${spec("Cardinality(L!Node) < 4")}` },
    abc,
  ],
  [
    "a set has a copy in a LET",
    { Common: common, Root: `EXTENDS Common ${spec("LET L == INSTANCE Common IN Cardinality(L!Node) < 4")}` },
    abc,
  ],
  ["a subexpression copies a set", { Root: `${common} ${spec("Cardinality(Node!:) < 4")}` }, abc],
  ["a subexpression selects an element", { Root: `${common} ${spec("Node!1 = a")}` }, abc],
  [
    "quorums have a copy",
    {
      Common: "CONSTANTS Node, a Quorum == {{a}}",
      Root: `EXTENDS Common ${spec(r`LET L == INSTANCE Common IN Quorum # {} /\ \A q \in L!Quorum : a \in q`)}`,
    },
    `${three} a = a`,
  ],
  [
    "the name of a set means another definition",
    { Base: `CONSTANT Node ${spec()}`, Root: 'Node == 1..2 VARIABLE down INSTANCE Base WITH Node <- {"a", "b"}' },
    "",
  ],
])("there is no claim if %s", async (_, modules, config) => {
  expect(claimOf(await inductionOf(modules, config))).toBe("none");
});

test.each([
  [1, { sets: ["MCNode"], quorums: [] }, "Node # {}"],
  [2, undefined, r`\E q, r \in Node : q # r`],
])("JSON and the TLAPS proof state the least size %i", async (minSize, anySize, fact) => {
  const Base = `CONSTANTS Node, N ASSUME Cardinality(Node) >= N ${spec("N > 0")}`;
  const answer = await inductionOf({ Base, Root: `${toolbox} MCN == ${minSize}` }, `${abc} Node <- MCNode N <- MCN`);
  const sizeClaim = { sets: [{ name: "MCNode", minSize, contains: [] }], quorums: [], fixed: ["N"] };
  expect({ anySize: undefined, ...toJson(answer) }).toMatchObject({ anySize, sizeClaim });
  const theorem = filesOf(answer, new Date(0), new Date(0)).find(({ name }) => name === "Root_theorem.tla");
  expect(theorem?.text).toContain(`ASSUME Constants ==\n  /\\ ${fact}\n  /\\ IsFiniteSet(Node)\n  /\\ N = MCN\n\n`);
});

test("the claim and the certificate call a set of the Toolbox by the name of its constant", async () => {
  const name = "const_170000000000012000";
  const Base = r`CONSTANT Node VARIABLE down
Init == down = {} Next == \E n \in Node : down' = {n} Inv == \A p, s \in down : p = s`;
  const model = modelOf({ Base, Root: toolbox.replace("MCNode", name) }, `${abc} Node <- ${name}`);
  const answer = await prove(model, { workers: 1 });
  expect(claimOf(answer)).toBe("Node, as long as no set is empty.");
  expect(answer.details.certificate?.text).toContain(r`down \in SUBSET Node`);
});

test("in the Toolbox's layout, the claim names the constants of symmetric nodes and of their quorums", async () => {
  const Base = `CONSTANTS Node, Quorum ${spec(r`\A q \in Quorum : q \subseteq Node`)}`;
  const Root = `EXTENDS Base, TLC CONSTANTS a, b, c
const_1 == {a, b, c} const_2 == {{a, b}, {a, c}, {b, c}} symm_3 == Permutations(const_1)`;
  expect(claimOf(await inductionOf({ Base, Root }, `${abc} Node <- const_1 Quorum <- const_2`))).toBe(
    "Node, and any subsets in Quorum that intersect as these do, as long as no set is empty.",
  );
});

test("a proof stands if the search for a more general invariant cannot enumerate Nat", async () => {
  const Root = r`CONSTANTS Node, Quorum VARIABLE down
Init == down = {} Next == \E q \in Quorum : down' = q
Inv == down \in SUBSET Node /\ Cardinality(down) < 3 /\ \A n \in Nat : n = 2 => Cardinality(down) <= n`;
  const model = modelOf({ Root }, `${three} Quorum = {{a, b}, {a, c}, {b, c}}`);
  expect(claimOf(await prove(model, { workers: 1, strategies: ["lemmas"] }))).toBe("none");
});

test("the claim covers no goal", async () => {
  const model = modelOf({ Root: `CONSTANT Node ${spec()} Spare == ${twoUp}` }, `${three} _POSSIBLE Spare`);
  expect(claimOf(await prove(model, { workers: 1 }))).toMatch(/^The invariants also hold for any number/);
});

test("the proof of a smaller model is not carried over by the name of another set", async () => {
  const modules = {
    Pool: r`Id == {"a", "b", "c", "d", "e", "f"} VARIABLE busy Next == \E i \in Id : busy' = busy \union {i}`,
    Host: "VARIABLE busy P == INSTANCE Pool",
    Ports: 'Id == {"in", "out"}',
    Root: r`VARIABLE busy H == INSTANCE Host P == INSTANCE Ports
Init == busy = {} Next == H!P!Next Inv == P!Id # {} /\ Cardinality(busy) <= 4`,
  };
  const answer = await prove(modelOf(modules, ""), { workers: 1, strategies: ["smaller"], crossCheck: false });
  expect(answer.verdict.kind).toBe("unknown");
});

const unproved = { status: "unchecked", reason: "part of the candidate, which was not proved to be an invariant" };

test.each([
  [["Inv", "Idle"], undefined, unproved],
  [["Wrong"], ["Fine"], unproved],
  [["Right"], ["Fine"], { status: "proved" }],
])("an invariant within the candidate %j is part of the induction", async (candidate, safety, result) => {
  const Root = r`CONSTANT Node ${spec()}
Idle == down = {} Fine == down # Node Wrong == Inv /\ Idle Right == Inv /\ Fine`;
  const { obligations } = await induct(modelOf({ Root }, three), { candidate, safety, workers: 1 });
  expect(obligations?.find(({ name }) => name === "Inv")?.result).toMatchObject(result);
});
