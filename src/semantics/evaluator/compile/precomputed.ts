// TLC evaluates each constant-level definition without parameters once, at start-up. It counts TLCGetOrDefault as
// constant, so such a definition never sees a register, whereas here it does. TLA+ does not say which is right.
import type { Argument, Expr, Program } from "../../../core/ir/ir.ts";
import { perProgram } from "../../../core/ir/per-program.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { call, type CompileContext, type Piece } from "./context.ts";

const isGetOrDefault = (e: Argument): e is Extract<Expr, { kind: "builtin" }> =>
  e.kind === "builtin" && e.operator === "TLCGetOrDefault";

/** The library reads some results of the search from registers, where TLC has state-level operators. */
const readsResult = (e: Argument): boolean =>
  isGetOrDefault(e) && e.span.file.startsWith("<") && e.arguments[0].kind === "literal";

const readsDefault = reaches(isGetOrDefault);
const dependsOnState = reaches(
  (e) =>
    ["variable", "replaced", "enabled"].includes(e.kind) ||
    (e.kind === "builtin" && e.operator === "TLCGet") ||
    readsResult(e),
);

/** The names of those definitions, by their bodies. */
const names = perProgram((program): ReadonlyMap<Expr, string> => {
  const candidates = program.definitions.filter(
    ({ parameters, body }) => parameters.length === 0 && readsDefault(program, body) && !dependsOnState(program, body),
  );
  return new Map(candidates.map(({ body, name }) => [body, name]));
});

/** Whether the expression is the body of a definition that reads a register, and that TLC may evaluate at start-up. */
export const isPrecomputed = (program: Program, e: Expr): boolean => names(program).has(e);

/** Generates the code of `generate`, followed by a comparison with the value at start-up. */
export function compilePrecomputed(
  e: Expr,
  context: CompileContext,
  generate: (inner: CompileContext) => Piece,
): Piece {
  const { base, analysis } = context.unit;
  const compute = base.fresh("f");
  const block = context.block.braced(`const ${compute} = () =>`, "};");
  block.line(`return ${generate({ ...context, block }).code};`);
  const name = JSON.stringify(names(analysis.program).get(e));
  return call(context, "R.requireStartUpValue", [compute, name], e.span, "any");
}
