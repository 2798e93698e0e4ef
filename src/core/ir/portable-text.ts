import { exactText } from "../value/print.ts";
import { boundLocals } from "./bound-locals.ts";
import { children } from "./children.ts";
import type { Argument, DefId, LocalId, Program } from "./ir.ts";
import { labelOf } from "./same-node.ts";

/**
 * Serializes expressions with all the definitions that they reach, including constants and overrides. The text has no
 * spans, variables appear by name, and definitions and locals are renumbered in order of first occurrence. So texts of
 * different programs can be compared: expressions with equal texts have the same meaning.
 */
export function portableText(program: Program, expressions: readonly Argument[]): string {
  const definitions = new Map<DefId, number>();
  const locals = new Map<LocalId, number>();
  const numberIn = <K>(numbers: Map<K, number>, key: K): number => {
    const number = numbers.get(key) ?? numbers.size;
    numbers.set(key, number);
    return number;
  };
  const nodeLabel = (e: Argument): string | number => {
    if (e.kind === "literal") return exactText(e.value);
    if (e.kind === "variable") return program.variables[e.variable].name;
    if (e.kind === "replaced") return program.unknowns[e.unknown];
    if (e.kind === "apply") return numberIn(definitions, e.definition);
    return "id" in e ? numberIn(locals, e.id) : labelOf(e);
  };
  const records: unknown[] = [];
  const write = (e: Argument): void => {
    const parts = children(e);
    // no kind of node has more than one of these flags, so one Boolean suffices
    const hasFlag = "anew" in e || "isField" in e || "isGenerated" in e;
    records.push([e.kind, nodeLabel(e), hasFlag, boundLocals(e).map((id) => numberIn(locals, id)), parts.length]);
    parts.forEach(write);
  };
  expressions.forEach(write);
  // `write` adds the definitions that it meets to the map, so this loop reaches them too
  for (const id of definitions.keys()) {
    const { name, parameters, body } = program.definitions[id];
    records.push([name, parameters.map((parameter) => [numberIn(locals, parameter.id), parameter.arity])]);
    write(body);
  }
  return JSON.stringify(records);
}

/** Returns the nodes that `portableText` serializes. For equal texts, they correspond by position. */
export function portableNodes(program: Program, expressions: readonly Argument[]): readonly Argument[] {
  const nodes: Argument[] = [];
  const definitions = new Set<DefId>();
  const visit = (e: Argument): void => {
    nodes.push(e);
    if (e.kind === "apply") definitions.add(e.definition);
    children(e).forEach(visit);
  };
  expressions.forEach(visit);
  for (const id of definitions) visit(program.definitions[id].body);
  return nodes;
}
