import { noSpan as span } from "../../base/span.ts";
import { call, field, junction, reference } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { DefId, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import type { Monitor } from "./monitor.ts";
import { type MonitorParts, stateRecord } from "./monitor-formulas.ts";
import { ProgramExtension } from "./program-extension.ts";

/** Returns the problem of a monitor with further state predicates, as Houdini candidates: an action property of `spec`
 *  such as `[][count' < count]_vars` often relates the saved and the current state too. `types` has a finite set for
 *  each variable of the spec; they become an invariant, so a proof implies that there are finitely many states. Null:
 *  there is no such property, or the cycle has more than one condition. */
export function withProgress(
  { problem, parts }: Monitor,
  spec: Problem,
  types: readonly Expr[],
  taken: readonly string[],
): Problem | null {
  const { conditions, chosen, marked, mark, relevant } = parts;
  const [condition] = conditions;
  if (conditions.length !== 1 || condition.enabled !== null || condition.keys.length > 0 || chosen.length > 0)
    return null;
  const { program } = problem;
  const actions = checksOf(spec, "required", "step")
    .map(({ expr }) => (expr.kind === "box-action" ? expr.action : expr))
    .filter((action) => !isUnconvertible(program, action));
  if (actions.length === 0) return null;
  const extension = new ProgramExtension(program, [...actions, ...types], taken, problem.checks[0].span);
  const candidate = (preferredName: string, body: Expr): Expr =>
    reference(extension.copy(preferredName, { level: 1, parameters: [], body }));
  const sets = types.map((body, i) =>
    body.kind === "apply" && body.arguments.length === 0
      ? body
      : reference(extension.copy(`Type_${parts.state[i].name}`, { level: 0, parameters: [], body })),
  );
  const typing = extension.invariant("WatchedTypes", typeInvariant(parts, sets));
  if (relevant !== null) {
    // a condition on the initial state often holds in all others
    candidate("Chosen", call("=>", marked, relevant.variable));
    candidate("Lasting", call("=>", relevant.variable, relevant.event));
  }
  const { variable: met, event } = condition.met;
  // the condition may also be met in a state without successors
  const eventBody = throughNames(program, event);
  const stateDisjuncts = (eventBody.kind === "or" ? eventBody.items : []).filter(
    (item) => !mentionsPrime(program, item),
  );
  const stateConditions = [...stateDisjuncts, ...parts.throughout, ...parts.persistent].filter(
    (item) => !mentionsPrime(program, item),
  );
  const metWithoutStep = stateDisjuncts.length === 0 ? [] : [junction("and", stateConditions)];
  for (const step of actions.map(relationsTo(mark, program, extension))) {
    const claims = [
      call("=>", met, marked),
      call("=>", marked, junction("or", [call("=", mark, stateRecord(parts)), step])),
      call("=>", met, junction("or", [step, ...metWithoutStep])),
    ];
    candidate("Progress", junction("and", claims));
  }
  return { ...problem, program: extension.program(), checks: [typing, ...problem.checks] };
}

/** Returns the type invariant of the monitored spec, where `sets` has the type of each variable of the spec. */
function typeInvariant(parts: MonitorParts, sets: readonly Expr[]): Expr {
  const { state, marked, mark, relevant, begun, ready, conditions } = parts;
  const flags = [marked, ...[relevant, begun, ready, conditions[0].met].flatMap((flag) => flag?.variable ?? [])];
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

/** Returns a function from an action to a predicate of the saved and the current state: `count' < count` becomes `count
 *  < mark.count`. It need not be exact for primed parameters, since candidates are checked. */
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
