import type { BuiltinName } from "../../core/ir/builtins.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Expr, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { keyText } from "../../core/log/index.ts";
import { createEvaluator, EvaluationError } from "../../semantics/evaluator/index.ts";

/** Constant sets that may be sets of processes; elements are written as by `keyText`. */
export interface ProcessSets {
  /** The domains of the functions that Init builds. */
  readonly domains: readonly ReadonlySet<string>[];
  /** Every constant set that Init and Next write out or quantify over, and the values passed to each action
   *  parameter. */
  readonly all: readonly ReadonlySet<string>[];
}

/** Collects the constant sets of a spec that may be sets of processes. TLA+ has no types, so actors.ts treats two
 *  values as processes of one kind if one of these sets contains both. */
export function processSets({ program, init, next }: Problem): ProcessSets {
  const evaluator = createEvaluator(program);
  const partsOf = (root: Expr | null): readonly Argument[] =>
    root === null ? [] : [...reachable(root, (e) => evaluatedParts(e, program))];
  const elementsOf = (e: Argument | undefined): readonly string[] => {
    if (e === undefined || e.kind === "lambda" || !isSimpleConstant(program, e)) return [];
    try {
      const value = e.kind === "literal" ? e.value : evaluator.constant(e);
      return typeof value === "object" && value.kind === "set" ? value.elements.map(keyText) : [];
    } catch (error) {
      if (error instanceof EvaluationError) return [];
      throw error;
    }
  };
  const parts = [...partsOf(init), ...partsOf(next)];
  const bindings = parts.flatMap((e) => ("bindings" in e ? e.bindings : []));
  const ranges = new Map(bindings.map(({ variable, set }) => [variable.id, elementsOf(set)]));
  const passed = valuesOfParameters(program, parts, ranges, elementsOf);
  const written = parts.filter((e) => e.kind === "literal" || e.kind === "set").map(elementsOf);
  const domains = partsOf(init).flatMap((e) => (e.kind === "function" ? e.bindings : []));
  const all = [...ranges.values(), ...passed.values(), ...written];
  return {
    domains: domains.map(({ variable }) => new Set(ranges.get(variable.id))),
    all: all.filter((elements) => elements.length > 0).map((elements) => new Set(elements)),
  };
}

/** Returns, for each parameter of an action, the values that the calls among `parts` pass to it. `ranges` has the
 *  values of the bound variables. */
function valuesOfParameters(
  program: Program,
  parts: readonly Argument[],
  ranges: ReadonlyMap<LocalId, readonly string[]>,
  elementsOf: (set: Argument) => readonly string[],
): ReadonlyMap<LocalId, readonly string[]> {
  const passed = new Map<LocalId, readonly string[]>();
  for (const e of parts) {
    const isActionCall = e.kind === "apply" && program.definitions[e.definition].level === 2;
    if (!isActionCall) continue;
    for (const [i, argument] of e.arguments.entries()) {
      if (argument.kind === "lambda") continue;
      const { id } = program.definitions[e.definition].parameters[i];
      const values =
        argument.kind === "local"
          ? (ranges.get(argument.id) ?? passed.get(argument.id) ?? [])
          : elementsOf({ kind: "set", elements: [argument], span: e.span });
      passed.set(id, [...new Set([...(passed.get(id) ?? []), ...values])]);
    }
  }
  return passed;
}

/** Whether `e` is a constant that is built from literals and `simpleOperators`. That excludes power sets and function
 *  sets, which may be too large to enumerate. */
function isSimpleConstant(program: Program, e: Argument): boolean {
  if (e.kind === "apply") {
    const { parameters, recursive, body } = program.definitions[e.definition];
    return parameters.length === 0 && !recursive && isSimpleConstant(program, body);
  }
  const isSimple =
    e.kind === "builtin" ? simpleOperators.includes(e.operator) : ["literal", "set", "tuple"].includes(e.kind);
  return isSimple && children(e).every((part) => isSimpleConstant(program, part));
}

const simpleOperators: readonly BuiltinName[] = ["..", "+", "-", "*", "\\union", "\\"];
