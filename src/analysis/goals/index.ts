// Reachability goals: the premises of properties, the actions of Next, and witnesses. Input: a problem. Output: its
// goals, and how far a short explicit search has decided them. The search has no effects, and ignores VIEW and SYMMETRY.
// Start reading at `goal.ts`, then `premises.ts` and `search-goals.ts`.
export { actionGoal, actionGoals } from "./action-goals.ts";
export { type Goal, type GoalResult, predicateGoal, problemOfGoals, withinConstraints } from "./goal.ts";
export { GoalTable } from "./goal-table.ts";
export { type Premise, premisesOf } from "./premises.ts";
export { type GoalSearch, searchGoals } from "./search-goals.ts";
export { switchedOff } from "./switched-off.ts";
export { lackOfStates } from "./lack-of-states.ts";
export { hidingConstraints } from "./hiding-constraints.ts";
export { watchedPremises } from "./watched-premises.ts";
