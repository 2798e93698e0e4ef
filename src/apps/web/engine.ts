// The entry point of dist/browser.js: the library for browsers, which a trace page also runs in a web worker.
import { serve } from "./serve.ts";
import { traceHandlers } from "./trace-answers.ts";

export * from "../../browser.ts";

serve(traceHandlers);
