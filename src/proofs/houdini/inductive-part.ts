// Finds the largest inductive subset of the predicates that a spec itself states, such as the conjuncts of TypeOK.
import { mentionsSequences } from "../induction/bound-sequences.ts";
import { assignmentsAndTests, untypedVariables } from "../induction/candidate-states.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import { children } from "../../core/ir/children.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr, NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { initialStep, isUnsupported, type Machine } from "../../../encodings/tla/index.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { holdsIn } from "../../../encodings/unrolling/holds-in.ts";
import type { Budget } from "../../runtime/index.ts";
import { FALSE } from "../../solver/term/term-table.ts";
import { CandidateQueries } from "./candidate-queries.ts";
import { Houdini } from "./houdini.ts";
import { conjunction, typedSystem } from "./typed-system.ts";

/** Conjuncts that are inductive together. */
export interface InductivePart {
  readonly conjuncts: readonly NamedExpr[];
  /** Whether they were proved to exclude all errors of the problem. */
  readonly isSafe: boolean;
  /** A set or sequence was cut to `size` elements, so the conjuncts need not be inductive in the problem. */
  readonly isTruncated: boolean;
}

export interface PartOptions {
  /** The work seconds for each query about `isSafe`. Without it, safety is not tested. */
  readonly safetySeconds?: number;
  /** The maximum number of elements of an unbounded set or sequence. With the default, 0, these are unsupported. */
  readonly size?: number | undefined;
  /** Called with an inductive part that is too weak to exclude the errors, before its solver is disposed. */
  readonly onWeak?: ((part: InductivePart, queries: CandidateQueries) => Promise<void>) | undefined;
}

/** Runs Houdini on the conjuncts of the predicates, which also provide the type invariant, and returns the inductive
 *  ones. Returns null if the type invariant is refuted or unsupported, or if the budget ends. */
export async function inductivePart(
  problem: Problem,
  predicates: readonly NamedExpr[],
  budget: Budget,
  { safetySeconds, size = 0, onWeak }: PartOptions = {},
): Promise<InductivePart | null> {
  const { program, init } = problem;
  if (init === null) return null;
  const machine = createMachine(program, "mixed");
  // the lemmas are of use even if a check cannot be encoded over their types
  const unchecked = { ...withoutChecks(problem, "required"), checkDeadlock: false };
  const houdini = new Houdini({ problem: unchecked, constantInit: null }, machine, { size }, budget);
  let part: InductivePart | null = null;
  try {
    const possible = possibleConjuncts(machine, init, program, predicates);
    const found = await houdini.run(({ survives, isTypeRefuted }) => {
      const exprs = possible.map(({ expr }) => expr).filter(survives);
      return exprs.length === 0 || isTypeRefuted ? null : { types: typesAmong(program, exprs), exprs };
    });
    if (found === null) return null;
    const keys = new Set(found.lemmas.map(({ expr }) => expressionKey(expr)));
    const conjuncts = possible.filter(({ expr }) => keys.has(expressionKey(expr)));
    part = { conjuncts, isSafe: false, isTruncated: found.queries.typed.isTruncated };
    if (safetySeconds === undefined) return part;
    const typed = typedSystem({ problem, constantInit: null }, found.queries.typed.types, machine, size);
    const queries = new CandidateQueries(typed, houdini.solver, budget, safetySeconds);
    if (await queries.isSafe(queries.candidates(conjuncts.map(({ expr }) => expr)))) return { ...part, isSafe: true };
    await onWeak?.(part, queries);
    return part;
  } catch (error) {
    if (isUnsupported(error)) return part;
    throw error;
  } finally {
    houdini.solver.dispose();
  }
}

/** Returns the distinct conjuncts of the predicates, without those that are unsupported or plainly false initially. */
function possibleConjuncts(
  machine: Machine,
  init: Expr,
  program: Program,
  predicates: readonly NamedExpr[],
): readonly NamedExpr[] {
  const { state } = initialStep(machine, init);
  const all = predicates.flatMap((predicate) => splitConjuncts(program, predicate));
  const distinct = [...new Map(all.map((conjunct) => [conjunct.expr, conjunct])).values()];
  return distinct.filter(({ expr }) => {
    try {
      return holdsIn(machine, expr, state) !== FALSE;
    } catch (error) {
      if (isUnsupported(error)) return false;
      throw error;
    }
  });
}

/** Returns the conjuncts that assign a variable. Returns all conjuncts if the others may be needed to bound a sequence
 *  or to assign the remaining variables. */
function typesAmong(program: Program, conjuncts: readonly Expr[]): readonly Expr[] {
  const all = conjunction(conjuncts);
  const tests = new Set(assignmentsAndTests(program, all).tests.map(({ expr }) => expr));
  const types = conjuncts.filter((conjunct) => !tests.has(conjunct));
  const hasSequences = types.flatMap(children).some((side) => mentionsSequences(program, side));
  return hasSequences || untypedVariables(program, all).length > 0 ? conjuncts : types;
}
