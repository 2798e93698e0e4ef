// Constants whose values a predicate chooses, as with Apalache's `--cinit`. They become variables that never change.
import { expect, test } from "vitest";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { bounded, explore, prove, simulate } from "../../commands/portfolio/alone.ts";
import { dfs } from "../../../src/commands/api/dfs.ts";
import { induct } from "../../../src/commands/api/induct.ts";

/**
 * Runs a bounded search with `--cinit CInit` on a spec without a configuration. Returns the kind of verdict, the values
 * in its trace and the warning codes, or else the error codes.
 */
async function verdict(lines: readonly string[]): Promise<string> {
  const text = `---- MODULE Spec ----\nEXTENDS Integers\n${lines.join("\n")}\n====\n`;
  const model = readModel({ spec: "Spec.tla", constantInit: "CInit" }, memoryHost({ "Spec.tla": text }));
  const { verdict: result, warnings } = await bounded(model, { length: 2 });
  const codes = (severity: "error" | "warning"): readonly string[] =>
    warnings.filter((d) => d.severity === severity).map((d) => d.code);
  if (result.kind === "error") return codes("error").join(" ");
  return [
    result.kind,
    ...("trace" in result ? [result.trace.states.map(({ values }) => values.map(String).join(" ")).join(", ")] : []),
    ...codes("warning"),
  ].join(" ");
}

const behaviour = ["VARIABLE x", "Init == x = N", "Next == x' = x"];

// W601: no initial state. W310: no property to check. E323: CInit has the wrong level.
test.each<readonly [lines: readonly string[], expected: string]>([
  [["CONSTANT N", "ASSUME N > 42", "CInit == N = 43"], "holds"],
  [["CONSTANT N", "ASSUME N > 42", "CInit == N = 42"], "holds W601"],
  [["CONSTANT N", "ASSUME N > 42", "CInit == N' = 43"], "holds"],
  [["CONSTANT N", ...behaviour, "CInit == N' = 3", "Inv == x = 3"], "holds W310"],
  [
    [
      "CONSTANTS N, M",
      ...behaviour,
      "Half == M' \\in {N', 7}",
      "CInit == N' \\in {3} /\\ Half",
      "ASSUME M > N",
      "Spec2 == M",
    ],
    "holds W310",
  ],
  [
    [
      "CONSTANTS N, M",
      "VARIABLE x",
      "Init == x = M",
      "Next == x' = x /\\ N' = M",
      "CInit == N' \\in {1, 2} /\\ M = (2)'",
    ],
    "deadlock 2 1 2",
  ],
  [["CONSTANT N", ...behaviour, "CInit == N = 1 /\\ x' = 1"], "E323"],
  [["CONSTANT N", ...behaviour, "Is(c) == c' = 1", "CInit == Is(N)"], "E323"],
])("CInit constrains the constants of %j", async (lines, expected) => {
  expect(await verdict(lines)).toBe(expected);
});

// `expected` has the names of the trace's variables, then their values in each state.
test.each<readonly [name: string, invariant: string, alias: boolean, expected: string]>([
  ["a trace", "Below", false, "x N: 0 2, 1 2, 2 2"],
  ["a trace, of a trace invariant", "Short", false, "x N: 0 2, 1 2, 2 2"],
  ["an alias", "Below", true, "left next: 2 1, 1 2, 0 2"],
  ["an alias, of a trace invariant", "Short", true, "left next: 2 1, 1 2, 0 2"],
])("%s shows the constants", async (_, invariant, alias, expected) => {
  const text = [
    "---- MODULE Spec ----",
    "EXTENDS Integers, Sequences",
    "CONSTANT N",
    "VARIABLE x",
    "Init == x = 0",
    "Next == x' = x + 1",
    "CInit == N = 2",
    "Below == x < N",
    "Short(behaviour) == Len(behaviour) < 3",
    "Shown == [left |-> N - x, next |-> x']",
    "====",
  ].join("\n");
  const host = memoryHost({ "Spec.tla": text, "Spec.cfg": `INIT Init\nNEXT Next\n${alias ? "ALIAS Shown" : ""}` });
  const model = readModel({ spec: "Spec.tla", constantInit: "CInit", invariants: [invariant] }, host);
  const { verdict, shown } = await bounded(model, { length: 3 });
  const trace = "trace" in verdict && verdict.trace !== null ? shown(verdict.trace) : null;
  const states = trace?.states.map(({ values }) => values.map(String).join(" ")).join(", ");
  expect(`${trace?.variables.join(" ")}: ${states}`).toBe(expected);
});

