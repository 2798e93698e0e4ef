// Proofs of temporal properties by the liveness-to-safety reduction.
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore, prove } from "../../commands/portfolio/alone.ts";

/** Two lamps that can be switched on and off, and a counter modulo 3. */
const spec = `---- MODULE Lamps ----
EXTENDS Naturals
CONSTANT Lamp
VARIABLES on, n
vars == <<on, n>>
Init == on = [l \\in Lamp |-> FALSE] /\\ n = 0
Light(l) == ~on[l] /\\ on' = [on EXCEPT ![l] = TRUE] /\\ UNCHANGED n
Quench(l) == on[l] /\\ on' = [on EXCEPT ![l] = FALSE] /\\ UNCHANGED n
Count == n' = (n + 1) % 3 /\\ UNCHANGED on
Next == Count \\/ \\E l \\in Lamp : Light(l) \\/ Quench(l)
Only(l, x) == on[l] = x
====`;

test.each([
  // Columns: the fairness, the property, and the verdict.
  // a step that is always enabled, and one that is repeatedly disabled
  ["WF_vars(Count)", "[]<>(n = 0)", "proved"],
  ["TRUE", "[]<>(n = 0)", "violated"],
  ["\\A l \\in Lamp : WF_vars(Light(l))", "\\A l \\in Lamp : []<>on[l]", "proved"],
  ["\\A l \\in Lamp : WF_vars(Light(l) /\\ n = 0)", "\\A l \\in Lamp : <>on[l]", "violated"],
  ["WF_vars(Count) /\\ \\A l \\in Lamp : SF_vars(Light(l) /\\ n = 0)", "\\A l \\in Lamp : <>on[l]", "proved"],
  ["WF_vars(Count) /\\ \\A l \\in Lamp : WF_vars(Light(l) /\\ n = 0)", "\\A l \\in Lamp : <>on[l]", "violated"],
  // eventually always
  ["<>[][Count]_vars", "\\A l \\in Lamp : <>[]on[l] \\/ <>[]~on[l]", "proved"],
  ["WF_vars(Count)", "\\A l \\in Lamp : <>[]on[l] \\/ <>[]~on[l]", "violated"],
  // nested []
  ["WF_vars(Count)", "[](n = 1 => [](n \\in 0..2))", "proved"],
  ["WF_vars(Count)", "\\A l \\in Lamp : [](on[l] => []on[l])", "violated"],
  ["TRUE", "[](n = 1 => [](n # 0))", "violated"],
  // fairness as a property, and a definition with arguments
  ["WF_vars(Count)", "WF_n(Count)", "proved"],
  ["WF_vars(Next)", "WF_n(Count)", "violated"],
  ["\\A l \\in Lamp : WF_vars(Quench(l))", "\\A l \\in Lamp : Only(l, TRUE) ~> Only(l, FALSE)", "proved"],
  ["\\A l \\in Lamp : WF_vars(Light(l))", "\\A l \\in Lamp : Only(l, TRUE) ~> Only(l, FALSE)", "violated"],
])("under %s, %s is %s", async (fairness, property, expected) => {
  const text = spec.replace(/====$/, `Spec == Init /\\ [][Next]_vars /\\ (${fairness})\nLive == ${property}\n====`);
  const config = "SPECIFICATION Spec\nPROPERTY Live\nCONSTANT Lamp = {a, b}\n";
  const model = readModel({ spec: "Lamps.tla" }, memoryHost({ "Lamps.tla": text, "Lamps.cfg": config }));
  const { verdict, details } = await prove(model);
  expect(verdict.kind).toBe(expected);
  if (verdict.kind === "proved") {
    expect(verdict.temporal).toEqual(["Live"]);
    const [proof] = details.liveness ?? expect.unreachable("there is a proof");
    expect(proof.proves).toBe("Live");
    // the explicit search confirms the certificate in all states of the monitor
    const files = { "Lamps.tla": text, [`${proof.module}.tla`]: proof.text, [`${proof.module}.cfg`]: proof.config };
    const enumerated = await explore(readModel({ spec: `${proof.module}.tla` }, memoryHost(files)));
    expect(enumerated.verdict).toMatchObject({ kind: "holds", complete: true });
  } else expect(verdict).toMatchObject({ of: "liveness", property: "Live" });
});

test("partial results report the safety proof before the temporal properties are decided", async () => {
  const live = "Spec == Init /\\ [][Next]_vars /\\ WF_vars(Count)\nOne == []<>(n = 1)\nTwo == []<>(n = 2)\n====";
  const config = "SPECIFICATION Spec\nPROPERTIES One Two\nCONSTANT Lamp = {a, b}\n";
  const files = { "Lamps.tla": spec.replace(/====$/, live), "Lamps.cfg": config };
  const partialResults: unknown[] = [];
  await prove(readModel({ spec: "Lamps.tla" }, memoryHost(files)), {
    onDraft: ({ verdict, others, details }) =>
      partialResults.push({
        verdicts: [verdict, ...others].map((v) => (v.kind === "unknown" ? v.detail : v.kind)),
        certificates: details.liveness?.length,
      }),
  });
  expect(partialResults).toEqual([
    { verdicts: ["One, Two were not decided: the run was cut short", "proved"], certificates: undefined },
    { verdicts: ["proved"], certificates: undefined }, // the state graph has decided both
    { verdicts: ["proved"], certificates: 1 },
  ]);
});

test("the termination of a fair PlusCal algorithm is proved", async () => {
  const text = `---- MODULE Countdown ----
EXTENDS Naturals
(* --fair algorithm Countdown
variable n = 3;
begin
  Down: while n > 0 do
    n := n - 1;
  end while;
end algorithm *)
====`;
  const config = "SPECIFICATION Spec\nPROPERTY Termination\n";
  const model = readModel({ spec: "Countdown.tla" }, memoryHost({ "Countdown.tla": text, "Countdown.cfg": config }));
  const { verdict } = await prove(model);
  expect(verdict).toMatchObject({ kind: "proved", temporal: ["Termination"] });
});
