// A negative claim, such as "no error", "unreachable" or "the checkers disagree", is only about the behaviours that a
// search could see. `scopeOf` is the one place that lists what it could not see, and each claim here takes its result.
import type { Point } from "../../analysis/compare/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import type { Model } from "../../frontend/model/index.ts";
import { type Omission, omitsBehaviours } from "../../semantics/verdict/omission.ts";
import { restrictionsOf, restrictionText } from "../../semantics/verdict/restriction.ts";
import type { Restriction } from "../../semantics/verdict/verdict.ts";
import type { Checked } from "./answer.ts";
import { type Lack, lackIn, type WithFacts } from "../../semantics/verdict/fact.ts";

/** The limits of what a search of one problem can show. */
export interface QueryScope {
  /** The user's CONSTRAINTs and ACTION_CONSTRAINTs. */
  readonly constraints: readonly Restriction[];
  /** The VIEW, which hides states from the explicit search only. */
  readonly view: Restriction | null;
  /** Everything that the translation of the spec, or the search, has left out. */
  readonly omissions: readonly Omission[];
  /** An input of the spec besides its state, such as "random values". An enumeration is then only a sample. */
  readonly hiddenInput: string | null;
  /** The names of the assumptions that the translation has left out. */
  readonly uncheckedAssumptions: readonly string[];
  /** A known lack of states or fair behaviours, which makes some claims vacuous. */
  readonly lacks: Lack["of"] | null;
}

/** A problem with its model, and with what a search of it has reported so far. Every `Checked` is one. */
export interface Searched extends WithFacts {
  readonly model: Pick<Model, "quint">;
  readonly problem: Problem | null;
  readonly omissions?: readonly Omission[];
}

/** Returns the scope of a query. */
export function scopeOf({ model, problem, omissions = [], facts }: Searched): QueryScope {
  const restrictions = problem === null ? [] : restrictionsOf(problem, true);
  return {
    constraints: restrictions.filter(({ kind }) => kind !== "VIEW"),
    view: restrictions.find(({ kind }) => kind === "VIEW") ?? null,
    omissions: [...new Set([...(model.quint?.omissions ?? []), ...omissions])],
    hiddenInput: problem && hiddenInput(problem),
    uncheckedAssumptions: model.quint?.uncheckedAssumptions ?? [],
    lacks: lackIn({ facts }),
  };
}

/** Whether the problem has all behaviours of the spec within the constraints. Otherwise nothing is unreachable. */
export const isExact = ({ omissions }: QueryScope): boolean => !omissions.some(omitsBehaviours);

/** Whether there is no step to check, so that every claim is vacuous. */
export const isEmpty = ({ lacks }: QueryScope): boolean => lacks !== null && lacks !== "fair behaviour";

/** Returns " within CONSTRAINT Bound"; empty without constraints. */
export const withinText = ({ constraints }: QueryScope, preposition = "within"): string =>
  constraints.length === 0 ? "" : ` ${preposition} ${restrictionText(constraints)}`;

/** Words the result of a complete search without an error. `counts` follow the claim, and `temporal` names the
 *  temporal properties. */
export function noErrorText(scope: QueryScope, counts: readonly string[], temporal: readonly string[]): string {
  if (isEmpty(scope)) return `no ${scope.lacks}`;
  const view = scope.view === null ? "" : ` under ${restrictionText([scope.view])}`;
  const claim = (subject: string): string => [`no ${subject}${withinText(scope)}${view}`, ...counts].join(", ");
  if (scope.lacks === null) return claim("error");
  return `${claim("safety error")}; no fair behaviour, so ${temporal.join(", ")} could not be violated`;
}

/** Returns why a goal may be reachable although an enumeration of all states has missed it; null if it is unreachable
 *  within the constraints. Precondition: the enumeration has ignored the VIEW. */
export function whyReachable({ omissions, hiddenInput }: QueryScope): string | null {
  const missed = omissions.filter(omitsBehaviours).map(({ detail }) => detail);
  if (missed.length > 0) return [...new Set(missed)].join("; ");
  return hiddenInput === null ? null : `the spec depends on ${hiddenInput}`;
}

/** The warnings that an action or an arm is never taken, or that a premise is never true. */
const unreachableCodes: readonly string[] = ["W603", "W612", "W622"];

/** Engines report what is unreachable in the problem that they were given. This restates that for the spec: it names
 *  the constraints, and withdraws the claims if behaviours were left out. Applying it twice changes nothing. */
export function withScopedGoals(answer: Checked): Checked {
  const scope = scopeOf(answer);
  const { warnings, details } = answer;
  const isClaim = ({ code }: Diagnostic): boolean => unreachableCodes.includes(code);
  if (!isExact(scope)) {
    const untaken = details.untaken?.map((action) => ({ ...action, steps: 0 }));
    const others = warnings.filter((warning) => !isClaim(warning));
    return { ...answer, warnings: others, details: { ...details, ...(untaken && { untaken }) } };
  }
  const ending = withinText(scope, "under");
  const scoped = (warning: Diagnostic): Diagnostic =>
    isClaim(warning) && !warning.message.endsWith(ending) ? { ...warning, message: warning.message + ending } : warning;
  return { ...answer, warnings: warnings.map(scoped) };
}

/** Leaves a difference between checkers open if each may have read other values of a hidden input. Constraints and
 *  omissions excuse none, since all checkers get the same problem. */
export function scopedPoints({ hiddenInput }: QueryScope, points: readonly Point[]): readonly Point[] {
  if (hiddenInput === null) return points;
  const note = `the spec depends on ${hiddenInput}, so the checkers may differ`;
  return points.map((point) => (point.agree === false ? { ...point, agree: null, note } : point));
}
