// cluster: a run as independent questions that any machine can answer. Input: a model and what an engine is told.
// Output: jobs, which are plain data with a hash as their name, and the strongest answer that theirs give together. A
// job does not know where it runs. Start reading at `job.ts`, then `start-jobs.ts`.
export { answerIn, answerToText } from "./answer-text.ts";
export { type Bundle, bundleOf, bundleWith } from "./bundle.ts";
export { idOf, type Job, jobOf, newJob, optionsFor } from "./job.ts";
export { fileOfAnswer, readJob, stopFileOf } from "./job-files.ts";
export { type Answered, joinAnswers } from "./join-answers.ts";
export { mergeRun, modelOfRun } from "./merge-run.ts";
export { runJob, unanswered } from "./run-job.ts";
export { splitterOf, spread } from "./split-job.ts";
export { splitRun } from "./split-run.ts";
export { jobStarter, type Runner } from "./start-jobs.ts";
