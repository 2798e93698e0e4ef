import * as paths from "../../analysis/symbolic-path/index.ts";
import { withChosenDraws, withoutDraws } from "../../analysis/trace-validation/draws.ts";
import { hasLoggedValues } from "../../analysis/trace-validation/logged-values.ts";
import { RecordedCalls } from "../../analysis/trace-validation/recorded-calls.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { fromJavaScript, isObject, type LogLine, type Observed } from "../../core/log/index.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { Budget } from "../../runtime/index.ts";
import { omissionOfModel } from "./omission-of-model.ts";
import type { OptionsOf } from "./options.ts";

/** `timeoutSeconds` limits each operation. */
export type SymbolicPathOptions = Pick<OptionsOf<"undefinedValues">, "undefinedValues" | "timeoutSeconds" | "signal">;

/** The result of checking an invariant on a path. */
export type PathCheck =
  | { readonly status: "holds" }
  | { readonly status: "violated"; readonly trace: Trace }
  | { readonly status: "unknown" | "error"; readonly reason: string };

/** All behaviours that fit some steps and observations. It never changes: each operation returns another path. */
export interface SymbolicPath {
  /** "possible": a replayed behaviour fits. "impossible": none fits. "unknown": a limit was reached. "error": the model or
   *  an operation is invalid, or an evaluation error keeps Talus from deciding. */
  readonly status: "possible" | "impossible" | "unknown" | "error";
  /** The cause of "unknown" or "error". */
  readonly reason: string | null;
  /** Appends a step of the named action, by default of Next. The arguments are written as in a log. */
  take(action?: string, args?: Observed): Promise<SymbolicPath>;
  /** Keeps the behaviours whose last state has these values, which are written as in a log and may be partial. */
  observe(values: Readonly<Record<string, Observed>>): Promise<SymbolicPath>;
  /** One of the behaviours; null unless the path is possible. Later operations keep its values while they fit. */
  example(): Trace | null;
  /** Checks a definition without parameters in the last state or, if it has primes, on the last step. */
  check(invariant: string): Promise<PathCheck>;
}

/** The part of a path that all its extensions share. */
interface Family {
  readonly model: Model;
  readonly problem: Problem;
  readonly calls: RecordedCalls;
  readonly extend: (path: paths.SymbolicPath, moves: readonly paths.Move[]) => Promise<paths.SymbolicPath>;
}

/** Runs an operation of a path with the global state that its model needs. */
export type Call = <T>(work: () => T) => T;

/** Returns the path of all initial states. Constraints are ignored, as in `trace`. */
export async function symbolicPath(
  model: Model,
  options: SymbolicPathOptions = {},
  call: Call = (work) => work(),
): Promise<SymbolicPath> {
  const posed = pose(model, { generators: true, undefinedValues: options.undefinedValues });
  const problem = posed.problem && withChosenDraws(posed.problem);
  if (problem?.init == null || problem.next === null) {
    const error = posed.diagnostics.find(({ severity }) => severity === "error");
    return failed(`the model is invalid: ${error?.message ?? "it has no Init and Next"}`);
  }
  const calls = new RecordedCalls(problem.program, problem.init, problem.next);
  const solver = new paths.PathSolver();
  const extend: Family["extend"] = (path, moves) => {
    const budget = new Budget(options);
    return call(() => solver.run(paths.extend(path, moves, { budget }), budget));
  };
  const start = paths.withDoubt(paths.startPath({ ...problem, program: calls.program }), omissionOfModel(model, posed));
  return handleOf({ model, problem, calls, extend }, await extend(start, [{ kind: "step", action: calls.init }]), 0);
}

function failed(reason: string): SymbolicPath {
  const path: SymbolicPath = {
    status: "error",
    reason,
    take: async () => path,
    observe: async () => path,
    example: () => null,
    check: async () => ({ status: "error", reason }),
  };
  return path;
}

const emptyLine: LogLine = { file: "", line: 0, action: null, arguments: null, process: null, clock: null, values: {} };

function handleOf(family: Family, path: paths.SymbolicPath, steps: number): SymbolicPath {
  const { problem, calls, extend } = family;
  return {
    status: path.kind === "unknown" && path.error !== undefined ? "error" : path.kind,
    reason: path.kind === "unknown" ? path.reason : null,
    async take(action, args = null) {
      if (action === undefined && args !== null) return failed("arguments need the name of an action");
      if (action === undefined)
        return handleOf(family, await extend(path, [{ kind: "step", action: calls.next }]), steps + 1);
      const converted = fromJavaScript(args);
      if ("problem" in converted) return failed(`the list of arguments ${converted.problem}`);
      const line = { ...emptyLine, action, arguments: converted.json };
      const named = calls.stepsOf(line);
      if (named.signatures.length === 0 && named.doubt === null) return failed(`the spec has no action '${action}'`);
      const moves: readonly paths.Move[] = [
        { kind: "step", action: named.action },
        { kind: "assume", condition: calls.hasArguments(line) },
      ];
      return handleOf(family, await extend(paths.withDoubt(path, named.doubt), moves), steps + 1);
    },
    async observe(observed) {
      const converted = fromJavaScript(observed);
      if ("problem" in converted) return failed(`the observation ${converted.problem}`);
      const values = converted.json;
      if (!isObject(values)) return failed("the observation is not an object");
      const stranger = Object.keys(values).find((name) => problem.program.variables.every((v) => v.name !== name));
      if (stranger !== undefined) return failed(`the spec has no variable '${stranger}'`);
      const condition = hasLoggedValues(problem, { ...emptyLine, values });
      return handleOf(family, await extend(path, [{ kind: "assume", condition }]), steps);
    },
    example: () => (path.kind === "possible" ? traceOf(family, path) : null),
    check: (invariant) => checked(family, path, invariant, steps),
  };
}

async function checked(family: Family, path: paths.SymbolicPath, name: string, steps: number): Promise<PathCheck> {
  const found = family.model.lowered?.find(name);
  if (found == null || found.parameters.length > 0 || found.level > 2)
    return { status: "error", reason: `the spec has no state or action predicate '${name}'` };
  if (found.level === 2 && steps === 0) return { status: "error", reason: `${name} has primes, but there is no step` };
  const expr: Expr = family.problem.program.definitions[found.id].body;
  const condition = paths.hasTruth(expr, false, found.level === 2 ? "step" : "state");
  const violating = await family.extend(path, [{ kind: "assume", condition }]);
  if (violating.kind === "impossible") return { status: "holds" };
  if (violating.kind === "possible") return { status: "violated", trace: traceOf(family, violating) };
  return { status: violating.error === undefined ? "unknown" : "error", reason: violating.reason };
}

function traceOf({ problem, calls }: Family, { witness }: paths.PossiblePath): Trace {
  const states = paths.statesOf(witness).map((state) => ({
    ...state,
    values: calls.visible(state.values),
    action: calls.labelIn(state.values) ?? (state.action && withoutDraws(state.action)),
  }));
  return { variables: problem.program.variables.map(({ name }) => name), states };
}
