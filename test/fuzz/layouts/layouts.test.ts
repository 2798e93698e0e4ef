// The verdict of a model does not depend on its layout: instances, LOCAL names, overrides and options. Each random
// model has a known error, or none. Every command must find it in a random layout, and must give as strong an answer as
// in the plain layout. TALUS_LAYOUTS sets the number of runs.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { runProcessSync } from "../../../bench/run-process.ts";
import { tlcCommand } from "../../../bench/tlc-jar.ts";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { induct } from "../../../src/commands/api/induct.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded, explore, prove } from "../../commands/portfolio/alone.ts";
import { Budget } from "../../../src/runtime/index.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { type LaidOut, layOut } from "./lay-out.ts";
import { layouts, plainLayout } from "./layout.ts";
import { tinyModel } from "./tiny-model.ts";
import { isLong } from "../../long-checks.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { testWithTlc } from "../../with-tlc.ts";

const { TALUS_LAYOUTS } = process.env;
const quickRuns = 25;

/** The kind of error that an answer reports, as `TinyModel` names it; "unknown" contradicts nothing. */
function errorOf({ verdict }: Checked): string {
  switch (verdict.kind) {
    case "proved":
    case "holds":
      return "none";
    case "violated":
      return verdict.of === "invariant" || verdict.of === "liveness" ? verdict.of : "action property";
    case "error":
      return verdict.diagnostics.map(({ code, message }) => `${code} ${message}`).join("; ");
    default:
      return verdict.kind;
  }
}

/** Lists what keeps an answer from being the strongest one: a missing verdict, no certificate for a temporal property,
 *  or no proof for any size of Node. */
function gapsOf({ verdict }: Checked, hasNodes: boolean): readonly string[] {
  if (verdict.kind !== "proved") return verdict.kind === "unknown" ? ["verdict", "certificate", "any size"] : [];
  return [
    ...(verdict.byStateGraph === undefined ? [] : ["certificate"]),
    ...(hasNodes && verdict.anySize?.sets.includes("Node") !== true ? ["any size"] : []),
  ];
}

const textOf = ({ files, request }: LaidOut): string =>
  `${Object.values(files).join("\n")}${JSON.stringify(request)}\n`;

/** On models this small the first strategy tends to win, so the others also run alone. */
const strategies = fc.oneof(
  { weight: 7, arbitrary: fc.constant(undefined) },
  { weight: 7, arbitrary: fc.constant(["ic3"] as const) },
  { weight: 2, arbitrary: fc.constantFrom(["guards"] as const, ["houdini"] as const) },
  { weight: 2, arbitrary: fc.constant(["samples"] as const) },
);

test("no layout of a model changes or weakens its verdict", async () => {
  const numRuns = Number(TALUS_LAYOUTS ?? (isLong ? 10_000 : quickRuns));
  let unknowns = 0;
  const inputs = fc.record({
    model: tinyModel,
    layout: layouts(false),
    strategies,
    crossCheck: fc.constantFrom(false, false, false, true),
  });
  await fc.assert(
    fc.property(inputs, async ({ model: tiny, layout, strategies: randomStrategies, crossCheck }) => {
      const laidOut = layOut(tiny, layout);
      const plain = layOut(tiny, plainLayout);
      const read = ({ request, files }: LaidOut): Model => readModel(request, memoryHost(files));
      const model = read(laidOut);
      const limits = () => ({ workers: 1, crossCheck, signal: new Budget().child({ workSeconds: 5 }).signal });
      type Engine = (model: Model, candidate: readonly string[]) => Promise<Checked>;
      const check = async (name: string, engine: Engine, expected: string): Promise<void> => {
        const answer = await engine(model, laidOut.candidate);
        const { verdict, warnings } = answer;
        const context = `${name}: ${verdict.kind === "unknown" ? verdict.detail : verdict.kind}\n${textOf(laidOut)}`;
        expect([expected, "unknown"], context).toContain(errorOf(answer));
        expect(
          warnings.filter(({ code }) => code === "W712"),
          "a strategy has crashed",
        ).toEqual([]);
        if (verdict.kind === "unknown") unknowns++;
        // whatever this answer lacks, the plain layout's must lack too
        const gaps = gapsOf(answer, tiny.nodes > 0);
        if (gaps.length === 0) return;
        const plainGaps = gapsOf(await engine(read(plain), plain.candidate), tiny.nodes > 0);
        expect(plainGaps, context).toEqual(expect.arrayContaining([...gaps]));
      };
      await check("explore", (m) => explore(m, limits()), tiny.error);
      await check("bounded", (m) => bounded(m, { ...limits(), length: 4 }), tiny.error);
      // a model with many nodes tests the strategy that tries smaller constants first
      const chosen = tiny.nodes > 4 ? (["smaller"] as const) : randomStrategies;
      await check(`prove ${chosen ?? ""}`, (m) => prove(m, { ...limits(), strategies: chosen }), tiny.error);
      // `induct` checks neither deadlock nor liveness
      const inductive = tiny.error === "invariant" || tiny.error === "action property" ? tiny.error : "none";
      await check("induct", (m, candidate) => induct(m, { ...limits(), candidate }), inductive);
    }),
    { numRuns, endOnFailure: TALUS_LAYOUTS !== undefined },
  );
  expect(unknowns).toBeLessThan(numRuns / 2);
}, 3_600_000);

const tlcExitCodes = { none: 0, deadlock: 11, invariant: 12, "action property": 13, liveness: 13 };

testWithTlc("TLC and Talus give every layout the expected verdict", {
  recording: new URL("tlc-answers.jsonl", import.meta.url),
  inputs: async () => {
    const numRuns = Number(TALUS_LAYOUTS ?? (isLong ? 60 : 12));
    const drawn = await fc.sample(fc.tuple(tinyModel, layouts(true)), { numRuns });
    return drawn.map(([tiny, layout]) => ({ ...layOut(tiny, layout), error: tiny.error }));
  },
  askTlc: ({ files }, jar) => runProcessSync([...tlcCommand(jar), "Root.tla"], { cwd: temporaryFolder(files) }).exit,
  async judge(laidOut, exit) {
    const answer = await explore(readModel(laidOut.request, memoryHost(laidOut.files)), { workers: 1 });
    expect([exit, errorOf(answer)], textOf(laidOut)).toEqual([tlcExitCodes[laidOut.error], laidOut.error]);
  },
});

test.each(["Low", "Alias"])("an override in an instance applies to INVARIANT %s", async (name) => {
  const files = {
    "Base.tla": "---- MODULE Base ----\nVARIABLE x\nInit == x = 0\nNext == x' = 1\nLow == x \\in {0, 1}\n====",
    "Root.tla": "---- MODULE Root ----\nVARIABLE x\nINSTANCE Base\nAlias == Low\nZero == x = 0\n====",
    "Root.cfg": `INIT Init NEXT Next INVARIANT ${name} CONSTANT Low <- [Base] Zero`,
  };
  expect(errorOf(await explore(readModel({ spec: "Root.tla" }, memoryHost(files)), { workers: 1 }))).toBe("invariant");
});
