/** The compiled search cannot go on, and the interpreter answers. The message says why. */
export class NoCircuit extends Error {}

/** The cause is a bug in Talus, such as a circuit that disagrees with the explicit evaluator. */
export class Disagreement extends NoCircuit {}
