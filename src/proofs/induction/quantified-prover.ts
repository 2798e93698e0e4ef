// The one prover of first-order goals, for the configured constants and for open ones.
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import type { Refuted } from "../../../encodings/first-order/quorum-axioms.ts";
import { type SizePremises, SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import type { StateSketch } from "../../../encodings/first-order/state-sketch.ts";
import { remember } from "../../base/remember.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { tuning, uses } from "../../runtime/index.ts";
import type { Evaluator } from "../../semantics/evaluator/index.ts";
import type { QuantifiedSolver } from "../../solver/index.ts";
import type { Goal, Hypothesis, Lemma } from "./first-order-obligations.ts";
import { isAmong } from "./is-among.ts";
import { splitClaim } from "./split-claim.ts";

export type GoalSolver = Pick<QuantifiedSolver, "refutes" | "unsatCore" | "instantiate">;

/** A later round retries a goal that is still open, with more work and new seeds. A number is one of the `restarts`.
 *  "brief" replaces them all where no proof is at stake, and has only Z3's short queries. */
export type Round = "brief" | "short" | "usual" | "long" | number;

/** The rounds after "long", for a user who waits for a few goals. Each has twice the work of the one before. */
export const restarts: readonly Round[] = [1, 2, 3, 4, 5, 6, 7, 8];

/** A goal, with what its proof may assume. */
export interface GoalTask {
  readonly goal: Goal;
  readonly hypothesis: Hypothesis;
  /** The names of the lemmas that it is known to need for other values of the constants. */
  readonly support?: readonly string[] | undefined;
  /** The constants for all of whose values it must hold. */
  readonly open: readonly OpenConstant[];
  /** More open constants, with which it may be easier: a quantifier over three nodes is expanded into three cases. */
  readonly wider?: readonly OpenConstant[];
  /** Whether to find the lemmas that the proof needs, by an unsat core. */
  readonly findsSupport: boolean;
}

/** A refuted query. */
export interface GoalProof {
  readonly lemmas: readonly Lemma[];
  readonly open: readonly OpenConstant[];
  readonly premises: SizePremises;
  readonly method: Attempt["method"];
}

/** The proofs of a goal's parts, or why there are none; see `Instantiated`. */
export type GoalResult = readonly GoalProof[] | "saturated" | "unknown";

type Attempt = { readonly seconds: number; readonly hasCore: boolean } & (
  | { readonly method: "z3" }
  | { readonly method: "instances"; readonly seed: number }
);

type Instances = Extract<Attempt, { method: "instances" }>;

/** The input of one query. */
interface Posed {
  readonly proves: Goal["proves"];
  readonly hypothesis: Hypothesis;
  readonly open: readonly OpenConstant[];
  /** The solver is called only if the encoding matches this. */
  readonly onlyIf?: RegExp;
}

/** A predicate whose conjunction with the others is the goal's, and what is known of it. */
interface Part {
  readonly goal: Goal;
  readonly proofs: GoalProof[];
  /** The attempts that have saturated with all lemmas. */
  readonly saturated: { readonly open: readonly OpenConstant[]; readonly attempt: Instances }[];
}

/** Returns the attempts of a round. After instantiation, Z3 gets only `hardArithmetic`. Selectors keep it from
 *  simplifying with a lemma, so its long attempt has none. */
function attemptsOf(round: Round, hasCore: boolean): readonly Attempt[] {
  const { shortQuery, shortInstanceQuery, usualInstanceQuery, longQuery } = tuning.integerProofs;
  const instances = (seed: number, seconds: number): Attempt =>
    uses("instantiation") ? { method: "instances", seed, seconds, hasCore } : { method: "z3", seconds, hasCore };
  if (round === "brief") return [{ method: "z3", seconds: shortQuery, hasCore }];
  if (round === "short") return [instances(0, shortInstanceQuery), { method: "z3", seconds: shortQuery, hasCore }];
  if (typeof round === "number")
    return [
      instances(3 + round, longQuery * 2 ** round),
      { method: "z3", seconds: longQuery * 2 ** (round - 1), hasCore: false },
    ];
  if (round === "long") return [instances(2, longQuery), instances(3, longQuery)];
  return [instances(1, usualInstanceQuery), { method: "z3", seconds: tuning.z3.quantifiedQuery, hasCore: false }];
}

/** Matches a query with a product, a quotient or an integer near 2^53, which instantiation handles poorly or not at all. */
const hardArithmetic = /\((?:\*|div|mod) |\d{16}/;

const briefly = (): Attempt => ({ method: "z3", seconds: tuning.integerProofs.shortQuery, hasCore: false });

/** Proves goals: with their own lemma briefly in Z3, then by instances part by part, and then by restarts. Its methods
 *  throw NotLifted for a goal without an encoding. Invariant: a result depends only on the earlier calls for that goal.
 *  Precondition: all calls for a goal have the same hypothesis. */
export class QuantifiedProver {
  readonly #problem: Problem;
  readonly #evaluator: Evaluator;
  readonly #isOver: () => boolean;
  /** The queries about the sizes of quorums, which most goals repeat. */
  readonly #arithmetic = new Map<string, Promise<boolean>>();

  constructor(problem: Problem, evaluator: Evaluator, isOver: () => boolean) {
    this.#problem = problem;
    this.#evaluator = evaluator;
    this.#isOver = isOver;
  }

  /** Returns the proof of several goals by one short query; null if there is none. */
  async together(posed: Posed, solver: GoalSolver): Promise<GoalProof | null> {
    const proof = await this.#query(posed, briefly(), solver);
    return typeof proof === "string" ? null : proof;
  }

  /** Runs the rounds until one proves the goal. */
  async prove(task: GoalTask, rounds: readonly Round[], solver: GoalSolver): Promise<GoalResult> {
    const { goal, hypothesis, open } = task;
    const likely = likelyHypothesis(task);
    const isBrief = rounds.includes("brief");
    if (isBrief || rounds.includes("short")) {
      const proof = await this.together({ proves: goal.proves, hypothesis: likely, open }, solver);
      if (proof !== null) return [proof];
    }
    // more work is wasted on a goal that probably lacks a lemma
    const isWorthIt = (round: Round): boolean =>
      !restarts.includes(round) || !isSaturated(this.#partsOf(goal).whole, open);
    for (const attempt of rounds.filter(isWorthIt).flatMap((round) => attemptsOf(round, task.findsSupport))) {
      if (attempt.method === "instances") {
        const proofs = await this.#byInstances(task, attempt, solver);
        if (proofs !== null) return proofs;
      } else if (attempt.seconds > briefly().seconds || likely.lemmas.length < hypothesis.lemmas.length) {
        const isInstantiated = !isBrief && uses("instantiation");
        const posed = { proves: goal.proves, hypothesis, open, ...(isInstantiated && { onlyIf: hardArithmetic }) };
        const proof = await this.#query(posed, attempt, solver);
        if (typeof proof !== "string") return [proof];
      }
    }
    return isSaturated(this.#partsOf(goal).whole, open) ? "saturated" : "unknown";
  }

  /** Returns facts about the first state of a model in which the goal has saturated, by repeating that attempt. They are
   *  not replayed, and may contradict an instance that was not tried. Null if the goal has not saturated. */
  async sketch(
    { goal, hypothesis, open: own, wider = [] }: GoalTask,
    solver: GoalSolver,
  ): Promise<readonly string[] | null> {
    const { whole, parts } = this.#partsOf(goal);
    if (!isSaturated(whole, own)) return null;
    // a model with open sets has only the elements that it needs
    const all = [whole, ...parts].flatMap((part) => part.saturated.map((found) => ({ ...found, part })));
    const { open, attempt, part } =
      all.find((one) => one.open === wider) ?? all.find((one) => one.open === own) ?? all[0];
    let sketch: StateSketch | undefined;
    let facts: readonly string[] = [];
    const describe: Refuted = async (lines) => {
      const found = await solver.instantiate([...lines, ...(sketch?.lines ?? [])], [], attempt.seconds, attempt.seed);
      if (found.kind === "saturated") facts = sketch?.print(found.marked) ?? [];
      return false;
    };
    const queries = this.#queries(open, describe, solver);
    queries.sketchFirstState((made) => (sketch = made));
    await part.goal.proves(queries, { ...hypothesis, selectors: null }).catch((error: unknown) => {
      if (!(error instanceof NotLifted)) throw error;
    });
    return facts;
  }

  readonly #partsOf = remember((goal: Goal): { readonly whole: Part; readonly parts: readonly Part[] } => {
    const { claim, forPart } = goal;
    const partFor = (own: Goal): Part => ({ goal: own, proofs: [], saturated: [] });
    const whole = partFor(goal);
    const goals = claim === null || forPart === undefined ? [] : splitClaim(this.#problem.program, claim).map(forPart);
    return { whole, parts: goals.length < 2 ? [whole] : goals.map(partFor) };
  });

  /** Returns a proof for each part, or null at the first that has none. */
  async #byInstances(task: GoalTask, attempt: Instances, solver: GoalSolver): Promise<readonly GoalProof[] | null> {
    const { whole, parts } = this.#partsOf(task.goal);
    const proofs: GoalProof[] = [];
    for (const part of parts) {
      const proof = await this.#provePart(task, part, attempt, solver);
      if (proof !== null) proofs.push(proof);
      else {
        // a part may be false although the goal holds, if another one guards its evaluation
        const needsWhole = part !== whole && isSaturated(part, task.open);
        const ofWhole = needsWhole ? await this.#provePart(task, whole, attempt, solver) : null;
        return ofWhole && [ofWhole];
      }
    }
    return proofs;
  }

  async #provePart(task: GoalTask, part: Part, attempt: Instances, solver: GoalSolver): Promise<GoalProof | null> {
    const { hypothesis, support, wider = [] } = task;
    const known = part.proofs.find(({ open }) => isAmong(task.open, open));
    if (known !== undefined) return known;
    const likely = likelyHypothesis(task);
    const triesSupport = support !== undefined && likely.lemmas.length < hypothesis.lemmas.length;
    for (const open of wider.length > 0 && isAmong(task.open, wider) ? [wider, task.open] : [task.open])
      for (const assumed of triesSupport ? [likely, hypothesis] : [hypothesis]) {
        if (isSaturated(part, open)) break;
        const posed = { proves: part.goal.proves, hypothesis: assumed, open };
        const result = await this.#query(posed, attempt, solver).catch((error: unknown) => {
          if (open === wider && error instanceof NotLifted) return "unknown" as const;
          throw error;
        });
        if (result === "saturated" && assumed === hypothesis) part.saturated.push({ open, attempt });
        // more lemmas seldom make a goal easier, so the first attempt adds them only if the support is too weak
        if (result === "unknown" && attempt.seed === 0) break;
        if (typeof result === "string") continue;
        part.proofs.push(result);
        return result;
      }
    return null;
  }

  async #query(posed: Posed, attempt: Attempt, solver: GoalSolver): Promise<GoalProof | "saturated" | "unknown"> {
    const { proves, hypothesis, open, onlyIf } = posed;
    const { lemmas } = hypothesis;
    const selectors = attempt.hasCore ? lemmas.map((_, i) => `lemma${i}`) : [];
    // the formula may be false without any query
    let core: readonly string[] = [];
    let failure: "saturated" | "unknown" = "unknown";
    const refutes: Refuted = async (encoded) => {
      if (onlyIf !== undefined && !encoded.some((line) => onlyIf.test(line))) return false;
      const lines = [...selectors.map((name) => `(declare-const ${name} Bool)`), ...encoded];
      if (attempt.method === "instances") {
        const found = await solver.instantiate(lines, selectors, attempt.seconds, attempt.seed);
        if (found.kind === "refuted") core = found.core;
        else failure = found.kind;
        return found.kind === "refuted";
      }
      if (selectors.length === 0) return solver.refutes(lines, attempt.seconds);
      const found = await solver.unsatCore(lines, selectors, attempt.seconds);
      core = found ?? [];
      return found !== null;
    };
    const queries = this.#queries(open, refutes, solver);
    if (!(await proves(queries, { ...hypothesis, selectors: selectors.length === 0 ? null : selectors })))
      return failure;
    const used = attempt.hasCore ? lemmas.filter((_, i) => core.includes(selectors[i])) : lemmas;
    return { lemmas: used, open, premises: queries.premises, method: attempt.method };
  }

  #queries(open: readonly OpenConstant[], refutes: Refuted, solver: GoalSolver): SizeQuestions {
    const arithmetic: Refuted = (lines) =>
      this.#arithmetic.getOrInsertComputed(lines.join(), () => solver.refutes(lines));
    return new SizeQuestions(this.#problem, open, this.#evaluator, refutes, this.#isOver, arithmetic);
  }
}

const isSaturated = ({ saturated }: Part, open: readonly OpenConstant[]): boolean =>
  saturated.some(({ open: other }) => isAmong(open, other) && isAmong(other, open));

/** Returns the hypothesis with only the goal's own lemma, and its known support. */
function likelyHypothesis({ goal, hypothesis, support = [] }: GoalTask): Hypothesis {
  const isLikely = ({ name }: Lemma): boolean => name === goal.question.conjunct.name || support.includes(name);
  return { ...hypothesis, lemmas: hypothesis.lemmas.filter(isLikely) };
}

/** Returns the solver for the cross-check of these proofs. It uses each of their methods. */
export function asInProofs(proofs: readonly GoalProof[], solver: GoalSolver): Refuted {
  const { query } = tuning.crossCheck.firstOrder;
  const hasInstances = proofs.some(({ method }) => method === "instances");
  return async (lines) =>
    (await solver.refutes(lines, query)) ||
    (hasInstances && (await solver.instantiate(lines, [], query, 0)).kind === "refuted");
}
