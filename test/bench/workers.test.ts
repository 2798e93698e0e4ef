import { join } from "node:path";
import { expect, inject, test } from "vitest";
import type { Case } from "../../bench/compatibility/corpus/case.ts";
import { judgeCase } from "../../bench/compatibility/corpus/judge-case.ts";
import { runCase } from "../../bench/compatibility/corpus/run-case.ts";
import { withWorkers } from "../../bench/compatibility/corpus/with-workers.ts";
import { temporaryFolder } from "../temporary-folder.ts";

const spec = String.raw`---- MODULE Sets ----
CONSTANT Node
VARIABLE members
Init == members = {}
Next == \E n \in Node : members' = members \union {n}
====`;

test.each(["1", "2", "8"])("a case has the same counts with %s workers", async (workers) => {
  const config = "CONSTANT Node = {f, e, d, c, b, a} INIT Init NEXT Next";
  const directory = temporaryFolder({ "Sets.tla": spec, "Sets.cfg": config });
  const counts = { distinct: 64, generated: 1 + 64 * 6, searchDepth: 7 };
  const plain: Case = {
    ...{ id: "Sets", corpus: "explore", command: "explore", directory, spec: "Sets.tla", options: [] },
    ...{ expected: { codes: [0], depth: null, counts, why: "all subsets" }, excluded: null },
  };
  const one = withWorkers(plain, workers);
  const talus = join(inject("dist"), "start.mjs");
  const result = judgeCase(one, await runCase(one, { talus, directory, seconds: 300, megabytes: 3000 }));
  expect(result).toMatchObject({ class: "right", counts });
});
