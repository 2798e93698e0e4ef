// Adds the consequences of quantified formulas to a cube, so that a lemma can use one of them without the rest.
import { canonicalKey } from "../../logic/canonical-key.ts";
import { elementsOf, holds, isIn, isScalar } from "../../logic/evaluate.ts";
import { member } from "../../logic/formulas.ts";
import { boundBy, constantOf, contains, type Node, same, use, type Variable } from "../../logic/node.ts";
import { substitute, substituteAll } from "../../logic/rewrite.ts";
import type { Cube, Range } from "./cube.ts";

/** A lemma of the forward source: wherever `trigger` holds of `subject`, so does `conclusion`. */
export interface Rule {
  readonly variables: readonly (readonly [Variable, Node])[];
  readonly subject: Node;
  readonly trigger: Node;
  readonly conclusion: Node;
}

/** No further variable is declared beyond so many. */
const maxVariables = 16;
const maxRounds = 3;

const universalsOf = (cube: Cube): readonly Node[] =>
  cube.literals.flatMap(({ formula, origin }) => (formula.op === "all" && origin !== "guess" ? [formula] : []));

/** Returns the variables over whose members a literal quantifies. */
function quorumsOf(cube: Cube): readonly Node[] {
  const sets = universalsOf(cube).flatMap(({ parts: [set] }) => (set.op === "variable" ? [set] : []));
  return [...new Map(sets.map((set) => [set.hash, set])).values()];
}

/** If the cube has a quorum, adds the quorums that stand behind its terms, such as the one that has committed an entry. */
export function applyRules(cube: Cube, rules: readonly Rule[]): void {
  if (quorumsOf(cube).length === 0) return;
  const [{ literals }, present] = [cube, [...cube.variables]];
  for (const { variables, subject, trigger, conclusion } of rules) {
    const bindFrom = (index: number, binding: ReadonlyMap<Variable, Node>): void => {
      const bound = (n: Node): Node => substituteAll(n, binding);
      if (index < variables.length) {
        const [x, set] = variables[index];
        for (const [y, range] of present)
          if (same(range.set, bound(set))) bindFrom(index + 1, new Map(binding).set(x, use(y)));
        return;
      }
      const term = bound(subject);
      const isMentioned = literals.some(({ formula }) => contains(formula, (part) => same(part, term)));
      if (isMentioned && cube.variables.size < maxVariables - 2 && holds(bound(trigger), cube.at))
        cube.assume(bound(conclusion));
    };
    bindFrom(0, new Map());
  }
}

/** Instantiates each \A with the variables at hand, and with a common member of each two quorums. */
export function instantiate(cube: Cube): void {
  declareCommonMembers(cube);
  const done = new Set<string>();
  for (let round = 0; round < maxRounds; round++) {
    for (const universal of universalsOf(cube)) {
      const [[set, body], bound, key] = [universal.parts, boundBy(universal), canonicalKey(universal)];
      for (const [x, range] of [...cube.variables]) {
        if (bound === undefined || cube.variables.size > maxVariables || done.has(`${key} ${x.id}`)) continue;
        if (!standsForElement(cube, x, range, set)) continue;
        done.add(`${key} ${x.id}`);
        if (!same(range.set, set) && constantOf(set) === undefined && set.op !== "domain")
          cube.assume(member(use(x), set));
        cube.assume(substitute(body, bound, use(x)));
      }
    }
  }
}

/** Whether the variable is an element of the set, and not merely by the coincidence of two numbers. */
function standsForElement(cube: Cube, { value }: Variable, range: Range, set: Node): boolean {
  if (!isIn(value, cube.valueOf(set))) return false;
  if (same(range.set, set)) return true;
  if (typeof value !== "number") return isScalar(value);
  if (set.op === "domain" || range.isIndex) return set.op === "domain" && range.isIndex;
  const home = cube.survey.homeOf(cube.survey.elementsOf(set, cube.ranges), value);
  return home !== null && same(home, range.set);
}

function declareCommonMembers(cube: Cube): void {
  const quorums = quorumsOf(cube);
  const pairs = quorums.flatMap((a, i) => quorums.slice(0, i).map((b) => [a, b]));
  for (const sets of [...pairs, ...quorums.map((quorum) => [quorum])]) {
    const isDeclared = [...cube.variables].some(([x, range]) =>
      sets.every((set) => standsForElement(cube, x, range, set)),
    );
    const common = elementsOf(cube.valueOf(sets[0])).find((value) =>
      sets.every((set) => isIn(value, cube.valueOf(set))),
    );
    if (!isDeclared && common !== undefined) cube.element("q", sets[0], common);
  }
}
