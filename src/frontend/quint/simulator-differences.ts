import { noSpan, type Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Omission } from "../../core/diagnostic/omission.ts";
import { quintDiagnostic } from "./catalogue.ts";
import { abandonedCompositions, competingActions, initialReads, sampledConditions } from "./early-actions.ts";
import { lastSegment, type QuintExpr } from "./quint-ir.ts";
import { reentrantCalls } from "./reentrant-calls.ts";
import type { Target } from "./scope.ts";

export interface Differences {
  readonly warnings: readonly Diagnostic[];
  readonly omissions: readonly Omission[];
}

/** Returns W293 to W299 for the reached expressions whose value may differ in Quint's simulator. W293 to W298 may hide a
 *  violation that the simulator finds, and so are omissions too. `formulas` are those of the run, with its `inits`. */
export function simulatorDifferences(
  { reached, passed, eager, output, places, globals, folds, checksFolds }: Target,
  formulas: readonly QuintExpr[],
  inits: readonly QuintExpr[],
): Differences {
  const warn = (found: readonly QuintExpr[], warning: (name: string, span: Span) => Diagnostic): Diagnostic[] =>
    // the instances of a module share the ids of its nodes
    [...new Map(found.map((e) => [e.id, e])).values()].map((e) =>
      warning(operatorOf(e), places.spans.get(e.id) ?? noSpan),
    );
  // such a spec is written for `quint verify`, which reads it as Talus does
  const reads = warn(initialReads(reached, inits), (name, span) => quintDiagnostic("W299", { name }, span));
  const others = [
    ...warn(checksFolds ? [] : folds, (_, span) => quintDiagnostic("W293", {}, span)),
    ...warn(reentrantCalls(reached, output), (name, span) => quintDiagnostic("W294", { name }, span)),
    ...warn(competingActions(reached, globals), (name, span) => quintDiagnostic("W295", { name }, span)),
    ...warn(sampledConditions(reached, passed, formulas), (_, span) => quintDiagnostic("W296", {}, span)),
    ...warn(abandonedCompositions(reached, passed), (_, span) => quintDiagnostic("W297", {}, span)),
    ...warn(eager.skippedActions, (_, span) => quintDiagnostic("W298", {}, span)),
  ];
  return { warnings: [...reads, ...others], omissions: others.map(omissionOf) };
}

/** Returns the omission for a warning about a difference from the simulator. */
export function omissionOf({ code, span }: Diagnostic): Omission {
  const clause = code === "W293" ? "a fold was checked in only one order" : "`quint run` may have other behaviours";
  return { reason: "translation", detail: `${clause} (${code})`, ...(span === noSpan ? {} : { span }) };
}

function operatorOf(e: QuintExpr): string {
  if (e.kind === "app") return lastSegment(e.opcode);
  return e.kind === "name" ? lastSegment(e.name) : "";
}
