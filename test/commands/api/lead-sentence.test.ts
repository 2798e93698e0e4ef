// An answer leads with one sentence that covers all obligations.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { dfs, explore, prove, simulate } from "../../../src/commands/api/index.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { counterModel } from "../../soundness/counter-model.ts";

const definitions = String.raw`Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x /\ WF_x(Next)
Small == x < 3
Back == []<>(x = 0)
Odd == (x = 0) -+-> (x = 0)`;

const walks = (model: Model): Promise<Checked> => simulate(model, { walks: 2, length: 2, workers: 1 });

test.each<[run: (model: Model) => Promise<Checked>, config: string, more: string, sentence: string]>([
  [dfs, "PROPERTY Back", "", "Back was not checked; Small and deadlock freedom are proved"],
  [
    (model) => dfs(model, { length: 1 }),
    "PROPERTY Back",
    "",
    "Back was not checked; Small holds up to 1 step; deadlock freedom holds up to 0 steps",
  ],
  [
    (model) => prove(model, { workers: 1 }),
    "PROPERTY Back Odd",
    "",
    "Odd was not decided: a formula with -+-> cannot be checked; Small, Back and deadlock freedom are proved",
  ],
  [
    (model) => explore(model, { depth: 1 }),
    "POSTCONDITION Done",
    "Done == TRUE",
    "Done was not checked; Small holds up to 1 step; deadlock freedom holds up to 0 steps",
  ],
  [
    dfs,
    "PROPERTY Both",
    "Both == []Small /\\ Back",
    "the liveness part of Both was not checked; Small, the safety part of Both and deadlock freedom are proved",
  ],
  [
    walks,
    "PROPERTY Back",
    "ASSUME Sane == 1 < 2",
    "no error in 2 random walks (this is not a proof); Back was not checked; Sane is proved; Small and deadlock freedom are undecided",
  ],
])("an unknown answer has one headline (%#)", async (run, config, more, sentence) => {
  const model = counterModel(`${definitions}\n${more}`, `SPECIFICATION Spec INVARIANT Small ${config}`);
  const answer = await run(model);
  expect(toText(answer, { color: false, width: 120, brief: true }).split("\n")[0]).toBe(`Unknown: ${sentence}.`);
  // with a row for each check, the headline gives only the reasons
  const [first, ...rest] = toText(answer, { color: false, width: 120 }).split("\n");
  expect(`Unknown: ${sentence}.`.slice(0, first.length - 1)).toBe(first.slice(0, -1));
  expect(rest.join("\n")).toMatch(/[✓≤?] .*Small/);
  expect(rest.filter((line) => line !== first && /^(Unknown|No error)|No depth/.test(line))).toEqual([]);
});
