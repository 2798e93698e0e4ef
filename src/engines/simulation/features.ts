import type { Problem } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { spend, ticks, tuning } from "../../runtime/index.ts";
import type { State } from "../../search/expander.ts";
import { Abstraction, partsOf } from "./abstraction.ts";
import type { Archive } from "./archive.ts";
import { mix } from "./mix.ts";
import type { Path } from "./path.ts";
import type { StepChecker } from "./step-checker.ts";

/** A path in the archive, with the action weights of the walk that found it. */
export interface Entry {
  readonly path: Path;
  readonly depth: number;
  readonly weights: Uint16Array;
  /** For each property, the number of its latest signature. */
  readonly contexts: readonly (number | undefined)[];
}

const families = { component: 0, pair: 1, leaf: 2, signature: 3, context: 4 } as const;

/** A variable, or one field of the records in it. */
interface Component {
  readonly variable: number;
  readonly field: string | null;
  readonly numberedLevels: number;
}

/** A position inside a variable with all indices left out, such as `log[_][_].term`. */
interface Position {
  readonly id: number;
  readonly children: Map<string | number, Position>;
}

/** Maps each step to cells of the archive: the abstract value of each changed component, alone and paired with every
 *  other one; each new scalar and size by its position; the signature of each property; and each changed component
 *  within each signature, so that progress after a rare one is novel again (as in best-first width search).
 *  A component with too many values is ignored. Once half of them have so many, they count by their shape instead. */
export class Features {
  readonly #archive: Archive<Entry>;
  readonly #abstraction: Abstraction;
  readonly #components: readonly Component[];
  readonly #root: Position = { id: 0, children: new Map() };
  #positions = 1;
  readonly #contexts = new Map<number, number>();
  /** The hash of each component in `#state`. */
  readonly #hashes: number[] = [];
  #state: State = [];
  /** The components that have had too many values, and those among them that are now hashed by their shape. */
  readonly #overflowed = new Set<number>();
  #coarse: readonly number[] = [];

  constructor(problem: Problem, initial: State, archive: Archive<Entry>) {
    this.#archive = archive;
    this.#abstraction = new Abstraction(problem, initial);
    this.#components = componentsOf(initial, this.#abstraction);
  }

  /** Visits the cells of the path's last step. `before`: the entry of its prefix. */
  record(path: Path, weights: Uint16Array, before: Entry | null, signatures: StepChecker["signatures"]): Entry {
    const entry: Entry = { path, depth: path.depth, weights, contexts: this.#contextsAfter(before, signatures) };
    const [archive, hashes] = [this.#archive, this.#hashes];
    const { state, prefix } = path;
    if (this.#overflowed.size > this.#coarse.length && 2 * this.#overflowed.size >= hashes.length) this.#coarsen();
    if (prefix !== null && prefix.state !== this.#state) this.#moveTo(prefix.state);
    const changed = this.#moveTo(state);
    for (const [property, hash] of signatures) archive.visit(families.signature, property, hash, entry);
    for (const a of changed) {
      archive.visit(families.component, a, hashes[a], entry);
      if (archive.isInformative(families.component, a)) this.#combine(a, entry);
      else this.#overflowed.add(a);
    }
    if (this.#coarse.length > 0) this.#visitNewContexts(entry, before, changed);
    for (let v = 0; prefix !== null && v < state.length; v++)
      if (state[v] !== prefix.state[v])
        this.#visitLeaves(this.#child(this.#root, v), state[v], prefix.state[v], entry, 0);
    return entry;
  }

  /** Visits the cells that combine a changed component with a signature or another component. */
  #combine(component: number, entry: Entry): void {
    const [archive, hashes] = [this.#archive, this.#hashes];
    for (const context of entry.contexts)
      if (context !== undefined) archive.visit(families.context, context, mix(component, hashes[component]), entry);
    for (let other = 0; other < hashes.length; other++) {
      if (other === component || !archive.isInformative(families.component, other)) continue;
      const [low, high] = [Math.min(component, other), Math.max(component, other)];
      archive.visit(families.pair, low * hashes.length + high, mix(hashes[low], hashes[high]), entry);
    }
  }

  /** Combines each signature that the step has changed with the coarse components that it has left unchanged. */
  #visitNewContexts(entry: Entry, before: Entry | null, changed: readonly number[]): void {
    const unchanged = this.#coarse.filter((a) => !changed.includes(a));
    for (const [property, context] of entry.contexts.entries()) {
      if (context === undefined || context === before?.contexts[property]) continue;
      for (const a of unchanged) this.#archive.visit(families.context, context, mix(a, this.#hashes[a]), entry);
    }
  }

  #coarsen(): void {
    this.#coarse = [...this.#overflowed];
    this.#state = [];
    for (const family of [families.component, families.pair, families.context]) this.#archive.forget(family);
  }

  #contextsAfter(before: Entry | null, signatures: StepChecker["signatures"]): Entry["contexts"] {
    const [contexts, known] = [before?.contexts.slice() ?? [], this.#contexts];
    for (const [property, hash] of signatures) {
      const key = mix(property, hash);
      if (!known.has(key) && known.size < tuning.guided.maxGroup) known.set(key, known.size);
      contexts[property] = known.get(key);
    }
    return contexts;
  }

  /** Updates the hashes for `state`, and returns the components whose hash has changed. */
  #moveTo(state: State): readonly number[] {
    const changed: number[] = [];
    this.#components.forEach(({ variable, field, numberedLevels }, i) => {
      if (state[variable] === this.#state[variable]) return;
      const hash = this.#coarse.includes(i)
        ? this.#abstraction.shape(state[variable])
        : this.#abstraction.hash(state[variable], numberedLevels, field);
      if (hash !== (this.#hashes[i] ?? hash)) changed.push(i);
      this.#hashes[i] = hash;
    });
    this.#state = state;
    return changed;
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
    for (let i = 0, from = 0; i < parts.length; i++) {
      const j = keys === null ? i : oldKeys.indexOf(keys[i], from);
      if (j >= 0) from = j + 1;
      else if (keys !== null) this.#visitLeaves(this.#child(at, 0), keys[i], undefined, entry, depth + 1);
      const before = j < 0 ? undefined : oldParts.at(j);
      if (value.kind !== "set" && parts[i] !== before)
        this.#visitLeaves(this.#child(at, fields?.[i] ?? 1), parts[i], before, entry, depth + 1);
    }
  }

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

/**
 * Returns a component for each variable. A spec with few variables keeps its state in records, so their fields become
 * components too.
 */
function componentsOf(initial: State, abstraction: Abstraction): readonly Component[] {
  const fieldsOf = (value: Value | undefined): readonly string[] =>
    value === undefined ? [] : abstraction.isRecord(value) ? value.fields : fieldsOf(partsOf(value).at(0));
  const variables = initial.map(
    (value, variable): Component => ({ variable, field: null, numberedLevels: abstraction.numberedLevels(value) }),
  );
  const fields = variables.flatMap((whole) => fieldsOf(initial[whole.variable]).map((field) => ({ ...whole, field })));
  return [...variables, ...fields.slice(0, Math.max(0, tuning.guided.components - variables.length))];
}
