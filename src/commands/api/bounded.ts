import type { Checked } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { runBounded } from "../runner/run-alone.ts";
import { bounded as boundedStrategy } from "../portfolio/strategies/bounded.ts";
import type { Options } from "./options.ts";
import { browserPlans } from "../runner/browser-plans.ts";
import { runPlan } from "../runner/run-plan.ts";
import type { Command } from "../runner/stage.ts";

const command: Command = { name: "check", search: runBounded, loadEngine: async () => boundedStrategy };

/** Runs the bounded search alone. */
export const bounded = (model: Model, options: Options = {}): Promise<Checked> =>
  runPlan(browserPlans.bounded, command, model, options);

/** Runs the bounded search, and decides its goals. This is all of `check` in a browser. */
export const boundedWithGoals = (model: Model, options: Options = {}): Promise<Checked> =>
  runPlan(browserPlans.check, command, model, options);
