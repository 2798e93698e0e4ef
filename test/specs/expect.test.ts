import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Budget } from "../../src/runtime/index.ts";
import { assemble } from "../../src/frontend/config/assemble.ts";
import { parseConfig } from "../../src/frontend/config/parse-config.ts";
import { checkBounded } from "../with-verdict.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { isCounterexample, type Verdict } from "../../src/semantics/verdict/verdict.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { lower } from "../../src/frontend/lower/lower.ts";
import { load } from "../../src/frontend/module/load.ts";
import { explainCounterexample } from "../../src/analysis/explain/index.ts";
import { checkNeeds } from "../analysis/explain/false-needs.ts";

interface Expectation {
  readonly spec: string;
  readonly config: string;
  readonly verdict: string;
  readonly property: string | null;
  readonly depth: number | null;
  /** What Talus is known to say of it, and the seconds that takes; "unknown" where only TLC has the answer. */
  readonly talus?: { readonly verdict: string; readonly seconds: number; readonly length?: number };
}

const specs = join(import.meta.dirname, "../../specs");
const rows = readdirSync(specs, { recursive: true })
  .map(String)
  .filter((f) => f.endsWith("expect.json"))
  .sort()
  .flatMap((file) => {
    const folder = join(specs, file, "..");
    const list = JSON.parse(readFileSync(join(specs, file), "utf8")) as readonly Expectation[]; // our own file
    return list.map((e) => ({ ...e, name: `${file.replace("/expect.json", "")}/${e.config}`, folder }));
  });

function problemOf(folder: string, e: Expectation): Problem {
  const read = (path: string): string | null => {
    try {
      return readFileSync(path, "utf8");
    } catch {
      return null;
    }
  };
  const { loaded } = load(join(folder, e.spec), { read });
  const { config } = parseConfig(readFileSync(join(folder, e.config), "utf8"), e.config);
  const lowered = loaded === null ? null : lower(loaded, config).lowered;
  const problem = lowered === null ? null : assemble(lowered, config, {}).problem;
  if (problem === null) throw new Error(`${e.spec} with ${e.config} is read without errors`);
  return problem;
}

function told(v: Verdict): { verdict: string; property: string | null; depth: number | null } {
  const depth = "trace" in v ? v.trace.states.length - 1 : null;
  return { verdict: v.kind, property: v.kind === "violated" ? v.property : null, depth };
}

test.each(rows.filter((row) => row.talus?.verdict !== "unknown"))(
  "$name",
  async (row) => {
    // a state at the bound is not expanded: what is wrong with its successors needs one step more
    const length = row.depth === null ? (row.talus?.length ?? 8) : row.depth + (row.verdict === "violated" ? 0 : 1);
    const options = {
      length,
      maxErrors: 1,
      view: null,
      seed: 0,
      solver: "auto",
      encoding: "auto",
      budget: new Budget(),
    };
    const problem = problemOf(row.folder, row);
    const report = await checkBounded(problem, options, silentReporter);
    expect(told(report.verdict)).toEqual({ verdict: row.verdict, property: row.property, depth: row.depth });
    if (isCounterexample(report.verdict) && report.verdict.trace.states.length > 2) {
      const needs = checkNeeds(problem, explainCounterexample(problem, report.verdict, new Map()));
      expect(needs).toMatchObject({ wrong: [], unchecked: 0 });
    }
  },
  600_000,
);
