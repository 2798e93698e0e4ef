// If Ind is both Init and the invariant, the solver would have to prove that two circuits for it agree: that of the action,
// and that of the predicate. It is told so instead.
import { evaluateBool, isUnsupported, type Machine, rootContext, type StateSym } from "../../../encodings/tla/index.ts";
import { remember } from "../../base/remember.ts";
import { junction } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { mayHaveOther } from "../../core/ir/effects.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { Argument, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import type { Term } from "../../solver/term/term-table.ts";

const mayVary = mayHaveOther(["outside", "assert"]);

/**
 * Returns facts about the initial `state`: each conjunct of an invariant that Init has too is true there, or has no value.
 * The second case stays open, since Init may have assigned by the conjunct, where the invariant compares.
 *
 * Precondition, checked here: it is the same node of the IR, without free locals, in every disjunct of Init, and it has no
 * random draw, TLCGet or other effect. `Gen` and `Guess` have become choices outside it, with bound variables. Undefined
 * values are errors, so two evaluations cannot choose them differently.
 */
export function givenByInit(machine: Machine, problem: Problem, state: StateSym): readonly Term[] {
  const { program, init } = problem;
  if (init === null || program.skipsUndefined === true) return [];
  const assumed = assumedBy(program, init);
  const isGiven = (e: Expr): boolean => assumed.has(e) && freeLocals(e).size === 0 && !mayVary(program, e);
  return checksOf(problem, "required", "state").flatMap(({ expr }) => {
    const all = conjunctsOf(program, expr);
    const given = all.filter(isGiven);
    if (given.length === 0) return [];
    const cx = rootContext(machine, state, null);
    try {
      // as a whole, it gets the very terms of the invariant
      const holds = evaluateBool(cx, given.length === all.length ? expr : junction("and", given));
      return [machine.m.terms.any([holds, ...cx.failures.map(({ guard }) => guard)])];
    } catch (error) {
      if (isUnsupported(error)) return []; // the invariant may not get that far
      throw error;
    }
  });
}

/** Returns the distinct conjuncts of a formula, through definitions without parameters. */
function conjunctsOf(program: Program, e: Expr): readonly Expr[] {
  const parts = (part: Argument): readonly Argument[] => {
    const named = part.kind === "lambda" ? part : throughNames(program, part);
    return named !== part ? [named] : part.kind === "and" ? part.items : [];
  };
  return [...reachable(e, parts)].flatMap((part) => (part.kind === "lambda" || parts(part).length > 0 ? [] : [part]));
}

/** Returns formulas that every way through `init` passes. */
function assumedBy(program: Program, init: Expr): ReadonlySet<Expr> {
  const within = (e: Expr): readonly Expr[] => {
    if (e.kind === "exists" || e.kind === "let") return [...assumed(e.body)];
    if (e.kind !== "or" || e.items.length === 0) return [];
    const [first, ...others] = e.items.map((item) => assumed(item));
    return [...first].filter((one) => others.every((other) => other.has(one)));
  };
  const assumed: (e: Expr) => ReadonlySet<Expr> = remember(
    (e: Expr) => new Set(conjunctsOf(program, e).flatMap((part) => [part, ...within(part)])),
  );
  return assumed(init);
}
