// The parsers take linear time, even on repetitive, malformed input.
import { expect, test } from "vitest";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { positionOf } from "../../../src/core/diagnostic/index.ts";
import { fromJson } from "../../../src/core/outside/from-json.ts";
import { Refusal } from "../../../src/core/outside/outside.ts";
import { parse } from "../../../src/frontend/syntax/index.ts";

/** Returns the processor time of `run`, in milliseconds. */
function timed(run: () => unknown): number {
  const before = process.cpuUsage();
  run();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

const quickest = (run: () => unknown): number => Math.min(timed(run), timed(run), timed(run));

/** Fails if all of ten runs exceed the limit. Load on the machine only adds time, so one fast run suffices. */
function expectBelow(milliseconds: number, run: () => unknown): void {
  let fastest = Infinity;
  for (let i = 0; i < 10 && fastest >= milliseconds; i++) fastest = Math.min(fastest, timed(run));
  expect(fastest).toBeLessThan(milliseconds);
}

/** Fails if four times the input costs more than eight times as much. A quadratic parser costs sixteen times as
 *  much. */
function expectLinear(read: (count: number) => unknown): void {
  const count = 4000;
  const once = quickest(() => read(count));
  expectBelow(8 * Math.max(once, 15), () => read(4 * count));
}

const inModule = (text: string): unknown => parse(`---- MODULE M ----\n${text}\n====`, "M.tla");

test.each([
  "-",
  "--",
  "----",
  "_",
  "1_",
  "(",
  ")",
  ") == ",
  "f(x) == ",
  "((a == ",
  "a = b\n",
  "a == )\n",
  "a == (\n",
  "a == b == c\n",
  '"a',
  "(* ",
  "*) ",
  "\\* a",
  "/\\ a\n",
  " /\\ a /\\ b",
  "<1>",
  "<1> a\n",
  "---- CONFIG -",
  "---- CONFIG a ----\n",
  "a == IF b THEN\n",
  "x' = 1\n",
  "====\n",
  "\\A x : ",
  "ASSUME ",
  "漢",
])("%j, repeated", (piece) => {
  expectLinear((count) => parse(piece.repeat(count), "M.tla"));
  expectLinear((count) => inModule(piece.repeat(count)));
});

test("many unclosed brackets, followed by mismatched closing ones", () =>
  expectLinear((count) => inModule(`a == ${"(".repeat(count)}${"] : ".repeat(count)}`)));

test.each([
  "_",
  "1_",
  "---- CONFIG -",
  "---- CONFIG M ----\n",
  "(* ",
  '"a',
  "INVARIANT a\n",
  "INIT ",
  "CONSTANT a = 1\n",
  "CONSTANT a <- b\n",
  "a = {1, ",
  "foo\n",
])("%j in a configuration", (piece) => {
  const different = (count: number): string =>
    Array.from({ length: count }, (_, i) => piece.replace("a", `a${i}`)).join("");
  for (const file of ["M.cfg", "M.tla"]) expectLinear((count) => parseConfig(different(count), file));
});

test.each(["1", "1.", '\\"', '"', "[", '{"a":'])("%j in a JSON text", (piece) => {
  const read = (text: string): unknown => {
    try {
      return fromJson(text);
    } catch (error) {
      return expect(error).toBeInstanceOf(Refusal);
    }
  };
  expectLinear((count) => read(`"${piece.repeat(count)}`));
  expectLinear((count) => read(`[${piece.repeat(count)}`));
});

test("many position lookups in one text cost little more than the first", () => {
  const text = (seed: string): string => `${seed}\n`.repeat(500_000);
  const source = text("a");
  const first = quickest(() => positionOf(text(`${performance.now()}`), 1_000_000));
  expectBelow(20 * Math.max(first, 1), () => {
    for (let i = 0; i < 200; i++) positionOf(source, source.length - i);
  });
});
