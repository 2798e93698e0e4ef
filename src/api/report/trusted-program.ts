import type { Verdict } from "../../eval/verdict/verdict.ts";
import { isProgram } from "../../solver/names.ts";

/** The program on whose word alone a verdict rests; null for none. A counterexample speaks for itself; that there is
 *  none up to some step is what the solver says. */
export function trustedProgram(verdict: Verdict, solver: string | null): string | null {
  const rests =
    verdict.kind === "holds" || verdict.kind === "proved" || (verdict.kind === "unknown" && verdict.depth >= 0);
  return rests && solver !== null && isProgram(solver) ? solver : null;
}

/** What is said of such a program below the verdict. */
export function trustLines(program: string | null): readonly string[] {
  return program === null ? [] : [`  This result trusts ${program}: there was not enough time to confirm it.`];
}
