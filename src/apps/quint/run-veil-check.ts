// The symbolic checks of `--backend veil`, as queries of `check`, `prove` and `induct`. They print Quint's verdict lines,
// except that they never credit Veil or Lean.
import { plural } from "../../base/format-count.ts";
import { headline, type Induction, noErrorIn, type Verdict } from "../../commands/answer/index.ts";
import { induct } from "../../commands/api/induct.ts";
import { prove } from "../../commands/api/prove.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import type { Outcome } from "../apalache/find-outcome.ts";
import { UsageError } from "../cli/usage-error.ts";
import type { Backend, VeilBackend } from "./arguments.ts";
import { formulasIn } from "./open-spec.ts";
import {
  addWarnings,
  announceSuccess,
  expectStatePredicates,
  phaseLines,
  type Report,
  reportFailure,
  type Run,
  search,
  showTrace,
} from "./verify-steps.ts";

/** Runs the symbolic check of the command line; null if it asks for the search of all states. Throws `UsageError`. */
export async function runVeilCheck({ symbolicLength }: VeilBackend, run: Run): Promise<Report | null> {
  const { inductiveInvariant, synthesizeInvariant } = run.request;
  if (inductiveInvariant !== undefined) return checkInduction(inductiveInvariant, run);
  if (synthesizeInvariant !== undefined) return synthesize(synthesizeInvariant, run);
  return symbolicLength === undefined ? null : checkUpTo(symbolicLength, run);
}

/** Rejects formulas that are not state predicates, or that need a constant without a value. `command` and `flags` ask
 *  Talus the same for one value. Returns a model without checks, and the names of the formulas in it. */
function translated(
  formulas: readonly string[],
  flag: string,
  [command, ...flags]: readonly string[],
  { request, spec }: Run,
): { readonly model: Model; readonly names: readonly string[] } {
  const { model, names } = spec.translate({}, formulas.flatMap(formulasIn));
  expectStatePredicates(model, names, flag);
  const open = pose(model, {}, names).diagnostics.flatMap(
    ({ code, message }) => (code === "E390" && /'(.+?)'/.exec(message)?.[1]) || [],
  );
  if (open.length === 0) return { model, names };
  const { main, init, step } = request;
  const chosen = [main && `--main ${main}`, init !== "init" && `--init ${init}`, step !== "step" && `--next ${step}`];
  const line = ["talus", command, request.spec, ...chosen, ...flags, ...open.map((name) => `--const ${name}=VALUE`)];
  throw new UsageError(
    `--${flag} covers every value of ${open.join(" and ")}, but Talus checks one value at a time: ${line.filter(Boolean).join(" ")}`,
  );
}

const quoted = (formula: string): string => (/^[\w:,]+$/.test(formula) ? formula : `'${formula}'`);
const optionsFor = (flag: string, formulas: readonly string[]): readonly string[] =>
  formulas.map((formula) => `--${flag} ${quoted(formula)}`);

/** `--symbolic`: a bounded search for each invariant. */
async function checkUpTo(length: number, run: Run): Promise<Report> {
  const { spec, print } = run;
  if (spec.invariants.length === 0) throw new UsageError("--symbolic needs an invariant: name one with --invariant");
  translated(spec.invariants, "symbolic", ["check", ...optionsFor("inv", spec.invariants), `--length ${length}`], run);
  const bounded: Backend = { kind: "apalache", command: "check", length, noDeadlock: true, ...oneError };
  const range = `in every execution of up to ${plural(length, "step")}`;
  const symbolic: NonNullable<Report["symbolic"]>[number][] = [];
  let trace: Report["trace"];
  let last: Outcome | undefined;
  for (const invariant of spec.invariants) {
    const outcome = await search({ invariants: [invariant] }, run, bounded);
    last = outcome;
    const verdict = outcome.kind === "failed" ? outcome.failures[0] : null;
    if (verdict === null) {
      print("result", `✓ ${invariant} holds ${range}${outcome.kind === "passed" ? outcome.caveat : ""}`);
      symbolic.push({ invariant, status: "holds" });
    } else if (verdict.kind === "violated") {
      const steps = verdict.trace.states.length - 1;
      print("result", `✗ ${invariant} fails after ${plural(steps, "step")}:`);
      trace = showTrace(verdict.trace, outcome.model, run);
      symbolic.push({ invariant, status: "violated", steps });
    } else if (verdict.kind === "unknown") {
      const steps = plural(Math.min(length, verdict.depth + 1), "step");
      print("result", `? ${invariant} is undecided after ${steps}: ${headline(verdict, { brief: true })}`);
      symbolic.push({ invariant, status: "undecided" });
    } else return { ...reportFailure(verdict, [], outcome.model, run), symbolic };
  }
  const [violated, undecided] = ["violated", "undecided"].map((wanted) =>
    symbolic.filter(({ status }) => status === wanted).map(({ invariant }) => invariant),
  );
  if (violated.length > 0) {
    run.announce("[violation] Found an issue");
    const message = `${violated.join(", ")} ${violated.length === 1 ? "is" : "are"} violated`;
    return { status: "violation", message, symbolic, violated, trace };
  }
  if (undecided.length > 0 || last?.kind !== "passed") {
    const message = `could not decide whether ${undecided.join(", ")} ${undecided.length === 1 ? "holds" : "hold"} ${range}`;
    return { status: "failure", message, symbolic };
  }
  announceSuccess(last.success, run);
  print("detail", "You may increase --max-steps.");
  return { status: "ok", symbolic };
}

