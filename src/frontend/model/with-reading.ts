import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Dialect, Program } from "../../core/ir/ir.ts";
import { orderedSetOf } from "../../core/ir/ordered-set.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { Lowered } from "../lower/lowered.ts";
import { quintDisputes } from "../value-flow/disputed-values.ts";
import { definitionBodies } from "../value-flow/ordered-strings.ts";
import { toDialect } from "../value-flow/to-dialect.ts";
import type { ModelRequest } from "./model.ts";

/** Fixes the values that TLA+ leaves to the tool: NOTE(dialects) and NOTE(choice order). `rank` returns TLC's order of
 *  strings. Also returns the places at which another dialect must be checked too. */
export function withReading(
  lowered: Lowered,
  request: ModelRequest,
  isQuint: boolean,
  rank: () => readonly string[],
): { readonly lowered: Lowered; readonly disputes: readonly Diagnostic[] } {
  const dialect = request.dialect ?? (isQuint ? "quint" : undefined);
  const disputes = isQuint && request.dialect === undefined ? quintDisputes(lowered.program) : [];
  const { program: rewritten, instances } = dialect === undefined ? lowered : inDialect(lowered, dialect, isQuint);
  const followsTlc = !isQuint && (dialect ?? "tlc") === "tlc" && request.spec !== "" && usesOrder(rewritten);
  if (!followsTlc && dialect === undefined) return { lowered, disputes };
  const { rankedStrings, reversesComputed } = request;
  const program = followsTlc
    ? { ...rewritten, stringOrder: { ranked: rankedStrings ?? rank(), reversesComputed } }
    : rewritten;
  const find: Lowered["find"] = (name) => program.definitions[lowered.find(name)?.id ?? -1] ?? null;
  return { lowered: { ...lowered, program, find, instances }, disputes };
}

/** The definitions of `instances` continue those of the program, so they must precede any that the rewriting adds. */
function inDialect(
  { program, instances }: Lowered,
  dialect: Dialect,
  isQuint: boolean,
): Pick<Lowered, "program" | "instances"> {
  const rewritten = toDialect(program, dialect, isQuint);
  if (rewritten.definitions.length === program.definitions.length) return { program: rewritten, instances };
  const whole = { ...program, definitions: [...program.definitions, ...instances.definitions] };
  return { program: toDialect(whole, dialect, isQuint), instances: { ...instances, definitions: [] } };
}

const usesOrder = (program: Program): boolean =>
  definitionBodies(program).some((body) => reachable(body).some((e) => orderedSetOf(e) !== null));
