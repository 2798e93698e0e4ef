import { plural } from "../../base/format-count.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { allVerdicts, mapVerdicts, type Result } from "../../eval/verdict/result.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { mayDisable, type Rewritten, withRandomChoices } from "../../transforms/random/index.ts";

/** Runs one search. `isRewritten` means that the problem differs from the original, so the original's lemmas do not
 *  apply and no partial result is final. */
export type DrawSearch = (problem: Problem, reporter: Reporter, isRewritten: boolean) => Promise<Result>;

type Unknown = Extract<Verdict, { kind: "unknown" }>;

const unknown = (detail: string): Unknown => ({ kind: "unknown", depth: -1, reason: "incomplete", detail });

const isError = ({ kind }: Verdict): boolean => kind !== "holds" && kind !== "unknown";

/** Runs a search, and repeats it with NOTE(random choices) if it meets a random operator. A counterexample must exist
 *  when each LET definition and argument draws its value once. A success must hold when each use draws anew. */
export async function withDraws(problem: Problem, reporter: Reporter, search: DrawSearch): Promise<Result> {
  const plain = await search(problem, reporter, false);
  const isOpen = allVerdicts(plain).every(
    (v) => v.kind === "unknown" && v.reason === "incomplete" && v.cause !== "walks",
  );
  const once = isOpen ? withRandomChoices(problem, "once") : null;
  if (once === null) return plain;
  const found = await searchRewritten(once, reporter, search);
  if (!once.hasShared || allVerdicts(found).some(isError)) return found;
  const each = withRandomChoices(problem, "each use");
  const all = each === null ? plain : await searchRewritten(each, reporter, search);
  if (!allVerdicts(all).some(isError)) return all;
  const verdict = unknown("there is an error only if a LET definition or an argument draws a random value at each use");
  return { ...all, verdict, others: [], depth: -1, details: {} };
}

async function searchRewritten(rewritten: Rewritten, reporter: Reporter, search: DrawSearch): Promise<Result> {
  const { problem, hasShared, isEager } = rewritten;
  const skipsDeadlock = problem.checkDeadlock && mayDisable(rewritten);
  const isPartial = skipsDeadlock || hasShared;
  const found = await search(
    { ...problem, checkDeadlock: problem.checkDeadlock && !skipsDeadlock, liveness: [], fairness: [] },
    isPartial ? { ...reporter, step: (progress) => reporter.step({ ...progress, done: false }) } : reporter,
    true,
  );
  const result = mapVerdicts(found, (verdict): Verdict => {
    if (isEager && (verdict.kind === "assert" || (verdict.kind === "evaluation-error" && verdict.property === null))) {
      const { message, span } = verdict.diagnostic;
      return { ...unknown(`for some random values, an action may fail: ${message}`), span };
    }
    if (!skipsDeadlock || (verdict.kind !== "holds" && verdict.kind !== "unknown")) return verdict;
    if (verdict.kind === "unknown") return { ...verdict, depth: -1 };
    const rest = `the other checks found no error in ${plural(verdict.depth, "step")}`;
    return unknown(`whether a state is a deadlock depends on random values (--no-deadlock skips this check); ${rest}`);
  });
  const { verdict } = result;
  if (verdict.kind === "unknown") return { ...result, depth: verdict.depth };
  if (verdict.kind !== "holds") return result;
  const temporal = problem.liveness.map(({ name, span }): Verdict => {
    return { ...unknown(`${name} was not checked: the spec draws random values`), depth: verdict.depth, span };
  });
  return { ...result, others: [...result.others, ...temporal] };
}
