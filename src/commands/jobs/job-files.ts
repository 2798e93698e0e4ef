// The files of a job folder: their names, and how they are written and read.
//
//   run.json              the manifest: the original request and the list of jobs
//   job-N.json            one job, numbered from 1
//   texts-HASH.json       the bundle of the model's source files
//   answer-of-job-N.json  the answer, once the job has run
//   error-found-HASH      the name of a job that has found an error
import { readingName } from "../stages/other-reading.ts";
import type { Details } from "../answer/index.ts";
import type { OutFile } from "../report/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { noSpan } from "../../base/span.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { Combination } from "../api/sweep.ts";
import { hashOf } from "../suite/inputs.ts";
import { isObject, jsonIn } from "../suite/read-expectations.ts";
import { answerIn, answerToText, type StoredEvidence } from "./answer-text.ts";
import { type Bundle, bundleWith } from "./bundle.ts";
import { jobDiagnostic } from "./catalogue.ts";
import { idOf, type Job, jobOf, requestOf, plainJson } from "./job.ts";
import { buildId } from "../../base/build-id.ts";
import { formatVersions, unsupportedFormat } from "../../base/stored-formats.ts";
import { type Evidence, unanswered } from "../../semantics/verdict/evidence.ts";
import { stopsOthers } from "./join-answers.ts";
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** Returns the content of a file in the job folder; null if it does not exist. */
export type ReadFile = (name: string) => string | null;

const versioned = (content: object): string => plainJson({ formatVersion: formatVersions.jobs, ...content });

/** The manifest of a job folder. */
export const runFile = "run.json";
export const jobFile = (number: number): string => `job-${number}.json`;
export const fileOfJob = (number: number, job: Job): OutFile => ({ name: jobFile(number), text: versioned(job) });
const answerFile = (job: string): string => `answer-of-${job}`;

/** The marker file that a job writes when it finds an error. Other jobs with the same constants and the same PlusCal
 *  text can then stop. */
export function stopFileOf({ request }: Job): string {
  const { constants = [], inDoubt } = request;
  return `error-found-${hashOf(plainJson(constants) + (inDoubt ?? "") + readingName(request))}`;
}

const textsFile = (bundle: string): string => `texts-${bundle}.json`;

/** Returns the file that stores a bundle, named by its hash. */
export function fileOfBundle({ hash, text }: Bundle): OutFile {
  return { name: textsFile(hash), text };
}

/** The content of `runFile`: the original request, and its jobs in the order of their file numbers. */
export interface SplitRun {
  readonly request: ModelRequest;
  readonly bundle: string;
  /** The combinations of a sweep. A run without a sweep has one empty combination. */
  readonly combinations: readonly Combination[];
  readonly jobs: readonly ListedJob[];
}

export interface ListedJob {
  readonly job: Job;
  /** Index in `combinations`. */
  readonly combination: number;
  /** The index of the timed-out job that this one repeats; null for a top-level job. Earlier releases replaced a job by
   *  several parts. */
  readonly of: number | null;
}

/** Reads the folder's manifest, or returns E750. */
export function readRun(read: ReadFile): SplitRun | Diagnostic {
  const text = read(runFile);
  if (text === null) return fileError(runFile, "cannot be read");
  const run = jsonIn(text);
  const unsupported = unsupportedFormat("jobs", run);
  if (unsupported !== null) return fileError(runFile, unsupported);
  const malformed = fileError(runFile, "is not a list of jobs");
  if (!isObject(run)) return malformed;
  const { bundle } = run;
  const request = requestOf(run["request"]);
  const combinations = combinationsIn(run["combinations"]);
  if (request === null || combinations === null || typeof bundle !== "string") return malformed;
  const listed = Array.isArray(run["jobs"]) ? run["jobs"] : [];
  const jobs = listed.flatMap((item, i) => listedJob(item, i, combinations.length) ?? []);
  if (jobs.length < listed.length) return fileError(runFile, "is not a list of jobs for this version of Talus");
  return { request, bundle, combinations, jobs };
}

function combinationsIn(value: unknown): readonly Combination[] | null {
  const isText = (item: unknown): item is string => typeof item === "string";
  const isCombination = (item: unknown): item is Combination => Array.isArray(item) && item.every(isText);
  return Array.isArray(value) && value.length > 0 && value.every(isCombination) ? value : null;
}

/** Parses an entry of the manifest; null if it is invalid. A parent must precede its parts, which excludes cycles. */
function listedJob(value: unknown, index: number, combinations: number): ListedJob | null {
  if (!isObject(value)) return null;
  const { combination, of = null } = value;
  const job = jobOf(value["job"]);
  const isIndex = (n: unknown, end: number): n is number => Number.isInteger(n) && Number(n) >= 0 && Number(n) < end;
  if (job === null || !isIndex(combination, combinations) || !(of === null || isIndex(of, index))) return null;
  return { job, combination, of };
}

