// Which text of a PlusCal module is checked, and which warning says so. pluscal/Lift.tla is the output of tla2tools 1.7.4.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { checksumOf } from "../../src/base/checksum.ts";
import { findAlgorithm, translate } from "../../src/frontend/pluscal/index.ts";
import * as talus from "../../src/index.ts";
import { modelOf, run } from "../frontend/model/project.ts";
import { translated, withoutChecksums } from "../frontend/pluscal/translated.ts";
import { splitAndMerge } from "./counter-model.ts";
import { runPlan } from "../../src/commands/runner/run-plan.ts";
import type { Search } from "../../src/commands/runner/stage.ts";
import { plusCalTexts } from "../../src/commands/stages/pluscal-texts.ts";
import type { Options } from "../../src/commands/task/options.ts";

const withBothTexts = (model: Checked["model"], options: Options, search: Search) =>
  runPlan([plusCalTexts], { name: "check", search }, model, options);

const sample = (name: string): string =>
  readFileSync(new URL(`pluscal/${name}.tla`, import.meta.url), "utf8").replace(`MODULE ${name}`, "MODULE M");
const project = (text: string, invariant: string) => ({
  "M.tla": text,
  "M.cfg": `SPECIFICATION Spec INVARIANT ${invariant}`,
});
const check = async (text: string, invariant: string, request = {}): Promise<string> =>
  (await run(project(text, invariant), request)).summary;

const lift = sample("Lift");
const forced = lift.replace("up \\/ arrive", "up \\/ arrive \\/ (open' = TRUE /\\ UNCHANGED <<floor, pc>>)");
const inAlgorithm = (text: string): string => text.replace("(floor < 2", "(floor < 1");
const inTranslation = (text: string): string => text.replace("IF floor < 2", "IF floor < 1");
const harmless = (text: string): string => text.replace("(floor < 2", "(floor <= 1");

// Columns: the file, and the exit code with the warnings by default, for the algorithm, and for the translation.
test.each([
  ["untouched", lift, "0", "0", "0"],
  ["with another layout", lift.replace("up ==", "\nup =="), "0", "0", "0"],
  ["with a renamed algorithm", lift.replace("algorithm lift", "algorithm hoist"), "0", "0", "0"],
  ["edited", forced, "12 W208", "0 W208", "12 W208"],
  ["stale", inAlgorithm(lift), "12 W207", "12 W207", "0 W207"],
  ["edited and stale", harmless(forced), "12 W216 W218", "0 W216", "12 W216"],
  ["stale, with another layout", inAlgorithm(lift).replace("Next ==", "Next  =="), "12 W216 W218", "12 W216", "0 W216"],
  ["without checksums, stale", inAlgorithm(withoutChecksums(lift)), "12 W216 W218", "12 W216", "0 W216"],
  ["without checksums, edited", inTranslation(withoutChecksums(lift)), "12 W216 W218", "0 W216", "12 W216"],
  ["without checksums, harmless", harmless(withoutChecksums(lift)), "0 W216 W218", "0 W216", "0 W216"],
  ["exempt", inAlgorithm(lift).replace('= "74dbf0c4"', "\\in STRING"), "12 W207", "12 W207", "0 W207"],
  ["untranslatable", lift.replace("open := TRUE", "open = TRUE"), "150 E158", "150 E158", "0 W211"],
])("a translation of 1.7.4, %s", async (_, text, ...expected) => {
  const results = [];
  for (const pluscal of [undefined, "algorithm", "translation"])
    results.push(await check(text, "OpensAtTop", { pluscal }));
  expect(results).toEqual(expected);
});

test("a goal that only one text reaches is not decided, and hides no violation in the other", async () => {
  const model = await modelOf(project(harmless(forced), "OpensAtTop"));
  const options = { witnesses: ["open /\\ floor = 0"], keepGoing: true, engines: ["explore"], workers: 1 } as const;
  const answer = await talus.check(model, options);
  expect([talus.exitCodeOf(answer), answer.details.witnesses?.[0].status]).toEqual([12, "not reached"]);
});

test("a run that keeps going checks both texts, also after an error in the first", async () => {
  const invariants = ["floor < 1", "OpensAtTop", "floor < 9"];
  const model = await modelOf(project(harmless(forced), "OpensAtTop"), { invariants });
  const { obligations = [] } = await talus.check(model, { keepGoing: true, engines: ["explore"], workers: 1 });
  expect(obligations.slice(0, 3).map(({ result }) => result.status)).toEqual(["violated", "violated", "proved"]);
});

