// The data that the kernel and its host exchange. This file is both TypeScript and AssemblyScript.

/** The states that one run of a program handles. Each is a *lane*: one bit of every register. */
export const lanes = 512;
export const registerBytes = 64;

/** A batch lists its states by the features in which each differs from the one before, in 16 bits each. This number
 *  ends a state, and is not a feature. */
export const endOfState = 0xffff;

// A circuit is an array of 32-bit words. It begins with these fields; those that end in `At` are indices of words.
export const featuresField = 0;
export const registersField = 1;
export const actionsField = 2;
export const checksDeadlockField = 3;
/** The bytes of one feature's fingerprint keys: 8 for each permutation, and a multiple of 16. */
export const keyBytesField = 4;
/** The fingerprint keys of the state without features, and then those of each feature. */
export const keysAtField = 5;
/** For each feature, a 64-bit key of the *exact hash*, which ignores VIEW and SYMMETRY. */
export const exactKeysAtField = 6;
/** The program that finds the steps of a state, and the one that checks a successor. */
export const stepsAtField = 7;
export const checksAtField = 8;
/** Whether a candidate needs the checks even if the table has its fingerprint. */
export const checksKnownField = 9;
/** Whether the host evaluates an invariant itself, and so also needs the candidates that a constraint excludes. */
export const keepsExcludedField = 10;
/** Whether the search builds a state graph, and the words that the atoms take for a state and for a step. */
export const listsEdgesField = 11;
export const stateWordsField = 12;
export const stepWordsField = 13;
/** Whether every successor is excluded; see NOTE(level bounds). */
export const excludesAllField = 14;
/** For each group of atoms, its program or 0; see NOTE(compiled atoms). */
export const atomsAtField = 15;
export const atomGroups = 3;
export const headerWords = atomsAtField + atomGroups;

// An instruction is an opcode and the words that its comment lists. An *operand* is the byte offset of a register, plus
// 1 if it is negated. Register 0 is TRUE, and register f + 1 holds feature f.
export const endOp = 0;
/** count, and so many times: target, operand, operand. Each target becomes the conjunction of its operands. */
export const gatesOp = 1;
/** operand, words. Skips so many words if the operand is false in all lanes. */
export const testOp = 2;
/** operand. Leaves the lanes in which it is true to the explicit evaluator. */
export const trapOp = 3;
/** operand. In these lanes a constraint is false. */
export const excludeOp = 4;
/** The fields below, and then three lists: the features that always flip, pairs of a feature and the operand of its
 *  next value, and the operands of the bits of the number of ways to take the step. No bits stand for one way. */
export const stepOp = 5;
export const stepGuard = 1;
export const stepAction = 2;
/** The operand that is true where an action constraint is false. */
export const stepExcluded = 3;
/** Two words: the exclusive or of the exact keys of the features that always flip. */
export const stepKey = 4;
export const stepFlips = 6;
export const stepWrites = 7;
export const stepWayBits = 8;
export const stepWords = 9;

// A *candidate* is a successor that may be new. These are its words.
export const candidateLow = 0;
export const candidateHigh = 1;
/** The index of its predecessor in the batch. */
export const candidateParent = 2;
export const candidateAction = 3;
/** The start and the end of its features in the list of flips: those in which it differs from its predecessor. */
export const candidateFrom = 4;
export const candidateTo = 5;
export const candidateWords = 6;
/** In place of an action: a constraint excludes the candidate. */
export const excludedAction = -1;

// For a state graph, each state of a batch is a *source*: the number of edges up to its last, and the words of its atoms.
export const sourceEnd = 0;
export const sourceBits = 1;
// An *edge* is a step that changes the state, within the action constraints: the fingerprint of its target, and the words
// of its atoms.
export const edgeLow = 0;
export const edgeHigh = 1;
export const edgeBits = 2;

/** In place of a state's number of successors: the explicit evaluator has to expand it. */
export const trapped = -1;
