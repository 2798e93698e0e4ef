import { expect, test } from "vitest";
import { parseConfig } from "../../src/frontend/config/parse-config.ts";
import { positionOf } from "../../src/core/diagnostic/index.ts";
import { fromJson } from "../../src/core/outside/from-json.ts";
import { Refusal } from "../../src/core/outside/outside.ts";
import { parse } from "../../src/frontend/syntax/index.ts";

/** Milliseconds of processor time. */
function timed(run: () => unknown): number {
  const before = process.cpuUsage();
  run();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

const quickest = (run: () => unknown): number => Math.min(timed(run), timed(run), timed(run));

/** Fails if each of ten runs takes longer. Other work on the machine only adds time, so one quick run is proof. */
function expectBelow(milliseconds: number, run: () => unknown): void {
  let least = Infinity;
  for (let i = 0; i < 10 && least >= milliseconds; i++) least = Math.min(least, timed(run));
  expect(least).toBeLessThan(milliseconds);
}

/** Four times the text may cost eight times as much; what looks at a text again for each of its tokens costs sixteen
 *  times as much. */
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
])("%j again and again", (piece) => {
  expectLinear((count) => parse(piece.repeat(count), "M.tla"));
  expectLinear((count) => inModule(piece.repeat(count)));
});

test("what is open stays open while other brackets close nothing", () =>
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

test("many places in one text cost little more than the first", () => {
  const text = (seed: string): string => `${seed}\n`.repeat(500_000);
  const asked = text("a");
  const first = quickest(() => positionOf(text(`${performance.now()}`), 1_000_000));
  expectBelow(20 * Math.max(first, 1), () => {
    for (let i = 0; i < 200; i++) positionOf(asked, asked.length - i);
  });
});
