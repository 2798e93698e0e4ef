import type { Expr, Program } from "../../core/ir/ir.ts";
import { createEvaluator, truthOf } from "../../eval/explicit/index.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";

/** Returns `State N: state invariant I violated.` Apalache numbers the conjuncts of all invariants of one kind from 0;
 *  a temporal property is a state invariant after these. */
export function violationLine({ of, property, trace }: Extract<Verdict, { kind: "violated" }>, model: Model): string {
  const { invariants = [] } = model.request;
  const steps = trace.states.length - 1;
  const ofTraces = invariants.filter((name) => model.lowered?.find(name)?.parameters.length === 1);
  if (ofTraces.includes(property)) return `State ${steps}: trace invariant ${ofTraces.indexOf(property)} violated.`;
  const isAction = of === "action-property";
  const { problem } = pose(model, { traceInvariants: true });
  const [state, next = null] = trace.states.slice(isAction ? -2 : -1).map(({ values }) => values);
  let number = 0;
  if (problem !== null) {
    const evaluator = createEvaluator(problem.program);
    const conjuncts = problem.checks
      .filter(({ about, name }) => about === (isAction ? "step" : "state") && !ofTraces.includes(name))
      .flatMap((check) => split(problem.program, check.expr).map((expr) => ({ ...check, expr })));
    const own = conjuncts.filter(({ name }) => name === property);
    const violated = own.find((conjunct) => truthOf(evaluator, conjunct, state, next) === false) ?? own.at(0);
    number = violated === undefined ? conjuncts.length : conjuncts.indexOf(violated);
  }
  return `State ${isAction ? `${steps - 1}: action` : `${steps}: state`} invariant ${number} violated.`;
}

/** Unlike `splitConjuncts`, this also distributes universal quantifiers. */
function split(program: Program, e: Expr): readonly Expr[] {
  if (e.kind === "and") return e.items.flatMap((item) => split(program, item));
  if (e.kind === "forall") return split(program, e.body).map((body) => ({ ...e, body }));
  const isName = e.kind === "apply" && e.arguments.length === 0 && !program.definitions[e.definition].recursive;
  return isName ? split(program, program.definitions[e.definition].body) : [e];
}
