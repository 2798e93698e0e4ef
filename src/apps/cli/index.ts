// cli: arguments -> a run -> output, files and an exit code. The only folder that knows the terminal and signals, and the
// only place where exceptions are reported (`main.ts`). Engines run in a supervised child process (`run-worker.ts`), so
// that this one can always show progress, obey Ctrl-C and the time limit, and outlive a memory overflow.
// Start reading at `options.ts`, `main.ts` and `run-command.ts`.
export { main } from "./main.ts";
