// A spec behind an INSTANCE is proved as the spec itself is, by each strategy that builds candidates from its text.
import { expect, test } from "vitest";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { prove } from "../commands/portfolio/alone.ts";

/** An election by majority, whose proof for any size needs the guard of Seat. */
const ballot = String.raw`EXTENDS FiniteSets, Naturals
CONSTANT S
VARIABLES x, y
LOCAL Backers(c) == {m \in S : c \in x[m]}
Init == x = [m \in S |-> {}] /\ y = {}
Back(m, c) == x[m] = {} /\ x' = [x EXCEPT ![m] = {c}] /\ UNCHANGED y
Seat(c) == 2 * Cardinality(Backers(c)) > Cardinality(S) /\ y' = y \cup {c} /\ UNCHANGED x
Next == \E c \in S : Seat(c) \/ \E m \in S : Back(m, c)
Inv == \A a, b \in y : a = b`;

/** Only a conjunct of a predicate is inductive, and its bound variable is a name of the wrappers. */
const stated = String.raw`EXTENDS Integers
CONSTANT S
VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x' = x + 2 /\ y' = x
Hints == x \in Int /\ y \in Int /\ x < 9 /\ \A First \in {x, y} : First % 2 = 0
Inv == y # 7`;

/** Unbounded counters, whose proof needs a mined linear lemma. */
const counters = String.raw`EXTENDS Naturals
CONSTANT S
VARIABLES x, y
Init == x = [p \in S |-> 0] /\ y = 0
Next == \E p \in S : x' = [x EXCEPT ![p] = @ + 1] /\ y' = y + 1
Inv == \A p \in S : \A q \in S \ {p} : x[p] + x[q] <= y`;

const forwarded = (path: string): string => `First == ${path}Init\nStep == ${path}Next\nSafe == ${path}Inv`;

/** The root modules: each instantiates the spec in a different way. */
const roots = {
  named: `VARIABLES x, y\nM == INSTANCE Inner\n${forwarded("M!")}`,
  renaming: `VARIABLES u, v\nINSTANCE Inner WITH x <- u, y <- v\n${forwarded("")}`,
  LOCAL: `VARIABLES x, y\nLOCAL M == INSTANCE Inner WITH x <- y, y <- x\n${forwarded("M!")}`,
  parameterized: `VARIABLES x, y\nM(T) == INSTANCE Inner WITH S <- T\n${forwarded("M(S)!")}`,
};
/** For each strategy, a spec that it can prove. */
const inners = { guards: ballot, houdini: stated, mining: counters, samples: ballot };

/** Pairs of a strategy and a kind of instance. */
const rows = [
  ["guards", "named"],
  ["houdini", "renaming"],
  ["mining", "LOCAL"],
  ["guards", "parameterized"],
  ["guards", "renaming"],
  ["guards", "LOCAL"],
  ["houdini", "named"],
  ["houdini", "LOCAL"],
  ["mining", "named"],
  ["mining", "renaming"],
  ["mining", "parameterized"],
  ["samples", "named"],
  ["samples", "renaming"],
  ["samples", "LOCAL"],
  ["samples", "parameterized"],
] as const;

test.each(rows)("%s proves a spec behind a %s instance", async (strategy, kind) => {
  const files = {
    "Root.tla": `---- MODULE Root ----\nCONSTANT S\n${roots[kind]}\n====`,
    "Root.cfg": "INIT First NEXT Step INVARIANT Safe CONSTANT S = {a, b, c} CHECK_DEADLOCK FALSE",
    "Inner.tla": `---- MODULE Inner ----\n${inners[strategy]}\n====`,
  };
  const model = readModel({ spec: "Root.tla" }, memoryHost(files));
  // clauses over the state bits do not generalize, so the attempt is skipped
  const { verdict } = await prove(model, { strategies: [strategy], workers: 1, besideOthers: strategy === "samples" });
  expect(verdict).toMatchObject({ kind: "proved", ...(strategy === "guards" && { anySize: { sets: ["S"] } }) });
});

test("a set of strings in a named instance may have any size", async () => {
  const files = {
    "Root.tla": `---- MODULE Root ----\n${roots.named}\n====`,
    "Inner.tla": String.raw`---- MODULE Inner ----
VARIABLES x, y
S == {"a", "b", "c"}
Init == x = {} /\ y = {}
Next == \E p \in S : x' = x \cup {p} /\ y' = x
Inv == y \subseteq x
====`,
  };
  const model = readModel({ spec: "Root.tla", init: "First", next: "Step", invariants: ["Safe"] }, memoryHost(files));
  expect((await prove(model, { workers: 1 })).verdict).toMatchObject({ kind: "proved", anySize: { sets: ["M!S"] } });
});

test("quorums that a named instance lists may be any intersecting sets", async () => {
  const constants = "CONSTANTS S, a, b, c";
  const files = {
    "Root.tla": `---- MODULE Root ----\n${constants}\n${roots.named}\n====`,
    "Root.cfg": "INIT First NEXT Step INVARIANT Safe CONSTANTS S = {a, b, c} a = a b = b c = c CHECK_DEADLOCK FALSE",
    "Inner.tla": String.raw`---- MODULE Inner ----
${constants}
VARIABLES x, y
Quorum == {{a, b}, {a, c}, {b, c}}
Init == x = {} /\ y = {}
Next == \E p \in S \ (x \cup y) : (x' = x \cup {p} /\ y' = y) \/ (y' = y \cup {p} /\ x' = x)
Inv == x \subseteq S /\ y \subseteq S /\ x \cap y = {} /\ ~ \E Q, R \in Quorum : Q \subseteq x /\ R \subseteq y
====`,
  };
  const model = readModel({ spec: "Root.tla" }, memoryHost(files));
  const { verdict } = await prove(model, { strategies: ["inductive"], workers: 1 });
  expect(verdict).toMatchObject({ kind: "proved", anySize: { sets: ["S"], quorums: ["M!Quorum"] } });
});
