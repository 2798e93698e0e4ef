// Bundles one benchmark of benchmarks.js and runs it: `npm run bench -- NAME ARGUMENTS`.
import { join, parse, resolve, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { bundle } from "../build.js";
import { benchmarks } from "./benchmarks.js";

const root = fileURLToPath(new URL("..", import.meta.url));

// An engine that misses what another finds fails the benchmark.
process.env.TALUS_FAIL_ON_CONTRADICTION = "1";
// Each run of `induct` does all its work.
process.env.TALUS_NO_RESULT_CACHE = "1";

const width = Math.max(...Object.keys(benchmarks).map((name) => name.length));
const usage = [
  "usage: npm run bench -- NAME [ARGUMENTS]",
  ...Object.entries(benchmarks).map(([name, { about }]) => `  ${name.padEnd(width)}  ${about}`),
].join("\n");

/** Returns the path of the benchmark's entry as JavaScript. */
async function compile(name) {
  const { subject = ".", files = [`${name}/main.ts`], library = false } = benchmarks[name];
  const entryPoints = files.map((file) => join(root, "bench", subject, file));
  const outdir = join(root, `node_modules/.cache/talus-${name}`);
  if (library) await bundle(outdir);
  await build({
    entryPoints,
    outdir,
    entryNames: "[name]",
    bundle: true,
    format: "esm",
    platform: "node",
    target: "node26",
    external: ["z3-solver", "bullmq", "ioredis"],
    loader: { ".tla": "text" },
    // a script finds the checkout from its own source
    define: files[0].endsWith(".js") ? { "import.meta.url": JSON.stringify(pathToFileURL(entryPoints[0]).href) } : {},
    logLevel: "warning",
    banner: {
      js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
    },
  });
  return join(outdir, `${parse(files[0]).name}.js`);
}

function reject(message) {
  console.error(message);
  process.exitCode = 64;
}

/** Whether a benchmark has failed to read a file or folder below its option `--checkouts`. */
function isMissingCheckout({ code, path }) {
  const { checkouts } = parseArgs({ options: { checkouts: { type: "string" } }, strict: false }).values;
  if (code !== "ENOENT" || typeof path !== "string" || typeof checkouts !== "string") return false;
  return resolve(path).startsWith(resolve(checkouts) + sep);
}

async function run(name) {
  const { main } = await import(pathToFileURL(await compile(name)).href);
  try {
    if (main !== undefined) process.exitCode = await main(process.argv.slice(2), root);
  } catch (error) {
    if (isMissingCheckout(error))
      reject(`${name}: ${error.path} is missing; bench/README.md says which repositories --checkouts must hold`);
    else if (String(error.code).startsWith("ERR_PARSE_ARGS")) reject(`${name}: ${error.message}`);
    else throw error;
  }
}

const first = process.argv[2];
if (first === "--help" || first === "-h") console.log(usage);
else if (first === undefined || first.startsWith("-")) await run("targets");
else if (Object.hasOwn(benchmarks, first)) {
  process.argv.splice(2, 1); // scripts see only their own arguments
  await run(first);
} else reject(`unknown benchmark '${first}'\n${usage}`);
