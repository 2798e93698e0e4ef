// The explanation of a lasso leads with the action that lacks fairness, and the condition that it names is a remedy.
import { expect, test } from "vitest";
import { check, explain, memoryHost, readModel, toJson, toText } from "../../../src/index.ts";

const mail = String.raw`---- MODULE Mail ----
VARIABLE at
Post == at = "desk" /\ at' = "van"
Drive == at = "van" /\ at' = "depot"
Deliver == at = "depot" /\ at' = "door"
====`;

function modelOf(body: string, config = "") {
  const files = {
    "M.tla": `---- MODULE M ----\nEXTENDS Integers\n${body}\n====`,
    "Mail.tla": mail,
    "M.cfg": `SPECIFICATION Spec PROPERTY Goal CHECK_DEADLOCK FALSE ${config}`,
  };
  return readModel({ spec: "M.tla" }, memoryHost(files));
}

async function sentences(body: string): Promise<readonly string[]> {
  const answer = await check(await modelOf(body), { engines: ["explore"], workers: 1 });
  return (toJson(answer) as { fairness?: readonly string[] }).fairness ?? [];
}

const spec = (next: string, fairness: string, goal: string, more = ""): string => String.raw`VARIABLES x, y
vars == <<x, y>>
Tick == y' = 1 - y /\ x' = x
Add(k) == x < k /\ x' = k /\ y' = y
${more}
Next == ${next}
Spec == x = 0 /\ y = 0 /\ [][Next]_vars /\ ${fairness}
Goal == <>(${goal})`;

const instance = String.raw`VARIABLE at
I == INSTANCE Mail
Spec == at = "desk" /\ [][I!Post \/ I!Drive \/ I!Deliver]_at /\ WF_at(I!Post) /\ WF_at(I!Deliver) /\ TRUE
Goal == <>(at = "door")`;

test.each<[condition: string, body: string]>([
  ["WF_at(I!Drive)", instance],
  ["\\A k \\in {2} : WF_vars(Add(k))", spec("Tick \\/ \\E k \\in {2} : Add(k)", "WF_vars(Tick) /\\ TRUE", "x = 2")],
  ["WF_vars(Add(2))", spec("Tick \\/ Add(2)", "WF_vars(Next) /\\ TRUE", "x = 2")],
  ["SF_vars(Rare)", spec("Tick \\/ Rare", "WF_vars(Tick) /\\ TRUE", "x = 1", "Rare == y = 1 /\\ Add(1)")],
  ["WF_vars(Any)", spec("Tick \\/ Any", "WF_vars(Tick) /\\ TRUE", "x > 0", "Any == \\E k \\in {y + 1} : Add(k)")],
  [
    "SF_vars(y = 0 /\\ Add(1))",
    spec("Tick \\/ Two", "WF_vars(Tick) /\\ TRUE", "x > 0", "Two == (y = 0 /\\ Add(1)) \\/ (y = 1 /\\ Add(2))"),
  ],
  [
    "WF_vars(\\E k \\in {x + 1} : Add(k))",
    spec(
      "Lose \\/ Get",
      "WF_vars(Get) /\\ TRUE",
      "x = 1",
      "Lose == y < 2 /\\ y' = 2 /\\ x' = x\nGet == \\E k \\in {x + 1} : Tick \\/ Add(k)",
    )
      .replace("x < k", "x < 1")
      .replace("1 - y", "(y + 1) % 2"),
  ],
  ["WF_vars(x = 0 /\\ Add(1))", spec("x = 0 /\\ (Tick \\/ Add(1))", "WF_vars(Next) /\\ TRUE", "x = 1")],
  [
    "WF_vars(Add(1 + 1))",
    spec("Of(1)", "WF_vars(Next) /\\ TRUE", "x = 2", "Of(n) == LET z == 0 IN Tick \\/ Add(n + 1)"),
  ],
  [
    "WF_vars(LET d == 2 IN LET Do(k) == Add(k) IN Do(d))",
    spec("LET d == 2 z == 0 Do(k) == Add(k) IN Tick \\/ Do(d)", "WF_vars(Tick) /\\ TRUE", "x = 2"),
  ],
  ["WF_vars(LET d == 2 IN Add(d))", spec("LET d == 2 z == 0 IN Tick \\/ Add(d)", "WF_vars(Tick) /\\ TRUE", "x = 2")],
])("%s comes first, and repairs the spec", async (condition, body) => {
  const [first] = await sentences(body);
  expect(first).toContain(`no fairness condition forces it: ${condition} would exclude this behaviour.`);
  const repaired = await check(await modelOf(body.replace("/\\ TRUE", `/\\ ${condition}`)), {
    engines: ["explore"],
    workers: 1,
  });
  expect(repaired.verdict.kind).toBe("holds");
});

