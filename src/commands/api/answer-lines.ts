import { isCheckable, readJson } from "../../core/log/index.ts";
import type { LiveRun } from "./logs/live-run.ts";

/** The immediate reply to one line of a streamed log. */
export interface LineReply {
  readonly line: number; // from 1
  readonly accepted: boolean;
  /** Why the line was rejected, as a sentence. */
  readonly reason?: string;
  /** The line states neither an action nor a variable. */
  readonly skipped?: true;
  /** The fields that the validation ignores. Each is listed only with the first line that has it. */
  readonly ignored?: readonly string[];
  readonly warnings?: readonly string[];
}

/**
 * Validates a log that an implementation writes line by line. The returned function replies to each line, or gives null
 * for an empty one. A rejected line leaves the run unchanged, and a line with the action "Init" starts a new run.
 */
export function answerLines(run: LiveRun): (text: string) => LineReply | null {
  const reportedFields = new Set<string>();
  let line = 0;
  return (text) => {
    line++;
    if (text.trim() === "") return null;
    const parsed = readJson(text.trim());
    const step = parsed === null ? { problem: "is not JSON" } : run.reader.read(parsed.json, "", line);
    if (step !== null && "problem" in step) return { line, accepted: false, reason: `the line ${step.problem}` };
    if (step?.action === "Init") run.follower.restart();
    const answer = run.accepts(step);
    const ignored = run.reader.ignored().filter((field) => !reportedFields.has(field));
    for (const field of ignored) reportedFields.add(field);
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
