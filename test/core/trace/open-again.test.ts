// The files that are written for a counterexample can be used again: the TLA+ module reproduces the error, and the ITF
// and JSON files can be replayed.
import { expect, test } from "vitest";
import { exitCodeOf, explore, filesOf, memoryHost, readModel, replay, toJson } from "../../../src/index.ts";
import { type Files, module } from "../../apps/cli/talus.ts";

const counter = "VARIABLE i\nInit == i = 0\nNext == i' = (i + 1) % 3\nSafe == i < 2";
const safety = "INIT Init NEXT Next INVARIANT Safe";

/** Finds the violation of the spec M. Returns its files with those written for the trace, and the exit code. */
async function written(body: string, config: string): Promise<{ files: Files; code: number }> {
  const own = { "M.tla": module("M", "EXTENDS Naturals", body), "M.cfg": config };
  const answer = await explore(await readModel({ spec: "M.tla" }, memoryHost(own)), { workers: 1 });
  expect(answer.verdict.kind).toBe("violated");
  const files = filesOf(answer, new Date(), new Date()).map(({ name, text }) => [name, text]);
  return { files: { ...own, ...Object.fromEntries(files) }, code: exitCodeOf(answer) };
}

/** Replays the text of a trace file against the spec M. */
async function replayed(files: Files, text: string): Promise<ReturnType<typeof toJson>> {
  return toJson(await replay(await readModel({ spec: "M.tla" }, memoryHost({ ...files, text })), { trace: "text" }));
}

test.each<[title: string, body: string, config: string]>([
  ["a variable named i, and an ALIAS", `${counter}\nShown == [twice |-> 2 * i]`, `${safety} ALIAS Shown`],
  ["an ALIAS that changes a variable", `${counter}\nShown == [i |-> 2 * i]`, `${safety} ALIAS Shown`],
  ["the module's own names", `${counter}\nTraceInit == 1\nTraceStates == 2\ni_ == 3`, safety],
  [
    "names of standard modules",
    "VARIABLES Head, Print\nInt == 1\nInit == Head = 0 /\\ Print = [n \\in {0, 5} |-> n]\nNext == Head' = 1 /\\ UNCHANGED Print\nSafe == Head = 0",
    safety,
  ],
  [
    "a lasso",
    `${counter}\ntracePlace == 1\nTraceSpec == Init /\\ [][Next]_i /\\ WF_i(Next)\nLive == <>(i = 7)`,
    "SPECIFICATION TraceSpec PROPERTY Live",
  ],
  [
    "sets, functions and model values",
    "CONSTANT P\nVARIABLE f\nInit == f = [p \\in P |-> {}]\nNext == \\E p, q \\in P : f' = [f EXCEPT ![p] = @ \\cup {q}]\nSafe == \\A p \\in P : f[p] # P",
    `${safety} CONSTANT P = {a, b}`,
  ],
])("a written trace opens again: %s", async (_, body, config) => {
  const { files, code } = await written(body, config);

  // the trace module has the same error
  const again = await explore(await readModel({ spec: "M_Trace1.tla" }, memoryHost(files)), { workers: 1 });
  expect(exitCodeOf(again), JSON.stringify(again.warnings)).toBe(code);

  // the ITF file is accepted
  const { depth, ...exact } = await replayed(files, files["M_Trace1.itf.json"]);
  expect(exact).toMatchObject({ verdict: "accepted" });

  // so is TLC's JSON: with our exact values in its field `itf`, without them, and with a set in another order
  const withoutExactValues = JSON.stringify({ ...JSON.parse(files["M_Trace1.json"]), itf: undefined });
  const reordered = withoutExactValues.replaceAll('["a","b"]', '["b","a"]');
  for (const text of [files["M_Trace1.json"], withoutExactValues, reordered])
    expect(await replayed(files, text)).toMatchObject({ verdict: "accepted", depth });
});

test("an edit of TLC's JSON is not hidden by the exact values beside it", async () => {
  const { files } = await written(counter, safety);
  const { warnings } = await replayed(files, files["M_Trace1.json"].replaceAll('"i":2', '"i":77'));
  expect(warnings).toMatchObject([{ code: "E759", message: expect.stringContaining("state 3 matches no successor") }]);
});
