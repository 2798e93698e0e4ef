import type { Obligation } from "../../proofs/induction/obligation.ts";
import { orBugReport } from "../task/or-bug-report.ts";
import { type Fact, isRefutation } from "../../semantics/verdict/fact.ts";

/** Gives the advice of `induct` the guarantee of an advising stage: a crash in one part costs only that part. */
export class AdviceGuard {
  /** The crashes, and the encodings that the explicit evaluator has refuted. */
  readonly facts: Fact[] = [];

  /** Returns the result of the part with this name; undefined if it crashes. */
  async run<T>(name: string, part: () => Promise<T>): Promise<T | undefined> {
    let result: T | undefined;
    const keepResult = async (): Promise<void> => {
      result = await part();
    };
    this.facts.push(...(await orBugReport(keepResult, name)));
    return result;
  }

  /** Withdraws the obligations that hold if an encoding was refuted. Replayed counterexamples stand. */
  trusted(obligations: readonly Obligation[]): readonly Obligation[] {
    if (!this.facts.some(isRefutation)) return obligations;
    const reason = "the explicit evaluator has refuted the symbolic encoding of this spec (W717)";
    const withdrawn = { answer: "unknown", reason, size: undefined, support: undefined } as const;
    return obligations.map((o) => (o.answer === "fails" ? o : { ...o, ...withdrawn }));
  }
}
