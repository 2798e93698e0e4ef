import { certificateConfig } from "../../certificate/validate/certificate-config.ts";
import { directoryOf, inDirectory } from "../../base/path.ts";
import type { Config } from "../../frontend/config/config.ts";
import { hasErrors } from "../../core/diagnostic/index.ts";
import type { Scope } from "../../transforms/liveness-to-safety/expression-text.ts";
import { type Monitor, monitorsOf, NoMonitor } from "../../transforms/liveness-to-safety/monitor.ts";
import { monitorDifference } from "../../transforms/liveness-to-safety/monitor-difference.ts";
import type { Certificate } from "../../certificate/invariant/certificate-module.ts";
import { createEvaluator } from "../../eval/explicit/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { isGuess } from "../../frontend/generate/index.ts";
import { problemDifference } from "../../core/ir/problem-difference.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { type Model, type ModelRequest, pose, takenNames, writtenExpressions } from "../../frontend/model/index.ts";

/** A spec with the monitor for one of its properties, read from text. */
export interface WatchedModel {
  readonly monitor: Monitor;
  /** What has to be proved; the program has the name of the spec, which certificates extend. */
  readonly problem: Problem;
  /** All that stands in a module of the monitor, besides the spec that it extends. */
  readonly lines: readonly string[];
  /** The same with more lines; null where they cannot be read, or change the problem. */
  readonly withLines: (
    more: readonly string[],
  ) => (Pick<WatchedModel, "problem"> & Pick<Model, "sources"> & { readonly lowered: Lowered }) | null;
  /** Names that are taken in such a module. */
  readonly names: readonly string[];
  /** The configuration of a module that has `lines` and an inductive invariant. */
  readonly configOf: (certificate: Pick<Certificate, "constants" | "invariant" | "property">) => string;
  readonly request: ModelRequest;
}

/** The monitors for a property, each read again and compared with what the spec says. Throws NoMonitor, NotCheckable and
 *  EvaluationError. */
export async function watchedModels(
  model: Model,
  problem: Problem,
  property: NamedExpr,
): Promise<readonly WatchedModel[]> {
  // a monitor repeats the text of the spec, which is not that of a mutant
  if (model.lowered === null || model.request.mutation !== undefined) throw unwritable();
  // nor that of an action whose Guess has become a quantifier
  if (problem.program.definitions.some(isGuess)) throw unwritable();
  const taken = new Set([...takenNames(model), ...lowerCaseWords(model)]);
  const variables = problem.program.variables.map((v) => v.name);
  const spec: Scope = { lowered: model.lowered, sources: model.sources, variables, taken };
  const { readModel } = await import("../../frontend/model/read-model.ts"); // with the parser
  const monitors = monitorsOf(problem, property, spec, createEvaluator(problem.program));
  const written = writtenExpressions(model);
  const request: ModelRequest = { spec: model.files.spec, libraries: model.request.libraries };
  return monitors.map((monitor) => {
    const lines = [...written.definitions, ...monitor.lines];
    const { init, next, goal } = monitor.names;
    const config = written.config === null ? null : { ...written.config, ...withoutChecks };
    const configOf: WatchedModel["configOf"] = (certificate) => {
      const invariants = certificate.invariant === goal ? [] : [goal];
      return certificateConfig(certificate, config, { init, next, invariants, checkDeadlock: false }, []);
    };
    const name = `${model.name}_watched`;
    const files = { spec: beside(model, `${name}.tla`), config: beside(model, `${name}.cfg`) };
    const readLines = (all: readonly string[]): Model => {
      const texts = {
        [files.spec]: [`---- MODULE ${name} ----`, `EXTENDS ${model.name}`, ...all, "====", ""].join("\n"),
        [files.config]: configOf({ constants: [], invariant: goal, property: null }),
      };
      return readModel({ ...request, ...files }, memoryHost(texts, model.host));
    };
    const posed = (one: Model): ReturnType<WatchedModel["withLines"]> => {
      const { problem: found } = pose(one);
      if (found === null || one.lowered === null || hasErrors(one.diagnostics)) return null;
      return {
        problem: { ...found, program: { ...found.program, name: model.name } },
        lowered: one.lowered,
        sources: one.sources,
      };
    };
    const watched = posed(readLines(lines));
    if (watched === null) throw unwritable();
    const difference = monitorDifference(problem, monitor, watched.problem, watched.lowered);
    if (difference !== null) throw new NoMonitor(`the module of its monitor poses another model (${difference})`);
    return {
      monitor,
      problem: watched.problem,
      lines,
      withLines: (more) => {
        const extended = posed(readLines([...lines, ...more]));
        return extended !== null && problemDifference(watched.problem, extended.problem) === null ? extended : null;
      },
      names: [...taken, ...watched.lowered.names],
      configOf,
      request,
    };
  });
}

const unwritable = (): NoMonitor => new NoMonitor("its proof cannot be written in a module that extends the spec");

const withoutChecks: Pick<Config, "invariants" | "properties"> = { invariants: [], properties: [] };

const beside = ({ files }: Model, name: string): string => inDirectory(directoryOf(files.spec), name);

/** Includes the names that the texts of the spec use for bound variables: a monitor repeats parts of them. */
function lowerCaseWords({ sources }: Model): readonly string[] {
  return [...sources].flatMap(([file, text]) => (file.startsWith("<") ? [] : (text.match(/\b[a-z]\w*/g) ?? [])));
}
