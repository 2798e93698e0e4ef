import { expect, test } from "vitest";
import type { Checked } from "../../../src/answer/index.ts";
import { induct, type InductOptions } from "../../../src/api/induct.ts";
import { describe, statusOf } from "../../../src/certificate/induction/obligation.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

// Sent needs Issued; Take can be evaluated only by Queued; nothing needs Idle.
const post = (numbers: string, queue: string): readonly string[] => [
  "VARIABLES issued, sent, got, queue, idle",
  "Init == issued = 0 /\\ sent = {} /\\ got = {} /\\ queue = <<0>> /\\ idle = 0",
  `Send == issued + 1 \\in ${numbers} /\\ issued' = issued + 1 /\\ sent' = sent \\cup {issued} /\\ UNCHANGED <<got, queue, idle>>`,
  "Get == \\E n \\in sent : got' = got \\cup {n} /\\ UNCHANGED <<issued, sent, queue, idle>>",
  "Take == queue' = <<Head(queue)>> /\\ UNCHANGED <<issued, sent, got, idle>>",
  "Next == Send \\/ Get \\/ Take",
  `TypeOK == issued \\in ${numbers} /\\ sent \\subseteq ${numbers} /\\ got \\subseteq ${numbers} /\\ queue \\in ${queue} /\\ idle \\in 0..1`,
  "Issued == \\A n \\in sent : n < issued",
  "Got == got \\subseteq sent",
  "Queued == queue # <<>>",
  "Idle == idle < 1",
  "Safe == \\A n \\in got : n < issued",
  "Inv == TypeOK /\\ Idle /\\ Issued /\\ Got /\\ Queued /\\ Safe",
];

function check(lines: readonly string[], options: Partial<InductOptions> = {}): Promise<Checked> {
  return induct(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe"), { candidate: ["Inv"], ...options });
}

const rows = ({ details }: Checked): readonly (readonly unknown[])[] =>
  (details.induction?.obligations ?? []).map((o) => [describe(o, "Inv"), statusOf(o), o.support]);

test("a first-order obligation has the same status and support for any number of workers", async () => {
  const lines = post("Nat", "Seq(Nat)");
  const [alone, shared] = [await check(lines, { workers: 1 }), await check(lines, { workers: 2 })];
  expect(alone.verdict.kind).toBe("proved");
  expect(rows(shared)).toEqual(rows(alone));
  expect(rows(alone)).toContainEqual(["Inv /\\ Get => Safe'", "proved", ["Issued"]]);
  expect(rows(alone)).toContainEqual(["Inv /\\ Take => Idle'", "proved", []]);
  expect(rows(alone)).toContainEqual(["Inv => Next can be evaluated", "proved", ["Queued"]]);
});

test("no step of an action is proved unless the action can be evaluated", async () => {
  const lines = post("Nat", "Seq(Nat)").map((line) =>
    line.replace("Head(queue)", "IF Len(queue) < 9 THEN 0 ELSE queue[10]"),
  );
  const answer = await check(lines, { workers: 1 });
  expect(answer.verdict.kind).toBe("unknown");
  expect(rows(answer).map((row) => row.slice(0, 2))).toContainEqual(["Inv /\\ Take => Idle'", "bounded"]);
});
