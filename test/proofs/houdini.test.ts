// Houdini on the spec's own state predicates: it keeps their largest inductive subset, which may be a proof.
import { certificatePrinter } from "../../src/proofs/certificate/invariant/certificate-printer.ts";
import { expect, test } from "vitest";
import { pose, type Model } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { begin } from "../../src/commands/task/run.ts";
import { runHoudini } from "../../src/proofs/provers/houdini.ts";
import { verdictOf } from "../../src/semantics/verdict/conclude.ts";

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

/** Returns the verdict, or null if there is no proof, and the conjuncts that are inductive. */
async function houdiniResult(
  body: readonly string[],
  more = "",
): Promise<{ verdict: string | null; inductive: readonly string[] }> {
  const model = modelOf(body, more);
  const { problem } = pose(model);
  if (problem === null) throw new Error(JSON.stringify(model.diagnostics));
  const { report, lemmas } = await runHoudini({ model, problem, options: {}, run: begin({ timeoutSeconds: 60 }) });
  const { print } = certificatePrinter(problem.program);
  return { verdict: report && verdictOf(report).kind, inductive: lemmas.map(({ expr }) => print(expr, "")) };
}

const counter = ["VARIABLE x", "Init == x = 0", "Next == x' = x + 1"];

test.each([
  { name: "a counter without a bound", spec: [...counter, "Inv == x \\in Nat"], verdict: "proved", inductive: ["Inv"] },
  {
    name: "types",
    spec: [...counter, "Type == x \\in Int", "Inv == x >= 0"],
    verdict: "proved",
    inductive: ["Type", "Inv"],
  },
  {
    name: "a bound on a sequence that gives way to a larger one",
    spec: [
      "INSTANCE Sequences",
      "VARIABLE x",
      "Init == x = <<>>",
      "Next == x' = IF Len(x) < 2 THEN Append(x, 0) ELSE <<>>",
      "Type == x \\in Seq({0})",
      "Short == Len(x) <= 1",
      "Inv == Len(x) <= 2",
    ],
    verdict: "proved",
    inductive: ["Type", "Inv"],
  },
  {
    name: "a type that is a disjunction",
    spec: ["VARIABLE x", "Init == x = 0", "Next == x' = 1 - x", "Inv == x = 0 \\/ x = 1"],
    verdict: "proved",
    inductive: ["Inv"],
  },
  {
    name: "an invariant that cannot be encoded over the types",
    spec: [...counter, "Type == x \\in Nat", "Inv == {2 * i : i \\in 0..x} # {}"],
    verdict: null,
    inductive: ["Type"],
  },
  { name: "no type", spec: [...counter, "Inv == x >= 0"], verdict: null, inductive: [] },
  {
    name: "a part of a definition",
    spec: [...counter, "Type == x \\in Int /\\ x < 5", "Inv == x >= 0"],
    verdict: "proved",
    inductive: ["Inv", "x \\in Int"],
  },
  {
    name: "an invariant that is not inductive",
    spec: [...counter, "Type == x \\in Nat", "Inv == x # 7"],
    verdict: null,
    inductive: ["Type"],
  },
  {
    name: "a deadlock that the types do not exclude",
    spec: ["VARIABLE x", "Init == x = 0", "Next == x < 2 /\\ x' = 1 - x", "Inv == x \\in 0..2"],
    verdict: null,
    inductive: ["Inv"],
  },
  {
    name: "no initial state",
    spec: ["VARIABLE x", "Init == x \\in 1..0", "Next == x' = x", "Inv == x \\in 1..0"],
    verdict: null,
    inductive: [],
  },
  { name: "a false assumption", spec: [...counter, "ASSUME 1 = 2", "Inv == x \\in Nat"], verdict: null, inductive: [] },
  {
    name: "an error in Init",
    spec: ["VARIABLE x", "Init == x = 1 \\div 0", "Next == x' = x", "Inv == x \\in Nat"],
    verdict: null,
    inductive: [],
  },
  {
    name: "an error in Next",
    spec: ["VARIABLE x", "Init == x = 0", "Next == x' = 6 \\div x", "Inv == x \\in Nat"],
    verdict: null,
    inductive: ["Init", "Inv"],
  },
  {
    name: "an empty range",
    spec: ["VARIABLE x", "Init == x = 0", "Next == x' = x", "Inv == x \\in 0..-1"],
    verdict: null,
    inductive: [],
  },
  {
    name: "negative numbers",
    spec: [
      "VARIABLE x",
      "Init == x = -3",
      "Next == x' = IF x < 0 THEN x - 1 ELSE x",
      "Type == x \\in Int",
      "Inv == x < 0",
    ],
    verdict: "proved",
    inductive: ["Type", "Inv"],
  },
  {
    name: "LOCAL definitions",
    spec: [...counter, "LOCAL Type == x \\in Int", "Inv == x >= 0"],
    verdict: "proved",
    inductive: ["x \\in Int", "Inv"],
  },
  {
    name: "a conjunct from an instantiated module",
    spec: ["VARIABLE x", "INSTANCE Other WITH y <- x", "Init == x = 0", "Next == x' = x + 1", "Inv == x \\in Nat"],
    verdict: "proved",
    inductive: ["Inv", "x >= 0"],
  },
  {
    name: "a conjunct whose names mean something else in the root module",
    spec: [
      "VARIABLES x, y",
      "INSTANCE Other WITH y <- x",
      "Init == x = 0 /\\ y = -1",
      "Next == x' = x + 1 /\\ y' = y",
      "Type == x \\in Int /\\ y \\in Int",
      "Inv == y < 0",
    ],
    verdict: "proved",
    inductive: ["Type", "Inv", "x >= 0", "y = -1"],
  },
  {
    name: "an invariant that holds within a constraint",
    spec: [...counter, "Type == x \\in Nat", "Inv == x <= 4", "Small == x < 4"],
    config: "CONSTRAINT Small",
    verdict: "proved",
    inductive: ["Type", "Inv"],
  },
])("the inductive predicates of a spec with $name", async ({ spec, config = "", verdict, inductive }) => {
  expect(await houdiniResult(spec, config)).toEqual({ verdict, inductive });
});
