import { plural } from "../../../base/format-count.ts";
import { type Checked, exitCodeOf, isCounterexample, isSuccess } from "../../../commands/answer/index.ts";
import { constantsOf } from "../../../commands/report/constants-of.ts";
import { pageOfCounterexample, toText } from "../../../commands/report/index.ts";
import { renderDiagnostics } from "../../../core/diagnostic/index.ts";
import { textForPage } from "./page-wording.ts";
import type { RunResult } from "./queries.ts";

const style = { color: false, width: 100 };

/** Returns an answer as the playground shows it. `length` is the bound that the user has given, if any. */
export function resultOf(answer: Checked, length: number | undefined): RunResult {
  const { model, verdict, problem } = answer;
  const report = textForPage(`${toText(answer, style)}\n${renderDiagnostics(answer.warnings, model.sources, style)}`);
  // the command line writes a long invariant to a file
  const text =
    verdict.kind === "proved"
      ? report.replace(/^The inductive invariant has \d+ lines.*/m, () => verdict.invariant)
      : report;
  const [headline, ...rest] = text.split("\n");
  const page = problem !== null && isCounterexample(verdict) ? pageOfCounterexample(model, problem, verdict) : null;
  const steps = isCounterexample(verdict) ? verdict.trace.states.length - 1 : 0;
  const lacksChecks = isSuccess(verdict) && !hasProperty(answer);
  const constants = page === null ? constantsOf(model) : []; // a trace shows them itself
  return {
    headline: lacksChecks ? "No invariant or property was checked." : headline,
    tone: toneOf(answer),
    scope:
      problem === null
        ? []
        : [
            `Checks: ${checkNames(answer).join(", ") || "none"}.`,
            ...skippedCandidates(answer).map(({ name, doubt }) => `Not checked: ${name}, which ${doubt}.`),
            ...(constants.length === 0 ? [] : [`Constants: ${constants.join("; ")}.`]),
            ...(length !== undefined && steps > length
              ? [`The error lies beyond the Length of ${plural(length, "step")}.`]
              : []),
          ],
    text: page === null ? rest.join("\n").replace(/^\n+/, "").trimEnd() : text,
    page,
  };
}

/** A result is green only if an invariant or property holds in all reachable states, and nothing casts doubt on that. */
function toneOf(answer: Checked): RunResult["tone"] {
  const { verdict, warnings } = answer;
  if (!isSuccess(verdict)) return verdict.kind === "unknown" ? "open" : "fails";
  const isComplete = verdict.kind === "proved" || verdict.complete || verdict.isProved === true;
  const isInDoubt =
    exitCodeOf(answer) !== 0 ||
    warnings.some(({ severity }) => severity === "warning") ||
    skippedCandidates(answer).some(({ doubt }) => /^is false|^cannot be evaluated/.test(doubt));
  return isComplete && hasProperty(answer) && !isInDoubt ? "holds" : "open";
}

const hasProperty = ({ obligations = [] }: Checked): boolean =>
  obligations.some(({ kind, required }) => required && ["invariant", "property", "temporal"].includes(kind));

function checkNames({ obligations = [] }: Checked): readonly string[] {
  const names = obligations
    .filter(({ required }) => required)
    .map(({ kind, name }) => (kind === "assumption" ? "assumptions" : kind === "deadlock" ? "deadlock freedom" : name));
  return [...new Set(names)];
}

/** Returns the formulas that a generated configuration lists as comments, each with the reason that `draftConfig` gives. */
function skippedCandidates(answer: Checked): readonly { readonly name: string; readonly doubt: string }[] {
  const { sources, files } = answer.model;
  return [...(sources.get(files.config ?? "") ?? "").matchAll(/^ {2}\\\* (\w+) \\\* (.+)$/gm)]
    .map(([, name, doubt]) => ({ name, doubt }))
    .filter(({ name }) => !checkNames(answer).includes(name));
}
