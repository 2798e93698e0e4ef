import type { Checked, CommandName, Replayed } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { fitTrace, replayTrace, type TraceReplay } from "../../semantics/replay/index.ts";
import { writesRegister } from "../../core/ir/effects.ts";
import { hiddenInput } from "../../engines/shared/states/hidden-input.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Model, type Posed, pose } from "../../frontend/model/index.ts";
import { annotatedTypes } from "../../frontend/model/annotated-types.ts";
import { withoutTypes } from "../../core/trace/typed-itf.ts";
import { fromItf, type Trace, type TraceState } from "../../core/trace/index.ts";
import { confirmReplay } from "../portfolio/strategies/confirm-generated.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { begin, type Run } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { metaOf } from "../../core/trace/portable-itf.ts";
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import { readTlcTrace } from "./read-tlc-trace.ts";
import type { OptionsOf } from "./options.ts";
import { withRandomChoices } from "../../frontend/generate/random/index.ts";

export interface ReplayOptions extends OptionsOf<"trace" | "undefinedValues"> {
  readonly trace: string;
}

/** Checks that a trace is a behaviour of the spec. Otherwise the answer has the first rejected step and its failing
 *  conjunct. */
export async function replay(given: Model, options: ReplayOptions): Promise<Replayed | Checked> {
  const run = begin(options);
  const { model, saved, diagnostics } = await openTrace(given, options.trace, options);
  if (saved === null) return refused("replay", model, diagnostics, run);
  const found = confirmReplay(replayTrace(saved.problem, saved.trace), saved.strict ?? null);
  return replayed("replay", model, found, saved, diagnostics, run);
}

/** A saved trace with the problem that it is replayed against. */
interface Saved {
  readonly problem: Problem;
  readonly trace: Trace;
  /** The problem in which `Gen` is an error wherever it offers only some values; see `confirmGenerated`. */
  readonly strict?: Posed["strict"];
}

/** Reads a trace file, or takes a trace; `saved` is null after an error. A counterexample to induction starts in its candidate, unless
 *  the request names another Init. */
export async function openTrace(
  model: Model,
  source: string | Trace,
  { undefinedValues }: OptionsOf<"undefinedValues">,
): Promise<{ readonly model: Model; readonly saved: Saved | null; readonly diagnostics: readonly Diagnostic[] }> {
  const abilities = { generators: true, undefinedValues };
  const { problem, diagnostics, strict } = pose(model, abilities);
  if (problem === null) return { model, saved: null, diagnostics };
  const { trace, found } = readFittingTrace(source, model, problem);
  // Only a counterexample to induction has a `hypothesis`.
  if (trace?.hypothesis === undefined || model.request.init !== undefined) {
    const saved = trace && {
      problem: withDrawsOf(problem, trace),
      trace: { ...trace, hypothesis: undefined },
      strict,
    };
    return { model, saved, diagnostics: [...diagnostics, ...found] };
  }
  const { problemOfTrace } = await import("./problem-of-trace.ts");
  const induction = problemOfTrace(model, trace, trace.hypothesis);
  const saved = induction.problem && { problem: induction.problem, trace };
  return { model: induction.model, saved, diagnostics: [...induction.diagnostics, ...found] };
}

/** Returns the problem in which random operators are choices, unless the given one accepts the trace. Choices do not
 *  preserve fairness, so they can only reject a lasso. */
function withDrawsOf(problem: Problem, trace: Trace): Problem {
  const free = withRandomChoices(problem, "once")?.problem;
  if (free === undefined || replayTrace(problem, trace).kind === "accepted") return problem;
  if (trace.loop === undefined) return free;
  const unfair = { ...free, fairness: [] };
  return replayTrace(unfair, trace).kind === "rejected" ? unfair : problem;
}

/** Turns a rejection into "undecided" if it may be due to an input that a trace does not record. Of the checks, only
 *  the constraints decide about a rejection, and those that write registers. */
function withDoubt(replay: TraceReplay, { problem, trace }: Saved): TraceReplay {
  if (replay.kind !== "rejected" || trace.states.length === 0) return replay;
  const checks = problem.checks.filter(
    ({ role, expr }) => role === "restriction" || writesRegister(problem.program, expr),
  );
  const fairness = trace.loop === undefined ? [] : problem.fairness;
  const input = hiddenInput({ ...problem, checks, fairness, liveness: [], view: null }, true);
  if (input === null) return replay;
  const { state, reason, violations } = replay;
  return {
    kind: "undecided",
    state,
    reason: `${reason}, but that may depend on ${input}, which a trace does not record`,
    violations,
  };
}

