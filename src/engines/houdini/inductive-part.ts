import { tuning } from "../../runtime/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { initialStep, isUnsupported, predicate } from "../../eval/symbolic/index.ts";
import { TRUE } from "../../solver/term/term-table.ts";
import { createMachine } from "../../eval/unrolling/create-machine.ts";
import { silentReporter } from "../../eval/verdict/report.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import { checkInductive, type InductOptions, type InductReport } from "../../certificate/induction/check-inductive.ts";

/** Conjuncts that together are an inductive invariant. */
export interface InductivePart {
  readonly conjuncts: readonly NamedExpr[];
  readonly isProof: boolean;
}

/** The largest part of some predicates, conjunct by conjunct, that is an inductive invariant: what breaks is dropped until
 *  nothing does (Houdini; Flanagan, Leino, FME'01). `isProof`: it also implies `safety` and all else that is asked. Null:
 *  nothing is left, or there was not enough time. Cost: an induction proof for each round, of which there are seldom more
 *  than four. */
export async function inductivePart(
  problem: Problem,
  predicates: readonly NamedExpr[],
  options: Pick<InductOptions, "safety" | "budget" | "workers">,
): Promise<InductivePart | null> {
  const { program } = problem;
  const check = (part: readonly NamedExpr[], complete: boolean): Promise<InductReport> => {
    const [{ name, span }] = part;
    const candidate = { name, expr: { kind: "and", items: part.map(({ expr }) => expr), span }, span } as const;
    const budget = complete ? options.budget.child({ workSeconds: tuning.budgets.houdiniSafety }) : options.budget;
    const asked = { candidate, complete, safety: complete ? options.safety : [], perAction: true, length: 1 };
    const means = { maxErrors: 1, view: null, solver: "auto", encoding: "auto", workers: options.workers };
    return checkInductive(problem, { ...asked, ...means, budget }, silentReporter);
  };
  const all = predicates.flatMap((predicate) => splitConjuncts(program, predicate));
  let part = withValues(problem, [...new Map(all.map((conjunct) => [conjunct.expr, conjunct])).values()]);
  while (part.length > 0) {
    const { obligations } = await check(part, false);
    const open = obligations.filter(({ answer, kind }) => answer !== "holds" && kind !== "safety");
    if (open.length === 0) return { conjuncts: part, isProof: (await check(part, true)).proved };
    if (open.some(({ reason }) => reason === "timeout" || reason === "interrupted")) return null;
    const broken = new Set(open.map(({ conjunct }) => conjunct.expr));
    const rest = part.filter(({ expr }) => !broken.has(expr));
    if (rest.length === part.length) return null;
    part = rest;
  }
  return null;
}

/** Those that have a value in initial states, as far as formulas can say it. */
function withValues({ program, init }: Problem, conjuncts: readonly NamedExpr[]): readonly NamedExpr[] {
  if (init === null) return [];
  const machine = createMachine(program, "mixed", {}, null);
  const { state } = initialStep(machine, init);
  return conjuncts.filter(({ expr }) => {
    try {
      return predicate(machine, expr, state, null).fails !== TRUE;
    } catch (error) {
      if (isUnsupported(error)) return false;
      throw error;
    }
  });
}
