// Generates the calls by which compiled code reports the parts of the state that it reads, for learned steps. A `Piece`
// is a generated expression. Reading a variable first reports all of it. An operation that needs less, such as `x[i]`,
// then withdraws that report and emits a narrower one. Mode 0 is the current state, and mode 1 the next.
import type { VariableId } from "../../../core/ir/ir.ts";
import type { Block } from "./block.ts";
import type { CompileContext, Piece } from "./context.ts";
import type { Mode } from "./unit.ts";

/** The part of a variable that a piece of code reads; see NOTE(reads). The blocks in `reports` report the read. The
 *  piece's single consumer may replace them by a narrower report; otherwise they stay. */
export interface Origin {
  readonly variable: VariableId;
  readonly mode: Mode;
  readonly reports: readonly Block[];
  /** The generated code of the keys that lead from the variable to the piece. */
  readonly path: readonly string[];
  /** Whether the piece may differ from the variable in elements whose reads are reported. */
  readonly isUpdated: boolean;
}

type Location = Pick<Origin, "variable" | "mode" | "path">;

/** Emits a report in a block of its own, so that it can be withdrawn later. */
function report({ variable, mode, path }: Location, context: CompileContext, method = "read"): Origin {
  const block = context.block.child();
  block.line(`R.reads.${method}(${variable}, ${mode === 1}, [${path.join(", ")}]);`);
  return { variable, mode, path, reports: [block], isUpdated: false };
}

/** Removes the reports of an origin, which its consumer replaces. */
export function withdraw({ reports }: Origin): void {
  for (const block of reports) block.clear();
}

/** Reports a read of a whole variable, if the code tracks reads. */
export function readVariable(variable: VariableId, mode: Mode, context: CompileContext): Origin | undefined {
  const { base, analysis } = context.unit;
  // the next value of an instance's variable never leaves its ENABLED
  const isTracked = base.tracksReads && variable < analysis.program.variables.length;
  return isTracked ? report({ variable, mode, path: [] }, context) : undefined;
}

/** Narrows the read of a function to one element. The report must precede the application, whose failure may be
 *  caught. */
export function readElement({ origin }: Piece, key: string, context: CompileContext): Origin | undefined {
  if (origin === undefined || origin.isUpdated) return undefined;
  withdraw(origin);
  return report({ ...origin, path: [...origin.path, key] }, context);
}

/** Narrows the read of a function to its domain. */
export function readDomain({ origin }: Piece, context: CompileContext): void {
  if (origin === undefined || origin.isUpdated) return;
  withdraw(origin);
  report(origin, context, "readDomain");
}

/** Returns the origin of a piece that is the current value of a variable, or an update of it. */
export const wholeOrigin = ({ origin }: Piece): Origin | undefined =>
  origin?.mode === 0 && origin.path.length === 0 ? origin : undefined;

/** Reports the element that an EXCEPT replaces, and returns the origin of its result. */
export function readReplaced(
  origin: Origin | undefined,
  path: readonly string[],
  context: CompileContext,
): Origin | undefined {
  if (origin === undefined) return undefined;
  report({ ...origin, path }, context);
  return { ...origin, isUpdated: true };
}

/** Returns the origin of a piece that is either `first` or `second`; undefined unless both are the same variable or
 *  updates of it. */
export function eitherOrigin(first: Piece, second: Piece): Origin | undefined {
  const [a, b] = [wholeOrigin(first), wholeOrigin(second)];
  if (a === undefined || a.variable !== b?.variable) return undefined;
  return { ...a, reports: [...a.reports, ...b.reports], isUpdated: true };
}

/** Whether a piece is the current value, or an update, of the variable that it is assigned to. If so, its read is
 *  withdrawn. */
export function claimCarried(piece: Piece, variable: VariableId): boolean {
  const origin = wholeOrigin(piece);
  if (origin?.variable !== variable) return false;
  withdraw(origin);
  return true;
}
