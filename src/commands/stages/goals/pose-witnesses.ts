// Turns `--witness` and _POSSIBLE into goals. A witness that is a formula is posed as a further _POSSIBLE, so the two
// cannot differ. One that names an action of Next means that Next takes it.
import { type Goal, predicateGoal, withinConstraints } from "../../../analysis/goals/index.ts";
import type { Witness } from "../../answer/index.ts";
import { noSpan } from "../../../base/span.ts";
import { type Diagnostic, hasErrors } from "../../../core/diagnostic/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Check, Expr, Problem } from "../../../core/ir/ir.ts";
import { listActions, takenAction, takenDefinition } from "../../../semantics/actions/index.ts";
import { configDiagnostic } from "../../../frontend/config/catalogue.ts";
import { parseConfig } from "../../../frontend/config/parse-config.ts";
import { type Model, type Posed, pose, resolve } from "../../../frontend/model/index.ts";
import { givenFor, including } from "../../../frontend/model/read-model.ts";
import { parseExpression } from "../../../frontend/syntax/parse.ts";
import { assignedVariables, mayChange } from "../../../semantics/actions/assigned-variables.ts";
import { premiseDiagnostic } from "./catalogue.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import type { Rejection } from "../../runner/stage.ts";

/** A goal that the user requires, within the constraints. */
export interface WitnessGoal extends Goal {
  readonly about: Witness["about"];
  readonly source: "_POSSIBLE" | "formula" | "action";
  /** W616, if it names an action that Next never calls. */
  readonly warning?: Diagnostic;
  /** The same goal without the constraints. */
  readonly unconstrained: Goal;
}

export interface PosedWitnesses {
  /** The model with the expressions of the witnesses. */
  readonly scope: Model;
  readonly problem: Problem;
  readonly goals: readonly WitnessGoal[];
  /** The problem has sets of small values in place of `Gen`. */
  readonly isGenerated: boolean;
}

/** A witness as the user has written it. */
interface Written {
  readonly text: string;
  /** The action of Next that it names, if any. */
  readonly action: string | null;
  /** The name or expression to read: the formula, or the tuple of the action's arguments. */
  readonly expression: string;
}

/** Returns the goals of these witnesses and of _POSSIBLE; null if the model itself has errors. */
export function poseWitnesses(model: Model, texts: readonly string[]): PosedWitnesses | Rejection | null {
  const { problem: plain } = poseWith(model, []);
  if (plain === null) return null;
  const written = [...new Set(texts)].map((text) => classify(text, model, plain));
  const expressions = written.map(({ expression }) => expression);
  const scope = including(model, [givenFor("--witness", expressions)]);
  const errors = errorsIn(scope, expressions);
  if (errors.length > 0) return { model: scope, errors };
  const { problem, diagnostics, generated, strict } = poseWith(scope, expressions);
  if (problem === null) return { model: scope, errors: diagnostics };

  const goalOf = (
    check: Omit<Check, "role">,
    source: WitnessGoal["source"],
    isPartial = false,
    call?: Goal["call"],
  ): WitnessGoal => {
    // if the sets of `Gen` omit values, the problem lacks behaviours
    const unconstrained = {
      ...predicateGoal(check),
      ...(call && { call }),
      isPartial: isPartial || strict !== null,
      skipsErrors: source === "action",
    };
    const about = check.about === "step" ? "step" : "state";
    return { ...withinConstraints(problem, unconstrained), about, source, unconstrained };
  };
  const configured = new Set(model.config?.possible.map(({ text }) => text));
  const formulas = new Map(checksOf(problem, "possible").map((check) => [check.name, check]));
  const goals: WitnessGoal[] = [];
  for (const { text: given, action, expression } of written) {
    const text = quintText(model, given) ?? given;
    const formula = formulas.get(expression);
    const body = formula?.expr.kind === "apply" ? problem.program.definitions[formula.expr.definition].body : null;
    const named = action !== null && body?.kind === "tuple" ? { name: action, arguments: body.elements } : undefined;
    const call = named ?? (text === given ? undefined : actionCall(problem, body));
    if (action === null && call === undefined && formula !== undefined) {
      const warning = uncalledWarning(text, problem, formula);
      if (!configured.has(text))
        goals.push({ ...goalOf({ ...formula, name: text }, "formula"), ...(warning && { warning }) });
      continue;
    }
    const taken = call === undefined ? null : takenAction(problem, call.name, call.arguments);
    if (taken === null) return { model: scope, errors: [runDiagnostic("E736", { text }, noSpan)] };
    // _POSSIBLE may have the same name, for the action's formula
    const name = configured.has(text) ? `${text} in Next` : text;
    goals.push(goalOf({ name, span: noSpan, about: "step", expr: taken.expr }, "action", taken.isPartial, call));
  }
  const possible = [...formulas.values()].filter(({ name }) => configured.has(name));
  goals.push(...possible.map((check) => goalOf(check, "_POSSIBLE")));
  return { scope, problem, goals, isGenerated: generated };
}

