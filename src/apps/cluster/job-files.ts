import type { OutFile } from "../../api/report/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { noSpan } from "../../base/span.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { Result } from "../../portfolio/result.ts";
import type { Combination } from "../../api/sweep.ts";
import { hashOf } from "../suite/inputs.ts";
import { isObject, jsonIn } from "../suite/read-expectations.ts";
import { answerIn, answerToText } from "./answer-text.ts";
import { type Bundle, bundleWith } from "./bundle.ts";
import { jobDiagnostic } from "./catalogue.ts";
import { idOf, type Job, jobOf, requestOf } from "./job.ts";
import { plainJson } from "./plain-json.ts";

/** Gives the text of a file in the folder of the jobs; null where there is none. */
export type ReadFile = (name: string) => string | null;

/** The list of a folder with jobs. */
export const runFile = "run.json";
export const jobFile = (number: number): string => `job-${number}.json`;
export const fileOfJob = (number: number, job: Job): OutFile => ({ name: jobFile(number), text: plainJson(job) });
const answerFile = (job: string): string => `answer-of-${job}`;

/** There when a job has found an error: then no other one about the same constants has to be answered. */
export const stopFileOf = ({ request }: Job): string => `error-found-${hashOf(plainJson(request.constants ?? []))}`;

const textsFile = (bundle: string): string => `texts-${bundle}.json`;

/** The texts that jobs are about, as a file named by its content. */
export function fileOfBundle({ hash, text }: Bundle): OutFile {
  return { name: textsFile(hash), text };
}

/** What `runFile` says: the whole question, and the jobs that answer it together, in the order of their files. */
export interface SplitRun {
  readonly request: ModelRequest;
  readonly bundle: string;
  /** Constants that the question is asked for one after the other; without a sweep one, which is empty. */
  readonly combinations: readonly Combination[];
  readonly jobs: readonly ListedJob[];
}

export interface ListedJob {
  readonly job: Job;
  /** Index in `combinations`. */
  readonly combination: number;
  /** The job that this one is a part of, by its index; null: of the whole question. */
  readonly of: number | null;
}

/** The list of the jobs in a folder, or E750. */
export function readRun(read: ReadFile): SplitRun | Diagnostic {
  const text = read(runFile);
  if (text === null) return wrong(runFile, "cannot be read");
  const run = jsonIn(text);
  const request = isObject(run) ? requestOf(run["request"]) : null;
  const combinations = isObject(run) ? combinationsIn(run["combinations"]) : null;
  const listed = isObject(run) && Array.isArray(run["jobs"]) ? run["jobs"] : [];
  const jobs = listed.flatMap((one, i) => listedJob(one, i, combinations?.length ?? 0) ?? []);
  if (!isObject(run) || request === null || combinations === null || typeof run["bundle"] !== "string")
    return wrong(runFile, "is not a list of jobs");
  if (jobs.length < listed.length) return wrong(runFile, "is not a list of jobs of this version of Talus");
  return { request, bundle: run["bundle"], combinations, jobs };
}

function combinationsIn(value: unknown): readonly Combination[] | null {
  const isText = (one: unknown): one is string => typeof one === "string";
  const isCombination = (one: unknown): one is Combination => Array.isArray(one) && one.every(isText);
  return Array.isArray(value) && value.length > 0 && value.every(isCombination) ? value : null;
}

/** A part comes after the job that it is a part of. */
function listedJob(value: unknown, index: number, combinations: number): ListedJob | null {
  if (!isObject(value)) return null;
  const { combination, of = null } = value;
  const job = jobOf(value["job"]);
  const isIndex = (n: unknown, end: number): n is number => Number.isInteger(n) && Number(n) >= 0 && Number(n) < end;
  if (job === null || !isIndex(combination, combinations) || !(of === null || isIndex(of, index))) return null;
  return { job, combination, of };
}

/** The list as a file. */
export function fileOfRun(run: SplitRun): OutFile {
  return { name: runFile, text: plainJson(run) };
}

/** A job with its texts, or a finding that says what is wrong with the files (E750). */
export function readJob(name: string, read: ReadFile): { readonly job: Job; readonly bundle: Bundle } | Diagnostic {
  const text = read(name);
  if (text === null) return wrong(name, "cannot be read");
  const job = jobOf(jsonIn(text));
  if (job === null) return wrong(name, "is not a job");
  const bundle = readBundle(job.bundle, read);
  return "code" in bundle ? bundle : { job, bundle };
}

/** The texts with this hash, or E750. */
export function readBundle(hash: string, read: ReadFile): Bundle | Diagnostic {
  const texts = read(textsFile(hash));
  if (texts === null) return wrong(textsFile(hash), "cannot be read: the jobs need it beside them");
  return bundleWith(texts, hash) ?? wrong(textsFile(hash), "has been changed");
}

function wrong(path: string, reason: string): Diagnostic {
  return jobDiagnostic("E750", { path, reason }, noSpan);
}

/** The answer to a job as a file beside it. */
export function fileOfAnswer(name: string, job: Job, answer: Result): OutFile {
  return { name: answerFile(name), text: `{"job":"${idOf(job)}","answer":${answerToText(answer)}}` };
}

/** The answer to the job in this file; null where there is none, or one to another job. */
export function readAnswer(name: string, job: Job, read: ReadFile): Result | null {
  const answered = jsonIn(read(answerFile(name)) ?? "");
  return isObject(answered) && answered["job"] === idOf(job) ? answerIn(plainJson(answered["answer"])) : null;
}
