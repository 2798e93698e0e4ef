// The two JSON forms of a mutation report: a field of Talus's own report, and a file in the schema of the mutation
// testing tool Stryker, which existing viewers can display.
import { headline } from "../answer/headline.ts";
import {
  idleProperties,
  type Mutant,
  type MutantStatus,
  type MutationReport,
  mutationScore,
  outcomeOfMutation,
} from "../answer/mutation.ts";
import type { Span } from "../../base/span.ts";
import { describePlace, positionOf } from "../../core/diagnostic/index.ts";
import { inAlgorithm } from "../../core/trace/algorithm.ts";
import { toItf } from "../../core/trace/index.ts";
import { isCounterexample } from "../../semantics/verdict/verdict.ts";
import type { Model } from "../../frontend/model/index.ts";
import { isScored } from "../../frontend/mutation/operators.ts";
import { version } from "./version.ts";

/** Returns the field `mutation` of a JSON report. */
export function mutationJson(report: MutationReport, model: Model): unknown {
  const { sources, request } = model;
  return {
    outcome: outcomeOfMutation(report),
    score: mutationScore(report),
    threshold: report.threshold ?? null,
    killedNothing: idleProperties(report),
    mutants: report.mutants.map(({ span, verdict, ...fields }) => ({
      ...fields,
      scored: isScored({ ...fields, span }),
      place: describePlace(inSource(span, model), sources),
      text: sources.get(span.file)?.slice(span.start, span.end) ?? "",
      result: verdict && headline(verdict),
      trace: verdict && isCounterexample(verdict) ? toItf(verdict.trace, { source: request.spec }, model) : null,
    })),
  };
}

/** Maps a span in generated text back to the PlusCal algorithm. Fairness, for example, exists only in the
 *  translation. */
const inSource = (span: Span, { algorithms }: Model): Span =>
  span.file.startsWith("<") ? inAlgorithm(span, algorithms) : span;

/** Stryker counts "Timeout" as detected, so an undecided mutant is "Pending". */
const strykerStatus: Readonly<Record<MutantStatus, string>> = {
  killed: "Killed",
  survived: "Survived",
  equivalent: "Ignored",
  deadlock: "RuntimeError",
  "evaluation-error": "RuntimeError",
  undecided: "Pending",
  pending: "Pending",
};

/** Stryker's viewers colour a score by these percentages, unless the user gives a threshold. */
const defaultThresholds = { low: 60, high: 80 };

/** Returns the report in Stryker's schema. The properties play the role of its tests. */
export function strykerReport({ mutants, properties, threshold }: MutationReport, model: Model): unknown {
  const placed = mutants.map((mutant) => ({ ...mutant, span: inSource(mutant.span, model) }));
  const files = [...new Set(placed.map(({ span }) => span.file))].map((file) => {
    const source = model.sources.get(file) ?? "";
    const own = placed.filter(({ span }) => span.file === file).map((mutant) => strykerMutant(mutant, source));
    return [file, { language: "tla", source, mutants: own }];
  });
  const tests = [...new Set([...properties, ...mutants.flatMap(({ killedBy }) => killedBy)])];
  const low = Math.ceil(threshold ?? defaultThresholds.low);
  return {
    schemaVersion: "2",
    framework: { name: "Talus", version },
    thresholds: { low, high: Math.max(low, defaultThresholds.high) },
    files: Object.fromEntries(files),
    testFiles: { [model.files.config ?? model.files.spec]: { tests: tests.map((name) => ({ id: name, name })) } },
  };
}

const replacements: Readonly<Partial<Record<Mutant["operator"], string>>> = {
  "drop-guard": "TRUE",
  "drop-fairness": "TRUE",
  "condition-true": "TRUE",
  "condition-false": "FALSE",
};

function strykerMutant(
  { id, operator, description, span, status, verdict, killedBy }: Mutant,
  source: string,
): unknown {
  const [start, end] = [span.start, span.end].map((offset) => {
    const { line, column } = positionOf(source, offset);
    return { line, column };
  });
  return {
    id: String(id),
    mutatorName: operator,
    description,
    replacement: replacements[operator] ?? `(* ${description} *)`,
    location: { start, end },
    // the viewers compute a score of their own from all other statuses
    status: isScored({ operator, span }) ? strykerStatus[status] : "Ignored",
    statusReason: verdict === null ? status : `${status}: ${headline(verdict)}`,
    killedBy,
  };
}
