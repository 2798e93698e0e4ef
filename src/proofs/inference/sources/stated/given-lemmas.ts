import { noSpan } from "../../../../base/span.ts";
import { Probe } from "../../../../engines/shared/cross-check/probe.ts";
import { sampleOf, statesWithin } from "../../../../engines/shared/cross-check/sample.ts";
import type { Diagnostic } from "../../../../core/diagnostic/index.ts";
import { reference } from "../../../../core/ir/build.ts";
import type { NamedExpr, Problem } from "../../../../core/ir/ir.ts";
import type { TraceState } from "../../../../core/trace/index.ts";
import { nonBooleanKind } from "../../../../frontend/config/non-boolean.ts";
import { type Model, resolve } from "../../../../frontend/model/index.ts";
import { printExpression } from "../../../../frontend/print/index.ts";
import { statedPredicates } from "./stated-predicates.ts";
import { proofDiagnostic } from "../../../catalogue.ts";
import type { Value } from "../../../../core/value/value.ts";

/**
 * Returns the lemmas that the user has given. Precondition: the model was read with them, and `lemmaErrors` is empty.
 */
export function givenLemmas({ lowered }: Model, texts: readonly string[] = []): readonly NamedExpr[] {
  return texts.flatMap((name) => {
    const definition = lowered?.find(name);
    return definition == null ? [] : [{ name, expr: reference(definition), span: definition.span }];
  });
}

/** Returns the given lemmas, followed by the state predicates of the spec. */
export function statedLemmas(model: Model, problem: Problem, texts?: readonly string[]): readonly NamedExpr[] {
  return [...givenLemmas(model, texts), ...(model.lowered === null ? [] : statedPredicates(model.lowered, problem))];
}

/** Returns an error for each text that is not a state predicate which a certificate can contain. */
export function lemmaErrors({ lowered }: Model, texts: readonly string[] = []): readonly Diagnostic[] {
  if (lowered === null) return [];
  const { program, find } = lowered;
  // a certificate declares the model values that it needs
  const nameOf = (value: Value): string | null =>
    typeof value === "object" && value.kind === "model" ? value.name : null;
  return texts.flatMap((name) => {
    const { diagnostics } = resolve(lowered, "lemma", name);
    if (diagnostics.length > 0) return diagnostics;
    const definition = find(name);
    const isPredicate =
      definition !== null && definition.level <= 1 && nonBooleanKind(program, definition.body) === null;
    if (isPredicate && printExpression(program, reference(definition), { nameOf }).kind === "printed") return [];
    return [proofDiagnostic("E738", { name }, definition?.span ?? noSpan)];
  });
}

/** Returns a warning for each given lemma that a state of the cross-check's walks refutes. */
export function refutedLemmas(model: Model, problem: Problem, texts?: readonly string[]): readonly Diagnostic[] {
  return givenLemmas(model, texts).flatMap((lemma) => {
    const probe = new Probe(problem);
    // a state in which the lemma is too costly to evaluate does not refute it
    const refutes = ({ values }: TraceState, i: number): boolean =>
      (probe.truth(lemma, i + 1, values) ?? true) !== true;
    const depths = sampleOf(problem)
      .walks.map((walk) => statesWithin(walk).findIndex(refutes))
      .filter((depth) => depth >= 0);
    return depths.length === 0
      ? []
      : [proofDiagnostic("W738", { name: lemma.name, steps: Math.min(...depths) }, lemma.span)];
  });
}
