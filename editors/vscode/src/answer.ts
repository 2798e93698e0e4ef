import type { ClaimResult, RunAnswer, RunRequest } from "../../../src/apps/lsp/run-claim.ts";

/** A question of a code lens, and the answer of the server to it. */
export type { RunAnswer as Answer, RunRequest as Question };

/** The answer of the server about a line of a module. */
export type Verdict = Pick<RunRequest, "uri" | "name"> & Pick<ClaimResult, "verdict" | "headline" | "brief">;

export type Tone = "good" | "bad" | "open";

/** Good news, an error in the model, or nothing known. */
export function toneOf(verdict: string): Tone {
  if (["holds", "proved"].includes(verdict)) return "good";
  return ["unknown", "error"].includes(verdict) ? "open" : "bad";
}
