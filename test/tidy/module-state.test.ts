// Module variables outlive a call. Each is reset between calls, or is listed here; see NOTE(call state).
import { expect, test } from "vitest";
import { codeOnly, sourceFiles } from "./sources.ts";

/** The variables that need no reset, by the reason why no answer and no counted work depends on them. */
const harmless: Readonly<Record<string, readonly string[]>> = {
  "computed once, from nothing that a call supplies": [
    "apps/language/library-operators.ts: cache",
    "core/value/hash.ts: smallNumbers",
    "frontend/syntax/parse.ts: grammar",
    "frontend/syntax/scan.ts: lexer",
    "frontend/syntax/tokens.ts: names",
    "commands/report/page-template.node.ts: cachedTemplate",
    "runtime/threads-at-once.node.ts: ofMachine",
    "runtime/tuning.ts: table",
    "solver/z3/z3-in-page.ts: compiled",
    "solver/z3/z3-module.ts: compiled",
  ],
  "written before each use, or restored after it": [
    "core/value/hash.ts: second",
    "engines/bfs/compiled/feature-hash.ts: fingerprint",
    "semantics/evaluator/runtime/demand.ts: demand",
    "semantics/evaluator/runtime/narrow-interval.ts: lastWide",
    "semantics/evaluator/runtime/wide-filters.ts: trustedAbove",
    "runtime/thread-grant.ts: grantOfWorker",
    "solver/sat/collect.ts: scratch",
  ],
  "an empty collection that is never changed": [
    "engines/bfs/compiled/row-batches.ts: noWords",
    "engines/bfs/store/state-graph.ts: noSuccessors",
    "semantics/evaluator/compile/context.ts: emptyEnvironment",
    "encodings/first-order/lifter.ts: noLocals",
    "proofs/induction/frames.ts: none",
  ],
  "a cache that saves no counted work": [
    "core/diagnostic/position.ts: known",
    "frontend/module/parse-or-recall.ts: libraryTrees",
  ],
  "a counter of unique ids": [
    "core/value/nodes.ts: #count",
    "engines/shared/symmetry/symmetric-hash.ts: #count",
    "engines/shared/symmetry/value-summaries.ts: #count",
    "proofs/inference/logic/node.ts: #count",
  ],
  "the state of a process, thread or page, and not of a model": [
    "apps/web/playground/engine.ts: running",
    "apps/web/trace-answers.ts: opened",
    "base/leftover.ts: listener",
    "runtime/supervise.node.ts: sharedChildren",
    "runtime/supervise.node.ts: spare",
    "runtime/trial.ts: isDedicated",
    "runtime/watchdog-worker.ts: leftovers",
    "runtime/watchdog-worker.ts: worker",
    "runtime/work.ts: current",
    "runtime/work.ts: meter",
    "runtime/worker-pool.node.ts: pool",
    "solver/z3/z3-worker.ts: instantiation",
    "solver/z3/z3-worker.ts: printed",
    "solver/z3/z3-worker.ts: session",
  ],
};

/** Weak collections are left out: their entries end with their keys. */
const declarations = [
  /^(?:export )?let (\w+)/gm,
  /^ +static (#?\w+)(?:: [^=\n]+)? = /gm,
  /^(?:export )?const (\w+)(?:: (?!Readonly|readonly)[^=\n]+)? = new (?:(?:Map|Set)(?:<.*>)?\(\)|\w*(?:Array|Cache|Pool|Leftovers)\b)/gm,
];

/** Returns the mutable variables of a module: those declared as such, and constants whose contents it changes. */
function variablesOf(code: string): readonly string[] {
  const isChanged = (name: string): boolean =>
    new RegExp(`(?<![\\w.#])${name}(?:(?:\\.\\w+|\\[\\w+\\]) ?(?:[-+|]?= |\\+\\+|--)|\\.push\\()`).test(code);
  const namesBy = (pattern: RegExp): string[] => [...code.matchAll(pattern)].map(([, name]) => name);
  return [...declarations.flatMap(namesBy), ...namesBy(/^(?:export )?const (\w+)[^=\n]* = [[{]/gm).filter(isChanged)];
}

test("a module with mutable state resets it between calls, or says why it need not", () => {
  const found = sourceFiles(["src", "encodings"], [".ts", ".tsx"]).flatMap(({ path, text }) => {
    const code = codeOnly(text);
    // each circuit gets a new instance of the kernel
    if (code.includes("resetBetweenCalls(") || path.includes("/compiled/kernel/")) return [];
    return variablesOf(code).map((name) => `${path.replace("src/", "")}: ${name}`);
  });
  expect(found.sort()).toEqual(Object.values(harmless).flat().sort());
});
