// Imports the modules that are its arguments, and prints each overridable tuning constant that they read meanwhile,
// with the name of the file that reads it.
import { pathToFileURL } from "node:url";
import { ticks, tuning, tuningTable } from "../../src/runtime/tuning.ts";

const reads = new Set();
for (const [name, { usual, range }] of tuningTable().constants) {
  if (range === null) continue;
  const path = name.split(".");
  const group = path.slice(0, -1).reduce((outer, key) => outer[key], { ...tuning, ticks });
  Object.defineProperty(group, path.at(-1), {
    get() {
      reads.add(`${/([\w.-]+):\d+:\d+\)?$/.exec(new Error().stack.split("\n")[2])[1]} ${name}`);
      return usual;
    },
  });
}
for (const file of process.argv.slice(2)) await import(pathToFileURL(file).href);
process.stdout.write(JSON.stringify([...reads].sort()));
