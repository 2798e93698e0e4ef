import type { Checked } from "./answer.ts";

/** Whether a run has found no error, but has ended at a depth that the user did not ask for. Its verdict is `holds`,
 *  and its exit code that of `unknown`. */
export function hasGivenUp({ verdict, details }: Pick<Checked, "verdict" | "details">): boolean {
  return details.needsAllStates === true && verdict.kind === "holds" && !verdict.complete && verdict.isExit !== true;
}
