import { asOperand } from "./as-operand.ts";
import { remember } from "../../base/remember.ts";
import type { Expr, NamedExpr, Program } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";

/** The conjuncts of a predicate, through definitions without parameters. Each is named after the innermost definition
 *  around it, with its number where that has several: "TypeOK", "IndInv.3". A name that different definitions share,
 *  as LOCAL ones may, is skipped: obligations, supports and lemma tests identify a conjunct by its name. */
export function splitConjuncts(program: Program, predicate: NamedExpr): readonly NamedExpr[] {
  const found: NamedExpr[] = [];
  const walk = (e: Expr, name: string): void => {
    if (e.kind === "apply" && e.arguments.length === 0) {
      const definition = program.definitions[e.definition];
      if (definition.parameters.length === 0 && !definition.recursive)
        return walk(definition.body, sharedNames(program).has(definition.name) ? name : definition.name);
    }
    if (e.kind === "and" && e.items.length > 1)
      return e.items.forEach((item, i) => walk(item, `${asOperand(name)}.${i + 1}`));
    if (e.kind === "and") return walk(e.items[0], name);
    found.push({ name, expr: e, span: e.span });
  };
  walk(predicate.expr, predicate.name);
  return found;
}

const sharedNames = remember((program: Program): ReadonlySet<string> => {
  const bodies = new Map<string, Expr>();
  const shared = new Set<string>();
  for (const { name, parameters, body } of program.definitions) {
    if (parameters.length > 0) continue;
    const other = bodies.get(name);
    if (other !== undefined && unwrapped(program, other) !== unwrapped(program, body)) shared.add(name);
    bodies.set(name, body);
  }
  return shared;
}, new WeakMap());

function unwrapped(program: Program, e: Expr): Expr {
  const named = throughNames(program, e);
  return named.kind === "and" && named.items.length === 1 ? unwrapped(program, named.items[0]) : named;
}
