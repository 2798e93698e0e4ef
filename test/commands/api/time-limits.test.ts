// Every function of the library ends at its time limit, whichever part of the model it is evaluating.
import { expect, test } from "vitest";
import * as talus from "../../../src/index.ts";
import type { Answer } from "../../../src/commands/answer/index.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { withTuning } from "../../override-tuning.ts";

/** A true condition that takes hours. */
const slow = (x: string): string => `\\A a, b, c \\in 1..5000 : a + b + c + ${x} > 2`;

/** For each phase, the lines to add to the module and to the configuration. */
const phases: Readonly<Record<string, readonly [module: string, config: string]>> = {
  ASSUME: [`ASSUME ${slow("0")}`, ""],
  "a constant": [`CONSTANT C Value == ${slow("0")} Uses == C`, "CONSTANT C <- Value INVARIANT Uses"],
  Init: [`Start == x = 0 /\\ ${slow("x")}`, ""],
  Next: [`Step == x < 2 /\\ x' = x + 1 /\\ ${slow("x")}`, ""],
  INVARIANT: [`P == ${slow("x")}`, "INVARIANT P"],
  "an action property": [`P == [][${slow("x'")}]_x`, "PROPERTY P"],
  "a temporal property": [`P == <>(${slow("x")})`, "PROPERTY P"],
  CONSTRAINT: [`P == ${slow("x")}`, "CONSTRAINT P"],
  VIEW: [`P == <<x, ${slow("x")}>>`, "VIEW P"],
  SYMMETRY: [`P == IF ${slow("0")} THEN Permutations({}) ELSE {}`, "SYMMETRY P"],
  POSTCONDITION: [`P == ${slow("0")}`, "POSTCONDITION P"],
};

function modelWith(definitions: string, config: string): Promise<Model> {
  const lines = [
    "---- MODULE Spec ----",
    "EXTENDS Integers, TLC",
    "VARIABLE x",
    definitions,
    definitions.startsWith("Start") ? "" : "Start == x = 0",
    definitions.startsWith("Step") ? "" : "Step == x < 2 /\\ x' = x + 1",
    "Range == x \\in 0..2",
    "====",
  ];
  const files = {
    "Spec.tla": lines.join("\n"),
    "Spec.cfg": `INIT Start NEXT Step CHECK_DEADLOCK FALSE ${config}`,
    "t.itf.json": JSON.stringify({ vars: ["x"], states: [0, 1, 2].map((n) => ({ x: { "#bigint": `${n}` } })) }),
    "log.ndjson": '{"x": 0}\n{"x": 1}\n{"x": 2}\n',
  };
  return talus.readModel({ spec: "Spec.tla" }, talus.memoryHost(files));
}

const limit = { timeoutSeconds: 0.05, workers: 1 };
const trace = "t.itf.json";

const functions: Readonly<Record<string, (model: Model) => Promise<Answer>>> = {
  check: (model) => talus.check(model, limit),
  "check with the bounded search": (model) => talus.check(model, { ...limit, engines: ["bounded"] }),
  compare: (model) => talus.compare(model, limit),
  configure: (model) => talus.configure(model, { ...limit, force: true }),
  dfs: (model) => talus.dfs(model, limit),
  evaluate: (model) => talus.evaluate(model, slow("0"), limit),
  explain: (model) => talus.explain(model, { ...limit, trace }),
  explore: (model) => talus.explore(model, limit),
  exportModel: (model) => talus.exportModel(model, limit),
  induct: (model) => talus.induct(model, { ...limit, candidate: ["Range"] }),
  mutate: (model) => talus.mutate(model, limit),
  parse: (model) => talus.parse(model, limit),
  prove: (model) => talus.prove(model, limit),
  replay: (model) => talus.replay(model, { ...limit, trace }),
  simulate: (model) => talus.simulate(model, limit),
  tests: (model) => talus.tests(model, limit),
  trace: (model) => talus.trace(model, { ...limit, logs: ["log.ndjson"] }),
};

/** 0 is right where a function does not evaluate that part. The others say that the spec or the trace is wrong. */
const isAcceptable = (exitCode: number): boolean => exitCode === 0 || exitCode === 20;

test.each(Object.keys(functions))("%s", async (name) => {
  const wrong: string[] = [];
  await withTuning({ "budgets.lateEvaluation": 0.01 }, async () => {
    for (const [phase, [definitions, config]] of Object.entries(phases)) {
      const answer = await functions[name](await modelWith(definitions, config));
      if (!isAcceptable(talus.exitCodeOf(answer)))
        wrong.push(`${phase}: ${talus.toText(answer, { color: false, width: 100 })}`);
    }
  });
  expect(wrong).toEqual([]);
});

test("a signal that is aborted during an evaluation ends it", async () => {
  const model = await modelWith(`ASSUME PrintT("begun") /\\ ${slow("0")}`, "");
  const cancellation = new AbortController();
  const answer = await talus.explore(model, { signal: cancellation.signal, onNote: () => cancellation.abort() });
  expect(talus.headline(answer.verdict)).toMatch(/^Unknown: .*interrupted/);
});
