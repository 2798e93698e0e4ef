import { and } from "../../logic/connectives.ts";
import { isSet, lookUp } from "../../logic/evaluate.ts";
import { atMost, equal } from "../../logic/formulas.ts";
import {
  binder,
  constant,
  constantOf,
  isBinder,
  type Node,
  plain,
  same,
  use,
  type Variable,
  variableOf,
  walk,
} from "../../logic/node.ts";
import { apply, domain, length } from "../../logic/terms.ts";
import type { Cube } from "./cube.ts";

/** Returns the test of each message variable for its kind, such as `m.type = "ack"`. It goes wherever the variable does. */
export function tagsOf(cube: Cube): ReadonlyMap<Variable, Node> {
  const tags = new Map<Variable, Node>();
  for (const x of cube.variables.keys()) {
    const field = cube.placeOf(use(x))?.tag ?? null;
    const value = field === null ? undefined : lookUp(x.value, field);
    if (field !== null && value !== undefined) tags.set(x, equal(apply(use(x), constant(field)), constant(value)));
  }
  return tags;
}

/** Some literals of a cube under the \E of their variables. */
export interface Closure {
  readonly formula: Node;
  readonly variables: readonly Variable[];
}

/** Closes the literals. Each quantifier stands as far inside as possible, so that evaluation fails early. */
export function closureOf(cube: Cube, tags: ReadonlyMap<Variable, Node>, literals: readonly Node[]): Closure {
  const sets = new Map<Variable, Node>();
  const need = (x: Variable): void => {
    const range = cube.variables.get(x);
    if (range === undefined || sets.has(x)) return;
    const sequence = range.isIndex ? indexedBy(x, literals) : undefined;
    const set = sequence === undefined ? (narrowedBy(x, range.set, literals) ?? range.set) : domain(sequence);
    sets.set(x, set);
    set.free.forEach(need);
  };
  for (const literal of literals) literal.free.forEach(need);
  const variables = [...sets.keys()].sort((a, b) => a.id - b.id);
  // the tag and the range of a variable say these anyway
  const bounds = [...sets].map(([x, set]) =>
    set.op === "domain" ? atMost(use(x), length(set.parts[0])) : plain("in", use(x), set),
  );
  const needed = literals.filter((literal) => ![...tags.values(), ...bounds].some((said) => same(said, literal)));
  return { formula: nested(variables, needed, sets, tags), variables };
}

/** `\E n \in Node : n \in leaders /\ P` is `\E n \in leaders : P`. */
function narrowedBy(x: Variable, range: Node, literals: readonly Node[]): Node | undefined {
  const membership = literals.find(
    ({ op, parts }) => op === "in" && variableOf(parts[0]) === x && parts[1].op === "state",
  );
  return constantOf(range) === undefined ? undefined : membership?.parts[1];
}

/** Returns the first sequence that the variable indexes unconditionally. */
function indexedBy(index: Variable, literals: readonly Node[]): Node | undefined {
  let found: Node | undefined;
  for (const literal of literals) {
    walk(literal, (n) => {
      if (n.op === "apply" && variableOf(n.parts[1]) === index && !n.parts[0].free.includes(index))
        found ??= n.parts[0];
      return !isBinder(n) && n.op !== "or";
    });
  }
  return found;
}

const bySize = (formulas: readonly Node[]): readonly Node[] => formulas.toSorted((a, b) => a.size - b.size);

function nested(
  variables: readonly Variable[],
  literals: readonly Node[],
  sets: ReadonlyMap<Variable, Node>,
  tags: ReadonlyMap<Variable, Node>,
): Node {
  const needs = (x: Variable): readonly Variable[] => sets.get(x)?.free ?? [];
  const mentions = (f: Node, some: readonly Variable[]): boolean => f.free.some((x) => some.includes(x));
  const areLinked = (x: Variable, y: Variable): boolean =>
    needs(x).includes(y) || needs(y).includes(x) || literals.some(({ free }) => free.includes(x) && free.includes(y));
  const quantified: Node[] = [];
  for (let rest = variables; rest.length > 0;) {
    const group = [rest[0]];
    for (const x of group) group.push(...rest.filter((y) => !group.includes(y) && areLinked(x, y)));
    rest = rest.filter((x) => !group.includes(x));
    const own = literals.filter((f) => mentions(f, group));
    // the outermost variable should be the one that the literals restrict most on its own; a quorum comes last
    const rank = (x: Variable): number =>
      own.reduce(
        (sum, f) =>
          sum +
          (mentions(f, [x])
            ? mentions(
                f,
                group.filter((y) => y !== x),
              )
              ? 1
              : 3
            : 0),
        0,
      ) +
      (tags.has(x) ? 2 : 0) -
      (isSet(x.value) ? 9 : 0);
    const [outermost = group[0]] = group
      .filter((x) => !needs(x).some((y) => group.includes(y)))
      .sort((x, y) => rank(y) - rank(x));
    const body = nested(
      group.filter((x) => x !== outermost),
      own,
      sets,
      tags,
    );
    quantified.push(
      binder(
        "some",
        outermost,
        sets.get(outermost) ?? constant(false),
        and(tags.get(outermost) ?? constant(true), body),
      ),
    );
  }
  return and(...bySize(literals.filter((f) => !mentions(f, variables))), ...bySize(quantified));
}