test("an action whose fairness is too weak is named once", async () => {
  const body = spec("Tick \\/ Rare", "WF_vars(Tick) /\\ WF_vars(Rare)", "x = 1", "Rare == y = 1 /\\ Add(1)");
  expect(await sentences(body)).toEqual([expect.stringContaining("SF_vars(Rare) would exclude it.")]);
});

test("no condition is suggested if the loop cannot reach the goal", async () => {
  expect(await sentences(spec("Tick \\/ Add(1)", "WF_vars(Tick)", "x = 2"))).toEqual([
    "No steps lead from the loop to a state with x = 2, so more fairness cannot reach it.",
  ]);
});

test("the fairness that a property assumes counts", async () => {
  const body = spec("Tick \\/ Add(1)", "TRUE", "x = 1").replace("Goal ==", "Goal == SF_vars(Next) =>");
  expect(await sentences(body)).toEqual([
    expect.stringContaining("WF_vars(Add(1)) would exclude"),
    expect.stringContaining("it takes each of their actions"),
  ]);
});

test("explain omits the guards of the idle conditions", async () => {
  const answer = await explain(await modelOf(instance), { engines: ["explore"], workers: 1 });
  const [, section] = toText(answer, { color: false, width: 200, brief: true }).split("Why the behaviour is fair\n");
  expect(section).toMatch(/^ {2}I!Drive is enabled in state 2 but never taken/);
  expect(section).not.toContain("fails");
});

test.each([false, true])("check names the action once, with explain: %s", async (explain) => {
  const answer = await check(await modelOf(instance), { engines: ["explore"], workers: 1, explain });
  expect(toText(answer, { color: false, width: 200 }).match(/but never taken/g)).toHaveLength(1);
});

const algorithm = (declarations: string): string =>
  `(* --algorithm m\nvariables n = 0;\n${declarations}\nend algorithm; *)\nGoal == <>(n = 3)`;
const server = 'fair process server = "s" begin Serve: await n = 2; n := 3; end process;';

test.each<[declaration: string, declarations: string]>([
  ["fair process client", `${server}\nprocess client \\in {"a", "b"} begin Ask: n := n + 1; end process;`],
  ["fair process clock", 'process clock = "c" begin Run: while TRUE do n := (n + 1) % 4; end while; end process;'],
  ["--fair algorithm", "begin One: n := 1; Three: n := 3;"],
])("PlusCal needs %s", async (declaration, declarations) => {
  const body = algorithm(declarations);
  expect((await sentences(body))[0]).toContain(`In PlusCal, write \`${declaration}\`.`);
  const repaired = await modelOf(body.replace(declaration.replace("fair ", ""), declaration));
  expect((await check(repaired, { engines: ["explore"], workers: 1 })).verdict.kind).toBe("holds");
});

test("a process that is fair already gets no such advice", async () => {
  const [first] = await sentences(algorithm('fair process p = "p" begin Wait:- n := 3; end process;'));
  expect(first).toMatch(/^Wait is enabled .* would exclude this behaviour\.$/);
});

test("a label that is exempt from fairness is named", async () => {
  const [first] = await sentences(algorithm('process p = "p" begin Wait:- n := 3; end process;'));
  expect(first).toContain("write `fair process p`, and remove the minus of `Wait:-`.");
});
