// The supervised half of `talus quint verify`. Scripts match Quint's lines, so their wording is fixed.
import type { Verdict } from "../../commands/answer/index.ts";
import { satisfiesChecks } from "../../commands/api/quint-queries.ts";
import type { GraphSize } from "../../commands/api/searched-graph.ts";
import { plural } from "../../base/format-count.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import { readText } from "../../frontend/model/read-text.ts";
import { Rejection } from "../../frontend/quint/index.ts";
import { stopwatch } from "../../runtime/index.ts";
import type { Passed } from "../apalache/find-outcome.ts";
import type { Session } from "../cli/drop-ins.ts";
import { UsageError } from "../cli/usage-error.ts";
import { OutputError } from "../cli/write-output.ts";
import type { VerifyRequest } from "./arguments.ts";
import { formulasIn, never, openSpec } from "./open-spec.ts";
import { runVeilCheck } from "./run-veil-check.ts";
import { searchGoals } from "./search-backend.ts";
import {
  announceSuccess,
  expectStatePredicates,
  invalid,
  levels,
  phaseLines,
  type Report,
  reportFailure,
  type Run,
  search,
  type Searched,
  showTrace,
} from "./verify-steps.ts";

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
    const { inductiveInvariant, backend } = request;
    const symbolic = backend.kind === "veil" ? await runVeilCheck(backend, run) : null;
    const report =
      symbolic ?? (await (inductiveInvariant === undefined ? verify(run) : induct(inductiveInvariant, run)));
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

/** Checks the reachable states. An `--observation` ends the search like a violation, which takes precedence over it. */
async function verify(run: Run): Promise<Report> {
  const { request, spec, announce } = run;
  const { observations, temporal } = request;
  const invariants = [...spec.invariants, ...observations.map(never)];
  if (invariants.length === 0 && temporal === undefined && !request.searchesObservations)
    run.warnings.add("warning: no invariant or temporal property is checked; name one with --invariant or --temporal");
  if (request.stateConstraints.length > 0) {
    const { model, names } = spec.translate({ within: [] }, request.stateConstraints);
    expectStatePredicates(model, names, "state-constraints", "constraint");
  }
  const outcome = await search({ invariants, properties: temporal === undefined ? [] : [temporal] }, run);
  if (outcome.kind === "passed") {
    const graph = request.backend.kind === "veil" ? outcome.graph : undefined;
    const counts = graph === undefined ? {} : reportGraph(graph, run);
    if (observations.length === 0) return { ...(await searchObservations(outcome, run)), ...counts };
    announce(`[not observed] ${unreachedText(observations, request)}`);
    return {
      status: "not observed",
      message: `Observation${observations.length > 1 ? "s" : ""} not reached`,
      ...counts,
    };
  }
  const [verdict] = outcome.failures;
  if (verdict.kind !== "violated" || invariants.length === 0) return reportFailure(verdict, [], outcome.model, run);
  const { satisfied, violated } = spec.evaluate(invariants, verdict.trace);
  const reached = observations.filter((observation) => violated.includes(never(observation)));
  const own = spec.invariants.filter((invariant) => violated.includes(invariant));
  if (reached.length === 0 || !spec.invariants.every((invariant) => satisfied.includes(invariant)))
    return {
      ...reportFailure(verdict, own, outcome.model, run),
      ...(request.backend.kind === "veil" && { violated: own }),
    };
  if (temporal !== undefined && !satisfiesChecks(spec.translate({ properties: [temporal] }).model, verdict.trace))
    return reportFailure(verdict, [], outcome.model, run);
  const trace = showTrace(verdict.trace, outcome.model, run);
  announce(`[observed] Observed ${reached.join(", ")}, which stopped the run`);
  return { status: "observed", trace, reached };
}

/** Prints the size of the state graph, and returns it as the fields of `--out`. */
function reportGraph({ states, transitions, diameter }: GraphSize, { print }: Run): Partial<Report> {
  print("detail", `[Talus] Explored ${states} states and ${transitions} transitions, with a diameter of ${diameter}.`);
  return { exploredStates: states, exploredTransitions: transitions, diameter };
}

function unreachedText(observations: readonly string[], { backend }: VerifyRequest): string {
  const subject =
    backend.kind === "apalache"
      ? `No trace of up to ${plural(backend.length, "step")} reached`
      : "No reachable state satisfies";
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
  const [own, lines] = [[candidate], phaseLines(candidate, run)];
  const phases = [
    { invariants: own, length: 0 },
    { initialStates: own, invariants: own, length: 1 },
    { initialStates: own, invariants: spec.invariants, length: 0 },
  ];
  const { model, names } = spec.translate({}, [candidate, ...spec.invariants].flatMap(formulasIn));
  expectStatePredicates(model, names, "inductive-invariant");
  for (let phase = 1; ; phase++) {
    const { length, ...selection } = phases[phase - 1];
    print("detail", lines[phase - 1]);
    const backend = { ...request.backend, length };
    const outcome = await search(selection, run, backend);
    if (outcome.kind === "failed") {
      const [verdict] = outcome.failures;
      const message = phase > 1 ? unassignedMessage(verdict) : undefined;
      if (message !== undefined) return { status: "failure", message };
      const violated =
        phase === 3 && verdict.kind === "violated" ? spec.evaluate(spec.invariants, verdict.trace).violated : [];
      return reportFailure(verdict, violated, outcome.model, run);
    }
    if (phase === lines.length) return reportSuccess(outcome, run);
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

function reportSuccess({ success, caveat, model }: Passed & Searched, run: Run): Report {
  const {
    print,
    request: { backend },
  } = run;
  announceSuccess(success, run);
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
