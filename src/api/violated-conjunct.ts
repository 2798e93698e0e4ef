import type { Expr, Program } from "../core/ir/ir.ts";
import { createEvaluator, truthOf } from "../eval/explicit/index.ts";
import type { Verdict } from "../eval/verdict/verdict.ts";
import { type Model, pose } from "../frontend/model/index.ts";

/** Returns the number by which `talus apalache` names a violation, as Apalache does: the index of the first violated
 *  conjunct among the conjuncts of all state invariants, or of all action properties, except the `skipped` ones. For
 *  any other property, it returns the number of these conjuncts. */
export function violatedConjunct(
  { of, property, trace }: Extract<Verdict, { kind: "violated" }>,
  model: Model,
  skipped: readonly string[],
): number {
  const { problem } = pose(model, { traceInvariants: true, undefinedValues: "skip" });
  if (problem === null) return 0;
  const isAction = of === "action-property";
  const [state, next = null] = trace.states.slice(isAction ? -2 : -1).map(({ values }) => values);
  const evaluator = createEvaluator(problem.program);
  const conjuncts = problem.checks
    .filter(({ about, name }) => about === (isAction ? "step" : "state") && !skipped.includes(name))
    .flatMap((check) => split(problem.program, check.expr).map((expr) => ({ ...check, expr })));
  const ofProperty = conjuncts.filter(({ name }) => name === property);
  const violated =
    ofProperty.find((conjunct) => truthOf(evaluator, conjunct, state, next) === false) ?? ofProperty.at(0);
  return violated === undefined ? conjuncts.length : conjuncts.indexOf(violated);
}

/** Splits a formula into conjuncts, through definitions. Unlike `splitConjuncts`, it also distributes `\A`. */
function split(program: Program, e: Expr): readonly Expr[] {
  if (e.kind === "and") return e.items.flatMap((item) => split(program, item));
  if (e.kind === "forall") return split(program, e.body).map((body) => ({ ...e, body }));
  const isName = e.kind === "apply" && e.arguments.length === 0 && !program.definitions[e.definition].recursive;
  return isName ? split(program, program.definitions[e.definition].body) : [e];
}
