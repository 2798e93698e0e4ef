import { remember } from "../../../base/remember.ts";
import { children } from "../../../core/ir/children.ts";
import type { Argument, Program } from "../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { reachable } from "../../../core/ir/reachable.ts";
import type { HintPath, HintStep } from "../../../core/trace/hint-path.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { type Path, prefixesOf, type Step } from "../path.ts";
import type { Stepper } from "../stepper.ts";
import { fromHintValue, toHintValue } from "../../shared/states/hint-value.ts";

type Signature = HintStep["action"];

/**
 * Translates between the steps of a stepper and those of hints.
 *
 * A name alone does not identify an action, since a stepper also splits inside definitions. The *signature* of an action
 * lists the definitions and strings that it mentions. An ordinal such as `#2` tells apart actions with equal lists.
 */
export class ActionIndex {
  readonly #signatures: readonly Signature[];
  /** The number of actions that mention each word. */
  readonly #frequencies = new Map<string, number>();
  readonly #modelValues: readonly string[];

  constructor({ program, actions }: Stepper) {
    const ordinals = new Map<string, number>();
    this.#modelValues = program.modelValues;
    this.#signatures = actions.map((action) => {
      const words = wordsOf(program, action);
      const ordinal = increment(ordinals, JSON.stringify(words));
      return ordinal === 1 ? words : [...words, `#${ordinal}`];
    });
    for (const word of this.#signatures.flat()) increment(this.#frequencies, word);
  }

  /** Returns the hint for a path. Paths with a common prefix share its steps. */
  hintOf(path: Path | null): HintPath {
    return prefixesOf(path).map((prefix) => this.#lastStepOf(prefix));
  }

  /** Whether some action applies a definition of this name. */
  mentions(name: string): boolean {
    return this.#frequencies.has(name);
  }

  /** Returns the steps to try in place of a hinted one, the most likely first. */
  readonly stepsFor = remember(({ action, values, branches }: HintStep): readonly Step[] => {
    const known = values.map((value) => fromHintValue(value, this.#modelValues));
    const choices = { values: known, branches, isFromOtherSpec: true };
    return this.#matches(action).map((index) => ({ action: index, choices }));
  });

  readonly #lastStepOf = remember(
    ({ prefix, action, choices }: Path): HintStep => ({
      action: prefix === null ? [] : this.#signatures[action],
      values: choices.values.map((value) => toHintValue(value)),
      branches: choices.branches,
    }),
  );

  /** Returns the action with this signature, or else the most similar ones. There is at least one. */
  readonly #matches = remember((signature: Signature): readonly number[] => {
    const { maxActions, tolerance } = tuning.hints.matching;
    const ranked = this.#signatures
      .map((own, index) => ({ index, score: this.#similarity(signature, own) }))
      .sort((a, b) => b.score - a.score);
    const best = ranked[0].score;
    const candidates = ranked.slice(0, best === 1 || best === 0 ? 1 : maxActions);
    return candidates.filter(({ score }) => score >= tolerance * best).map(({ index }) => index);
  });

  /** The weighted Jaccard index, from 0 to 1. A word that few actions mention weighs most. */
  #similarity(a: Signature, b: Signature): number {
    spend((a.length + b.length) * ticks.element);
    const weight = (words: Signature): number =>
      words.reduce((sum, word) => sum + 1 / (this.#frequencies.get(word) ?? 1), 0);
    const union = [...new Set([...a, ...b])];
    return union.length === 0 ? 1 : weight(a.filter((word) => b.includes(word))) / weight(union);
  }
}

function increment(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count;
}

/** Returns the names and quoted strings in an action, and in the actions that it applies, in sorted order. */
function wordsOf(program: Program, action: Argument): readonly string[] {
  const partsOf = (e: Argument): readonly Argument[] => {
    const body = e.kind === "apply" ? program.definitions[e.definition].body : null;
    return body !== null && mentionsPrime(program, body) ? [body, ...children(e)] : children(e);
  };
  const words = [...reachable(action, partsOf)].flatMap((e) => {
    if (e.kind === "apply") return program.definitions[e.definition].name;
    return e.kind === "literal" && typeof e.value === "string" ? JSON.stringify(e.value) : [];
  });
  return [...new Set(words)].sort();
}
