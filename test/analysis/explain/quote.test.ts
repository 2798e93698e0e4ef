// The guards of a PlusCal step are quoted whole, also where macros scatter their text.
import { expect, test } from "vitest";
import { explain, memoryHost, readModel, toText } from "../../../src/index.ts";

test.each<[statements: string, lines: readonly string[]]>([
  ["with k \\in none do free(k); end with;", ["fails  with k \\in none  (the set is empty)", "none = {}"]],
  ["with k \\in none do n := k; held := {}; end with;", ["fails  with k \\in none  (the set is empty)", "none = {}"]],
  ["n := 1; with j = n, k \\in {} do free(k); end with;", ["fails  with k \\in {}  (the set is empty)"]],
  ["with k \\in held do await k > 5; free(k); end with;", ["for k = 1", "fails  1 > 5"]],
  ["n := 1; with k \\in held do await k > 5; free(k); end with;", ["for k = 1", "fails  1 > 5"]],
  ["positive(n);", ["fails  0 < n", "n = 0"]],
  ["large(n);", ["fails  n > 5", "n = 0"]],
  ["held := {}; either large(n); n := 1; or await n = 2; end either;", ["fails  n > 5", "n = 0", "fails  n = 2"]],
])("%s", async (statements, lines) => {
  const spec = String.raw`---- MODULE M ----
EXTENDS Naturals
(* --algorithm m
variables n = 0, held = {1}, none = {};
macro positive(v) begin await 0 < v; end macro;
macro large(v) begin await v > 5; end macro;
macro free(v) begin held := held \ {v}; end macro;
begin Loop: while TRUE do ${statements} end while;
end algorithm; *)
====`;
  const model = await readModel({ spec: "M.tla" }, memoryHost({ "M.tla": spec, "M.cfg": "SPECIFICATION Spec" }));
  const text = toText(await explain(model, { engines: ["explore"], workers: 1 }), { color: false, width: 100 });
  const [, ...failure] = text.split("Failure in state 1\n")[1].split("\n\n")[0].split("\n");
  expect(failure.map((line) => line.replace(/ {2}M\.tla:\d+$/, "").trim())).toEqual(lines);
});
