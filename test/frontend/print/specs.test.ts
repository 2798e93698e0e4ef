// Prints every definition of the specs in `specs/`, parses the text, and compares the result with the original.
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { closedBody, definitionFaults, roundTrip, writtenDefinitions } from "./round-trip.ts";

/**
 * TALUS_CHECKOUT names a folder of other specs, where unreadable modules and unprintable definitions are only counted.
 */
const checkout = process.env.TALUS_CHECKOUT;
const root = checkout ?? join(import.meta.dirname, "../../../specs");

test("every definition of the specs is the same after printing and parsing", () => {
  const files = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".tla"));
  const faults: string[] = [];
  const unprintable: string[] = [];
  let modules = 0;
  let definitions = 0;
  for (const [i, file] of files.sort().entries()) {
    const spec = join(root, file);
    const config = spec.replace(/tla$/, "cfg");
    const model = readModel({ spec, ...(existsSync(config) ? { config } : {}) }, diskHost());
    if (model.lowered === null) continue;
    const exprs = writtenDefinitions(model.lowered.program).map(closedBody);
    // alternate between a usual width and one that forces many line breaks
    const result = roundTrip(model, exprs, { width: i % 2 === 0 ? 100 : 30 });
    faults.push(...result.faults.slice(0, 2).map((fault) => `${file}: ${fault}`));
    unprintable.push(...result.unprintable);
    // also print whole definitions if some are LOCAL or in instances; those of the root module reach them
    const written = writtenDefinitions(model.lowered.program);
    if (written.some(({ local, instance }) => local === true || instance !== undefined)) {
      const own = written.filter(({ name, id }) => model.lowered?.find(name)?.id === id);
      faults.push(...definitionFaults(model, own).map((fault) => `${file}: ${fault}`));
    }
    modules++;
    definitions += exprs.length;
  }
  if (checkout !== undefined) {
    const countOf = (reason: string): number => unprintable.filter((other) => other === reason).length;
    const reasons = [...new Set(unprintable)].map((reason) => `${countOf(reason)}: ${reason}`);
    const total = `${definitions} definitions in ${modules} of ${files.length} modules; unprintable:`;
    process.stdout.write([total, ...reasons, ""].join("\n"));
  }
  expect(faults).toEqual([]);
  // a few definitions, such as fairness under a refinement mapping, cannot be printed as one expression
  expect(unprintable.length).toBeLessThan(definitions / 20);
});
