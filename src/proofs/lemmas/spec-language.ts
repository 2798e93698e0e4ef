import { noSpan as span } from "../../base/span.ts";
import { literal, reference, variable } from "../../core/ir/build.ts";
import { hasEffect } from "../../core/ir/effects.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Definition, Expr, LocalId, Problem, Program, VariableId } from "../../core/ir/ir.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { isElement, makeSet, printValue, type SetValue, type Value } from "../../core/value/index.ts";
import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";
import { abandonAfter, spend, ticks, ticksPerSecond } from "../../runtime/index.ts";
import type { Glossary } from "../integers/glossary.ts";
import { elementsIn, type Row, type QuantifierScope } from "../integers/scopes.ts";
import { Sorts } from "./sorts.ts";

/** A set of quorums that the spec names, such as `Majority` or `Quorums(config[i])`. */
export interface Quorums {
  readonly expr: Expr;
  /** The free local of `expr`, which stands for a member, as `i` does in `Quorums(config[i])`; null if there is
   *  none. */
  readonly owner: LocalId | null;
  /** The set of nodes from which the quorums are drawn. */
  readonly members: SetValue;
}

/** The parts of a spec from which lemmas are written, beyond those of the glossary. */
export interface SpecLanguage {
  readonly glossary: Glossary;
  /** Whether lemmas use only the most common atoms, and at most one quorum. Far fewer of those hold by accident. */
  readonly isBasic: boolean;
  /** Whether the lemmas are for a user, who waits. They may then say more about messages, and since few states are to be
   *  excluded, the truth tables are filled on demand. */
  readonly isAdvice: boolean;
  readonly sorts: Sorts;
  readonly quorums: readonly Quorums[];
  /** The spec's own operators with one or two parameters. */
  readonly operators: readonly Definition[];
  /** Compiles an expression over the binders of a scope. Its result is undefined after an error or too much work. */
  readonly compile: (e: Expr, scope: Pick<QuantifierScope, "binders">) => (row: Row) => Value | undefined;
}

/** The maximum number of binders, counting those of a scope and those within an atom. */
const maxBinders = 10;
const maxOperators = 24;
/** The maximum number of sets of quorums, and of quorums in one such set. */
const maxQuorums = 2;
const maxFamily = 256;
/** The budget of one evaluation in ticks, which is more than any lemma needs on a small state. */
const maxTicks = 200_000;

/** Collects the parts of a spec from which lemmas are written. `states` are a few reachable states. `canPrint` tells
 *  whether a closed expression can be written in the spec. */
export function specLanguage(
  problem: Problem,
  glossary: Glossary,
  states: readonly Row[],
  canPrint: (e: Expr) => boolean,
): SpecLanguage {
  const { program } = problem;
  const compile = compilerFor(program);
  const isUsable = (e: Expr): boolean => !hasEffect(program, e) && canPrint(e);
  const operators = program.definitions.filter(
    (d) =>
      d.level <= 1 && // it has no primes
      [1, 2].includes(d.parameters.length) &&
      d.parameters.every(({ arity }) => arity === 0) &&
      !d.recursive &&
      !d.span.file.startsWith("<") && // it is not from a built-in module
      program.namespace.definitions.has(d.id) &&
      isUsable({ kind: "apply", definition: d.id, arguments: d.parameters.map(() => literal(0)), span }),
  );
  const quorums = quorumsOf(problem, glossary, states, isUsable, (e) => compile(e, { binders: [] }));
  return {
    glossary,
    isBasic: false,
    isAdvice: false,
    sorts: new Sorts(problem),
    quorums,
    operators: operators.slice(0, maxOperators),
    compile,
  };
}

/**
 * Returns the `compile` function of a language. An expression whose first evaluation is too costly is never defined.
 */
function compilerFor(program: Program): SpecLanguage["compile"] {
  const first = program.variables.length;
  // a row holds the binders after the variables, so the evaluator treats them as further variables
  const slots = Array.from({ length: maxBinders }, (_, i) => ({ id: (first + i) as VariableId, name: `_${i}`, span }));
  const evaluator = createEvaluator({ ...program, variables: [...program.variables, ...slots] });
  return (e, { binders }) => {
    const bound = binders.flatMap((b, i) => (b.bound ? [[b.bound.variable.id, variable(slots[i])] as const] : []));
    const closed = substitute(e, new Map(bound));
    spend(ticks.compilation);
    let isCheap: boolean | null = null;
    const evaluate = (row: Row): Value | undefined => {
      spend(ticks.state);
      try {
        return evaluator.state(closed, row);
      } catch (error) {
        if (error instanceof EvaluationError) return undefined;
        throw error;
      }
    };
    return (row) => {
      // the array distinguishes an undefined value from an exhausted budget
      isCheap ??= abandonAfter(maxTicks / ticksPerSecond, () => [evaluate(row)]) !== undefined;
      return isCheap ? evaluate(row) : undefined;
    };
  };
}

/** Returns the sets that Next chooses from or tests, or that the spec defines, whose elements intersect pairwise. */
function quorumsOf(
  { program, next }: Problem,
  { sets }: Glossary,
  states: readonly Row[],
  isUsable: (e: Expr) => boolean,
  compile: (e: Expr) => (state: Row) => Value | undefined,
): readonly Quorums[] {
  const parts = next === null ? [] : [...reachable(next, (e) => evaluatedParts(e, program))];
  const used = parts.flatMap((e) => {
    if (e.kind === "exists" || e.kind === "forall") return e.bindings.map(({ set }) => set);
    return e.kind === "builtin" && e.operator === "\\in" ? [e.arguments[1]] : [];
  });
  const defined = program.definitions.filter((d) => d.level === 0 && !d.parameters.length && d.body.kind === "filter");
  const found = new Map<string, Quorums>(); // keyed by value, since a spec may write one set in several ways
  for (const expr of [...used, ...defined.map(reference)]) {
    if (expr.kind !== "apply" || freeLocals(expr).size > 1 || mentionsPrime(program, expr)) continue;
    const [owner = null] = freeLocals(expr).keys();
    for (const members of sets.filter(({ elements }) => elements.length > 1)) {
      const withOwner = (v: Value): Expr => (owner === null ? expr : substitute(expr, new Map([[owner, literal(v)]])));
      if (found.size >= maxQuorums || !isUsable(withOwner(0))) break;
      const evaluate = compile(withOwner(members.elements[0]));
      if (!areQuorums(evaluate(states[0]), members)) continue;
      const values = states.flatMap((state) => evaluate(state) ?? []);
      const key = values.map((v) => printValue(v)).join();
      const covered = makeSet(values.flatMap(elementsIn).flatMap(elementsIn));
      if (covered.elements.length > 1 && !found.has(key)) found.set(key, { expr, owner, members });
    }
  }
  return [...found.values()];
}

/** Whether the value is a non-empty set of subsets of `members` that intersect pairwise. */
function areQuorums(family: Value | undefined, members: SetValue): boolean {
  const quorums = family === undefined ? [] : elementsIn(family).map(elementsIn);
  if (quorums.length > maxFamily) return false;
  spend(quorums.length ** 2 * ticks.element);
  return (
    quorums.length > 0 &&
    quorums.every((q) => q.every((v) => isElement(v, members))) &&
    quorums.every((q) => quorums.every((other) => q.some((v) => other.includes(v))))
  );
}
