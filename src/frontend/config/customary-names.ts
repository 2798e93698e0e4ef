import type { Level } from "../../core/ir/ir.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { ExprNode, ModuleNode } from "../syntax/tree.ts";
import { assemble } from "./assemble.ts";
import type { Config } from "./config.ts";
import { isRefinement } from "./is-refinement.ts";
import { namesIn } from "../lower/always-true.ts";

const stateLevel: Level = 1;
const actionLevel: Level = 2;
const temporalLevel: Level = 3;

/** The definitions that a configuration would probably name. */
export interface CustomaryNames {
  readonly specification: string | null;
  /** Set only if there is no specification. */
  readonly init: string | null;
  readonly next: string | null;
}

/**
 * Guesses which definitions describe the behaviour of a spec, from the root module's theorems `Spec => []Inv`, from
 * conventional names, and from levels. `emptyConfig` is a configuration without entries.
 */
export function customaryNames(lowered: Lowered, root: ModuleNode, emptyConfig: Config): CustomaryNames {
  const theorems = root.units.flatMap((unit) => (unit.kind === "theorem" ? specificationOf(unit.statement.goal) : []));
  const rootNames = lowered.names.filter((name) => !name.includes("!"));
  /**
   * Whether the user defines `name`, without parameters and at this level. Built-in modules have files like `<TLC>`.
   */
  const isFormula = (name: string, level: Level): boolean => {
    const definition = lowered.find(name);
    return definition?.parameters.length === 0 && definition.level === level && !definition.span.file.startsWith("<");
  };
  /** Whether a configuration with `SPECIFICATION name` is valid, apart from constants without a value (E390). */
  const isSpecification = (name: string): boolean => {
    if (!isFormula(name, temporalLevel)) return false;
    const specification = { text: name, span: { file: emptyConfig.file, start: 0, end: 0 } };
    const { diagnostics } = assemble(lowered, { ...emptyConfig, specification }, {});
    return diagnostics.every(({ severity, code }) => severity !== "error" || code === "E390");
  };
  /** Whether `name` is the specification of an INSTANCE that this spec refines, and so is a property. */
  const isRefined = (name: string): boolean => {
    const definition = lowered.find(name);
    const next = lowered.find("Next");
    return definition !== null && next !== null && isRefinement(lowered.program, definition.body, [next.body]);
  };
  const firstMatching = (pattern: RegExp, level: Level): string | null =>
    rootNames.find((name) => pattern.test(name) && isFormula(name, level)) ?? null;

  const candidates = ["Spec", ...theorems, ...rootNames.filter((name) => /spec/i.test(name) && !isRefined(name))];
  const specification = candidates.find(isSpecification);
  if (specification !== undefined) return { specification, init: null, next: null };
  return {
    specification: null,
    init: firstMatching(/^Init$/, stateLevel) ?? firstMatching(/^Init|Init$/, stateLevel),
    next: firstMatching(/^Next$/, actionLevel) ?? firstMatching(/^Next|Next$/, actionLevel),
  };
}

/** Returns `Spec` for a theorem `Spec => []Inv`. */
function specificationOf(goal: ExprNode): readonly string[] {
  return goal.kind === "operator-application" && goal.operator.text === "=>"
    ? namesIn(goal.arguments[0]).slice(0, 1)
    : [];
}
