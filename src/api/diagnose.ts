import type { Diagnostic } from "../core/diagnostic/index.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { checkAbilities } from "../portfolio/merge-attempts.ts";

/** Returns the diagnostics that `check` reports about a model before it starts an engine. */
export function diagnose(model: Model): readonly Diagnostic[] {
  return pose(model, checkAbilities).diagnostics;
}
