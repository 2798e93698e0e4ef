// Reads the log of an implementation for trace validation. A log is JSON lines, a JSON array, a sequence of JSON
// objects in any layout, or one trace in the Informal Trace Format (ITF). The layout is detected from its start.
import { tuning } from "../../runtime/index.ts";
import { isList, isObject, type Json, readJson } from "./json.ts";
import { lineSplitter, type RecordText, type Splitter, valueSplitter } from "./split-records.ts";

/**
 * An entry of a log. "state": a state of a trace in the Informal Trace Format. "banner": a line of text before the
 * first record. "torn": a record that is cut off by the end of the log. `problem` is a phrase that follows "line 3".
 */
export type LogEntry = { readonly line: number } & (
  | { readonly kind: "record" | "state"; readonly json: Json }
  | { readonly kind: "banner" | "torn" }
  | { readonly kind: "error"; readonly problem: string }
);

type Chunks = AsyncIterable<string> | Iterable<string>;

/** Parses a log as a stream, up to the first error. Only a trace in the Informal Trace Format is held in memory. */
export async function* readLog(chunks: Chunks): AsyncGenerator<LogEntry, void> {
  let isFirst = true;
  // the last record may be torn, so each one waits for the next
  let pending: RecordText | null = null;
  for await (const records of recordsOf(chunks)) {
    for (const { line, text } of records) {
      if (text.length > tuning.logs.maxRecordCharacters) return yield { kind: "error", line, problem: "is too long" };
      if (text.trim() === "") continue;
      if (pending === null && isBanner(text)) {
        yield { kind: "banner", line };
        continue;
      }
      if (pending !== null) {
        const entry = entryOf(pending);
        yield entry;
        if (entry.kind === "error") return;
        isFirst = false;
      }
      pending = { line, text: text.trim() };
    }
  }
  if (pending === null) return;
  yield* entriesOfLastRecord(pending, isFirst);
}

/** Only the last record can be torn. If it is also the first, it can be a whole ITF trace. */
function entriesOfLastRecord(record: RecordText, isFirst: boolean): readonly LogEntry[] {
  const entry = entryOf(record);
  const mayBeTrace = isFirst && /^\{\s*"(?:#meta|vars|states|params|loop)"/.test(record.text);
  if (mayBeTrace && entry.kind === "record" && isObject(entry.json) && isList(entry.json.states))
    return entry.json.states.map((json, i) => ({ kind: "state", line: i + 1, json }));
  return [entry.kind === "error" && isTruncated(record.text) ? { kind: "torn", line: record.line } : entry];
}

function entryOf({ line, text }: RecordText): LogEntry {
  const read = readJson(text);
  if (read !== null) return { kind: "record", line, json: read.json };
  return { kind: "error", line, problem: `is not JSON: ${syntaxError(text)}` };
}

/** Yields the records in batches. The start of the log is buffered until it is long enough to detect the layout. */
async function* recordsOf(chunks: Chunks): AsyncGenerator<readonly RecordText[], void> {
  let head = "";
  let splitter: Splitter | null = null;
  let endedInReturn = false;
  for await (const raw of chunks) {
    if (raw === "") continue;
    // normalize line ends, including a CR LF that is split between two chunks
    const chunk = raw.slice(endedInReturn && raw[0] === "\n" ? 1 : 0).replace(/\r\n?/g, "\n");
    endedInReturn = raw.endsWith("\r");
    if (splitter === null) {
      head += chunk;
      if (head.length >= tuning.logs.headCharacters) splitter = yield* splitHead(head);
    } else {
      yield splitter.push(chunk);
      if (splitter.rest().text.length > tuning.logs.maxRecordCharacters) break;
    }
  }
  splitter ??= yield* splitHead(head);
  yield [splitter.rest()];
}

/** Detects the layout from the start of a log. Yields the records there, and returns the splitter for the rest. */
function* splitHead(head: string): Generator<readonly RecordText[], Splitter> {
  const lines = head.split("\n");
  const start = lines.findIndex((text, i) => i === lines.length - 1 || !isBanner(text));
  yield lines.slice(0, start).map((text, i) => ({ line: i + 1, text }));
  const first = lines[start].trim();
  const isOnlyLine = lines.every((text, i) => i <= start || text.trim() === "");
  // a JSON array, or a first value that continues on the next line, cannot be split at line ends
  const isDocument = isOnlyLine ? /^\[\s*[{\]]/.test(first) : isTruncated(first);
  const splitter = isDocument ? valueSplitter(start + 1) : lineSplitter(start + 1);
  yield splitter.push(lines.slice(start).join("\n"));
  return splitter;
}

/** Whether the line is plain text. A line that resembles JSON may be a damaged step, and must not be skipped. */
function isBanner(text: string): boolean {
  // it opens an object or an array, contains a key, or closes an object
  const resemblesJson = /^\s*(\{|\[\s*([{"[]|$))|"\s*:|\}\s*$/.test(text);
  return !resemblesJson && readJson(text.trim()) === null;
}

/** Whether the text is a proper prefix of a JSON object or array. False if the parser's message has no position. */
function isTruncated(text: string): boolean {
  const message = /^[{[]/.test(text) ? syntaxError(text) : "";
  return /^Unexpected end of JSON/.test(message) || Number(/at position (\d+)/.exec(message)?.[1]) >= text.length;
}

/** Returns the JSON parser's message, or "" if the text is valid. */
function syntaxError(text: string): string {
  try {
    JSON.parse(text);
    return "";
  } catch (error) {
    return (error instanceof Error ? error.message : String(error)).replace(/ \(line \d+ column \d+\)$/, "");
  }
}
