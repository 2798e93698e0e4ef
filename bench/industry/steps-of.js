// Prints a line of JSON for each step that an engine of `check` completes: its number, the size of the formula, and the
// processor seconds so far. Usage: `node steps-of.js LIBRARY SPEC CONFIG LENGTH ENGINE`, where LIBRARY is the
// `dist/index.js` of any build of Talus. The caller sets the time limit.
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [library, spec, config, length, engine] = process.argv.slice(2);
const { check, readModel } = await import(pathToFileURL(resolve(library)).href);

const secondsSoFar = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
};

const answer = await check(await readModel({ spec, config }), {
  engines: [engine],
  length: Number(length),
  depth: Number(length), // of the explicit search
  onProgress: ({ done, depth, terms }) => {
    if (done === true) console.log(JSON.stringify({ depth, terms, seconds: secondsSoFar() }));
  },
});
console.log(JSON.stringify({ verdict: answer.verdict.kind, seconds: secondsSoFar() }));
process.exit();
