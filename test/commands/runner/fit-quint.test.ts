import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { explore } from "../../../src/commands/api/explore.ts";
import { readSpec } from "../../../src/commands/api/read-spec.ts";
import { invariant } from "../../../src/base/invariant.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { instanceCommand } from "../../../src/commands/report/command-line.ts";
import { instancesOf, withProblemOf } from "../../../src/commands/stages/fit/instances.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { hasQuint, useOwnCache } from "../../frontend/quint/quint.ts";
import { withTuning } from "../../override-tuning.ts";
import { temporaryFolder } from "../../temporary-folder.ts";

useOwnCache();

const text = `module node {
  const Ids: Set[str]
  var state: str -> { term: int }
  var log: List[bool]
  action init = all { state' = Ids.mapBy(_ => { term: 0 }), log' = [] }
  action step = any {
    nondet id = Ids.oneOf()
    all { state' = state.setBy(id, old => { term: old.term + 1 }), log' = log },
    all { state' = state, log' = log.append(true) },
  }
}
module grow {
  import node(Ids = Set("a", "b")) as A
  action init = A::init
  action step = A::step
}`;

test.runIf(hasQuint)("the constraint of an instance means the same in Quint", async () => {
  const spec = join(temporaryFolder(), "grow.qnt");
  writeFileSync(spec, text);
  const { model } = await readSpec({ spec }, diskHost());
  const main = await explore(model, { workers: 1, depth: 1 });
  const [{ lowered }, { problem }] = [model, main];
  invariant(lowered !== null && problem !== null, "the spec is valid");
  const space = await withTuning({ "diagnosis.seconds": 0.05 }, () =>
    instancesOf(main, lowered, problem, new Budget()),
  );
  const instance = space.at([2]);
  const constraint = "A::log.length() <= 2 and A::state.keys().forall(i_1 => A::state.get(i_1).term <= 2)";
  expect(instanceCommand(instance)).toContain(constraint);
  const written = await readSpec({ spec, constraints: [constraint] }, diskHost());
  const answers = [
    await withProblemOf(model, instance, (_, own) => explore(own, { workers: 1 })),
    await explore(written.model, { workers: 1 }),
  ];
  expect(answers.map((answer) => answer?.details.search?.distinct)).toEqual([27, 27]);
});
