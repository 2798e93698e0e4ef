import { reference } from "../../core/ir/build.ts";
import type { DefId, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { atomsIn, equalValues, makeSet, printValue, type Value } from "../../core/value/index.ts";
import { createEvaluator, EvaluationError, type Evaluator } from "../../semantics/evaluator/index.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { abandonAfter, ticksPerSecond, tuning } from "../../runtime/index.ts";
import { withValues } from "../../../encodings/first-order/resize/with-values.ts";
import { closedAssumptions } from "./closed-assumptions.ts";
import { limitingOperators, operandsOf } from "./operands.ts";

/** The constants that can be lowered. The *size* of a number is its value, and that of a set its cardinality. */
export interface LowerableConstants {
  readonly names: readonly string[];
  /** The configured size of each. */
  readonly sizes: readonly number[];
  /** Returns the entries, such as `N=3`, that give them these sizes. */
  readonly entriesFor: (sizes: readonly number[]) => readonly string[];
  /** Whether these sizes keep every true ASSUME true, also those of instances. One that cannot be evaluated must
   *  not depend on them. */
  readonly allows: (sizes: readonly number[]) => boolean;
}

interface Constant {
  readonly id: DefId;
  readonly name: string;
  readonly value: Value;
}

/** Finds the sets of the configuration, and its numbers that limit something: any other may be a mere tag. Subsets of a
 *  set, and its quorums, shrink with it. */
export function lowerableConstants(problem: Problem, lowered: Lowered): LowerableConstants {
  const constants = independentConstants(lowered);
  const operands = operandsOf(problem, limitingOperators).flat();
  const limiting = new Set(operands.flatMap((e) => (e.kind === "apply" ? [e.definition] : [])));
  const sets = constants
    .filter(({ value }) => membersOf(value).length > 1 && membersOf(value).every(isAtom))
    .sort((a, b) => sizeOf(b) - sizeOf(a));
  const bases = sets.filter((set, i) => !sets.slice(0, i).some((larger) => isOver(set, larger)));
  const numbers = constants.filter(({ id, value }) => typeof value === "number" && value > 1 && limiting.has(id));
  const lowerable = [...bases, ...numbers];
  const changesFor = (sizes: readonly number[]): readonly Constant[] =>
    lowerable.flatMap((constant, i) => {
      if (sizes[i] === sizeOf(constant)) return [];
      if (numbers.includes(constant)) return [{ ...constant, value: sizes[i] }];
      const dependents = constants.filter((other) => !lowerable.includes(other) && isOver(other, constant));
      return shrink(constant, dependents, sizes[i]);
    });
  const { program, assumptions: all } = closedAssumptions(problem, lowered);
  const configured = createEvaluator(program);
  const assumptions = all.filter((e) => valueOrNull(configured, e) !== false);
  return {
    names: lowerable.map(({ name }) => name),
    sizes: lowerable.map(sizeOf),
    entriesFor: (sizes) => changesFor(sizes).map(({ name, value }) => `${name}=${printValue(value)}`),
    allows: (sizes) => {
      const values = new Map(changesFor(sizes).map(({ id, value }) => [id, value]));
      const evaluator = createEvaluator(withValues(program, values));
      return assumptions.every((e) => valueOrNull(evaluator, e) ?? !uses(program, e, values));
    },
  };
}

/** Returns the constants with a value, except those that are computed from the size of another, and those that an entry
 *  with their name would not change, such as the 3 in `INSTANCE M WITH N <- 3`. */
function independentConstants({ program, constants, find }: Lowered): readonly Constant[] {
  const evaluator = createEvaluator(program);
  const all = [...constants].flatMap(([id, name]): readonly Constant[] => {
    const definition = program.definitions.at(id);
    const isPlain = definition?.level === 0 && definition.parameters.length === 0;
    const value = isPlain ? valueOrNull(evaluator, reference(definition)) : null;
    return value === null ? [] : [{ id, name, value }];
  });
  const sized = new Set(all.filter((constant) => sizeOf(constant) > 1).map(({ id }) => id));
  return all.filter(({ id, name }) => find(name)?.id === id && !uses(program, program.definitions[id].body, sized));
}

function uses(program: Program, e: Expr, definitions: Pick<ReadonlySet<DefId>, "has">): boolean {
  const parts = [...reachable(e, (part) => evaluatedParts(part, program))];
  return parts.some((part) => part.kind === "apply" && definitions.has(part.definition));
}

/** Keeps the members that the dependents mention most. A subset loses the others, and so does each quorum. */
function shrink(base: Constant, dependents: readonly Constant[], size: number): readonly Constant[] {
  const mentioned: readonly Value[] = dependents.flatMap(({ value }) => atomsIn(value));
  const mentions = (member: Value): number => mentioned.filter((atom) => atom === member).length;
  const members = membersOf(base.value);
  const kept = members.toSorted((a, b) => mentions(b) - mentions(a)).slice(0, size);
  const restrict = (set: Value): Value => makeSet(membersOf(set).filter((member) => kept.includes(member)));
  const isMajority = (set: Value, of: number): boolean => 2 * membersOf(set).length > of;
  return [base, ...dependents].flatMap((constant) => {
    const parts = membersOf(constant.value);
    const areQuorums = parts.every((part) => isMajority(part, members.length));
    const family = parts.map(restrict).filter((part) => isMajority(part, areQuorums ? size : 0));
    const value = parts.every(isAtom) ? restrict(constant.value) : makeSet(family);
    const isShrinkable = parts.length > 0 && parts.every((part) => isAtom(part) || membersOf(part).length > 0);
    return isShrinkable && !equalValues(value, constant.value) ? [{ ...constant, value }] : [];
  });
}

/** Whether a constant is made of members of a set. Equal numbers may be a coincidence, so no set of them is a subset. */
function isOver({ value }: Constant, set: Constant): boolean {
  const members = new Set(membersOf(set.value));
  const isPlainSet = !isAtom(value) && membersOf(value).every(isAtom);
  return atomsIn(value).every((atom) => members.has(atom) && (!isPlainSet || typeof atom !== "number"));
}

const isAtom = (value: Value): boolean => typeof value !== "object" || value.kind === "model";
const membersOf = (value: Value): readonly Value[] =>
  typeof value === "object" && value.kind === "set" ? value.elements : [];
const sizeOf = ({ value }: Constant): number => (typeof value === "number" ? value : membersOf(value).length);

function valueOrNull(evaluator: Evaluator, e: Expr): Value | null {
  try {
    return abandonAfter(tuning.instanceAssumptionTicks / ticksPerSecond, () => evaluator.constant(e)) ?? null;
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}
