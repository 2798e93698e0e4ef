// Translates many Quint formulas of one module. Quint's front end runs once, in this process.
import { expect } from "vitest";
import { EveryOrder } from "../../../src/frontend/quint/every-order.ts";
import { Instantiation } from "../../../src/frontend/quint/instantiate.ts";
import { named } from "../../../src/frontend/quint/make-expression.ts";
import { parseOutput } from "../../../src/frontend/quint/quint-ir.ts";
import { noLocations } from "../../../src/frontend/quint/source-places.ts";
import { type Entry, translateModule } from "../../../src/frontend/quint/translate-module.ts";
import { printValue } from "../../../src/core/value/print.ts";
import { createEvaluator, EvaluationError } from "../../../src/semantics/evaluator/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { definitionOf } from "../../core/ir/lowered-program.ts";
import { evaluatorOf, parseModules, quintLibrary, type Untyped } from "./quint.ts";

export type Role = "invariant" | "init" | "step";
type Folds = "sorted" | "checked" | "every order";

/** Returns the means to translate and evaluate each text. The prelude declares one variable, `x`, which is 2. */
export function compileFormulas(prelude: string, texts: readonly string[]) {
  const definitions = texts.map((text, i) => `action e${i} = { ${text} }`);
  const parsed = parseModules(`module Root {\n${prelude}\naction start = x' = 2\n${definitions.join("\n")}\n}`);
  expect(parsed.errors.map(({ message }: Untyped) => message)).toEqual([]);
  const [{ declarations }] = parsed.modules;
  // modes and effects are not needed, and take most of the compiler's time
  const [errors, types] = new (quintLibrary("types/inferrer").TypeInferrer)(parsed.table).inferTypes(declarations);
  expect([...errors.values()]).toEqual([]);
  const table = Object.fromEntries([...parsed.table].map(([key, { id, type }]) => [key, { id, type }]));
  const json = { modules: parsed.modules, table, types: Object.fromEntries(types) };
  const output = parseOutput(
    JSON.stringify(json, (_, value) => (typeof value === "bigint" ? `${value}n` : value)).replaceAll(
      /"(-?\d+)n"/g,
      "$1",
    ),
    "",
  );
  const nameOf = (text: string): string => `e${texts.indexOf(text)}`;

  function translate(text: string, role: Role, folds: Folds = "sorted") {
    const instantiation = new Instantiation(output, output.modules[0], noLocations);
    const expr = instantiation.formula(named(nameOf(text)));
    const flat = { ...output, modules: [instantiation.finish()] };
    const flags = ({ invariant: { isInvariant: true }, init: { isInitial: true }, step: {} } as const)[role];
    const entry: Entry = { expr, preferredName: "E", ...flags };
    const sorted = translateModule(flat, [entry], noLocations);
    if (folds === "sorted") return sorted;
    if (folds === "checked") return translateModule(flat, [entry], noLocations, { checksFolds: true });
    const orders = new EveryOrder(flat, [expr], sorted.folds);
    const rewritten = orders.formula(expr, role === "invariant" ? role : "action");
    return translateModule(orders.finish(), [{ ...entry, expr: rewritten }], noLocations, { checksFolds: true });
  }

  /** Returns the value of an invariant, the values of x after an action with their repetitions, or "error". */
  function evaluate(text: string, role: Role, folds: Folds = "sorted"): string {
    const translated = translate(text, role, folds);
    const { lowered, diagnostics } = readModel(
      { spec: "Root.tla" },
      memoryHost({ "Root.tla": translated.text, "Root.cfg": "" }),
    );
    const { program } = lowered ?? expect.unreachable(`${diagnostics[0].message}\n${translated.text}`);
    const { body } = definitionOf(program, [...translated.entries.values()][0]);
    const evaluator = createEvaluator(program);
    try {
      if (role === "invariant")
        return printValue(
          evaluator.state(
            body,
            program.variables.map(() => 2),
          ),
        );
      const states = role === "init" ? evaluator.initialStates(body) : evaluator.successors(body, [2]);
      return states
        .map(({ values }) => printValue(values[0]))
        .sort()
        .join(" ");
    } catch (error) {
      if (error instanceof EvaluationError) return "error";
      throw error;
    }
  }

  /** Returns the value of an invariant according to Quint's evaluator. */
  function simulate(text: string): string {
    const evaluator = evaluatorOf(parsed);
    const run = (name: string) => evaluator.evaluate(declarations.find((item: Untyped) => item.name === name).expr);
    run("start");
    evaluator.shift();
    const result = run(nameOf(text));
    return result.isLeft() ? "error" : String(result.value.value).toUpperCase();
  }

  const warnings = (...request: Parameters<typeof translate>): readonly string[] => [
    ...new Set(translate(...request).warnings.map(({ code }) => code)),
  ];
  return { evaluate, simulate, warnings };
}
