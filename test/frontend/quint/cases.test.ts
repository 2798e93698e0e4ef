// Specs on which a plain translation, or Quint's own flattening, gives a wrong or a useless answer. The exit codes are 10
// for a false assumption, 12 and 13 for a violated invariant and property, 20 for `unknown`, and 75 for an evaluation
// error in an action.
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { readSpec } from "../../../src/commands/api/read-spec.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { check, exitCodeOf, explore, induct, type ModelRequest, prove, readModel, toText } from "../../../src/index.ts";
import { mutate } from "../../../src/commands/api/mutate.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { hasQuint, useOwnCache } from "./quint.ts";

useOwnCache();
const spec = fileURLToPath(new URL("cases.qnt", import.meta.url));
const modelOf = (main: string, request: Partial<ModelRequest>) => readModel({ spec, main, ...request });
const inv = (name: string): Partial<ModelRequest> => ({ invariants: [name] });
const style = { color: false, width: 200 };

describe.runIf(hasQuint)("Quint's meaning", () => {
  test.each<[name: string, request: Partial<ModelRequest>, exitCode: number, warnings: readonly string[]]>([
    ["window", inv("noOverflow"), 12, []],
    ["queue", inv("safe"), 12, []],
    ["merged", {}, 12, []],
    ["inherited", {}, 12, []],
    ["shelves", inv("apart"), 20, ["W289"]],
    ["shelves", inv("same"), 12, ["W289"]],
    ["overfull", {}, 10, ["W289"]],
    ["cluster", inv("counted"), 10, []],
    ["repeated", {}, 10, []],
    ["borrower", {}, 20, ["W290"]],
    ["borrower", { constants: ["N = 10"] }, 0, []],
    ["borrower", { constants: ["N = 9"] }, 10, []],
    ["importer", {}, 20, ["W289"]],
    ["halfSet", {}, 20, ["W290"]],
    ["both", {}, 0, []],
    // an action invariant is also checked on the steps that change nothing
    ["simulated", inv("neverFalls"), 0, []],
    ["simulated", inv("rises"), 13, []],
    ["picking", inv("small"), 0, []],
    ["picking", inv("early"), 12, ["W293"]],
    ["picking", inv("consistent"), 20, ["W293"]],
    ["fifo", inv("short"), 0, []],
    ["retry", inv("even"), 0, []],
    ["ledger", inv("solvent"), 75, []],
    ["ring", inv("inside"), 12, []],
  ])("%s with %j has the exit code %i in each engine", async (name, request, exitCode, warnings) => {
    const model = await modelOf(name, request);
    const options = { workers: 1 };
    const bounded = () => check(model, { ...options, engines: ["bounded"], length: 4 });
    for (const run of [() => explore(model, options), bounded, () => prove(model, options)]) {
      const answer = await run();
      const codes = answer.warnings.map(({ code }) => code).filter((code) => /^W2(89|9)/.test(code));
      expect([exitCodeOf(answer), codes], toText(answer, style)).toEqual([exitCode, warnings]);
    }
  });

  test.each([
    ["commutative", 0, []],
    ["ordered", 20, Array(5).fill("W293")],
    ["reentrant", 20, ["W294", "W294"]],
  ])("the invariant %s has the exit code %i and the warnings %j", async (name, exitCode, warnings) => {
    const answer = await explore(await modelOf("folds", inv(name)), { workers: 1 });
    expect([exitCodeOf(answer), answer.warnings.map(({ code }) => code)]).toEqual([exitCode, warnings]);
  });

  test.each<[name: string, request: Partial<ModelRequest>, exitCode: number, warnings: readonly string[]]>([
    ["simulated", {}, 0, []],
    ["simulated", { next: "chosen" }, 20, ["W295"]],
    ["simulated", { next: "tested" }, 20, ["W296"]],
    ["picking", { properties: ["staysSmall"] }, 0, []],
    ["picking", { ...inv("small"), next: "switched" }, 0, []],
    ["picking", { ...inv("small"), next: "switched", constants: ["isWide = TRUE"] }, 20, ["W293"]],
    // further orders would hide that an action is disabled
    ["picking", { next: "guarded", deadlock: true }, 20, ["W293"]],
    ["picking", { properties: ["grows"] }, 20, ["W293"]],
    ["folds", { ...inv("largest"), constants: ["max <- second"] }, 20, ["W293"]],
    ["quoting", {}, 0, []],
  ])("%s with %j has the exit code %i", async (name, request, exitCode, warnings) => {
    const answer = await explore(await modelOf(name, request), { workers: 1 });
    const codes = answer.warnings.map(({ code }) => code).filter((code) => code.startsWith("W2"));
    expect([exitCodeOf(answer), codes], toText(answer, style)).toEqual([exitCode, warnings]);
  });

  test.each([
    ["borrower", "isTwo", "isLarge"],
    ["listing", "isShort", "a fold was checked in only one order"],
  ])("%s has no success in the portfolio, a proof or an induction", async (name, invariant, reason) => {
    const model = await modelOf(name, {});
    const options = { workers: 1 };
    const induction = await induct(model, { ...options, candidate: [invariant] });
    for (const answer of [await check(model, options), await prove(model, options), induction])
      expect([exitCodeOf(answer), toText(answer, style).split("\n")[0]]).toEqual([20, expect.stringContaining(reason)]);
  });

  test.each([
    ["voting", {}, "E390", "import M(N = 3)"],
    ["cluster", {}, "E534", "`quint run` does not check assumptions"],
  ])("the hint for %s is in Quint", async (name, request, code, hint) => {
    const { verdict, warnings } = await check(await modelOf(name, request), { workers: 1 });
    expect("diagnostic" in verdict ? verdict.diagnostic : warnings[0]).toMatchObject({
      code,
      hint: expect.stringContaining(hint),
    });
  });

  test.each([
    ["early", true],
    ["consistent", false],
  ])("only the sorted order gives %s an error beyond the bound", async (name, hasError) => {
    const answer = await check(await modelOf("picking", inv(name)), { workers: 1, length: 2 });
    const isWarned = answer.warnings.some(({ code }) => code === "W731");
    expect([exitCodeOf(answer), isWarned, answer.details.beyond !== undefined]).toEqual([0, hasError, hasError]);
  });

  test.each([
    ["picking", { invariants: ["early", "small"] }, ["violated", "proved"]],
    ["listing", { invariants: ["n == 1", "isShort"] }, ["violated", "unchecked"]],
  ])("beside an error of %s, another invariant is proved only for every order", async (name, request, expected) => {
    const { obligations = [] } = await check(await modelOf(name, request), { workers: 1, keepGoing: true });
    expect(obligations.filter(({ kind }) => kind === "invariant").map(({ result }) => result.status)).toEqual(expected);
  });

  test("a witness that needs another order is not unreachable", async () => {
    const { model, options } = await readSpec({ spec, main: "folds" }, diskHost(), {
      options: { workers: 1, witnesses: ["largest", "endsWithOne"] },
    });
    const { details } = await check(model, options);
    expect(details.witnesses?.map(({ status }) => status)).toEqual(["reached", "not reached"]);
  });

  test("the sorted order alone clears no depth", async () => {
    const { obligations } = await check(await modelOf("listing", {}), { workers: 1 });
    expect(obligations).toMatchObject([{ name: "isShort", result: { status: "unchecked" } }]);
  });

  test("a mutant does not get the original's success in every order", async () => {
    const model = await modelOf("picking", { next: "guarded", ...inv("small") });
    expect(exitCodeOf(await mutate(model, { workers: 1, mutant: 1 }))).toBe(20);
  });

  test("a file with several modules needs --main", async () => {
    const { diagnostics } = await readModel({ spec });
    expect(diagnostics).toMatchObject([{ code: "E293", message: expect.stringContaining("no module 'cases'") }]);
  });

  test("the only module of a file is the main one, and a formula need not be a name", async () => {
    const folder = temporaryFolder({
      "spec.qnt": `module only { import base.* from "./base"  action step = all { x' = y, y' = x } }`,
      "base.qnt": `module base { var x: int  var y: int  action both(a, b) = all { a, b }
        action init = all { x' = 0, y' = 1 }.then(all { x' = y, y' = x + 2 }) }`,
    });
    const request = { next: "any { step, both(x' = x, y' = y) }", invariants: ["true", "x + y == 3 and x != y"] };
    const answer = await explore(await readModel({ spec: join(folder, "spec.qnt"), ...request }), { workers: 1 });
    expect([exitCodeOf(answer), answer.stats.distinct], toText(answer, style)).toEqual([0, 2]);
  });

  test("a guard does not multiply the successors", async () => {
    const { stats } = await explore(await modelOf("terms", inv("bounded")), { workers: 1 });
    // the initial state, 64 commits, and 6 * 64 steps of a node
    expect(stats).toMatchObject({ distinct: 128, generated: 449 });
  });

  test("a lemma is a Quint formula", async () => {
    const purpose = { options: { lemmas: ["conserved"], workers: 1 } };
    const { model, options } = await readSpec({ spec, main: "jars", ...inv("fits") }, diskHost(), purpose);
    expect(exitCodeOf(await prove(model, options))).toBe(0);
  });

  test("the advice on fairness is in Quint", async () => {
    const answer = await check(await modelOf("job", { properties: ["finishes"] }), { workers: 1 });
    expect(toText(answer, style)).toContain("write `weakFair(step, done) implies` before the property");
  });

  test.each([inv("absent"), inv("within"), { init: "safe" }, { next: "safe" }])("%j is rejected", async (request) => {
    expect((await modelOf("queue", request)).diagnostics.map(({ code }) => code)).toEqual(["E292"]);
  });
});
