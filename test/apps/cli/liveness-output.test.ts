import { expect, test } from "vitest";
import { check, module, talus } from "./talus.ts";

/** A client asks, and is served or gives up; serving again and again needs strong fairness. */
const client = [
  "EXTENDS Naturals",
  "VARIABLES state, served",
  "vars == <<state, served>>",
  'Init == state = "idle" /\\ served = 0',
  'Ask == state = "idle" /\\ state\' = "waiting" /\\ UNCHANGED served',
  'Serve == state = "waiting" /\\ state\' = "idle" /\\ served\' = 1 - served',
  'GiveUp == state = "waiting" /\\ state\' = "idle" /\\ UNCHANGED served',
  "Next == Ask \\/ Serve \\/ GiveUp",
  "Spec == Init /\\ [][Next]_vars",
  "Weak == Spec /\\ WF_vars(Next) /\\ WF_vars(Serve)",
  "Strong == Spec /\\ WF_vars(Next) /\\ SF_vars(Serve)",
  'Answered == (state = "waiting") ~> (state = "idle")',
  "Served == [](served = 0 => <>(served = 1))",
  'Started == <>(state = "waiting") /\\ [](served < 2)',
  'Late == \\A n \\in 0..1 : served = n ~> state[n] = "idle"',
  "Hidden == Served -+-> Answered",
];

test.each([
  { name: "leads-to-violated", config: ["SPECIFICATION Weak", "PROPERTIES Answered Served"], code: 13 },
  { name: "stuttering", config: ["SPECIFICATION Spec", "PROPERTY Started"], code: 13 },
  {
    name: "liveness-holds",
    config: ["SPECIFICATION Strong", "PROPERTIES Answered Served", "PROPERTY Started"],
    code: 0,
  },
  { name: "liveness-cut", args: ["--depth", "1"], config: ["SPECIFICATION Strong", "PROPERTY Served"], code: 20 },
  { name: "liveness-not-evaluable", config: ["SPECIFICATION Strong", "PROPERTY Late"], code: 77 },
  {
    name: "leads-to-violated-in-check",
    command: "check",
    args: ["--engine", "bounded"],
    config: ["SPECIFICATION Weak", "PROPERTIES Answered Served"],
    code: 13,
  },
  {
    name: "liveness-holds-in-check",
    command: "check",
    args: ["--engine", "bounded", "--length", "4"],
    config: ["SPECIFICATION Strong", "PROPERTIES Answered Served"],
    code: 0,
  },
  {
    name: "liveness-not-checkable-in-check",
    command: "check",
    args: ["--engine", "bounded", "--length", "2"],
    config: ["SPECIFICATION Strong", "PROPERTIES Served Hidden"],
    code: 20,
  },
  {
    name: "liveness-refused",
    command: "simulate",
    args: ["--walks", "3"],
    config: ["SPECIFICATION Strong", "PROPERTY Served"],
    code: 20,
  },
  { name: "liveness-not-checkable", config: ["SPECIFICATION Strong", "PROPERTY Hidden"], code: 20 },
])("$name", async ({ name, command, args, config, code }) => {
  await check(
    name,
    [command ?? "explore", "Spec.tla", "-q", ...(args ?? [])],
    { "Spec.tla": module("Spec", ...client), "Spec.cfg": `${config.join("\n")}\n` },
    code,
  );
});

test.each([
  // without fairness, some n stays odd forever
  { spec: "Spec", code: 13, said: { verdict: "violated", property: "Even" } },
  {
    spec: "Fair",
    code: 20,
    said: {
      verdict: "unknown",
      stats: { distinct: 2 },
      reason: expect.stringMatching(
        /^incomplete: Even: liveness is checked without the VIEW, which gives more than \d+ states/,
      ),
    },
  },
])(
  "behaviours are judged by whole states, also where a VIEW makes few of many: $spec",
  async ({ spec, code, said }) => {
    const counter = module(
      "Spec",
      "EXTENDS Naturals",
      "VARIABLE n",
      "Init == n = 0",
      "Next == n' = n + 1",
      "Spec == Init /\\ [][Next]_n",
      "Fair == Spec /\\ WF_n(Next)",
      "Parity == n % 2",
      "Even == []<>(n % 2 = 0)",
    );
    const run = await talus.run(["explore", "Spec.tla", "--json"], {
      "Spec.tla": counter,
      "Spec.cfg": `SPECIFICATION ${spec}\nVIEW Parity\nPROPERTY Even\n`,
    });
    expect(run.code).toBe(code);
    expect(JSON.parse(run.stdout)).toMatchObject(said);
  },
);

const climb = module(
  "Spec",
  "EXTENDS Naturals",
  "VARIABLE n",
  "Init == n = 0",
  "Up == n' = n + 1",
  "Turn == n = 2 /\\ n' = 0",
  "Next == Up \\/ Turn",
  "Climbing == Init /\\ [][Up]_n /\\ WF_n(Up)",
  "Turning == Init /\\ [][Next]_n /\\ WF_n(Next)",
  "Bound == n < 4",
  "Far == <>(n > 5)",
  "Again == []<>(n = 0)",
);

test.each([
  // the constraint cuts off what fairness asks for
  {
    config: ["SPECIFICATION Climbing", "CONSTRAINT Bound", "PROPERTY Far"],
    length: 10,
    within: ["CONSTRAINT Bound"],
    codes: ["W606"],
  },
  // fair behaviours that turn stay within the constraint
  {
    config: ["SPECIFICATION Turning", "CONSTRAINT Bound", "PROPERTY Again"],
    length: 3,
    within: ["CONSTRAINT Bound"],
    codes: [],
  },
])("what holds of behaviours within a constraint: $config.0, $config.2", async ({ config, length, within, codes }) => {
  const files = { "Spec.tla": climb, "Spec.cfg": `${config.join("\n")}\n` };
  for (const command of [["explore"], ["check", "--engine", "bounded", "--length", String(length)]]) {
    const json = JSON.parse((await talus.run([...command, "Spec.tla", "--json", "-q"], files)).stdout);
    expect(json).toMatchObject({ verdict: codes.length === 0 ? "holds" : "unknown", within });
    expect(
      json.warnings.map((w: { readonly code: string }) => w.code).filter((code: string) => code === "W606"),
    ).toEqual(codes);
  }
});

test("a lasso is written in all forms, and replay judges it", async () => {
  const files = {
    "Spec.tla": module("Spec", ...client),
    "Spec.cfg": "SPECIFICATION Weak\nPROPERTY Served\n",
    "Strong.cfg": "SPECIFICATION Strong\nPROPERTY Served\n",
  };
  const found = await talus.run(["explore", "Spec.tla", "--json", "--out", "out"], files);
  expect(JSON.parse(found.stdout)).toMatchObject({
    verdict: "violated",
    property: "Served",
    replayed: true,
    trace: { loop: 0, states: [{}, {}] },
  });
  const { directory } = found;
  const accepted = await talus.run(["replay", "out/Spec_Trace1.itf.json", "Spec.tla", "-q"], {}, { directory });
  expect(accepted).toMatchObject({
    code: 0,
    stdout:
      "Spec allows this trace: 2 states, 1 step, then looping back to state 1.\n\nProperty Served is violated by the behaviour as a whole.\n",
  });
  const unfair = await talus.run(
    ["replay", "out/Spec_Trace1.itf.json", "Spec.tla", "-q", "--config", "Strong.cfg"],
    {},
    { directory },
  );
  expect(unfair.code).toBe(21);
  expect(unfair.stdout).toContain("Spec does not allow this trace: the behaviour violates a fairness condition");
});
