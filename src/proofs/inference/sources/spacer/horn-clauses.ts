import { holdsIn } from "../../../../../encodings/unrolling/holds-in.ts";
import { invariant } from "../../../../base/invariant.ts";
import { equal } from "../../../../../encodings/tla/values/equal.ts";
import { evaluate, rootContext, type StateSym } from "../../../../../encodings/tla/index.ts";
import { SmtLibText } from "../../../../solver/smtlib-text.ts";
import { FALSE, type Term } from "../../../../solver/term/term-table.ts";
import type { Cell } from "./cells.ts";
import type { IntegerSystem } from "../../steps/integer-system.ts";

/**
 * Returns the system as constrained Horn clauses in SMT-LIB. They define a relation `reachable` on the cells, which are
 * the integer and Boolean parts of the state, and are satisfiable if no error is reachable. Parts of the state that
 * have no cells are arbitrary in each step.
 *
 * Preconditions: the machine has the "integers" encoding, and the type invariant together with `lemmas`, a condition on
 * the current state, is inductive.
 */
export function integerHornClauses(system: IntegerSystem, cells: readonly Cell[], lemmas: Term): readonly string[] {
  const { machine } = system;
  const { m } = machine;
  const argumentsIn = (state: StateSym): readonly Argument[] =>
    cells.map(({ sort, expr }) => {
      if (sort === "Bool") {
        const bit = m.terms.fresh("cell");
        return { name: `b${bit >> 1}`, sort, definition: m.terms.iff(bit, holdsIn(machine, expr, state)) };
      }
      const cx = rootContext(machine, state, null);
      const { value } = m.integers.fresh("cell", { low: null, high: null });
      return { name: `i${value}`, sort, definition: equal(cx, m.integer(value), evaluate(cx, expr), expr.span) };
    });
  // `reachable(from) /\ condition => reachable(to)`; null stands for TRUE on the left, and for FALSE on the right
  const clause = (from: readonly Argument[] | null, condition: Term, to: readonly Argument[] | null): string[] => {
    const text = new SmtLibText(m.terms);
    const allArguments = [...(from ?? []), ...(to ?? [])];
    const body = [condition, ...allArguments.map(({ definition }) => definition)].map((t) => text.term(t));
    const premise = `(and ${from === null ? "true" : reachable(from)} ${body.join(" ")})`;
    return condition === FALSE
      ? []
      : [universalClosure(text.lines, allArguments, `(=> ${premise} ${to === null ? "false" : reachable(to)})`)];
  };
  const current = argumentsIn(system.current.state);
  return [
    "(set-logic HORN)",
    `(declare-fun reachable (${cells.map(({ sort }) => sort).join(" ")}) Bool)`,
    ...clause(null, system.initial.when, argumentsIn(system.initial.state)),
    ...clause(current, m.terms.and(lemmas, system.next.when), argumentsIn(system.next.state)),
    ...clause(null, system.badInitially, null),
    ...clause(current, m.terms.and(lemmas, system.bad), null),
  ];
}

/** A variable, named as by `SmtLibText`, with the condition that it equals a cell. */
interface Argument extends Pick<Cell, "sort"> {
  readonly name: string;
  readonly definition: Term;
}

const reachable = (args: readonly Argument[]): string =>
  args.length === 0 ? "reachable" : `(reachable ${args.map(({ name }) => name).join(" ")})`;

/** Matches `(declare-const NAME SORT)` or `(define-fun NAME () SORT VALUE)`. */
const declarationOrDefinition = /^\((?:declare-const (.*)|define-fun (\w+) \(\) \w+ (.*))\)\n$/;

/** Asserts `body` with the declared constants universally quantified, and the definitions bound by `let`. */
function universalClosure(lines: readonly string[], args: readonly Argument[], body: string): string {
  const variables = new Set(args.map(({ name, sort }) => `(${name} ${sort})`));
  const lets: string[] = [];
  for (const line of lines) {
    const [, declared, name, value] = declarationOrDefinition.exec(line) ?? [];
    invariant(declared !== undefined || name !== undefined, "a line declares or defines a constant");
    if (declared === undefined) lets.push(`(let ((${name} ${value}))\n`);
    else variables.add(`(${declared})`);
  }
  const formula = `${lets.join("")}${body}${")".repeat(lets.length)}`;
  return variables.size === 0 ? `(assert ${formula})` : `(assert (forall (${[...variables].join(" ")})\n${formula}))`;
}