/** A counter below a limit that CInit leaves open. */
const counter = [
  "---- MODULE Counter ----",
  "EXTENDS Integers",
  "CONSTANTS Limit, Start",
  "ASSUME Limit # 1",
  "VARIABLE n",
  "CInit == Limit' \\in 1..3 /\\ Start \\in 0..Limit",
  "Init == n = 0",
  "Next == n' = IF n < Limit THEN n + 1 ELSE 0",
  "Safe == n <= Limit /\\ Limit >= 2",
  "Bad == n < 3",
  "Between == n \\in 0..Limit",
  "Short(s) == DOMAIN s # 1..3",
  "Small == n \\in 0..2",
  "====",
].join("\n");

const commands = { check: bounded, prove, explore, simulate, dfs };

test.each<readonly [command: keyof typeof commands, invariant: string, expected: string]>([
  ["check", "Safe", "holds"],
  ["prove", "Safe", "proved"],
  ["explore", "Safe", "holds"],
  ["simulate", "Safe", "unknown"],
  ["dfs", "Safe", "holds"],
  ["check", "Bad", "violated 0 1 2 3"],
  ["prove", "Bad", "violated 0 1 2 3"],
  ["explore", "Bad", "violated 0 1 2 3"],
  ["simulate", "Bad", "violated 0 1 2 3"],
  ["dfs", "Bad", "violated 0 1 2 3"],
  ["check", "Short", "violated 0 1 2"], // a trace invariant
])("%s lets CInit choose: %s", async (command, invariant, expected) => {
  const request = { spec: "Counter.tla", constantInit: "CInit", invariants: [invariant] };
  const { verdict: result } = await commands[command](readModel(request, memoryHost({ "Counter.tla": counter })));
  const trace = "trace" in result ? result.trace : null;
  const values = trace?.states.map((state) => ` ${String(state.values[0])}`) ?? [];
  expect(result.kind + values.join("")).toBe(expected);
  if (trace !== null) expect(trace.variables).toEqual(["n", "Limit", "Start"]);
});

test.each<[candidate: string, expected: string]>([
  ["Between", "proved"],
  ["Small", "violated"], // n reaches 3 if Limit is 3
])("induct assumes CInit: %s", async (candidate, expected) => {
  const request = { spec: "Counter.tla", constantInit: "CInit" };
  const model = readModel(request, memoryHost({ "Counter.tla": counter }));
  const answer = await induct(model, { candidate: [candidate], safety: ["Safe"] });
  expect(answer.verdict.kind).toBe(expected);
});

test.each<[config: string, goal: string, expected: string]>([
  ["INVARIANT Goal", "ENABLED (N' = 1)", "violated"],
  ["INVARIANT Goal", "Can(N)", "violated"],
  ["INVARIANT Goal", "ENABLED <<Flip(1)>>_(x[N]) <=> N = 1", "holds"],
  ["PROPERTY Goal", "WF_(x[N])(Flip(N))", "violated"],
  ["PROPERTY Goal", "WF_(x[N])(Flip(1))", "holds"],
  ["PROPERTY Goal", "[][(x' = x /\\ N' = N) \\cdot Flip(N)]_x", "violated"],
  ["PROPERTY Goal", "[][(Flip(N) \\cdot Flip(N)) \\cdot Flip(1)]_x", "holds"],
])("a free constant does not change under ENABLED or in a composition: %s == %s", async (config, goal, expected) => {
  const text = String.raw`---- MODULE Spec ----
CONSTANT N
VARIABLE x
CInit == N \in {1, 2}
Flip(i) == x' = [x EXCEPT ![i] = ~@]
Can(n) == ENABLED (n' = 1)
Spec == x = <<FALSE, FALSE>> /\ [][Flip(1)]_x /\ WF_x(Flip(1))
Goal == ${goal}
====`;
  const host = memoryHost({ "Spec.tla": text, "Spec.cfg": `SPECIFICATION Spec ${config}` });
  const model = readModel({ spec: "Spec.tla", constantInit: "CInit" }, host);
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe(expected);
  expect((await bounded(model, { length: 3 })).verdict.kind).toBe(expected);
});
