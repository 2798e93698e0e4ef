import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Checked } from "../../../src/answer/index.ts";
import { induct } from "../../../src/api/induct.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../../src/portfolio/commands/bounded.ts";
import { explore } from "../../../src/portfolio/commands/explore.ts";
import { prove } from "../../../src/portfolio/commands/prove.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { type LaidOut, layOut } from "./lay-out.ts";
import { layouts } from "./layout.ts";
import { tinyModel } from "./tiny-model.ts";

const { TALUS_NIGHTLY, TALUS_LAYOUTS, TALUS_TLC } = process.env;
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

const textOf = ({ files, request }: LaidOut): string =>
  `${Object.values(files).join("\n")}${JSON.stringify(request)}\n`;

/** On models this small the first strategy tends to win, so the others also run alone. */
const strategies = fc.oneof(
  { weight: 7, arbitrary: fc.constant(undefined) },
  { weight: 7, arbitrary: fc.constant(["ic3"] as const) },
  { weight: 2, arbitrary: fc.constantFrom(["guards"] as const, ["houdini"] as const) },
);

test("no layout of a model changes its verdict", async () => {
  const numRuns = Number(TALUS_LAYOUTS ?? (TALUS_NIGHTLY === undefined ? quickRuns : 10_000));
  const unknown = new Map<string, number>();
  const inputs = fc.record({
    model: tinyModel,
    layout: layouts(false),
    strategies,
    crossCheck: fc.constantFrom(false, false, false, true),
  });
  await fc.assert(
    fc.asyncProperty(inputs, async ({ model: tiny, layout, strategies: some, crossCheck }) => {
      const laidOut = layOut(tiny, layout);
      const model = readModel(laidOut.request, memoryHost(laidOut.files));
      const limits = () => ({ workers: 1, crossCheck, signal: new Budget().child({ workSeconds: 5 }).signal });
      const check = (engine: string, answer: Checked, expected: string): void => {
        const { verdict, warnings } = answer;
        expect([expected, "unknown"], `${engine}\n${textOf(laidOut)}`).toContain(errorOf(answer));
        expect(
          warnings.filter(({ code }) => code === "W712"),
          "a strategy has crashed",
        ).toEqual([]);
        if (verdict.kind !== "unknown") return;
        const key = `${engine}: ${verdict.detail}`;
        unknown.set(key, (unknown.get(key) ?? 0) + 1);
      };
      check("explore", await explore(model, limits()), tiny.error);
      check("bounded", await bounded(model, { ...limits(), length: 4 }), tiny.error);
      const chosen = tiny.nodes > 4 ? (["smaller"] as const) : some;
      check(`prove ${chosen ?? ""}`, await prove(model, { ...limits(), strategies: chosen }), tiny.error);
      const induction = await induct(model, { ...limits(), candidate: laidOut.candidate });
      check("induct", induction, tiny.error === "invariant" ? "invariant" : "none");
    }),
    { numRuns },
  );
  const reasons = [...unknown].map(
    ([reason, count]) => `${count} unknown by ${reason}
`,
  );
  if (numRuns > quickRuns) process.stdout.write(reasons.sort().join(""));
  expect([...unknown.values()].reduce((sum, count) => sum + count, 0)).toBeLessThan(numRuns / 2);
}, 3_600_000);

const tlcExitCodes = { none: 0, deadlock: 11, invariant: 12, "action property": 13, liveness: 13 };

// TALUS_TLC is a command that starts TLC
test.skipIf(TALUS_TLC === undefined)(
  "TLC gives every layout the expected verdict",
  () => {
    fc.assert(
      fc.property(tinyModel, layouts(true), (tiny, layout) => {
        const laidOut = layOut(tiny, layout);
        const cwd = mkdtempSync(join(tmpdir(), "talus-layout-"));
        try {
          for (const [name, text] of Object.entries(laidOut.files)) writeFileSync(join(cwd, name), text);
          const { status, stdout } = spawnSync(TALUS_TLC ?? "", ["-noGenerateSpecTE", "Root.tla"], {
            cwd,
            encoding: "utf8",
          });
          expect(status, `${textOf(laidOut)}${stdout}`).toBe(tlcExitCodes[tiny.error]);
        } finally {
          rmSync(cwd, { recursive: true, force: true });
        }
      }),
      { numRuns: Number(TALUS_LAYOUTS ?? 60), endOnFailure: true },
    );
  },
  3_600_000,
);
