// A query about the bound alone searches the checked folds first. It has the verdict of the longer way, which a time
// limit selects.
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { checkedFoldsFirst } from "../../../src/commands/stages/checked-folds-first.ts";
import { foldOrders } from "../../../src/commands/stages/fold-orders.ts";
import { runPlan } from "../../../src/commands/runner/run-plan.ts";
import type { Search } from "../../../src/commands/runner/stage.ts";
import { check, type ModelRequest, readModel } from "../../../src/index.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { bounded } from "../../commands/portfolio/alone.ts";
import { hasQuint, useOwnCache } from "./quint.ts";

useOwnCache();
const text = `module queue {
  var n: int
  pure def last(s: Set[int]): int = s.fold(0, (_, e) => e)
  action init = n' = 0
  action step = n' = last(Set(1, 2, 3).filter(e => e == n + 1))
  action ambiguous = n' = last(Set(1, n + 1))
  val small = n < 9
  val early = n < 3
  val notOneAgain = n < 2 or last(Set(1, 2)) == 2
}`;

const modelOf = (request: Partial<ModelRequest>) =>
  readModel({ spec: join(temporaryFolder({ "queue.qnt": text }), "queue.qnt"), ...request });
const options = { length: 4, looksBeyond: false, workers: 1 };

describe.runIf(hasQuint)("checked folds first", () => {
  test.each([
    ["step", "small", 0, 1, 2],
    ["step", "early", 12, 1, 1],
    ["ambiguous", "small", 0, 3, 3],
    ["ambiguous", "early", 12, 2, 1],
    ["step", "notOneAgain", 20, 3, 3],
  ])("%s with %s has the exit code %i after %i searches, in place of %i", async (next, name, exitCode, ...counts) => {
    const model = await modelOf({ next, invariants: [name] });
    const found = [];
    for (const timeoutSeconds of [undefined, 600]) {
      let searches = 0;
      const search: Search = async (one, given) => {
        searches++;
        const answer = await bounded(one, { length: given.length });
        given.onDraft?.(answer, Infinity);
        return answer;
      };
      const drafts: Checked[] = [];
      const own = { ...options, timeoutSeconds, onDraft: (draft: Checked) => drafts.push(draft) };
      const answer = await runPlan([checkedFoldsFirst, foldOrders], { name: "check", search }, model, own);
      // no partial result shows the failure of a checked fold, or claims more than the answer
      expect(new Set([20, exitCode, ...drafts.map(exitCodeOf)])).toEqual(new Set([20, exitCode]));
      found.push([exitCodeOf(answer), searches]);
    }
    expect(found).toEqual(counts.map((count) => [exitCode, count]));
  });

  test("a counterexample that the sorted order does not replay is searched again", async () => {
    const model = await modelOf({ invariants: ["early"] });
    const { quint } = model;
    const tamper = ([path, file]: [string, string]) => [path, file.replace("n + 1", "n + 3")];
    const checkedFolds = Object.fromEntries(Object.entries(quint?.checkedFolds ?? {}).map(tamper));
    expect(checkedFolds).not.toEqual(quint?.checkedFolds);
    const { verdict } = await check(
      { ...model, quint: quint && { ...quint, checkedFolds } },
      { ...options, engines: ["bounded"] },
    );
    expect("trace" in verdict && verdict.trace.states.map(({ values }) => values[0])).toEqual([0, 1, 2, 3]);
  });
});
