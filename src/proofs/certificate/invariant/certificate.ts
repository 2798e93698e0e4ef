import { spend, ticks, tuning, workwatch } from "../../../runtime/index.ts";
import { bind, call, implication, junction, local } from "../../../core/ir/build.ts";
import type { Binding, Expr } from "../../../core/ir/ir.ts";
import type { TransitionSystem, StateBit } from "../../../../encodings/finite-domains/transition-system.ts";
import { type Clause, clauseOf, guarded, saying } from "./clause.ts";
import { type CertificateContent, type Certificate, type Conjuncts, certificateModule } from "./certificate-module.ts";
import { type Cube, bitOf, isPositive } from "../../../../encodings/finite-domains/cube.ts";
import { closeUnits } from "./close-units.ts";
import { Cover } from "./cover.ts";
import { Folder, type Unit, singleUnit } from "./fold.ts";
import { Minimizer } from "./minimize.ts";
import { joinValues } from "./join-values.ts";
import type { NameSupply } from "../../../frontend/print/name-supply.ts";
import { guard, placeOf } from "../../../../encodings/finite-domains/place.ts";
import { withLengths } from "./sequence-lengths.ts";
import { Simplifier } from "./simplify.ts";
import type { Symmetry } from "../../circuits/symmetry/symmetry-of.ts";
import { boundAt, interval, valueExpr, type Vocabulary } from "../../../frontend/print/vocabulary.ts";
import type { Shape } from "../../../../encodings/finite-domains/shape.ts";
import type { Ground } from "../../../../encodings/tla/values/sym.ts";

export interface CertificateInput extends Omit<CertificateContent, "excluded" | "length" | "conjuncts"> {
  /** Their negations together are inductive, and exclude all that is bad. */
  readonly cubes: readonly Cube[];
  readonly symmetry: Symmetry;
  /** Change the clauses so that a person can read them, or write them as they are. */
  readonly isReadable: boolean;
  /** False: the clauses are to be written as they are by now. */
  readonly hasTime: () => boolean;
  /** With many cubes: the work for each stage that simplifies them. Folding has no limit: it speeds up validation. */
  readonly workSeconds?: number;
  /** No cube has a literal that could be dropped. */
  readonly areShortest?: boolean | undefined;
}

/** Writes a module that extends the spec and defines the inductive invariant: the shape of each variable, and clauses.
 *  To be read by a person, keys that no domain has are left out of shapes, literals are dropped that the proof does
 *  without, clauses that nothing needs, and clauses that differ by the values of a set become one with a quantifier.
 *  Null: the clauses are not inductive, which happens where values were exchanged that are not symmetric. */
export function certificate(input: CertificateInput): Certificate | null {
  const { system, isReadable } = input;
  const conjuncts = (words: Vocabulary, supply: NameSupply): Conjuncts | null => {
    const units = isReadable ? readableUnits(input, words) : plainUnits(input);
    if (units === null) return null;
    const isAbsence = (unit: Unit): boolean => isReadable && unit.cubes.every((c) => absentKey(system, c) !== null);
    const absent = units
      .filter(isAbsence)
      .flatMap((u) => u.cubes.map((c) => absentKey(system, c)).filter((k) => k !== null));
    return {
      shapes: withoutKeys(system.shapes, absent),
      clauses: units.filter((u) => !isAbsence(u)).map((unit) => unitExpr(system, unit, words, supply)),
    };
  };
  return certificateModule({ ...input, excluded: input.cubes, length: 1, conjuncts });
}

/** Begins a stage of minimizing. The result tells whether it may go on. */
function stage({ cubes, hasTime, workSeconds = Infinity }: CertificateInput): () => boolean {
  if (cubes.length < tuning.clauses.many) return hasTime;
  const worked = workwatch();
  return () => hasTime() && worked() < workSeconds;
}

/** The clauses without those that the rest does without. */
function plainUnits(input: CertificateInput): readonly Unit[] | null {
  const { system, cubes } = input;
  const needed = new Minimizer(system).minimize(
    cubes.map((cube) => [cube]),
    stage(input),
  );
  return needed === null ? null : needed.map((i) => singleUnit(cubes[i]));
}

/** The clauses, shortened, folded, and without those that the rest does without. */
function readableUnits(input: CertificateInput, words: Vocabulary): readonly Unit[] | null {
  const { system, cubes, symmetry, hasTime } = input;
  const minimizer = new Minimizer(system);
  const given = withoutSubsumed(cubes);
  const strong =
    input.areShortest === true ? given : withoutSubsumed(minimizer.strengthen(given, symmetry.images, stage(input)));
  const folder = new Folder(system, words, symmetry.groups, hasTime);
  const units = folder.fold(withoutSubsumed(joinValues(system, strong))).map((unit) => unit.cubes);
  const closed = cubes.length < tuning.clauses.many ? null : closeUnits(units, symmetry.images);
  const groups = closed?.map((unit) => unit.cubes) ?? units;
  const left = minimizer.minimize(
    groups,
    stage(input),
    closed?.map((unit) => unit.representatives),
  );
  if (left === null) return null;
  const needed = left.flatMap((u) => groups[u]);
  const narrow = withoutSubsumed(
    joinValues(system, new Simplifier(system, needed).narrow(needed, symmetry.images, stage(input))),
  );
  const cover = new Cover(narrow);
  const simplifier = new Simplifier(system, narrow);
  const relaxed = (unit: Unit): Unit => (unit.equality === null ? folder.relax(unit, cover) : unit);
  const folded = folder.fold(narrow);
  const mayPolish = stage(input);
  return withoutImplied(folded.map((unit) => (mayPolish() ? relaxed(simplifier.equate(unit)) : unit)));
}

