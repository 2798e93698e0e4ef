import { expect, test } from "vitest";
import { splitList } from "../../../src/apps/cli/options/option-value.ts";

test.each<[text: string, items: readonly string[]]>([
  ["A, B,,C ", ["A", "B", "C"]],
  ["TypeOK, x <= 10", ["TypeOK", "x <= 10"]],
  ["f[1, 2] = 3, S = {1, 2}, Op(a, b)", ["f[1, 2] = 3", "S = {1, 2}", "Op(a, b)"]],
  ["s # <<1, 2>>, x << 2", ["s # <<1, 2>>", "x << 2"]],
  ['s = "a, (b", t = "\\", c", B', ['s = "a, (b"', 't = "\\", c"', "B"]],
  ["\\A x, y \\in S, z \\in T : P(x, y, z), B", ["\\A x, y \\in S, z \\in T : P(x, y, z)", "B"]],
  ["\\A x, y \\in S : \\E z, w \\in T : x = z, B", ["\\A x, y \\in S : \\E z, w \\in T : x = z", "B"]],
  ["∀ x, y ∈ S : x = y, B", ["∀ x, y ∈ S : x = y", "B"]],
  ["f = (1 :> 2), A \\/ B, B", ["f = (1 :> 2)", "A \\/ B", "B"]],
  ["N=3,Node={n1,n2},M<-Three", ["N=3", "Node={n1,n2}", "M<-Three"]],
])("only the top-level commas split %s", (text, parts) => {
  expect(splitList(text)).toEqual(parts);
});
