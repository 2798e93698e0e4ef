import { posix } from "node:path";
import { processors } from "../../base/platform.node.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import type { DataAccess } from "../../frontend/model/data-access.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { type InputListener, reportingHost } from "../../frontend/model/reporting-host.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { buildId } from "../../base/build-id.ts";
import { type CaseRequest, type CaseRun, runCase } from "./run-case.ts";
import { type Difference, differences, isUndecided, newlyVacuous } from "./differences.ts";
import { type Case, findCases } from "./find-cases.ts";
import { folderOf, kindOf } from "./find-files.ts";
import { nothingFound } from "./found.ts";
import { ResultCache } from "./result-cache.ts";
import { hasResult, type Suite, type Tested } from "./suite.ts";
import { depthNotes, warningsOf } from "./warnings-of.ts";
import { secondCase, withSecondRun } from "./without-deadlock.ts";
import { stopwatch } from "../../runtime/clock.ts";
import { megabytesOfProcess, processesWithin } from "../../runtime/memory.node.ts";
import { WarmChild } from "../../runtime/warm-child.node.ts";
import type { Options } from "../api/options.ts";
import { fileOf, requestOf } from "./expectation.ts";

/** `workers` models are checked in parallel. `timeoutSeconds` (default 60) applies to each model whose entry has no
 *  limit. */
export interface TestOptions extends Pick<Options, "workers" | "timeoutSeconds" | "memoryMegabytes" | "signal"> {
  /** Folders, configurations and modules whose models are checked. Default: the working directory. */
  readonly paths?: readonly string[];
  /** Additional directories to search for modules. */
  readonly libraries?: readonly string[];
  /** The text to check where a PlusCal algorithm and its translation differ; see `ModelRequest`. */
  readonly pluscal?: "algorithm" | "translation";
  /** Also checks each configuration in a folder without modules that a module elsewhere fits, as `--update` does. */
  readonly adoptsConfigs?: boolean;
  /** Returns the data that a spec may read. Default: any. */
  readonly accessFor?: (spec: string) => DataAccess;
  /** The cache of an earlier run: the last text that `onResults` received. */
  readonly results?: string;
  /** Receives the updated cache after each model that was checked. */
  readonly onResults?: (text: string) => void;
  /** Called with each model's result, and the total number of models. */
  readonly onTested?: (model: Tested, count: number) => void;
  /** Called for each file on which a result depends, cached or not, with a stamp that changes when the file does. */
  readonly onInput?: InputListener;
}

/** Checks all models of a repository, and compares the results with `talus.json`. The slowest models start first. A
 *  cached result is reused if none of its inputs has changed. */
export async function testModels(options: TestOptions = {}): Promise<Suite> {
  const { paths = ["."], libraries, pluscal } = options;
  const workers = options.workers ?? Math.min(processors(), processesWithin(options.memoryMegabytes));
  const host = options.onInput === undefined ? diskHost() : reportingHost(diskHost(), options.onInput);
  const { cases, ...files } = findCases(paths, host, { libraries, pluscal, adoptsConfigs: options.adoptsConfigs });
  if (hasErrors(files.diagnostics)) return { ...files, models: [] };
  const cache = new ResultCache(options.results ?? null, buildId);
  const warm = new WarmChild(workers);
  const plan = (testCase: Case, isSecond: boolean): Plan =>
    planOf(testCase, isSecond, { options, workers, cache, host, warm });
  const tested: Tested[] = [];
  const finish = (model: Tested): void => {
    tested.push(model);
    options.onTested?.(model, cases.length);
  };
  // Finish the models that are skipped or cached, and collect the others.
  const toRun: { readonly testCase: Case; readonly first: Plan }[] = [];
  for (const testCase of cases) {
    const first = plan(testCase, false);
    if (typeof first === "function" || first.found.verdict === "deadlock") toRun.push({ testCase, first });
    else finish(first);
  }
  const expectedSeconds = ({ config, seconds }: Case): number =>
    (cache.secondsOf(config) ?? seconds ?? Infinity) + (cache.secondsOf(secondKey(config)) ?? 0);
  // All workers share this iterator. `|| 0` is for two unknown durations, whose difference is NaN.
  const queue = toRun
    .sort((a, b) => Math.sign(expectedSeconds(b.testCase) - expectedSeconds(a.testCase)) || 0)
    .values();
  const outcomeOf = async (planned: Plan): Promise<Tested> => (typeof planned === "function" ? planned() : planned);
  const runQueue = async (): Promise<void> => {
    for (const { testCase, first } of queue) {
      const model = await outcomeOf(first);
      finish(model.found.verdict === "deadlock" ? withSecondRun(model, await outcomeOf(plan(testCase, true))) : model);
    }
  };
  await Promise.all(Array.from({ length: workers }, runQueue)).finally(() => warm.end());
  // These warnings quote the spec, so its text has to be among the sources.
  const quoting = tested.flatMap(({ found }) => [
    ...(found.impossibleTests ?? []),
    ...(found.plusCalWarnings ?? []),
    ...(found.quintWarnings ?? []),
  ]);
  const warned = new Set(quoting.flatMap(filesOfDiagnostic));
  const sources = new Map([...[...warned].map((file) => [file, host.read(file) ?? ""] as const), ...files.sources]);
  return { ...files, sources, models: tested.sort((a, b) => (a.config < b.config ? -1 : 1)) };
}

/** The outcome of a model that needs no run, or else the function that runs it. */
type Plan = Tested | (() => Promise<Tested>);

interface Context {
  readonly options: TestOptions;
  readonly workers: number;
  readonly cache: ResultCache;
  readonly host: FileHost;
  readonly warm: WarmChild;
}

