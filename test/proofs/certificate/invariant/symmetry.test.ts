// IC3 learns symmetric clauses, and the certificate states each orbit as one quantified formula.
import { describe, expect, test } from "vitest";
import { certificate } from "../../../../src/proofs/certificate/invariant/certificate.ts";
import { Ic3 } from "../../../../src/proofs/circuits/ic3/ic3.ts";
import { Minimizer } from "../../../../src/proofs/certificate/invariant/minimize.ts";
import { guessedSymmetries } from "../../../../src/proofs/circuits/symmetry/symmetry-of.ts";
import { createMachine } from "../../../../encodings/tla/index.ts";
import { buildSystem } from "../../../../encodings/finite-domains/build-system.ts";
import { withTuning } from "../../../override-tuning.ts";
import { provingOf } from "../../ic3/prove-text.ts";

/** Readers request books, and a slip links a reader to a book. The clauses mention values of all three sets. */
const library = `---- MODULE Library ----
CONSTANTS Reader, Book, Slip
VARIABLES asked, reader, book, lent
Init == asked = {} /\\ reader = {} /\\ book = {} /\\ lent = {}
Ask(r, b) == asked' = asked \\union {<<r, b>>} /\\ UNCHANGED <<reader, book, lent>>
Write(r, b, s) ==
  /\\ <<r, b>> \\in asked /\\ \\A q \\in Reader : <<s, q>> \\notin reader
  /\\ reader' = reader \\union {<<s, r>>} /\\ book' = book \\union {<<s, b>>} /\\ UNCHANGED <<asked, lent>>
Lend(r, b, s) ==
  /\\ <<s, r>> \\in reader /\\ <<s, b>> \\in book
  /\\ lent' = lent \\union {<<r, b>>} /\\ UNCHANGED <<asked, reader, book>>
Next == \\E r \\in Reader, b \\in Book, s \\in Slip : Ask(r, b) \\/ Write(r, b, s) \\/ Lend(r, b, s)
Inv == lent \\subseteq asked
====
`;
const config = `INIT Init
NEXT Next
INVARIANT Inv
CONSTANTS
  Reader = {r1, r2, r3}
  Book = {b1, b2, b3}
  Slip = {s1, s2}
`;

describe("IC3 with symmetry", () => {
  // the group has 3! * 3! * 2! = 72 permutations, so only the first limit is sure to admit all images of a clause
  test.each([
    { limit: 500, isSymmetric: true },
    { limit: 30, isSymmetric: false },
    { limit: 10, isSymmetric: false },
    { limit: 1, isSymmetric: false },
  ])("its clauses are inductive with at most $limit images of each", async ({ limit, isSymmetric }) => {
    const { problem } = provingOf(library, config);
    const built = await buildSystem(createMachine(problem.program, "bits", {}, null), problem, () => false);
    if (built.kind !== "system") return expect.unreachable("Next bounds the sets");
    const [{ images }] = guessedSymmetries(problem.program, built.system, [], limit);
    const result = await new Ic3(built.system, { images, stop: () => Promise.resolve(false) }).run();
    if (result.kind !== "proved") return expect.unreachable(`the invariant holds, and not: ${result.kind}`);
    const needed = new Minimizer(built.system).minimize(
      result.cubes.map((c) => [c]),
      () => true,
    );
    expect(needed, "the clauses are inductive").not.toBeNull();
    expect(result.isSymmetric).toBe(isSymmetric);
  });
});

test.each([0, 3, 300])("a certificate is valid if time runs out after %i queries", async (limit) => {
  const { problem, recheck } = provingOf(library, config);
  const { program } = problem;
  const built = await buildSystem(createMachine(program, "bits", {}, null), problem, () => false);
  if (built.kind !== "system") return expect.unreachable("Next bounds the sets");
  const { system } = built;
  const [symmetry] = guessedSymmetries(program, system);
  const result = await new Ic3(system, { images: symmetry.images, stop: () => Promise.resolve(false) }).run();
  if (result.kind !== "proved") return expect.unreachable(`the invariant holds, and not: ${result.kind}`);
  let queries = 0;
  const text = certificate({
    program,
    variables: program.variables,
    system,
    counters: new Map(),
    cubes: result.cubes,
    symmetry,
    lemmas: [],
    isReadable: true,
    hasTime: () => queries++ < limit,
    definitions: [],
    named: [],
    taken: new Set([...program.definitions, ...program.variables].map((d) => d.name)),
    properties: ["Inv"],
    within: [],
  });
  if (text === null) return expect.unreachable("what is proved can be written");
  expect((await recheck(text)).proved).toBe(true);
});

/** Returns the conjuncts of the certificate that follow its type invariant `Shape`, each on one line. */
async function clausesOf(spec: string, constants: string): Promise<readonly string[]> {
  const {
    details: { certificate },
  } = await provingOf(spec, constants).prove();
  const [, body = ""] = certificate?.text.split("  /\\ Shape\n") ?? [];
  return body
    .split("\n====")[0]
    .split(/\n {2}(?=\/\\ )/)
    .map((c) => c.trim().replaceAll(/\s+/g, " "));
}

const lock = `---- MODULE Lock ----
EXTENDS Integers, FiniteSets
CONSTANT P
VARIABLE in
Init == in = {}
Next == \\E p \\in P : in' = IF in = {} THEN {p} ELSE in \\ {p}
Inv == Cardinality(in) < 2
====
`;

test.each<[string, string, string, readonly string[]]>([
  // Columns: the case, the spec, its configuration, and the conjuncts of the certificate.
  [
    "values of some of the sets",
    library,
    config,
    [
      "/\\ \\A r \\in Reader, b \\in Book : <<r, b>> \\in lent => <<r, b>> \\in asked",
      "/\\ \\A r \\in Reader, b \\in Book, s \\in Slip : <<s, r>> \\in reader /\\ <<s, b>> \\in book" +
        " => <<r, b>> \\in asked",
      "/\\ \\A r, s, t \\in Reader, b \\in Book, u \\in Slip : r # s /\\ r # t /\\ s # t /\\ <<u, b>> \\in book" +
        " => <<u, r>> \\in reader \\/ <<u, s>> \\in reader \\/ <<u, t>> \\in reader",
    ],
  ],
  [
    "elements of one set",
    lock,
    "INIT Init\nNEXT Next\nINVARIANT Inv\nCONSTANT P = {p1, p2, p3, p4}\n",
    ["/\\ \\A p, q \\in P : p \\in in /\\ q \\in in => p = q"],
  ],
])("clauses that differ by %s are written as one", async (_, spec, constants, expected) => {
  expect(await clausesOf(spec, constants)).toEqual(expected);
});

test.each([0.001, 1])("many clauses are minimized by orbits, and stay inductive if that gets %s s", async (seconds) => {
  const { prove, notes } = provingOf(library, config);
  const overrides = { "clauses.many": 1, "clauses.minimizing.seconds": seconds, "clauses.minimizing.share": 0.001 };
  const { verdict, details } = await withTuning(overrides, () => prove());
  expect(verdict.kind).toBe("proved");
  expect(details.certificate?.text).toContain("\\A r \\in Reader, b \\in Book");
  expect(notes.join()).not.toContain("rejected");
});