/** Serializes the manifest. */
export function fileOfRun(run: SplitRun): OutFile {
  return { name: runFile, text: versioned(run) };
}

/** Reads a job and its bundle, or returns E750. */
export function readJob(name: string, read: ReadFile): { readonly job: Job; readonly bundle: Bundle } | Diagnostic {
  const text = read(name);
  if (text === null) return fileError(name, "cannot be read");
  const unsupported = unsupportedFormat("jobs", jsonIn(text));
  if (unsupported !== null) return fileError(name, unsupported);
  const job = jobOf(jsonIn(text));
  if (job === null) return fileError(name, "is not a job");
  const bundle = readBundle(job.bundle, read);
  return "code" in bundle ? bundle : { job, bundle };
}

/** Reads the bundle with this hash, or returns E750. */
export function readBundle(hash: string, read: ReadFile): Bundle | Diagnostic {
  const texts = read(textsFile(hash));
  if (texts === null) return fileError(textsFile(hash), "cannot be read: it must be in the same folder as the jobs");
  return bundleWith(texts, hash) ?? fileError(textsFile(hash), "has been changed");
}

function fileError(path: string, reason: string): Diagnostic {
  return jobDiagnostic("E750", { path, reason }, noSpan);
}

/** Serializes the answer to the job in the file `name`. */
export function fileOfAnswer(name: string, job: Job, answer: Evidence<Details>): OutFile {
  const text = versioned({ job: idOf(job), build: buildId, answer: jsonIn(answerToText(answer)) });
  return { name: answerFile(name), text };
}

/** Returns the files that a finished job writes: its answer, and the stop file if that ends the run. */
export function filesOfAnswer(name: string, job: Job, answer: Evidence<Details>): readonly OutFile[] {
  const stop = stopsOthers(job, answer) ? [{ name: stopFileOf(job), text: `${name}\n`, isStore: true as const }] : [];
  return [fileOfAnswer(name, job, answer), ...stop];
}

/** An answer and the build that produced it. Format 1 records no build. */
export interface StoredAnswer {
  readonly answer: StoredEvidence;
  readonly build: string | null;
}

/** Reads the answer to the job in the file `name`; null if it is missing, malformed or belongs to another job. */
export function readAnswer(name: string, job: Job, read: ReadFile): StoredAnswer | null {
  const stored = jsonIn(read(answerFile(name)) ?? "");
  if (!isObject(stored) || stored["job"] !== idOf(job)) return null;
  const unsupported = unsupportedFormat("jobs", stored);
  const answer =
    unsupported === null
      ? answerIn(plainJson(stored["answer"] ?? null))
      : unanswered("incomplete", `${answerFile(name)} ${unsupported}`);
  return answer && { answer, build: typeof stored["build"] === "string" ? stored["build"] : null };
}

/** Whether this build has found an error in another job of the folder. The stop file alone is not enough, since an
 *  earlier run may have left it. */
export function isStopped(name: string, job: Job, read: ReadFile): boolean {
  const finder = read(stopFileOf(job))?.trim(); // the file of the job that found the error
  if (finder === undefined || finder === name) return false;
  const other = jobOf(jsonIn(read(finder) ?? ""));
  if (other?.bundle !== job.bundle) return false;
  const stored = readAnswer(finder, other, read);
  return stored?.build === buildId && stopsOthers(other, stored.answer);
}

/** Returns the files of the folder's run that are obsolete once `files` replace it. An unchanged job keeps its
 *  answer. */
export function obsoleteFiles(read: ReadFile, files: readonly OutFile[]): readonly string[] {
  const run = readRun(read);
  if ("code" in run) return [];
  const texts = new Map(files.map(({ name, text }) => [name, text]));
  const jobFiles = run.jobs.flatMap(({ job }, i) => {
    const { name, text } = fileOfJob(i + 1, job);
    return texts.get(name) === text ? [] : [name, answerFile(name), stopFileOf(job)];
  });
  const isHash = /^[0-9a-f]+$/.test(run.bundle); // anything else could name a file outside the folder
  return [...jobFiles, ...(isHash ? [textsFile(run.bundle)] : [])].filter((name) => !texts.has(name));
}

/** Returns a reader for the files of a folder, which gives null for a missing file. */
export function folderReader(folder: string): ReadFile {
  return (name) => {
    try {
      return readFileSync(join(folder, name), "utf8");
    } catch {
      return null;
    }
  };
}
