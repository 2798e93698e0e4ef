import type { DefId, Definition, Expr, Program } from "../../core/ir/ir.ts";
import { keyOf, namedActions } from "../../eval/problem/named-actions.ts";
import type { Goal } from "./goal.ts";

/** A branch of an action, with the program in which it is FALSE: a step that is missing there needs the branch. */
export interface Branch {
  readonly goal: Goal;
  readonly without: Program;
}

/** The program with another expression in one place; `more`: definitions that this expression needs. */
type Put = (part: Expr, more?: readonly Definition[]) => Program;

/** Each action, the arms of IF and CASE and the disjuncts inside of it, also those in the operators that it is enabled by, in
 *  the order of the text. Disjuncts that are actions themselves do not count. */
export function branchesOf(program: Program, next: Expr): readonly Branch[] {
  const { definitions } = program;
  const found: Branch[] = [];
  const actions = new Set<DefId>();
  const named = new Set(namedActions(program, next).map(keyOf));
  const walk = (e: Expr, action: string | null, around: readonly DefId[], put: Put): void => {
    const inside = (part: Expr, putPart: Put): void => walk(part, action, around, putPart);
    const branch = (part: Expr, putPart: Put): void => {
      if (action !== null && !isAction(program, part))
        found.push({
          goal: { name: action, after: null, span: part.span },
          without: putPart({ kind: "literal", value: false, span: part.span }),
        });
      inside(part, putPart);
    };
    switch (e.kind) {
      case "and":
      case "or":
        return e.items.forEach((item, i) =>
          (e.kind === "or" && e.items.length > 1 ? branch : inside)(item, (part, more) =>
            put({ ...e, items: e.items.map((one, j) => (i === j ? part : one)) }, more),
          ),
        );
      case "if":
        branch(e.then, (part, more) => put({ ...e, then: part }, more));
        return branch(e.else, (part, more) => put({ ...e, else: part }, more));
      case "case":
        return e.arms.forEach((arm, i) =>
          branch(arm.value, (value, more) =>
            put({ ...e, arms: e.arms.map((one, j) => (i === j ? { ...one, value } : one)) }, more),
          ),
        );
      case "exists":
      case "let":
        return inside(e.body, (body, more) => put({ ...e, body }, more));
      case "apply": {
        const definition = definitions[e.definition];
        const { id, level, name, body } = definition;
        if (level === 2) {
          if (actions.has(id)) return;
          actions.add(id);
          const putBody: Put = (part, more = []) => {
            const changed = definitions.map((one) => (one.id === id ? { ...one, body: part } : one));
            return { ...program, definitions: [...changed, ...more] };
          };
          const { span } = body;
          if (named.has(keyOf({ name, span })))
            found.push({
              goal: { name, after: null, span },
              without: putBody({ kind: "literal", value: false, span }),
            });
          return walk(body, name, [], putBody);
        }
        if (around.includes(id)) return;
        // a copy, because other actions apply the operator as well
        return walk(body, action, [...around, id], (part, more = []) => {
          const copy = (definitions.length + more.length) as DefId; // ids are indices
          return put({ ...e, definition: copy }, [...more, { ...definition, id: copy, body: part }]);
        });
      }
      default:
        return;
    }
  };
  walk(next, null, [], () => program);
  return found;
}

/** Whether the part is a definition of action level, for some or for no choice of arguments. */
function isAction(program: Program, e: Expr): boolean {
  if (e.kind === "exists") return isAction(program, e.body);
  if (e.kind === "and" || e.kind === "or") return e.items.length === 1 && isAction(program, e.items[0]);
  return e.kind === "apply" && program.definitions[e.definition].level === 2;
}
