import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** The names of the first few jobs, and the total count. */
interface Jobs {
  readonly names: readonly string[];
  readonly count: number;
}

const listed = ({ names, count }: Jobs): string => `${names.join(", ")}${count > names.length ? ", ..." : ""}`;

/** Diagnostics about job folders and queues. */
export const jobCatalogue = {
  E750: {
    text: (p: { path: string; reason: string }) => `'${p.path}' ${p.reason}`,
    hint: "`talus split SPEC.tla DIR` creates jobs, and `talus run-job DIR/job-1.json` runs one",
  },
  W750: {
    kind: "housekeeping",
    text: (p: Jobs) => `${p.count} ${p.count === 1 ? "job has" : "jobs have"} no answer: ${listed(p)}`,
  },
  W751: {
    kind: "housekeeping",
    text: (p: { url: string; reason: string }) => `no other machine took part: ${p.url}: ${p.reason}`,
    hint: "the model was checked locally",
  },
  W752: {
    kind: "housekeeping",
    text: (p: Jobs) => `${p.count} ${p.count === 1 ? "job has" : "jobs have"} reached the time limit: ${listed(p)}`,
    hint: "`talus split --continue DIR` repeats them with twice the time",
  },
  W753: {
    kind: "housekeeping",
    text: (p: { other: string; own: string }) =>
      `only counterexamples are accepted from another build: the jobs were run by ${p.other}, and this is ${p.own}`,
    hint: "run the jobs again with this build, or trust them with --accept-other-builds",
  },
  W754: {
    kind: "housekeeping",
    text: (p: { name: string; reason: string }) => `the counterexample of ${p.name} does not replay: ${p.reason}`,
    hint: "its answer is ignored; run the job again",
  },
  W756: {
    kind: "housekeeping",
    text: (p: { url: string; reason: string }) => `the queue became unavailable: ${p.url}: ${p.reason}`,
    hint: "the check was finished locally",
  },
  W757: {
    kind: "housekeeping",
    text: (p: { name: string }) => `the error of ${p.name} is reported as stored, because a replay cannot decide it`,
    hint: "run the job again if the file of its answer may have been changed",
  },
} as const satisfies Catalogue;

export const jobDiagnostic = diagnosticsOf(jobCatalogue);
