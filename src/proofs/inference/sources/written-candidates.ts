// The sources that need no counterexample: the spec's own predicates, and templates for integers.
import { spread } from "../../../base/spread.ts";
import { noSpan as span } from "../../../base/span.ts";
import { bind, local } from "../../../core/ir/build.ts";
import type { BoundVariable, Definition, Expr } from "../../../core/ir/ir.ts";
import { nonBooleanKind } from "../../../frontend/config/non-boolean.ts";
import { sampledTypes } from "../lemma-module.ts";
import type { ProofModule } from "../proof-module.ts";
import { factsIn } from "../../induction/implied-type.ts";
import { mineCandidates } from "./templates/mine-candidates.ts";
import { isNumeric, type Row } from "./templates/scopes.ts";
import { statedCandidates } from "./stated/stated-candidates.ts";
import type { Lemma } from "../lemma-pool.ts";
import { boundedQuantities } from "./templates/bounded-quantities.ts";
import { costs } from "./cost.ts";

export type WrittenCandidate = Pick<Lemma, "expr" | "cost" | "source">;

/** The states from which templates are filled, and the most candidates of each kind. */
const minedStates = 120;
const maxTemplates = 200;
const maxQuantified = 60;

/** Returns candidates for the invariant that consists of `goals`. `sets` are the named constant sets. */
export function writtenCandidates(
  module: ProofModule,
  goals: readonly Expr[],
  states: readonly Row[],
  sets: readonly Expr[],
): readonly WrittenCandidate[] {
  const { problem, glossary } = module;
  const { program } = problem;
  const some = spread(states, minedStates);
  const types = sampledTypes(glossary, some);
  const counters = glossary.variables.filter((_, v) => isNumeric(types[v]));
  const facts = goals.flatMap((goal) => factsIn(program, goal));
  const priced = (
    exprs: readonly Expr[],
    cost: number,
    source: Lemma["source"] = "stated",
  ): readonly WrittenCandidate[] => exprs.map((expr) => ({ expr, cost, source }));
  return [
    ...priced(statedCandidates(problem, module.stated()), costs.stated),
    ...priced(
      program.definitions.flatMap((d) => forAllArguments(module, d, sets)).slice(0, maxQuantified),
      costs.statedForAll,
    ),
    ...priced(boundedQuantities(program, facts, counters), costs.tracking),
    ...priced(mineCandidates(types, some, [], glossary, 0).slice(0, maxTemplates), costs.template, "template"),
  ];
}

/** Ranks a mined equation with a sum, such as `\A e \in Edge : owed[e] = sent[e] + held[e]`, like a stated lemma. It
 *  rarely holds by accident, and preconditions would only approach it, by one threshold after another. */
export const preferringEquations = (candidate: WrittenCandidate): WrittenCandidate =>
  candidate.source === "template" && isEquationWithSum(candidate.expr)
    ? { ...candidate, cost: costs.tracking, source: "stated" }
    : candidate;

function isEquationWithSum(e: Expr): boolean {
  if (e.kind === "forall") return isEquationWithSum(e.body);
  const isEquation = e.kind === "builtin" && e.operator === "=";
  return isEquation && e.arguments.some((side) => side.kind === "builtin" && side.operator === "+");
}

/** Returns `\A x \in S : P(x)` or `\A x, y \in S : P(x, y)` for a state predicate P, and each set S. */
function forAllArguments(
  { problem: { program }, glossary }: ProofModule,
  definition: Definition,
  sets: readonly Expr[],
): readonly Expr[] {
  const { id, level, parameters, body, recursive } = definition;
  const isPredicate =
    level === 1 && !recursive && program.namespace.definitions.has(id) && nonBooleanKind(program, body) === null;
  if (!isPredicate || ![1, 2].includes(parameters.length) || parameters.some(({ arity }) => arity > 0)) return [];
  return sets.map((set) => {
    const first = glossary.bound(set, []);
    const variables: readonly BoundVariable[] =
      parameters.length === 1 ? [first] : [first, glossary.bound(set, [first])];
    const bindings = variables.map((variable) => ({ variable, set }));
    return bind("forall", bindings, { kind: "apply", definition: id, arguments: variables.map(local), span });
  });
}
