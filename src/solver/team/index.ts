// SAT solving on several threads, for the bounded search. Input: clauses, the current query and expected ones. Output: the
// answers of one incremental solver. Invariant: the answers and the counted work do not depend on timing.
// Start reading at `sat-team.ts`; `helpers.ts` has the clock, and `cone-sat.ts` the solver that each thread runs.
export { Helpers } from "./helpers.ts";
export { SatTeam } from "./sat-team.ts";
export { helperStarter } from "./start-helper.node.ts";
