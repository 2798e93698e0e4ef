// Z3 is loaded only for models that need it.
import { expect, test } from "vitest";
import { pose } from "../../../src/frontend/model/index.ts";
import { check, induct, type Model, prove } from "../../../src/index.ts";
import { hasWideIntegers } from "../../../src/proofs/has-wide-integers.ts";
import { residentLimit } from "../../../src/runtime/memory.node.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const modelOf = (next: string): Model =>
  modelOfLines(
    ["VARIABLE x", "Init == x = 0", `Next == ${next}`, "Safe == x \\in 0..99"],
    "INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE",
  );

const boundedSearch = { workers: 1, engines: ["bounded"], length: 5 } as const;
const unboundedChoice = "\\E n \\in Nat : x' = n + x";

/**
 * Returns a function that tells whether Z3 has been requested since this call. Each request raises the memory limit.
 */
function watchZ3(): () => boolean {
  const limit = residentLimit(0);
  const before = limit();
  return () => limit() > before;
}

test.each(["x \\in Nat /\\ x' = (x + 1) % 8", "\\E n \\in 1..1000 : x' = n % 7"])(
  "%s does not load Z3",
  async (next) => {
    const isLoaded = watchZ3();
    const model = modelOf(next);
    expect((await check(model, boundedSearch)).verdict.kind).toBe("holds");
    expect((await prove(model, { workers: 1 })).verdict.kind).toBe("proved");
    expect((await induct(model, { workers: 1, candidate: ["Safe"] })).verdict.kind).toBe("proved");
    expect(hasWideIntegers(pose(model).problem ?? expect.unreachable())).toBe(false);
    expect(isLoaded()).toBe(false);
  },
);

test("an unbounded choice loads Z3", async () => {
  const isLoaded = watchZ3();
  await check(modelOf(unboundedChoice), boundedSearch);
  expect(isLoaded()).toBe(true);
});

test("IC3 marks an unbounded choice in its verdict", async () => {
  const { verdict } = await prove(modelOf(unboundedChoice), { workers: 1, strategies: ["ic3"] });
  expect(verdict).toMatchObject({ kind: "unknown", isUnbounded: true });
});
