import type { Checked } from "../../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import { jobDiagnostic } from "../jobs/catalogue.ts";
import { shownUrl } from "./address.ts";

/** A reason not to ask other machines. */
export const forThisMachine = "one of the options only works locally";

/** An answer of this machine, with a warning that says why no other one took part (W751). */
export function alone(answer: Checked, url: string, reason: string): Checked {
  const finding = jobDiagnostic("W751", { url: shownUrl(url), reason }, noSpan);
  return { ...answer, warnings: [...answer.warnings, finding] };
}
