// If the constraints cut off every fair behaviour, a temporal property has not been checked at all. The searches for
// fair cycles notice that, but a certificate does not show it, so this stage looks for a fair behaviour after a proof.
import type { Checked } from "../answer/index.ts";
import { call, junction } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Coverage, decides } from "../../semantics/verdict/coverage.ts";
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

export const fairBehaviour: Stage = ({ model: { request }, options }) => {
  if (options.besideOthers === true || request.mutation !== undefined) return null;
  let exists: boolean | undefined;
  return {
    after: (main) => {
      const { problem } = main;
      if (problem === null || onlyCertified(main).length === 0) return null;
      return async (turn) => void (exists = await search(problem, main, options, turn));
    },
    join: (main): Unconcluded => {
      const { problem } = main;
      const names = onlyCertified(main);
      if (problem === null || names.length === 0 || exists === true) return main;
      if (exists === undefined) {
        const detail = `no fair behaviour within ${restrictionText(constraintsOf(problem))} was found, so the proof of ${names.join(", ")} may be vacuous`;
        return withOmissions(main, [{ reason: "undecided", detail, checks: names }]);
      }
      const marked = (one: Coverage): Coverage =>
        one.obligations.some(isTemporal) ? { ...one, isVacuous: true } : one;
      return { ...main, covered: main.covered.map(marked), warnings: [...main.warnings, nothingFair(problem, names)] };
    },
  };
};

const isTemporal = ({ kind }: ObligationId): boolean => kind === "temporal";

/** Returns the temporal properties that are proved within constraints, unless a search for fair cycles has finished. */
function onlyCertified({ problem, covered }: Checked): readonly string[] {
  if (problem === null || problem.fairness.length === 0 || constraintsOf(problem).length === 0) return [];
  const complete = covered.filter(
    (one) => one.extent === "all" && one.obligations.some((id) => isTemporal(id) && decides(one, id)),
  );
  if (complete.some(({ basis }) => basis.kind !== "certificate")) return [];
  return [...new Set(complete.flatMap(({ obligations }) => obligations.filter(isTemporal).map(({ name }) => name)))];
}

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
