import type { CoverGoal } from "../../analysis/test-generation/goal.ts";

/** What tests may be asked to cover. */
export const coverGoals: readonly CoverGoal[] = ["actions", "pairs", "branches"];