const oneError = { maxErrors: 1, filter: null, outputTraces: false, maxRuns: 1, seed: undefined } as const;

/** `--synthesize-invariant`: `prove`. */
async function synthesize(invariant: string, run: Run): Promise<Report> {
  const { spec, session, print } = run;
  const invariants = [...new Set([invariant, ...spec.invariants])];
  translated(invariants, "synthesize-invariant", ["prove", ...optionsFor("inv", invariants)], run);
  const { model } = spec.translate({ invariants });
  const answer = await prove(model, { findVacuous: false, advice: "none", signal: session.signal, poll: session.poll });
  addWarnings(answer.warnings, model, run);
  const { verdict } = answer;
  const success = noErrorIn(answer, [], []);
  if (success?.kind === "proved") {
    print(
      "result",
      `Talus found and validated this invariant of the spec's translation to TLA+:\n\n${success.invariant}`,
    );
    announceSuccess(success, run, `Found an inductive invariant that proves ${invariant}`);
    return { status: "ok", synthesis: { invariant, outcome: "invariant" } };
  }
  if (verdict.kind === "violated") {
    const { violated } = spec.evaluate(invariants, verdict.trace);
    const message = `found an execution that violates ${(violated.length > 0 ? violated : invariants).join(", ")}`;
    const synthesis = { invariant, outcome: "counterexample" } as const;
    return { ...reportFailure(verdict, violated, model, run), message, violated, synthesis };
  }
  if (verdict.kind !== "unknown" && success === null) return reportFailure(verdict, [], model, run);
  print("result", headline(verdict, { brief: true }));
  const message = `found no inductive invariant that proves ${invariant}`;
  return { status: "failure", message, synthesis: { invariant, outcome: "none" } };
}

/** `--inductive-invariant`: `induct`, whose domains come from the declared types. */
async function checkInduction(candidate: string, run: Run): Promise<Report> {
  const { spec, print } = run;
  const command = ["induct", ...optionsFor("inv", [candidate]), ...optionsFor("safety", spec.invariants)];
  const { model, names } = translated([candidate, ...spec.invariants], "inductive-invariant", command, run);
  const count = formulasIn(candidate).length;
  const [firstLine, ...lines] = phaseLines(candidate, run);
  print("detail", firstLine);
  const { signal, poll } = run.session;
  const claims = { candidate: names.slice(0, count), safety: names.slice(count) };
  // Quint's output has no place for advice
  const answer = await induct(model, { ...claims, advice: "none", signal, poll });
  addWarnings(answer.warnings, model, run);
  const { obligations = [], narrowings = [], missing = [], addedTypes } = answer.details.induction ?? {};
  const added = [...narrowings, ...(addedTypes === undefined ? [] : missing)];
  for (const text of added)
    print("detail", `[Talus] Added ${text} to the inductive invariant; it is checked with the rest.`);
  const failed = obligations.find((one) => one.answer === "fails");
  const verdict: Verdict = failed?.counterexamples.at(0) ?? answer.verdict;
  const stoppedAt = failed ?? obligations.find((one) => one.answer !== "holds");
  const phase = verdict.kind === "error" ? 0 : stoppedAt === undefined ? 2 : phaseOf(stoppedAt);
  for (const line of lines.slice(0, phase)) print("detail", line);
  const details = { inductionChecks: obligations.map(checkOf), addedInvariants: added.length > 0 ? added : undefined };
  const success = noErrorIn(answer, [], []);
  if (success !== null) {
    announceSuccess(success, run);
    return { status: "ok", ...details };
  }
  if (failed === undefined || verdict.kind !== "violated")
    return { ...reportFailure(verdict, [], model, run), ...details };
  const violated = failed.kind === "safety" ? spec.evaluate(spec.invariants, verdict.trace).violated : [];
  const message = {
    initiation: "the inductive invariant fails at the initializer",
    consecution: `the inductive invariant fails after ${failed.action ?? run.request.step}`,
    safety: `${(violated.length > 0 ? violated : spec.invariants).join(", ")} fails in a state where the inductive invariant holds`,
  }[failed.kind];
  return { ...reportFailure(verdict, violated, model, run), message, ...details };
}

type Obligation = Induction["obligations"][number];

/** Quint's phases count from 0 here. An error of the step itself belongs to the second. */
const phaseOf = ({ kind, conjunct }: Obligation): number =>
  kind === "initiation" ? 0 : kind === "consecution" || conjunct.name.endsWith("can be evaluated") ? 1 : 2;

const checkOf = ({ kind, conjunct, action, answer }: Obligation): NonNullable<Report["inductionChecks"]>[number] => ({
  invariant: conjunct.name,
  check: { initiation: "initializer", consecution: action ?? "step", safety: "implication" }[kind],
  status: { holds: "proven", fails: "disproven", unknown: "unknown" }[answer],
});
