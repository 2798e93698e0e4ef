// Compiles the kernel of the compiled search from AssemblyScript, and writes its WebAssembly as a module of the source,
// so that the bundles, the browser and the tests all load it alike.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL(".", import.meta.url));
const folder = "src/engines/bfs/compiled";
const target = join(root, "generated/kernel-code.ts");

/** The stub runtime never frees memory. `--debug` keeps the names of functions, for profiles. */
const options = ["--enable", "simd", "--runtime", "stub", "--use", "abort=", "--debug"];

/** Returns the text of each source file, by its path. */
export function kernelSources() {
  const names = ["format.ts", ...readdirSync(join(root, folder, "kernel")).map((name) => `kernel/${name}`)];
  const read = (path) => readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n");
  return Object.fromEntries(names.sort().map((name) => [`${folder}/${name}`, read(`${folder}/${name}`)]));
}

/** Returns the WebAssembly of these sources. The compiler also checks their types. */
export async function compileKernel(sources, { optimizes = true } = {}) {
  const { default: asc } = await import("assemblyscript/asc");
  const { default: binaryen } = await import("assemblyscript/binaryen");
  const flags = optimizes ? [...options, "-O3"] : options;
  // Node 20 inlines nothing between WebAssembly functions
  binaryen.setFlexibleInlineMaxSize(400);
  let code;
  const { error, stderr } = await asc.main([`${folder}/kernel/index.ts`, "--outFile", "kernel.wasm", ...flags], {
    // AssemblyScript wants imports without their ending
    readFile: (path) => sources[posix.normalize(path.replaceAll("\\", "/"))]?.replaceAll('.ts";', '";') ?? null,
    writeFile: (_, contents) => void (code = contents),
    listFiles: () => [],
  });
  if (error !== null) throw new Error(`the kernel does not compile:\n${stderr.toString()}`);
  return code;
}

/** Writes generated/kernel-code.ts, unless it is current. */
export async function buildKernel() {
  const sources = kernelSources();
  const { assemblyscript } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")).devDependencies;
  const digest = createHash("sha256").update(
    JSON.stringify([sources, assemblyscript, readFileSync(new URL(import.meta.url), "utf8")]),
  );
  const head = `// Written by build-kernel.js from ${digest.digest("hex")}.\n`;
  if (existsSync(target) && readFileSync(target, "utf8").startsWith(head)) return;
  const base64 = Buffer.from(await compileKernel(sources)).toString("base64");
  mkdirSync(join(root, "generated"), { recursive: true });
  writeFileSync(`${target}.${process.pid}`, `${head}export const kernelBase64: string = "${base64}";\n`);
  renameSync(`${target}.${process.pid}`, target);
}
