// Bundles the command, the library and their worker threads with esbuild.
// `node build.js` puts them into dist/, in one step, so that a `talus` that starts meanwhile finds either all old or all new files;
// with `--types` it writes the declarations into types/, too. `npm ci` runs that as `preprepare`: npm warns of a `prepare`
// where the package is installed.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { buildKernel } from "./build-kernel.js";
import { licenseComment, licensesOf } from "./licenses.js";

const root = fileURLToPath(new URL(".", import.meta.url));
const z3 = "node_modules/z3-solver/build";

/** These start faster from a file of their own than from the common bundle. */
const smallWorkers = /\/(?:kernel|watchdog|z3)-worker\.ts$/;

/** Writes main.js, index.js (the library), browser.js, a file for each worker thread, and what they share into `outdir`,
 *  which has to be somewhere in the project. */
export async function bundle(outdir) {
  await buildKernel();
  const nodeInputs = await bundleForNode(resolve(root, outdir));
  const engine = await build({
    absWorkingDir: root,
    entryPoints: { browser: "src/apps/web/engine.ts" },
    outdir,
    bundle: true,
    minify: true,
    format: "esm",
    platform: "browser",
    target: "es2025",
    sourcemap: true,
    metafile: true,
    loader: { ".tla": "text" },
    plugins: [forBrowsers],
    logLevel: "warning",
  });
  const engineInputs = Object.keys(engine.metafile.inputs);
  const library = resolve(root, outdir, "browser.js");
  const code = readFileSync(library, "utf8");
  writeFileSync(
    library,
    code.replace(/^(?=\/\/# sourceMappingURL=)/m, () => licenseComment(engineInputs)),
  );
  const pageInputs = await writeTracePage(resolve(root, outdir), engineInputs);
  writeFileSync(resolve(root, outdir, "licenses.txt"), licensesOf([...nodeInputs, ...pageInputs, z3]));
}

/** The code has little layout, so that it loads faster, but keeps all names, which bug reports and profiles show. */
const forNode = {
  absWorkingDir: root,
  bundle: true,
  format: "cjs",
  platform: "node",
  target: "node26",
  minifyWhitespace: true,
  minifySyntax: true,
  lineLimit: 5000,
  metafile: true,
  external: ["z3-solver", "@modelcontextprotocol/server", "bullmq", "ioredis"],
  loader: { ".tla": "text" },
  logLevel: "warning",
};

/** Writes talus.bundle, its loader (`src/runtime/load-entry.node.ts`) and the entries. Returns the inputs. */
async function bundleForNode(outdir) {
  const workers = readdirSync(`${root}src`, { recursive: true })
    .map((path) => `./src/${String(path).replaceAll("\\", "/")}`)
    .filter((path) => path.endsWith("-worker.ts") && !path.endsWith("/web-worker.ts"));
  const largeWorkers = workers.filter((path) => !smallWorkers.test(path));
  const modules = ["./src/apps/cli/main.ts", "./src/index.ts"];
  const nameOf = (path) => basename(path, ".ts");
  const entries = [...modules, ...largeWorkers].map((path) => `"${nameOf(path)}": () => require("${path}")`);
  const define = { "import.meta.url": "TALUS_URL", TALUS_BUILD: JSON.stringify(buildId()) };
  const common = await build({
    ...forNode,
    stdin: { contents: `module.exports = { ${entries} };`, resolveDir: root },
    write: false,
    define,
    // a script from a code cache has no `import()`
    supported: { "dynamic-import": false },
    plugins: [withoutYargsShim],
    banner: { js: '(function (require, TALUS_URL, TALUS_SAVE_CODE) { "use strict"; const module = {};' },
    footer: { js: "return module.exports; })" },
  });
  const [{ contents }] = common.outputFiles;
  const hash = createHash("sha256").update(contents).digest("hex").slice(0, 16);
  const small = await build({
    ...forNode,
    entryPoints: [
      ...workers.filter((path) => smallWorkers.test(path)).map((path) => ({ in: path, out: nameOf(path) })),
      { in: "src/runtime/load-entry.node.ts", out: "load-entry" },
    ],
    outdir,
    outExtension: { ".js": ".cjs" },
    define: { ...define, TALUS_BUNDLE_HASH: JSON.stringify(hash) },
    banner: { js: '"use strict"; const TALUS_URL = require("node:url").pathToFileURL(__filename).href;' },
  });
  writeFileSync(join(outdir, "talus.bundle"), contents);
  for (const name of largeWorkers.map(nameOf))
    writeFileSync(join(outdir, `${name}.cjs`), `require("./load-entry.cjs").loadEntry("${name}");\n`);
  const loader = 'import { createRequire } from "node:module";';
  for (const path of modules) {
    const exports = `createRequire(import.meta.url)("./load-entry.cjs").loadEntry("${nameOf(path)}")`;
    const names = (await exportsOf(path)).join(", ");
    writeFileSync(join(outdir, `${nameOf(path)}.js`), `${loader}\nexport const { ${names} } = ${exports};\n`);
  }
  return [common, small].flatMap(({ metafile }) => Object.keys(metafile.inputs));
}

/** Returns the names of the values that a module exports. It must not use `export *`. */
async function exportsOf(path) {
  const { metafile } = await build({
    absWorkingDir: root,
    entryPoints: [path],
    format: "esm",
    write: false,
    metafile: true,
  });
  return Object.values(metafile.outputs)[0].exports;
}

/** Returns the version with a hash of the sources and the pinned dependencies, whatever the checkout's line ends. */
function buildId() {
  const read = (path) => readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n");
  const sources = ["src", "encodings"]
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((path) => `${folder}/${path}`))
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /\/\w[^/]*\.(ts|tla)$/.test(path));
  const hash = createHash("sha256");
  for (const path of ["package.json", ...sources.sort()]) hash.update(`${path}\0${read(path)}\0`);
  return `${JSON.parse(read("package.json")).version}+${hash.digest("hex").slice(0, 12)}`;
}

