// Sort inference.
import { expect, test } from "vitest";
import { Sort } from "../../../src/proofs/inference/types/sorts.ts";

test("a sort that contains itself can be unified with a new one", () => {
  const cyclic = new Sort();
  cyclic.unify(cyclic.part("element"));
  const unified = new Sort().unify(cyclic);
  expect(unified.part("element")).toBe(unified);
});

test("unified sorts share their parts, and a computed key merges their fields", () => {
  const [record, mapping] = [new Sort(), new Sort()];
  const [a, b, value] = [record.part(".a"), record.part(".b"), mapping.part("value")];
  mapping.unify(record);
  expect(a.root).toBe(value.root);
  expect(b.root).toBe(value.root);
});
