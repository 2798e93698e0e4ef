// Splits the text of a log into records: one for each line, or one for each JSON value.

/** The text of one record of a log, and the line on which it starts. */
export interface RecordText {
  readonly line: number;
  readonly text: string;
}

/** Cuts a text into records as its chunks arrive. Line ends are "\n". */
export interface Splitter {
  /** Returns the records that this chunk completes. */
  push(chunk: string): readonly RecordText[];
  /** Returns the unfinished record at the end of the text so far. */
  rest(): RecordText;
}

/** Returns a splitter that makes a record of each line, numbered from `line`. */
export function lineSplitter(line: number): Splitter {
  let pending = "";
  return {
    push(chunk) {
      const texts = chunk.split("\n");
      texts[0] = pending + texts[0];
      pending = texts.pop() ?? "";
      return texts.map((text) => ({ line: line++, text }));
    },
    rest: () => ({ line, text: pending }),
  };
}

/**
 * Returns a splitter that makes a record of each top-level object, or of each element of a top-level array, whatever
 * the layout. It only matches brackets: stray text becomes part of a record, which then fails to parse. A record gets
 * the number of its first line, or the next unused number if several records share a line.
 */
export function valueSplitter(line: number): Splitter {
  let pending = ""; // the part of the current record that came in earlier chunks
  let recordLine = 0;
  let depth = 0; // of brackets, within the current record
  let inArray = false;
  let inRecord = false;
  let inString = false;
  let isEscaped = false;
  /** Consumes a character between records. Spaces, commas and the brackets of the top-level array are separators. */
  const isSeparator = (character: string): boolean => {
    if (character !== (inArray ? "]" : "[")) return /[\s,]/.test(character);
    inArray = !inArray;
    return true;
  };
  /** Consumes a character of a record, and tells whether it is the closing bracket. */
  const endsRecord = (character: string): boolean => {
    if (isEscaped) isEscaped = false;
    else if (character === '"') inString = !inString;
    else if (inString) isEscaped = character === "\\";
    else if (character === "{" || character === "[") depth++;
    else if (character === "}" || character === "]") return --depth <= 0;
    return false;
  };
  return {
    push(chunk) {
      const records: RecordText[] = [];
      let from = 0;
      for (let i = 0; i < chunk.length; i++) {
        if (chunk[i] === "\n") line++;
        if (!inRecord) {
          if (isSeparator(chunk[i])) continue;
          inRecord = true;
          from = i;
          recordLine = Math.max(line, recordLine + 1);
        }
        if (!endsRecord(chunk[i])) continue;
        records.push({ line: recordLine, text: pending + chunk.slice(from, i + 1) });
        inRecord = false;
        pending = "";
      }
      if (inRecord) pending += chunk.slice(from);
      return records;
    },
    // an array that was never closed is reported as the truncated record "["
    rest: () => (inRecord ? { line: recordLine, text: pending } : { line, text: inArray ? "[" : "" }),
  };
}
