import { type Checked, type CommandName, headline } from "../answer/index.ts";
import { failedCheck } from "../eval/verdict/verdict.ts";
import type { Model } from "../frontend/model/index.ts";
import { errorsOf } from "../portfolio/further-errors.ts";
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

/** Each check gets one trace, and a note as soon as it fails. Jobs would stop at their first error. */
function forKeepGoing(options: Options): Options {
  const announced = new Set<string | null>();
  const onDraft: Options["onDraft"] = (draft, left) => {
    for (const error of errorsOf(draft)) {
      if (!announced.has(failedCheck(error))) options.onNote?.(`Found: ${headline(error, { brief: true })}`);
      announced.add(failedCheck(error));
    }
    options.onDraft?.(draft, left);
  };
  return { ...options, maxErrors: undefined, elsewhere: undefined, onDraft };
}
