import type { Reporter } from "../../commands/api/options.ts";
import type { Outcome } from "./outcome.ts";
import type { Progress } from "./progress.ts";

/** Returns a listener for partial results, for a client that gets a single answer. It reports the verdict of an
 *  induction as progress, once, as soon as that is final. */
export function noteVerdict({ note, pin = note }: Reporter & Pick<Progress, "pin">): (draft: Outcome) => void {
  let isNoted = false;
  return ({ early, json }) => {
    if (isNoted || early === undefined || json.command !== "induct") return;
    isNoted = true;
    pin(early.slice(0, early.indexOf("\n")));
  };
}
