// `finiteTypes` reads a finite set for each variable from the predicates of a spec.
import { expect, test } from "vitest";
import { invariant } from "../../../src/base/invariant.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { inlineText } from "../../../src/frontend/print/index.ts";
import { finiteTypes } from "../../../src/proofs/inference/sources/stated/finite-types.ts";

test.each([
  // Columns: the predicate, and the type of x; undefined if it gives no finite type.
  ["x \\in SUBSET {1, 2}", ["SUBSET {1, 2}"]],
  ["x \\subseteq {1, 2}", ["SUBSET {1, 2}"]],
  ["x \\subseteq Nat", undefined],
  ["{1} \\subseteq x", undefined],
])("the finite type in %s is %j", (type, expected) => {
  const text = `---- MODULE Spec ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = {1}\nNext == x' = x\nType == ${type}\n====`;
  const model = readModel({ spec: "Spec.tla", init: "Init", next: "Next" }, memoryHost({ "Spec.tla": text }));
  const { problem } = pose(model);
  invariant(problem !== null && model.lowered !== null, "the spec has no errors");
  const types = finiteTypes(model.lowered, problem, createEvaluator(problem.program));
  expect(types?.map((set) => inlineText(problem.program, set))).toEqual(expected);
});
