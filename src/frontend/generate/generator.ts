import type { Argument, DefId, Expr, Program } from "../../core/ir/ir.ts";

/** An application of Apalache's `Gen`. */
export type Generator = Extract<Expr, { kind: "apply" }>;

/** Whether this is `Gen` of the built-in module Apalache, and neither the user's own nor overridden. */
export function definesGen(program: Program, id: DefId): boolean {
  const { name, body, parameters } = program.definitions[id];
  return parameters.length === 1 && body.span.file === "<Apalache>" && /(?:^|!)Gen$/.test(name);
}

export const isGenerator = (e: Argument, program: Program): e is Generator =>
  e.kind === "apply" && definesGen(program, e.definition);

/** Identifies an application in the source, across the copies that inlining makes. */
export const keyOf = ({ definition, span }: Generator): string => `${definition} ${span.start} ${span.file}`;
