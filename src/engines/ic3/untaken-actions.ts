import { workwatch } from "../../runtime/index.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import type { BadTerm, TransitionSystem } from "../../transforms/finite-domains/transition-system.ts";
import { FALSE } from "../../solver/term/term-table.ts";
import { keyOf, type NamedAction, namedActions } from "../../eval/problem/named-actions.ts";
import type { Untaken } from "../../eval/verdict/untaken.ts";
import { Ic3 } from "./ic3.ts";

/** The question of whether an action is ever taken, posed as a bad term that IC3 tries to reach. */
interface Query {
  readonly action: NamedAction;
  /** Holds for a step that the action takes. */
  readonly taken: BadTerm;
}

/** Returns the actions that no reachable state enables. IC3 repeatedly looks for a step of any remaining action; once
 *  it proves that there is none, those actions are never taken.
 *
 *  In the result, `steps` is null for such an action. It is 0 for one that is still undecided after `workSeconds`, or
 *  once `isOver` returns true. Precondition: the system's steps cover all reachable states. */
export async function untakenActions(
  { program, next }: Problem,
  system: TransitionSystem,
  workSeconds: number,
  isOver: () => Promise<boolean>,
): Promise<readonly Untaken[]> {
  const workDone = workwatch();
  const stop = async (): Promise<boolean> => (await isOver()) || workDone() > workSeconds;
  const actions = next === null ? [] : namedActions(program, next);
  const queries = actions.map((action) => queryFor(action, system));
  const untaken = (some: readonly Query[], steps: 0 | null): readonly Untaken[] =>
    some.map(({ action: { name, span } }) => ({ name, span, steps }));
  const impossible = queries.filter(({ taken }) => taken.term === FALSE);
  let open = queries.filter(({ taken }) => taken.term !== FALSE);
  while (open.length > 0) {
    const ic3 = new Ic3({ ...system, bad: open.map(({ taken }) => taken) }, { images: (cube) => [cube], stop });
    const result = await ic3.run();
    if (result.kind !== "reachable")
      return [...untaken(impossible, null), ...untaken(open, result.kind === "proved" ? null : 0)];
    open = open.filter(({ taken }) => taken !== result.bad);
  }
  return untaken(impossible, null);
}

function queryFor(action: NamedAction, system: TransitionSystem): Query {
  const labels = system.labels.filter(({ value }) => value !== null && keyOf(value) === keyOf(action));
  const term = system.table.any(labels.map(({ guard }) => guard));
  const { name, span } = action;
  // a bad term must name an error, so the step counts as a violation of FALSE
  const never: Check = { name, span, expr: { kind: "literal", value: false, span }, role: "required", about: "step" };
  return { action, taken: { wrong: { kind: "violated", check: never }, about: "step", term } };
}
