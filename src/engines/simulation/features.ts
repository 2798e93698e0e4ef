// The features by which guided search recognizes a novel state. Each step visits cells of the archive (see archive.ts),
// in five families of features:
// - projection: the abstract hash of a few components, mostly those that a property reads (see projections.ts);
// - component: the abstract hash of a variable or field that the step has changed;
// - leaf: each new scalar and each new size, by its position in its variable;
// - signature: which tests inside a property were true (see step-checker.ts);
// - context: each changed component under each property's latest signature, so that progress after a rare signature is
//   novel again (as in best-first width search).
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { spend, ticks, tuning, uses } from "../../runtime/index.ts";
import type { State } from "../shared/states/expander.ts";
import { Abstraction, partsOf } from "./abstraction.ts";
import { type Archive, type Cell, mainFamily } from "./archive.ts";
import { Components } from "./components.ts";
import { mix } from "./mix.ts";
import type { Path } from "./path.ts";
import { Projections } from "./projections.ts";
import type { StepChecker } from "./step-checker.ts";

/** A path in the archive, with the action weights of the walk that found it. */
export interface Entry {
  readonly path: Path;
  readonly depth: number;
  /** The entry of the path's prefix. */
  readonly before: Entry | null;
  readonly weights: Uint16Array;
  /** For each property, the number of its latest signature. */
  readonly contexts: readonly (number | undefined)[];
}

const families = { projection: mainFamily, component: 1, leaf: 2, signature: 3, context: 4 } as const;

/** A position inside a variable with all indices left out, such as `log[_][_].term`. */
interface Position {
  readonly id: number;
  readonly children: Map<string | number, Position>;
}

/** Maps each step to cells of the archive. A component with too many values is no longer combined with signatures. Once
 *  half of all components have so many, those are hashed by their shape instead, which is much coarser. */
export class Features {
  readonly #archive: Archive<Entry>;
  readonly #abstraction: Abstraction;
  readonly #components: Components;
  readonly #projections: Projections;
  readonly #root: Position = { id: 0, children: new Map() };
  #positions = 1;
  /** Numbers the signatures, by a hash of property and signature. */
  readonly #contexts = new Map<number, number>();
  /** The components that have had too many values, and those among them that are now hashed by their shape. */
  readonly #overflowed = new Set<number>();
  #coarse: readonly number[] = [];

  /** `below` returns a random integer below its argument. There are no projections until `focus` is called. */
  constructor(problem: Problem, initial: State, archive: Archive<Entry>, below: (limit: number) => number) {
    this.#archive = archive;
    this.#abstraction = new Abstraction(problem, initial);
    this.#components = new Components(initial, this.#abstraction);
    this.#projections = new Projections(problem, this.#components.all, below);
  }

  /** The nodes that index the local components. */
  get nodes(): readonly Value[] {
    return this.#abstraction.nodes;
  }

