// model: a spec and its configuration, read through a host. Input: what to read, and what replaces parts of the
// configuration. Output: a `Model`; `pose` makes the problem of it that a command works on. The only way to a problem.
// Start reading at `model.ts`. `readModel` stands apart, in `read-model.ts`: it needs the parser, and threads that get a
// copy of a model do not.
export type { Model, ModelRequest } from "./model.ts";
export { copyOf, type ModelCopy } from "./model-copy.ts";
export { type Abilities, pose, type Posed, resolve } from "./pose.ts";
export { overridesOf } from "./overrides-of.ts";
export { textInScope } from "./text-in-scope.ts";
export { takenNames, type WrittenExpressions, writtenExpressions } from "./written-expressions.ts";
export { unreadModel } from "./unread-model.ts";
