import { parseJson } from "../outside/parse-json.ts";
import { isObject, type Json } from "./json.ts";

/** What is wrong with a log, as a phrase after "line 3"; `line` 0: the log as a whole. */
export interface LogProblem {
  readonly line: number;
  readonly problem: string;
}

/** The JSON value of each line that is not empty, with its number; or of each state of a trace in the Informal Trace
 *  Format. One at a time, so that a log may be long. Ends with the first problem. */
export function* readLog(text: string): Generator<{ readonly line: number; readonly json: Json } | LogProblem, void> {
  const whole = /^\s*\{\s*"(?:#meta|vars|states|params)"/.test(text.slice(0, 200)) ? readJson(text) : null;
  if (whole !== null && isObject(whole.json) && Array.isArray(whole.json.states)) {
    yield* whole.json.states.map((json: Json, i: number) => ({ line: i + 1, json }));
    return;
  }
  let count = 0;
  let start = 0;
  for (let line = 1; start < text.length; line++) {
    const found = text.indexOf("\n", start);
    const end = found < 0 ? text.length : found;
    const one = text.slice(start, end).trim();
    start = end + 1;
    if (one === "") continue;
    const read = readJson(one);
    if (read === null) {
      const isTorn = found < 0 ? "; the log ends in the middle of it" : "";
      yield { line, problem: `is not JSON${isTorn}` };
      return;
    }
    count++;
    yield { line, json: read.json };
  }
  if (count === 0) yield { line: 0, problem: "the log is empty" };
}

/** The value of a JSON text, with long integers as `#bigint`; null for any other text. */
export function readJson(text: string): { readonly json: Json } | null {
  try {
    return { json: parseJson(text, (digits) => ({ "#bigint": digits })) as Json }; // it can be nothing else
  } catch {
    return null;
  }
}
