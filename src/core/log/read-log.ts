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
  const last = entryOf(pending);
  const mayBeTrace = isFirst && /^\{\s*"(?:#meta|vars|states|params|loop)"/.test(pending.text);
  if (mayBeTrace && last.kind === "record" && isObject(last.json) && isList(last.json.states))
    yield* last.json.states.map((json, i): LogEntry => ({ kind: "state", line: i + 1, json }));
  else yield last.kind === "error" && isTruncated(pending.text) ? { kind: "torn", line: pending.line } : last;
}

function entryOf({ line, text }: RecordText): LogEntry {
  const read = readJson(text);
  if (read !== null) return { kind: "record", line, json: read.json };
  return { kind: "error", line, problem: `is not JSON: ${syntaxError(text)}` };
}

async function* recordsOf(chunks: Chunks): AsyncGenerator<readonly RecordText[], void> {
  let head = "";
  let splitter: Splitter | null = null;
  let endedInReturn = false;
  for await (const raw of chunks) {
    if (raw === "") continue;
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
  const isDocument = isOnlyLine ? /^\[\s*[{\]]/.test(first) : isTruncated(first);
  const splitter = (isDocument ? valueSplitter : lineSplitter)(start + 1);
  yield splitter.push(lines.slice(start).join("\n"));
  return splitter;
}

/** Whether the line is plain text. A line that resembles JSON may be a damaged step, and must not be skipped. */
function isBanner(text: string): boolean {
  return !/^\s*(\{|\[\s*([{"[]|$))|"\s*:|\}\s*$/.test(text) && readJson(text.trim()) === null;
}

/** Whether the text is a proper prefix of a JSON object or array. False if the parser's message has no position. */
function isTruncated(text: string): boolean {
  const message = /^[{[]/.test(text) ? syntaxError(text) : "";
  return /^Unexpected end of JSON/.test(message) || Number(/at position (\d+)/.exec(message)?.[1]) >= text.length;
}

function syntaxError(text: string): string {
  try {
    JSON.parse(text);
    return "";
  } catch (error) {
    return (error instanceof Error ? error.message : String(error)).replace(/ \(line \d+ column \d+\)$/, "");
  }
}
