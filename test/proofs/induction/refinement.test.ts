// `induct` proves the initial condition and the action of each safety property from the candidate.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { problemOfTrace } from "../../../src/commands/api/problem-of-trace.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { induct, memoryHost } from "../../../src/index.ts";
import { describe } from "../../../src/proofs/induction/obligation.ts";
import { replayTrace } from "../../../src/semantics/replay/index.ts";
import { isCounterexample } from "../../../src/semantics/verdict/verdict.ts";

const r = String.raw;

const count = r`---- MODULE Count ----
EXTENDS Naturals
VARIABLE total
Step == total' = total + 1
Spec == total = 0 /\ [][Step]_total
Fair == Spec /\ WF_total(Step)
====`;

const staged = (numbers: string): string => r`VARIABLES stored, staged
Init == stored = 0 /\ staged = 0
Stage == staged = stored /\ staged + 1 \in ${numbers} /\ staged' = staged + 1 /\ UNCHANGED stored
Flush == stored' = staged /\ UNCHANGED staged
Next == Stage \/ Flush
Abs == INSTANCE Count WITH total <- stored
Refines == Abs!Spec
Live == Abs!Fair
Ends == <>(stored = 1)
Late == stored = 1 /\ [][stored' >= stored]_stored
Still == [][staged' >= staged]_staged /\ [][stored < 2]_stored
NoFlush == stored' = stored
Grow(n) == [][stored' >= stored + n]_stored
Chosen(n) == IF n > 0 THEN Grow(0) ELSE Grow(2)
Then == Chosen(1)
Else == LET n == 0 IN Chosen(n)
Each == \A n \in 0..2 : CASE n = 1 -> Refines [] n > 0 -> [](stored <= staged) [] OTHER -> (n > 5 => Late)
NoArm == CASE 1 > 2 -> Grow(0)
Mixed == 1 > 2 \/ (Grow(0) /\ Ends)
Nested == [](stored = 1 => [](stored > 0))
TypeOK == stored \in ${numbers} /\ staged \in ${numbers}
Inv == TypeOK /\ staged \in {stored, stored + 1}`;

function inductionOf(text: string, config: string, options = {}): Promise<Checked> {
  const host = memoryHost({
    "Spec.tla": `---- MODULE Spec ----\nEXTENDS Integers, Sequences, FiniteSets\n${text}\n====`,
    "Spec.cfg": `INIT Init NEXT Next ${config}`,
    "Count.tla": count,
  });
  return induct(readModel({ spec: "Spec.tla" }, host), { candidate: ["Inv"], workers: 1, advice: "none", ...options });
}

const failuresOf = ({ details }: Checked): readonly string[] =>
  details.induction?.obligations.filter((o) => o.answer === "fails").map((o) => describe(o, "Inv")) ?? [];

const statusesOf = ({ obligations = [] }: Checked, name: string): readonly string[] =>
  obligations.filter((o) => o.name === name).map((o) => `${o.kind} ${o.result.status}`);

// Columns: the configuration, the options, the failed obligations, and the results of the last name in them.
test.each([
  ["PROPERTY Refines", {}, [], ["property proved"]],
  ["PROPERTY Refines", { length: 2 }, [], ["property proved"]],
  ["PROPERTY Live", {}, [], ["property proved", "temporal unchecked"]],
  ["PROPERTY Refines", { candidate: ["TypeOK"] }, [r`Inv /\ Flush => Refines`], ["property unchecked"]],
  ["PROPERTY Late", {}, ["Init => Late"], ["property violated"]],
  ["PROPERTY Still", {}, [r`Inv /\ Flush => Still`], ["property violated"]],
  ["PROPERTY Then", {}, [], ["property proved"]],
  ["PROPERTY Else", {}, [r`Inv /\ Flush => Else`], ["property violated"]],
  ["PROPERTY Each", {}, [], ["invariant proved", "property proved"]],
  ["PROPERTY NoArm", {}, ["Init => NoArm"], ["property violated"]],
  ["PROPERTY Mixed", {}, [], ["property proved", "temporal unchecked"]],
  ["PROPERTY Ends", {}, [], ["temporal unchecked"]],
  ["ACTION_CONSTRAINT NoFlush PROPERTY Still", {}, [r`Inv /\ Flush => Still`], ["property unchecked"]],
])("%s with %j fails %j", async (config, options, failures, statuses) => {
  const answer = await inductionOf(staged("0..4"), config, options);
  expect(failuresOf(answer)).toEqual(failures);
  expect(answer.verdict.kind).toBe(failures.length === 0 ? "proved" : "violated");
  expect(statusesOf(answer, config.split(" ").at(-1) ?? "")).toEqual(statuses);
});

