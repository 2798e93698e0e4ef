// A few steps may violate a temporal property whatever follows, while a constraint cuts off all their fair
// continuations. A search for fair cycles then finds nothing, so this stage looks for such prefixes after its answer.
// In a machine closed spec they are counterexamples, and otherwise advice (W617).
import type { Checked } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mayInfluenceSearch } from "../../engines/shared/states/hidden-input.ts";
import { placeOf } from "../../frontend/value-flow/index.ts";
import { tuning } from "../../runtime/index.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import { confirmPrefixOf } from "../../semantics/lasso/index.ts";
import { isMachineClosed } from "../../semantics/temporal/is-machine-closed.ts";
import { decides, strongest } from "../../semantics/verdict/coverage.ts";
import { errorIn, withOmissions } from "../../semantics/verdict/evidence.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { withCheckErrors } from "../portfolio/further-errors.ts";
import type { Strategy } from "../portfolio/strategy.ts";
import type { Stage, Turn } from "../runner/stage.ts";
import { defaultLength, type Options } from "../task/options.ts";
import type { Result } from "../task/strategy-events.ts";
import { premiseDiagnostic } from "./goals/catalogue.ts";
import { workFor } from "./goals/decide-goals.ts";
import { sideQuery } from "./side-query.ts";

export const badPrefixes: Stage = ({ model: { request }, options }) => {
  if (options.besideOthers === true || request.mutation !== undefined) return null;
  const found: Found = { errors: [], warnings: [], pending: [] };
  return {
    after: (main) => {
      const { problem } = main;
      const hasEnded = errorIn(main) !== undefined && main.details.hasKeptGoing !== true;
      const unsearched = problem?.liveness.filter((property) => lacksPrefixSearch(property, main)) ?? [];
      if (problem === null || unsearched.length === 0 || hasEnded) return null;
      const checks = checksOf(problem, "restriction");
      const temporal = { ...problem, checks, liveness: unsearched, checkDeadlock: false, postcondition: null };
      return async (turn) => {
        await search(temporal, main, options, turn, found);
        if (turn.budget.spent() === null || found.errors.length > 0) found.pending = [];
      };
    },
    join: (main) => {
      const { pending: checks, warnings } = found;
      const detail = `the run ended before the search for finite violations of ${checks.join(", ")}`;
      const omissions = checks.length === 0 ? [] : [{ reason: "undecided", detail, checks } as const];
      const warned = { ...withOmissions(main, omissions), warnings: [...main.warnings, ...warnings] };
      if (main.problem === null || found.errors.length === 0) return warned;
      const joined = withCheckErrors(warned, found.errors, main.problem);
      return { ...joined, details: { ...joined.details, hasKeptGoing: main.details.hasKeptGoing } };
    },
  };
};

/** The results so far. */
interface Found {
  readonly errors: Result[];
  readonly warnings: Diagnostic[];
  /** The properties that a bad prefix would violate, until the searches have had their work. */
  pending: readonly string[];
}

/** The bounded search finds the short prefixes. After a complete answer, the explicit search looks for longer ones. */
async function search(problem: Problem, main: Checked, options: Options, turn: Turn, found: Found): Promise<void> {
  const { mayHideBadPrefix, safetyAmong } = await import("../../semantics/temporal/may-hide-bad-prefix.ts");
  let open = mayHideBadPrefix(problem);
  const evaluator = createEvaluator(problem.program);
  found.pending = [
    ...new Set(open.filter(({ expr }) => isMachineClosed(problem, evaluator, expr)).map(({ name }) => name)),
  ];
  if (found.pending.length > 0) turn.report();
  // only the bounded search finds the prefixes of a property that also has a liveness part
  const hasMixed = found.pending.length > 0 && safetyAmong({ ...problem, liveness: open }).length < open.length;
  const reach = hasMixed && open.some(({ name }) => isProved(name, main)) ? 2 * main.depth : 0;
  const { stutters, seed, length = main.bound ?? Math.max(defaultLength, reach) } = options;
  const ask = (own: Problem, engine: Strategy, settings: Options): Promise<Checked> => {
    const share = turn.budget.child({ workSeconds: Math.max(tuning.stages.sideQuery, workFor(main, false).engine) });
    const model = { ...main.model, problem: own };
    return turn.ask(sideQuery(model, options, engine, share, { ...settings, seed, crossCheck: false }));
  };
  /** Records a counterexample, and returns whether to look for those of the other properties. */
  const record = (answer: Checked, verdict: Verdict | null): boolean => {
    if (verdict?.kind !== "violated") return false;
    const depth = verdict.trace.states.length - 1;
    const details = { isShortest: answer.engine === "bmc" };
    found.errors.push({ ...answer, findings: [verdict], refuted: undefined, covered: [], depth, details });
    open = main.details.hasKeptGoing === true ? open.filter(({ name }) => name !== verdict.property) : [];
    return true;
  };
  while (open.length > 0) {
    const { bounded } = await import("../portfolio/strategies/bounded.ts");
    const answer = await ask({ ...problem, liveness: open }, bounded, { length, stutters });
    if (record(answer, answer.verdict)) continue;
    const names = open.filter((property) => lacksPrefixSearch(property, answer, true)).map(({ name }) => name);
    found.warnings.push(...answer.warnings.filter(({ code }) => code === "W617"));
    if (names.length > 0) found.warnings.push(premiseDiagnostic("N619", { names, length }, open[0].span));
    break;
  }
  // these queries lack the checks, whose writes to registers may change the behaviours
  const whole = main.problem ?? problem;
  if (main.bound !== undefined || checksOf(whole, "required").some(({ expr }) => mayInfluenceSearch(whole, expr)))
    return;
  for (;;) {
    // Without fairness, a behaviour may stop anywhere, so a safety property has a lasso exactly if it has a bad prefix.
    const liveness = safetyAmong({ ...problem, liveness: open }).filter(({ name }) => isProved(name, main));
    if (liveness.length === 0) return;
    const { explore } = await import("../portfolio/strategies/explore.ts");
    const answer = await ask({ ...problem, liveness, fairness: [], view: null, symmetry: null }, explore, {});
    const { verdict } = answer;
    if (verdict.kind !== "violated") return;
    const conjuncts = liveness.filter(({ name }) => name === verdict.property);
    if (!record(answer, confirmPrefixOf(problem, conjuncts, verdict.trace))) return;
  }
}

const resultOf = (name: string, { obligations }: Checked): string | undefined =>
  obligations?.find((one) => one.kind === "temporal" && one.name === name)?.result.status;

/** Whether a search or a proof has finished without finding a violation, be it a sample or vacuous. */
function isProved(name: string, answer: Checked): boolean {
  const id = { kind: "temporal", name } as const;
  const coverage = strongest(answer.covered, id);
  const hasFinished = coverage !== undefined && (coverage.extent === "all" || coverage.isExhausted === true);
  return hasFinished && decides(coverage, id) && resultOf(name, answer) !== "violated";
}

/** Whether the answer has neither a bad prefix of the property, nor a finished bounded search for one. Unless `isAsked`,
 *  only a property in which the answer has found no error needs that. */
function lacksPrefixSearch({ name, span }: NamedExpr, answer: Checked, isAsked = false): boolean {
  const holds = resultOf(name, answer) === "holds" || isProved(name, answer);
  const isShown = answer.warnings.some((one) => one.code === "W617" && placeOf(one.span) === placeOf(span));
  return !isShown && (holds ? answer.engine !== "bmc" : isAsked);
}
