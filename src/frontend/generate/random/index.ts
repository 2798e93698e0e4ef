// random: turns RandomElement and its relatives into nondeterministic choices. Input: a problem. Output: one whose Init
// and Next allow every value of each draw, for the bounded search and its replay. A draw that is not rewritten stays, and
// the symbolic evaluator rejects it. Start reading at `with-random-choices.ts`.
export { mayDisable } from "./may-disable.ts";
export { withRandomChoices } from "./with-random-choices.ts";
