import type { Unknown } from "./verdict.ts";

/** How a verdict names a formula such as `\A m \in messages : <>Received(m)`, which no engine checks. */
export const variableQuantifier = "a temporal formula under a quantifier whose set depends on the state";

/** Whether such a formula is the reason of this verdict. */
export const isAboutVariableQuantifier = ({ detail }: Unknown): boolean => detail.includes(variableQuantifier);
