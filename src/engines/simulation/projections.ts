import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { Component } from "./components.ts";

/**
 * Up to `max` projections are drawn from the components that the properties read: `size` of them, or all if they are
 * at most `maxSize`. If `attempts` draws give fewer than `min`, other components join in.
 */
const sampling = { max: 32, min: 16, size: 3, maxSize: 6, attempts: 400 } as const;

/** A few components, in ascending order, that were chosen for a property; `check` is null if no property is open. */
export interface Projection {
  readonly id: number;
  readonly check: Check | null;
  readonly components: readonly number[];
}

/** A property, with the components of the variables that it reads. */
interface Target {
  readonly check: Check | null;
  readonly reads: readonly number[];
}

/** A random sample of the projections of states on the components that the open properties read. Invariant: no two have
 *  the same components, and no id is used twice. */
export class Projections {
  readonly #targets: readonly (Target & { readonly check: Check })[];
  readonly #components: readonly number[];
  readonly #below: (limit: number) => number;
  #current: Projection[] = [];
  #openTargets = -1;
  #nextId = 0;

  /** `below` returns a random integer below its argument. */
  constructor(problem: Problem, components: readonly Component[], below: (limit: number) => number) {
    this.#components = components.map((_, i) => i);
    this.#below = below;
    this.#targets = checksOf(problem, "required").flatMap((check) => {
      const variables: ReadonlySet<number> = mentionedVariables(problem.program, check.expr);
      const reads = this.#components.filter((i) => variables.has(components[i].variable));
      return reads.length === 0 ? [] : [{ check, reads }];
    });
  }

  get current(): readonly Projection[] {
    return this.#current;
  }

  /** Replaces the projections of the properties that are no longer open by those of others. Returns the old ones. */
  focus(isOpen: (check: Check) => boolean): readonly Projection[] {
    spend(this.#targets.length * ticks.element);
    const open = this.#targets.filter(({ check }) => isOpen(check));
    if (open.length === this.#openTargets || this.#components.length === 0) return [];
    this.#openTargets = open.length;
    const dropped = this.#current.filter(({ check }) => check === null || !isOpen(check));
    this.#current = this.#current.filter((projection) => !dropped.includes(projection));
    const { max, min, size, maxSize } = sampling;
    // in random order, since there may be more properties than projections
    const targets: Target[] = [];
    for (const target of open) targets.splice(this.#below(targets.length + 1), 0, target);
    const some = (list: readonly number[], count: number): number[] =>
      Array.from({ length: count }, () => list[this.#below(list.length)]);
    this.#sample(targets, max, ({ reads }, isFirst) =>
      isFirst && reads.length <= maxSize ? reads : some(reads, size),
    );
    // a property of one or two variables, such as a history, says little about progress: other components join them
    const seeds = targets.length > 0 ? targets : [{ check: null, reads: this.#components }];
    this.#sample(seeds, min, ({ reads }) => [...some(reads, 1), ...some(this.#components, size - 1)]);
    return dropped;
  }

  /** Draws for each target in turn, until there are `count` projections or the attempts are spent. */
  #sample(
    targets: readonly Target[],
    count: number,
    draw: (target: Target, isFirst: boolean) => readonly number[],
  ): void {
    const known = new Set(this.#current.map(({ components }) => components.join()));
    const attempts = targets.length === 0 ? 0 : sampling.attempts;
    for (let i = 0; i < attempts && this.#current.length < count; i++) {
      spend(ticks.state);
      const target = targets[i % targets.length];
      const components = [...new Set(draw(target, i < targets.length))].sort((a, b) => a - b);
      if (!known.has(components.join())) this.#current.push({ id: this.#nextId++, check: target.check, components });
      known.add(components.join());
    }
  }
}
