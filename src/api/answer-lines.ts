import type { FollowOptions } from "../analysis/trace-validation/index.ts";
import { isList, isObject, type Json, readJson } from "../core/log/index.ts";
import { type Model, pose } from "../frontend/model/index.ts";
import { type Accepted, follow } from "./follow.ts";
import { translationOf } from "./log-lines.ts";

/** The reply to a line of a log, given as soon as it comes. */
export interface LineReply {
  readonly line: number; // from 1
  readonly accepted: boolean;
  /** Why not, as a sentence. */
  readonly reason?: string;
}

/** Follows an implementation that writes its log line by line. The result answers each line; null for an empty one. After a line
 *  that the spec does not allow, the run is where it was before; one with the action "Init" begins a new run. */
export function answerLines(model: Model, options: FollowOptions = {}): (text: string) => LineReply | null {
  const { problem } = pose(model);
  const translate = problem === null ? (json: Json): Json => json : translationOf(model, problem);
  let run = follow(model, options);
  let isFresh = true;
  let line = 0;
  const judge = (text: string): Accepted => {
    const refused = (reason: string): Accepted => ({ accepted: false, reason, refusal: null });
    const read = readJson(text);
    if (read === null) return refused("the line is not JSON");
    const step = translate(read.json);
    if (step instanceof Error) return refused(`the line ${step.message}`);
    if (isList(step) && step.length === 0) return { accepted: true };
    if (!isObject(step)) return refused("the line is not a JSON object");
    if (step.action === "Init" && !isFresh) run = follow(model, options);
    isFresh = false;
    return run.accepts(step);
  };
  return (text) => {
    line++;
    if (text.trim() === "") return null;
    const answer = judge(text);
    return { line, accepted: answer.accepted, ...(answer.accepted ? {} : { reason: answer.reason }) };
  };
}
