import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { linkedSignal, timeoutSignal } from "../../src/runtime/index.ts";

// Node holds the sources of `AbortSignal.any` weakly, so a timeout that nothing else refers to would never fire.
test("a linked signal keeps its timeout from being collected", async () => {
  const timeout = new WeakRef(timeoutSignal(3600));
  const linked = linkedSignal(new AbortController().signal, timeout.deref() as AbortSignal);
  await setImmediate(); // a WeakRef keeps its target until the current task ends
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();
  // a collected timeout would give undefined instead of false
  expect([timeout.deref()?.aborted, linked.aborted]).toEqual([false, false]);
});
