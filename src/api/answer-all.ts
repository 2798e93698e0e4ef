import type { Checked, CommandName } from "../answer/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { loadStrategy } from "../portfolio/strategies.ts";
import type { Options } from "./options.ts";
import { withBothTexts } from "./with-both-texts.ts";
import { withGoals } from "./goals/with-goals.ts";

export type Command = (model: Model, options: Options) => Promise<Checked>;

/** Runs a command on both texts of a PlusCal file in doubt, and decides its goals and `witnesses`. */
export function answerAll(name: CommandName, model: Model, options: Options, command: Command): Promise<Checked> {
  const texts: Command = (open, own) => withBothTexts(open, own.keepGoing === true ? forKeepGoing(own) : own, command);
  const checks: Command =
    name === "check" || name === "prove" ? (open, own) => withGoals(open, own, loadStrategy, texts) : texts;
  if ((options.witnesses ?? []).length === 0) return checks(model, options);
  return import("./with-witnesses.ts").then(({ withWitnesses }) => withWitnesses(name, model, options, checks));
}

/** Each check gets one trace, and jobs stop at their first error. */
const forKeepGoing = (options: Options): Options => ({ ...options, maxErrors: undefined, elsewhere: undefined });
