// Looks for cliffs: rewrites that keep the meaning of a spec, and yet change the counted work of a command severalfold.
import type { Checked } from "../../../src/commands/answer/index.ts";
import { bounded } from "../../../src/commands/api/bounded.ts";
import { explore, induct, prove } from "../../../src/commands/api/library.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import { checksOf } from "../../../src/core/ir/checks-of.ts";
import { hasErrors } from "../../../src/core/diagnostic/index.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { type Model, type ModelRequest, pose } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { withValueOrderOf } from "../../../src/frontend/model/value-order.ts";
import { asCall, Budget, workwatch } from "../../../src/runtime/index.ts";
import { type Draw, type Rewritten, rewrites } from "./rewrites.ts";

/** In work seconds. A rewrite is a cliff if it changes the work `factor` times, and the slower run needs over `minSlow`. */
const limits = { original: 1, rewritten: 8, factor: 5, minSlow: 1 };
const length = 4;

/** As in `check`, a proof is not generalized to other sizes. */
const asInCheck: Options = { findVacuous: false, besideOthers: true };

const commands: Readonly<Record<string, (model: Model, options: Options) => Promise<Checked> | null>> = {
  bounded: (model, options) =>
    asCall(() => withValueOrderOf(model, () => bounded(model, { ...options, length, findVacuous: false }))),
  induct: (model, options) => {
    const { problem } = pose(model);
    const candidate = problem === null ? [] : checksOf(problem, "required", "state").map(({ name }) => name);
    return candidate.length === 0 ? null : induct(model, { ...options, candidate });
  },
  prove: (model, options) => prove(model, { ...options, ...asInCheck }),
  // IC3 decides a small model before Houdini starts, which reads the definitions that nothing uses
  houdini: (model, options) => prove(model, { ...options, ...asInCheck, strategies: ["houdini"] }),
};

const isProver = (command: string): boolean => command === "prove" || command === "houdini";
const provedKinds: Readonly<Record<string, string>> = { holds: "proved", deadlock: "violated" };

interface Measured {
  /** The kind of verdict; null if the run was not decided. */
  readonly verdict: string | null;
  readonly work: number;
  /** The most work between two looks at a budget. */
  readonly blindWork: number;
}

export interface Trial extends Rewritten {
  readonly model: string;
  readonly rewrite: string;
  readonly command: string;
  readonly before: Measured;
  readonly after: Measured;
  readonly isCliff: boolean;
  readonly disagrees: boolean;
}

/** Runs a command within `maxWork`; null if it does not apply. */
async function measured(command: string, model: Model, maxWork: number): Promise<Measured | null> {
  const worked = workwatch();
  let [lookedAt, blindWork] = [0, 0];
  const look = (): void => {
    blindWork = Math.max(blindWork, worked() - lookedAt);
    lookedAt = worked();
  };
  const { spent } = Budget.prototype;
  Budget.prototype.spent = function (this: Budget) {
    look();
    return spent.call(this);
  };
  try {
    const { signal } = new Budget().child({ workSeconds: maxWork });
    const answer = await commands[command](model, { signal, workers: 1 });
    look();
    if (answer === null || answer.verdict.kind === "error") return null;
    const { kind } = answer.verdict;
    // the provers race, so any of them may answer, with any of the errors
    const verdict = isProver(command) ? (provedKinds[kind] ?? kind) : kind;
    return { verdict: verdict === "unknown" ? null : verdict, work: worked(), blindWork };
  } finally {
    Budget.prototype.spent = spent;
  }
}

/** Whether the explicit search meets an evaluation error: then a rewrite has moved something ahead of its guard. */
async function failsToEvaluate(model: Model): Promise<boolean> {
  const { signal } = new Budget().child({ workSeconds: limits.rewritten });
  const { verdict } = await explore(model, { depth: length, workers: 1, findVacuous: false, signal });
  return verdict.kind === "evaluation-error" || verdict.kind === "assert";
}

/** Returns a rewritten model; null if the rewrite does not apply, or gives another model. */
function rewrittenModel(original: Model, rewrite: string, draw: Draw): readonly [Rewritten, Model] | null {
  const rewritten = rewrites[rewrite](original, draw);
  if (rewritten === null) return null;
  const model = readModel(original.request, memoryHost(rewritten.files, diskHost()));
  return hasErrors(pose(model).diagnostics) || lostOverrides(model) > lostOverrides(original)
    ? null
    : [rewritten, model];
}

