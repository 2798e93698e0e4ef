import type { Learned } from "../results.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { equalValues, printValue } from "../../core/value/index.ts";
import { sameState } from "../../core/value/state-map.ts";
import type { CandidateQueries } from "../houdini/candidate-queries.ts";
import type { ProveOptions } from "../task.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { tuning } from "../../runtime/index.ts";
import type { Row } from "../integers/scopes.ts";
import type { ProofModule } from "./proof-module.ts";
import { namesFor, specPrinter } from "./lemma-module.ts";

/**
 * Returns inductive lemmas that do not suffice for a proof as a partial result, together with a counterexample to
 * induction that they do not exclude. Returns null if they cannot be written in the spec, or are not inductive.
 *
 * If `isExact` is false, they are known to be inductive only in a smaller system, so they are first validated as a
 * certificate.
 */
export async function learnedFrom(
  module: ProofModule,
  { types, lemmas }: { readonly types: readonly Expr[]; readonly lemmas: readonly Expr[] },
  queries: CandidateQueries,
  { isExact, budget, recheck }: { readonly isExact: boolean } & Pick<ProveOptions, "budget" | "recheck">,
): Promise<Learned | null> {
  const { model, problem, given } = module;
  const all = [...types, ...lemmas];
  const conjuncts = all.map(specPrinter(model, problem));
  if (!conjuncts.every((text) => text !== null)) return null;
  const limits = { budget: budget.child({ workSeconds: tuning.lemmas.report }), isLemma: true };
  if (!isExact && !(await recheck(module.certificate(all), limits)).proved) return null;
  const keysOf = (expr: Expr): readonly string[] =>
    splitConjuncts(problem.program, { name: "", expr, span: expr.span }).map((part) => expressionKey(part.expr));
  const provedKeys = new Set(all.flatMap(keysOf));
  return {
    name: namesFor(model, problem.program).global("Learned"),
    conjuncts: [...new Set(conjuncts)],
    unproved: given.filter(({ expr }) => !keysOf(expr).every((key) => provedKeys.has(key))).map(({ name }) => name),
    blocked: await blockingStep(module, lemmas, queries),
  };
}

/**
 * Returns a step that breaks an invariant although the lemmas and all invariants hold before it; null if none is found.
 */
async function blockingStep(
  { problem, invariants }: ProofModule,
  lemmas: readonly Expr[],
  queries: CandidateQueries,
): Promise<Learned["blocked"]> {
  const assumed = queries.candidates([...lemmas, ...invariants.map(({ expr }) => expr)]);
  for (const invariant of invariants)
    for (const goal of queries.candidates([invariant.expr])) {
      const outcome = await queries.attempt(goal, assumed, tuning.lemmas.blockingQuery);
      if (outcome.kind === "fails" && outcome.after !== null)
        return describeStep(problem, invariant, outcome.before, outcome.after);
    }
  return null;
}

/** Describes the step for the report; null unless the explicit evaluator confirms it. */
function describeStep(problem: Problem, invariant: NamedExpr, before: Row, after: Row): Learned["blocked"] {
  const { program, next } = problem;
  if (next === null) return null;
  const probe = new Probe(problem);
  const { evaluator } = probe.levelled;
  const steps = probe.attempt(next, () => evaluator.successors(next, before));
  const label = Array.isArray(steps) ? steps.find(({ values }) => sameState(values, after))?.action : undefined;
  const isStep =
    label !== undefined || probe.truth({ name: "Next", expr: next, span: next.span }, 1, before, after) === true;
  if (!isStep || probe.truth(invariant, 2, after) !== false) return null;
  const args = label?.arguments.map(({ value }: { readonly value: Row[number] }) => printValue(value)) ?? [];
  const printVariables = (state: Row, variables: typeof program.variables): Record<string, string> =>
    Object.fromEntries(variables.map(({ id, name }) => [name, printValue(state[id])]));
  const changed = program.variables.filter(({ id }) => !equalValues(before[id], after[id]));
  return {
    property: invariant.name,
    action: `${label?.name ?? "Next"}${args.length === 0 ? "" : `(${args.join(", ")})`}`,
    before: printVariables(before, program.variables),
    after: printVariables(after, changed),
  };
}
