import { invariant } from "../../../base/invariant.ts";
import { literal, local, select } from "../../../core/ir/build.ts";
import type { Expr, LocalId, Program } from "../../../core/ir/ir.ts";
import { localLimit } from "../../../core/ir/shift-locals.ts";
import { makeTuple, setOfSorted } from "../../../core/value/construct.ts";
import { close, type Part, unfoldFully } from "../../../frontend/config/part.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import { Instances } from "../../../semantics/temporal/instances.ts";
import type { Atom } from "../../../semantics/temporal/translate.ts";

/** The instances of one state predicate under a temporal quantifier, as of `ENABLED Send(p)` for each `p`. One loop
 *  evaluates them several times as fast as a compiled function for each, which is called too rarely to be optimized. */
export interface Family {
  readonly atoms: readonly number[];
  /** The set of the positions in `atoms`, from 1, of those that are true. */
  readonly trueOnes: Expr;
}

/** Groups the `chosen` atoms into families. */
export function familiesOf(program: Program, atoms: readonly Atom[], chosen: readonly number[]): readonly Family[] {
  const instances = new Instances(program);
  const byShape = new Map<string, number[]>();
  for (const atom of chosen) {
    const shape = instances.shapeOf(atoms[atom].expr);
    if (byShape.get(shape)?.push(atom) === undefined) byShape.set(shape, [atom]);
  }
  const members = [...byShape.values()];
  const examples = members.map(([first]) => atoms[first].expr);
  const variable = { id: localLimit(program, examples) as LocalId, name: "instance", tuple: null }; // an unused id
  return members.map((family) => {
    const exprs = family.map((atom) => atoms[atom].expr);
    const filter = (set: Expr, instances: readonly Expr[]): Expr => {
      const body = generalize(instances, local(variable));
      return { kind: "filter", binding: { variable, set }, body, span: exprs[0].span };
    };
    const all = literal(setOfSorted(family.map((_, i) => i + 1)));
    const guards = exprs.map((expr) => guardOf(program, expr)).filter((guard) => guard !== null);
    const isGuarded = guards.length === exprs.length && levelOf(program, guards[0]) <= 1;
    return { atoms: family, trueOnes: filter(isGuarded ? filter(all, guards) : all, exprs) };
  });
}

/** For `ENABLED <<A>>_v`, returns the first conjunct of A if it is a simple test, such as `m \in network`. If that is a
 *  state predicate, the search for a step begins by evaluating it. On its own it is much cheaper, and can be memoized. */
function guardOf(program: Program, atom: Expr): Expr | null {
  const firstConjunct = (part: Part): Part => {
    const { expr, frames } = unfoldFully(program, part);
    return expr.kind === "and" && expr.items.length > 0
      ? firstConjunct({ expr: expr.items[0], frames })
      : { expr, frames };
  };
  const { expr, frames } = unfoldFully(program, { expr: atom, frames: [] });
  if (expr.kind !== "enabled" || expr.body.kind !== "angle-action") return null;
  const first = firstConjunct({ expr: expr.body.action, frames });
  // an action evaluates the other forms by other rules: it tries each disjunct, for example
  return first.expr.kind === "builtin" && first.expr.operator !== "=>" ? close(first) : null;
}

/** Returns the expression that equals the one at `position`. Precondition: all have the same `Instances.shapeOf`. */
function generalize(exprs: readonly Expr[], position: Expr): Expr {
  const [first] = exprs;
  if (exprs.every((e) => e === first)) return first;
  const lets = exprs.filter((e) => e.kind === "let");
  if (first.kind === "let" && lets.length === exprs.length) {
    const merge = (partOf: (e: (typeof lets)[number]) => Expr): Expr => generalize(lets.map(partOf), position);
    const definitions = first.definitions.map((d, i) => ({ ...d, body: merge((e) => e.definitions[i].body) }));
    return { ...first, definitions, body: merge((e) => e.body) };
  }
  const values = exprs.flatMap((e) => (e.kind === "literal" ? [e.value] : []));
  invariant(values.length === exprs.length, "instances differ only in literals");
  return select(literal(makeTuple(values)), position);
}