/** A rewrite is no longer tried on a model after so many draws in a row that did not apply. */
const maxMisses = 3;

/** Yields one list of trials for each rewrite of a random model, as long as one of `names` applies. A model counts for a
 *  command that decides it within `limits.original`. */
export async function* fuzzCost(
  requests: readonly ModelRequest[],
  draw: Draw,
  names: readonly string[] = Object.keys(rewrites),
): AsyncGenerator<readonly Trial[]> {
  const originals = new Map<ModelRequest, readonly (readonly [string, Measured])[]>();
  let open = requests.flatMap((request) => names.map((rewrite) => ({ request, rewrite, misses: 0 })));
  for (; open.length > 0; open = open.filter((o) => o.misses < maxMisses && originals.get(o.request)?.length !== 0)) {
    const drawn = open[draw(open.length)];
    const { request, rewrite } = drawn;
    const original = readModel(request, diskHost());
    const changed = rewrittenModel(original, rewrite, draw);
    drawn.misses = changed === null ? drawn.misses + 1 : 0;
    if (changed === null) continue;
    const [rewritten, model] = changed;
    const known = originals.get(request) ?? (await decidedRuns(original));
    originals.set(request, known);
    const trials: Trial[] = [];
    for (const [command, before] of known) {
      const after = await measured(command, model, limits.rewritten);
      if (after === null) continue;
      const [least, most] = [before.work, after.work].sort((a, b) => a - b);
      const isCliff = most > limits.minSlow && most > limits.factor * least;
      // an induction or a proof sees states that no short search reaches, so that cannot tell whether a guard has moved
      const hasMovedGuard = command !== "bounded" && mayMoveGuard(rewrite);
      const disagrees = after.verdict !== null && after.verdict !== before.verdict && !hasMovedGuard;
      trials.push({
        ...rewritten,
        model: request.config ?? request.spec,
        rewrite,
        command,
        before,
        after,
        isCliff,
        disagrees,
      });
    }
    const isSuspect = trials.some(({ isCliff, before, after }) => isCliff || before.verdict !== after.verdict);
    // the explicit search cannot run every model, and an error of the bounded search has been replayed
    const isUndefined = trials.some(
      ({ command, after }) => command === "bounded" && after.verdict === "evaluation-error",
    );
    const isChanged = isSuspect && mayMoveGuard(rewrite) && (isUndefined || (await failsToEvaluate(model)));
    if (trials.length > 0 && !isChanged) yield trials;
  }
}

/** Counts the overrides that do not reach into an INSTANCE. A rewrite that adds one has changed the model. */
const lostOverrides = (model: Model): number => pose(model).diagnostics.filter(({ code }) => code === "W339").length;

const mayMoveGuard = (rewrite: string): boolean =>
  ["swap conjuncts", "move a test last", "join quantifiers"].includes(rewrite);

async function decidedRuns(model: Model): Promise<readonly (readonly [string, Measured])[]> {
  if (hasErrors(pose(model).diagnostics) || pose(model).problem?.next == null) return [];
  const runs: (readonly [string, Measured])[] = [];
  for (const command of Object.keys(commands)) {
    const run = await measured(command, model, limits.original);
    // a rewrite may avoid an evaluation error, and an ASSUME behind an INSTANCE is not checked
    if (
      run?.verdict != null &&
      !["evaluation-error", "assumption"].includes(run.verdict) &&
      run.work <= limits.original
    )
      runs.push([command, run]);
  }
  return runs;
}

/** Returns a seeded source of numbers: Marsaglia's xorshift. */
export function drawFrom(seed: number): Draw {
  let state = Math.imul(seed, 0x9e3779b1) || 1;
  return (bound) => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) % bound;
  };
}

export const trialText = ({ model, rewrite, place, command, before, after }: Trial): string =>
  `${model}: ${rewrite} in ${place}, ${command}: ${[before, after].map(({ verdict, work }) => `${verdict ?? "undecided"} after ${work.toFixed(2)} s`).join(", then ")}`;
