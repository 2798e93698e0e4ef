import { expect, test } from "vitest";
import { work } from "../../src/apps/cluster/queue/work.ts";
import { runJob } from "../../src/apps/cluster/run-job.ts";
import { talus } from "../cli/talus.ts";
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
  const [server, end] = [await startRedis(), new AbortController()];
  onTestFinished(() => {
    end.abort();
    server.stop();
  });
  let remote = 0;
  const answer: typeof runJob = (...job) => runJob(...job).finally(() => remote++);
  await new Promise<void>((onReady, reject) => {
    work(server.url, { places: 1, answer, signal: end.signal, onReady }).catch(reject);
  });
  const { stdout } = await talus.run(["mutate", "Lock.tla", "--cluster", server.url, "--workers", "1", "--json"], {
    "Lock.tla": spec,
    "Lock.cfg": "CONSTANT Client = {a, b} SPECIFICATION Spec INVARIANTS TypeOK Mutex",
  });
  expect(JSON.parse(stdout).mutation).toMatchObject({
    killedNothing: ["TypeOK"],
    mutants: [{ status: "killed", killedBy: ["Mutex"] }, { status: "survived" }, { status: "survived" }],
  });
  expect(remote).toBe(1);
});
