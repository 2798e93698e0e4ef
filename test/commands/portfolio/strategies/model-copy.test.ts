// A model that is copied to another thread keeps its meaning.
import { expect, test } from "vitest";
import type { Checked } from "../../../../src/commands/answer/index.ts";
import { toJson } from "../../../../src/commands/report/index.ts";
import { invariant } from "../../../../src/base/invariant.ts";
import { copyOf } from "../../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { reviveModel } from "../../../../src/frontend/model/revive-model.ts";
import { bounded } from "../alone.ts";
import { explore, prove } from "../../../../src/commands/api/index.ts";
import { diskHost } from "../../../../src/frontend/model/disk-host.ts";

/** Uses everything that a copy must preserve: model values (alone, in sets and as arguments of an overridden operator),
 *  a named instance, a data file and an environment variable. */
const files = {
  "Spec.tla": [
    "---- MODULE Spec ----",
    "EXTENDS Integers, TLC, IOUtils, Json",
    "CONSTANTS Node, None, Weight(_)",
    "VARIABLES owner, step",
    "Lock == INSTANCE Lock WITH holder <- owner",
    'Most == JsonDeserialize("most.json")[1]',
    "Init == owner = None /\\ step = 0",
    "Take(n) == Lock!Take(n) /\\ step < Most /\\ step' = step + Weight(n)",
    "Next == \\E n \\in Node : Take(n) \\/ (owner # None /\\ owner' = None /\\ UNCHANGED step)",
    "Typed == owner \\in Node \\union {None}",
    'Small == step < 5 \\/ IOEnv.PLACE = "memory"',
    "Sym == Permutations(Node)",
    "====",
  ].join("\n"),
  "Lock.tla": "---- MODULE Lock ----\nVARIABLE holder\nTake(n) == holder' = n /\\ holder # n\n====",
  "Spec.cfg": [
    "CONSTANTS Node = {n1, n2, n3} None = None Weight(n1) = 1 Weight(n2) = 2 Weight(n3) = 2",
    "INIT Init NEXT Next INVARIANT Typed Small SYMMETRY Sym CHECK_DEADLOCK FALSE",
  ].join("\n"),
  "most.json": "[6]",
};

/** Returns the answer as JSON, without the statistics, which differ from run to run. */
function withoutStats(answer: Checked): Record<string, unknown> {
  const { stats, ...rest } = JSON.parse(JSON.stringify(toJson(answer)));
  return rest;
}

test.each(Object.entries({ bounded, explore, prove }))("%s gives the same answer for a copy", async (_, run) => {
  const environment = new Map([["PLACE", "memory"]]);
  const model = readModel(
    { spec: "Spec.tla", invariants: ["Typed", "step < 7"] },
    { ...memoryHost(files), environment },
  );
  const copy = copyOf(model);
  invariant(copy !== null, "other threads can read files in memory");
  const original = withoutStats(await run(model));
  const copied = withoutStats(await run(reviveModel(structuredClone(copy), diskHost())));
  expect(copied).toEqual(original);
  expect(original.verdict).toBe("violated");
});
