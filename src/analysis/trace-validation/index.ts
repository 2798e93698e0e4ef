// Trace validation: decides whether a log is a behaviour of a spec. Input: a problem, and a log's lines in order.
// Output: acceptance, or the first line that no behaviour matches, with the reason. Invariant: `Follower` holds
// every state that the spec may be in after the lines so far. Where those are too many, `HybridFollower` holds them as a
// symbolic path. Start reading at `follower.ts`, then `refusal.ts` and `hybrid-follower.ts`.
export type { StatedActors } from "./actors.ts";
export { isNamed, type StateMisfit } from "./fits.ts";
export { type FollowOptions, Follower, type LineAnswer } from "./follower.ts";
export { followInterleaved, type SearchOrder, type InterleavingResult } from "./follow-interleaved.ts";
export { HybridFollower } from "./hybrid-follower.ts";
export type { Refusal } from "./refusal.ts";
export type { TimedLine } from "./log-buffer.ts";
