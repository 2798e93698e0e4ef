// A declared SYMMETRY hides no evaluation error, and a false alarm does not cost the reduction; see NOTE(confirmed errors).
import { expect, test } from "vitest";
import type { Options } from "../../src/commands/task/options.ts";
import { explore } from "../commands/portfolio/alone.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";

const r = String.raw;

/** At most one node has a job. The search keeps the state in which the first one has it. */
async function search(guard: string, invariant: string, symmetry: string, options: Options = {}) {
  const lines = [
    "CONSTANT Node",
    "VARIABLE inbox",
    "ASSUME TLCSet(1, 0)",
    r`Init == inbox = [n \in Node |-> <<>>]`,
    r`IsIdle == \A n \in Node : inbox[n] = <<>>`,
    r`SomeJob == IsIdle \/ \E n \in Node : Head(inbox[n]) = "job"`,
    r`Mixed == \A m, n \in Node : {<<1, inbox[m]>>, <<3, <<>>>>} # {<<2, Len(inbox[n])>>, <<3, 0>>}`,
    r`Assign(n) == IsIdle /\ inbox' = [inbox EXCEPT ![n] = <<"job">>]`,
    r`Finish(n) == inbox[n] # <<>> /\ inbox' = [inbox EXCEPT ![n] = <<>>]`,
    r`Next == \E n \in Node : Assign(n) \/ ((${guard}) = TRUE /\ Finish(n))`,
    `Inv == ${invariant}`,
    "Swaps == Permutations(Node)",
  ];
  const printed: string[] = [];
  const model = modelOfLines(lines, `CONSTANT ${nodes(3)} INIT Init NEXT Next INVARIANT Inv ${symmetry}`);
  const { verdict, details } = await explore(model, { workers: 1, onNote: (text) => printed.push(text), ...options });
  const { generated, distinct, usesSymmetry = false } = details.search ?? {};
  return { kind: verdict.kind, generated, distinct, usesSymmetry, printed };
}

const ways = [{ compile: "never" }, { compile: "always" }] as const;

test.each([
  ["TRUE", "SomeJob"],
  ["SomeJob", "TRUE"],
  ["TRUE", r`IsIdle \/ \E n \in Node : \A k \in {1} : inbox[n][k] = "job"`],
  ["TRUE", r`IsIdle \/ ~\A p \in {1, 2} \X Node : \E k \in {1} : p[1] = 1 \/ inbox[p[2]][k] # "job"`],
  ["TRUE", r`TLCGet(1) = 0 /\ SomeJob`],
  [r`PrintT(1) /\ SomeJob`, "TRUE"],
  ["TRUE", r`IsIdle \/ \E n \in Node : Assert(inbox[n] # <<>>, "empty")`],
])("the error in an image is found: guard %s, invariant %s", async (guard, invariant) => {
  const { kind } = await search(guard, invariant, "");
  expect(["evaluation-error", "assert"]).toContain(kind);
  for (const way of ways) expect((await search(guard, invariant, "SYMMETRY Swaps", way)).kind).toBe(kind);
});

test.each([
  ["TRUE", "Mixed"],
  ["Mixed", "TRUE"],
  ["TRUE", r`TLCGet(1) = 0 /\ Mixed`],
])("a false alarm changes no count: guard %s, invariant %s", async (guard, invariant) => {
  for (const way of ways)
    expect(await search(guard, invariant, "SYMMETRY Swaps", way)).toMatchObject({
      ...{ kind: "holds", usesSymmetry: true },
      ...{ generated: 5, distinct: 2 },
    });
});

test("nor does it repeat output", async () => {
  const { printed } = await search("TRUE", r`Mixed /\ \E n \in Node : PrintT("seen")`, "SYMMETRY Swaps");
  expect(printed).toEqual(['"seen"', '"seen"']);
});

test.each(["n1", "n3"])("a lazy constant set that fails only for %s is not taken for its value", async (node) => {
  const lines = [
    "CONSTANTS Node, Special",
    "VARIABLE owner",
    r`Init == owner \in Node`,
    "Next == UNCHANGED owner",
    "None == [a : {Special}, b : Nat, c : {}]",
    r`Inv == [a |-> owner, b |-> "text", c |-> 0] \notin None`,
    "Swaps == Permutations(Node)",
  ];
  const config = `CONSTANTS ${nodes(3)} Special = ${node} INIT Init NEXT Next INVARIANT Inv SYMMETRY Swaps`;
  expect((await explore(modelOfLines(lines, config), { workers: 1 })).verdict.kind).toBe("evaluation-error");
});

/** Each node posts an entry, whose second part has the kind that the first one gives. */
async function searchEntries(entries: string, symmetry: string) {
  const lines = [
    "CONSTANT Node",
    "VARIABLE posted",
    "Init == posted = {}",
    r`Next == \E n \in Node : posted' = posted \union {n}`,
    r`Inv == Cardinality(UNION {${entries} : n \in posted}) >= 0`,
    "Swaps == Permutations(Node)",
  ];
  const model = modelOfLines(lines, `CONSTANT ${nodes(3)} INIT Init NEXT Next INVARIANT Inv ${symmetry}`);
  return explore(model, { workers: 1, compile: "always" });
}

test.each([r`{<<"count", n, 1>>, <<"name", n, "a">>}`, r`{[kind |-> 1, value |-> 1], [kind |-> 2, value |-> {n}]}`])(
  "a circuit decides the states with %s",
  async (entries) => {
    const { verdict, details } = await searchEntries(entries, "SYMMETRY Swaps");
    expect(verdict.kind).toBe("holds");
    expect(details.search).toMatchObject({ usesSymmetry: true, compiled: { states: 4, trapped: 0 } });
  },
);
