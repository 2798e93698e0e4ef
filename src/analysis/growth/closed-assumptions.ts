import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Binding, DefId, Definition, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { close, defining, type Frame, unfold } from "../../frontend/config/part.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { searchedExpressions } from "../../engines/shared/states/aspect.ts";

/** Returns the conjuncts of all assumptions, and a program that can evaluate them. An assumption of an instance
 *  with parameters is applied to each use of the instance. */
export function closedAssumptions(
  problem: Problem,
  { program: own, instances }: Lowered,
): { readonly program: Program; readonly assumptions: readonly Expr[] } {
  const program = { ...own, definitions: [...own.definitions, ...instances.definitions] };
  const roots = [...searchedExpressions(problem), ...problem.liveness.map(({ expr }) => expr)];
  const ofInstances = instances.unchecked
    .map((id) => program.definitions[id])
    .flatMap((one) => (one.captured === 0 ? [one.body] : roots.flatMap((root) => atUses(program, one, root))));
  const all = [...own.assumptions, ...ofInstances.map((expr) => ({ name: "ASSUME", expr, span: expr.span }))];
  return { program, assumptions: all.flatMap((one) => splitConjuncts(program, one)).map(({ expr }) => expr) };
}

const instanceOf = ({ name }: Definition): string => name.slice(0, name.lastIndexOf("!") + 1);

/** Applies an assumption to the arguments that its instance gets in `root`. */
function atUses(program: Program, assumption: Definition, root: Expr): readonly Expr[] {
  const isUse = (e: Argument): boolean => {
    const callee = e.kind === "apply" ? program.definitions[e.definition] : null;
    return callee?.captured === assumption.captured && assumption.name.startsWith(instanceOf(callee));
  };
  const hasUse = reaches(isUse);
  const entered = new Set<DefId>();
  const visit = (e: Argument, frames: readonly Frame[]): readonly Expr[] => {
    if (!hasUse(program, e)) return [];
    if (e.kind === "apply" && isUse(e)) {
      const expr = { ...e, definition: assumption.id, arguments: e.arguments.slice(0, assumption.captured) };
      return [close({ expr, frames })];
    }
    const inner = framesInside(program, e, frames);
    const found = children(e).flatMap((child) => visit(child, inner));
    if (e.kind !== "apply" || entered.has(e.definition)) return found;
    const { body, recursive } = program.definitions[e.definition];
    if (recursive) entered.add(e.definition);
    return [...found, ...visit(body, unfold(program, { expr: e, frames })?.frames ?? [])];
  };
  // a name of unknown value stands for `root`: reading it fails, and depends on every constant of `root`
  return visit(root, []).map((expr) =>
    close({ expr, frames: [...freeLocals(expr).keys()].map((id) => defining({ id, name: "unknown" }, root)) }),
  );
}

/** Adds the definitions of a LET, and the names that range over constant sets. */
function framesInside(program: Program, e: Argument, frames: readonly Frame[]): readonly Frame[] {
  if (e.kind === "let") return [...frames, { kind: "definitions", definitions: e.definitions, isLet: true }];
  const isConstant = ({ set }: Binding): boolean => {
    const closed = close({ expr: set, frames });
    return freeLocals(closed).size === 0 && mentionedVariables(program, closed).size === 0;
  };
  const bindings = "bindings" in e ? e.bindings.filter(isConstant) : [];
  return bindings.length === 0 ? frames : [...frames, { kind: "forall", bindings }];
}
