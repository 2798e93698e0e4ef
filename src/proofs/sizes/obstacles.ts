// The reasons why a proof makes no claim about other sizes of some constants.
import { freeSets, givenValues, hasCopy, mentions } from "../../../encodings/first-order/free-sets.ts";
import { changedWith, type OpenConstant, standsForConstant } from "../../../encodings/first-order/open-constants.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { modelType, type Value } from "../../core/value/index.ts";
import { stringSets } from "../../semantics/problem/string-sets.ts";
import type { AnySize, SizeObstacle } from "../../semantics/verdict/verdict.ts";

export const noSize: SizeObstacle = {
  constants: [],
  kind: "no-size",
  reason: "Talus found no constant that gives a size",
};

export const reusedByAssumption = {
  kind: "tied",
  reason: "an instantiated module or an AXIOM reuses its name, its definition or its elements",
} as const;

/** Returns the claim of a proof for which no other size was tried. */
export const notTried = (reason: string): AnySize => ({
  sets: [],
  quorums: [],
  obstacles: [{ constants: [], kind: "not-tried", reason }],
});

/** Returns the formulas that a proof is about. */
export const formulasOf = ({ init, next, checks }: Problem, candidate?: NamedExpr): readonly Expr[] =>
  [init, next, candidate?.expr ?? null, ...checks.map(({ expr }) => expr)].filter((e) => e !== null);

/** Whether one of those formulas may depend on the constant. */
export function dependsOn(c: OpenConstant, problem: Problem, candidate: NamedExpr): boolean {
  const changed = changedWith(problem.program, [c]);
  const uses = reaches((e) => e.kind === "apply" && changed.has(e.definition));
  return formulasOf(problem, candidate).some((e) => uses(problem.program, e));
}

/** Returns an obstacle for each set of model values or strings that looks like a parameter, but cannot change by itself. */
export function tiedConstants({ program }: Problem, tried: readonly string[]): readonly SizeObstacle[] {
  const given = givenValues(program);
  return given.flatMap(({ definition, name, value }) => {
    if (typeof value !== "object" || value.kind !== "set" || value.elements.length === 0) return [];
    if (tried.includes(name) || !value.elements.every(isName)) return [];
    const isParameter = [...freeSets(program), ...stringSets(program)].some((set) => set.definition === definition);
    const isCopied = hasCopy(program, definition) && value.elements.every((v) => typeof v !== "string");
    if (!isParameter && !isCopied && !standsForConstant(program, definition)) return [];
    const elements = new Set(value.elements);
    const other = given.find((g) => g.definition !== definition && !isName(g.value) && mentions(g.value, elements));
    const obstacle = (reason: string): readonly SizeObstacle[] => [{ constants: [name], kind: "tied", reason }];
    if (hasCopy(program, definition)) return obstacle("an INSTANCE or a subexpression has a copy of its definition");
    if (other !== undefined)
      return obstacle(`${other.name} lists some of its elements, and would have to grow with it`);
    if (value.elements.some((v) => typeof v === "object" && v.kind === "model" && modelType(v) !== null))
      return obstacle("its model values are typed");
    return obstacle(
      !isParameter && value.elements.some((v) => typeof v === "string")
        ? "a set of strings needs at least two, which the spec must not write elsewhere"
        : reusedByAssumption.reason,
    );
  });
}

const isName = (v: Value): boolean => typeof v === "string" || (typeof v === "object" && v.kind === "model");

/** Joins the obstacles that differ only in their constants. */
export function groupedObstacles(obstacles: readonly SizeObstacle[]): readonly SizeObstacle[] {
  const groups = new Map<string, SizeObstacle>();
  for (const obstacle of obstacles) {
    const key = JSON.stringify([obstacle.reason, obstacle.span]);
    groups.set(key, {
      ...obstacle,
      constants: [...new Set([...(groups.get(key)?.constants ?? []), ...obstacle.constants])],
    });
  }
  return [...groups.values()];
}
