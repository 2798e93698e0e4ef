// W365: a quantifier swallows the next item of an infix list.
import { expect, test } from "vitest";
import { diagnose } from "../../../src/commands/api/check.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

const head = String.raw`EXTENDS Naturals
VARIABLE buf
Put(k) == buf' = buf \cup {k}
Flush == buf' = {}
Keys == 1..2
`;

/** Returns the text of each item that is reported. A `|` in `next` is a line break. */
function swallowed(next: string, isInstance = false): readonly string[] {
  const body = `${head}Next == ${next.replaceAll("|", "\n")}`;
  const root = isInstance ? "VARIABLE buf\nA == INSTANCE N\nB == INSTANCE N\nNext == A!Next \\/ B!Next" : body;
  const files = {
    "M.tla": `---- MODULE M ----\n${root}\nInit == buf = {}\n====`,
    "N.tla": `---- MODULE N ----\n${body}\n====`,
    "M.cfg": "INIT Init NEXT Next",
  };
  const model = readModel({ spec: "M.tla" }, memoryHost(files));
  return diagnose(model).map(
    ({ code, span }) => `${code} ${model.sources.get(span.file)?.slice(span.start, span.end)}`,
  );
}

test.each<[next: string, item: string]>([
  ["\\E k \\in {1, 2} : Put(k)|     \\/ \\E d \\in buf : Put(d + 1)|     \\/ Flush", "Flush"],
  ["\\E d \\in buf : Put(d) \\* again|     \\/ Flush|     \\/ Put(1)", "Flush"],
  ["\\E d \\in buf : (Put(d))|          \\/ (Flush)", "Flush"],
  ["\\E d \\in buf : Put(d)|     \\/ Put(d + 1)|     \\/ Flush", "Flush"],
  ["\\E d \\in buf : \\E k \\in Keys : Put(d + k)|     \\/ Flush", "Flush"],
  ["\\E <<d, k>> \\in buf : Put(d)|     \\/ Flush", "Flush"],
  ["\\A d \\in buf : d > 0|     /\\ Flush", "Flush"],
  ["|  Put(1) \\/|  \\E d \\in buf : Put(d) \\/ \\* or|  (Flush)", "Flush"],
  ["\\A d \\in buf : d > 0 /\\|        Flush", "Flush"],
])("%s", (next, item) => {
  expect(swallowed(next)).toEqual([`W365 ${item}`]);
  expect(swallowed(next, true)).toEqual([`W365 ${item}`]);
});

test.each([
  "\\E k \\in Keys : Put(k)|     \\/ Flush",
  "(\\E d \\in buf : Put(d))|     \\/ Flush",
  "\\/ \\E d \\in buf : Put(d)|        \\/ Flush",
  "\\E d \\in buf : Put(d) \\/ Flush",
  "\\E d \\in buf : (Put(d)|     \\/ Flush)",
  "\\E d \\in buf :|  \\/ Put(d)|  \\/ Flush",
  "\\E d \\in buf :|  Put(d)|  \\/ Flush",
  "\\E d \\in buf : Put(d)|     \\/ Flush|     \\/ Put(d + 1)",
  "\\E d \\in buf : d > 0|     /\\ Flush",
  "|  \\E d \\in buf : Put(d) \\/|    Flush",
  "\\E d \\in buf :|  Put(d) \\/|  Flush",
])("no warning for %s", (next) => expect(swallowed(next)).toEqual([]));
