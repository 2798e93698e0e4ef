// IC3 exchanges the integers that only name processes.
import { expect, test } from "vitest";
import { Minimizer } from "../../../src/proofs/certificate/invariant/minimize.ts";
import { Ic3 } from "../../../src/proofs/circuits/ic3/ic3.ts";
import { createMachine } from "../../../encodings/tla/index.ts";
import { buildSystem } from "../../../encodings/finite-domains/build-system.ts";
import { exchangesOf } from "../../../src/engines/shared/symmetry/exchanges-of.ts";
import { integerGroups } from "../../../src/proofs/circuits/symmetry/integer-groups.ts";
import { noSymmetry, guessedSymmetries } from "../../../src/proofs/circuits/symmetry/symmetry-of.ts";
import { provingOf } from "../ic3/prove-text.ts";

/** Nodes and rounds are both 1, 2 and 3, and occur in the same messages. */
const lock = ({
  listed = "1, 2, 3",
  nodes = "1..3",
  guard = "TRUE",
  invariant = "\\A m, n \\in Node : busy[m] /\\ busy[n] => m = n",
}) =>
  provingOf(
    String.raw`---- MODULE Lock ----
EXTENDS Naturals
CONSTANT Listed
VARIABLES owner, round, grants, busy
Node == ${nodes}
Init == owner = 0 /\ round = 1 /\ grants = {} /\ busy = [n \in Node |-> FALSE]
Grant(n) == (${guard}) /\ owner = 0 /\ owner' = n /\ grants' = grants \cup {<<n, round>>} /\ UNCHANGED <<round, busy>>
Enter(n) == <<n, round>> \in grants /\ busy' = [busy EXCEPT ![n] = TRUE] /\ UNCHANGED <<owner, round, grants>>
Leave(n) == busy[n] /\ round < 3 /\ round' = round + 1 /\ owner' = 0 /\ busy' = [busy EXCEPT ![n] = FALSE] /\ UNCHANGED grants
Next == \E n \in Node : Grant(n) \/ Enter(n) \/ Leave(n)
Inv == ${invariant}
====`,
    `CONSTANT Listed = {${listed}} INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE`,
  );

async function guessed(parts: Parameters<typeof lock>[0]) {
  const { problem } = lock(parts);
  const built = await buildSystem(createMachine(problem.program, "bits", {}, null), problem, () => false);
  if (built.kind !== "system") return expect.unreachable("Next bounds the variables");
  const { system } = built;
  const [symmetry, ...fallbacks] = guessedSymmetries(problem.program, system, integerGroups(problem, [], system.bits));
  return { problem, system, symmetry, fallbacks };
}

test.each(["1..3", "{1, 2, 3}", "Listed"])("exchanging the nodes %s saves queries, in IC3 only", async (nodes) => {
  const { problem, system, symmetry } = await guessed({ nodes });
  const [plain, reduced] = [noSymmetry, symmetry].map(
    ({ images }) => new Ic3(system, { images, stop: async () => false }),
  );
  await plain.run();
  const result = await reduced.run();
  if (result.kind !== "proved") return expect.unreachable(result.kind);
  expect(
    new Minimizer(system).minimize(
      result.cubes.map((cube) => [cube]),
      () => true,
    ),
  ).not.toBeNull();
  expect(reduced.progress().queries).toBeLessThan(plain.progress().queries);
  expect(exchangesOf(problem)).toEqual([]);
});

test.each(["n >= round", "n # 2 \\/ round = 1", "~busy[1]"])("nodes are not exchanged after %s", async (guard) => {
  expect((await guessed({ guard })).symmetry).toBe(noSymmetry);
});

const firstBegan = "<<CHOOSE m \\in Node : TRUE, 1>> \\in grants";

test.each([
  [`round = 3 => ${firstBegan}`, "proved"],
  ["round < 3", "violated"],
])("a wrong guess does not change the verdict: %s", async (invariant, kind) => {
  const parts = { guard: `round = 1 \\/ ${firstBegan}`, invariant };
  expect((await guessed(parts)).symmetry).not.toBe(noSymmetry);
  expect((await lock(parts).prove()).verdict.kind).toBe(kind);
});

test("model values stay symmetric after a wrong guess about integers", async () => {
  const { fallbacks } = await guessed({ listed: "p, q" });
  expect(fallbacks.map(({ groups }) => groups.length)).toEqual([1, 0]);
});