test("--safety replaces the configured properties, and refuses one without a safety part", async () => {
  const answer = await inductionOf(staged("0..4"), "PROPERTY Still", { safety: ["Live"] });
  expect(statusesOf(answer, "Live")).toEqual(["property proved", "temporal unchecked"]);
  expect(statusesOf(answer, "Still")).toEqual(["property unchecked"]);
  expect(toText(answer, { color: false, width: 120 })).toContain("and implies the safety part of Live");
  expect(JSON.stringify((await inductionOf(staged("0..4"), "", { safety: ["Ends"] })).verdict)).toContain("E730");
});

test("a safety property without obligations rules out a success, unless --safety leaves it out", async () => {
  const answer = await inductionOf(staged("0..4"), "PROPERTIES Nested Refines");
  expect([exitCodeOf(answer), statusesOf(answer, "Refines")]).toEqual([20, ["property proved"]]);
  expect(toText(answer, { color: false, width: 120 })).toContain("the safety property Nested was not checked");
  expect(exitCodeOf(await inductionOf(staged("0..4"), "PROPERTY Nested", { safety: ["Then"] }))).toBe(0);
});

test("a broken refinement has a counterexample that replays, and a conjecture that repairs it", async () => {
  const answer = await inductionOf(staged("Nat"), "PROPERTY Refines", { candidate: ["TypeOK"], advice: "full" });
  expect(toText(answer, { color: false, width: 120 })).toContain("TypeOK does not imply Refines.");
  const { verdict, details, model } = answer;
  if (!isCounterexample(verdict) || verdict.trace.hypothesis === undefined) return expect.unreachable();
  const { problem } = problemOfTrace(model, verdict.trace, verdict.trace.hypothesis);
  expect(problem && replayTrace(problem, verdict.trace).violations).toHaveLength(1);
  const lemmas = details.induction?.suggestions?.lemmas.map(({ text }) => text) ?? [];
  const repaired = await inductionOf(staged("Nat"), "PROPERTY Refines", { candidate: ["TypeOK", ...lemmas] });
  expect(repaired.verdict.kind).toBe("proved");
});

/** Each property that fails does so only with a log of eight items, or with four nodes. */
const logs = r`CONSTANT Node
VARIABLES log, joined
Init == log = <<>> /\ joined = {}
Next == \E n \in Node : log' = Append(log, 1) /\ joined' = joined \union {n}
Inv == log \in Seq(Nat) /\ joined \subseteq Node
Grows == [][Len(log') > Len(log) /\ joined \subseteq joined']_<<log, joined>>
Short == [][Len(log) < 8]_log
Few == [][Cardinality(joined') < 4]_joined
Branch == IF Cardinality(Node) < 4 THEN Grows ELSE [][FALSE]_log`;

test("a property is proved for unbounded data, and claimed only for the sizes at which it holds", async () => {
  const textOf = async (name: string): Promise<string> =>
    toText(await inductionOf(logs, `CONSTANT Node = {a, b, c} PROPERTY ${name}`, { advice: "full" }), {
      color: false,
      width: 120,
    });
  expect(await textOf("Grows")).toMatch(/implies Grows.*any number of elements in Node/s);
  expect(await textOf("Branch")).toMatch(/implies Branch.*No claim for other sizes of Node: with 4 elements/s);
  expect(await textOf("Short")).not.toContain("implies Short");
  expect(await textOf("Few")).toMatch(/^(?!.*any number of elements in Node).*implies Few/s);
});
