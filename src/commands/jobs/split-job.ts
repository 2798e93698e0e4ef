import { mayHaveOther } from "../../core/ir/effects.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { checkAbilities } from "../runner/answer/merge-attempts.ts";
import { type Row, strategies } from "../portfolio/strategies.ts";
import type { Job } from "./job.ts";

/** Jobs are split by the actions of at most this many first steps. */
const maxFirstSteps = 3;

const coverageOf = ({ engine }: Job): Row["covers"] | null =>
  engine === "induction" ? null : strategies[engine].covers;

/** Returns a function that splits a job of this model: by invariant if the engine is symbolic, since its work grows
 *  with their number, and then by the action of the next unrestricted step. The parts together cover the job. The
 *  function returns no parts if the job cannot be split. */
export function splitterOf(model: Model): (job: Job) => readonly Job[] {
  const { problem, diagnostics } = pose(model, checkAbilities);
  return (job) => {
    if (job.engine === "induction") return halvesOf(job);
    if (problem === null) return [];
    const invariants = job.request.invariants ?? model.config?.invariants.map(({ text }) => text) ?? [];
    const { splitsBy = [] } = strategies[job.engine];
    if (splitsBy.includes("invariant") && invariants.length > 1 && keepsBehaviours(problem, diagnostics))
      return byInvariant(job, invariants);
    return splitsBy.includes("action") ? byAction(job, problem) : [];
  };
}

/** Splits a job breadth-first until there are `count` parts, or none can be split. An explicit search is not split,
 *  since its parts would visit mostly the same states. */
export function spread(job: Job, split: (job: Job) => readonly Job[], count: number): readonly Job[] {
  const unsplittable: Job[] = [];
  const open = [job];
  while (open.length > 0 && unsplittable.length + open.length < count && coverageOf(job) !== "states") {
    const [first] = open.splice(0, 1);
    const parts = split(first);
    if (parts.length === 0) unsplittable.push(first);
    else open.push(...parts);
  }
  return [...unsplittable, ...open];
}

/** Splits a timed-out job, and gives each part twice the time. Returns no parts if the job cannot be split. */
export function smallerJobs(job: Job, split: (job: Job) => readonly Job[]): readonly Job[] {
  return split(job).map((part) => withTwiceTheTime(part));
}

export function withTwiceTheTime(job: Job): Job {
  return { ...job, options: { ...job.options, timeoutSeconds: 2 * job.options.timeoutSeconds } };
}

/** Precondition of `byInvariant`: dropping the properties and the deadlock check leaves the behaviours unchanged. This
 *  fails if a temporal property made Spec the default instead of Init and Next (N303), or if a formula can read the
 *  options. */
function keepsBehaviours(problem: Problem, diagnostics: readonly Diagnostic[]): boolean {
  if (problem.liveness.length > 0 && diagnostics.some(({ code }) => code === "N303")) return false;
  return !hasEffects(problem);
}

/** Returns a job for each invariant, and one for the properties and the deadlock check. */
function byInvariant(job: Job, invariants: readonly string[]): readonly Job[] {
  const { request } = job;
  return [
    ...invariants.map((name) => ({
      ...job,
      request: { ...request, invariants: [name], properties: [], deadlock: false },
    })),
    { ...job, request: { ...request, invariants: [] } },
  ];
}

/** Splits an induction job in two. A job has the obligations whose number is `rest` modulo `of`, so doubling the
 *  modulus gives each half every other one. */
function halvesOf(job: Job): readonly Job[] {
  const { rest = 0, of = 1 } = job.options;
  return [rest, rest + of].map((half) => ({ ...job, options: { ...job.options, rest: half, of: 2 * of } }));
}

/** Returns a job for each action of Next, which fixes that action for the first step that the job leaves open. */
function byAction(job: Job, problem: Problem): readonly Job[] {
  const { first = [] } = job.request;
  const { program, next } = problem;
  if (next === null || first.length === maxFirstSteps || !canSplitByAction(job, problem)) return [];
  const actions = splitNext(program, next);
  if (actions.length < 2) return [];
  return actions.map(({ name }) => ({ ...job, request: { ...job.request, first: [...first, name] } }));
}

/** Whether an expression depends on the order of the search, or on random values. */
const dependsOnSearch = mayHaveOther(["print", "assert", "outside"]);

function hasEffects({ program, init, next, checks }: Problem): boolean {
  const formulas: readonly (Expr | null)[] = [
    init,
    next,
    ...[...checks, ...program.assumptions].map(({ expr }) => expr),
  ];
  return formulas.some((e) => e !== null && dependsOnSearch(program, e));
}

/** Precondition of `byAction`: every check concerns a single state or step, and the search does not replace states by
 *  representatives. The model then has no error if no part has one. */
function canSplitByAction(job: Job, problem: Problem): boolean {
  // a new field of `Problem` is a type error until it is classified here
  const preventsSplit: Readonly<Record<keyof Problem, boolean>> = {
    program: false,
    init: false,
    next: false,
    checks: problem.checks.some(({ role }) => role !== "required" && role !== "restriction"),
    liveness: problem.liveness.length > 0 && job.request.properties?.length !== 0,
    fairness: false,
    view: problem.view !== null,
    alias: false,
    symmetry: problem.symmetry !== null && coverageOf(job) !== "behaviours",
    postcondition: problem.postcondition !== null && coverageOf(job) !== "behaviours",
    periodic: false,
    checkDeadlock: false,
  };
  return !Object.values(preventsSplit).includes(true) && !hasEffects(problem);
}
