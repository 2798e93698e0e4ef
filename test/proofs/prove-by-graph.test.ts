// `prove` falls back on the state graph for temporal properties.
import { expect, test } from "vitest";
import { type Checked, prove, toJson, toText } from "../../src/index.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

const lines = [
  "VARIABLE x",
  "Init == x = 0",
  "Next == x' = (x + 1) % 4",
  "Spec == Init /\\ [][Next]_x /\\ WF_x(Next)",
  "Moves == x' # x",
  "Zero == []<>(x = 0)",
  "Settles == <>[](x = 0)",
  "Parity == x % 2",
];

const proofOf = (config: string, options: Parameters<typeof prove>[1] = {}): Promise<Checked> =>
  prove(modelOfLines(lines, `SPECIFICATION Spec ${config}`), { workers: 1, ...options });

// The liveness-to-safety reduction does not support an ACTION_CONSTRAINT, so only the state graph can decide.
const constrained = "ACTION_CONSTRAINT Moves";

test("a property without a certificate is reported as checked on the state graph", async () => {
  const answer = await proofOf(`PROPERTY Zero ${constrained}`);
  expect(answer.verdict).toMatchObject({ kind: "proved", byStateGraph: ["Zero"] });
  expect(answer.verdict).not.toHaveProperty("temporal");
  expect(answer.details.liveness).toBeUndefined();
  expect(answer.obligations?.find(({ name }) => name === "Zero")?.result.status).toBe("proved");
  expect(toJson(answer).byStateGraph).toEqual(["Zero"]);
  const text = toText(answer, { color: false, width: 100, verbose: true });
  expect(text).toContain("Proved: no deadlock, no evaluation error.\n");
  expect(text).toContain("Checked on the complete state graph, without a certificate: Zero.");
});

test("a property with a safety part and a liveness part is listed once", async () => {
  const text = toText(await proofOf("PROPERTY Spec"), { color: false, width: 100, verbose: true });
  expect(text).toContain("Proved: Spec, no deadlock, no evaluation error.\n");
});

test.each(["", "VIEW Parity"])("the state graph gives a lasso of 4 states, whatever the VIEW: '%s'", async (view) => {
  const { verdict } = await proofOf(`PROPERTIES Zero Settles ${constrained} ${view}`);
  expect(verdict).toMatchObject({ kind: "violated", of: "liveness", property: "Settles", trace: { loop: 0 } });
  expect("trace" in verdict && verdict.trace.states.length).toBe(4);
});

test("a property that the graph has decided still gets a certificate, if one is found soon", async () => {
  const { verdict, details } = await proofOf("PROPERTY Zero");
  expect(verdict).toMatchObject({ kind: "proved", temporal: ["Zero"] });
  expect(verdict).not.toHaveProperty("byStateGraph");
  expect(details.liveness).toHaveLength(1);
});

test.each([{ besideOthers: true }, { strategies: ["ic3"] as const }])("no graph is built with %j", async (options) => {
  expect((await proofOf(`PROPERTY Zero ${constrained}`, options)).verdict.kind).toBe("unknown");
});
