import type { DefId, Program } from "../../../src/core/ir/ir.ts";
import type { Value } from "../../../src/core/value/index.ts";

/** Returns the program in which these definitions have other values. */
export function withValues(program: Program, values: ReadonlyMap<DefId, Value>): Program {
  const definitions = program.definitions.map((definition) => {
    const value = values.get(definition.id);
    const { span } = definition.body;
    return value === undefined ? definition : { ...definition, body: { kind: "literal", value, span } as const };
  });
  return { ...program, definitions };
}
