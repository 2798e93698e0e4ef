// ENABLED comes before what an INSTANCE substitutes (*Specifying Systems*, 17.8). What is expected is what TLC says
// (November 2026), but where it ends with an error because a next value is missing: there Talus says that it does not
// know, or (`InLet`) keeps to the definition.
import { describe, expect, test } from "vitest";
import { Budget } from "../../../src/runtime/index.ts";
import { checkBounded, explore } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

const inner = [
  "---- MODULE Inner ----",
  "VARIABLES x, z",
  "vars == <<x, z>>",
  "A == x' = 1 /\\ z' = 2",
  "EnA == ENABLED A",
  "EnB == ENABLED (x' = x + 1 /\\ z' = x' + 1 /\\ x' > 3)",
  "EnC == ENABLED (z' = 6 /\\ z = 5)",
  "Set(a, b) == a' = b",
  "EnSet == ENABLED Set(x, 7)",
  "Same == UNCHANGED vars /\\ x' = 0",
  "EnSame == ENABLED Same",
  "EnIn == ENABLED (x' \\in 4..6 /\\ z' = x' /\\ z' # 4)",
  "EnLet == LET L == x' = 3 IN ENABLED L",
  "EnTwice == ENABLED (x' = 3 /\\ EnA /\\ (EnB \\/ x' = x + 3))",
  "Grow == x' = x + 1",
  "EnStep == ENABLED <<Grow>>_x",
  "EnOpen == ENABLED <<x' = x>>_vars",
  "EnShut == ENABLED <<x' = x>>_<<x, 1>>",
  "EnSum == ENABLED <<x' = x>>_(x + z)",
  "EnLater == ENABLED (<<x' = x>>_vars /\\ z' = z)",
  "---- MODULE Nested ----",
  "VARIABLE y",
  "EnBoth == ENABLED (x' = 1 /\\ y' = 2)",
  "Rise == y' = y + 1",
  "====",
  "N == INSTANCE Nested WITH y <- x",
  "Both == N!EnBoth",
  "InLet == LET M == INSTANCE Nested WITH y <- x IN ENABLED (M!Rise /\\ x' > x)",
  "====",
];
const outer = (invariant: string, nested: readonly string[]): string =>
  [
    "---- MODULE Outer ----",
    "EXTENDS Integers",
    "VARIABLE v",
    ...nested,
    "I == INSTANCE Inner WITH x <- v + 1, z <- 5",
    "J == INSTANCE Inner WITH x <- v, z <- v",
    "K(k) == INSTANCE Inner WITH x <- v, z <- k",
    "Init == v = 0",
    "Next == v' = (v + 1) % 4",
    `Inv == ${invariant}`,
    "====",
  ].join("\n");

const rows: readonly (readonly [invariant: string, expected: string])[] = [
  ["I!EnA /\\ J!EnA /\\ K(1)!EnA", "holds"],
  ["I!EnB", "violated 0"], // x' > 3 needs v > 1
  ["v > 1 <=> I!EnB", "holds"],
  ["I!EnC", "holds"],
  ["J!EnC", "violated 0"],
  ["I!EnSet /\\ J!EnSet", "holds"],
  ["I!EnSame", "violated 0"],
  ["v = 0 <=> J!EnSame", "holds"],
  ["v = 0 <=> K(2)!EnSame", "holds"],
  ["I!EnIn /\\ J!EnIn /\\ K(v)!EnIn", "holds"],
  ["I!EnTwice", "violated 0"],
  ["v \\in {2, 3} => I!EnTwice", "holds"],
  ["I!EnStep /\\ J!EnStep", "holds"],
  ["I!EnOpen /\\ J!EnOpen", "holds"],
  ["I!EnShut \\/ J!EnShut", "violated 0"], // errors in TLC
  ["I!EnSum", "unknown"],
  ["I!EnLater", "unknown"],
  ["I!Both /\\ J!Both", "holds"],
  ["I!InLet /\\ J!InLet", "holds"],
  ["ENABLED (J!A)", "violated 0"], // here the substitution comes first: v' = 1 and v' = 2
  ["ENABLED (I!Grow)", "unknown"],
  ["I!EnLet", "unknown"], // errors in TLC
  ["ENABLED (v' = v /\\ I!Grow)", "violated 0"],
  ["ENABLED (v' = v + 1 /\\ I!Grow)", "holds"],
  ["ENABLED (K(1)!Set(v, 3))", "holds"],
];

function text(verdict: Verdict): string {
  return "trace" in verdict ? `${verdict.kind} ${verdict.trace.states.length - 1}` : verdict.kind;
}

const limits = { budget: new Budget(), seed: 1 };

const places: readonly {
  readonly place: string;
  readonly nested: readonly string[];
  readonly files: Readonly<Record<string, string>>;
}[] = [
  {
    place: "in a file of its own",
    nested: [],
    files: { "Inner.tla": ["---- MODULE Inner ----", "EXTENDS Integers", ...inner.slice(1)].join("\n") },
  },
  { place: "inside the module that uses it", nested: inner, files: {} },
];

describe.each(places)("a module $place", ({ nested, files }) => {
  test.each(rows)("%s: %s", async (invariant, expected) => {
    const problem = problemOf(outer(invariant, nested), "INIT Init\nNEXT Next\nINVARIANT Inv\n", {}, files);
    const explored = await explore(
      problem,
      { ...limits, depth: null, workers: 1, compile: "never", now: () => 0 },
      silentReporter,
    );
    expect(text(explored.verdict)).toBe(expected);
    const checked = await checkBounded(
      problem,
      { ...limits, length: 4, maxErrors: 1, view: null, solver: "auto", encoding: "auto" },
      silentReporter,
    );
    expect(text(checked.verdict)).toBe(expected);
  });
});
