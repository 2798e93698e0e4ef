// The variables of a generic module get their whole types, so that traces have Quint's forms.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCodeOf, readModel, replay, step, toJson } from "../../../src/index.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { hasQuint, quint, useOwnCache } from "./quint.ts";

useOwnCache();

// `wood` is known only from the argument of `build`, and the type of the notes only from the operator given to `change`.
const door = `module house {
  type Plan[f, n] = { doors: str -> { room: str | f }, notes: Set[n] }
  const room: str
  var plan: Plan[f, n]
  action build(given: Plan[f, n]): bool = plan' = given
  action note(added: Set[n]): bool = plan' = { ...plan, notes: plan.notes.union(added) }
  action change(write: str => n): bool = note(Set(write(room)))
}
module door {
  import house(room = "hall") as h
  type Wood = Oak | Pine
  type Note = Creaks(List[str]) | Fine
  action init = h::build({ doors: Map("hall" -> { room: "hall", wood: Oak }), notes: Set() })
  action step = h::change(r => Creaks([r]))
}`;

test.runIf(hasQuint)("a trace of an open record is read and written as Quint writes it", async () => {
  const folder = temporaryFolder({ "door.qnt": door });
  quint("run door.qnt --backend typescript --max-steps 1 --max-samples 1 --out-itf run.json".split(" "), folder);
  const trace = join(folder, "run.json");
  const model = await readModel({ spec: join(folder, "door.qnt") });
  expect(exitCodeOf(await replay(model, { trace }))).toBe(0);
  const { states } = JSON.parse(readFileSync(trace, "utf8"));
  expect(toJson(await step(model, { steps: ["1"] })).trace).toMatchObject({ states });
});
