// Chooses how a model without an entry is checked. `--update` records the choice, and later runs repeat it, so a partial
// result must leave a margin for slower machines.
import type { Checked, EngineName } from "../answer/index.ts";
import { endsRun } from "../../semantics/verdict/ends-run.ts";
import { isComplete, isSuccess } from "../../semantics/verdict/verdict.ts";

/** An engine and its bounds, as in an entry of `talus.json`. */
export interface Method {
  readonly engine: EngineName;
  readonly length?: number | undefined;
  readonly depth?: number | undefined;
}

/** An answer, and the greatest depth that its engine had completed after `share` of the time limit in counted work. */
export interface Measured {
  readonly answer: Checked;
  readonly affordableDepth: number;
}

/** The part of the time limit that a recorded run may need. */
export const share = 1 / 3;

/** The most runs that `chooseEngine` needs. */
export const maxRuns = 4;

/** The engines that may give a complete answer where no search does. */
export const completeEngines: readonly EngineName[] = ["proof", "diagrams"];

/** An answer and its method. `isFinal`: no other engine needs to be tried. */
export interface Choice {
  readonly method: Method;
  readonly answer: Checked;
  readonly isFinal?: boolean;
}

/**
 * Returns the first error or complete answer of the explicit and the bounded search. Otherwise returns the deepest
 * affordable search, or else the explicit search's answer.
 */
export async function chooseEngine(run: (method: Method) => Promise<Measured>): Promise<Choice> {
  const explicit = await run({ engine: "explore" });
  const first = { method: { engine: "explore" }, answer: explicit.answer } as const;
  const own = explicit.answer.verdict;
  if (isSuccess(own) || own.kind === "error" || endsRun(own, false)) return { ...first, isFinal: true };
  const symbolic = await run({ engine: "bounded" });
  if (isFinal(symbolic.answer, "bounded"))
    return { method: { engine: "bounded" }, answer: symbolic.answer, isFinal: true };
  const isDeeper = explicit.affordableDepth > Math.max(0, symbolic.affordableDepth);
  const depth = explicit.affordableDepth;
  const deep = isDeeper ? (await run({ engine: "explore", depth })).answer : null;
  if (deep !== null && deep.verdict.kind !== "unknown") return { method: { engine: "explore", depth }, answer: deep };
  // The explicit search decides no temporal property within a depth, so the bounded search then follows it.
  const before = deep !== null && hasReached(deep, depth) ? { depth } : {};
  const { verdict } = symbolic.answer;
  const length = symbolic.affordableDepth;
  if (verdict.kind === "holds" && (length >= verdict.depth || length < 1))
    return { method: { engine: "bounded", ...before }, answer: symbolic.answer };
  if (length < 1) return first;
  const { answer } = await run({ engine: "bounded", length });
  return answer.verdict.kind === "unknown" ? first : { method: { engine: "bounded", length, ...before }, answer };
}

/** Whether no other engine can say more. */
export const isFinal = ({ verdict }: Checked, engine: EngineName): boolean =>
  isComplete(verdict) || endsRun(verdict, engine === "bounded");

/** Whether an explicit search has found no error within `depth` steps, even if it has left other checks open. */
export function hasReached({ verdict }: Checked, depth: number): boolean {
  return (
    isSuccess(verdict) || (verdict.kind === "unknown" && verdict.reason === "incomplete" && verdict.depth >= depth)
  );
}
