import type { Checked } from "../answer/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { runAlone } from "../run/run-alone.ts";
import { prove as strategy } from "../portfolio/strategies/prove.ts";
import type { OptionsOf } from "./options.ts";
import { answerAll } from "./answer-all.ts";
import { withEveryOrder } from "./with-every-order.ts";

export type ProveOptions = OptionsOf<
  | "strategies"
  | "keepGoing"
  | "witnesses"
  | "coverage"
  | "findVacuous"
  | "lemmas"
  | "encoding"
  | "seed"
  | "workers"
  | "besideOthers"
  | "profile"
  | "onProfile"
  | "onDraft"
>;

/** Proves the properties by inferring an inductive invariant, or finds a counterexample. `details.certificate` has the
 *  invariant, which is parsed again and validated before the proof is reported. */
export function prove(model: Model, options: ProveOptions = {}): Promise<Checked> {
  return answerAll("prove", model, options, (text, own) =>
    withEveryOrder(text, own, (one, given) => runAlone("prove", strategy, one, given)),
  );
}
