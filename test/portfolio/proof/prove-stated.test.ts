// Houdini on the spec's own state predicates.
import { Budget } from "../../../src/runtime/index.ts";
import { certificatePrinter } from "../../../src/certificate/invariant/certificate-printer.ts";
import { expect, test } from "vitest";
import { silentReporter } from "../../../src/eval/verdict/report.ts";
import { pose, type Model } from "../../../src/frontend/model/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { proveByStated } from "../../../src/portfolio/proof/prove-by-stated.ts";

const host = (body: readonly string[], more: string): { readonly read: (path: string) => string | null } => {
  const texts: Readonly<Record<string, string>> = {
    "Spec.tla": ["---- MODULE Spec ----", "EXTENDS Integers", ...body, "====", ""].join("\n"),
    "Spec.cfg": `INIT Init\nNEXT Next\nINVARIANT Inv\n${more}`,
    "Other.tla":
      "---- MODULE Other ----\nEXTENDS Integers\nVARIABLE y\nSmall == y < 7\nBoth == y >= 0 /\\ Small\n====\n",
  };
  return { read: (path) => texts[path] ?? null };
};

const modelOf = (body: readonly string[], more = ""): Model => readModel({ spec: "Spec.tla" }, host(body, more));

/** Returns the verdict, or null if there is none, followed by the inductive conjuncts. */
async function houdiniResult(body: readonly string[], more = ""): Promise<readonly unknown[]> {
  const model = modelOf(body, more);
  const { problem } = pose(model);
  if (problem === null) throw new Error(JSON.stringify(model.diagnostics));
  const limits = { budget: new Budget({ timeoutSeconds: 60 }), now: () => 0 };
  const own = { ...limits, searching: 1, workers: 1, reporter: silentReporter };
  const { report, lemmas } = await proveByStated(model, problem, {}, own);
  const { print } = certificatePrinter(problem.program);
  return [report?.verdict.kind ?? null, ...lemmas.map(({ expr }) => print(expr, ""))];
}

const counter = ["VARIABLE x", "Init == x = 0", "Next == x' = x + 1"];

test.each<readonly [string, readonly string[], string, readonly unknown[]]>([
  ["a counter without a bound", [...counter, "Inv == x \\in Nat"], "", ["proved", "Inv"]],
  ["types", [...counter, "Type == x \\in Int", "Inv == x >= 0"], "", ["proved", "Type", "Inv"]],
  [
    "a bound on a sequence that gives way to a larger one",
    [
      "INSTANCE Sequences",
      "VARIABLE x",
      "Init == x = <<>>",
      "Next == x' = IF Len(x) < 2 THEN Append(x, 0) ELSE <<>>",
      "Type == x \\in Seq({0})",
      "Short == Len(x) <= 1",
      "Inv == Len(x) <= 2",
    ],
    "",
    ["proved", "Type", "Inv"],
  ],
  [
    "a type that is a disjunction",
    ["VARIABLE x", "Init == x = 0", "Next == x' = 1 - x", "Inv == x = 0 \\/ x = 1"],
    "",
    ["proved", "Inv"],
  ],
  [
    "an invariant that cannot be encoded over the types",
    [...counter, "Type == x \\in Nat", "Inv == {2 * i : i \\in 0..x} # {}"],
    "",
    [null, "Type"],
  ],
  ["no type", [...counter, "Inv == x >= 0"], "", [null]],
  [
    "a part of a definition",
    [...counter, "Type == x \\in Int /\\ x < 5", "Inv == x >= 0"],
    "",
    ["proved", "Inv", "x \\in Int"],
  ],
  ["an invariant that is not inductive", [...counter, "Type == x \\in Nat", "Inv == x # 7"], "", [null, "Type"]],
  [
    "a deadlock that the types do not exclude",
    ["VARIABLE x", "Init == x = 0", "Next == x < 2 /\\ x' = 1 - x", "Inv == x \\in 0..2"],
    "",
    [null, "Inv"],
  ],
  ["no initial state", ["VARIABLE x", "Init == x \\in 1..0", "Next == x' = x", "Inv == x \\in 1..0"], "", [null]],
  ["a false assumption", [...counter, "ASSUME 1 = 2", "Inv == x \\in Nat"], "", [null]],
  ["an error in Init", ["VARIABLE x", "Init == x = 1 \\div 0", "Next == x' = x", "Inv == x \\in Nat"], "", [null]],
  [
    "an error in Next",
    ["VARIABLE x", "Init == x = 0", "Next == x' = 6 \\div x", "Inv == x \\in Nat"],
    "",
    [null, "Init", "Inv"],
  ],
  ["an empty range", ["VARIABLE x", "Init == x = 0", "Next == x' = x", "Inv == x \\in 0..-1"], "", [null]],
  [
    "negative numbers",
    ["VARIABLE x", "Init == x = -3", "Next == x' = IF x < 0 THEN x - 1 ELSE x", "Type == x \\in Int", "Inv == x < 0"],
    "",
    ["proved", "Type", "Inv"],
  ],
  ["LOCAL definitions", [...counter, "LOCAL Type == x \\in Int", "Inv == x >= 0"], "", ["proved", "x \\in Int", "Inv"]],
  [
    "a conjunct from an instantiated module",
    ["VARIABLE x", "INSTANCE Other WITH y <- x", "Init == x = 0", "Next == x' = x + 1", "Inv == x \\in Nat"],
    "",
    ["proved", "Inv", "x >= 0"],
  ],
  [
    "a conjunct whose names mean something else in the root module",
    [
      "VARIABLES x, y",
      "INSTANCE Other WITH y <- x",
      "Init == x = 0 /\\ y = -1",
      "Next == x' = x + 1 /\\ y' = y",
      "Type == x \\in Int /\\ y \\in Int",
      "Inv == y < 0",
    ],
    "",
    ["proved", "Type", "Inv", "x >= 0", "y = -1"],
  ],
  [
    "an invariant that holds within a constraint",
    [...counter, "Type == x \\in Nat", "Inv == x <= 4", "Small == x < 4"],
    "CONSTRAINT Small",
    ["proved", "Type", "Inv"],
  ],
])("%s", async (_, body, more, expected) => {
  expect(await houdiniResult(body, more)).toEqual(expected);
});
