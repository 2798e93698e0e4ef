// What the provers of a run share.
import { expect, test } from "vitest";
import { proverRequest, runProofPortfolio } from "../../../src/commands/portfolio/proof-portfolio.ts";
import { begin } from "../../../src/commands/task/run.ts";
import { printValue } from "../../../src/core/value/index.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { proofModule } from "../../../src/proofs/inference/proof-module.ts";
import { largerProblems } from "../../../src/proofs/inference/sample/larger-problem.ts";
import { givenLemmas } from "../../../src/proofs/inference/sources/stated/given-lemmas.ts";
import { plausibleIn } from "../../../src/proofs/inference/sources/stated/stated-conjuncts.ts";
import { Pipeline } from "../../../src/proofs/provers/pipeline.ts";
import { workwatch } from "../../../src/runtime/index.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

function subjectOf(lines: readonly string[], constants = "") {
  const model = modelOfLines(lines, `INIT Init NEXT Next INVARIANT Safe CHECK_DEADLOCK FALSE ${constants}`);
  return { model, problem: pose(model).problem ?? expect.unreachable("it is valid"), run: begin({}) };
}

const runAlone = (name: "lemmas" | "houdini", subject: ReturnType<typeof subjectOf>, pipeline: Pipeline) =>
  runProofPortfolio(subject, [{ ...proverRequest(name), delay: 0 }], undefined, pipeline);

const relay = [
  "CONSTANTS Node, Max VARIABLES sent, got",
  "Init == sent = [n \\in Node |-> 0] /\\ got = sent",
  "Send(n) == sent[n] < Max /\\ sent' = [sent EXCEPT ![n] = @ + 1] /\\ UNCHANGED got",
  "Get(n) == got[n] # sent[n] /\\ got' = [got EXCEPT ![n] = @ + 1] /\\ UNCHANGED sent",
  "Next == \\E n \\in Node : Send(n) \\/ Get(n)",
  "Safe == \\A n \\in Node : got[n] <= Max",
];
const relayConstants = "CONSTANTS Node = {a, b} Max = 3";

test("a second search for lemmas goes on with the sample of the first", async () => {
  const [subject, pipeline] = [subjectOf(relay, relayConstants), new Pipeline()];
  const workOf = async (shared: Pipeline) => {
    const worked = workwatch();
    expect(verdictOf(await runAlone("lemmas", subject, shared)).kind).toBe("proved");
    return worked();
  };
  await workOf(pipeline);
  expect(await workOf(pipeline)).toBeLessThan((await workOf(new Pipeline())) / 2);
});

test("lemmas about an unbounded set join the workbench once they are validated", async () => {
  const subject = subjectOf([
    "VARIABLES issued, sent",
    "Init == issued = 0 /\\ sent = {}",
    "Next == issued' = issued + 1 /\\ sent' = sent \\cup {issued'}",
    "TypeOK == issued \\in Nat /\\ sent \\in SUBSET Nat",
    "Positive == 0 \\notin sent",
    "Few == \\A a, b, c \\in sent : a = b \\/ b = c \\/ a = c \\/ a + b + c < 1000000",
    "Safe == issued + 2 \\notin sent",
  ]);
  const pipeline = new Pipeline();
  await runAlone("houdini", subject, pipeline);
  const { textOf } = proofModule(subject.model, subject.problem);
  const lemmas = pipeline.bench.lemmas.map(({ expr }) => textOf(expr));
  expect([lemmas.includes("Positive"), lemmas.includes("Few")]).toEqual([true, false]);
});

test("a state that has refuted a conjecture also refutes a predicate of the spec", () => {
  const { model, problem } = subjectOf([
    "VARIABLE x",
    "Init == x = 0",
    "Next == x' = x + 1",
    "Safe == x >= 0",
    "Low == x < 9000",
  ]);
  const [low] = givenLemmas(model, ["Low"]);
  expect([plausibleIn(problem)(low), plausibleIn(problem, [[9000]])(low)]).toEqual([true, false]);
});

test("the sample has one instance with larger sets, and one with larger numbers", () => {
  const { problem } = subjectOf(relay, relayConstants);
  const constantsOf = ({ program }: typeof problem) =>
    program.definitions
      .filter(({ name }) => name === "Node" || name === "Max")
      .map(({ body }) => (body.kind === "literal" ? printValue(body.value) : ""));
  expect(largerProblems(problem).map(constantsOf)).toEqual([
    ["{a, b, another Node}", "3"],
    ["{a, b}", "4"],
  ]);
});
