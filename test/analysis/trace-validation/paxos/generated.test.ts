// Model-based testing: behaviours generated from the Multi-Paxos spec drive the implementation.
import { expect, test } from "vitest";
import { jsonOf } from "../../../../src/core/log/index.ts";
import { diskHost } from "../../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { tests } from "../../../../src/commands/api/index.ts";
import { actionText, type Trace } from "../../../../src/core/trace/index.ts";
import { type Bugs, Cluster } from "./implementation.ts";

const acceptors = ["a1", "a2", "a3"];

/** Behaviours of the spec that take each branch of each action. */
async function behaviours(): Promise<readonly Trace[]> {
  const constants = ["MaxAttempts = 2", "Proposers = {1, 2}", "Values = {v1, v2}", "Rounds = {1}"];
  const model = readModel({ spec: "specs/multi-paxos/MultiPaxos.tla", constants }, diskHost());
  const answer = await tests(model, { goal: "branches", depth: 6 });
  if (answer.kind === "checked") throw new Error("expected a model without errors");
  return answer.report.behaviours.map(({ trace }) => trace);
}

/** Replays a behaviour on the implementation. Returns the first action after which the acceptors' state differs from
 *  the spec's, or "" if there is none. */
function firstDivergence({ variables, states }: Trace, bugs: Bugs): string {
  // The implementation draws its random choices from this queue, which steers it to the spec's step.
  const choices: number[] = [];
  const cluster = new Cluster(acceptors, 1, bugs, () => choices.shift() ?? 1);
  for (const { action, values } of states.slice(1)) {
    if (action === null) continue;
    const args = Object.fromEntries(action.arguments.map((a) => [a.name, jsonOf(a.value)]));
    // An acceptor rejects a proposer only if it has made a promise to the other one.
    const rejecting = acceptors.findIndex((a) => (cluster.holds(a, 1).promise?.proposer ?? args.p) !== args.p);
    const contacted = args.a === undefined ? rejecting : acceptors.indexOf(String(args.a));
    choices.push(contacted, action.name === "Learn" ? 0 : 1); // a second choice of 0 means "learn"
    cluster.turn(Number(args.p ?? 1), 1, String(args.v));
    const specified = ["promised", "accepted"].map((name) => jsonOf(values[variables.indexOf(name)]));
    if (JSON.stringify(acceptorState(cluster)) !== JSON.stringify(specified)) return actionText(action);
  }
  return "";
}

/** Returns the acceptors' state in round 1, in the JSON form of the spec's variables `promised` and `accepted`. */
function acceptorState(cluster: Cluster): readonly unknown[] {
  const byAcceptor = (valueOf: (acceptor: string) => unknown): unknown =>
    Object.fromEntries(acceptors.map((acceptor) => [acceptor, [valueOf(acceptor) ?? "NONE"]]));
  const promised = byAcceptor((acceptor) => cluster.holds(acceptor, 1).promise);
  const accepted = byAcceptor((acceptor) => {
    const { vote } = cluster.holds(acceptor, 1);
    return vote === null ? null : { key: vote.ballot, value: vote.value };
  });
  return [promised, accepted];
}

test("generated tests pass, and catch an acceptor that forgets the promise implied by its vote", async () => {
  const all = await behaviours();
  expect(all.map((behaviour) => firstDivergence(behaviour, {}))).toEqual(["", "", "", ""]);
  expect(all.map((behaviour) => firstDivergence(behaviour, { forgetsPromise: true }))).toEqual([
    "",
    "",
    "Accept(a3, 1, 1, v1)",
    "",
  ]);
});
