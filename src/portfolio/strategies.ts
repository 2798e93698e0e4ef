import type { EngineName, ProofEngineName } from "../answer/engine-names.ts";
import { engines } from "./commands/engines.ts";
import { tuning } from "../runtime/index.ts";
import { noProof, withoutModel } from "./result.ts";
import type { ProofStrategy, Strategy, Task } from "./strategy.ts";
import type { Checked } from "../answer/index.ts";
import { infinityAsLimit } from "../eval/verdict/infinity-as-limit.ts";

/** The strategies of `check`. Their order decides between equally good results. */
export const checkStrategies: readonly Strategy<EngineName>[] = [
  commandStrategy("bounded"),
  commandStrategy("explore"),
  commandStrategy("walks"),
  commandStrategy("proof"),
  commandStrategy("chained"),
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
  proofStrategy("lemmas"),
];

const resultOf = (answer: Checked): ReturnType<typeof withoutModel> => withoutModel(infinityAsLimit(answer));

/** Wraps a command as a strategy, whose code is loaded when it starts. */
function commandStrategy(name: EngineName): Strategy<EngineName> {
  const run = ({ model, options, run: { budget, reporter }, onPartial }: Task): ReturnType<Strategy["run"]> =>
    engines[name](model, {
      ...options,
      signal: budget.signal,
      onProgress: reporter.step,
      onNote: reporter.note,
      onBound: (answer) => onPartial(resultOf(answer)),
      onDraft: (answer) => onPartial(resultOf(answer)),
    }).then(resultOf);
  return { name, run };
}

function proofStrategy(name: ProofEngineName): ProofStrategy<ProofEngineName> {
  const run: Strategy["run"] = async (task) => (await (await import("./provers.ts")).provers[name](task)) ?? noProof;
  return { name, ...tuning.strategies[name], run };
}
