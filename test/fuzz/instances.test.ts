// Instantiation refutes no satisfiable script, and these scripts are hard enough to expose faults in its kernel.
import { afterEach, expect, test, vi } from "vitest";
import { randomFrom } from "../../src/semantics/evaluator/runtime/random.ts";
import { Instantiation } from "../../src/solver/z3/instances/index.ts";
import { FormulaTable, type FunctionSymbol } from "../../src/solver/z3/instances/kernel/formula-table.ts";
import { defaultMegabytes, startZ3 } from "../../src/solver/z3/z3-api.ts";
import { z3Module, z3Script } from "../../src/solver/z3/z3-module.ts";
import { isLong, seed } from "../long-checks.ts";
import { trueFormulas } from "./true-formulas.ts";

const instantiation = new Instantiation(await startZ3(z3Script(), await z3Module(), defaultMegabytes, () => {}));
afterEach(() => void vi.restoreAllMocks());

function* answers(from: number, count: number): Generator<{ readonly text: string; readonly kind: string }> {
  const random = randomFrom(from);
  const steps = { sliceSteps: 30_000, maxSteps: 30_000 };
  for (let i = 0; i < count; i++) {
    const text = trueFormulas((n) => Math.floor(random() * n));
    const query = { text, assumed: [], seed: i };
    yield { text, kind: instantiation.answer({ kind: "instances", query, ...steps, wantsScript: false }).state.kind };
  }
}

test("formulas that hold in some interpretation are not refuted", () => {
  const all = [...answers(seed, isLong ? 5000 : 100)];
  expect(all.find(({ kind }) => kind === "refuted")?.text).toBeUndefined();
  // most searches run to their end, so the scripts were understood
  expect(all.filter(({ kind }) => kind === "saturated").length).toBeGreaterThan(all.length / 2);
});

const table = FormulaTable.prototype;
const { apply, forall, atMost, declare } = table;

const faults: Readonly<Record<string, () => unknown>> = {
  "a witness ignores its arguments": () => {
    const constants = new Map<FunctionSymbol, FunctionSymbol>();
    return vi.spyOn(table, "apply").mockImplementation(function (this: FormulaTable, symbol, operands) {
      if (symbol.role !== "witness") return apply.call(this, symbol, operands);
      return apply.call(this, constants.getOrInsert(symbol, { ...symbol, domain: [] }));
    });
  },
  "quantifiers share a witness": () => {
    const shared = new WeakMap<FormulaTable, Map<string, FunctionSymbol>>();
    return vi.spyOn(table, "declare").mockImplementation(function (this: FormulaTable, role, domain, range, name) {
      const symbol = declare.call(this, role, domain, range, name);
      return role === "witness"
        ? shared.getOrInsert(this, new Map()).getOrInsert(`${domain} ${range}`, symbol)
        : symbol;
    });
  },
  "a quantifier captures the enclosing variable": () =>
    vi.spyOn(table, "forall").mockImplementation(function (this: FormulaTable, bound, body) {
      const outer = this.variable(bound.number - 1, bound.sort);
      const mentions = (node: typeof body): boolean => node === outer || node.operands.some(mentions);
      return forall.call(this, bound, mentions(body) ? forall.call(this, outer, body) : body);
    }),
  "no term is at most itself": () =>
    vi.spyOn(table, "atMost").mockImplementation(function (this: FormulaTable, a, b) {
      return a === b ? this.false : atMost.call(this, a, b);
    }),
};

test.each(Object.keys(faults))("the fuzzer notices if %s", (fault) => {
  faults[fault]();
  expect(answers(1, 200).some(({ kind }) => kind === "refuted")).toBe(true);
});
