import type { ExprNode, OperatorDefinition, Unit } from "../syntax/tree.ts";
import type { WrittenTranslation } from "./translation-status.ts";

/** The definitions from `vars` on that are not actions of Next. */
const frame: ReadonlySet<string> = new Set(["vars", "ProcSet", "Init", "Terminating", "Next", "Spec", "Termination"]);

/** Whether a translation has something that no translator writes for any algorithm: a definition of the user's own, or
 *  another form of `vars` or Spec. */
export function showsEdit(written: WrittenTranslation): boolean {
  const { units, different } = written;
  const operators = operatorsOf(units);
  const spec = operators.get("Spec");
  if (spec !== undefined && different.includes("Spec") && !isGeneratedSpec(spec.body)) return true;
  const tuple = operators.get("vars")?.body;
  if (tuple?.kind === "tuple" && tuple.elements.flatMap(namesIn).some((name) => operators.has(name))) return true;
  return ownUnits(written).length > 0;
}

/** Returns the definitions that the user has added to a translation, and that the rest of the spec may need beside the
 *  `fresh` one. One that mentions a name which only the old translation has is left out. `source` is the file's text. */
export function addedDefinitions(written: WrittenTranslation, fresh: readonly Unit[], source: string): readonly Unit[] {
  const declared = (units: readonly Unit[]): ReadonlySet<string> =>
    new Set([
      ...operatorsOf(units).keys(),
      ...units.flatMap((unit) => (unit.kind === "variables" ? unit.names.map(({ text }) => text) : [])),
    ]);
  const lost = new Set(declared(written.units).difference(declared(fresh)));
  return [...operatorsOf(ownUnits(written))].flatMap(([name, unit]) => {
    const words = source.slice(unit.body.span.start, unit.body.span.end).match(/\w+/g) ?? [];
    return !words.some((word) => lost.has(word)) && lost.delete(name) ? [unit] : [];
  });
}

function operatorsOf(units: readonly Unit[]): ReadonlyMap<string, OperatorDefinition> {
  return new Map(units.flatMap((unit) => (unit.kind === "operator" ? [[unit.name.text, unit] as const] : [])));
}

function ownUnits({ text, units, different }: WrittenTranslation): readonly Unit[] {
  const actions = actionsOfNext(operatorsOf(units));
  const isOwn = (unit: Unit): boolean => {
    if (unit.kind === "variables" || unit.kind === "constants") return false;
    if (unit.kind !== "operator") return true;
    const name = unit.name.text;
    return different.includes(name) && !frame.has(name) && !actions.has(name);
  };
  // anything may come from a `define` block, which ends before `vars`
  const vars = units.findIndex((unit) => unit.kind === "operator" && unit.name.text === "vars");
  return units.slice(text.includes("(* define statement *)") ? Math.max(0, vars) : 0).filter(isOwn);
}

/** Returns the names that Next reaches through disjunctions and quantifiers: processes, procedures and steps. */
function actionsOfNext(operators: ReadonlyMap<string, OperatorDefinition>): ReadonlySet<string> {
  const reached = new Set(["Next"]);
  for (const name of reached) {
    const body = operators.get(name)?.body;
    for (const next of body === undefined ? [] : namesIn(body)) reached.add(next);
  }
  return reached;
}

function isGeneratedSpec(e: ExprNode): boolean {
  const isName = (item: ExprNode, name: string): boolean => item.kind === "name" && item.path[0].name.text === name;
  if (e.kind === "junction") return e.operator === "and" && e.items.every(isGeneratedSpec);
  if (e.kind === "quantifier" || e.kind === "let") return isGeneratedSpec(e.body);
  if (e.kind === "operator-application") return e.operator.text === "[]" && isGeneratedSpec(e.arguments[0]);
  if (e.kind === "box-action") return isName(e.action, "Next");
  return e.kind === "fairness" || isName(e, "Init");
}

function namesIn(e: ExprNode): readonly string[] {
  if (e.kind === "junction") return e.operator === "or" ? e.items.flatMap(namesIn) : [];
  if (e.kind === "quantifier") return namesIn(e.body);
  return e.kind === "name" ? [e.path[0].name.text] : [];
}
