// Splits the text of a log into records: one a line, or one for each JSON value.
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

/** One record for each top-level object or element of a top-level array, whatever the layout. It only matches brackets:
 *  stray text becomes part of a record, which then fails to parse. Records that share a line are numbered on from
 *  it. */
export function valueSplitter(line: number): Splitter {
  let [pending, start, depth] = ["", 0, 0];
  let [inArray, inRecord, inString, isEscaped] = [false, false, false, false];
  const isSeparator = (character: string): boolean => {
    if (character !== (inArray ? "]" : "[")) return /[\s,]/.test(character);
    inArray = !inArray;
    return true;
  };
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
          [inRecord, from, start] = [true, i, Math.max(line, start + 1)];
        }
        if (!endsRecord(chunk[i])) continue;
        records.push({ line: start, text: pending + chunk.slice(from, i + 1) });
        [inRecord, pending] = [false, ""];
      }
      if (inRecord) pending += chunk.slice(from);
      return records;
    },
    rest: () => (inRecord ? { line: start, text: pending } : { line, text: inArray ? "[" : "" }),
  };
}
