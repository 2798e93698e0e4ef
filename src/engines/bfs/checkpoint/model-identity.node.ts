// Identifies the inputs of a search, so that a checkpoint is resumed only with the model that it was made from.
import { isGuess } from "../../../frontend/generate/index.ts";
import type { Argument, Problem, Program } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { keysOf } from "../../../core/ir/system-property.ts";
import { modelValue, modelValueOrder } from "../../../core/value/construct.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { stringOrderOf } from "../../../semantics/problem/string-order.ts";
import { searchedExpressions } from "../../shared/states/aspect.ts";
import { digestOf } from "../disk/file-access.node.ts";
import type { StorageRequest } from "./storage.ts";

type Digests = readonly (readonly [name: string, digest: string])[];

/** Everything that the states of a checkpoint depend on. Resuming is sound only if none of it has changed. */
export interface ModelIdentity {
  /** The digests of the modules, configuration, options and environment variables, under the names that messages
   *  use. */
  readonly inputs: Digests;
  readonly dataFiles: Digests;
  /** A part of the digests of environment variables and system properties, which may be secrets; absent before
   *  format 6. */
  readonly salt?: string;
  /** The names of the model values, in ascending order. Sets are stored and hashed in this order, and CHOOSE follows
   *  it. */
  readonly modelValues: readonly string[];
}

const digestOfData = (data: unknown): string => digestOf(JSON.stringify(data ?? null));

/** Returns the identity of a search that has read `dataFiles`. */
export function identify(
  model: Model,
  problem: Problem,
  request: StorageRequest,
  dataFiles: ReadonlyMap<string, string>,
): ModelIdentity {
  const parts = expressionsOf(problem, evaluatedParts);
  // PlusCal's defaultInitValue is a literal that the configuration need not name
  const literals = parts.flatMap((e) =>
    e.kind === "literal" && typeof e.value === "object" && e.value.kind === "model" ? [e.value.name] : [],
  );
  const named = new Set([...problem.program.modelValues, ...literals]);
  const createsModelValues = parts.some((e) => mayCall(e, "TLCModelValue"));
  const modelValues = modelValueOrder().filter((name) => createsModelValues || named.has(name));
  const salt = crypto.randomUUID();
  return { inputs: inputsOf(model, problem, request, salt), salt, dataFiles: [...dataFiles], modelValues };
}

/**
 * Returns the names of all inputs that differ from `saved`. It also creates the saved model values, so that they get
 * the same order.
 */
export function changesSince(
  saved: ModelIdentity,
  model: Model,
  problem: Problem,
  request: StorageRequest,
): readonly string[] {
  const [before, now] = [new Map(saved.inputs), new Map(inputsOf(model, problem, request, saved.salt))];
  const inputs = [...new Set([...now.keys(), ...before.keys()])].filter((name) => before.get(name) !== now.get(name));
  if (inputs.length > 0) return inputs;
  const files = saved.dataFiles.filter(([path, digest]) => digestOfData(problem.program.outside.read(path)) !== digest);
  const names = new Set(saved.modelValues.map((name) => modelValue(name).name));
  const order = modelValueOrder().filter((name) => names.has(name));
  const isSameOrder = order.every((name, i) => name === saved.modelValues[i]);
  return [...files.map(([path]) => `file ${path}`), ...(isSameOrder ? [] : ["the order of the model values"])];
}

/** Returns a copy of the problem that adds the digest of each data file that it reads to `digests`. */
export function recordingDataFiles(problem: Problem, digests: Map<string, string>): Problem {
  const { outside } = problem.program;
  const read = (path: string): string | null => {
    const text = outside.read(path);
    if (!digests.has(path)) digests.set(path, digestOfData(text));
    return text;
  };
  return { ...problem, program: { ...problem.program, outside: { ...outside, read } } };
}

/** The name of the input that records whether Apalache's `Guess` is a free choice. */
export const meaningOfGuess = "the meaning of Guess";

/** Whether the model has a `Guess` that is a free choice, and not CHOOSE. */
const guessesFreely = ({ deterministicGuess }: Model["request"], { program }: Problem): boolean =>
  deterministicGuess !== true && program.definitions.some(isGuess);

/** Returns the digest of each input. Paths are left out, so the spec can be moved. An undefined input is left out
 *  too. */
