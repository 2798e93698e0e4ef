import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import type { ModelRequest } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { answerLines } from "../../src/commands/api/answer-lines.ts";
import { startLiveRun } from "../../src/commands/api/logs/live-run.ts";

const raft = { spec: "specs/etcd-raft/Invariants.tla", config: "specs/etcd-raft/Invariants_Static.cfg" };
const paxos = { spec: "specs/multi-paxos/MultiPaxos.tla" };
const reconciler = { spec: "specs/onos-config/Configurations.tla" };

// The logs that ship with our specs. An expected "" means that all lines are accepted.
test.each<[ModelRequest, string, string]>([
  [paxos, "multi-paxos/logs/agreement.ndjson", ""],
  [paxos, "multi-paxos/logs/forgotten-promise.ndjson", "4: Accept(p = 1, r = 1, v = v1) is not enabled"],
  [raft, "etcd-raft/logs/election.ndjson", ""],
  [raft, "etcd-raft/logs/early-leader.ndjson", "7: BecomeLeader of s1 is not enabled"],
  [reconciler, "onos-config/logs/reconcile.ndjson", ""],
  [
    reconciler,
    "onos-config/logs/not-pushed.ndjson",
    "6: after Trace!Step([node |-> n1, path |-> path1, value |-> value1]) target.values[path1] is value1; the log says Nil",
  ],
])("%o %s", (request, log, expected) => {
  const run = startLiveRun(readModel(request, diskHost()), {});
  if ("error" in run) throw new Error(run.error);
  const answer = answerLines(run);
  const lines = readFileSync(`specs/${log}`, "utf8").split("\n");
  const refused = lines.map(answer).filter((reply) => reply?.accepted === false);
  expect(refused.map((reply) => `${reply?.line}: ${reply?.reason}`).join("\n")).toBe(expected);
});
