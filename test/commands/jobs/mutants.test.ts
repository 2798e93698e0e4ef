// Mutation testing on a cluster, with a real Redis server and one worker.
import { expect, test } from "vitest";
import { work } from "../../../src/commands/cluster/work.ts";
import { runJob } from "../../../src/commands/jobs/run-job.ts";
import { mutateOnCluster } from "../../../src/commands/cluster/mutate-on-cluster.ts";
import { memoryHost, readModel, toJson } from "../../../src/index.ts";
import { hasRedis, startRedis } from "./redis.ts";

const spec = `---- MODULE Lock ----
CONSTANT Client
VARIABLE inside
Init == inside = {}
Next == \\E c \\in Client : inside = {} /\\ inside' = inside \\union {c}
TypeOK == inside \\subseteq Client
Mutex == inside # Client
Spec == Init /\\ [][Next \\/ inside' = {}]_inside
====`;

test.skipIf(!hasRedis)("this machine and the workers of a queue share the mutants", async ({ onTestFinished }) => {
  const server = await startRedis();
  const end = new AbortController();
  onTestFinished(() => {
    end.abort();
    server.stop();
  });
  let remoteJobs = 0;
  const answer: typeof runJob = (...job) => runJob(...job).finally(() => remoteJobs++);
  await new Promise<void>((onReady, reject) => {
    work(server.url, { slots: 1, answer, signal: end.signal, onReady }).catch(reject);
  });
  const host = memoryHost({
    "Lock.tla": spec,
    "Lock.cfg": "CONSTANT Client = {a, b} SPECIFICATION Spec INVARIANTS TypeOK Mutex",
  });
  const report = toJson(await mutateOnCluster(await readModel({ spec: "Lock.tla" }, host), { workers: 1 }, server.url));
  expect(report.warnings).toEqual([]);
  expect(report.mutation).toMatchObject({
    killedNothing: ["TypeOK"],
    mutants: [{ status: "killed", killedBy: ["Mutex"] }, { status: "survived" }, { status: "survived" }],
  });
  expect(remoteJobs).toBe(1);
});