test.each([
  ["a helper", sample("Gate"), "12 W216 W218"],
  [
    "a group after a define block",
    sample("Named").replace("data ==", "(* define statement *)\ndata =="),
    "150 W216 E220",
  ],
  ["a group of variables", sample("Named"), "0 W216 W218"],
  [
    "an assumption",
    sample("Named").replace("data == << inside >>", "ASSUME FALSE").replaceAll("data", "inside"),
    "10 E534 W216 W218",
  ],
])("a translation without checksums that has %s goes first", async (_, text, expected) =>
  expect(await check(text, "Alone")).toContain(expected),
);

const module = (algorithm: string, ...lines: readonly string[]): string =>
  ["---- MODULE M ----", "EXTENDS Integers", `(* --algorithm M { ${algorithm} } *)`, ...lines, "===="].join("\n");
const loop = module("variable x = 0; process (p \\in 1..2) { a: while (TRUE) { x := 1 - x } }", "Inv == x < 2");

test.each([
  ["keeps pc", translated(loop, { unsimplified: true }), "0 W603"],
  [
    "writes a CASE",
    translated(loop, { unsimplified: true }).replace('|-> "a"', '|-> CASE self \\in 1..2 -> "a"'),
    "0 W603",
  ],
  ["keeps pc, with -wf", translated(loop, { unsimplified: true, fairness: "weak" }), "0 W210 W603"],
  [
    "was given -labelRoot",
    translated(module("variable x = 0; { x := 1 }", "Inv == x < 2"), { labelRoot: "L" }),
    "0 W210",
  ],
])("an old translator that %s", async (_, text, expected) =>
  expect(await check(withoutChecksums(text), "Inv")).toBe(expected),
);

describe("a stale translation yields to the algorithm", () => {
  const stale = inAlgorithm(lift);
  const above = (comment: string): string => stale.replace("EXTENDS", `${comment}\nEXTENDS`);

  test.each([
    ["a mention of both markers", above("\\* Do not edit between BEGIN TRANSLATION and END TRANSLATION.")],
    ["a mention of each marker", above("(* See BEGIN TRANSLATION\n   and END TRANSLATION. *)")],
    ["a line that starts like a marker", above("(* BEGIN TRANSLATION marks generated text. *)")],
    ["words before the marker", stale.replace("\\* BEGIN", "\\* PlusCal: BEGIN")],
    ["a rule in a comment and in a string", above("(* (* *) ==== *)").replace("\\* BEGIN", 'S == "===="\n\\* BEGIN')],
    ["an inner module", stale.replace("\\* BEGIN", "---- MODULE I ----\n====\n\\* BEGIN")],
    ["CRLF and a byte-order mark", `\ufeff${stale.replaceAll("\n", "\r\n")}`],
    ["carriage returns", stale.replaceAll("\n", "\r")],
  ])("with %s", async (_, text) => expect(await check(text, "OpensAtTop")).toBe("12 W207"));

  test.each([[["EXTENDS N"]], [["VARIABLES floor, open, pc", "INSTANCE N"]]])("behind %j", async (root) => {
    const files = { ...project("", "OpensAtTop"), "M.tla": root, "N.tla": stale.replace("MODULE M", "MODULE N") };
    expect((await run(files)).summary).toBe("12 W207");
  });
});

test.each(["", "====\n"])("a translation below the end of the module hides no algorithm (%j)", async (footer) => {
  const parked = /\\\* BEGIN[^]*END TRANSLATION.*\n/.exec(lift)?.[0];
  const text = `${module("variable x = 0; { a: assert x = 1 }").replace("Integers", "TLC")}\n${parked}${footer}`;
  expect((await run({ "M.tla": text })).summary).toBe("14 E516");
});

