// Model values are ordered as in TLC, separately for each model.
import { expect, test } from "vitest";
import { sweep } from "../../src/commands/api/sweep.ts";
import { printValue } from "../../src/core/value/index.ts";
import { type Checked, check, explore, type Model, memoryHost, readModel } from "../../src/index.ts";

const r = String.raw;

/** Builds a model whose first step stores a CHOOSE from `set` in x. That violates the invariant, so the trace shows
 *  which value is the least. */
function chooser(constants: string, set = "S", definitions = ""): Promise<Model> {
  const module = r`---- MODULE Spec ----
EXTENDS Naturals, Sequences, TLC, TLCExt
CONSTANT S
VARIABLES pool, x
${definitions}
Init == pool = ${set} /\ x = {}
Next == pool = ${set} /\ x' = {CHOOSE s \in pool : TRUE} /\ UNCHANGED pool
Inv == x = {}
====`;
  const config = `CONSTANT ${constants} INIT Init NEXT Next INVARIANT Inv`;
  return readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": module, "Spec.cfg": config }));
}

/** The value of x after the first step of the counterexample. */
const chosen = ({ verdict }: Checked): string =>
  verdict.kind === "violated" ? printValue(verdict.trace.states[1].values[1]) : verdict.kind;

test.each([
  ["explicit search", (model: Model) => explore(model)],
  ["helper threads", (model: Model) => explore(model, { workers: 2, eagerThreads: true })],
  ["bounded search", (model: Model) => check(model, { engines: ["bounded"] })],
  ["portfolio", (model: Model) => check(model, { engines: ["explore", "proof"] })],
])("each model keeps the order of its configuration beside others: %s", async (_, run) => {
  const models = [await chooser("S = {one, two}"), await chooser("S = {two, one}")];
  expect((await Promise.all(models.map(run))).map(chosen)).toEqual(["{one}", "{two}"]);
});

test("each combination of a sweep has its own order", async () => {
  const seen: string[] = [];
  await sweep(await chooser("S = {}"), [["S={up, down}"], ["S={down, up}"]], {}, async (model) => {
    const answer = await explore(model);
    seen.push(chosen(answer));
    return answer;
  });
  expect(seen).toEqual(["{up}", "{down}"]);
});

// Columns: the set, further definitions, and the choice that TLC makes.
test.each([
  ['{TLCModelValue("late"), TLCModelValue("early")}', "", "{late}"],
  [r`{Id(10)} \union Node`, r`Node == {Id(i) : i \in 9..10}`, "{n9}"],
  [r`Second \union First`, 'First == {TLCModelValue("p")}\nSecond == {TLCModelValue("q")}', "{p}"],
  [r`Node \union S`, "Node == {Id(1)}", "{listed}"],
])("values of TLCModelValue are ordered as in TLC: %s", async (set, definitions, expected) => {
  const read = (): Promise<Model> =>
    chooser("S = {listed}", set, `${r`Id(i) == TLCModelValue("n" \o ToString(i))`}\n${definitions}`);
  expect(chosen(await explore(await read()))).toBe(expected);
  expect(chosen(await check(await read(), { engines: ["bounded"] }))).toBe(expected);
});
