// model: a spec and its configuration, read through a host. Input: a request, which names the files and may override
// parts of the configuration. Output: a `Model`. `pose` turns it into the `Problem` that a command works on, and is the
// only way to get one. Start reading at `model.ts`. `readModel` is imported directly from `read-model.ts`, because it
// needs the parser, and threads that get a copy of a model do not.
export type { Model, ModelRequest } from "./model.ts";
export { copyOf, type ModelCopy } from "./model-copy.ts";
export { type Abilities, pose, type Posed, resolve } from "./pose.ts";
export { overridesOf } from "./overrides-of.ts";
export { textInScope } from "./text-in-scope.ts";
export { takenNames, type WrittenExpressions, writtenExpressions } from "./written-expressions.ts";
export { unreadModel } from "./unread-model.ts";
