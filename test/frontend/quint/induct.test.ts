// `induct` takes the domains of a Quint spec from its declared types, and writes its conjectures in Quint.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { induct, readModel, toText } from "../../../src/index.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { hasQuint, useOwnCache } from "./quint.ts";

useOwnCache();
const source = readFileSync(new URL("induct.qnt", import.meta.url), "utf8");

async function run(main: string, candidate: readonly string[], text = source) {
  const spec = join(temporaryFolder({ "induct.qnt": text }), "induct.qnt");
  const answer = await induct(await readModel({ spec, main, invariants: candidate }), { candidate, workers: 1 });
  const conjectures = answer.details.induction?.suggestions?.lemmas ?? [];
  return { verdict: answer.verdict.kind, text: toText(answer, { color: false, width: 200 }), conjectures };
}

describe.runIf(hasQuint)("induct on Quint", () => {
  test.each([
    ["gate", "alone", 'each str is in Set("blue", "red")'],
    ["desks", "distinct", 'desk.keys() == Set("a", "b")'],
  ])("%s needs no types, and its conjectures complete the proof", async (main, invariant, fact) => {
    const weak = await run(main, [invariant]);
    expect([weak.verdict, weak.text]).toEqual(["violated", expect.stringContaining(`\n  ${fact}\n`)]);
    const definitions = weak.text.match(/^val Lemma.*/gm) ?? [];
    expect(definitions[0]).toContain(`val Lemma1 = ${weak.conjectures[0].text}`);
    const pasted = source.replace(`val ${invariant} `, `${definitions.join("\n")}\n  $&`);
    expect((await run(main, [invariant, ...weak.conjectures.map(({ name }) => name)], pasted)).verdict).toBe("proved");
  });

  test("a string that is also the name of a field gets a fact of its own", async () => {
    const doors = `module doors {
      var mode: str
      var door: { open: bool, who: str }
      action init = all { mode' = "open", door' = { open: true, who: "ann" } }
      action step = all { mode' = "shut", door' = { open: false, who: "ann" } }
      val fine = door.open implies mode == "open"
    }`;
    expect((await run("doors", ["fine"], doors)).text).toContain(
      'mode is in Set("ann", "open", "shut")\n  each other str is in Set("ann", "shut")',
    );
  });

  test.each([
    ['"OUT_OF_GAS"', "proved"],
    ['if (fuel == 0) "END_OF_FILE" else "PROOF_OF_WORK"', "proved"],
  ])("the string %s is a str", async (status, verdict) => {
    const meter = `module meter {
      var fuel: int
      var status: str
      action init = all { fuel' = 3, status' = "RUNNING" }
      action step = all { fuel' = if (fuel > 0) fuel - 1 else 0, status' = ${status} }
      val nonNegative = fuel >= 0
    }`;
    expect((await run("meter", ["nonNegative"], meter)).verdict).toBe(verdict);
  });

  test.each(['{"a", "b"}', "{1, 2}"])("an uninterpreted type has the values of its constant %s", async (nodes) => {
    const text = `module ring {
      type NODE
      const NODES: Set[NODE]
      var seen: Set[NODE]
      var n: int
      action init = all { seen' = Set(), n' = 0 }
      action step = { nondet p = NODES.oneOf()  all { seen' = seen.union(Set(p)), n' = 1 } }
      val small = n <= 1
    }`;
    const spec = join(temporaryFolder({ "ring.qnt": text }), "ring.qnt");
    const model = await readModel({ spec, invariants: ["small"], constants: [`NODES=${nodes}`] });
    expect((await induct(model, { candidate: ["small"], workers: 1 })).verdict.kind).toBe("proved");
  });

  test("a map that grows has some of the sampled keys", async () => {
    const { verdict, text } = await run("ledger", ["allTrue"]);
    expect([verdict, text]).toEqual(["proved", expect.stringContaining("seen.keys().subseteq(Set(1, 2))")]);
  });

  test("keys that the sample has missed give no proof and no counterexample", async () => {
    const { verdict, text } = await run("late", ["started"]);
    expect([verdict, text]).toEqual(["unknown", expect.stringContaining("a new key")]);
  });
});
