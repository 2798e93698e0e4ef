import type { NamedExpr } from "../../core/ir/ir.ts";
import { asOperand } from "../../eval/problem/as-operand.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";

/** One of the questions that together say that a predicate is an inductive invariant: `Init => conjunct`, `IndInv /\
 *  action => conjunct'`, `IndInv => conjunct`. */
export interface Obligation {
  readonly kind: "initiation" | "consecution" | "safety";
  readonly conjunct: NamedExpr;
  /** For consecution: the action's name; null when all of Next is one. */
  readonly action: string | null;
  /** For initiation: steps after an initial state; more than 0 in k-induction only. */
  readonly steps: number;
  readonly answer: "holds" | "fails" | "unknown";
  readonly seconds: number;
  /** Counterexamples (to induction): the state, and for consecution its successor; replayed. */
  readonly counterexamples: readonly Verdict[];
  readonly reason: string | null; // of "unknown"
}

/** What an obligation asks. */
export type Question = Pick<Obligation, "kind" | "conjunct" | "action" | "steps">;

/** Of obligations that are counted from 0 in each of the three parts: those whose number leaves `rest` when it is divided by
 *  `of`. The others are `unknown`, with the reason `leftToOthers`. */
export interface Share {
  readonly rest: number;
  readonly of: number;
}

/** The answer to an obligation that nobody has looked at. */
export const undecided = { answer: "unknown", seconds: 0, counterexamples: [] } as const;

/** The reason of an obligation that is not in the share. */
export const leftToOthers = "it is left to another job";

/** The name of the obligation that excludes deadlock. */
export const noDeadlock = "there is a successor";

/** `text` of an obligation for people. */
export function describe(o: Question, invariantName: string): string {
  const conjunct = asOperand(o.conjunct.name);
  switch (o.kind) {
    case "initiation":
      return `Init${o.steps === 0 ? "" : ` and ${o.steps} ${o.steps === 1 ? "step" : "steps"}`} => ${conjunct}`;
    case "consecution":
      return `${asOperand(invariantName)} /\\ ${o.action ?? "Next"} => ${conjunct}'`;
    case "safety":
      return `${asOperand(invariantName)} => ${conjunct}`;
  }
}
