// The supervised half of `talus quint verify`. Scripts match Quint's lines, so their wording is fixed.
import { headline, isCounterexample, type Verdict } from "../../commands/answer/index.ts";
import { satisfiesChecks } from "../../commands/api/quint-queries.ts";
import { plural } from "../../base/format-count.ts";
import { type Diagnostic, renderDiagnostics, type Sources } from "../../core/diagnostic/index.ts";
import { toItf, type Trace } from "../../core/trace/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readText } from "../../frontend/model/read-text.ts";
import { Rejection, type Selection } from "../../frontend/quint/index.ts";
import { stopwatch } from "../../runtime/index.ts";
import type { Outcome, Passed } from "../apalache/find-outcome.ts";
import type { Session } from "../cli/drop-ins.ts";
import { UsageError } from "../cli/usage-error.ts";
import { OutputError, writeOutput } from "../cli/write-output.ts";
import type { VerifyRequest } from "./arguments.ts";
import { formulasIn, never, type OpenSpec, openSpec } from "./open-spec.ts";
import { itfText, type Literal, statesOf, traceText } from "./quint-trace.ts";
import { searchBackend, searchGoals } from "./search-backend.ts";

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
}

/** The least verbosity at which each kind of line is printed. */
const levels = { result: 1, detail: 2, tlc: 3 } as const;

/** Everything that the steps of one run share. */
interface Run {
  readonly request: VerifyRequest;
  readonly session: Session;
  readonly spec: OpenSpec;
  readonly warnings: Set<string>;
  readonly print: (level: keyof typeof levels, line: string) => void;
  /** Prints a result with the time that it took. */
  readonly announce: (result: string) => void;
}

/** Runs a `quint verify` command line: emits Quint's standard output, and writes the ITF file. */
export async function runVerify(request: VerifyRequest, session: Session): Promise<Report> {
  try {
    const spec = await openSpec(request);
    const errors = spec.unknownNames.map((name) => `error: [QNT404] Name '${name}' not found`);
    if (errors.length > 0) return { status: "failure", message: "Argument error", errors };
    const warnings = new Set(spec.falseAssumptions().map((name) => `warning: the assumption ${name} is false`));
    const elapsed = stopwatch();
    const print: Run["print"] = (level, line) => {
      if (request.verbosity >= levels[level]) session.emit(`${line}\n`);
    };
    const announce = (result: string): void => print("result", `${result} (${Math.round(elapsed() * 1000)}ms).`);
    const run: Run = { request, session, spec, warnings, print, announce };
    const { inductiveInvariant } = request;
    const report = await (inductiveInvariant === undefined ? verify(run) : induct(inductiveInvariant, run));
    return { ...report, main: spec.main, invariants: spec.invariants, warnings: [...warnings] };
  } catch (error) {
    if (error instanceof Rejection) return invalid([error.diagnostic], sourceOf(error.diagnostic));
    if (error instanceof UsageError || error instanceof OutputError)
      return { status: "failure", message: error.message };
    throw error;
  }
}

const sourceOf = ({ span: { file } }: Diagnostic): Sources =>
  new Map(file === "" ? [] : [[file, readText(file).text ?? ""]]);

const rendered = (diagnostics: readonly Diagnostic[], sources: Sources): readonly string[] =>
  diagnostics.map((diagnostic) => renderDiagnostics([diagnostic], sources, { color: false }));

function invalid(diagnostics: readonly Diagnostic[], sources: Sources): Report {
  const errors = rendered(
    diagnostics.filter(({ severity }) => severity === "error"),
    sources,
  );
  return { status: "failure", message: "the spec cannot be checked", errors };
}

/** These concern `quint run`, the generated module and configuration, or steps beyond the bound. */
const irrelevantWarnings = ["W299", "W310", "W365", "W731"];

interface Searched {
  readonly model: Model;
}

/** `length` replaces `--max-steps`. */
async function search(selection: Selection, run: Run, length?: number): Promise<Outcome & Searched> {
  const { request, spec, session, print } = run;
  const { model } = spec.translate(selection);
  const backend = length === undefined ? request.backend : { ...request.backend, length };
  const outcome = await searchBackend(model, backend, { ...session, emit: (text) => print("tlc", text.slice(0, -1)) });
  const warnings = outcome.warnings.filter(
    ({ code, severity }) => severity !== "error" && !irrelevantWarnings.includes(code),
  );
  for (const text of rendered(warnings, model.sources)) run.warnings.add(text);
  return { ...outcome, model };
}

/** Checks the reachable states. An `--observation` ends the search like a violation, which takes precedence over it. */
async function verify(run: Run): Promise<Report> {
  const { request, spec, announce } = run;
  const { observations, temporal } = request;
  const invariants = [...spec.invariants, ...observations.map(never)];
  if (invariants.length === 0 && temporal === undefined && !request.searchesObservations)
    run.warnings.add("warning: no invariant or temporal property is checked; name one with --invariant or --temporal");
  const outcome = await search({ invariants, properties: temporal === undefined ? [] : [temporal] }, run);
  if (outcome.kind === "passed") {
    if (observations.length === 0) return searchObservations(outcome, run);
    announce(`[not observed] ${unreachedText(observations, request)}`);
    return { status: "not observed", message: `Observation${observations.length > 1 ? "s" : ""} not reached` };
  }
  const [verdict] = outcome.failures;
  if (verdict.kind !== "violated" || invariants.length === 0) return reportFailure(verdict, [], outcome.model, run);
  const { satisfied, violated } = spec.evaluate(invariants, verdict.trace);
  const reached = observations.filter((observation) => violated.includes(never(observation)));
  const own = spec.invariants.filter((invariant) => violated.includes(invariant));
  if (reached.length === 0 || !spec.invariants.every((invariant) => satisfied.includes(invariant)))
    return reportFailure(verdict, own, outcome.model, run);
  if (temporal !== undefined && !satisfiesChecks(spec.translate({ properties: [temporal] }).model, verdict.trace))
    return reportFailure(verdict, [], outcome.model, run);
  const trace = showTrace(verdict.trace, outcome.model, run);
  announce(`[observed] Observed ${reached.join(", ")}, which stopped the run`);
  return { status: "observed", trace, reached };
}

