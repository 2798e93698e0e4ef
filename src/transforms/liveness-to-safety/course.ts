import type { Conditions, Strong } from "../../eval/temporal/conditions.ts";
import type { Formula } from "../../eval/temporal/formula.ts";

/** How a behaviour may go that violates a property; all of it holds. */
export interface Course {
  /** Of the first state. */
  readonly first: readonly Formula[];
  /** From the first state on. */
  readonly throughout: readonly Formula[];
  /** What begins at some state; null: nothing of the kind is asked for. */
  readonly moment: Moment | null;
  /** From some state on. */
  readonly persistent: readonly Formula[];
  /** Again and again. */
  readonly recurring: readonly Formula[];
  readonly strong: readonly Strong[];
  /** False: there are more such behaviours than those that violate the property. */
  readonly isExact: boolean;
}

/** There is a state where `start` holds, and `since` from there on; `before` holds there, or in a state before. */
export interface Moment {
  readonly before: readonly Formula[];
  readonly start: readonly Formula[];
  readonly since: readonly Formula[];
}

/** The course that such conditions describe. What has no place in it is left out, so that it covers more behaviours. */
export function courseOf({ recurring, persistent, strong, rest }: Conditions): Course {
  const first: Formula[] = [];
  const throughout: Formula[] = [];
  let moment: Course["moment"] = null;
  let isExact = true;
  for (const item of conjuncts(rest)) {
    if (!item.temporal) first.push(item);
    else if (item.kind === "always" && !item.body.temporal) throughout.push(item.body);
    else {
      const found = item.kind === "eventually" ? momentOf(item.body) : null;
      if (moment === null && found !== null) moment = found;
      else isExact = false;
    }
  }
  return { first, throughout, moment, persistent, recurring, strong, isExact };
}

function momentOf(body: Formula): Moment | null {
  const start: Formula[] = [];
  const since: Formula[] = [];
  let later: Moment | null = null;
  for (const item of conjuncts(body)) {
    if (!item.temporal) start.push(item);
    else if (item.kind === "always" && !item.body.temporal) since.push(item.body);
    else if (item.kind === "eventually" && later === null) {
      later = momentOf(item.body);
      if (later === null || later.before.length > 0) return null;
    } else return null;
  }
  if (later === null) return { before: [], start, since };
  return since.length > 0 ? null : { ...later, before: start };
}

const conjuncts = (f: Formula): readonly Formula[] => (f.kind === "true" ? [] : f.kind === "and" ? f.items : [f]);
