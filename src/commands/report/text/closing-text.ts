// The block that ends an answer: a row for each check, then the verdict. A client may add one next command.
import { paintFor, wrapWords } from "../../../core/diagnostic/index.ts";
import { guardingDisjunct } from "../../../semantics/actions/index.ts";
import { sourceText } from "../../../semantics/problem/source-text.ts";
import { failedCheck, isCounterexample } from "../../../semantics/verdict/verdict.ts";
import { type Checked, isAboutUndefined } from "../../answer/index.ts";
import { firstConjectureLines, syntaxOf } from "./conjectures-text.ts";
import { closingRows } from "./lemma-rows-text.ts";
import { obligationRows } from "./obligations-text.ts";
import { essential, type Section, textOf } from "./section.ts";
import type { Style } from "./style.ts";

/** An answer with more lines than this, half a small terminal, repeats its verdict at the end. */
const maxShortLines = 12;

/** Returns a row for each check, and the options that change what counts as an error. The rows of a failed induction
 *  are its broken lemmas and first conjecture, and are shown whatever `listsChecks` says. */
export function checkRows(answer: Checked, style: Style, listsChecks: boolean): readonly string[] {
  const { induction } = answer.details;
  if (induction?.obligations.some((one) => one.answer === "fails") === true)
    return [
      ...closingRows(answer, induction, style),
      ...(style.brief === true ? [] : firstConjectureLines(induction, syntaxOf(answer))),
    ];
  if (!listsChecks) return [];
  const { faint } = paintFor(style.color);
  return [
    ...obligationRows(answer.obligations ?? [], style, keepGoingHint(answer)),
    ...remedies(answer).map((hint) => faint(`  ${hint}`)),
  ];
}

/** Appends the rows to an answer, and its verdict if that would otherwise scroll out of sight. */
export function withClosing(body: readonly Section[], rows: readonly string[], style: Style): readonly Section[] {
  const text = textOf(body);
  const verdict = body.find((section) => section.headline !== undefined)?.headline;
  const lineCount = wrapWords(
    text
      .trimEnd()
      .split("\n", maxShortLines + 1)
      .join("\n"),
    style.width,
  ).split("\n").length;
  const repeats = verdict !== undefined && style.brief !== true && lineCount + rows.length > maxShortLines;
  if (rows.length === 0 && !repeats) return body;
  const gap = text === `${verdict}\n` || text.endsWith("\n\n") ? "" : "\n";
  const closing = essential(gap + [...rows, ...(repeats ? [verdict] : [])].map((line) => `${line}\n`).join(""));
  return [...body, repeats ? { ...closing, headline: verdict } : closing];
}

/** Names `--keep-going` if the failure of one check has left invariants or properties open. */
function keepGoingHint({ command, verdict, details, obligations = [] }: Checked): string | null {
  if (details.hasKeptGoing === true || !["check", "prove", "explore"].includes(command)) return null;
  const failed = isCounterexample(verdict) ? failedCheck(verdict) : null;
  const isOpen = obligations.some(
    ({ kind, name, required, result }) =>
      required &&
      ["invariant", "property", "temporal"].includes(kind) &&
      name !== failed &&
      result.status === "unchecked",
  );
  if (failed === null || !isOpen) return null;
  return command === "explore" ? "use talus check --keep-going" : "add --keep-going";
}

function remedies(answer: Checked): readonly string[] {
  if (answer.verdict.kind === "deadlock") return ["If the spec may stop there, add --no-deadlock."];
  const cause = unguardedLines(answer);
  if (cause.length > 0 || !isSkippable(answer)) return cause;
  const how = answer.command === "check" ? "add" : "use talus check with";
  return [`To skip the steps that need this value, ${how} --undefined skip.`];
}

/** Explains an error in `B` of an action `A \/ B`, whose author expects `A` to guard it. */
function unguardedLines({ verdict, problem, model }: Checked): readonly string[] {
  if (!isAboutUndefined(verdict) || verdict.in !== "next" || problem?.next == null || model.quint) return [];
  const guard = guardingDisjunct(problem.program, problem.next, verdict.diagnostic.span);
  if (guard === null) return [];
  const text = sourceText({ expr: guard, frames: [] }, model.sources);
  return [
    "An action evaluates every disjunct, even if an earlier one is true.",
    `If ${text} is meant to guard this one, write ~(${text}) => ..., or use IF.`,
  ];
}

/** Whether a search stopped at an undefined value in Next, which `--undefined skip` would pass over. */
function isSkippable({ command, verdict, problem, warnings }: Checked): boolean {
  // W735: the option was given, and could not be honoured
  if (problem?.program.skipsUndefined === true || warnings.some(({ code }) => code === "W735")) return false;
  const isSearch = command === "check" || command === "explore" || command === "simulate" || command === "dfs";
  return isSearch && isAboutUndefined(verdict) && verdict.in === "next" && !typeErrors.has(verdict.diagnostic.code);
}

/** An operand of the wrong kind is a mistake in the spec, which skipping would only hide. */
const typeErrors: ReadonlySet<string> = new Set(["E510", "E511", "E512", "E513", "E529"]);
