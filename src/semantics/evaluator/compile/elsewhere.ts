import type { Block } from "./block.ts";
import type { CompileContext, Entry, Environment } from "./context.ts";
import { FunctionCode } from "./unit.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { demand } from "../runtime/demand.ts";

/** A function whose code looks at the state that it is called in. */
export function opened(
  block: Block,
  name: string,
  open: boolean,
): { readonly body: Block; readonly frame: FunctionCode } {
  const whole = block.braced(`const ${name} = () =>`, "};");
  const frame = new FunctionCode(whole.child(), open);
  return { body: whole.child(), frame };
}

/** The same names where the states are others: what depends on them is generated anew. Parameters of functions that
 *  were generated before have been evaluated, and cannot be used unless they are the same in all states. */
export function elsewhere(environment: Environment, block: Block, frame: FunctionCode): Environment {
  const moved = new Map<Environment, Environment>();
  const home = block.child();
  const move = (from: Environment): Environment => {
    const known = moved.get(from);
    if (known !== undefined) return known;
    const result = new Map<Parameters<Environment["get"]>[0], Entry>();
    moved.set(from, result);
    for (const [id, entry] of from) result.set(id, moveEntry(entry));
    return result;
  };
  const moveEntry = (entry: Entry): Entry => {
    switch (entry.kind) {
      case "value":
        return entry;
      case "parameter":
        return entry.fixed
          ? { ...entry, mode: 0, current: entry.current ?? entry.next, next: entry.current ?? entry.next }
          : { kind: "parameter", mode: entry.mode, current: null, next: null };
      case "inlined":
        return { ...entry, environment: move(entry.environment) };
      case "let": {
        const context = (): CompileContext => {
          const from = entry.context();
          return { ...from, block: home, frame, environment: move(from.environment) };
        };
        return { ...entry, context, home, made: new Map(), volatile: true };
      }
    }
  };
  return move(environment);
}

/** The closure of a lazy set or function. A bound variable can carry it under ENABLED or into a composition, where the
 *  machine holds other states; a variable can carry a total function into later ones. */
export const anchored = (closure: string, e: Expr, { unit }: CompileContext): string =>
  (unit.analysis.hasSearch || demand.keepsTotals) && !unit.analysis.isConstant(e) ? `R.anchor(${closure})` : closure;
