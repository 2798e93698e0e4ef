// actions: the one definition of an action. Input: a problem's Next. Output: its tree, in which every definition is
// unfolded, and the answers to three queries on it: which actions there are (`list-actions.ts`), which path of names a
// step takes (`step-paths.ts`), and which steps go through a node (`restrict.ts`).
// A *label* is the name that the evaluators give a step, as TLC does: the last definition before the first conjunction.
// An *inner action* lies below a label. Engines count labels, and split Next for speed on their own.
// Start reading at `action-node.ts`, then `name-calls.ts`; docs/internals/analyses.md.
export { type ActionNode, nodesTo } from "./action-node.ts";
export { actionTree, type Call, definitionKey, keyOf } from "./action-tree.ts";
export { actionsAround } from "./actions-around.ts";
export { withCallersAsLabels } from "./callers-as-labels.ts";
export { guardingDisjunct } from "./guarding-disjunct.ts";
export { innerActions } from "./inner-actions.ts";
export { type Action, type LabelAction, labelActions, listActions, wrapperLabels } from "./list-actions.ts";
export { anyOf, restrict } from "./restrict.ts";
export { isBareNext, type Path, type Step, StepPaths } from "./step-paths.ts";
export { type TakenAction, takenAction, takenDefinition } from "./steps-taking.ts";
