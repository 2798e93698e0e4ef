import { noSpan as span } from "../../../base/span.ts";
import { call, field, junction, reference } from "../../../core/ir/build.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { DefId, Expr, Problem, Program } from "../../../core/ir/ir.ts";
import { mapParts } from "../../../core/ir/map-parts.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { throughNames } from "../../../core/ir/through-names.ts";
import type { Monitor } from "./monitor.ts";
import { type MonitorParts, stateRecord } from "./monitor-formulas.ts";
import { ProgramExtension } from "./program-extension.ts";

/**
 * Returns the monitor's problem with further definitions, as candidates for Houdini. They come from the action
 * properties of `spec`: one such as `[][count' < count]_vars` often relates the monitor's saved state to the current
 * state too, which shows that there is no cycle.
 *
 * `types` has a finite set for each variable of the spec. These become an invariant, so a proof also shows that there
 * are finitely many states. Returns null if there is no suitable action property, or unless the cycle has at most one
 * condition, without quantifiers or strong fairness.
 */
export function withProgress(
  { problem, parts }: Monitor,
  spec: Problem,
  types: readonly Expr[],
  taken: readonly string[],
): Problem | null {
  const { conditions, chosen, marked, mark, relevant } = parts;
  const isSimple = conditions.every(({ enabled, keys }) => enabled === null && keys.length === 0);
  if (conditions.length > 1 || !isSimple || chosen.length > 0) return null;
  const { program } = problem;
  const actions = checksOf(spec, "required", "step")
    .map(({ expr }) => (expr.kind === "box-action" ? expr.action : expr))
    .filter((action) => !isUnconvertible(program, action));
  if (actions.length === 0) return null;
  const extension = new ProgramExtension(program, [...actions, ...types], taken, problem.checks[0].span);
  const addCandidate = (preferredName: string, body: Expr): Expr =>
    reference(extension.copy(preferredName, { level: 1, parameters: [], body }));
  const sets = types.map((body, i) =>
    body.kind === "apply" && body.arguments.length === 0
      ? body
      : reference(extension.copy(`Type_${parts.state[i].name}`, { level: 0, parameters: [], body })),
  );
  const typing = extension.invariant("WatchedTypes", typeInvariant(parts, sets));
  const extended = (): Problem => ({ ...problem, program: extension.program(), checks: [typing, ...problem.checks] });
  if (conditions.length === 0) {
    // any stuttering step would close a cycle, so no state may be saved
    addCandidate("Waiting", call("~", marked));
    return extended();
  }
  if (relevant !== null) {
    // a condition on the initial state often holds in all others
    addCandidate("Chosen", call("=>", marked, relevant.variable));
    addCandidate("Lasting", call("=>", relevant.variable, relevant.event));
  }
  const { variable: met, event } = conditions[0].met;
  // the condition may also be met in a state without successors
  const eventBody = throughNames(program, event);
  const stateDisjuncts = (eventBody.kind === "or" ? eventBody.items : []).filter(
    (item) => !mentionsPrime(program, item),
  );
  const stateConditions = [...stateDisjuncts, ...parts.throughout, ...parts.persistent].filter(
    (item) => !mentionsPrime(program, item),
  );
  const metWithoutStep = stateDisjuncts.length === 0 ? [] : [junction("and", stateConditions)];
  for (const progress of actions.map(relationsTo(mark, program, extension))) {
    const claims = [
      call("=>", met, marked),
      call("=>", marked, junction("or", [call("=", mark, stateRecord(parts)), progress])),
      call("=>", met, junction("or", [progress, ...metWithoutStep])),
    ];
    addCandidate("Progress", junction("and", claims));
  }
  return extended();
}

/** Returns the type invariant of the monitored spec, where `sets` has the type of each variable of the spec. */
function typeInvariant(parts: MonitorParts, sets: readonly Expr[]): Expr {
  const { state, marked, mark, relevant, begun, ready, conditions } = parts;
  const flags = [marked, ...[relevant, begun, ready, conditions.at(0)?.met].flatMap((flag) => flag?.variable ?? [])];
  return junction("and", [
    ...state.map(({ value }, i) => call("\\in", value, sets[i])),
    call("\\in", mark, { kind: "record-set", fields: state.map(({ name }, i) => ({ name, value: sets[i] })), span }),
    ...flags.map((flag) => call("\\in", flag, call("BOOLEAN"))),
  ]);
}

/** Whether an action uses an operator that `relationsTo` cannot convert. */
const isUnconvertible = reaches(
  (e, { definitions }) =>
    ["unchanged", "enabled", "box-action", "angle-action"].includes(e.kind) ||
    (e.kind === "builtin" && e.operator === "\\cdot") ||
    (e.kind === "apply" && definitions[e.definition].recursive && definitions[e.definition].level > 0),
);

/**
 * Returns a function that converts an action to a predicate of the saved state `mark` and the current state. For
 * example, `count' < count` becomes `count < mark.count`. The conversion need not be exact for primed parameters, since
 * Houdini checks all candidates.
 */
function relationsTo(mark: Expr, program: Program, extension: ProgramExtension): (action: Expr) => Expr {
  const copies = new Map<DefId, DefId>();
  const relation = (e: Expr): Expr => {
    if (e.kind === "prime") return e.body;
    if (e.kind === "variable") return field(mark, program.variables[e.variable].name);
    if (e.kind !== "apply" || program.definitions[e.definition].level === 0) return mapParts(e, relation);
    const { id, name, parameters, body } = program.definitions[e.definition];
    const copy =
      copies.get(id) ?? extension.hiddenCopy(`Earlier!${name}`, { level: 1, parameters, body: relation(body) }).id;
    copies.set(id, copy);
    return mapParts({ ...e, definition: copy }, relation);
  };
  return relation;
}