test("options that a --fair algorithm's checksum cannot show make no translation stale", async () => {
  const fair = module("variable x = 0; process (p \\in 1..2) { a: x := 1 }", "Inv == x < 2").replace(
    "--alg",
    "--fair alg",
  );
  // the 1.8 line records the same checksum for all of them
  const text = translated(fair, { fairness: "weak" }).replace(/(?<=pcal\) = ")\w+/, checksumOf("fair"));
  expect(await check(text, "Inv")).toBe("0 W216 W218");
});

describe("a translation whose checksum changed with its blanks does not hide an edit of the algorithm", () => {
  const shelf = module("variable x = 2; process (p \\in 1..2) { a: x := x - 1 }", "Inv == x >= 0");
  const fair = translated(shelf.replace("--alg", "--fair alg"));
  const spaced = (text: string): string => text.replace("\nNext ==", " \nNext ==");
  const takesTwo = (text: string): string => text.replace(":= x - 1", ":= x - 2");

  test.each([
    ["--fair, unedited", spaced(fair), "0"],
    ["--fair", takesTwo(spaced(fair)), "12 W216 W218"],
    ["--fair, with a custom Next", takesTwo(fair.replace("Next == ", "Next == FALSE \\/ ")), "12 W216 W218"],
    ["--fair, with a definition added", takesTwo(fair.replace("\nNext ==", "\nOwn == 1\nNext ==")), "12 W216 W218"],
    ["--fair, with the edit in the translation", fair.replace("' = x - 1", "' = x - 2"), "12 W216 W218"],
    ["only chksum(tla)", takesTwo(spaced(translated(shelf))).replace(/chksum\(pcal\).{16}/, ""), "12 W216 W218"],
  ])("%s", async (_, text, expected) => expect(await check(text, "Inv")).toBe(expected));

  test("an option, which chksum(pcal) leaves out", async () => {
    const text = spaced(translated(shelf.replace("process", "fair process")));
    const ends = async (spec: string): Promise<string> =>
      (await run({ "M.tla": spec, "M.cfg": "SPECIFICATION Spec PROPERTY Termination" })).summary;
    expect(await ends(text)).toBe("0");
    expect(await ends(text.replace("EXTENDS", "(* PlusCal options (-nof) *) EXTENDS"))).toMatch(/^13 .*W216/);
  });

  test("the columns of bullets, which the chksum(pcal) of 1.7 leaves out", async () => {
    const text = module("variable x = FALSE; { a: x :=\n  /\\ FALSE\n  /\\ TRUE\n     \\/ TRUE }", "Inv == ~x");
    const found = findAlgorithm(text);
    const sum = (found && translate(text, "M.tla", found).translation?.checksums()[1]) ?? "";
    const old = spaced(translated(text)).replace(/(?<=pcal\) = ")\w+/, sum);
    expect(await check(old, "Inv")).toBe("0");
    expect(await check(old.replace("     \\/ TRUE }", " \\/ TRUE }"), "Inv")).toBe("12 W216 W218");
  });

  test("the option of the command line is still recognized", async () =>
    expect(await check(spaced(translated(shelf, { fairness: "weak" })), "Inv")).toBe("0 W210"));
});

describe("an edit of the translation does not hide one of the algorithm, unless a checksum rules that out", () => {
  const shelf = module("variable x = 2; fair process (p \\in 1..2) { a: x := x - 1 }", "Inv == x >= 0");
  const withOwn = (text: string): string => text.replace("\nNext ==", "\nOwn == 1\nNext ==");
  const takesTwo = (text: string): string => text.replace(":= x - 1", ":= x - 2");
  const edited = withOwn(withoutChecksums(translated(shelf)));

  test.each([
    ["a definition added", edited, "0 W216 W218"],
    ["a definition added, and a step changed", takesTwo(edited), "12 W216 W218"],
    ["the same with CRLF", takesTwo(edited).replaceAll("\n", "\r\n"), "12 W216 W218"],
    ["an error in the edit", edited.replace("Own == 1", "Own == y"), "150 W216 E220"],
  ])("%s", async (_, text, expected) => expect(await check(text, "Inv")).toBe(expected));

  test("behind an INSTANCE", async () => {
    const inner = takesTwo(edited).replace("MODULE M", "MODULE N");
    const files = { ...project("", "Inv"), "M.tla": ["VARIABLES x, pc", "INSTANCE N"], "N.tla": inner };
    expect((await run(files)).summary).toBe("12 W216 W218");
  });

  test("the fairness of a --fair algorithm", async () => {
    const waits = module(
      "variable x = 0; fair process (w = 1) { a: x := 1 } process (t = 2) variable y = 0; { b: while (TRUE) { y := 1 - y } }",
      "Set == <>(x = 1)",
    );
    const text = withOwn(translated(waits.replace("--alg", "--fair alg")));
    const summary = async (spec: string): Promise<string> =>
      (await run({ "M.tla": spec, "M.cfg": "SPECIFICATION Spec PROPERTY Set" })).summary;
    expect(await summary(text)).toMatch(/^0 /);
    expect(await summary(text.replace("fair process", "process"))).toMatch(/^13 /);
  });

  test("the translation is the model that is read, and gives the answer if both pass", async () => {
    const model = await modelOf(project(edited, "Inv"));
    expect(model.divergences?.map(({ text }) => text)).toEqual(["translation"]);
    const { warnings } = await talus.explore(model, { workers: 1 });
    expect(warnings.at(-1)?.message).toContain("this result is about the translation");
  });
});

describe("in doubt", () => {
  const edited = inTranslation(withoutChecksums(lift));
  const defined = withoutChecksums(translated(module("variable x = 0; define { Inv == x = 0 } { a: x := 1 }")));

  test("an old translation that does not load is left out, but an algorithm is not", async () => {
    expect(await check(defined.replace("Inv ==", "Fine =="), "Inv")).toBe("151 W216 E320");
    expect(await check(defined.replace("Inv ==", "Fine =="), "Fine")).toBe("12 W216 W217");
    expect(await check(defined.replace("x := 1", "x := Amount"), "Inv")).toBe("150 W216 E220");
    expect(await check(defined.replace("Inv ==", "Fine =="), "Neither")).toMatch(/^151 /);
  });

  test.each(
    Object.entries({
      check: talus.check,
      prove: talus.prove,
      dfs: talus.dfs,
      simulate: talus.simulate,
      explain: talus.explain,
    }),
  )("%s needs the translation to pass", async (_, command) => {
    const answer = await command(await modelOf(project(edited, "OpensAtTop")), { workers: 1, walks: 5 });
    expect(talus.exitCodeOf(answer)).toBe(12);
    expect(answer.warnings.at(-1)?.message).toContain("this result is about the translation");
  });

  test("induct needs it too", async () => {
    const candidate = [
      'floor \\in 0..2 /\\ open \\in BOOLEAN /\\ pc \\in {"up", "arrive", "Done"}',
      'pc # "up" => floor = 2',
      'open => pc = "Done"',
    ];
    const exitCode = async (request: object) =>
      talus.exitCodeOf(
        await talus.induct(await modelOf(project(edited, "OpensAtTop"), request), { candidate, workers: 1 }),
      );
    expect([await exitCode({ pluscal: "algorithm" }), await exitCode({})]).toEqual([0, 12]);
  });

  test("behind an INSTANCE, and beside a translation that looks edited", async () => {
    const root = ["VARIABLES floor, open, pc", "INSTANCE N", "G == INSTANCE G WITH inside <- floor"];
    const files = { ...project("", "OpensAtTop"), "M.tla": root, "N.tla": edited.replace("MODULE M", "MODULE N") };
    const { summary } = await run({ ...files, "G.tla": sample("Named").replace("MODULE M", "MODULE G") });
    expect(summary).toBe("12 W216 W216 W218");
    const stale = inAlgorithm(withoutChecksums(lift)).replace("MODULE M", "MODULE N");
    const other = await run({ ...files, "N.tla": stale, "G.tla": sample("Named").replace("MODULE M", "MODULE G") });
    expect(other.summary).toBe("12 W216 W216 W218");
  });

  test("an undecided answer calls an invariant proved only if it is in both texts", async () => {
    const ring = module("variable x = 0; { a: while (TRUE) { x := (x + 1) % 3 } }", "Inv == x < 20", "Done == TRUE");
    const text = withoutChecksums(translated(ring)).replace(/(?<=x' = .*)% 3/, "% 30");
    const answer = await talus.dfs(await modelOf(project(text, "Inv POSTCONDITION Done")), { length: 5 });
    expect(answer.verdict.kind).toBe("unknown");
    expect(answer.obligations?.find(({ name }) => name === "Inv")?.result).toMatchObject({ status: "holds", depth: 5 });
  });

  test.each([
    ["first", 3, 30, { status: "unchecked" }],
    ["second", 30, 3, { status: "holds", depth: 5 }],
  ])("an invariant is not proved by the %s text alone, if that fails", async (_, first, second, expected) => {
    const algorithm = `variable x = 0; fair process (p = 1) { a: while (TRUE) { x := (x + 1) % ${first} } }`;
    const ring = withoutChecksums(translated(module(algorithm, "Inv == x < 20", "Live == <>(x = 3)")));
    const text = ring.replace(/(?<=x' = .*)% \d+/, `% ${second}`);
    // the ring of 3 has a proof of Inv and violates Live; the ring of 30 passes only up to a bound
    const answer = await withBothTexts(await modelOf(project(text, "Inv PROPERTY Live")), {}, (model) =>
      (model.request.inDoubt === "algorithm" ? first : second) === 3
        ? talus.prove(model, { workers: 1 })
        : talus.check(model, { engines: ["bounded"], length: 5 }),
    );
    expect(talus.exitCodeOf(answer)).toBe(13);
    const results = Object.fromEntries(answer.obligations?.map(({ name, result }) => [name, result]) ?? []);
    expect(results).toMatchObject({ Live: { status: "violated" }, Inv: expected });
  });

  test.each([
    ["first", "(x + 1) % N", "x - N", { kind: "unknown", depth: -1 }, { status: "unchecked" }],
    ["second", "x - N", "(x + 1) % N", { kind: "holds", complete: false, depth: 5 }, { status: "holds", depth: 5 }],
  ])("no combination of a sweep is proved by the %s text alone", async (_, first, second, verdict, result) => {
    const counter = module(`variable x = 0; { a: while (TRUE) { x := ${first} } }`, "Inv == x < 4");
    const whole = withoutChecksums(translated(counter.replace("Integers", "Integers\nCONSTANT N")));
    const model = await modelOf(project(whole.replace(/(?<=x' = ).*/, second), "Inv CONSTANT N = 3"));
    // the ring of 3 has no error, and that of 5 has one; the other text passes only up to the bound
    const answer = await splitAndMerge(model, { engines: ["explore"], length: 5, parts: 1 }, undefined, [
      ["N=3"],
      ["N=5"],
    ]);
    const rows = answer.details.sweep?.map((row) => [row.verdict, row.obligations?.find(({ name }) => name === "Inv")]);
    expect(talus.exitCodeOf(answer)).toBe(12);
    expect(rows).toMatchObject([
      [verdict, { result }],
      [{ kind: "violated" }, { result: { status: "violated" } }],
    ]);
  });

  test("no partial result claims a success before both have passed", async () => {
    const drafts: number[] = [];
    const onDraft = (draft: Checked) => void drafts.push(talus.exitCodeOf(draft));
    await withBothTexts(await modelOf(project(edited, "OpensAtTop")), { onDraft }, async (model, options) => {
      const answer = await talus.explore(model, { workers: 1 });
      options.onDraft?.(answer, Infinity);
      return answer;
    });
    expect(drafts).toEqual([20, 20, 12]);
  });
});

describe("renamed names", () => {
  const renamed = sample("Renamed");
  const locals = (formula: string): string =>
    module(
      "process (p = 1) variable n = 0; { a: n := n + 5 } process (q = 2) variable n = 0; { b: n := n + 1 }",
      formula,
    );

  test.each([
    ["a label", renamed, "0 W143"],
    ["a label, with a translation", translated(renamed), "0 W143"],
    ["both of its names", renamed.replace('pc[1] = "Inside"', 'pc[1] = "Inside_"'), "12"],
    ["no label", translated(renamed.replace(/Alone == .*/, "Alone == busy \\in BOOLEAN")), "0"],
    [
      "a label in the algorithm",
      renamed.replace("await ~busy", 'await pc[2] # "Take"').replace(/Alone == .*/, "Alone == busy \\in BOOLEAN"),
      "0 W143",
    ],
    ["a variable", locals("Alone == n < 2"), "0 W143"],
    ["a variable, with a translation", translated(locals("Alone == n < 2")), "0 W143"],
    ["a field of that name", locals('Alone == [n |-> pc[1]].n \\in {"a", "Done"}'), "0"],
  ])("a formula with %s", async (_, text, expected) => expect(await check(text, "Alone")).toBe(expected));

  test("in another module, and on the command line", async () => {
    const algorithm = locals("").replace("MODULE M", "MODULE N");
    const files = { ...project("", "Alone"), "M.tla": ["EXTENDS N", "Alone == n < 2"], "N.tla": algorithm };
    expect((await run(files)).summary).toBe("0 W143");
    expect(await check(locals("Alone == n_ < 9"), "Alone", { invariants: ["n < 2"] })).toBe("0 W143");
  });
});

test.each([
  ["above the module", sample("Draft")],
  [
    "above the module, with its translation",
    sample("Draft").replace("----", "\\* BEGIN TRANSLATION\nA == 1\n\\* END TRANSLATION\n----"),
  ],
  [
    "further down",
    sample("Draft")
      .replace(/^[^]*?(?=----)/, "")
      .replace("====", "(* --algorithm b { { skip } } *)\n===="),
  ],
])("another algorithm %s hides nothing", async (_, text) =>
  expect((await run({ "M.tla": text })).summary).toMatch(/^14 .*W219/),
);
