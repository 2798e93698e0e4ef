import * as fc from "fast-check";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { messageSpecArbitrary } from "./message-spec-arbitrary.ts";
import { edgeCases, specArbitrary } from "./spec-arbitrary.ts";

/** Random bodies for an invariant, an action property, a constraint and an action constraint. */
const checkDefinitions = fc.record({
  Inv: fc.constantFrom(
    "TRUE",
    "x < 2",
    "Len(q) < 2",
    "s # P",
    "f[q2] + x < 4",
    "x = 1 => s = {}",
    "Cardinality(s) <= x + 1",
    "x = 0 \\/ h.n >= 0",
  ),
  Step: fc
    .constantFrom("TRUE", "TRUE", "x' # x + 2", "s \\subseteq s'", "h # N => h'.o = h.o")
    .map((action) => `[][${action}]_vars`),
  Within: fc.constantFrom("TRUE", "x # 1", "s # P", "2 \\div (2 - x) # 2"),
  Allowed: fc.constantFrom("TRUE", "x' >= x", "1 \\div (1 - x') < 9", "s' = s \\/ x' = x"),
});

export const specsWithChecks = fc
  .tuple(fc.oneof(specArbitrary(), specArbitrary(edgeCases)), checkDefinitions)
  .map(([spec, definitions]) => {
    const lines = Object.entries(definitions).map(([name, body]) => `${name} == ${body}\n`);
    const config = "INVARIANT Inv PROPERTY Step CONSTRAINT Within ACTION_CONSTRAINT Allowed";
    return { spec: spec.replace(/====$/, `${lines.join("")}====`), config };
  });

export const messageSpecs = messageSpecArbitrary().map((spec) => ({ spec, config: "" }));

export function modelOf(spec: string, config: string, deadlock: boolean) {
  const common = `INIT Init NEXT Next CONSTRAINT Bound CHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}`;
  const files = { "Spec.tla": spec, "Spec.cfg": `${common} ${config} CONSTANTS P = {p1, p2} N = N` };
  return readModel({ spec: "Spec.tla" }, memoryHost(files));
}
