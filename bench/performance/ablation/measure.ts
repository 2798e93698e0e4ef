import { dirname, resolve } from "node:path";
import { hasViolation } from "../../../src/commands/portfolio/rank.ts";
import { invariant } from "../../../src/base/invariant.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import { readModel } from "../../../src/index.ts";
import { Budget, workwatch } from "../../../src/runtime/index.ts";
import { withTuning } from "../../../test/override-tuning.ts";
import { bestOf, type Run } from "./compare-runs.ts";
import type { Switch } from "./heuristics.ts";
import { type Method, methodNamed, type Sample } from "./models.ts";

export interface Settings {
  readonly root: string;
  readonly checkouts: string;
  /** The limit of one run, in work seconds. */
  readonly work: number;
}

/** Runs methods on their models. It repeats no run, since the counted work would be the same. */
export class Measurements {
  readonly #settings: Settings;
  readonly #runs = new Map<string, Run>();

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  async of(method: Method, sample: Sample, { without, ...change }: Switch): Promise<Run> {
    const { engines } = methodNamed(method);
    if (engines === undefined) return this.#once(method, sample, change);
    const runs: Run[] = [];
    for (const engine of engines.filter((name) => name !== without))
      runs.push(await this.#once(method, sample, { options: { engines: [engine] } }));
    return bestOf(runs);
  }

  async #once(method: Method, sample: Sample, change: Switch): Promise<Run> {
    const key = JSON.stringify([method, sample.name, change]);
    const known = this.#runs.get(key);
    if (known !== undefined) return known;
    const run = await withTuning(change.tuning ?? {}, () => this.#run(method, sample, change.options));
    console.error(`${key}: ${run.outcome} after ${run.work.toFixed(2)} work seconds`);
    this.#runs.set(key, run);
    return run;
  }

  async #run(method: Method, { name, options: ofSample, ...request }: Sample, changed?: Options): Promise<Run> {
    const { root, checkouts, work } = this.#settings;
    const spec = resolve(request.spec.split("/")[0].includes("+") ? checkouts : root, request.spec);
    const model = await readModel({
      ...request,
      spec,
      config: request.config && resolve(dirname(spec), request.config),
    });
    const { run, options: usual, workFactor = 1 } = methodNamed(method);
    const worked = workwatch();
    const { signal } = new Budget().child({ workSeconds: workFactor * work });
    const options = { ...usual, ...ofSample, ...changed, findVacuous: false, workers: 1, signal };
    const answer = await run(model, options);
    const { verdict } = answer;
    invariant(verdict.kind !== "error", `${name} has no evaluation error`);
    if (hasViolation(answer)) {
      // other traces differ in length by chance
      const size = method === "minimize" && "trace" in verdict ? verdict.trace.states.length : undefined;
      return { outcome: "error", work: worked(), size };
    }
    // an engine of `check` must cover all states, and a run that the limit has ended may still claim a depth
    const isShallow = method === "check" && verdict.kind === "holds" && !verdict.complete;
    const isOpen = verdict.kind === "unknown" || isShallow || signal?.aborted === true;
    return {
      outcome: isOpen ? "undecided" : "no error",
      work: worked(),
      size: answer.details.certificate?.text.length,
    };
  }
}
