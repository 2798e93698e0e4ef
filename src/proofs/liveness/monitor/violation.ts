import type { Conditions, Strong } from "../../../semantics/temporal/conditions.ts";
import type { Formula } from "../../../semantics/temporal/formula.ts";

/** The negation of a property, split by when each formula has to hold. A violating behaviour satisfies all parts. */
export interface Violation {
  /** Formulas that hold in the first state. */
  readonly first: readonly Formula[];
  /** Formulas that hold in every state: `[]F`. */
  readonly throughout: readonly Formula[];
  /** The state at which the violation begins, or null if the property requires no such state. */
  readonly moment: Onset | null;
  /** Formulas that hold from some state on: `<>[]F`. */
  readonly persistent: readonly Formula[];
  /** Formulas that hold infinitely often: `[]<>F`. */
  readonly recurring: readonly Formula[];
  /** Conditions of the form of strong fairness: `[]<>enabled => []<>taken`. */
  readonly strong: readonly Strong[];
  /** The conjuncts that fit no part. With one of them, a behaviour that satisfies all parts may satisfy the property. */
  readonly omitted: readonly Formula[];
}

/**
 * Describes `<>(before /\ <>(start /\ []since))`: `start` holds in some state, `since` from there on, and `before`
 * there or earlier.
 */
export interface Onset {
  readonly before: readonly Formula[];
  readonly start: readonly Formula[];
  readonly since: readonly Formula[];
}

/** Sorts the conditions into a `Violation`. Those that fit no part are dropped, so the result may cover more
 *  behaviours. */
export function violationOf({ recurring, persistent, strong, rest }: Conditions): Violation {
  const first: Formula[] = [];
  const throughout: Formula[] = [];
  let moment: Violation["moment"] = null;
  const omitted: Formula[] = [];
  for (const item of conjuncts(rest)) {
    if (!item.temporal) first.push(item);
    else if (item.kind === "always" && !item.body.temporal) throughout.push(item.body);
    else {
      const found = item.kind === "eventually" ? onsetOf(item.body) : null;
      if (moment === null && found !== null) moment = found;
      else omitted.push(item);
    }
  }
  return { first, throughout, moment, persistent, recurring, strong, omitted };
}

/** Matches the body of a `<>` against the form of `Onset`; null if it does not fit. */
function onsetOf(body: Formula): Onset | null {
  const start: Formula[] = [];
  const since: Formula[] = [];
  let later: Onset | null = null;
  for (const item of conjuncts(body)) {
    if (!item.temporal) start.push(item);
    else if (item.kind === "always" && !item.body.temporal) since.push(item.body);
    else if (item.kind === "eventually" && later === null) {
      later = onsetOf(item.body);
      if (later === null || later.before.length > 0) return null;
    } else return null;
  }
  if (later === null) return { before: [], start, since };
  return since.length > 0 ? null : { ...later, before: start };
}

const conjuncts = (f: Formula): readonly Formula[] => (f.kind === "true" ? [] : f.kind === "and" ? f.items : [f]);
