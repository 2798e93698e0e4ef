// Helper threads see the same environment and data files as the main thread, also if the model's host is not the disk.
import { expect, test } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import type { FileHost } from "../../../src/frontend/module/loaded.ts";
import { explore } from "../../../src/commands/api/index.ts";

/** Invariants that hold only if a thread can read this input. */
const invariants = {
  "a variable of the environment": 'IOEnv.PLACE = "memory"',
  "a file that is read late": 'step < 20 \\/ JsonDeserialize("late.json")[1] = "memory"',
};

/** With `eagerThreads`, a helper expands a part of each level of this model. */
const files = (invariant: string): Readonly<Record<string, string>> => ({
  "Spec.tla": [
    "---- MODULE Spec ----",
    "EXTENDS Integers, IOUtils, Json",
    "VARIABLES start, step",
    "Init == start \\in 1..200 /\\ step = 0",
    "Next == step < 25 /\\ step' = step + 1 /\\ UNCHANGED start",
    `Inv == ${invariant}`,
    "====",
  ].join("\n"),
  "Spec.cfg": "INIT Init\nNEXT Next\nINVARIANT Inv\nCHECK_DEADLOCK FALSE\n",
  "late.json": '["memory"]',
});

const hosts: Readonly<Record<string, (texts: Readonly<Record<string, string>>) => FileHost>> = {
  "in memory": (texts) => memoryHost(texts),
  "of the caller": (texts) => ({ read: (path) => texts[path] ?? null }),
};

test.each(
  Object.entries(hosts).flatMap(([place, host]) =>
    Object.entries(invariants).map(([what, invariant]) => [what, place, host(files(invariant))] as const),
  ),
)("all threads read %s from a host %s", async (_, __, host) => {
  const model = readModel({ spec: "Spec.tla" }, { ...host, environment: new Map([["PLACE", "memory"]]) });
  const answer = await explore(model, { workers: 2, eagerThreads: true });
  expect(exitCodeOf(answer), toText(answer, { color: false, width: 100 })).toBe(0);
});
