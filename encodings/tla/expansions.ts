// NOTE(expansions): splitting a value into cases usually gives the solver an easier formula, but the cases multiply. So an
// expansion that has a symbolic alternative gets a budget of counted work, as the optional techniques of a SAT solver do.
// A place in the spec that has overrun its budget takes the symbolic form for the rest of the search.
//
// | expansion                                          | symbolic form                  | where                  |
// | an \E of an action, with a branch for each element | inputs pick the element        | actions/action-exists  |
// | the values of the cells of a fold or a CHOOSE      | the cells are sorted by gates  | operators/choose       |
// | the feasible values of a new element of a set      | the element keeps its guards   | values/expand          |
// | the cells that a quantifier's path allows          | all cells are visited          | values/possible-cells  |
//
// A budget is looked at between the cases, and never interrupts one, so no table is left half-built. The symbolic form has the
// same meaning, but some operators need a concrete operand: a search that ends undecided after an overrun is repeated without
// budgets.
import type { Span } from "../../src/base/span.ts";
import type { LocalId } from "../../src/core/ir/ir.ts";

/** In work seconds. */
export interface ExpansionBudgets {
  /** For all elements of one \E in the first step. */
  readonly choice: number;
  /** For the listings at one place that are given up, beyond the work of sorting instead. */
  readonly listing: number;
  /** For the feasibility queries at one place that do not lead to a listed element. */
  readonly pruning: number;
  /** For the feasibility queries that drop no cell of one quantifier's set, beyond a share of the work of its body. */
  readonly filtering: number;
}

/** The budgets that are kept for each place in the spec. */
type PerPlace = Exclude<keyof ExpansionBudgets, "choice">;

/** The form of an \E that has overrun its budget. "nested picks": it is enumerated, and the choices inside it are picked. */
type ChoiceForm = "nested picks" | "picked";

/** The budgets of one machine, and its record of what has overrun them. */
export class Expansions {
  readonly budgets: ExpansionBudgets;
  readonly choiceForms = new Map<LocalId, ChoiceForm>();
  /** The number of steps before the one that is being encoded. */
  depth = 0;
  /** The number of choices that were enumerated so far. */
  enumeratedChoices = 0;
  /** Whether a budget has changed the form of a value. */
  hasOverrun = false;
  readonly #wasted = {
    listing: new Map<Span, number>(),
    pruning: new Map<Span, number>(),
    filtering: new Map<Span, number>(),
  };

  constructor(budgets: ExpansionBudgets) {
    this.budgets = budgets;
  }

  /** Returns the budget of an \E, which doubles with each step. A choice that becomes costly only late does so because the
   *  state has grown, and then a pick costs as much, or more. */
  ofChoice(): number {
    return this.budgets.choice * 2 ** Math.min(this.depth, 64);
  }

  /** Returns the work that may still be spent in vain at this place; it may be negative. */
  left(kind: PerPlace, span: Span): number {
    return this.budgets[kind] - (this.#wasted[kind].get(span) ?? 0);
  }

  waste(kind: PerPlace, span: Span, seconds: number): void {
    this.#wasted[kind].set(span, (this.#wasted[kind].get(span) ?? 0) + seconds);
  }
}
