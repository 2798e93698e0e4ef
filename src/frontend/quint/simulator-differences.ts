import { noSpan, type Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { quintDiagnostic } from "./catalogue.ts";
import { orderedFolds } from "./fold-order.ts";
import { negativeDivisions } from "./negative-division.ts";
import { lastSegment, type QuintExpr } from "./quint-ir.ts";
import { reentrantCalls } from "./reentrant-calls.ts";
import type { Target } from "./scope.ts";
import { competingActions, sampledConditions } from "./early-actions.ts";

/** Returns W292 to W296 for the reached expressions whose value may differ in Quint's simulator. `formulas` are those of the run. */
export function simulatorDifferences(
  { reached, output, places, globals }: Target,
  formulas: readonly QuintExpr[],
): readonly Diagnostic[] {
  const warn = (found: readonly QuintExpr[], warning: (name: string, span: Span) => Diagnostic): Diagnostic[] =>
    // the instances of a module share the ids of its nodes
    [...new Map(found.map((e) => [e.id, e])).values()].map((e) =>
      warning(operatorOf(e), places.spans.get(e.id) ?? noSpan),
    );
  return [
    ...warn(negativeDivisions(reached, output), (name, span) =>
      quintDiagnostic("W292", { symbol: name === "idiv" ? "/" : "%" }, span),
    ),
    ...warn(orderedFolds(reached), (_, span) => quintDiagnostic("W293", {}, span)),
    ...warn(reentrantCalls(reached, output), (name, span) => quintDiagnostic("W294", { name }, span)),
    ...warn(competingActions(reached, globals), (name, span) => quintDiagnostic("W295", { name }, span)),
    ...warn(sampledConditions(reached, formulas), (_, span) => quintDiagnostic("W296", {}, span)),
  ];
}

function operatorOf(e: QuintExpr): string {
  if (e.kind === "app") return lastSegment(e.opcode);
  return e.kind === "name" ? lastSegment(e.name) : "";
}
