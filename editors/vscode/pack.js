// Packs the extension with the Talus of this checkout: `node editors/vscode/pack.js [FILE.vsix]`, or `npm run vscode`.
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";
import { bundle } from "../../build.js";
import { licensesOf } from "../../licenses.js";

const root = fileURLToPath(new URL("../..", import.meta.url));
const here = join(root, "editors/vscode");
const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));

/** Writes the folder of the extension as it is installed. It has to be somewhere in the project. */
export async function stage(folder) {
  const { version } = readJson(join(root, "package.json"));
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "package.json"), JSON.stringify({ ...readJson(join(here, "package.json")), version }));
  for (const name of ["icon.png", "language-configuration.json", "snippets.json"])
    cpSync(join(here, name), join(folder, name));
  cpSync(join(root, "LICENSE"), join(folder, "LICENSE.txt"));
  // An editor shows pictures from the web only.
  const readme = readFileSync(join(here, "README.md"), "utf8").replaceAll(/^!\[.*\n\n/gm, "");
  writeFileSync(join(folder, "README.md"), readme);
  await Promise.all([stageClient(folder), stageServer(join(folder, "server"))]);
}

async function stageClient(folder) {
  const options = { absWorkingDir: root, outdir: folder, bundle: true, platform: "node", logLevel: "warning" };
  const { metafile } = await build({
    ...options,
    entryPoints: ["editors/vscode/src/extension.ts"],
    format: "cjs",
    outExtension: { ".js": ".cjs" },
    target: "node22", // of the oldest VS Code in package.json, which runs only the client
    external: ["vscode"],
    minify: true,
    metafile: true,
  });
  writeFileSync(join(folder, "licenses.txt"), licensesOf(Object.keys(metafile.inputs)));
  await build({
    ...options,
    entryPoints: ["editors/vscode/grammars.ts"],
    format: "esm",
    outExtension: { ".js": ".mjs" },
  });
  const grammars = join(folder, "grammars.mjs");
  for (const [name, grammar] of Object.entries(await import(pathToFileURL(grammars))))
    writeFileSync(join(folder, `${name}.json`), JSON.stringify(grammar));
  rmSync(grammars);
}

/** The command, and of Z3 the files that it loads. */
async function stageServer(folder) {
  const dist = join(folder, "dist");
  await bundle(dist);
  for (const name of readdirSync(dist)) if (/\.map$|^index\.js$/.test(name)) rmSync(join(dist, name));
  cpSync(join(root, "bin/talus.js"), join(folder, "bin/talus.js"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }\n');
  for (const name of ["package.json", "LICENSE.txt", "build/z3-built.js", "build/z3-built.wasm"])
    cpSync(join(root, "node_modules/z3-solver", name), join(folder, "node_modules/z3-solver", name));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const folder = join(here, "out");
  const file = resolve(process.argv[2] ?? join(root, "talus.vsix"));
  await stage(folder);
  // fetched when it runs, so that `npm ci` stays small
  const packer = ["--yes", "@vscode/vsce@4.1.1", "package", "--no-dependencies", "--allow-missing-repository"];
  execFileSync("npx", [...packer, "--out", file], {
    cwd: folder,
    stdio: "inherit",
    shell: process.platform === "win32",
  });
  rmSync(folder, { recursive: true });
}
