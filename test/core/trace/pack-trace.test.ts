// The compact form of traces.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { packTrace, printTrace, type Trace, unpackTrace } from "../../../src/core/trace/index.ts";
import { equalValues } from "../../../src/core/value/index.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { action, map, model, record, set, traceOf, tuple } from "./values.ts";

/** Packs a trace, passes it through JSON, and unpacks it. */
const roundTrip = (trace: Trace): Trace => unpackTrace(JSON.parse(JSON.stringify(packTrace(trace))));

const scalar = fc.oneof(fc.integer(), fc.bigInt(), fc.string(), fc.boolean(), fc.constantFrom("a", "b").map(model));
const { value } = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { depthSize: "small", withCrossShrink: true },
    // a value is a bigint only if it does not fit in a number
    scalar.map((v) => (typeof v === "bigint" && Number.isSafeInteger(Number(v)) ? Number(v) : v)),
    fc.array(tie("value"), { maxLength: 9 }).map((elements) => tuple(...elements)),
    fc.array(tie("value"), { maxLength: 9 }).map((elements) => set(...elements)),
    fc.array(fc.tuple(tie("value"), tie("value")), { maxLength: 6 }).map((pairs) => map(...pairs)),
  ),
}));

test("packing and unpacking preserves a trace", async () => {
  await fc.assert(
    fc.property(fc.array(value, { minLength: 1, maxLength: 6 }), (values) => {
      const trace = traceOf(...values);
      const read = roundTrip(trace);
      expect(read.states.every((s, i) => equalValues(s.values[0], trace.states[i].values[0]))).toBe(true);
      const options = { color: false, sources: new Map() };
      expect(printTrace(read, options)).toBe(printTrace(trace, options));
    }),
  );
});

test("actions and loops are kept", () => {
  const span = { file: "X.tla", start: 3, end: 9 };
  const trace: Trace = {
    variables: ["x"],
    states: [
      { values: [1], action: null },
      { values: [2], action: action("Add", span, record({ to: model("n1") }), 2n ** 80n) },
    ],
    loop: 0,
    back: action("Reset", span),
  };
  expect(roundTrip(trace)).toEqual(trace);
});

test("300 steps that each change one of 2,000 messages take little more space than one state", () => {
  const message = (i: number, round: number): Value => record({ type: "vote", from: `s${i}`, round });
  const states = Array.from({ length: 300 }, (_, step) =>
    tuple(...Array.from({ length: 2000 }, (_, i) => message(i, i === step ? 1 : 0))),
  );
  const size = (trace: Trace): number => JSON.stringify(packTrace(trace)).length;
  expect(size(traceOf(...states))).toBeLessThan(1.5 * size(traceOf(states[0])));
});
