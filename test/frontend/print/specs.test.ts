import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { closedBody, definitionFaults, roundTrip, writtenDefinitions } from "./round-trip.ts";

/** TALUS_CHECKOUT names a folder of other specs, where unreadable modules and unprintable definitions are only counted. */
const checkout = process.env.TALUS_CHECKOUT;
const root = checkout ?? join(import.meta.dirname, "../../../specs");

test("every definition of the specs is the same after printing and parsing", () => {
  const files = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".tla"));
  const faults: string[] = [];
  const unprintable: string[] = [];
  let [modules, definitions] = [0, 0];
  for (const [i, file] of files.sort().entries()) {
    const spec = join(root, file);
    const config = spec.replace(/tla$/, "cfg");
    const model = readModel({ spec, ...(existsSync(config) ? { config } : {}) }, diskHost());
    if (model.lowered === null) continue;
    const exprs = writtenDefinitions(model.lowered.program).map(closedBody);
    const result = roundTrip(model, exprs, { width: i % 2 === 0 ? 100 : 30 });
    faults.push(...result.faults.slice(0, 2).map((fault) => `${file}: ${fault}`));
    unprintable.push(...result.unprintable);
    // the definitions of the root module reach the hidden ones
    const written = writtenDefinitions(model.lowered.program);
    if (written.some(({ local, instance }) => local === true || instance !== undefined)) {
      const own = written.filter(({ name, id }) => model.lowered?.find(name)?.id === id);
      faults.push(...definitionFaults(model, own).map((fault) => `${file}: ${fault}`));
    }
    modules++;
    definitions += exprs.length;
  }
  if (checkout !== undefined) {
    const reasons = [...new Set(unprintable)].map((one) => `${unprintable.filter((r) => r === one).length}: ${one}`);
    const total = `${definitions} definitions in ${modules} of ${files.length} modules; unprintable:`;
    process.stdout.write([total, ...reasons, ""].join("\n"));
  }
  expect(faults).toEqual([]);
  expect(unprintable.length).toBeLessThan(definitions / 20);
});
