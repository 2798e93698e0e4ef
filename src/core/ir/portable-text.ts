import { exactText } from "../value/print.ts";
import { boundLocals } from "./bound-locals.ts";
import { children } from "./children.ts";
import type { Argument, DefId, LocalId, Program } from "./ir.ts";
import { labelOf } from "./same-node.ts";

/** Returns a text of expressions with all definitions that they reach, constants and overrides among them. It has no
 *  spans or ids, so it can be compared across programs: equal texts mean the same. Variables appear by name. */
export function portableText(program: Program, expressions: readonly Argument[]): string {
  const definitions = new Map<DefId, number>();
  const locals = new Map<LocalId, number>();
  const numberIn = <K>(numbers: Map<K, number>, key: K): number => {
    const number = numbers.get(key) ?? numbers.size;
    numbers.set(key, number);
    return number;
  };
  const ownPart = (e: Argument): string | number => {
    if (e.kind === "literal") return exactText(e.value);
    if (e.kind === "variable") return program.variables[e.variable].name;
    if (e.kind === "replaced") return program.unknowns[e.unknown];
    if (e.kind === "apply") return numberIn(definitions, e.definition);
    return "id" in e ? numberIn(locals, e.id) : labelOf(e);
  };
  const words: unknown[] = [];
  const write = (e: Argument): void => {
    const parts = children(e);
    const isMarked = "anew" in e || "isField" in e || "isGenerated" in e;
    words.push([e.kind, ownPart(e), isMarked, boundLocals(e).map((id) => numberIn(locals, id)), parts.length]);
    parts.forEach(write);
  };
  expressions.forEach(write);
  // the map grows while it is traversed
  for (const id of definitions.keys()) {
    const { name, parameters, body } = program.definitions[id];
    words.push([name, parameters.map((parameter) => [numberIn(locals, parameter.id), parameter.arity])]);
    write(body);
  }
  return JSON.stringify(words);
}