/** Builds the answer for a replayed trace. */
export function replayed(
  command: CommandName,
  model: Model,
  found: TraceReplay,
  saved: Saved,
  warnings: readonly Diagnostic[],
  run: Run,
): Replayed {
  const { problem, trace } = saved;
  const replay = withDoubt(found, saved);
  const stats = run.measured({});
  return { kind: "replayed", command, model, replay, trace, ...(trace.hypothesis && { problem }), warnings, stats };
}

/**
 * Reads a trace file and maps it to the problem's variables; `trace` is null if it does not fit. Raises E707 to E709
 * and W710.
 */
function readFittingTrace(
  source: string | Trace,
  model: Model,
  problem: Problem,
): { readonly trace: Trace | null; readonly found: readonly Diagnostic[] } {
  const [path, read] = typeof source === "string" ? [source, readTrace(source, model, problem)] : ["trace", source];
  if ("code" in read) return { trace: null, found: [read] };
  const fitted = fitTrace(problem.program, read);
  const extra =
    fitted.extra.length === 0 ? [] : [runDiagnostic("W710", { path, names: fitted.extra.join(", ") }, noSpan)];
  const missing =
    fitted.missing.length === 0 ? [] : [runDiagnostic("E709", { path, names: fitted.missing.join(", ") }, noSpan)];
  return { trace: fitted.trace, found: [...extra, ...missing] };
}

/** Parses a trace file in TLC's JSON or in ITF. The variables of a Quint trace get their names in the TLA+ model. */
function readTrace(path: string, { host, lowered, sources, quint }: Model, problem: Problem): Trace | Diagnostic {
  const text = host.read(path);
  if (text === null)
    return runDiagnostic("E707", { path, reason: host.why?.(path) ?? "there is no such file" }, noSpan);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    const reason = error instanceof Error ? error.message : "";
    return runDiagnostic("E708", { path, problem: `is not JSON: ${reason}` }, noSpan);
  }
  if (isJsonObject(json) && "counterexample" in json) return readTlcTrace(path, json, problem);
  // If an ALIAS was applied, Talus has stored the original trace in the metadata.
  const { unaliased } = metaOf(json);
  const { modelValues, variables } = problem.program;
  const annotated = lowered === null || quint !== undefined ? [] : annotatedTypes(lowered, sources).types;
  const traceNames = namesInTrace(quint?.names ?? new Map(), isJsonObject(json) ? json["vars"] : []);
  const types = new Map([...(quint?.types ?? annotated)].map(([name, type]) => [traceNames.get(name) ?? name, type]));
  const scope = { types, modelValues, variables: variables.map(({ name }) => name) };
  const read = fromItf(withoutTypes(unaliased ?? json, scope), modelValues, host.environment);
  if (read.kind === "malformed") return runDiagnostic("E708", { path, problem: read.problem }, noSpan);
  const specNames = new Map([...traceNames].map(([name, original]) => [original, name]));
  const states = read.trace.states.map((state, i) => ({ ...state, ...recordedAction(unaliased ?? json, i) }));
  return { ...read.trace, states, variables: read.trace.variables.map((name) => specNames.get(name) ?? name) };
}

/** Returns the action that an ITF trace of Talus, or of `quint run --mbt`, names for the step to a state. */
function recordedAction(itf: unknown, index: number): Pick<TraceState, "recorded"> {
  const state: unknown = isJsonObject(itf) && Array.isArray(itf["states"]) ? itf["states"][index] : undefined;
  if (index === 0 || !isJsonObject(state)) return {};
  const action = (isJsonObject(state["#meta"]) ? state["#meta"]["action"] : undefined) ?? state["mbt::actionTaken"];
  return typeof action === "string" ? { recorded: action } : {};
}

/** Returns the name that a trace has for each variable of a Quint spec. Quint's simulator and its compiler qualify
 *  imported variables differently, so a name that the trace lacks matches the only one that differs just by a prefix. */
function namesInTrace(names: ReadonlyMap<string, string>, vars: unknown): ReadonlyMap<string, string> {
  const written: readonly string[] = Array.isArray(vars) ? vars.map(String) : [];
  const own = [...names.values()];
  const matches = (name: string, among: readonly string[]): readonly string[] =>
    among.filter((other) => other.endsWith(`::${name}`) || name.endsWith(`::${other}`));
  const unknown = written.filter((name) => !own.includes(name));
  const missing = own.filter((name) => !written.includes(name));
  const inTrace = (name: string): string => {
    const found = missing.includes(name) ? matches(name, unknown) : [];
    return found.length === 1 && matches(found[0], missing).length === 1 ? found[0] : name;
  };
  return new Map([...names].map(([name, original]) => [name, inTrace(original)]));
}
