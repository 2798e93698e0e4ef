import type { Expr, NamedExpr, Program, Variable, VariableId } from "../../core/ir/ir.ts";
import { evaluate, isUnsupported, type Machine, rootContext } from "../../../encodings/tla/index.ts";
import type { Sym } from "../../../encodings/tla/values/sym.ts";
import { emptyShape, grow, type Shape } from "../../../encodings/finite-domains/shape.ts";
import { extractBits, genericValue } from "../../../encodings/finite-domains/state-bits.ts";
import type { TransitionSystem } from "../../../encodings/finite-domains/transition-system.ts";
import { sortOf } from "../../../encodings/tla/values/parts.ts";
import { FALSE, nodeKind, not, TRUE, type Term, type TermTable } from "../../solver/term/term-table.ts";
import { NameSupply } from "../../frontend/print/name-supply.ts";

/** A state predicate, or a function whose values are state predicates, that clauses may refer to. */
export interface Predicate {
  /** The preferred name, used unless it is taken. */
  readonly preferredName: string;
  readonly expr: Expr;
}

export interface WithPredicates {
  readonly system: TransitionSystem;
  /** The program with a variable for each predicate, so that clauses can be written as for any other. */
  readonly program: Program;
  readonly definitions: readonly NamedExpr[];
}

/** Predicates may add this many state bits, or as many as the system has. More would slow each query too much. */
const minExtraBits = 60;

/** Extends the system with state bits that track the value of each predicate. It skips predicates that cannot be
 *  evaluated in every state of the finite domains, and those that a few literals already express. */
export async function withPredicates(
  machine: Machine,
  program: Program,
  system: TransitionSystem,
  predicates: readonly Predicate[],
  taken: ReadonlySet<string>,
): Promise<WithPredicates> {
  const { m } = machine;
  const variables: Variable[] = [...program.variables];
  const definitions: NamedExpr[] = [];
  const supply = new NameSupply(taken);
  let result = system;
  for (const { preferredName, expr } of predicates) {
    const values = valuesOf(machine, system, expr);
    if (values === null) continue;
    // the finite domain of the predicate's value, and a fresh state bit for each of its parts
    const shape = await grow(m, emptyShape, values.current, TRUE, () => Promise.resolve(true));
    const id = variables.length as VariableId; // the next unused id
    const generic = genericValue(m, id, preferredName, shape);
    const current = extractBits(m, shape, values.current);
    const extraBits = result.bits.length - system.bits.length + generic.bits.length;
    const isRedundant = current.every((t) => isCube(m.terms, t)) || !hasPlainKeys(shape);
    if (isRedundant || extraBits > Math.max(minExtraBits, system.bits.length)) continue;
    const name = supply.global(preferredName);
    variables.push({ id, name, span: expr.span });
    definitions.push({ name, expr, span: expr.span });
    result = {
      ...result,
      // the new bits come first, so that unsat cores prefer them
      bits: [...generic.bits, ...result.bits],
      initial: { ...result.initial, values: [...extractBits(m, shape, values.initial), ...result.initial.values] },
      next: [...extractBits(m, shape, values.next), ...result.next],
      wellFormed: [...result.wellFormed, ...generic.bits.map((bit, i) => m.terms.iff(bit.term, current[i]))],
      shapes: [...result.shapes, shape],
    };
  }
  return { system: result, program: { ...program, variables }, definitions };
}

/** Returns the values of the predicate in an initial state, in an arbitrary state, and after a step; null if it may
 *  fail. */
function valuesOf(
  machine: Machine,
  { states }: TransitionSystem,
  expr: Expr,
): Readonly<Record<"initial" | "current" | "next", Sym>> | null {
  const valueIn = (state: TransitionSystem["states"]["current"]): Sym | null => {
    const cx = rootContext(machine, state, null);
    const value = evaluate(cx, expr);
    return cx.failures.some((f) => f.guard !== FALSE) ? null : value;
  };
  try {
    const [current, initial, next] = [valueIn(states.current), valueIn(states.initial), valueIn(states.next)];
    return current === null || initial === null || next === null ? null : { initial, current, next };
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
}

/** Whether no key of the predicate is a set. A predicate about one particular quorum helps no proof. */
const hasPlainKeys = (shape: Shape): boolean =>
  shape.function?.cells.every(({ key }) => sortOf(key.value) !== "set") ?? true;

/** Whether `t` is a conjunction of literals, or the negation of one. */
function isCube(table: TermTable, t: Term): boolean {
  // a term is twice its node's index, plus 1 if it is negated
  const isConjunction = (u: Term): boolean => {
    const node = u >> 1;
    const kind = table.kind(node);
    if (kind !== nodeKind.and) return kind === nodeKind.variable || kind === nodeKind.constant;
    return (u & 1) === 0 && isConjunction(table.first(node)) && isConjunction(table.second(node));
  };
  return isConjunction(t) || isConjunction(not(t));
}
