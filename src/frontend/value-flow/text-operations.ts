// Finds the uses of `\o`, SubSeq and Tail that may give a string, and not a sequence. Two analyses each rule out some:
// the value flow knows the structure of values, but not the parameters and results of a recursive operator, and the
// graph of names follows those, but knows only whether a value has a string anywhere in it.
import { builtin } from "../../core/ir/builtins.ts";
import type { Argument, Expr, Problem, VariableId } from "../../core/ir/ir.ts";
import { abandonAfter } from "../../runtime/index.ts";
import { type Context, onText, SiteCollector } from "./collect-sites.ts";
import { mayBeString } from "./flow.ts";
import { Interpreter } from "./interpreter.ts";
import type { SignFlow } from "./sign-flow.ts";

/** Whether it applies an operator that takes a string as a sequence. */
export const isTextOperation = (e: Argument): boolean => e.kind === "builtin" && onText.includes(e.operator);

/** Returns a superset of the text operations whose result can be a string. `expressions` are all that `formulas` may
 *  evaluate, and `strings` marks those that may hold a string at any depth. */
export function textOperations(
  problem: Problem,
  formulas: readonly Expr[],
  expressions: readonly Argument[],
  strings: SignFlow,
): ReadonlySet<Argument> {
  const equated = equatedWithVariables(expressions, strings);
  const sources = new Map<Argument, readonly Argument[] | null>();
  const open = new Set(expressions.filter(isTextOperation));
  for (const e of open) {
    if (!strings.isSigned(e)) continue;
    sources.set(e, sourcesOf(e, strings, equated));
    for (const source of sources.get(e) ?? []) open.add(source);
  }
  const excluded = abandonAfter(Infinity, () => neverStrings(problem, formulas, [...sources.keys()]));
  for (const e of excluded ?? []) sources.delete(e);
  const found = new Set<Argument>();
  const isFound = (e: Argument): boolean => found.has(e);
  for (let size = -1; size < found.size;) {
    size = found.size;
    for (const [e, from] of sources)
      if (from === null || (isTextOperation(e) ? from.every(isFound) : from.some(isFound))) found.add(e);
  }
  return new Set(found.values().filter(isTextOperation));
}

/** Returns the expressions of which one must be a string if `e` is, or all for a text operation. Returns null if `e` may
 *  be a string in any case. */
function sourcesOf(e: Argument, names: SignFlow, equated: Equated): readonly Argument[] | null {
  switch (e.kind) {
    case "literal":
      return typeof e.value === "string" ? null : [];
    case "set":
    case "filter":
    case "map":
    case "tuple":
    case "record":
    case "function":
    case "except":
      return [];
    case "variable":
      return equated.get(e.variable) ?? null;
    case "if":
      return [e.then, e.else];
    case "case":
      return [...e.arms.map(({ value }) => value), ...(e.other === null ? [] : [e.other])];
    case "builtin": {
      const { takes, gives } = builtin(e.operator);
      if (isTextOperation(e)) return e.arguments.filter((_, i) => takes[i].kind === "sequence");
      return ["set", "sequence", "function"].includes(gives.kind) ? [] : null;
    }
    default: {
      const meanings = names.standsFor(e);
      return meanings?.length === 0 ? null : meanings; // a bound variable stands for no expression
    }
  }
}

/** The right sides of the equations that may assign each variable; null if a choice from a set may too. */
type Equated = ReadonlyMap<VariableId, readonly Argument[] | null>;

function equatedWithVariables(expressions: readonly Argument[], names: SignFlow): Equated {
  const equated = new Map<VariableId, Argument[] | null>();
  for (const e of expressions) {
    if (e.kind !== "builtin" || (e.operator !== "=" && e.operator !== "\\in")) continue;
    for (const target of names.endsOf(e.arguments[0])) {
      if (target.kind !== "variable") continue;
      const [, right] = e.arguments;
      const isOfSequences = right.kind === "builtin" && right.operator === "Seq";
      if (e.operator === "=") equated.getOrInsert(target.variable, [])?.push(right);
      else if (!isOfSequences) equated.set(target.variable, null);
    }
  }
  return equated;
}

/** Returns those of `candidates` that the value flow shows never to be strings, in any calling context. Calls `giveUp` at the
 *  limits of `tuning.valueFlow`. */
function neverStrings(
  problem: Problem,
  formulas: readonly Expr[],
  candidates: readonly Argument[],
): readonly Argument[] {
  const interpreter = new Interpreter(problem.program);
  const sites = new SiteCollector(interpreter);
  const assignsIn = (e: Expr): Context["assigns"] =>
    e === problem.init ? "unprimed" : e === problem.next ? "primed" : null;
  for (const e of formulas) sites.walk(e, null, { assigns: assignsIn(e), property: null, polarity: "positive" });
  while (sites.assignments.filter(({ variable, flow }) => interpreter.assign(variable, flow())).length > 0);
  return candidates.filter(
    (e) => e.kind !== "lambda" && sites.operands.get(e)?.every((scope) => !mayBeString(interpreter.flowOf(e, scope))),
  );
}
