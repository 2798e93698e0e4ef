// Each row of docs/limits.md is tested by a run that exceeds the limit.
import { readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type Answer, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { explore, exportModel, induct, prove, simulate, tests, trace } from "../../../src/commands/api/index.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { PackedStates } from "../../../src/engines/bfs/store/packed-states.ts";
import { StateCodec } from "../../../src/engines/bfs/store/state-codec.ts";
import { StateGraph } from "../../../src/engines/bfs/store/state-graph.ts";
import { LimitReached } from "../../../src/runtime/index.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { scratchFolder, shift } from "../../engines/bfs/stored-search.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { module, talus } from "./talus.ts";

/** The rows of the table: the name of the limit, the exit code beyond it, and a part of the message. */
const rows = [
  ...readFileSync(new URL("../../../docs/limits.md", import.meta.url), "utf8").matchAll(
    /^\| (.+?) \| .+ \| (\d+) \| `(.+)` \|$/gm,
  ),
].map(([, name, code, message]) => [name, Number(code), message] as const);

/** The answer of a library call, or the result of a process. */
type Outcome = Answer | { readonly code: number | null; readonly stdout: string };

/** Builds a model of one variable `x`. `more` holds further definitions, and `config` further config lines. */
function spec({ init = "x = 0", next = "x' = 1 - x", inv = "TRUE", more = "", config = "", files = {} }): Model {
  const lines = ["VARIABLE x", more, `Init == ${init}`, `Next == ${next}`, `Inv == ${inv}`];
  return modelOfLines(lines, `INIT Init\nNEXT Next\nINVARIANT Inv\n${config}`, files);
}

const constant = (value: string): Model => spec({ more: "CONSTANT C", config: `CONSTANT C = ${value}` });
const temporal = (formula: string): Model => spec({ more: `Live == ${formula}`, config: "PROPERTY Live" });
const symbolic = (parts: Parameters<typeof spec>[0]): Promise<Answer> => bounded(spec(parts), { length: 1 });
const recursiveDeep = "RECURSIVE Deep(_)\nDeep(n) == IF n = 0 THEN 0 ELSE 1 + Deep(n - 1)";
const tinyMemory = { memoryMegabytes: 0.4, workers: 1 };
const deepSearch = { length: 8, seconds: 30 };

/** An integer proof with lower budgets, since the real ones take a minute to exceed. */
function proveWithin(
  budgets: Partial<Record<keyof typeof tuning.integerProofs, unknown>>,
  model: Model,
): Promise<Answer> {
  const original = { ...tuning.integerProofs };
  onTestFinished(() => void Object.assign(tuning.integerProofs, original));
  Object.assign(tuning.integerProofs, budgets);
  return prove(model, { strategies: ["mining"], workers: 1 });
}

/** For each row, a run that exceeds its limit; most numbers here are the documented limit plus one.
 *  None has a time limit: each must end by itself. */
const exceed: Readonly<Record<string, () => Promise<Outcome>>> = {
  "Input file": () => {
    const path = join(scratchFolder(), "Large.tla");
    writeFileSync(path, "");
    truncateSync(path, 2 ** 28 + 1); // sparse
    return explore(readModel({ spec: path }, diskHost()));
  },
  "Nested expressions": () => explore(spec({ inv: `${"(".repeat(20_000)}TRUE${")".repeat(20_000)}` })),
  "Chain of operators": () => explore(spec({ inv: `${"~".repeat(30_001)}TRUE` })),
  "Nested modules": () => explore(spec({ more: `${"---- MODULE M ----\n".repeat(101)}${"====\n".repeat(101)}` })),
  "Nested values in a configuration": () => explore(constant(`${"{".repeat(1_001)}${"}".repeat(1_001)}`)),
  "Range in a configuration": () => explore(constant("1..100001")),
  "Literal in a module": () => explore(spec({ inv: `x < 1${"0".repeat(315_653)}` })),
  "Literal in a configuration": () => explore(constant(`1${"0".repeat(315_653)}`)),
  Sweep: () => talus.run(["check", "M.tla", "--sweep", "N=1..1001", "--json"], { "M.tla": module("M") }),
  "Resident memory": () =>
    talus.run(["explore", "M.tla", "--memory", "64"], {
      "M.tla": module("M", "EXTENDS Sequences", "VARIABLE x", "Init == x = <<1>>", "Next == x' = x \\o x"),
    }),
  Integer: () => explore(spec({ inv: "2 ^ (1048577 + x) > 0" })),
  String: () => explore(spec({ init: 'x = "a"', next: "x' = x \\o x" })),
  "Enumerated set": () => explore(spec({ init: "x = SUBSET (1..23)" })),
  "Recursion, explicit": () => explore(spec({ more: recursiveDeep, inv: "Deep(x - 1) > 0" })),
  "States on disk": () => explore(shift(10 ** 6), { ...tinyMemory, diskMegabytes: 0.2, spillFolder: scratchFolder() }),
  "States without a disk": () => explore(shift(10 ** 6), { ...tinyMemory, diskMegabytes: 0 }),
  "Liveness graph": () => explore(shift(10 ** 6, "PROPERTY Live"), tinyMemory),
  "Completing a VIEW": () =>
    withTuning({ "view.minStates": 50 }, () =>
      explore(spec({ next: "x' = x + 1", inv: "x >= 0", more: "Parity == x % 2", config: "VIEW Parity" })),
    ),
  "Liveness under a VIEW": () =>
    explore(
      spec({
        next: "x' \\in {2 * x, 2 * x + 1}",
        more: "Parity == x % 2\nLive == []<>(x >= 0)",
        config: "VIEW Parity\nPROPERTY Live",
      }),
    ),
  "Temporal quantifier": () => explore(temporal("\\A i \\in 1..100001 : <>(x < i)")),
  "Temporal formula": () => explore(temporal("\\E i \\in 1..15 : []<>(x = i) /\\ <>(x > i)")),
  "Set, symbolic": () => symbolic({ init: "x \\in 0..1", inv: "{f[1] : f \\in [1..15 -> {x, 2}]} # {}" }),
  "Quantifier over SUBSET": () =>
    symbolic({ init: "x \\in 0..1", inv: "\\E s \\in SUBSET (1..19) : Cardinality(s) = x + 19" }),
  "Cases of an operand": () => symbolic({ init: "x \\in Nat", inv: 'ToString(<<x>>) # ""' }),
  "Recursion, symbolic": () => symbolic({ more: recursiveDeep, inv: "Deep(x + 401) > 0" }),
  "Recursion over unbounded data": () => symbolic({ more: recursiveDeep, init: "x \\in Nat", inv: "Deep(x) >= 0" }),
  "Interval with symbolic bounds": () => symbolic({ init: "x \\in Nat", inv: "{2 * i : i \\in 1..x} # {1}" }),
  "Symbolic exponent": () => symbolic({ init: "x \\in Nat", next: "x' = x", inv: "2^x > 0" }),
  "Recursion that may not end": () =>
    prove(spec({ more: recursiveDeep, init: "x = 1", next: "x' = -x", inv: "Deep(x) > 0" }), {
      strategies: ["ic3"],
      workers: 1,
    }),
  "Choice from Seq(S) or an infinite SUBSET": () =>
    symbolic({ init: "x \\in Seq({1})", next: "x' = x", inv: "Len(x) < 9" }),
  "The same with a stated bound": () => symbolic({ init: "x \\in {s \\in Seq({1}) : Len(s) <= 257}", next: "x' = x" }),
  "Finite domains": () => exportModel(spec({ next: "x' = x + 1" })),
  Walk: () => simulate(spec({ next: "x' = x + 1", inv: "x <= 100" }), { walks: 20, workers: 1 }),
  "Choices in one step": () =>
    simulate(spec({ next: "\\E i \\in 1..131073 : i * i = x /\\ x' = i" }), { walks: 2, workers: 1 }),
  "Unbounded set or sequence": () =>
    induct(spec({ init: "x = {}", next: "x' = x \\cup {Cardinality(x) % 7}", inv: "6 \\notin x" }), {
      candidate: ["x \\subseteq Nat", "Inv"],
      workers: 1,
    }),
  "Recursion, first-order": () => {
    const next = "x' = LET RECURSIVE Down(_) Down(n) == IF n = 0 THEN <<>> ELSE Down(n - 1) IN Down(Len(x))";
    return induct(spec({ init: "x = <<>>", next, inv: "x \\in Seq(Nat)" }), { candidate: ["Inv"], workers: 1 });
  },
  "Invariant inference": () =>
    proveWithin(
      { candidates: 0, spacer: 1e-5, deepSearch },
      spec({ init: "x = <<0, 0>>", next: "x' = <<x[1] + 1, x[2] + 1>>", inv: "x[1] = x[2]" }),
    ),
  "Counterexample to an integer proof": () =>
    proveWithin({ spacer: 1e-5, deepSearch }, spec({ next: "x' = x + 1", inv: "x <= 8" })),
  "Log record": () =>
    trace(spec({ files: { "log.ndjson": `{"action": "Next"}\n{"note": "${"a".repeat(2 ** 28)}"}\n` } }), {
      logs: ["log.ndjson"],
    }),
  "Trace validation": () =>
    trace(
      spec({
        next: 'TLCGet("level") = 1 /\\ x\' \\in 1..50001',
        files: { "log.ndjson": '{"action": "Next"}\n'.repeat(2) },
      }),
      {
        logs: ["log.ndjson"],
      },
    ),
  "Test generation": () =>
    tests(spec({ more: "Never == x < 0 /\\ x' = 0", next: "x' = x + 1 \\/ Never" }), { states: 100 }),
  "Drawn state graph": () => explore(shift(5_001), { graph: true }),
};

test("every documented limit has a test", () => expect(rows.map(([name]) => name)).toEqual(Object.keys(exceed)));

test.each(rows)("%s: exit code %i, %s", async (name, code, message) => {
  const outcome = await exceed[name]();
  const text = (answer: Answer): string =>
    [toText(answer, { color: false, width: 1000 }), ...answer.warnings.map((d) => d.message)].join("\n");
  const found = "kind" in outcome ? [exitCodeOf(outcome), text(outcome)] : [outcome.code, outcome.stdout];
  expect(found).toEqual([code, expect.stringContaining(message)]);
});

test("the liveness graph refuses more edges than it can number", () => {
  const graph = new StateGraph(new PackedStates(new StateCodec(0, 1), 1, 1));
  graph.steps.targets.length = 2 ** 31 - 2; // without the memory for them
  expect(() => graph.connect(Int32Array.of(1, 0))).toThrow(LimitReached);
});
