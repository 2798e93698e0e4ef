// Some specs have two readings, and a success needs both to pass: Quint's tools disagree on a few values (NOTE(dialects)),
// and TLC orders computed strings by when its search happens to make them (NOTE(choice order)).
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { formulasOf } from "../../frontend/config/assemble.ts";
import { type Model, type ModelRequest, pose } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import {
  definitionBodies,
  mayOrderComputedStrings,
  mayOrderJoinedStrings,
} from "../../frontend/value-flow/ordered-strings.ts";
import { isTextOperation } from "../../frontend/value-flow/text-operations.ts";
import { tuning } from "../../runtime/index.ts";
import { engineDiagnostic } from "../../semantics/verdict/catalogue.ts";
import { withdrawn } from "../../semantics/verdict/evidence.ts";
import { isSuccess } from "../../semantics/verdict/verdict.ts";
import type { Checked } from "../answer/index.ts";
import { errorsOf, withFurtherErrors } from "../portfolio/further-errors.ts";
import { evidenceForAll, type Unconcluded } from "../runner/answer/answer-of.ts";
import { auxiliaryQuery } from "../runner/auxiliary-query.ts";
import type { Stage, Work } from "../runner/stage.ts";
import { fails } from "./pluscal-texts.ts";

interface Reading {
  readonly request: Partial<ModelRequest>;
  /** Completes "the run ended before it checked ...". */
  readonly name: string;
  /** They explain an error that only this reading has. */
  readonly warnings: readonly Diagnostic[];
  /** Whether the text already suggests that the readings differ. */
  readonly isLikely: boolean;
  /** With `isThorough`, this also runs the slower analysis of joined strings. */
  readonly mayDiffer: (problem: Problem, isThorough: boolean) => boolean;
}

function otherReadingOf({ disputes = [], lowered, request }: Model): Reading | null {
  if (disputes.length > 0) {
    const name = "the values of `quint verify`";
    return { request: { dialect: "apalache" }, name, warnings: disputes, isLikely: true, mayDiffer: () => true };
  }
  if (lowered?.program.stringOrder === undefined || request.reversesComputed !== undefined) return null;
  const { program } = lowered;
  const bodies = definitionBodies(program);
  const isLikely = mayOrderComputedStrings(program, bodies);
  if (!isLikely && !bodies.some((e) => reachable(e).some(isTextOperation))) return null;
  let isInText: boolean | undefined;
  let isMet: boolean | undefined;
  const mayDiffer = (problem: Problem, isThorough: boolean): boolean => {
    isInText ??= isLikely && mayOrderComputedStrings(problem.program, formulasOf(problem));
    if (!isInText && isThorough) isMet ??= mayOrderJoinedStrings(problem, formulasOf(problem));
    return isInText || isMet === true;
  };
  const warnings = [engineDiagnostic("W611", undefined, noSpan)];
  return {
    request: { reversesComputed: true },
    name: "the other order of computed strings",
    warnings,
    isLikely,
    mayDiffer,
  };
}

const readIn = ({ request, host, diagnostics, quint }: Model, reading: Reading): Model => ({
  ...readModel({ ...request, ...reading.request }, host),
  diagnostics,
  quint,
});

/** Returns the models that must all pass: the model itself, and that of its other reading if the two may differ. */
export function readingsOf(model: Model): readonly Model[] {
  const reading = otherReadingOf(model);
  const problem = reading && pose(model, { traceInvariants: true }).problem;
  return reading !== null && problem !== null && reading.mayDiffer(problem, true)
    ? [model, readIn(model, reading)]
    : [model];
}

/** Tells the requests of `readingsOf` apart; empty for a request that names no reading. */
export const readingName = ({ dialect, reversesComputed }: ModelRequest): string =>
  (dialect ?? "") + (reversesComputed === true ? "reversed" : "");

/** Answers the query for the other reading too, unless the first has an error. */
export const otherReading: Stage = ({ model, options }) => {
  const reading = model.problem === undefined ? otherReadingOf(model) : null;
  if (reading === null) return null;
  let second: Checked | undefined;
  const isOpen = (first: Checked): boolean =>
    (!fails(first) || options.keepGoing === true) &&
    first.problem !== null &&
    reading.mayDiffer(first.problem, isSuccess(first.verdict));
  const checkOther: Work = async ({ ask }) => {
    second = await ask(auxiliaryQuery(readIn(model, reading), options), (partial) => (second = partial));
  };
  return {
    reserve: reading.isLikely ? { share: tuning.stages.required, isVariant: true } : undefined,
    after: (first) => (isOpen(first) ? checkOther : null),
    join: (first) => {
      if (second !== undefined) return ofBoth(first, second, reading);
      if (!isOpen(first)) return first;
      return fails(first)
        ? { ...first, covered: [] }
        : withdrawn(first, `the run ended before it checked ${reading.name}`);
    },
  };
};

/** The first error leads, and otherwise the first answer, as far as both reach. */
function ofBoth(first: Checked, second: Checked, { warnings }: Reading): Unconcluded {
  if (fails(first)) return evidenceForAll(withFurtherErrors(first, errorsOf(second)), [first, second]);
  const isWeaker = fails(second) || (isSuccess(first.verdict) && !isSuccess(second.verdict));
  const shown = isWeaker ? { ...second, warnings: [...second.warnings, ...warnings] } : first;
  return shown.obligations === undefined ? shown : evidenceForAll(shown, [first, second]);
}
