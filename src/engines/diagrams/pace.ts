// Runs the stages of the search, which are synchronous generators, within a budget.
import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import { isUnsupported } from "../../../encodings/tla/index.ts";
import type { Unknown } from "../../semantics/verdict/verdict.ts";
import { type Budget, LimitReached, observeWork } from "../../runtime/index.ts";

export const incomplete = (detail: string): Unknown => ({ kind: "unknown", depth: -1, reason: "incomplete", detail });

export const gaveUp = incomplete("the decision diagrams gave up; with a time limit, they go on until it ends");

/** Resumes a stage until it next yields. The budget is checked whenever work is counted. */
export function resume<Y, R>(stage: Generator<Y, R>, budget: Budget, bytes: () => number): IteratorResult<Y, R> {
  const lift = observeWork(() => budget.check(bytes()));
  try {
    return stage.next();
  } finally {
    lift();
  }
}

/** Returns the `unknown` for an error that is a limit, and rethrows any other. `outer` has no limit of counted work. */
export function limitOf(error: unknown, outer: Budget): Unknown {
  if (isUnsupported(error)) return incomplete(error.message);
  if (isStackOverflow(error)) return incomplete("the diagram is too deep for the call stack");
  if (!(error instanceof LimitReached)) throw error;
  return error.limit === "interrupted" && outer.spent() === null ? gaveUp : error.verdict(-1);
}
