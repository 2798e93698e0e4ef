// The archive of guided search (novelty search).
// - A feature is a projection of states, such as a pair of variables. Features come in families.
// - A cell stands for the states in which one feature has one value. It keeps the shallowest of them as its entry.
// - A group holds the cells of one feature.
import { spend, ticks, tuning } from "../../runtime/index.ts";

/** The states in which a feature has the value `key`. `depth` is that of `entry`. */
interface Cell<Entry> {
  readonly key: number;
  visits: number;
  depth: number;
  entry: Entry;
}

/** The cells of one feature, such as a pair of variables. */
interface Group<Entry> {
  readonly byKey: Map<number, Cell<Entry>>;
  readonly cells: Cell<Entry>[];
}

/** The states from which walks restart. Each family of features gets the same share of the restarts. Invariant: there
 *  are at most `maxCells` cells; beyond that, the largest groups are halved. */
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
      if (entry.depth > known.depth) return;
      known.depth = entry.depth;
      known.entry = entry;
    } else if (cells.length < this.#maxGroup) {
      const cell: Cell<Entry> = { key, visits: 1, depth: entry.depth, entry };
      byKey.set(key, cell);
      if (cells.push(cell) <= tuning.guided.firstCells) this.breakthroughs++;
      if (cells.length <= tuning.guided.growth.smallGroup) this.coarseCells++;
      this.discovered++;
      for (this.size++; this.size > this.#maxCells; ) this.#shrink();
    }
  }

  /** Draws an entry of fewer than `maxDepth` steps that `isOpen` accepts; null if the draw meets none. `below` returns
   *  a random integer below its argument.
   *
   *  A tournament prefers rarely visited cells, small groups and shallow states. Without the last two, a growing log
   *  would be novel forever. */
  draw(below: (limit: number) => number, maxDepth: number, isOpen?: (entry: Entry) => boolean): Entry | null {
    const { tournament, depthOffset } = tuning.guided;
    const families = this.#families.filter((groups) => groups.length > 0);
    if (families.length === 0) return null;
    const groups = families[below(families.length)];
    let best: Cell<Entry> | null = null;
    let minScore = Infinity;
    for (let round = 0; round < tournament; round++) {
      const { cells } = groups[below(groups.length)];
      const count = Math.min(tournament, cells.length);
      spend(count * ticks.element);
      for (let i = 0; i < count; i++) {
        const cell = cells[count === cells.length ? i : below(cells.length)];
        const score = cell.visits * cells.length * (cell.depth + depthOffset) ** 2;
        if (score >= minScore || cell.depth >= maxDepth || isOpen?.(cell.entry) === false) continue;
        best = cell;
        minScore = score;
      }
    }
    if (best === null) return null;
    best.visits++;
    return best.entry;
  }

  /** Drops the cells of a family, when its features change their meaning. */
  forget(family: number): void {
    for (const { cells } of this.#families[family]?.splice(0) ?? []) this.size -= cells.length;
    this.#byFeature[family]?.splice(0);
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
