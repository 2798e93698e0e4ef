import { asLet } from "../../core/ir/as-let.ts";
import { call, local, select } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, Expr, LocalDefinition, LocalId, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { type Generator, isGenerator } from "./generators.ts";

/** A scope that encloses a subexpression of the value. */
type Scope =
  | { readonly kind: "let"; readonly definitions: readonly LocalDefinition[] }
  /** The subexpression is evaluated once for each combination of elements. */
  | { readonly kind: "each"; readonly bindings: readonly Binding[] }
  /** The subexpression may not be evaluated at all. `hides` is a local that the scope binds. */
  | { readonly kind: "branch"; readonly hides?: LocalId };

const reachesGenerator = reaches((e, program) => e.kind === "apply" && isGenerator(program, e.definition));

/**
 * Turns Apalache's value generators into quantifiers: `x' = [a |-> Gen(3)]` becomes `\E g \in S : x' = [a |-> g]`. Here
 * `value` is the record, `formula` builds the equation around it, and `setOf` supplies S. Returns null if no `Gen` was
 * replaced.
 *
 * Inside a function constructor or a set image over D, the \E chooses a function on D, so that each element gets its
 * own value. Operators that contain a `Gen` are inlined, so each call gets its own too.
 *
 * A `Gen` remains, and gives `unknown`, under any other binder, in a recursion, if `setOf` returns null, or if its set
 * cannot be evaluated outside the value.
 */
export function hoistGenerators(
  program: Program,
  value: Expr,
  formula: (value: Expr) => Expr,
  setOf: (generator: Generator) => Expr | null,
  fresh: () => LocalId,
): Expr | null {
  const choices: Binding[] = [];
  /** Adds a choice for the generator, and returns the expression that reads it inside `scopes`. */
  const replaceGenerator = (generator: Generator, scopes: readonly Scope[]): Expr => {
    const set = scopes.reduceRight((inner, _, i) => inner && liftOutOf(program, inner, scopes, i), setOf(generator));
    if (set === null) return generator;
    const variable = { id: fresh(), name: "generated", tuple: null };
    choices.push({ variable, set: { ...set, span: generator.span } });
    return scopes.reduce(applyToElements, local(variable));
  };
  /** Replaces the generators in `e`. `scopes` enclose it, outermost first. */
  const hoist = (e: Expr, scopes: readonly Scope[]): Expr => {
    if (!reachesGenerator(program, e)) return e;
    if (e.kind === "apply" && isGenerator(program, e.definition)) return replaceGenerator(e, scopes);
    if ("arguments" in e && e.arguments.some((argument) => argument.kind === "lambda")) return e;
    const hoistFromBranch = (part: Expr): Expr => hoist(part, [...scopes, { kind: "branch" }]);
    switch (e.kind) {
      case "function":
      case "map":
        if (e.kind === "function" && e.self !== null) return e;
        return { ...e, body: hoist(e.body, [...scopes, { kind: "each", bindings: e.bindings }]) };
      case "let": {
        const definitions: LocalDefinition[] = [];
        const inside = (): readonly Scope[] => [...scopes, { kind: "let", definitions: [...definitions] }];
        for (const d of e.definitions) {
          const isValue = d.parameters.length === 0 && !d.recursive;
          definitions.push(isValue ? { ...d, body: hoist(d.body, [...inside(), { kind: "branch" }]) } : d);
        }
        return { ...e, definitions, body: hoist(e.body, inside()) };
      }
      case "apply": {
        const body = reachesGenerator(program, program.definitions[e.definition].body) ? asLet(program, e) : null;
        return body === null ? mapParts(e, hoistFromBranch) : hoist(body, scopes);
      }
      case "except": {
        const updates = e.updates.map((u) => ({
          ...u,
          value: hoist(u.value, [...scopes, { kind: "branch", hides: u.at }]),
        }));
        return { ...e, base: hoist(e.base, scopes), updates };
      }
      case "record":
      case "tuple":
      case "set":
        return mapParts(e, (part) => hoist(part, scopes));
      case "builtin":
      case "select":
      case "if":
      case "case":
        return mapParts(e, hoistFromBranch);
      default:
        return e;
    }
  };
  const body = formula(hoist(value, []));
  if (choices.length === 0) return null;
  return choices.reduceRight(
    (inner, b): Expr => ({ kind: "exists", bindings: [b], body: inner, span: body.span }),
    body,
  );
}

/**
 * Lifts the set of a choice out of `scopes[index]`. Returns null if the set depends on a bound variable, or if it could
 * fail to evaluate where the spec would not evaluate it.
 */
function liftOutOf(program: Program, set: Expr, scopes: readonly Scope[], index: number): Expr | null {
  const scope = scopes[index];
  const free = freeLocals(set);
  if (scope.kind === "branch") return scope.hides !== undefined && free.has(scope.hides) ? null : set;
  if (scope.kind === "let")
    return scope.definitions.reduceRight(
      (body, d): Expr => (freeLocals(body).has(d.id) ? { kind: "let", definitions: [d], body, span: set.span } : body),
      set,
    );
  // one choice for each element is a choice from the functions `[domain -> set]`
  const variables = scope.bindings.flatMap(({ variable }) => [variable, ...(variable.tuple ?? [])]);
  const factors = scope.bindings.map((b) => b.set);
  const isConditional = scopes.slice(0, index).some(({ kind }) => kind === "branch");
  const dependsOnElement = variables.some(({ id }) => free.has(id));
  const domainMayFail = isConditional && !factors.every((factor) => isFixed(program, factor));
  if (dependsOnElement || domainMayFail) return null;
  return call("->", factors.length === 1 ? factors[0] : { kind: "product", factors, span: set.span }, set);
}

/** Whether `e` is built from literals and named constants alone. */
function isFixed(program: Program, e: Expr): boolean {
  if (e.kind === "set") return e.elements.every((element) => isFixed(program, element));
  if (e.kind === "builtin" && e.operator === "..")
    return e.arguments.every((end) => end.kind !== "lambda" && isFixed(program, end));
  if (e.kind === "apply") return e.arguments.length === 0 && program.definitions[e.definition].level === 0;
  return e.kind === "literal";
}

/** Applies a lifted choice to the current elements of a scope. */
function applyToElements(choice: Expr, scope: Scope): Expr {
  if (scope.kind !== "each") return choice;
  const elements = scope.bindings.map(({ variable }) => local(variable));
  return select(choice, elements.length === 1 ? elements[0] : { kind: "tuple", elements, span: choice.span });
}