function inputsOf(model: Model, problem: Problem, options: StorageRequest, salt?: string): Digests {
  const { modules, sources, files, request } = model;
  // before format 6, the standard translation in a file was always the one that was checked
  const divergences = (model.divergences ?? []).filter(
    ({ status, text }) => status !== "standard" || text !== "translation",
  );
  const { spec: _spec, config: _config, libraries: _libraries, deterministicGuess: _guess, ...overrides } = request;
  // a checkpoint without this input was made from the algorithm
  const texts = divergences.flatMap(({ status, text }) =>
    text === "algorithm" && (status === "stale" || status === "differs") ? [] : [text],
  );
  const choice = { pluscal: texts.length === 0 ? undefined : divergences.map(({ text }) => text), inDoubt: undefined };
  const settings = {
    ...overrides,
    ...choice,
    systemProperties: undefined,
    dialect: salt !== undefined && problem.program.dependsOnDialect ? problem.program.dialect : undefined,
    seed: options.seed,
    continue: options.continue || undefined,
  };
  const { environment } = problem.program.outside;
  const salted = (value: string | undefined): unknown =>
    salt === undefined || value === undefined ? value : [salt, value];
  const inputs: readonly (readonly [string, unknown])[] = [
    ["the root module", problem.program.name],
    ...modules
      .filter(({ file }) => !file.startsWith("<"))
      .map(({ name, file }) => [`module ${name}`, sources.get(file)] as const),
    [meaningOfGuess, guessesFreely(request, problem) || undefined],
    ["the order of strings", salt === undefined ? undefined : (stringOrderOf(problem) ?? undefined)],
    ["the configuration", files.config === null ? undefined : sources.get(files.config)],
    ...Object.entries(settings).map(([name, value]) => [`the option '${name}'`, value] as const),
    ...environmentNames(problem).map(
      (name) => [`environment variable ${name}`, salted(environment.get(name))] as const,
    ),
    ...readProperties(problem.program).map(([name, value]) => [`the property -D${name}`, salted(value)] as const),
  ];
  return inputs.filter(([, data]) => data !== undefined).map(([name, data]) => [name, digestOfData(data)]);
}

/** Returns the given system properties that the spec may read. A computed key is taken not to name `stopAfter`,
 *  which a resumed run often changes. */
function readProperties(program: Program): readonly (readonly [name: string, value: string])[] {
  const keys = keysOf(program, "TLCGet");
  const isRead = (name: string): boolean =>
    keys.includes(`-D${name}`) || (keys.includes(null) && name !== "tlc2.TLC.stopAfter");
  return [...(program.outside.properties ?? [])].filter(([name]) => isRead(name));
}

/** Returns the environment variables that the spec may read: all of them, unless every use of IOEnv names one by a
 *  literal. */
function environmentNames(problem: Problem): readonly string[] {
  const { program } = problem;
  const parts = expressionsOf(problem, (e) => (variableReadBy(e, program) === null ? evaluatedParts(e, program) : []));
  return parts.some((e) => mayCall(e, "IOEnv"))
    ? [...program.outside.environment.keys()]
    : parts.flatMap((e) => variableReadBy(e, program) ?? []);
}

/** Matches `IOEnv.NAME` and `"NAME" \in DOMAIN IOEnv`. */
function variableReadBy(e: Argument, program: Program): string | null {
  const nameIn = (record: Argument, key: Argument): string | null => {
    const isEnvironment = record.kind === "apply" && mayCall(program.definitions[record.definition].body, "IOEnv");
    return isEnvironment && key.kind === "literal" && typeof key.value === "string" ? key.value : null;
  };
  if (e.kind === "select") return nameIn(e.function, e.argument);
  if (e.kind !== "builtin" || e.operator !== "\\in") return null;
  const [key, set] = e.arguments;
  return set.kind === "builtin" && set.operator === "DOMAIN" ? nameIn(set.arguments[0], key) : null;
}

/** Whether `e` may call the library operator `name`, which is implemented by the built-in `OutsideValue`. */
function mayCall(e: Argument, name: string): boolean {
  if (e.kind !== "builtin" || e.operator !== "OutsideValue") return false;
  return e.arguments[0].kind !== "literal" || e.arguments[0].value === name;
}

/** Returns all subexpressions that a search may evaluate, following `partsOf`. */
function expressionsOf(problem: Problem, partsOf: typeof evaluatedParts): readonly Argument[] {
  const { program, symmetry, fairness, liveness } = problem;
  const named = [...program.assumptions, ...(symmetry === null ? [] : [symmetry]), ...liveness];
  const others = [...named.map(({ expr }) => expr), ...(liveness.length === 0 ? [] : fairness)];
  return [...searchedExpressions(problem), ...others].flatMap((root) => [
    ...reachable(root, (e) => partsOf(e, program)),
  ]);
}
