import type { HintPath, HintStep } from "../../../core/trace/hint-path.ts";
import { tuning } from "../../../runtime/index.ts";
import type { Entry } from "../features.ts";
import { GuidedWalker } from "../guided-walk.ts";
import type { Path, Violation } from "../path.ts";
import type { Stepped, Stepper } from "../stepper.ts";
import { ActionIndex } from "./action-index.ts";

/** The end of a walk. */
type End = Path | Violation;

/** A node in the trie of the hints that were replayed. */
interface Replayed {
  readonly entry: Entry | null;
  readonly next: Map<HintStep, Replayed>;
}

/** Takes walks along hints and around them. Invariant: every step is one of the stepper, so a hint only selects among
 *  the behaviours of the current spec. No walk has more than `length` steps. */
export class HintedWalker {
  /** Its archive has the states of the replayed hints. */
  readonly guided: GuidedWalker;
  readonly #stepper: Stepper;
  readonly #index: ActionIndex;
  readonly #start: Path;
  readonly #length: number;
  readonly #poll: () => void;
  readonly #root: Replayed = { entry: null, next: new Map() };

  /** `start` stands in for an initial state that is gone. `poll` is called at each step, and may throw. */
  constructor(stepper: Stepper, start: Path, length: number, poll: () => void) {
    this.guided = new GuidedWalker(stepper, start, poll);
    this.#stepper = stepper;
    this.#index = new ActionIndex(stepper);
    this.#start = start;
    this.#length = length;
    this.#poll = poll;
  }

  /** Takes the steps of a hint, and skips the disabled ones. A prefix that was replayed before is not evaluated again. */
  replay(hint: HintPath): End {
    let node = this.#root;
    for (const step of hint) {
      let child = node.next.get(step);
      if (child === undefined) {
        const { entry } = node;
        const stepped = entry === null ? (this.#take(null, step) ?? this.#start) : this.#take(entry.path, step);
        if (stepped?.kind === "violation") return stepped;
        child = { entry: stepped === null ? entry : this.guided.adopt(stepped, entry), next: new Map() };
        node.next.set(step, child);
      }
      node = child;
    }
    return node.entry?.path ?? this.#start;
  }

  /** Like `replay`, and also looks for a deadlock or an error of Next in the last state. */
  replayAndExpand(hint: HintPath): End {
    const end = this.replay(hint);
    if (end.kind === "violation" || end.depth >= this.#length) return end;
    return this.#stepper.deadlock(end) ?? this.#stepper.towards(end, null, tuning.guided.minChoices) ?? end;
  }

  /** Replays a hint with a few random changes. An incomplete fix often needs only another choice, or a detour that
   *  satisfies its new guard. */
  vary(hint: HintPath): End {
    const { detour, tail } = tuning.hints.variation;
    const kept = 1 + this.#below(hint.length);
    const rest = hint.slice(kept);
    const isChosen = (): boolean => this.#below(rest.length + 1) === 0;
    let end = this.replay(hint.slice(0, kept));
    for (const step of rest) {
      if (isChosen()) end = this.#wander(end, 1 + this.#below(detour));
      if (end.kind === "violation") return end;
      end =
        this.#take(end, step, isChosen() ? this.#below(step.values.length) : Infinity) ??
        this.#repair(end, step) ??
        end;
    }
    return this.#wander(end, tail);
  }

  /** Takes a disabled step with other choices, or after a detour; null if neither enables it. */
  #repair(path: Path, step: HintStep): Stepped {
    const redrawn = this.#below(2) === 0 ? this.#redraw(path, step) : null;
    if (redrawn !== null) return redrawn;
    let end: End = path;
    for (let left = tuning.hints.variation.detour; left > 0; left--) {
      end = this.#wander(end, 1);
      if (end.kind === "violation") return end;
      const stepped = this.#take(end, step) ?? this.#redraw(end, step);
      if (stepped !== null) return stepped;
    }
    return null;
  }

  /** Gives up the innermost choices of a step, one by one, until it is enabled. A random number of them stays. */
  #redraw(path: Path, step: HintStep): Stepped {
    const fixed = this.#below(step.values.length);
    let stepped: Stepped = null;
    for (let kept = step.values.length - 1; kept >= fixed && stepped === null; kept--)
      stepped = this.#take(path, step, kept);
    return stepped;
  }

  /** Takes a hinted step with its first `kept` choices, and random ones after them. */
  #take(path: Path | null, step: HintStep, kept = Infinity): Stepped {
    this.#poll();
    if (path !== null && path.depth >= this.#length) return null;
    for (const { action, choices } of this.#index.stepsFor(step)) {
      const values = choices.values.slice(0, kept);
      const stepped = this.#stepper.imitate(path, { action, choices: { ...choices, values } });
      if (stepped !== null) return stepped;
    }
    return null;
  }

  /** Takes up to so many random steps. */
  #wander(from: End, steps: number): End {
    let end = from;
    for (let left = steps; left > 0 && end.kind === "path" && end.depth < this.#length; left--) {
      this.#poll();
      const stepped = this.guided.randomStep(end);
      if (stepped === null) break;
      end = stepped;
    }
    return end;
  }

  #below(limit: number): number {
    return this.#stepper.sampler.below(limit);
  }
}
