import { splitNext } from "../../core/ir/split-next.ts";
import {
  answered,
  decidedCount,
  evaluable,
  keyOf,
  notReached,
  type Obligation,
  type Question,
  undecided,
} from "../../proofs/induction/obligation.ts";
import { every, stopwatch, tuning } from "../../runtime/index.ts";
import { innerActions } from "../../semantics/actions/index.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import type { Reporter, StepProgress } from "../../semantics/verdict/report.ts";
import type { InductionTask } from "./pose-induction.ts";
import { isProperty } from "../../proofs/induction/is-property.ts";

/** Lists all obligations of an unfinished induction, for its partial results and its progress line. The induction poses
 *  those of a step only once it has encoded the step, so until then they are taken from the text of the spec. */
export class InductionProgress {
  /** Begins each phase with the count of the latest `update`. */
  readonly reporter: Reporter;
  readonly #revised: Revision;
  readonly #elapsed = stopwatch();
  #all: readonly Obligation[];
  #count = "";
  #latest: StepProgress = { depth: 0, seconds: 0, terms: 0 };

  /** `revised` turns the obligations into those that an answer lists. */
  constructor(questions: readonly Question[], reporter: Reporter, revised: Revision) {
    const unreached = { ...undecided, reason: notReached };
    this.#all = questions.map((question) => answered(question, unreached));
    this.#revised = revised;
    const step = (progress: StepProgress): void => {
      this.#latest = progress;
      reporter.step({ ...progress, phase: [this.#count, progress.phase ?? []].flat().join(" · ") });
    };
    this.reporter = { ...reporter, step };
  }

  /** Takes the obligations that a pass has posed so far, and returns all. */
  update(posed: readonly Obligation[] = this.#all): readonly Obligation[] {
    this.#all = this.completed(posed);
    const listed = this.#revised(this.#all);
    this.#showCount(listed);
    return listed;
  }

  /** Shows what the run is working on, until the next report. */
  show(phase: string): void {
    this.reporter.step({ depth: 0, terms: this.#latest.terms, seconds: this.#elapsed(), phase });
  }

  #showCount(listed: readonly Obligation[]): void {
    this.#count = `${decidedCount(listed)} decided`;
    this.reporter.step({ ...this.#latest, seconds: this.#elapsed(), phase: undefined });
  }

  /** Returns a listener that passes on fewer results the more obligations there are, but each one with a failure. */
  throttled(report: (posed: readonly Obligation[]) => void): (posed: readonly Obligation[]) => void {
    const { seconds, manyObligations } = tuning.induction.partialResults;
    if (this.#all.length <= manyObligations) return report;
    // half the interval of a batch, so that none of its results is dropped
    const isDue = every((seconds * this.#all.length) / manyObligations / 2);
    return (posed) => {
      if (isDue() || posed.some(({ answer }) => answer === "fails")) report(posed);
      else this.#showCount([...posed, ...this.#all.slice(posed.length)]);
    };
  }

  /** Adds what is known about the groups of obligations that a pass has not reached. */
  completed(posed: readonly Obligation[]): readonly Obligation[] {
    const earlier = Map.groupBy(this.#all, keyOf);
    const groups = new Set(posed.map(groupOf));
    const orEarlier = (o: Obligation): Obligation => {
      const same = o.reason === notReached ? earlier.get(keyOf(o)) : undefined;
      return same?.length === 1 ? same[0] : o;
    };
    const unposed = this.#all.filter((o) => groupOf(o) !== null && !groups.has(groupOf(o)));
    return [...posed.map(orEarlier), ...unposed].toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
  }
}

type Revision = (obligations: readonly Obligation[]) => readonly Obligation[];

/** Lists the obligations from the text of the spec, without those that only an encoding calls for. */
export function questionsOf(task: InductionTask, length: number): Question[] {
  const { problem, candidate, safety, properties } = task;
  const { program, next } = problem;
  const conjuncts = splitConjuncts(program, candidate);
  const actions = next === null ? [] : splitNext(program, next, innerActions(program, next));
  const implied = safety.flatMap((property) => splitConjuncts(program, property));
  const afterInit = (steps: number): Question[] =>
    conjuncts.map((conjunct) => ({ kind: "initiation", conjunct, action: null, steps }));
  return [
    ...Array.from({ length }, (_, steps) => afterInit(steps)).flat(),
    ...properties.flatMap((conjunct): Question[] =>
      conjunct.about === "step" ? [] : [{ kind: "initiation", conjunct, action: null, steps: 0 }],
    ),
    ...[...conjuncts, ...properties.filter(({ about }) => about === "step")].flatMap((conjunct) =>
      actions.map(({ name }): Question => ({ kind: "consecution", conjunct, action: name, steps: 0 })),
    ),
    ...implied.map((conjunct): Question => ({ kind: "safety", conjunct, action: null, steps: 0 })),
  ];
}

const kinds: readonly Obligation["kind"][] = ["initiation", "consecution", "safety"];

/** Names the obligations that are posed at once; null for one that only an encoding calls for. */
function groupOf({ kind, steps, conjunct, action, isPlaceholder }: Obligation): string | null {
  const isOwn = isPlaceholder === true || conjunct.name.endsWith(evaluable("")) || action?.startsWith("~") === true;
  return isOwn ? null : `${kind} ${steps} ${isProperty(conjunct)}`;
}
