// If the constraints cut off every fair behaviour, a temporal property has not been checked at all. The searches for
// fair cycles notice that for the fairness of the spec. A certificate does not, and no engine does for the premise of
// `Fairness => F`, so this stage then looks for a fair behaviour.
import type { Checked } from "../answer/index.ts";
import { call, junction } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { conclusionOf } from "../../semantics/temporal/conclusion-of.ts";
import { type Coverage, decides, strongest } from "../../semantics/verdict/coverage.ts";
import { withOmissions } from "../../semantics/verdict/evidence.ts";
import { nothingFair } from "../../semantics/verdict/no-states.ts";
import type { ObligationId } from "../../semantics/verdict/obligation.ts";
import { constraintsOf, restrictionText } from "../../semantics/verdict/restriction.ts";
import { isComplete } from "../../semantics/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import type { Unconcluded } from "../runner/answer/answer-of.ts";
import type { Stage, Turn } from "../runner/stage.ts";
import { defaultLength, type Options } from "../task/options.ts";
import { workFor } from "./goals/decide-goals.ts";
import { sideQuery } from "./side-query.ts";
import { cutOffIn, withFacts } from "../../semantics/verdict/fact.ts";

export const fairBehaviour: Stage = ({ model: { request }, options }) => {
  if (options.besideOthers === true || request.mutation !== undefined) return null;
  /** For each conjunct of a property that was searched, by its index: whether it has a fair behaviour. */
  const exists = new Map<number, boolean | undefined>();
  return {
    after: (main) => {
      const { problem } = main;
      const open = inDoubt(main);
      if (problem === null || open.length === 0) return null;
      return async (turn) => {
        const ask = (premises: readonly Expr[]): Promise<boolean | undefined> =>
          search({ ...problem, fairness: [...problem.fairness, ...premises] }, main, options, turn);
        let ofSpec: Promise<boolean | undefined> | undefined;
        for (const { index, premises } of open)
          exists.set(index, await (premises.length > 0 ? ask(premises) : (ofSpec ??= ask([]))));
      };
    },
    join: (main): Unconcluded => {
      const { problem } = main;
      const open = inDoubt(main);
      if (problem === null || open.length === 0) return main;
      const having = (answer: boolean | undefined): readonly Doubt[] =>
        open.filter(({ index }) => exists.get(index) === answer);
      const [vacuous, checks] = [having(false), having(undefined)].map((all) => [
        ...new Set(all.map(({ name }) => name)),
      ]);
      const facts = vacuous.length === 0 ? [] : [nothingFair(problem, vacuous)];
      const detail = `no fair behaviour within ${restrictionText(constraintsOf(problem))} was found, so ${checks.join(", ")} may hold vacuously`;
      const omissions = checks.length === 0 ? [] : [{ reason: "undecided", detail, checks } as const];
      return withOmissions(withFacts(main, facts), omissions);
    },
  };
};

/** A conjunct of a temporal property, with its index in the problem, and the fairness that it assumes itself. */
interface Doubt {
  readonly index: number;
  readonly name: string;
  readonly premises: readonly Expr[];
}

/** Returns the conjuncts that hold within constraints, and for which no engine has looked for a fair behaviour. */
function inDoubt({ problem, covered, facts }: Checked): readonly Doubt[] {
  if (problem === null || constraintsOf(problem).length === 0) return [];
  const hasFinished = ({ extent, isExhausted }: Coverage): boolean => extent === "all" || isExhausted === true;
  const isSearched = covered.some(
    (one) => hasFinished(one) && one.basis.kind !== "certificate" && one.obligations.some(isTemporal),
  );
  return problem.liveness.flatMap(({ name, expr }, index) => {
    const id = { kind: "temporal", name } as const;
    const coverage = strongest(covered, id);
    if (coverage === undefined || !hasFinished(coverage) || !decides(coverage, id)) return [];
    const { premises = [] } = conclusionOf(problem.program, expr) ?? {};
    const isCut = coverage.within.some(({ kind }) => kind !== "VIEW");
    const isOpen = premises.length > 0 || (!isSearched && problem.fairness.length > 0);
    return isCut && isOpen && !cutOffIn({ facts }).includes(name) ? [{ index, name, premises }] : [];
  });
}

const isTemporal = ({ kind }: ObligationId): boolean => kind === "temporal";

/** Returns whether a fair behaviour stays within the constraints; undefined if that is not known. Such a behaviour is
 *  a counterexample to the negated fairness. */
async function search(problem: Problem, main: Checked, options: Options, turn: Turn): Promise<boolean | undefined> {
  const { span } = problem.fairness[0];
  const unfair = { name: "no fair behaviour", expr: call("~", junction("and", problem.fairness)), span };
  const checks = checksOf(problem, "restriction");
  const ignored = { view: null, symmetry: null, postcondition: null, checkDeadlock: false };
  const model = { ...main.model, problem: { ...problem, ...ignored, checks, fairness: [], liveness: [unfair] } };
  const { bounded } = await import("../portfolio/strategies/bounded.ts");
  const { explore } = await import("../portfolio/strategies/explore.ts");
  const workSeconds = Math.max(tuning.stages.sideQuery, workFor(main, true).engine);
  const own = { length: defaultLength, seed: options.seed, crossCheck: false, findVacuous: false };
  for (const engine of [bounded, explore]) {
    const { verdict } = await turn.ask(sideQuery(model, options, engine, turn.budget.child({ workSeconds }), own));
    if (verdict.kind === "violated" || isComplete(verdict)) return verdict.kind === "violated";
  }
  return undefined;
}
