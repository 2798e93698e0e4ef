import { expect, test } from "vitest";
import { explore } from "../../src/run/explore.ts";
import { prove } from "../../src/run/prove.ts";
import { modelOfLines } from "./model-of-lines.ts";

const network = [
  "CONSTANTS Node, Reliable, First",
  "VARIABLES sent, got",
  "vars == <<sent, got>>",
  "Init == sent = {} /\\ got = FALSE",
  "Send(n) == sent' = sent \\union {n} /\\ got' = got",
  "Deliver == sent # {} /\\ got' = TRUE /\\ sent' = sent",
  "Next == Deliver \\/ \\E n \\in Node : Send(n)",
  "Arrives == sent # {} ~> got",
  "FairIn(S) == \\A m \\in S : WF_vars(Deliver)",
  "Follows(m) == \\A n \\in Node : m \\in sent ~> n \\in sent",
  "All(P(_)) == \\A n \\in Node : P(n)",
];
const config = "SPECIFICATION Spec PROPERTY Live CONSTANTS Node = {a, b} Reliable = {} First = a";

test.each([
  ["\\A n \\in Reliable : WF_vars(Send(n)) /\\ WF_vars(Deliver)", "Arrives", "violated"],
  ["\\A n \\in Node : WF_vars(Send(n)) /\\ WF_vars(Deliver)", "Arrives", "proved"],
  ["\\A n \\in Node, r \\in Reliable : SF_vars(Send(n))", "<>(sent = Node)", "violated"],
  ["\\A i \\in 1..0 : <>[]got", "Arrives", "violated"],
  ["FairIn(Reliable)", "Arrives", "violated"],
  ["FairIn(Node)", "Arrives", "proved"],
  ["\\E n \\in Reliable : WF_vars(Send(n))", "Arrives", "unknown"],
  ["TRUE", "\\A n \\in Reliable : <>got", "proved"],
  ["TRUE", "\\A n \\in Reliable : <>(n \\in sent)", "proved"],
  ["TRUE", "\\A n \\in Node : \\A r \\in Reliable : <>(n \\in sent)", "proved"],
  ["TRUE", "\\A n \\in Node : <>got", "violated"],
  ["TRUE", "\\E n \\in Reliable : <>got", "violated"],
  ["WF_vars(Send(First))", "<>(First \\in sent)", "proved"],
  ["WF_vars(Send(First))", "\\A n \\in Node \\ {First} : <>(n \\in sent)", "violated"],
  // nested quantifiers that bind the same name
  ["TRUE", "\\A n \\in Node : Follows(n)", "violated"],
  ["TRUE", "All(LAMBDA p : All(LAMBDA q : p \\in sent ~> q \\in sent))", "unknown"],
])("under %s, %s is %s", async (fairness, property, expected) => {
  const spec = `Spec == Init /\\ [][Next]_vars /\\ (${fairness})`;
  const model = modelOfLines([...network, spec, `Live == ${property}`], config);
  expect((await prove(model, { workers: 1, besideOthers: true })).verdict.kind).toBe(expected);
  if (expected === "unknown") return;
  expect((await explore(model, { workers: 1 })).verdict.kind).toBe(expected === "proved" ? "holds" : expected);
});