  /** Keeps the projections to the properties that are still open. */
  focus(isOpen: (check: Check) => boolean): void {
    if (!uses("projections")) return;
    for (const { id } of this.#projections.focus(isOpen)) this.#archive.forgetFeature(families.projection, id);
  }

  /** Returns a test of whether a state is in the cell of a projection; null for any other cell. */
  membershipOf({ family, feature, key }: Cell<Entry>): ((state: State) => boolean) | null {
    const projection = this.#projections.current.find(({ id }) => family === families.projection && id === feature);
    if (projection === undefined) return null;
    return (state) => {
      this.#components.moveTo(state);
      return this.#components.project(projection.components) === key;
    };
  }

  /** Visits the cells of the path's last step, and returns its entry. `before` is the entry of its prefix. */
  record(path: Path, weights: Uint16Array, before: Entry | null, signatures: StepChecker["signatures"]): Entry {
    const contexts = this.#contextsAfter(before, signatures);
    const entry: Entry = { path, depth: path.depth, before, weights, contexts };
    const archive = this.#archive;
    const components = this.#components;
    const { state, prefix } = path;
    const hasNewOverflow = this.#overflowed.size > this.#coarse.length;
    if (hasNewOverflow && 2 * this.#overflowed.size >= components.all.length) this.#coarsen();
    if (prefix !== null) components.moveTo(prefix.state);
    const changed = components.moveTo(state);
    for (const [property, hash] of signatures) archive.visit(families.signature, property, hash, entry);
    for (const component of changed) this.#visitComponent(component, entry);
    spend(this.#projections.current.length);
    for (const { id, components: some } of this.#projections.current)
      if (some.some((component) => changed.includes(component)))
        archive.visit(families.projection, id, components.project(some), entry);
    if (this.#coarse.length > 0) this.#visitNewContexts(entry, changed);
    for (let v = 0; prefix !== null && v < state.length; v++)
      if (state[v] !== prefix.state[v])
        this.#visitLeaves(this.#child(this.#root, v), state[v], prefix.state[v], entry, 0);
    return entry;
  }

  /** Visits the cell of a changed component, and those that combine it with a signature. */
  #visitComponent(component: number, entry: Entry): void {
    const archive = this.#archive;
    const hash = this.#components.project([component]);
    archive.visit(families.component, component, hash, entry);
    if (!archive.isInformative(families.component, component)) return void this.#overflowed.add(component);
    for (const context of entry.contexts)
      if (context !== undefined) archive.visit(families.context, context, mix(component, hash), entry);
  }

  /** Combines each signature that the step has changed with the coarse components that it has left unchanged. */
  #visitNewContexts(entry: Entry, changed: readonly number[]): void {
    const unchanged = this.#coarse.filter((component) => !changed.includes(component));
    for (const [property, context] of entry.contexts.entries()) {
      if (context === undefined || context === entry.before?.contexts[property]) continue;
      for (const component of unchanged)
        this.#archive.visit(families.context, context, mix(component, this.#components.project([component])), entry);
    }
  }

  /** Switches the overflowed components to their coarse hashes, which makes the cells that used the old ones
   *  obsolete. */
  #coarsen(): void {
    this.#coarse = [...this.#overflowed];
    this.#components.coarsen(this.#coarse);
    for (const family of [families.projection, families.component, families.context]) this.#archive.forget(family);
  }

  /** Returns the contexts of `before`, updated for the properties that the step has evaluated. */
  #contextsAfter(before: Entry | null, signatures: StepChecker["signatures"]): Entry["contexts"] {
    const contexts = before?.contexts.slice() ?? [];
    const known = this.#contexts;
    for (const [property, hash] of signatures) {
      const key = mix(property, hash);
      if (!known.has(key) && known.size < tuning.guided.maxGroup) known.set(key, known.size);
      contexts[property] = known.get(key);
    }
    return contexts;
  }

  /** Visits the parts of `value` that `old` does not share. */
  #visitLeaves(at: Position, value: Value, old: Value | undefined, entry: Entry, depth: number): void {
    if (value === old || depth > tuning.guided.maxValueDepth) return;
    if (typeof value !== "object" || value.kind === "model")
      return this.#archive.visit(families.leaf, at.id, this.#abstraction.hash(value), entry);
    const [parts, oldParts] = [partsOf(value), partsOf(old ?? false)];
    const [keys, oldKeys] = [membersOf(value), membersOf(old) ?? []];
    const fields = this.#abstraction.isRecord(value) ? value.fields : null;
    if (fields === null && parts.length !== oldParts.length)
      this.#archive.visit(families.leaf, at.id, parts.length, entry);
    if (parts.length > tuning.guided.maxValueWidth) return;
    spend(ticks.cell + parts.length);
    // Each part is matched with the old part of the same key; both key lists are in the same order. New keys go to the
    // child position 0, and values to that of their field, or else to 1.
    for (let i = 0, searchFrom = 0; i < parts.length; i++) {
      const oldIndex = keys === null ? i : oldKeys.indexOf(keys[i], searchFrom);
      if (oldIndex >= 0) searchFrom = oldIndex + 1;
      else if (keys !== null) this.#visitLeaves(this.#child(at, 0), keys[i], undefined, entry, depth + 1);
      const before = oldIndex < 0 ? undefined : oldParts.at(oldIndex);
      if (value.kind !== "set" && parts[i] !== before)
        this.#visitLeaves(this.#child(at, fields?.[i] ?? 1), parts[i], before, entry, depth + 1);
    }
  }

  /** Returns the position below `parent`. Once there are too many positions, the parent stands for its new children. */
  #child(parent: Position, name: string | number): Position {
    const known = parent.children.get(name);
    if (known !== undefined || this.#positions >= tuning.guided.maxGroup) return known ?? parent;
    const child: Position = { id: this.#positions++, children: new Map() };
    parent.children.set(name, child);
    return child;
  }
}

/** The elements of a set or the keys of a function, such as a bag; null where parts are matched by index. */
function membersOf(value: Value | undefined): readonly Value[] | null {
  if (typeof value !== "object") return null;
  return value.kind === "set" ? value.elements : value.kind === "function" ? value.keys : null;
}
