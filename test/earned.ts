import { conclude } from "../src/eval/verdict/conclude.ts";
import type { Claim } from "../src/eval/verdict/verdict.ts";

/** Returns the success of an imaginary engine that has left nothing out. */
export const earned = <C extends Claim>(claim: C) => conclude({ verdicts: [claim], omissions: [] }).verdict;
