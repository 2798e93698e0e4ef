// trace-validation: does a spec allow what a log says? Input: a problem, and the lines of a log one after the other.
// Output: that there is a behaviour with these steps, or for the first line that no behaviour fits why that is so. Only
// the explicit evaluator is asked. Invariant: `Follower` holds every state that the spec may be in after the lines so
// far. Start reading at `follower.ts`, then `refusal.ts`.
export type { StatedActors } from "./actors.ts";
export { isNamed, type StateMisfit } from "./fits.ts";
export { type FollowOptions, Follower, type LineAnswer } from "./follower.ts";
export { followTogether, type SearchOrder, type Together } from "./follow-together.ts";
export type { Refusal, Since } from "./refusal.ts";
export type { TimedLine } from "./log-buffer.ts";
