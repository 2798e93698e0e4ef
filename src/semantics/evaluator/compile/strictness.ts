import { builtin } from "../../../core/ir/builtins.ts";
import type { Argument, Expr, Lambda, LocalId, Parameter, Program } from "../../../core/ir/ir.ts";
import { reachable } from "../../../core/ir/reachable.ts";
import { boundExpressions } from "./bound-expressions.ts";
import { heldFunctions } from "./held-functions.ts";
import { usesRegister } from "./inputs.ts";
import { reboundByEnabled } from "./rebound-by-enabled.ts";

/** Finds the value parameters (of definitions, LET operators and lambdas) and the LET definitions without parameters
 *  that are evaluated, in the mode of the body, whenever that body is. The greatest such set: starts from all and
 *  removes until nothing changes. */
export function strictParameters(program: Program): ReadonlySet<LocalId> {
  const owners = collectOwners(program);
  const strict = new Set<LocalId>(owners.flatMap((o) => o.ids));
  for (const id of heldFunctions(program).locals) strict.delete(id);
  for (const id of reboundByEnabled(program).locals) strict.delete(id);
  // evaluating it early could move it across a TLCSet
  for (const [id, e] of boundExpressions(program)) if (strict.has(id) && usesRegister(program, e)) strict.delete(id);
  const lets = new Map(owners.flatMap((o) => o.lets));
  for (let changed = true; changed;) {
    changed = false;
    for (const { ids, body } of owners) {
      const left = ids.filter((id) => strict.has(id));
      if (left.length === 0) continue;
      const found = sureLocals(program, strict, lets)(body);
      for (const id of left) if (!found.has(id)) changed = strict.delete(id);
    }
  }
  return strict;
}

/** A body, and the locals that are candidates in it. */
interface Owner {
  readonly ids: readonly LocalId[];
  readonly body: Expr;
  readonly lets: readonly (readonly [LocalId, Expr])[];
}

function collectOwners(program: Program): readonly Owner[] {
  const owners: Owner[] = [];
  const values = (parameters: readonly Parameter[]): LocalId[] =>
    parameters.filter((p) => p.arity === 0).map((p) => p.id);
  const addOperator = ({ parameters, body }: Pick<Lambda, "parameters" | "body">): void =>
    void owners.push({ ids: values(parameters), body, lets: [] });
  for (const definition of program.definitions) {
    addOperator(definition);
    for (const e of reachable(definition.body)) {
      if (e.kind === "lambda") addOperator(e);
      if (e.kind !== "let") continue;
      const lets = e.definitions.filter((d) => d.parameters.length === 0 && !d.recursive);
      owners.push({ ids: lets.map((d) => d.id), body: e.body, lets: lets.map((d) => [d.id, d.body]) });
      e.definitions.forEach(addOperator);
    }
  }
  return owners;
}

type Sure = (e: Expr) => ReadonlySet<LocalId>;

const none: ReadonlySet<LocalId> = new Set();

function sureLocals(program: Program, strict: ReadonlySet<LocalId>, lets: ReadonlyMap<LocalId, Expr>): Sure {
  const all = (parts: readonly Expr[]): ReadonlySet<LocalId> => {
    if (parts.length === 1) return sure(parts[0]);
    const union = new Set<LocalId>();
    for (const part of parts) for (const id of sure(part)) union.add(id);
    return union;
  };
  const both = (a: ReadonlySet<LocalId>, b: ReadonlySet<LocalId>): ReadonlySet<LocalId> =>
    new Set([...a].filter((id) => b.has(id)));
  const strictArguments = (parameters: readonly Parameter[], args: readonly Argument[]): Expr[] =>
    args.filter((a, i): a is Expr => a.kind !== "lambda" && strict.has(parameters[i].id));
  const mayBeExcused = (e: Expr): boolean =>
    program.skipsUndefined === true &&
    (e.kind === "and" || e.kind === "or" || (e.kind === "builtin" && e.operator === "=>"));
  // valid while `strict` stays the same
  const byLet = new Map<LocalId, ReadonlySet<LocalId>>();
  const sure: Sure = (e) => {
    if (mayBeExcused(e)) return none;
    switch (e.kind) {
      case "local": {
        const body = strict.has(e.id) ? lets.get(e.id) : undefined;
        const found = byLet.get(e.id) ?? new Set([e.id, ...(body === undefined ? none : sure(body))]);
        byLet.set(e.id, found);
        return found;
      }
      case "apply":
        return all(strictArguments(program.definitions[e.definition].parameters, e.arguments));
      case "builtin": {
        const always = e.arguments.slice(0, builtin(e.operator).always);
        return all(always.filter((a): a is Expr => a.kind !== "lambda"));
      }
      case "and":
      case "or":
        return e.items.length === 0 ? none : sure(e.items[0]);
      case "forall":
      case "exists":
      case "map":
      case "function":
        return all(e.bindings.map((b) => b.set));
      case "filter":
        return sure(e.binding.set);
      case "choose":
        return e.set === null ? none : sure(e.set);
      case "set":
      case "tuple":
        return all(e.elements);
      case "record":
      case "record-set":
        return all(e.fields.map((f) => f.value));
      case "product":
        return all(e.factors);
      case "select":
        return all([e.function, e.argument]);
      case "except":
        return sure(e.base);
      case "if":
        return all2(sure(e.condition), both(sure(e.then), sure(e.else)));
      case "case":
        return e.arms.length === 0 ? none : sure(e.arms[0].guard);
      case "let":
        return sure(e.body);
      default:
        return none;
    }
  };
  return sure;
}

function all2(a: ReadonlySet<LocalId>, b: ReadonlySet<LocalId>): ReadonlySet<LocalId> {
  return b.size === 0 ? a : new Set([...a, ...b]);
}
