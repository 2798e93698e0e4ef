import { expect, test } from "vitest";
import { jsonOf } from "../../../../src/core/log/index.ts";
import { diskHost } from "../../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { tests } from "../../../../src/api/index.ts";
import { actionText, type Trace } from "../../../../src/core/trace/index.ts";
import { type Bugs, Cluster } from "./implementation.ts";

const acceptors = ["a1", "a2", "a3"];

/** Behaviours of the spec that take each branch of each action. */
async function behaviours(): Promise<readonly Trace[]> {
  const constants = ["MaxAttempts = 2", "Proposers = {1, 2}", "Values = {v1, v2}", "Rounds = {1}"];
  const model = readModel({ spec: "specs/multi-paxos/MultiPaxos.tla", constants }, diskHost());
  const answer = await tests(model, { goal: "branches", depth: 6 });
  if (answer.kind === "checked") throw new Error("the model is right");
  return answer.report.behaviours.map(({ trace }) => trace);
}

/** Takes the steps of a behaviour one by one: the first after which the acceptors do not hold what the spec says; "" for none. */
function differs({ variables, states }: Trace, bugs: Bugs): string {
  const choices: number[] = [];
  const cluster = new Cluster(acceptors, 1, bugs, () => choices.shift() ?? 1);
  for (const { action, values } of states.slice(1)) {
    if (action === null) continue;
    const given = Object.fromEntries(action.arguments.map((a) => [a.name, jsonOf(a.value)]));
    // whoever refuses a proposer has promised something to the other one
    const refusing = acceptors.findIndex((a) => (cluster.holds(a, 1).promise?.proposer ?? given.p) !== given.p);
    choices.push(
      given.a === undefined ? refusing : acceptors.indexOf(String(given.a)),
      action.name === "Learn" ? 0 : 1,
    );
    cluster.turn(Number(given.p ?? 1), 1, String(given.v));
    const said = (name: string): unknown => jsonOf(values[variables.indexOf(name)]);
    const held = (of: (acceptor: string) => unknown): unknown =>
      Object.fromEntries(acceptors.map((a) => [a, [of(a) ?? "NONE"]]));
    const promised = held((a) => cluster.holds(a, 1).promise);
    const accepted = held((a) => {
      const { vote } = cluster.holds(a, 1);
      return vote === null ? null : { key: vote.ballot, value: vote.value };
    });
    if (JSON.stringify([promised, accepted]) !== JSON.stringify([said("promised"), said("accepted")]))
      return actionText(action);
  }
  return "";
}

test("tests made from the spec pass, and catch an acceptor that forgets what its vote promises", async () => {
  const all = await behaviours();
  expect(all.map((one) => differs(one, {}))).toEqual(["", "", "", ""]);
  expect(all.map((one) => differs(one, { forgetsPromise: true }))).toEqual(["", "", "Accept(a3, 1, 1, v1)", ""]);
});
