import { isScalar } from "../../logic/evaluate.ts";
import { equal } from "../../logic/formulas.ts";
import { constantOf, isBinder, isFormula, type Node, same } from "../../logic/node.ts";
import { expanded, rewrite } from "../../logic/rewrite.ts";
import { apply, domain } from "../../logic/terms.ts";
import { costs } from "../cost.ts";
import type { Cube } from "./cube.ts";

/**
 * Names each computed index, and each scalar that a quantified literal reads, by a variable and an equation. A lemma
 * that drops the equation is more general: `log[n][Len(log[n])]`, the last entry, becomes `log[n][k]`, any entry.
 */
export function flatten(cube: Cube): void {
  const names = new Map<number, Node | null>();
  const equations: Node[] = [];
  const named = (term: Node, declare: () => Node | null): Node => {
    if (!names.has(term.hash)) {
      const name = variableEqualTo(cube, term) ?? declare();
      names.set(term.hash, name);
      if (name !== null) equations.push(equal(name, term));
    }
    return names.get(term.hash) ?? term;
  };
  for (const { formula, cost, origin } of cube.literals) {
    const flat = withNamedIndices(cube, formula, named);
    if (flat !== formula) {
      cube.remove(formula);
      cube.add(flat, cost, origin);
    }
    if (isBinder(expanded(flat))) cube.add(withNamedScalars(cube, flat, named), cost, origin);
  }
  for (const equation of equations) cube.add(equation, costs.atom);
}

type Naming = (term: Node, declare: () => Node | null) => Node;

function variableEqualTo(cube: Cube, term: Node): Node | undefined {
  return cube.literals
    .flatMap(({ formula: { op, parts } }) => (op === "=" && parts.some((part) => same(part, term)) ? parts : []))
    .find(({ op }) => op === "variable");
}

function withNamedIndices(cube: Cube, formula: Node, named: Naming): Node {
  return rewrite(formula, (n, recurse) => {
    if (n.op === "call") return n;
    if (n.op !== "apply" || n.parts[1].op === "variable" || !cube.isGround(n)) return undefined;
    const [f, key] = n.parts.map(recurse);
    const value = cube.valueOf(key);
    const isSequence = cube.isSequence(f);
    const isComponent = constantOf(key) !== undefined && (!isSequence || f.op === "variable");
    if (isComponent || value === undefined || !isScalar(value) || cube.valueOf(n) === undefined) return undefined;
    const declare = (): Node =>
      isSequence
        ? cube.declare("k", domain(f), value, true)
        : cube.declare("j", cube.survey.homeOf(cube.placeOf(f)?.keys, value) ?? domain(f), value);
    return apply(f, named(key, declare));
  });
}

function withNamedScalars(cube: Cube, formula: Node, named: Naming): Node {
  return rewrite(formula, (n) => {
    if (n.op === "variable" || constantOf(n) !== undefined || isFormula(n) || !cube.isGround(n)) return undefined;
    const value = cube.valueOf(n);
    if (value === undefined || !isScalar(value) || typeof value === "boolean") return undefined;
    return named(n, () => {
      if (n.op === "length" && value !== 0) return cube.declare("k", domain(n.parts[0]), value, true);
      const home = cube.survey.homeOf(cube.placeOf(n), value);
      return home && cube.declare("e", home, value);
    });
  });
}
