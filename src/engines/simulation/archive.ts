// The archive of guided search (novelty search).
// - A feature is a projection of states, such as a variable. Features come in families.
// - A cell stands for the states in which one feature has one value. It keeps the shallowest of them as its entry.
// - A group holds the cells of one feature.
import { spend, ticks, tuning } from "../../runtime/index.ts";

/** Groups, and cells of each, that compete for a restart. */
const tournament = 16;

/** Added to the depth in a cell's score, so that the first few steps do not dominate it. */
const depthOffset = 10;

/** The states in which a feature has the value `key`. `depth` is that of `entry`. */
export interface Cell<Entry> {
  readonly family: number;
  readonly feature: number;
  readonly key: number;
  visits: number;
  depth: number;
  entry: Entry;
  /** Whether the entry's needless steps have been dropped. Only a shallower one replaces it then. */
  isShrunk: boolean;
}

/** The cells of one feature, such as a variable. */
interface Group<Entry> {
  readonly byKey: Map<number, Cell<Entry>>;
  readonly cells: Cell<Entry>[];
}

/** The family whose features follow the properties. */
export const mainFamily = 0;

/** The states from which walks restart. The main family gets half of the restarts, and the others share the rest
 *  equally. Invariant: there are at most `maxCells` cells; beyond that, the largest groups are halved. */
export class Archive<Entry extends { readonly depth: number }> {
  /** The number of cells that were ever added. */
  discovered = 0;
  /** How many of those were among the first few of their feature. */
  breakthroughs = 0;
  /** How many of those were added to a small group. */
  coarseCells = 0;
  /** The current number of cells. */
  size = 0;
  readonly #maxCells: number;
  #maxGroup: number = tuning.guided.maxGroup;
  readonly #byFeature: (Group<Entry> | undefined)[][] = [];
  readonly #families: Group<Entry>[][] = [];

  constructor(maxCells: number) {
    this.#maxCells = maxCells;
  }

  /** Whether cells were dropped for lack of room, so that `discovered` no longer measures growth. */
  get hasOverflowed(): boolean {
    return this.#maxGroup < tuning.guided.maxGroup;
  }

  /** Whether the feature has been visited, and has few enough values to tell rare states from common ones. */
  isInformative(family: number, feature: number): boolean {
    const group = this.#byFeature[family]?.[feature];
    return group !== undefined && group.cells.length < this.#maxGroup;
  }

  /** Counts a visit of the cell in which the feature has the value `key`. */
  visit(family: number, feature: number, key: number, entry: Entry): void {
    spend(ticks.cell);
    const { byKey, cells } = this.#byFeature[family]?.[feature] ?? this.#addGroup(family, feature);
    const known = byKey.get(key);
    if (known !== undefined) {
      known.visits++;
      if (entry.depth > known.depth || (known.isShrunk && entry.depth === known.depth)) return;
      known.isShrunk = false;
      known.depth = entry.depth;
      known.entry = entry;
    } else if (cells.length < this.#maxGroup) {
      const cell: Cell<Entry> = { family, feature, key, visits: 1, depth: entry.depth, entry, isShrunk: false };
      byKey.set(key, cell);
      if (cells.push(cell) <= tuning.guided.firstCells) this.breakthroughs++;
      if (cells.length <= tuning.guided.growth.smallGroup) this.coarseCells++;
      this.discovered++;
      for (this.size++; this.size > this.#maxCells;) this.#shrink();
    }
  }

  /** Draws a cell whose entry has fewer than `maxDepth` steps and is open; null if the draw meets none. `below` returns
   *  a random integer below its argument.
   *
   *  A tournament prefers rarely visited cells, small groups and shallow states. Without the last two, a growing log
   *  would be novel forever. The main family ignores the depth, so that it pursues long scenarios. */
  draw(below: (limit: number) => number, maxDepth: number, isOpen?: (entry: Entry) => boolean): Cell<Entry> | null {
    const main = this.#families.at(mainFamily) ?? [];
    const others = this.#families.filter((groups) => groups !== main && groups.length > 0);
    const isMain = others.length === 0 || (main.length > 0 && below(2) === 0);
    const groups = isMain ? main : others[below(others.length)];
    if (groups.length === 0) return null;
    let best: Cell<Entry> | null = null;
    let minScore = Infinity;
    for (let round = 0; round < tournament; round++) {
      const { cells } = groups[below(groups.length)];
      const count = Math.min(tournament, cells.length);
      spend(count * ticks.element);
      for (let i = 0; i < count; i++) {
        const cell = cells[count === cells.length ? i : below(cells.length)];
        const score = cell.visits * cells.length * (isMain ? 1 : (cell.depth + depthOffset) ** 2);
        if (score >= minScore || cell.depth >= maxDepth || isOpen?.(cell.entry) === false) continue;
        best = cell;
        minScore = score;
      }
    }
    if (best === null) return null;
    best.visits++;
    return best;
  }

  /** Yields the entries of all cells, those with few visits and small groups first. The families take turns. */
  *rarestFirst(): Iterable<Entry> {
    const rankings = this.#families.map((groups) =>
      groups
        .flatMap(({ cells }) => cells.map(({ entry, visits }) => ({ entry, score: visits * cells.length })))
        .sort((a, b) => a.score - b.score),
    );
    for (let rank = 0; rankings.some(({ length }) => rank < length); rank++)
      for (const ranking of rankings) if (rank < ranking.length) yield ranking[rank].entry;
  }

  /** Drops the cells of a family, when its features change their meaning. */
  forget(family: number): void {
    for (const { cells } of this.#families[family]?.splice(0) ?? []) this.size -= cells.length;
    this.#byFeature[family]?.splice(0);
  }

  /** Drops the cells of a feature that is no longer used. */
  forgetFeature(family: number, feature: number): void {
    const group = this.#byFeature[family]?.[feature];
    if (group === undefined) return;
    this.size -= group.cells.length;
    this.#families[family].splice(this.#families[family].indexOf(group), 1);
    this.#byFeature[family][feature] = undefined;
  }

  #addGroup(family: number, feature: number): Group<Entry> {
    const group: Group<Entry> = { byKey: new Map(), cells: [] };
    while (this.#families.length <= family) {
      this.#families.push([]);
      this.#byFeature.push([]);
    }
    const byFeature = this.#byFeature[family];
    while (byFeature.length <= feature) byFeature.push(undefined); // V8 makes a sparse array a hash table
    byFeature[feature] = group;
    this.#families[family].push(group);
    return group;
  }

  /** Halves the maximum size of a group, and drops the newest cells of the larger ones. */
  #shrink(): void {
    this.#maxGroup >>= 1;
    for (const { byKey, cells } of this.#families.flat())
      for (const { key } of cells.splice(this.#maxGroup)) {
        byKey.delete(key);
        this.size--;
      }
  }
}
