// The partial results ("drafts") that a run emits before it ends. In their exit codes, 12 is a violated invariant, and
// 20 is unknown.
import { expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../src/commands/answer/index.ts";
import { toText } from "../../src/commands/report/index.ts";
import { check } from "../../src/commands/api/check.ts";
import { induct } from "../../src/commands/api/induct.ts";
import { sweep } from "../../src/commands/api/sweep.ts";
import { counterModel } from "./counter-model.ts";
import type { Options } from "../../src/commands/api/options.ts";

const model = counterModel(
  "CONSTANT N\nNext == x' = (x + 1) % 4\nSafe == x \\in 0..N",
  "INIT Init NEXT Next INVARIANT Safe CONSTANT N = 1",
);

/** Runs a command, and returns the exit code of each draft. Every draft must be printable. */
async function draftsOf(run: (options: Options) => Promise<Checked>): Promise<readonly number[]> {
  const codes: number[] = [];
  await run({
    onDraft: (draft) => {
      expect(toText(draft, { color: false, width: 100 })).not.toBe("");
      codes.push(exitCodeOf(draft));
    },
  });
  return codes;
}

test("a search for several errors emits the first one", async () => {
  expect(await draftsOf((options) => check(model, { ...options, maxErrors: 3 }))).toContain(12);
});

test("an induction emits its obligations so far, and keeps its first failure", async () => {
  const codes = await draftsOf((options) => induct(model, { ...options, candidate: ["Safe"] }));
  expect(codes.join()).toMatch(/^(20,)+12(,12)+$/);
});

test("a partial sweep never holds, and a later combination's draft does not hide a violation", async () => {
  const codes = await draftsOf((options) =>
    sweep(model, [["N=5"], ["N=1"], ["N=6"]], options, async (combination, { onDraft }) => {
      const answer = await check(combination, { engines: ["explore"] });
      onDraft?.(answer, Infinity);
      return answer;
    }),
  );
  // only N=1 violates Safe, and every draft from that combination on reports it
  expect(codes).toEqual([20, 20, 12, 12, 12, 12]);
});
