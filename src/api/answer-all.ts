import type { Checked, CommandName } from "../answer/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { type Command, keepGoing } from "./keep-going.ts";
import type { Options } from "./options.ts";
import { withBothTexts } from "./with-both-texts.ts";
import { withGoals } from "./goals/with-goals.ts";

/** Runs a command on both texts of a PlusCal file in doubt, and applies the options `keepGoing` and `witnesses`. */
export function answerAll(name: CommandName, model: Model, options: Options, command: Command): Promise<Checked> {
  const searchesGoals = name === "check" || name === "prove";
  const round: Command = (open, own) => withBothTexts(open, own, command);
  const rounds: Command = (open, own) => (own.keepGoing === true ? keepGoing(open, own, round) : round(open, own));
  const checks: Command = (open, own) => (searchesGoals ? withGoals(open, own, rounds) : rounds(open, own));
  if ((options.witnesses ?? []).length === 0) return checks(model, options);
  return import("./with-witnesses.ts").then(({ withWitnesses }) => withWitnesses(name, model, options, checks));
}
