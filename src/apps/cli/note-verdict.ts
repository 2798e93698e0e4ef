import type { Reporter } from "../../commands/api/options.ts";
import type { Outcome } from "./outcome.ts";
import type { Progress } from "./progress.ts";

/** Returns a listener for partial results, for a client that gets a single answer. It reports the verdict of an
 *  induction, or a proof of `prove`, as progress: once, as soon as that is final. */
export function noteVerdict({ note, pin = note }: Reporter & Pick<Progress, "pin">): (draft: Outcome) => void {
  let isNoted = false;
  return ({ early, text, json: { command, verdict } }) => {
    const final = command === "induct" ? early : command === "prove" && verdict === "proved" ? text : undefined;
    if (isNoted || final === undefined) return;
    isNoted = true;
    pin(final.slice(0, final.indexOf("\n")));
  };
}
