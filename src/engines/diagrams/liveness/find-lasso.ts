// Builds a lasso from a hull of fair cycles. It collects no garbage, since it keeps the sets of its searches.
import { invariant } from "../../../base/invariant.ts";
import { findPath, type Link, type Point, predecessor, type Region } from "../find-path.ts";
import { ZERO } from "../node-table.ts";
import type { StateSets, Vector } from "../state-sets.ts";
import type { Acceptance, Requirement } from "./fair-hull.ts";
import type { Edge, Pausable, Workspace } from "./workspace.ts";

/** After its last state, the behaviour goes on with that at `loop`. It may have stuttering steps. */
export interface Lasso {
  readonly states: readonly Vector[];
  readonly loop: number;
}

/** A region that is not empty, and its edges, as `fairHull` leaves them. */
export interface Hull {
  readonly region: Region;
  readonly edges: readonly Edge[];
}

/** Returns a fair lasso from `start`, whose stem takes any of `edges`. */
export function* findLasso(
  space: Workspace,
  start: Region,
  edges: readonly Edge[],
  hull: Hull,
  acceptance: Acceptance,
): Pausable<Lasso> {
  const { sets } = space;
  const pathTo = (goal: Region): readonly Point[] => {
    const path = findPath(sets, space.linksOf(edges), start, (set, at) => sets.intersection(set, goal[at]));
    invariant(path !== null, "a fair cycle is reachable");
    return path;
  };
  const cycle = yield* fairCycle(space, hull, acceptance, last(pathTo(hull.region)));
  const stem = pathTo(regionOf(sets, start, cycle));
  const entry = cycle.findIndex((point) => isSame(sets, point, last(stem)));
  const points = [...stem.slice(0, -1), ...cycle.slice(entry), ...cycle.slice(0, entry)];
  return { states: points.map(({ vector }) => vector), loop: stem.length - 1 };
}

/**
 * Walks backwards from a point through the wanted edges, and tries to close the walk. If that fails, it has left the
 * component of the point, and starts again from there (Clarke, Grumberg, McMillan and Zhao, DAC 1995). Strong fairness
 * is pursued only once a cycle has violated it.
 */
function* fairCycle(
  space: Workspace,
  hull: Hull,
  { promises, fairness }: Acceptance,
  first: Point,
): Pausable<readonly Point[]> {
  const { sets } = space;
  const { region, edges } = hull;
  const links = space.linksOf(edges);
  const pathTo = (goal: Point, from: Region): readonly Point[] | null => {
    const goals = regionOf(sets, region, [goal]);
    return findPath(sets, links, from, (set, at) => sets.intersection(set, goals[at]), region);
  };
  const all = [...promises, ...fairness];
  const pursued = new Set(all.filter(({ exempt }) => exempt.length === 0));
  const isMet = (walk: readonly Point[], { wanted }: Requirement): boolean =>
    space.linksOf(wanted(edges)).some((link) => walk.slice(1).some((to, i) => relates(sets, link, walk[i], to)));
  const isExempt = (point: Point, { exempt }: Requirement): boolean =>
    space.linksOf(exempt).some((link) => relates(sets, link, point, point));
  for (let end = first; ;) {
    let walk: readonly Point[] = [end];
    for (const requirement of pursued) {
      if (isMet(walk, requirement)) continue;
      const wanted = requirement.wanted(edges);
      const path = pathTo(walk[0], space.image(region, wanted));
      if (path !== null) walk = [stepTo(sets, region, space.linksOf(wanted), path[0]), ...path, ...walk.slice(1)];
      yield;
    }
    const back = pathTo(walk[0], regionOf(sets, region, [end]));
    if (back === null) {
      end = walk[0];
      continue;
    }
    const cycle = [...back, ...walk.slice(1)];
    const unmet = all.find((one) => !isMet(cycle, one) && !cycle.every((point) => isExempt(point, one)));
    if (unmet === undefined) return cycle.slice(1);
    invariant(!pursued.has(unmet), "a state of the hull is exempt, or a wanted edge leads to it");
    pursued.add(unmet);
  }
}

/** Returns a point of the region from which one of the links leads to the target. */
function stepTo(sets: StateSets, region: Region, links: readonly Link[], target: Point): Point {
  for (const { from, to, relation } of links) {
    const vector = to === target.at ? predecessor(sets, region[from], relation, target.vector) : null;
    if (vector !== null) return { at: from, vector };
  }
  invariant(false, "a state of an image has a predecessor");
}

const last = (path: readonly Point[]): Point => path[path.length - 1];

const regionOf = (sets: StateSets, like: Region, points: readonly Point[]): Region =>
  like.map((_, at) => sets.of(points.filter((point) => point.at === at).map(({ vector }) => vector)));

const isSame = ({ order }: StateSets, a: Point, b: Point): boolean =>
  a.at === b.at && order.every(({ id }) => a.vector[id] === b.vector[id]);

const relates = ({ relations }: StateSets, { from, to, relation }: Link, a: Point, b: Point): boolean =>
  from === a.at && to === b.at && relations.relates(relation, a.vector, b.vector);

/** Returns the hull of the states in which a behaviour may stutter forever; null if there are none. Most violations are
 *  of this kind, and it needs no fixpoint. */
export function stutteringHull(
  space: Workspace,
  region: Region,
  given: readonly Edge[],
  { promises, fairness }: Acceptance,
): Hull | null {
  const edges = given.filter(({ from, to, transition }) => from === to && transition === null);
  const kept = [...promises, ...fairness].reduce<Region>(
    (rest, { wanted, exempt }) => space.image(rest, [...exempt, ...wanted(edges)]),
    region,
  );
  return kept.every((set) => set === ZERO) ? null : { region: kept, edges };
}
