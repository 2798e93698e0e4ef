// A worker thread must order model values as the main thread does: by their first mention in the configuration.
import { expect, test } from "vitest";
import { check, memoryHost, readModel } from "../../src/index.ts";

// The module declares Last first, but the configuration names its value last. So CHOOSE yields `former`, and TLC
// reports the violation.
const files = {
  "Order.tla": `---- MODULE Order ----
CONSTANTS Last, S
VARIABLE x
Init == x = Last
Next == x' = CHOOSE s \\in S : TRUE
Inv == x = Last
====`,
  "Order.cfg": "CONSTANTS S = {former, latter} Last = latter INIT Init NEXT Next INVARIANT Inv",
};

test.each(["explore", "bounded"] as const)(
  "%s in a worker orders model values as the configuration does",
  async (engine) => {
    const model = await readModel({ spec: "Order.tla" }, memoryHost(files));
    // with two engines, each runs in a worker
    expect((await check(model, { engines: [engine, "proof"] })).verdict.kind).toBe("violated");
  },
);