/** Writes trace-page.html: the page of a trace, which lacks the trace and the engine (`src/commands/report/page-files.ts`).
 *  Returns the inputs of a complete page. */
async function writeTracePage(outdir, engineInputs) {
  const [script, style] = await Promise.all(["main.tsx", "style.css"].map((name) => forPage(`trace/${name}`)));
  const inputs = [...script.inputs, ...style.inputs, ...engineInputs];
  const parts = {
    STYLE: style.text,
    SCRIPT: script.text.replaceAll("</script", "<\\/script") + licenseComment(inputs),
  };
  const page = readFileSync(join(root, "src/apps/web/trace/page.html"), "utf8");
  writeFileSync(
    join(outdir, "trace-page.html"),
    page.replace(/STYLE|SCRIPT/g, (name) => parts[name].trim()),
  );
  return inputs;
}

/** Writes the playground, a static page with its engine and the specs of this project as examples, into `outdir`. */
export async function writePlayground(outdir) {
  await buildKernel();
  const folder = join(root, "src/apps/web/playground");
  const parts = { "playground.js": "main.tsx", "playground.css": "style.css", "engine.js": "engine.ts" };
  mkdirSync(outdir, { recursive: true });
  const allInputs = [z3];
  for (const [name, entry] of Object.entries(parts)) {
    const { text, inputs } = await forPage(`playground/${entry}`);
    writeFileSync(join(outdir, name), `${text}/*! Licences: see licenses.txt */\n`);
    allInputs.push(...inputs);
  }
  writeFileSync(join(outdir, "licenses.txt"), licensesOf(allInputs));
  writeFileSync(join(outdir, "examples.json"), JSON.stringify(examples()));
  for (const name of ["z3-built.js", "z3-built.wasm"]) cpSync(join(root, z3, name), join(outdir, "z3", name));
  writeFileSync(join(outdir, "index.html"), readFileSync(join(folder, "page.html")));
}

/** The specs with an expected answer, each with all modules beside it. */
function examples() {
  const folders = ["small", "classics", "cluster-membership", "multi-paxos", "onos-config", "etcd-raft"];
  return folders.flatMap((name) => {
    const folder = join(root, "specs", name);
    const read = (file) => [file, readFileSync(join(folder, file), "utf8")];
    const modules = readdirSync(folder).filter((file) => file.endsWith(".tla"));
    return JSON.parse(readFileSync(join(folder, "expect.json"), "utf8"))
      .filter(({ config }) => !config.includes("/"))
      .map((expected) => {
        const { spec, config } = expected;
        const names = [spec, config, ...modulesOf(spec, modules, folder)];
        return {
          title: config.replace(".cfg", ""),
          description: descriptionOf(expected, read(config)[1]),
          draft: { files: Object.fromEntries(names.map(read)), spec, config },
        };
      });
  });
}

