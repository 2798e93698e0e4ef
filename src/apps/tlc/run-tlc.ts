// The supervised half of `talus tlc`. Scripts and editors parse TLC's messages, so their wording and order are fixed.
import { randomInt } from "node:crypto";
import { appendFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { processors } from "../../base/platform.node.ts";
import { type Checked, exitCodes, isCounterexample } from "../../commands/answer/index.ts";
import { assumedInvariants } from "../../commands/api/assumed-invariants.ts";
import { commandLine, optionsOfRequest } from "../../commands/report/command-line.ts";
import { version } from "../../commands/report/version.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import { actionPlace } from "../../core/trace/index.ts";
import { finishedMessage, timeText, type TlcMessage, tlcText } from "../../core/trace/tlc-message.ts";
import type { Model } from "../../frontend/model/index.ts";
import { explore } from "../../commands/api/explore.ts";
import { type Sampled, sampleWalks } from "../../commands/api/sample-walks.ts";
import { deadlineIn, tuning } from "../../runtime/index.ts";
import type { Session } from "../cli/drop-ins.ts";
import { recordGenerated } from "../cli/generated-files.ts";
import { OutputError, prepareOutput, writeOutput } from "../cli/write-output.ts";
import type { Simulation, TlcRequest } from "./arguments.ts";
import { closingMessages, coverageMessages, initialMessage, progressMessage } from "./count-messages.ts";
import { dumpText } from "./dump.ts";
import { endingOf, generalError, spansOf, withCodeFrame } from "./ending.ts";
import { messageCodes } from "./message-codes.ts";
import { UnreadableJar } from "./override-classes.ts";
import { readTlcModel } from "./read-tlc-model.ts";
import { traceText, walkText } from "./trace-formats.ts";
import { sanyReport, toolMessages } from "./tool-locations.ts";
import type { Options } from "../../commands/api/options.ts";
import { uncheckedAlgorithm, whyTranslationPasses } from "../../frontend/model/unchecked-algorithm.ts";

const defaultCheckpointMinutes = 30;

/** Everything that the steps of one run share. */
interface Run extends Session {
  readonly request: TlcRequest;
  readonly seed: number;
  /** This run's directory below `-metadir`. */
  readonly folder: string;
  readonly print: (message: TlcMessage) => void;
}

/** Runs a TLC command line: emits TLC's output, writes its files and returns its exit code. */
export async function runTlc(request: TlcRequest, session: Session): Promise<number> {
  const { flags, simulation, metadir = "states" } = request;
  const started = new Date();
  const print = (message: TlcMessage): void => {
    if (message.kind !== "warning" || !flags.has("nowarning")) session.emit(tlcText(message, flags.has("tool")));
  };
  const seed = request.seed ?? (simulation === null ? 1 : randomInt(2 ** 31));
  const folder = request.recover ?? join(metadir, `${timeText(started).replace(/\D/g, "-")}.${process.pid}`);
  const run: Run = { ...session, request, seed, folder, print };
  try {
    const model = start(run);
    const { sampled, decisive } = await checkBothTexts(model, run);
    if (request.userFile !== undefined) recordGenerated(request.userFile);
    const code = report(sampled, decisive, run);
    writeTraces(decisive, run);
    writeDump(sampled.answer, run);
    return code;
  } catch (error) {
    if (!(error instanceof OutputError || error instanceof UnreadableJar)) throw error;
    print({ code: messageCodes.general, kind: "error", text: error.message });
    return generalError;
  } finally {
    print(finishedMessage(started, new Date()));
  }
}

/** Checks the text that TLC reads, which gives the output and the counts. If it passes, an unchecked PlusCal algorithm
 *  is checked silently in the remaining time, and its answer is `decisive` unless it passes too. */
async function checkBothTexts(model: Model, run: Run): Promise<{ sampled: Sampled; decisive: Checked }> {
  const { request } = run;
  const { flags, simulation, timeoutSeconds } = request;
  const check = (text: Model, own: Run): Promise<Sampled> =>
    own.request.simulation === null ? search(text, own) : walk(text, own.request.simulation, own);
  const algorithm = flags.has("-trust-translation") ? null : uncheckedAlgorithm(model);
  const deadline = deadlineIn(timeoutSeconds ?? null);
  // a simulation uses up its time
  const share = algorithm !== null && simulation !== null ? 1 / 2 : 1;
  const sampled = await check(model, {
    ...run,
    request: { ...request, timeoutSeconds: timeoutSeconds && share * timeoutSeconds },
  });
  if (algorithm === null || !passes(sampled.answer)) return { sampled, decisive: sampled.answer };
  const silent: TlcRequest = {
    ...request,
    ...{ userFile: undefined, recover: undefined, checkpointMinutes: 0 },
    simulation: simulation && { ...simulation, prefix: undefined },
    timeoutSeconds: timeoutSeconds && Math.max(0.001, deadline.left() ?? 0),
  };
  const { answer } = await check(algorithm, { ...run, request: silent, print: () => {}, emit: () => {} });
  return { sampled, decisive: passes(answer) ? sampled.answer : answer };
}

const passes = (answer: Checked): boolean => endingOf(answer, false).code === exitCodes.ok.code;

/** Prints TLC's opening messages, creates the folders of the output files, and reads the model. */
function start(run: Run): Model {
  const { request, seed, print, emit } = run;
  const isTool = request.flags.has("tool");
  print({ code: messageCodes.version, text: `TLC2 Version of Talus ${version}` });
  if (request.simulation === null)
    print({
      code: messageCodes.modeModelChecking,
      text: `Running breadth-first search Model-Checking with seed ${seed}${request.isDepthFirst ? " (StateDeque: newest state first)" : ""}.`,
    });
  else print({ code: messageCodes.modeSimulation, text: `Running Random Simulation with seed ${seed}.` });
  for (const text of request.skipped) print({ code: messageCodes.general, text: `Note: ${text}` });
  for (const { path } of request.traces) prepareOutput(path);
  if (request.dump !== null) prepareOutput(inFolder(request.dump.path, run));
  if (request.userFile !== undefined) writeOutput(request.userFile, []);
  if (isTool) print({ code: messageCodes.sanyStart, text: "Starting SANY..." });
  const model = readTlcModel(request);
  const modules = model.modules.filter(({ file }) => !file.startsWith("<"));
  for (const { file } of modules) emit(`Parsing file ${resolve(file)}\n`);
  for (const { name } of modules) emit(`Semantic processing of module ${name}\n`);
  emit(sanyReport(model, isTool));
  if (isTool) print({ code: messageCodes.sanyEnd, text: "SANY finished." });
  print({ code: messageCodes.starting, text: `Starting... (${timeText(new Date())})` });
  if (!hasErrors(model.diagnostics))
    print({ code: messageCodes.computingInitialStates, text: "Computing initial states..." });
  return model;
}

/** Expands TLC's placeholder `${metadir}` at the start of a path. */
const inFolder = (path: string, { folder }: Run): string => path.replace(/^\$\{metadir\}/, () => folder);

/** Returns the options that search and simulation share: the limits, the output of Print, and progress messages. */
function runOptions({ request, signal, poll, emit, print }: Run): Options {
  const { timeoutSeconds, userFile, simulation, progressSeconds = tuning.tlcProgress.interval } = request;
  let nextProgressAt = Math.min(tuning.tlcProgress.first, progressSeconds);
  return {
    answersAsTlc: true,
    hashSeed: request.hashSeed,
    periodicSeconds: progressSeconds,
    countsValues: request.flags.has("coverage"),
    timeoutSeconds,
    signal,
    poll,
    onNote: (text) => (userFile === undefined ? emit(`${text}\n`) : appendFileSync(userFile, `${text}\n`)),
    onProgress: ({ depth, states, seconds }) => {
      if (states === undefined || seconds < nextProgressAt) return;
      nextProgressAt = seconds + progressSeconds;
      print(progressMessage(depth + 1, states, simulation !== null));
    },
  };
}

async function search(model: Model, run: Run): Promise<Sampled> {
  const { flags, dump, workers, isDepthFirst } = run.request;
  const options = runOptions(run);
  let mayAdvise = true;
  const answer = await explore(model, {
    ...options,
    onProgress: (progress) => {
      if (mayAdvise && progress.seconds >= tuning.tlcProgress.first) {
        mayAdvise = false;
        adviseInduction(model, run);
      }
      options.onProgress?.(progress);
    },
    ...checkpointOptions(run),
    ...(flags.has("continue") ? { continue: true, maxErrors: Infinity } : {}),
    workers: dump === null ? workers : 1, // the dump repeats the order of one thread
    depthFirst: isDepthFirst,
    trustView: flags.has("-trust-view"),
    seed: run.seed,
    onInitialStates: (count) => {
      mayAdvise = false;
      run.print(initialMessage(count));
    },
  });
  return { answer, actions: answer.details.search?.actions ?? [] };
}

/** Names `induct` if the initial states, which are slow to enumerate, are those of the invariants. */
function adviseInduction(model: Model, { print }: Run): void {
  const invariants = assumedInvariants(model);
  if (invariants.length === 0) return;
  const { request, config } = model;
  const candidate = config?.init?.text ?? invariants.join(",");
  const line = commandLine("induct", [request.spec], [...optionsOfRequest(request), ["inv", candidate]]);
  const text = `Note: the initial predicate assumes the invariants. To check that they are inductive without enumerating its states: ${line}`;
  print({ code: messageCodes.general, text });
}

function checkpointOptions({ request, folder, print }: Run): Options {
  const { metadir, recover, checkpointMinutes } = request;
  // 0 means never; checkpoints are on by default only if the command line names a directory for them
  const namesDirectory = metadir !== undefined || recover !== undefined;
  const minutes = checkpointMinutes ?? (namesDirectory ? defaultCheckpointMinutes : 0);
  if (metadir !== undefined && recover === undefined) prepareOutput(folder);
  if (request.isDepthFirst || (minutes === 0 && recover === undefined)) return { spillFolder: metadir };
  return {
    checkpointFolder: folder,
    checkpointSeconds: minutes === 0 ? Infinity : 60 * minutes,
    resume: recover !== undefined,
    onCheckpoint: ({ kind, distinct, queue }) => {
      if (kind === "resumed")
        return print({
          code: messageCodes.recoveryEnd,
          text: `Recovery completed. ${distinct} states examined. ${queue} states on queue.`,
        });
      print({ code: messageCodes.checkpointStart, text: `Checkpointing of run ${folder}` });
      print({ code: messageCodes.checkpointEnd, text: `Checkpointing completed at (${timeText(new Date())})` });
    },
  };
}

/** Runs `-simulate`. One thread takes the walks of all of TLC's workers; files are named PREFIX_WORKER_WALK. */
function walk(model: Model, { mode, walksPerWorker, length, prefix }: Simulation, run: Run): Promise<Sampled> {
  const walks = walksPerWorker * (run.request.workers ?? processors());
  const options = {
    ...runOptions(run),
    mode,
    walks,
    length,
    seed: run.seed,
    onPeriodicFalse: (diagnostic: Diagnostic) => {
      const text = `Assumption ${actionPlace(diagnostic, model.sources)} is false.`;
      run.print({ code: messageCodes.assumptionFalse, kind: "error", text });
    },
    continue: run.request.flags.has("continue"),
    skipsInitial: run.request.flags.has("-skip-initial"),
  };
  if (prefix === undefined) return sampleWalks(model, options);
  return sampleWalks(model, {
    ...options,
    onWalk: (trace, i) => {
      const path = `${prefix}_${Math.floor(i / walksPerWorker)}_${i % walksPerWorker}`;
      writeOutput(path, [walkText(path, trace, model)]);
    },
  });
}

/** Prints the warnings and verdicts of the `decisive` answer, and the statistics. Returns the exit code. */
function report({ answer, actions }: Sampled, decisive: Checked, { request: { flags }, print }: Run): number {
  const warnings = decisive.warnings
    .filter(({ severity, code }) => severity === "warning" && code !== "W365") // advice on layout, which TLC has none of
    .map((warning): TlcMessage => {
      const text = withCodeFrame(warning, decisive);
      return { code: messageCodes.general, kind: "warning", text, spans: spansOf(warning) };
    });
  const { messages, code } = endingOf(decisive, flags.has("difftrace"));
  const note = { code: messageCodes.general, text: `Note: ${whyTranslationPasses("TLC", "--trust-translation")}` };
  const all = [...warnings, ...messages, ...(decisive === answer ? [] : [note])];
  (flags.has("tool") ? toolMessages(all, decisive.model) : all).forEach(print);
  if (flags.has("coverage")) coverageMessages(answer, actions).forEach(print);
  closingMessages(answer, flags.has("tool")).forEach(print);
  return code;
}

/** Writes the files of `-dumpTrace`. */
function writeTraces({ verdict, model, shown }: Checked, run: Run): void {
  if (!isCounterexample(verdict)) return;
  for (const { format, path } of run.request.traces) {
    writeOutput(path, [traceText(format, path, shown(verdict.trace), model)]);
    run.emit(`"CounterExample written: ${path}"\n`);
  }
}

/** Writes the file of `-dump`. */
function writeDump(answer: Checked, run: Run): void {
  const { verdict } = answer;
  const { dump } = run.request;
  if (dump === null || answer.details.search === undefined) return;
  if (verdict.kind === "unknown" && verdict.reason !== "incomplete")
    run.print({ code: messageCodes.general, text: "Note: -dump: nothing is written for a search that was stopped." });
  else if (run.request.isDepthFirst && !answer.details.search.whole)
    run.print({
      code: messageCodes.general,
      text: "Note: -dump: nothing is written for a partial depth-first search.",
    });
  else writeOutput(inFolder(dump.path, run), dumpText(answer, dump.dot, run.seed));
}
