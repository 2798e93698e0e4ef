import { isCheckable, readJson } from "../core/log/index.ts";
import type { LiveRun } from "./logs/live-run.ts";

/** The reply to a line of a log, given as soon as it comes. */
export interface LineReply {
  readonly line: number; // from 1
  readonly accepted: boolean;
  /** Why not, as a sentence. */
  readonly reason?: string;
  /** The line states neither an action nor a variable. */
  readonly skipped?: true;
  /** Fields that are ignored for the first time. */
  readonly ignored?: readonly string[];
  readonly warnings?: readonly string[];
}

/** Follows an implementation that writes its log line by line. The result answers each line; null for an empty one. After a line
 *  that the spec does not allow, the run is where it was before; one with the action "Init" begins a new run. */
export function answerLines(run: LiveRun): (text: string) => LineReply | null {
  const reported = new Set<string>();
  let line = 0;
  return (text) => {
    line++;
    if (text.trim() === "") return null;
    const read = readJson(text.trim());
    const step = read === null ? { problem: "is not JSON" } : run.reader.read(read.json, "", line);
    if (step !== null && "problem" in step) return { line, accepted: false, reason: `the line ${step.problem}` };
    if (step?.action === "Init") run.follower.restart();
    const answer = run.accepts(step);
    const ignored = run.reader.ignored().filter((field) => !reported.has(field));
    for (const field of ignored) reported.add(field);
    return {
      line,
      accepted: answer.accepted,
      ...(answer.accepted ? {} : { reason: answer.reason }),
      ...(step !== null && isCheckable(step) ? {} : { skipped: true }),
      ...(ignored.length === 0 ? {} : { ignored }),
      ...(answer.warnings === undefined ? {} : { warnings: answer.warnings }),
    };
  };
}
