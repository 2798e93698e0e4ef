// With `eagerThreads`, the helpers of `localHelpers` take every batch of states, so the coordinator evaluates no step.
// Next and Inv each have one EXCEPT outside the domain of `f`, which gives the warning W501.
import { expect, test } from "vitest";
import { explore } from "../../../src/engines/bfs/explore.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { localHelpers } from "./local-helpers.ts";
import { plainOptions } from "./plain-options.ts";

const r = String.raw;
const spec = [
  "---- MODULE Spec ----",
  "EXTENDS Integers",
  "VARIABLES x, f",
  r`Init == x = 1 /\ f = <<0, 0>>`,
  r`Next == x' = (x % 4) + 1 /\ f' = [f EXCEPT ![x] = 1]`,
  r`Inv == x = 1 \/ [f EXCEPT ![x + 1] = 2] # <<>>`,
  "View == x",
  "Live == []<>(x > 0)",
  "====",
].join("\n");

test.each(["", "VIEW View", "PROPERTY Live"])("each warning of a helper is reported once: '%s'", async (config) => {
  const problem = problemOf(spec, `INIT Init NEXT Next INVARIANT Inv ${config}`);
  const threads = { workers: 3, eagerThreads: true, startHelper: localHelpers(problem) };
  const alone = await explore(problem, plainOptions, silentReporter);
  const shared = await explore(problem, { ...plainOptions, ...threads }, silentReporter);
  expect(alone.warnings.filter(({ code }) => code === "W501")).toHaveLength(2);
  expect(shared.warnings).toEqual(alone.warnings);
});
