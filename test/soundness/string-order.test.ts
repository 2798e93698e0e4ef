// CHOOSE, folds and SetToSeq take strings in TLC's order. Those that the spec computes must pass in both directions.
import { describe, expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { readingsOf } from "../../src/commands/stages/other-reading.ts";
import type { Model, ModelRequest } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { check, dfs, explore, filesOf, induct, prove } from "../../src/index.ts";
import { talus } from "../apps/cli/talus.ts";
import { temporaryFolder } from "../temporary-folder.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;
const files = { "Pick.tla": "---- MODULE Pick ----\nLOCAL Any(S) == CHOOSE s \\in S : TRUE\nOne(S) == Any(S)\n====" };

function modelOf(next: string, invariant: string, request: Partial<ModelRequest> = {}, config = ""): Model {
  const lines = [
    "VARIABLE x",
    "CONSTANT Ids",
    "P == INSTANCE Pick",
    "Q == INSTANCE SequencesExt",
    "F == INSTANCE FiniteSetsExt",
    'Names == {"zoe", "max", "amy"}',
    'Init == x = "none"',
    `Next == ${next}`,
    `Inv == ${invariant}`,
    "Sym == Permutations(Ids)",
  ];
  return modelOfLines(lines, `INIT Init NEXT Next INVARIANT Inv CONSTANT Ids = {i1, i2} ${config}`, files, request);
}

const bounded = (model: Model): Promise<Checked> => check(model, { engines: ["bounded"], length: 2 });
const explicit = (model: Model): Promise<Checked> => explore(model, { workers: 1 });
const passes = ({ verdict }: Checked): boolean => ["holds", "proved"].includes(verdict.kind);
const failover = r`x' = P!One(Names \ {x})`;

test.each<[string, (model: Model) => Promise<Checked>]>([
  ["bounded", bounded],
  ["explore", explicit],
  ["check", (model) => check(model, { workers: 1 })],
  ["dfs", (model) => dfs(model, {})],
  ["prove", (model) => prove(model, { workers: 1 })],
  ["induct", (model) => induct(model, { candidate: ["Inv"] })],
])("%s takes the string that the spec names first", async (_, run) => {
  const answers = [];
  for (const last of ["zoe", "amy"]) answers.push(await run(modelOf(failover, r`x \in {"none", "max", "${last}"}`)));
  expect(answers.map(passes)).toEqual([true, false]);
});

describe.each([
  ["explore", explicit],
  ["bounded", bounded],
])("%s", (_, run) => {
  // S is Names, but depends on the state
  test.each([
    [r`P!One({1} \X S)`, '<<1, "zoe">>'],
    [r`P!One({<<2, "zoe">>} \cup ({1} \X (S \ {"zoe"})))`, '<<1, "max">>'],
    [r`CHOOSE s \in SUBSET S : Cardinality(s) = 2`, '{"zoe", "max"}'],
    [r`CHOOSE f \in [S -> 0..1] : \E s \in S : f[s] = 1`, r`[s \in Names |-> IF s = "amy" THEN 1 ELSE 0]`],
    [r`CHOOSE c \in [to : S, by : S] : c.to # c.by`, '[to |-> "zoe", by |-> "max"]'],
    [r`P!One({c \in [to : S, by : S] : c.to # c.by})`, '[to |-> "zoe", by |-> "max"]'],
    [r`P!One({[to |-> n, by |-> m] : n, m \in S} \ {[to |-> "zoe", by |-> "zoe"]})`, '[to |-> "zoe", by |-> "max"]'],
    ["Q!SetToSeq(S)", '<<"zoe", "max", "amy">>'],
    ["F!FoldSet(LAMBDA n, all : <<n>> \\o all, <<>>, S)", '<<"amy", "max", "zoe">>'],
    [r`P!One({ToString(7 + 7)} \cup S)`, '"zoe"'],
  ])("%s is %s", async (text, value) => {
    const invariant = r`LET S == IF x = "off" THEN {} ELSE Names IN x # "off" => (${text}) = ${value}`;
    expect(passes(await run(modelOf(r`x' \in {"off", "none"}`, invariant)))).toBe(true);
  });

  test.each([
    [r`{"n" \o ToString(k) : k \in 1..2}`, 'x # "n" \\o "2"', "violated"],
    [r`{"n" \o ToString(k) : k \in 1..2}`, "Len(x) > 1", "holds"],
    [r`{n \o m : n \in Names, m \in {"!"}}`, 'SubSeq(x, 1, 3) # "zoe"', "violated"],
  ])("for a choice among %s, %s is %s", async (set, invariant, kind) => {
    const { verdict, warnings } = await run(modelOf(`x' = P!One(${set})`, invariant));
    expect([verdict.kind, warnings.some(({ code }) => code === "W611")]).toEqual([kind, kind === "violated"]);
  });
});

test("a late choice among strings that are joined from variables must pass in both directions", async () => {
  const lines = [
    "VARIABLES n, ends, w",
    r`Init == n = 0 /\ ends = [p |-> "id-", a |-> "y", b |-> "z"] /\ w = "none"`,
    r`Choice == CHOOSE s \in {ends.p \o ends.b, ends.p \o ends.a} : TRUE`,
    r`Next == n' = (n + 1) % 1000 /\ UNCHANGED ends /\ w' = IF n = 999 THEN Choice ELSE w`,
    r`Inv == w # ends.p \o ends.b`,
  ];
  expect((await explicit(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv"))).verdict.kind).toBe("violated");
});

describe("a recursive operator joins the values of a late choice", () => {
  const modelWith = (parts: string, empty: string, invariant: string): Model => {
    const lines = [
      "VARIABLES n, parts, w",
      "RECURSIVE Join(_)",
      r`Join(s) == IF Len(s) = 1 THEN s[1] ELSE Head(s) \o Join(Tail(s))`,
      r`Init == n = 0 /\ parts = ${parts} /\ w = ${empty}`,
      r`Choice == CHOOSE s \in {Join(<<parts[1], parts[3]>>), Join(<<parts[1], parts[2]>>)} : TRUE`,
      r`Next == n' = (n + 1) % 1000 /\ UNCHANGED parts /\ w' = IF n = 999 THEN Choice ELSE w`,
      `Inv == ${invariant}`,
    ];
    return modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
  };

  test("strings must pass in both directions", async () => {
    const model = modelWith('<<"id-", "y", "z">>', '"none"', "w # Join(<<parts[1], parts[3]>>)");
    expect((await explicit(model)).verdict.kind).toBe("violated");
  });

  test("sequences of integers have one reading", () => {
    expect(readingsOf(modelWith("<<<<1>>, <<2>>, <<3>>>>", "<<>>", '"a" # "b"'))).toHaveLength(1);
  });
});

test("a recursion over a sequence of strings has one reading", () => {
  const lines = [
    "VARIABLE q",
    "RECURSIVE Without(_, _)",
    r`Without(s, e) == IF s = <<>> THEN s ELSE (IF Head(s) = e THEN <<>> ELSE <<Head(s)>>) \o Without(Tail(s), e)`,
    'Init == q = <<"a", "b", "c">>',
    r`Next == q # <<>> /\ q' = Without(Tail(q), CHOOSE e \in {q[i] : i \in DOMAIN q} : TRUE)`,
  ];
  expect(readingsOf(modelOfLines(lines, "INIT Init NEXT Next"))).toHaveLength(1);
});

test("a symmetric search follows the order", async () => {
  const next = r`x' = P!One(Names \X Ids)[1]`;
  expect(passes(await explicit(modelOf(next, r`x \in {"none", "zoe"}`, {}, "SYMMETRY Sym")))).toBe(true);
});

test.each<[Partial<ModelRequest>, string]>([
  [{ invariants: ['x # "max" /\\ [amy |-> x].amy # "amy"'] }, "zoe"],
  [{ constants: ['Ids = {"max", "amy"}'] }, "max"],
  [{ dialect: "tlc" }, "zoe"],
  [{ dialect: "apalache" }, "amy"],
])("with %j, the first is %s", async (request, first) => {
  const model = modelOf("x' = P!One(Names)", r`x \in {"none", "${first}"}`, request);
  expect(passes(await explicit(model))).toBe(true);
});

describe("a string that occurs only in an option ranks like a computed one", () => {
  const valueOf = async (text: string): Promise<string> => {
    const { texts } = modelOf(r`x' = P!One(Names)`, "TRUE");
    const written = texts.entries().flatMap(([name, source]) => (source === null ? [] : [[name, source]]));
    const directory = temporaryFolder(Object.fromEntries(written));
    return (await talus.run(["eval", "Spec.tla", text], {}, { directory })).stdout.trim();
  };

  test.each([
    ['P!One({"west", "south"})', '"south"'],
    ['P!One({"abe", "zoe"})', '"zoe"'],
    [r`<<"n2", P!One({"n" \o ToString(k) : k \in 1..2})>>`, '<<"n2", "n1">>'],
  ])("%s is %s", async (text, value) => expect(await valueOf(text)).toBe(value));
});

test("the module of a trace keeps the order", async () => {
  const model = modelOf(r`x' = IF x = "none" THEN "amy" ELSE P!One(Names)`, 'x # "zoe"');
  const written = Object.fromEntries(
    filesOf(await explicit(model), new Date(), new Date()).map(({ name, text }) => [name, text]),
  );
  const replay = readModel({ spec: "Spec_Trace1.tla" }, memoryHost(written, model.host));
  expect(replay.diagnostics.filter(({ severity }) => severity !== "note")).toEqual([]);
  expect((await explicit(replay)).verdict).toMatchObject({ kind: "violated", property: "Inv" });
});

test.each([
  ['x # "n" \\o "2"', 12],
  ["Len(x) > 1", 0],
])("jobs check both directions: %s gives %i", async (invariant, code) => {
  const { texts } = modelOf(r`x' = P!One({"n" \o ToString(k) : k \in 1..2})`, invariant);
  const directory = temporaryFolder(
    Object.fromEntries(texts.entries().flatMap(([name, text]) => (text === null ? [] : [[name, text]]))),
  );
  const run = (line: string) => talus.run(line.split(" "), {}, { directory });
  await run("split Spec.tla jobs --engine explore --parts 1");
  for (const job of [1, 2]) await run(`run-job jobs/job-${job}.json`);
  expect((await run("merge jobs")).code).toBe(code);
});
