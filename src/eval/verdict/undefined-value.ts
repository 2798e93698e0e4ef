import { isUndefinedValue } from "../explicit/evaluation-error.ts";
import type { Verdict } from "./verdict.ts";

export type UndefinedValue = Extract<Verdict, { readonly kind: "evaluation-error" }>;

/** Whether the verdict is an evaluation error that `undefinedValues: "skip"` would skip. */
export const isAboutUndefined = (verdict: Verdict): verdict is UndefinedValue =>
  verdict.kind === "evaluation-error" && isUndefinedValue(verdict.diagnostic);