/** Returns a warning if a witness that Next does not call is written as the call of an action. A formula that cannot change
 *  a variable, such as `Grows == x' > x`, is meant as one. */
function uncalledWarning(text: string, { program }: Problem, { expr }: Check): Diagnostic | undefined {
  const name = pathOf(text)
    .map((step) => step.name.text)
    .join("!");
  if (name === "" || !mayChange(assignedVariables(program, { expr, frames: [] }))) return undefined;
  const span = program.definitions.find((definition) => definition.name === name)?.span ?? noSpan;
  return premiseDiagnostic("W616", { name }, span);
}

/** Returns the names in `Vote`, `Vote(ann)` or `I(1)!Vote(ann)`, with their arguments; nothing for any other text. */
function pathOf(text: string) {
  const { expression: node } = parseExpression(text, "--witness");
  return node?.kind === "name" && !text.trimStart().startsWith("(") ? node.path : [];
}

/** Returns the text of the Quint witness that has this name in the translation. */
function quintText({ request }: Model, name: string): string | undefined {
  return request.translatedWitnesses?.find((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** Recognizes the translation of a Quint witness that calls an action of Next, such as `vote("ann")`. */
function actionCall(problem: Problem, e: Expr | null): Goal["call"] {
  if (e?.kind !== "apply") return undefined;
  const { name } = problem.program.definitions[e.definition];
  const values = e.arguments.filter((argument) => argument.kind !== "lambda");
  return takenAction(problem, name, values) === null ? undefined : { name, arguments: values };
}

/** Recognizes `Vote`, `Vote(ann)` and `I(1)!Vote(ann)`, in which the arguments of the instance come first. */
function classify(text: string, model: Model, problem: Problem): Written {
  const path = pathOf(text);
  const action = path.length === 0 ? null : actionNamed(path.map(({ name }) => name.text).join("!"), model, problem);
  const args = path.flatMap((step) => step.arguments).map(({ span }) => text.slice(span.start, span.end));
  if (action !== null) return { text, action, expression: `<< ${args.join(", ")} >>` };
  // a configuration can only name definitions
  const isVariable = problem.program.variables.some((variable) => variable.name === text);
  return { text, action: null, expression: isVariable ? `(${text})` : text };
}

/** Returns the name under which Next has this action; null if it has none. A name of the root module means that
 *  definition, or its replacement. Any other may be that of an action in an instance. */
function actionNamed(written: string, { lowered, config }: Model, problem: Problem): string | null {
  const name = config?.replacements.find((entry) => entry.name.text === written)?.target.text ?? written;
  const own = lowered?.find(name) ?? null;
  if (own === null) return takenAction(problem, name) === null ? null : name;
  if (takenDefinition(problem, (definition) => definition.name === own.name) !== null) return own.name;
  // a trace prints `I!Vote` as `Vote`, even if the root module has an action of that name which Next does not call
  return own.level === 2 && listActions(problem).some((action) => action.name === name) ? name : null;
}

function errorsIn({ lowered, diagnostics }: Model, expressions: readonly string[]): readonly Diagnostic[] {
  if (lowered === null || hasErrors(diagnostics)) return diagnostics;
  return expressions.flatMap((name) => {
    const definition = lowered.find(name);
    return definition?.level === 3
      ? [configDiagnostic("E324", { role: "witness", name }, definition.span)]
      : resolve(lowered, "witness", name).diagnostics;
  });
}

/** Poses a model with further predicates of _POSSIBLE, and without its trace invariants, which add a variable. */
function poseWith(model: Model, predicates: readonly string[]): Posed {
  const config = model.config ?? parseConfig("", "").config;
  const possible = [...config.possible, ...predicates.map((text) => ({ text, span: noSpan }))];
  const isTraceInvariant = (name: string): boolean => (model.lowered?.find(name)?.parameters.length ?? 0) > 0;
  const request = { ...model.request, invariants: model.request.invariants?.filter((name) => !isTraceInvariant(name)) };
  return pose({ ...model, request, config: { ...config, possible } }, { generators: true, checks: ["_POSSIBLE"] });
}
