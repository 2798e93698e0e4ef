import { makeRecord, makeTuple } from "../value/construct.ts";
import type { Value } from "../value/value.ts";
import { Refusal } from "./outside.ts";

/**
 * Implements CSVRead: returns a sequence with a record of strings for each line. As in CommunityModules, quotes are
 * ordinary characters, and `names` may cover only the first columns. Throws a `Refusal` for a line that TLC would
 * misread or crash on. `delimiter` must have the flag g.
 */
export function fromCsv(lines: readonly string[], names: readonly string[], delimiter: RegExp): Value {
  const rows = lines.map((line) => split(line, delimiter));
  const minWidth = rows.reduce((min, row) => Math.min(min, row.length), Infinity);
  const rejectFirstRow = (
    isWrong: (row: readonly string[]) => boolean,
    reason: (row: readonly string[]) => string,
  ): void => {
    const i = rows.findIndex(isWrong);
    if (i >= 0) throw new Refusal(`line ${i + 1} ${lines[i].trim() === "" ? "is blank" : reason(rows[i])}`);
  };
  const hasDataBeyond = (row: readonly string[], count: number): boolean =>
    row.slice(count).some((field) => field !== "");
  rejectFirstRow(
    (row) => row.length < names.length,
    (row) => `has ${row.length} of ${names.length} fields when it is split at "${delimiter.source}"`,
  );
  rejectFirstRow(
    (row) => hasDataBeyond(row, names.length) && row.slice(0, names.length).some(hasUnclosedQuote),
    () => "has the delimiter inside quotes, which CSVRead does not interpret; use another delimiter",
  );
  rejectFirstRow(
    (row) => hasDataBeyond(row, minWidth),
    (row) => `has ${row.length} fields, and another line has ${minWidth}`,
  );
  return makeTuple(rows.map((row) => makeRecord(names.map((name, i) => [name, row[i]] as const))));
}

const hasUnclosedQuote = (field: string): boolean =>
  field.trimStart().startsWith('"') && field.split('"').length % 2 === 0;

/**
 * Splits a line as Java does. Unlike JavaScript's `split`, it does not return the groups that the delimiter captures.
 */
function split(line: string, delimiter: RegExp): readonly string[] {
  const fields: string[] = [];
  let start = 0;
  for (const { index, 0: match } of line.matchAll(delimiter)) {
    if (index + match.length > 0) fields.push(line.slice(start, index));
    start = index + match.length;
  }
  return [...fields, line.slice(start)];
}
