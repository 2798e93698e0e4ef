import { children } from "../../core/ir/children.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { levelOf } from "../lower/levels.ts";
import { reachableDefinitions } from "../lower/missing-constants.ts";
import type { Lowered } from "../lower/lowered.ts";
import { keepingConstants } from "./keep-constants.ts";
import type {
  Argument,
  Definition,
  Expr,
  NamedExpr,
  Problem,
  Program,
  Variable,
  VariableId,
} from "../../core/ir/ir.ts";

/** The problem in which constants without a value are chosen by the predicate of `--cinit`, once for each behaviour:
 *  each becomes a variable that Init gives a value and Next leaves unchanged. ASSUMEs about them restrict the choice. A
 *  spec that has neither Init nor Next is about its constants only. */
export interface WithFreeConstants {
  readonly problem: Problem;
  /** What holds of them in every state: the predicate and those ASSUMEs. Null where there is none, or it mentions
   *  variables. */
  readonly constantInit: NamedExpr | null;
}

/** `constantInit` names the predicate; where it names nothing that can be one, the problem stays as it is. */
export function withFreeConstants(
  problem: Problem,
  { find, unassignedConstants }: Pick<Lowered, "find" | "unassignedConstants">,
  constantInit: string | undefined,
): WithFreeConstants {
  const chosenBy = constantInit === undefined ? null : find(constantInit);
  const { program, init, next } = problem;
  if (chosenBy === null || chosenBy.parameters.length > 0 || (init === null) !== (next === null))
    return { problem, constantInit: null };
  const { name, span } = chosenBy;
  const free = unassignedConstants.filter((c) => c.arity === 0);
  const variables: Variable[] = free.map((c, i) => ({
    id: (program.variables.length + i) as VariableId,
    name: c.name,
    span: c.span,
  })); // ids are indices
  const bodies = new Map<number, Expr>(
    free.map((c, i) => [c.definition, { kind: "variable", variable: variables[i].id, span: c.span }]),
  );
  const depends = (e: Expr): boolean =>
    [...reachableDefinitions(program.definitions, [e])].some((id) => bodies.has(id));
  const predicate = withoutPrimes(program, chosenBy.body);
  const definitions = predicate.definitions.map((d): Definition => {
    const body = bodies.get(d.id);
    if (body !== undefined) return { ...d, body, level: 1 };
    return d.level === 0 && depends(d.body) ? { ...d, level: 1 } : d;
  });
  const open = program.assumptions.filter((a) => depends(a.expr));
  const own = variables.map((v): Expr => ({ kind: "variable", variable: v.id, span: v.span }));
  const known = [predicate.expr, ...open.map((a) => a.expr)];
  const kept: Expr = {
    kind: "unchanged",
    body: { kind: "tuple", elements: own, span: next?.span ?? span },
    span: next?.span ?? span,
  };
  const chosen: Problem = {
    ...problem,
    program: {
      ...program,
      variables: [...program.variables, ...variables],
      definitions,
      assumptions: program.assumptions.filter((a) => !open.includes(a)),
    },
    init: { kind: "and", items: [...known, ...(init === null ? [] : [init])], span: init?.span ?? span },
    next: { kind: "and", items: [kept, ...(next === null ? [] : [next])], span: next?.span ?? span },
  };
  return {
    constantInit:
      levelOf({ definitions: predicate.definitions }, predicate.expr) === 0
        ? { name, expr: { kind: "and", items: known, span }, span }
        : null,
    problem: free.length === 0 ? chosen : keepingConstants(chosen, kept, depends),
  };
}

/** A predicate over constants, and the definitions that it refers to, without the primes of constants: users of
 *  Apalache also write `N' = 3` for `N = 3`. */
export function withoutPrimes(
  program: Program,
  predicate: Expr,
): { readonly expr: Expr; readonly definitions: Program["definitions"] } {
  const used = reachableDefinitions(program.definitions, [predicate]);
  return {
    expr: unprimed(program, predicate),
    definitions: program.definitions.map((d) => (used.has(d.id) ? { ...d, body: unprimed(program, d.body) } : d)),
  };
}

/** The argument of an operator may depend on the state: a parameter keeps its prime. */
function unprimed(program: Program, e: Expr): Expr {
  const inside = mapParts(e, (part) => unprimed(program, part));
  return inside.kind === "prime" && !mentionsLocals(inside.body) && levelOf(program, inside.body) === 0
    ? inside.body
    : inside;
}

function mentionsLocals(e: Argument): boolean {
  return e.kind === "local" || e.kind === "apply-local" || children(e).some(mentionsLocals);
}
