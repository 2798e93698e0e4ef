// Splits a run into independent jobs that any machine can run, and merges their answers. Input: a model and the
// engines' options. Output: jobs, which are plain data named by their hash, and the strongest answer that their results
// support. A job does not depend on where it runs. Start reading at `job.ts`, then `start-jobs.ts`.
export { answerIn, answerToText } from "./answer-text.ts";
export { type Bundle, bundleOf } from "./bundle.ts";
export { idOf, type Job, jobOf, newJob } from "./job.ts";
export { fileOfAnswer, folderReader, readJob, stopFileOf } from "./job-files.ts";
export { type Answered, joinAnswers } from "./join-answers.ts";
export { mergeRun, modelOfRun } from "./merge-run.ts";
export { runJob } from "./run-job.ts";
export { unanswered } from "../../semantics/verdict/evidence.ts";
export { splitJob } from "./split-job.ts";
export { splitRun } from "./split-run.ts";
export { jobStarter, type Runner } from "./start-jobs.ts";