/** The name in the cache of a model's run without the deadlock check. */
const secondKey = (config: string): string => `${config} without deadlock`;

/** Plans the first run of a model, or the second one after a deadlock. A cached proof still runs, to validate its
 *  certificate. */
function planOf(model: Case, isSecond: boolean, { options, workers, cache, host, warm }: Context): Plan {
  const [testCase, key] = isSecond ? [secondCase(model), secondKey(model.config)] : [model, model.config];
  const isNew = isSecond ? model.expected?.withoutDeadlock === undefined : model.expected === null;
  const request = requestFor(testCase, isNew, options, workers);
  if (request === null) return withoutRun(testCase);
  const cached = cache.find(key, request, host);
  const known = cached === null ? null : compareWithExpectation(testCase, cached);
  const isDecided = known !== null && hasResult(known);
  if (isDecided && cached?.certificate == null) return { ...known, seconds: cache.secondsOf(key) ?? 0, isKnown: true };
  const caseRequest = isDecided ? { ...request, earlier: cached } : request;
  const { signal = new AbortController().signal } = options;
  return async () => {
    const elapsed = stopwatch();
    const run = await runCase(caseRequest, { signal, onInput: options.onInput, warm });
    const seconds = elapsed();
    const compared = compareWithExpectation(testCase, run);
    if (!signal.aborted) {
      cache.add(key, caseRequest, run, seconds, hasResult(compared));
      options.onResults?.(cache.toText());
    }
    return { ...compared, seconds, isKnown: run === caseRequest.earlier };
  };
}

/** Builds the worker's request; null if the model is skipped, or its module or configuration is missing. A run that
 *  `isNew` has no recorded result, and may choose its engine. */
function requestFor(
  { config, spec, expected, span }: Case,
  isNew: boolean,
  options: TestOptions,
  workers: number,
): CaseRequest | null {
  if (spec === null || expected?.skip !== undefined || kindOf(fileOf(config)) === null) return null;
  const { libraries = [], pluscal, timeoutSeconds = 60, memoryMegabytes } = options;
  return {
    request: { ...requestOf(spec, config, expected), libraries, pluscal },
    ...(options.accessFor === undefined ? {} : { access: options.accessFor(spec) }),
    engine: expected?.engine ?? (isNew ? null : "explore"),
    length: expected?.length ?? null,
    depth: expected?.depth ?? null,
    walks: expected?.walks ?? null,
    witnesses: expected?.witnesses,
    keepGoing: expected?.keepGoing,
    timeoutSeconds: expected?.timeout ?? timeoutSeconds,
    memoryMegabytes: megabytesOfProcess(memoryMegabytes, workers),
    // an entry without a place in talus.json is that of a manifest
    view: { trustView: expected?.trustView, countsAsTlc: span === null && expected?.states !== undefined },
    earlier: null,
  };
}

/** Returns the outcome of a model that is not run: skipped on purpose, or failed because a file is missing. */
function withoutRun(testCase: Case): Tested {
  const skip = testCase.expected?.skip;
  const why =
    skip ??
    (kindOf(fileOf(testCase.config)) === null
      ? `There is no such file. If that is intended, remove its entry from ${testCase.span === null ? "manifest.json" : "talus.json"}.`
      : noModuleText(testCase));
  const found = nothingFound(why, false);
  const common = { ...testCase, found, engine: "explore", seconds: 0, isKnown: false } as const;
  return skip === undefined
    ? {
        ...common,
        status: "failed",
        differences: [{ message: why, place: { file: fileOf(testCase.config), line: 1 } }],
      }
    : { ...common, status: "skipped", differences: [] };
}

/** Says why a configuration has no module, and how to assign one. */
function noModuleText({ config, span, misfit }: Case): string {
  const why =
    misfit === undefined
      ? "No module matches the name of this configuration."
      : `No module matches the name of this configuration, and it does not fit ${misfit.spec}: ${misfit.reason}.`;
  const name = posix.relative(span === null ? "" : folderOf(span.file), config);
  const entry = `${JSON.stringify(name)}: { "spec": ${JSON.stringify(posix.join(folderOf(name), "MODULE.tla"))} }`;
  return `${why} Assign its module under "models" in ${span?.file ?? "./talus.json"}: ${entry}`;
}

const filesOfDiagnostic = ({ span, related = [] }: Diagnostic): readonly string[] =>
  [span, ...related.map((note) => note.span)].map(({ file }) => file);

function compareWithExpectation(
  testCase: Case,
  { found, engine, chosen }: CaseRun,
): Omit<Tested, "seconds" | "isKnown"> {
  const expected = testCase.expected ?? {};
  const notes = depthNotes({ ...testCase, found, engine, chosen });
  const changes = differences(expected, found);
  // only an entry can accept the bound at which Talus has given up, or a property that nothing could have violated
  const isVacuous = found.isCutOff === true && newlyVacuous(expected, found).length > 0;
  const unaccepted = [
    ...(testCase.expected === null ? notes.map(({ message }) => message) : []),
    ...(isVacuous ? ["no temporal property was checked: the constraints leave no fair behaviour"] : []),
  ].map((message) => ({ message, place: null }));
  const mismatches: readonly Difference[] = changes.length > 0 ? changes : unaccepted;
  const failure = isUndecided(expected, found) || changes.length === 0 ? "unknown" : "failed";
  const status = mismatches.length === 0 ? "passed" : failure;
  return {
    ...testCase,
    status,
    found,
    engine,
    ...(chosen === undefined ? {} : { chosen }),
    differences: mismatches,
    warnings: status === "passed" ? [...warningsOf(testCase, found), ...notes] : [],
  };
}
