import type { TimedLine } from "../../../analysis/trace-validation/index.ts";
import { noSpan } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import {
  type Clock,
  isAtMost,
  isBefore,
  isCheckable,
  type LogLine,
  readClock,
  readLog,
  textOf,
} from "../../../core/log/index.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import { LogError, type LogFile } from "./log-file.ts";
import type { StepReader } from "./step-reader.ts";

/** A line that has a clock. */
interface Stamped extends TimedLine {
  readonly clock: Clock;
}

/** One pass of trace validation over the logs. It reads their lines, validates their clocks, and counts the lines that
 *  it skips. Several logs are "merged": their lines are interleaved by their clocks. */
export class LogPass {
  readonly warnings: Diagnostic[] = [];
  skipped = 0;
  /** Lines without a clock, if several logs are merged. */
  unordered = 0;
  readonly #reader: StepReader;
  readonly #isMerged: boolean;
  /** The first line with a clock of each log. */
  readonly #firsts: Stamped[] = [];

  constructor(reader: StepReader, isMerged: boolean) {
    this.#reader = reader;
    this.#isMerged = isMerged;
  }

  /** Streams the lines of a log. Throws `LogError`, also at the end of a log that had nothing to check. */
  async *lines({ path, chunks }: LogFile): AsyncGenerator<TimedLine, void> {
    let entries = 0;
    let bannerLines = 0; // lines of text before the first record
    let hasCheckableLine = false;
    let previous: Stamped | null = null;
    const warn = (what: string): void => void this.warnings.push(runDiagnostic("W770", { path, what }, noSpan));
    for await (const entry of readLog(chunks())) {
      entries++;
      if (entry.kind === "error") throw malformed(path, entry.line, entry.problem);
      if (entry.kind === "banner") bannerLines++;
      const endsBanner = entry.kind !== "banner" && bannerLines > 0 && bannerLines === entries - 1;
      if (endsBanner) warn(`${countLines(bannerLines)} of text before line ${entry.line}`);
      if (entry.kind === "torn") warn(`the incomplete last record on line ${entry.line}`);
      const line = "json" in entry ? this.#reader.read(entry.json, path, entry.line, entry.kind === "state") : null;
      if (line === null) {
        this.skipped++;
        continue;
      }
      if ("problem" in line) throw malformed(path, entry.line, line.problem);
      hasCheckableLine ||= isCheckable(line);
      if (line.clock === null) {
        if (this.#isMerged) this.unordered++;
        yield { line, clock: null };
      } else {
        previous = this.#stamp(line, previous);
        yield previous;
      }
    }
    if (entries === 0) throw malformed(path, 0, "the log is empty");
    if (bannerLines === entries) throw malformed(path, 0, "no line is JSON");
    if (!hasCheckableLine) throw new LogError(nothingChecked(path, entries, this.#reader));
  }

  /** Parses a line's clock, and validates it against the `previous` clock of its log. The first clock of a log is
   *  validated against the first ones of the other logs. Throws `LogError` (E771). */
  #stamp(line: LogLine, previous: Stamped | null): Stamped {
    const unordered = (problem: string): LogError =>
      new LogError(
        runDiagnostic("E771", { path: line.file, line: line.line, clock: textOf(line.clock), problem }, noSpan),
      );
    const clock = readClock(line.clock);
    if (clock === null) throw unordered("it is not a number, an ISO 8601 time or a vector clock");
    for (const { line: at, clock: other } of previous === null ? this.#firsts : [previous]) {
      const differs = (ownFormat: string, otherFormat: string): LogError =>
        unordered(`it is ${ownFormat}, but line ${at.line} of '${at.file}' has ${otherFormat}`);
      if (other.format !== clock.format) throw differs(clock.format, other.format);
      if (previous === null && clock.epochUnit && other.epochUnit && clock.epochUnit !== other.epochUnit)
        throw differs(`a Unix time in ${clock.epochUnit}`, other.epochUnit);
    }
    if (previous === null) this.#firsts.push({ line, clock });
    else if (!isAtMost(previous.clock, clock)) {
      // the merge relies on ascending clocks; a single log is ordered by its lines
      if (this.#isMerged)
        throw unordered(`it runs backwards from ${textOf(previous.line.clock)} on line ${previous.line.line}`);
      if (isBefore(clock, previous.clock) && !this.warnings.some(({ code }) => code === "W774"))
        this.warnings.push(runDiagnostic("W774", { path: line.file, line: line.line }, noSpan));
    }
    return { line, clock };
  }
}

/** Returns E716 for a log of `count` lines, none of which states an action or a variable. */
export function nothingChecked(path: string, count: number, reader: StepReader): Diagnostic {
  const ignored = reader.ignored().join(", ");
  const ignoredNote = ignored === "" ? "" : `; ignored fields: ${ignored}`;
  const problem = `no line names an action or a variable (${countLines(count)} skipped${ignoredNote})`;
  return runDiagnostic("E716", { path, line: 0, problem }, noSpan);
}

function malformed(path: string, line: number, problem: string): LogError {
  return new LogError(runDiagnostic("E716", { path, line, problem }, noSpan));
}

const countLines = (count: number): string => `${count} ${count === 1 ? "line" : "lines"}`;
