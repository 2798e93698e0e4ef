// The steps that all modes of `talus quint verify` share. Scripts match Quint's lines, so their wording is fixed.
import { headline, isCounterexample, type NoError, type Verdict } from "../../commands/answer/index.ts";
import { routesAlong } from "../../commands/api/quint-queries.ts";
import { withMbtVariables } from "../../commands/report/test-itf.ts";
import { type Diagnostic, renderDiagnostics, type Sources } from "../../core/diagnostic/index.ts";
import { toItf, type Trace } from "../../core/trace/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Selection } from "../../frontend/quint/index.ts";
import type { Outcome } from "../apalache/find-outcome.ts";
import type { Session } from "../cli/drop-ins.ts";
import { UsageError } from "../cli/usage-error.ts";
import { writeOutput } from "../cli/write-output.ts";
import type { VerifyRequest } from "./arguments.ts";
import type { OpenSpec } from "./open-spec.ts";
import { itfText, type Literal, statesOf, traceText } from "./quint-trace.ts";
import { searchBackend } from "./search-backend.ts";

/** The result of a run, in the fields of Quint's `--out`. */
export interface Report {
  readonly status: "ok" | "observed" | "not observed" | "violation" | "failure";
  /** The last line of an unsuccessful run. */
  readonly message?: string;
  readonly errors?: readonly string[];
  readonly warnings?: readonly string[];
  readonly trace?: readonly Literal[];
  readonly reached?: readonly string[];
  readonly main?: string;
  readonly invariants?: readonly string[];
  /** These are only for `--backend veil`. */
  readonly exploredStates?: number;
  readonly exploredTransitions?: number;
  readonly diameter?: number;
  readonly violated?: readonly string[];
  readonly symbolic?: readonly { readonly invariant: string; readonly status: string; readonly steps?: number }[];
  readonly synthesis?: { readonly invariant: string; readonly outcome: "invariant" | "counterexample" | "none" };
  readonly inductionChecks?: readonly { readonly invariant: string; readonly check: string; readonly status: string }[];
  readonly addedInvariants?: readonly string[] | undefined;
}

/** The least verbosity at which each kind of line is printed. */
export const levels = { result: 1, detail: 2, tlc: 3 } as const;

/** Everything that the steps of one run share. */
export interface Run {
  readonly request: VerifyRequest;
  readonly session: Session;
  readonly spec: OpenSpec;
  readonly warnings: Set<string>;
  readonly print: (level: keyof typeof levels, line: string) => void;
  /** Prints a result with the time that it took. */
  readonly announce: (result: string) => void;
}

const rendered = (diagnostics: readonly Diagnostic[], sources: Sources): readonly string[] =>
  diagnostics.map((diagnostic) => renderDiagnostics([diagnostic], sources, { color: false }));

/** Reports the errors of a spec that cannot be checked. */
export function invalid(diagnostics: readonly Diagnostic[], sources: Sources): Report {
  const errors = rendered(
    diagnostics.filter(({ severity }) => severity === "error"),
    sources,
  );
  return { status: "failure", message: "the spec cannot be checked", errors };
}

/** These concern `quint run`, the generated module and configuration, or steps beyond the bound. */
const irrelevantWarnings = ["W299", "W310", "W365", "W731"];

export interface Searched {
  readonly model: Model;
}

/** Searches the selected model with a backend. */
export async function search(
  selection: Selection,
  run: Run,
  backend = run.request.backend,
): Promise<Outcome & Searched> {
  const { spec, session, print } = run;
  const { model } = spec.translate(selection);
  const outcome = await searchBackend(model, backend, { ...session, emit: (text) => print("tlc", text.slice(0, -1)) });
  addWarnings(outcome.warnings, model, run);
  return { ...outcome, model };
}

/** Keeps the warnings that concern a user of Quint. */
export function addWarnings(all: readonly Diagnostic[], { sources }: Model, run: Run): void {
  const warnings = all.filter(({ code, severity }) => severity !== "error" && !irrelevantWarnings.includes(code));
  for (const text of rendered(warnings, sources)) run.warnings.add(text);
}

/** Prints the line `[ok]`, which only a success earns. Throws `UsageError` if an assumption of any module is false. */
export function announceSuccess(_: NoError, { announce, spec }: Run, claim = "No violation found"): void {
  const [name] = spec.falseAssumptions();
  if (name !== undefined) {
    announce("[failure] Found an error in the spec");
    throw new UsageError(
      `the assumption ${name} is false; Quint passes, since it checks only those of the main module`,
    );
  }
  announce(`[ok] ${claim}`);
}

/** Throws `UsageError` unless each of these definitions is a state predicate. `flag` has asked for them. */
export function expectStatePredicates(
  { lowered }: Model,
  names: readonly string[],
  flag: string,
  noun = "invariant",
): void {
  if (names.some((name) => (lowered?.find(name)?.level ?? 0) > 1))
    throw new UsageError(`with --${flag}, each ${noun} must be a state predicate`);
}

/** Returns the claims of `--inductive-invariant`: initiation, consecution and, if there are invariants, safety. */
export function phaseLines(candidate: string, { request, spec }: Run): readonly string[] {
  const subject = `the inductive invariant '${candidate}'`;
  const claims = [
    `${subject} holds in the initial state(s) defined by '${request.init}'`,
    `'${request.step}' preserves ${subject}`,
    ...(spec.invariants.length === 0 ? [] : [`${subject} implies '${spec.invariants.join(" and ")}'`]),
  ];
  return claims.map((claim, i) => `> [${i + 1}/${claims.length}] Checking whether ${claim}...`);
}

/** Prints a verdict other than a success, with its trace and the `violated` invariants. */
export function reportFailure(verdict: Verdict, violated: readonly string[], model: Model, run: Run): Report {
  if (verdict.kind === "error") return invalid(verdict.diagnostics, model.sources);
  const trace = isCounterexample(verdict) ? showTrace(verdict.trace, model, run) : undefined;
  if (verdict.kind === "violated" || verdict.kind === "deadlock") {
    run.announce("[violation] Found an issue");
    for (const invariant of violated) run.print("result", `  ❌ ${invariant}`);
    return {
      status: "violation",
      message: verdict.kind === "deadlock" ? "reached a deadlock" : "found a counterexample",
      trace,
    };
  }
  run.announce(`[failure] ${verdict.kind === "unknown" ? "The result is unknown" : "Found an error in the spec"}`);
  const errors = rendered("diagnostic" in verdict ? [verdict.diagnostic] : [], model.sources);
  return { status: "failure", message: headline(verdict, { brief: true, numbersSteps: true }), errors, trace };
}

/** Prints a trace, writes it to `--out-itf`, and returns its states. */
export function showTrace(trace: Trace, model: Model, { request, print, warnings }: Run): readonly Literal[] {
  const plain = toItf(trace, { source: request.spec }, model);
  const wantsMbt = request.isMbt && plain.loop === undefined; // as in Quint, a lasso has no such variables
  const routes = wantsMbt ? routesAlong(model, trace) : undefined;
  if (wantsMbt && routes === undefined) warnings.add("warning: --mbt: the choices of this trace were not found again");
  const itf = routes === undefined ? plain : withMbtVariables(plain, routes, model);
  const states = statesOf(itf);
  print("detail", traceText(states, request.width));
  if (request.outItf !== undefined) writeOutput(request.outItf, [itfText(itf)]);
  return states;
}
