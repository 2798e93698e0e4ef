// hand-over: decides when a breadth-first search is compiled, and joins its searches into one. Invariant: the verdict,
// the trace, the counts and the output are those of the interpreter alone. Start reading at `hand-over.ts`.
export { announcingObstacles } from "./announce-obstacles.ts";
export { type Finished, HandOver, type ObserveEach } from "./hand-over.ts";
