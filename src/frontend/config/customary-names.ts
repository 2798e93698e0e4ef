import type { Definition } from "../../core/ir/ir.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { ExprNode, ModuleNode } from "../syntax/tree.ts";
import { assemble } from "./assemble.ts";
import type { Config } from "./config.ts";
import { isRefinement } from "./is-refinement.ts";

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
  const isPlain = (name: string, level: Definition["level"]): boolean => {
    const definition = lowered.find(name);
    return definition?.parameters.length === 0 && definition.level === level && !definition.span.file.startsWith("<");
  };
  const isSpecification = (name: string): boolean => {
    const specification = { text: name, span: { file: emptyConfig.file, start: 0, end: 0 } };
    const { diagnostics } = isPlain(name, 3)
      ? assemble(lowered, { ...emptyConfig, specification }, {})
      : noSpecification;
    // a constant without a value does not matter here
    return diagnostics?.every((d) => d.severity !== "error" || d.code === "E390") === true;
  };
  const isRefined = (name: string): boolean => {
    const [definition, next] = [lowered.find(name), lowered.find("Next")];
    return definition !== null && next !== null && isRefinement(lowered.program, definition.body, [next.body]);
  };
  const specifications = ["Spec", ...theorems, ...rootNames.filter((n) => /spec/i.test(n) && !isRefined(n))];
  const specification = specifications.find(isSpecification) ?? null;
  const named = (level: 1 | 2, ...patterns: readonly RegExp[]): string | null =>
    patterns.map((p) => rootNames.find((name) => p.test(name) && isPlain(name, level))).find((n) => n !== undefined) ??
    null;
  return {
    specification,
    init: specification === null ? named(1, /^Init$/, /^Init|Init$/) : null,
    next: specification === null ? named(2, /^Next$/, /^Next|Next$/) : null,
  };
}

const noSpecification = { diagnostics: null };

/** Returns `Spec` for a theorem `Spec => []Inv`. */
function specificationOf(goal: ExprNode): readonly string[] {
  return goal.kind === "operator-application" && goal.operator.text === "=>"
    ? namesIn(goal.arguments[0]).slice(0, 1)
    : [];
}

function namesIn(e: ExprNode): readonly string[] {
  if (e.kind === "junction" && e.operator === "and") return e.items.flatMap(namesIn);
  return e.kind === "name" && e.path.length === 1 && e.path[0].arguments.length === 0 ? [e.path[0].name.text] : [];
}
