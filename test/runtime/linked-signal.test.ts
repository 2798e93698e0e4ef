import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { linkedSignal, timeoutSignal } from "../../src/runtime/index.ts";

test("a linked signal keeps its timeout from being collected", async () => {
  const timeout = new WeakRef(timeoutSignal(3600));
  const linked = linkedSignal(new AbortController().signal, timeout.deref() as AbortSignal);
  await setImmediate();
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();
  expect([timeout.deref()?.aborted, linked.aborted]).toEqual([false, false]);
});
