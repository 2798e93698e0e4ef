import { describePlace } from "../../../core/diagnostic/index.ts";
import type { Expr, Problem } from "../../../core/ir/ir.ts";
import type { Type } from "../../../core/trace/type.ts";
import { annotatedTypes } from "../../../frontend/model/annotated-types.ts";
import { type Model, pose } from "../../../frontend/model/index.ts";
import { memoryHost } from "../../../frontend/model/memory-host.ts";
import { omissionOfModel } from "../omission-of-model.ts";
import { readSpec } from "../read-spec.ts";
import { labelsIn } from "./labels-in.ts";
import type { RpcParameters } from "./parameters.ts";
import { RpcError } from "./rpc-error.ts";
import { splitInvariants, splitTransitions } from "./split-transitions.ts";

/** A numbered transition or invariant. */
export interface Part {
  readonly expr: Expr;
  readonly labels: readonly string[];
}

/** An exported operator. */
export interface Operator {
  readonly expr: Expr;
  readonly isAction: boolean;
  readonly type: Type | undefined;
}

export interface LoadedSpec {
  readonly model: Model;
  readonly problem: Problem;
  readonly parts: Readonly<
    Record<"initTransitions" | "nextTransitions" | "stateInvariants" | "actionInvariants", readonly Part[]>
  >;
  readonly operators: ReadonlyMap<string, Operator>;
  /** See `omissionOfModel`. */
  readonly omission: string | null;
}

/** Reads a submitted spec. Its host has only the sources, so it can read no file and no environment variable, and write
 *  nothing. Throws `RpcError`. */
export async function loadSpec(parameters: RpcParameters): Promise<LoadedSpec> {
  const { model, names } = await (parameters.format === "tla" ? readTla(parameters) : readQuint(parameters));
  const posed = pose(model, { traceInvariants: true, generators: true, undefinedValues: "skip" }, names);
  const { problem } = posed;
  const { lowered, sources } = model;
  if (problem?.init == null || problem.next === null || lowered === null) {
    const errors = posed.diagnostics.filter(({ severity }) => severity === "error");
    const texts = errors.map(
      ({ message, span }) => (sources.has(span.file) ? `${describePlace(span, sources)}: ` : "") + message,
    );
    throw new RpcError("load", `Failed to load specification: ${texts.join("; ")}`);
  }
  const { program, checks } = problem;
  const labelled = (all: readonly Expr[]): readonly Part[] =>
    all.map((expr) => ({ expr, labels: labelsIn(program, lowered.labels, expr) }));
  const invariantsOf = (about: "state" | "step"): readonly Part[] => {
    const own = checks.filter((check) => check.about === about && check.role === "required");
    return labelled(
      splitInvariants(
        program,
        own.map(({ expr }) => expr),
      ),
    );
  };
  const operatorOf = (name: string): Operator => {
    const found = lowered.find(name);
    if (found === null || found.parameters.length > 0 || found.level > 2)
      throw new RpcError("load", `Failed to load specification: it has no operator '${name}' without parameters`);
    const type = annotatedTypes(lowered, sources).typeOf(found.span);
    return { expr: program.definitions[found.id].body, isAction: found.level === 2, type };
  };
  return {
    model,
    problem,
    parts: {
      initTransitions: labelled(splitTransitions(program, problem.init, true)),
      nextTransitions: labelled(splitTransitions(program, problem.next, false)),
      stateInvariants: invariantsOf("state"),
      actionInvariants: invariantsOf("step"),
    },
    operators: new Map(parameters.exports.map((name, i) => [name, operatorOf(names[i])])),
    omission: omissionOfModel(model, posed),
  };
}

/** A model, with the names that it has for the exported operators. */
interface Read {
  readonly model: Model;
  readonly names: readonly string[];
}

function textOf(source: string): string {
  const bytes = Uint8Array.from(Buffer.from(source, "base64"));
  return new TextDecoder().decode(bytes);
}

const config = "(no configuration).cfg";

async function readTla({ sources, init, next, invariants, exports }: RpcParameters): Promise<Read> {
  const files = new Map<string, string>();
  for (const [i, text] of sources.map(textOf).entries()) {
    const name = /----\s*MODULE\s+(\w+)/.exec(text)?.[1];
    if (name === undefined) throw new RpcError("load", `Failed to load specification: source ${i + 1} is not a module`);
    if (files.has(`${name}.tla`)) throw new RpcError("parameters", `two sources are the module ${name}`);
    files.set(`${name}.tla`, text);
  }
  const [spec] = files.keys();
  if (spec === undefined) throw new RpcError("parameters", "'sources' is empty");
  const host = memoryHost({ ...Object.fromEntries(files), [config]: "CHECK_DEADLOCK FALSE" });
  const formulas = { init: init ?? "Init", next: next ?? "Next", invariants };
  const asApalache = { pluscal: "translation", typedItf: true, primedInit: true } as const;
  return { model: (await readSpec({ spec, config, ...formulas, ...asApalache }, host)).model, names: exports };
}

async function readQuint({ format, sources, init, next, invariants, exports }: RpcParameters): Promise<Read> {
  if (format !== "qnt")
    throw new RpcError("parameters", "Apalache's JSON IR is not supported; the formats are tla and qnt");
  if (sources.length !== 1)
    throw new RpcError("parameters", "the format qnt takes one source: the output of quint compile");
  const spec = "spec.qnt.json";
  const request = { spec, invariants, init: init ?? undefined, next: next ?? undefined };
  // any option that takes formulas has them translated
  const { model, options } = await readSpec(request, memoryHost({ [spec]: textOf(sources[0]) }), {
    options: { lemmas: exports },
  });
  return { model, names: options.lemmas ?? [] };
}
