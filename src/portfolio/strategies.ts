import type { EngineName, ProofEngineName } from "../answer/engine-names.ts";
import { engines } from "./commands/engines.ts";
import { tuning } from "../runtime/index.ts";
import { noProof, withoutModel } from "./result.ts";
import type { ProofStrategy, Strategy, Task } from "./strategy.ts";

/** The strategies of `check`. Their order decides between equally good results. */
export const checkStrategies: readonly Strategy<EngineName>[] = [
  commandStrategy("bounded"),
  commandStrategy("explore"),
  commandStrategy("walks"),
  commandStrategy("proof"),
];

/** The strategies of `prove`, which together are the strategy "proof" of `check`. */
export const proofStrategies: readonly ProofStrategy<ProofEngineName>[] = [
  proofStrategy("ic3"),
  proofStrategy("guards"),
  proofStrategy("houdini"),
  proofStrategy("smaller"),
  proofStrategy("mining"),
  proofStrategy("spacer"),
  proofStrategy("inductive"),
];

/** Wraps a command as a strategy, whose code is loaded when it starts. */
function commandStrategy(name: EngineName): Strategy<EngineName> {
  const run = ({ model, options, run: { budget, reporter }, onPartial }: Task): ReturnType<Strategy["run"]> =>
    engines[name](model, {
      ...options,
      signal: budget.signal,
      onProgress: reporter.step,
      onNote: reporter.note,
      onBound: (answer) => onPartial(withoutModel(answer)),
      onDraft: (answer) => onPartial(withoutModel(answer)),
    }).then(withoutModel);
  return { name, run };
}

function proofStrategy(name: ProofEngineName): ProofStrategy<ProofEngineName> {
  const run: Strategy["run"] = async (task) => (await (await import("./provers.ts")).provers[name](task)) ?? noProof;
  return { name, ...tuning.strategies[name], run };
}