function withoutSubsumed(cubes: readonly Cube[]): readonly Cube[] {
  const sorted = [...new Map(cubes.map((c) => [c.join(), c]))].sort(
    ([p, a], [q, b]) => a.length - b.length || (p < q ? -1 : 1),
  );
  const cover = new Cover();
  const kept: Cube[] = [];
  for (const [, cube] of sorted) {
    if (cover.covers(cube)) continue;
    cover.add(cube);
    kept.push(cube);
  }
  return kept;
}

/** Drops units whose clauses all follow from single clauses of others that stay. */
function withoutImplied(units: readonly Unit[]): readonly Unit[] {
  const cover = new Cover(units.flatMap((unit) => unit.cubes));
  const dropped = new Set<Unit>();
  for (const unit of [...units].sort((a, b) => a.cubes.length - b.cubes.length)) {
    for (const cube of unit.cubes) cover.remove(cube);
    if (unit.cubes.every((cube) => cover.covers(cube))) dropped.add(unit);
    else for (const cube of unit.cubes) cover.add(cube);
  }
  return units.filter((unit) => !dropped.has(unit));
}

function unitExpr(system: TransitionSystem, unit: Unit, words: Vocabulary, supply: NameSupply): Expr {
  const bindings: Binding[] = [];
  for (const { domain } of unit.variables) {
    const name = words.names(domain.set);
    const scope = bindings.map(({ variable }) => variable.name);
    const set = (name === null ? interval(words.program, domain.set.elements) : null) ?? valueExpr(domain.set, words);
    bindings.push({ variable: boundAt(scope.length, supply.bound(name ?? "i", scope)), set });
  }
  const locals = bindings.map(({ variable }) => local(variable));
  const replace: Vocabulary["replace"] = (v, role) =>
    locals.find((_, i) => unit.variables[i].value === v && unit.variables[i].domain.roles.has(role));
  const clause = withLengths(words.program, unitClause(system, unit, { ...words, replace }));
  const different = unit.different.map((pair) => pair.map((i) => locals[i]));
  return bind("forall", bindings, clauseExpr(clause, different));
}

/** Returns the clause for `different` pairs of variables. If it has no conclusion, the premise whose negation reads best
 *  becomes one. */
function clauseExpr({ premises, conclusions }: Clause, different: readonly (readonly Expr[])[]): Expr {
  const distinct = different.map((pair) => call("#", ...pair));
  const given = premises.map(({ expr }) => expr);
  if (conclusions.length > 0) return implication([...distinct, ...given], junction("or", conclusions.map(guarded)));
  const { expr, negated } = premises.reduce((a, b) => (b.weight >= a.weight ? b : a));
  // `leader[n] /\ leader[p] => n = p` reads better than `n # p /\ leader[n] => ~leader[p]`
  const isNegative = negated.kind === "builtin" && ["~", "#", "\\notin"].includes(negated.operator);
  if (isNegative && given.length > 1 && different.length === 1) return implication(given, call("=", ...different[0]));
  return implication([...distinct, ...given.filter((e) => e !== expr)], negated);
}

function unitClause(system: TransitionSystem, { cube, equality }: Unit, words: Vocabulary): Clause {
  const rest = cube.filter((l) => !equality?.includes(l));
  spend(rest.length * ticks.firstOrderExpr);
  if (equality === null) return clauseOf(system, cube, words);
  const clause = rest.length === 0 ? { premises: [], conclusions: [] } : clauseOf(system, rest, words);
  const [a, b] = equality.map((l) => placeOf(system, system.bits[bitOf(l)], words));
  const premises = [...clause.premises, ...[...a.guards, ...b.guards].map((g) => saying(g))];
  return {
    premises: premises.filter((p) => p === premises.find((q) => q.key === p.key)),
    conclusions: [...clause.conclusions, { ...guard(call("#", a.expr, b.expr)), guards: [] }],
  };
}

/** A key that is in no domain of the function at the path. */
interface AbsentKey extends Pick<StateBit, "variable" | "path"> {
  readonly key: Ground;
}

/** The key, if all that the cube excludes is that it is in the domain. */
function absentKey(system: TransitionSystem, cube: Cube): AbsentKey | null {
  if (cube.length !== 1 || !isPositive(cube[0])) return null;
  const { variable, path, fact } = system.bits[bitOf(cube[0])];
  return fact.kind === "defined" ? { variable, path, key: fact.key } : null;
}

/** The shapes without these keys; of a sequence, without what comes after them either. */
function withoutKeys(shapes: readonly Shape[], absent: readonly AbsentKey[]): readonly Shape[] {
  return shapes.map((shape, v) =>
    absent.filter((a) => a.variable === v).reduce((s, { path, key }) => withoutKey(s, path, key), shape),
  );
}

function withoutKey(shape: Shape, path: readonly Ground[], key: Ground): Shape {
  const f = shape.function;
  if (f === null) return shape;
  if (path.length > 0)
    return {
      ...shape,
      function: {
        ...f,
        cells: f.cells.map((c) => (c.key === path[0] ? { ...c, value: withoutKey(c.value, path.slice(1), key) } : c)),
      },
    };
  const at = f.cells.findIndex((c) => c.key === key);
  if (at < 0) return shape;
  return {
    ...shape,
    function: { ...f, cells: f.sequence ? f.cells.slice(0, at) : f.cells.filter((_, i) => i !== at) },
  };
}
