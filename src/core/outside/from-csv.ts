import { makeRecord, makeTuple } from "../value/construct.ts";
import type { Value } from "../value/value.ts";
import { Refusal } from "./outside.ts";

/** Returns a record of strings for each line. As in CommunityModules, quotes are ordinary characters, and `names` may
 *  cover only the first columns. Rejects a line that TLC would misread or crash on. `delimiter` has the flag g. */
export function fromCsv(lines: readonly string[], names: readonly string[], delimiter: RegExp): Value {
  const rows = lines.map((line) => split(line, delimiter));
  const width = rows.reduce((min, row) => Math.min(min, row.length), Infinity);
  const reject = (isWrong: (row: readonly string[]) => boolean, reason: (row: readonly string[]) => string): void => {
    const i = rows.findIndex(isWrong);
    if (i >= 0) throw new Refusal(`line ${i + 1} ${lines[i].trim() === "" ? "is blank" : reason(rows[i])}`);
  };
  const hasMore = (row: readonly string[], count: number): boolean => row.slice(count).some((field) => field !== "");
  reject(
    (row) => row.length < names.length,
    (row) => `has ${row.length} of ${names.length} fields when it is split at "${delimiter.source}"`,
  );
  reject(
    (row) => hasMore(row, names.length) && row.slice(0, names.length).some(opensQuote),
    () => "has the delimiter inside quotes, which CSVRead does not interpret; use another delimiter",
  );
  reject(
    (row) => hasMore(row, width),
    (row) => `has ${row.length} fields, and another line has ${width}`,
  );
  return makeTuple(rows.map((row) => makeRecord(names.map((name, i) => [name, row[i]] as const))));
}

const opensQuote = (field: string): boolean => field.trimStart().startsWith('"') && field.split('"').length % 2 === 0;

/** Unlike String.split, and like Java's, it does not return the groups that the delimiter captures. */
function split(line: string, delimiter: RegExp): readonly string[] {
  const fields: string[] = [];
  let start = 0;
  for (const { index, 0: match } of line.matchAll(delimiter)) {
    if (index + match.length > 0) fields.push(line.slice(start, index));
    start = index + match.length;
  }
  return [...fields, line.slice(start)];
}
