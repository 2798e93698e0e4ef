// What becomes dist/browser.js: the library for browsers, which the page of a trace also runs in a worker thread.
import { serve } from "./serve.ts";
import { traceAnswers } from "./trace-answers.ts";

export * from "../../browser.ts";

serve(traceAnswers);