/** The subject of the spec, the first comment of the configuration, and the expected result. */
function descriptionOf({ spec, verdict, property }, configText) {
  const subject = JSON.parse(readFileSync(join(root, "src/apps/web/playground/descriptions.json"), "utf8"))[spec];
  const result = {
    holds: "no error",
    violated: `${property} is violated`,
    deadlock: "a deadlock",
    assumption: "a false ASSUME",
    "evaluation-error": "an evaluation error",
  }[verdict];
  if (subject === undefined || result === undefined) throw new Error(`the example ${spec} has no description`);
  const comment = /^\\\* (.*)/.exec(configText)?.slice(1) ?? [];
  return [`${subject}.`, ...comment, `Expected result: ${result}.`].join(" ");
}

/** The modules of a folder that a spec names, and those that they name. */
function modulesOf(spec, modules, folder, found = new Set([spec])) {
  const text = readFileSync(join(folder, spec), "utf8");
  for (const module of modules)
    if (!found.has(module) && new RegExp(`\\b${module.replace(".tla", "")}\\b`).test(text)) {
      found.add(module);
      modulesOf(module, modules, folder, found);
    }
  return [...found].filter((name) => name !== spec);
}

/** Returns the text of a bundle for a page, and the paths of its inputs. */
async function forPage(entry) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: [`src/apps/web/${entry}`],
    write: false,
    metafile: true,
    bundle: true,
    minify: true,
    format: "iife",
    platform: "browser",
    target: "es2025",
    jsx: "automatic",
    jsxImportSource: "preact",
    loader: { ".tla": "text" },
    plugins: [forBrowsers],
    logLevel: "warning",
  });
  return { text: outputFiles[0].text, inputs: Object.keys(metafile.inputs) };
}

/** Writes the declarations that a user of the library needs into `outdir`: those that its entries refer to. */
export function declare(outdir) {
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  execFileSync(process.execPath, [compiler, "-p", join(root, "tsconfig.types.json"), "--outDir", outdir]);
  const needed = new Set();
  const need = (path) => {
    if (needed.has(path) || !existsSync(path)) return;
    needed.add(path);
    for (const [, to] of readFileSync(path, "utf8").matchAll(/(?:from |import\()"(\.[^"]+)"/g))
      need(join(dirname(path), to.replace(/\.[jt]s$/, ".d.ts")));
  };
  need(join(outdir, "src/index.d.ts"));
  need(join(outdir, "src/browser.d.ts"));
  for (const name of readdirSync(outdir, { recursive: true })) {
    const path = join(outdir, name);
    if (path.endsWith(".d.ts") && !needed.has(path)) rmSync(path);
  }
}

/** Lets esbuild drop the part of yargs that lays out help texts. Talus only uses the parser, and the rest slows each start. */
const withoutYargsShim = {
  name: "without-yargs-shim",
  setup: ({ onResolve }) =>
    onResolve({ filter: /\/platform-shims\/esm\.mjs$/ }, ({ path, resolveDir }) => ({
      path: join(resolveDir, path),
      sideEffects: false,
    })),
};

/** `x.browser.ts` takes the place of `x.node.ts`. */
const forBrowsers = {
  name: "for-browsers",
  setup: ({ onResolve }) =>
    onResolve({ filter: /\.node\.ts$/ }, ({ path, resolveDir }) => ({
      path: join(resolveDir, path.replace(/\.node\.ts$/, ".browser.ts")),
    })),
};

const [, script, option, folder] = process.argv;
if (script === fileURLToPath(import.meta.url) && option === "--playground") await writePlayground(resolve(folder));
else if (script === fileURLToPath(import.meta.url)) {
  const target = `${root}dist`;
  const fresh = `${root}dist.${process.pid}`;
  try {
    await bundle(fresh);
    if (existsSync(target)) renameSync(target, `${fresh}.old`);
    renameSync(fresh, target);
  } finally {
    rmSync(fresh, { recursive: true, force: true });
    rmSync(`${fresh}.old`, { recursive: true, force: true });
  }
  if (process.argv.includes("--types")) declare(join(root, "types"));
}
