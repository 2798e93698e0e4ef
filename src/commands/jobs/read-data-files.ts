// A job runs on a machine without the user's files, so its bundle must contain every data file that the spec reads, for
// example with `JsonDeserialize`. This file finds them by evaluating those calls in advance.
import { sampleOf } from "../../engines/shared/cross-check/index.ts";
import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Binding, Expr, LocalDefinition, Problem, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { readsFile } from "../../core/outside/call-outside.ts";
import type { Value } from "../../core/value/value.ts";
import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";

/** The binders around an expression, outermost first. */
type EnclosingBinders = readonly (LocalDefinition | Binding)[];

/** Evaluates the problem's calls of operators that read a file, so that the model's host records those files. A name
 *  that depends on the state is found only if random walks reach it; a job that lacks a file answers `unknown`. */
export function readDataFiles(problem: Problem): void {
  const { program, init, next, checks, liveness, fairness, view, alias, symmetry, postcondition } = problem;
  const named = [...program.assumptions, ...checks, ...liveness, view, alias, symmetry, postcondition];
  const valueOf = constantEvaluator(program);
  const visited = new Set<Argument>(); // only closed expressions: any other may read new files in another scope
  let foundAllReads = true;
  const visit = (e: Argument, scope: EnclosingBinders): void => {
    if (!leadsToRead(program, e) || visited.has(e)) return;
    if (freeLocals(e).size === 0) visited.add(e);
    if (e.kind === "builtin" && isRead(e) && valueOf(e, scope) === null) foundAllReads = false;
    if (e.kind === "apply") {
      const { parameters, body, recursive } = program.definitions[e.definition];
      // Bind each parameter to its argument, as a LET would.
      const passed = e.arguments.flatMap((argument, i): EnclosingBinders => {
        if (argument.kind === "lambda") return [];
        return [{ ...parameters[i], parameters: [], body: argument, recursive: false, span: e.span }];
      });
      const isRecursiveCall =
        recursive && scope.some((outer) => "id" in outer && parameters.some(({ id }) => id === outer.id));
      if (isRecursiveCall || (recursive && passed.length < parameters.length)) foundAllReads = false;
      else visit(body, [...scope, ...passed]);
    }
    // If the condition of an IF is constant, only the branch that is taken may read a file.
    const condition = e.kind === "if" && freeLocals(e.condition).size === 0 ? valueOf(e.condition, []) : null;
    const parts = e.kind === "if" && condition !== null ? [condition ? e.then : e.else] : children(e);
    for (const part of parts) visit(part, [...scope, ...bindersOf(e)]);
  };
  for (const root of [init, next, ...fairness, ...named.map((formula) => formula?.expr ?? null)])
    if (root !== null) visit(root, []);
  if (!foundAllReads) evaluateOnWalks(problem);
}

/** Evaluates the assumptions, and Init, Next and the checks on a few random walks, with bounded effort. */
function evaluateOnWalks(problem: Problem): void {
  const probe = new Probe(problem);
  for (const { expr } of problem.program.assumptions)
    probe.attempt(expr, () => probe.levelled.evaluator.constant(expr));
  for (const { states } of sampleOf(problem).walks)
    for (const [i, { values }] of states.entries())
      for (const check of problem.checks)
        probe.truth(check, i + 1, values, check.about === "step" ? (states[i + 1]?.values ?? values) : null);
}

/** Whether `e` calls an operator that reads a file. In the IR, that is `OutsideValue` with the operator's name. */
function isRead(e: Argument): boolean {
  if (e.kind !== "builtin" || e.operator !== "OutsideValue") return false;
  const [name] = e.arguments;
  return name.kind === "literal" && typeof name.value === "string" && readsFile(name.value);
}

const leadsToRead = reaches(isRead);
const dependsOnState = reaches((e) => e.kind === "variable");

function bindersOf(e: Argument): EnclosingBinders {
  if (e.kind === "let") return e.definitions;
  if (e.kind === "filter") return [e.binding];
  return "bindings" in e ? e.bindings : [];
}

/** Returns a function that evaluates an expression for all values of its bound variables; null unless it is
 *  constant. */
function constantEvaluator(program: Program): (e: Expr, scope: EnclosingBinders) => Value | null {
  const evaluator = createEvaluator(program);
  return (e, scope) => {
    const closed = scope.reduceRight(bindIfUsed, e);
    if (freeLocals(closed).size > 0 || dependsOnState(program, closed)) return null;
    try {
      return evaluator.constant(closed);
    } catch (error) {
      if (error instanceof EvaluationError) return null; // the job reports it
      throw error;
    }
  };
}

/** Wraps `body` in a binder if it uses the bound name: a LET for a definition, and `{body : x \in S}` for a
 *  variable. */
function bindIfUsed(body: Expr, binder: EnclosingBinders[number]): Expr {
  const { span } = body;
  const bound: Expr =
    "id" in binder
      ? { kind: "let", definitions: [binder], body, span }
      : { kind: "map", bindings: [binder], body, span };
  return [...freeLocals(body).keys()].some((id) => !freeLocals(bound).has(id)) ? bound : body;
}