function unreachedText(observations: readonly string[], { backend }: VerifyRequest): string {
  const subject =
    backend.kind === "tlc" ? "No reachable state satisfies" : `No trace of up to ${backend.length} steps reached`;
  return `${subject} ${observations.join(", ")}`;
}

/** Reports a success, once `--search-observations` has an answer for each observation. */
async function searchObservations(outcome: Passed & Searched, run: Run): Promise<Report> {
  const { request, spec, session, print } = run;
  const { observations } = spec;
  if (observations.length === 0) return reportSuccess(outcome, run);
  if (!request.searchesObservations) {
    const report = reportSuccess(outcome, run);
    print("detail", `Use --search-observations to search for the observations ${observations.join(", ")}.`);
    return report;
  }
  const { model, names } = spec.translate({}, observations);
  const found = await searchGoals(model, names, request.backend, session);
  if ("kind" in found) {
    const failure = reportFailure(found, [], model, run);
    return { ...failure, message: `observation search failed: ${failure.message}` };
  }
  const report = reportSuccess(outcome, run);
  const unreached = observations.filter((_, i) => !found[i]);
  if (unreached.length > 0) print("result", `[warning] ${unreachedText(unreached, request)}.`);
  print("detail", "Observations:");
  for (const [i, name] of observations.entries()) print("detail", `${name} was ${found[i] ? "" : "not "}observed`);
  return { ...report, reached: observations.filter((_, i) => found[i]) };
}

/** Runs Quint's bounded searches for initiation, consecution and safety. `talus induct` would accept more candidates,
 *  because it adds inferred types. */
async function induct(candidate: string, run: Run): Promise<Report> {
  const { request, spec, print } = run;
  const subject = `the inductive invariant '${candidate}'`;
  const [own, count] = [[candidate], spec.invariants.length > 0 ? 3 : 2];
  const phases = [
    { claim: `${subject} holds in the initial state(s) defined by '${request.init}'`, invariants: own, length: 0 },
    { claim: `'${request.step}' preserves ${subject}`, initialStates: own, invariants: own, length: 1 },
    {
      claim: `${subject} implies '${spec.invariants.join(" and ")}'`,
      initialStates: own,
      invariants: spec.invariants,
      length: 0,
    },
  ];
  const { model, names } = spec.translate({}, [candidate, ...spec.invariants].flatMap(formulasIn));
  if (names.some((name) => (model.lowered?.find(name)?.level ?? 0) > 1))
    throw new UsageError("with --inductive-invariant, each invariant must be a state predicate");
  for (let phase = 1; ; phase++) {
    const { claim, length, ...selection } = phases[phase - 1];
    print("detail", `> [${phase}/${count}] Checking whether ${claim}...`);
    const outcome = await search(selection, run, length);
    if (outcome.kind === "failed") {
      const [verdict] = outcome.failures;
      const message = phase > 1 ? unassignedMessage(verdict) : undefined;
      if (message !== undefined) return { status: "failure", message };
      const violated =
        phase === 3 && verdict.kind === "violated" ? spec.evaluate(spec.invariants, verdict.trace).violated : [];
      return reportFailure(verdict, violated, outcome.model, run);
    }
    if (phase === count) return reportSuccess(outcome, run);
  }
}

/** Returns Quint's message if the candidate reads a variable before it gives it a domain. */
function unassignedMessage(verdict: Verdict): string | undefined {
  if (verdict.kind !== "evaluation-error" || verdict.diagnostic.code !== "E519" || verdict.trace.states.length > 0)
    return undefined;
  const [x] = verdict.diagnostic.message.split(" ");
  const remedy = `either \`${x} == <expr>\` or \`${x}.in(<set>)\` before doing anything else with \`${x}\``;
  return `${x} is used before it is assigned. You need to have ${remedy} in your predicate.`;
}

/** Only this function prints [ok]. */
function reportSuccess({ caveat, model }: Passed & Searched, { request: { backend }, print, announce }: Run): Report {
  announce("[ok] No violation found");
  if (backend.kind === "apalache") {
    if (caveat !== "") print("detail", `No error was found${caveat}.`);
    if ((model.config?.properties.length ?? 0) > 0)
      print(
        "detail",
        `Only lassos of up to ${plural(backend.length, "step")} were searched; --backend tlc searches all behaviours.`,
      );
    print("detail", "You may increase --max-steps.\nUse --verbosity to produce more (or less) output.");
  }
  return { status: "ok" };
}

function reportFailure(verdict: Verdict, violated: readonly string[], model: Model, run: Run): Report {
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
function showTrace(trace: Trace, model: Model, { request, print }: Run): readonly Literal[] {
  const itf = toItf(trace, { source: request.spec }, model);
  const states = statesOf(itf);
  print("detail", traceText(states, request.width));
  if (request.outItf !== undefined) writeOutput(request.outItf, [itfText(itf)]);
  return states;
}
