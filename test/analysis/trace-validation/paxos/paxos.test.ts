// Trace validation of logs from a Multi-Paxos implementation, with and without bugs.
import { expect, test } from "vitest";
import { headline } from "../../../../src/commands/answer/index.ts";
import { refusalSentence } from "../../../../src/commands/report/index.ts";
import { diskHost } from "../../../../src/frontend/model/disk-host.ts";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { trace } from "../../../../src/commands/api/index.ts";
import { type Bugs, Cluster } from "./implementation.ts";

/** Validates the log of a random run with three acceptors and three proposers. Returns why it is rejected, or "". */
async function validateRun(seed: number, bugs: Bugs): Promise<string> {
  let state = seed;
  // A linear congruential generator, so that each seed always gives the same run.
  const random = (below: number): number => {
    state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff;
    return (state >> 8) % below;
  };
  const cluster = new Cluster(["a1", "a2", "a3"], 1, bugs, random);
  for (let i = 0; i < 150; i++) {
    const proposer = 1 + random(3);
    cluster.turn(proposer, 1, `v${proposer}`);
  }
  const host = memoryHost({ "run.ndjson": cluster.log.join("\n") }, diskHost());
  const constants = ["MaxAttempts = 99", "Proposers = {1, 2, 3}", "Values = {v1, v2, v3}", "Rounds = {1}"];
  const spec = "specs/multi-paxos/MultiPaxos.tla";
  const answer = await trace(readModel({ spec, constants }, host), { logs: ["run.ndjson"] });
  if (answer.kind === "checked") return headline(answer.verdict);
  return answer.result.kind === "refused" ? refusalSentence(answer.result.refusal) : "";
}

const seeds = Array.from({ length: 8 }, (_, i) => i + 1);

test("the spec accepts the logs of the correct implementation", async () => {
  expect(await Promise.all(seeds.map((seed) => validateRun(seed, {})))).toEqual(seeds.map(() => ""));
});

// A bug shows only in some runs, so seeds are tried until one log is rejected. The snapshot has the reason.
test.each<Bugs>([{ takesFirst: true }, { forgetsPromise: true }])("its log gives a bug away: %o", async (bugs) => {
  let found = "";
  for (let seed = 1; seed <= 60 && found === ""; seed++) found = await validateRun(seed, bugs);
  expect(found).toMatchSnapshot();
});
