// Node's module hook for the sources that vitest does not load itself (`vitest.config.ts`).
import { createHash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { isMainThread } from "node:worker_threads";
import { transformSync, version } from "esbuild";

const loaders = { ts: "ts", tla: "text" };

const cache = new URL("../node_modules/.cache/native-sources/", import.meta.url);
mkdirSync(cache, { recursive: true });

/** Chevrotain's entry imports dozens of files; its own bundle is one file. */
const chevrotain = new URL("../node_modules/chevrotain/lib/chevrotain.mjs", import.meta.url).href;

/** A source names another by its path, so Node need not ask the file system about each of thousands of imports. */
function resolve(specifier, context, next) {
  if (!context.parentURL?.endsWith(".ts")) return next(specifier, context);
  if (specifier === "chevrotain") return { url: chevrotain, format: "module", shortCircuit: true };
  if (!/^\.\.?\/.*\.(?:ts|tla)$/.test(specifier)) return next(specifier, context);
  return { url: new URL(specifier, context.parentURL).href, shortCircuit: true };
}

function load(url, context, next) {
  const loader = loaders[url.slice(url.lastIndexOf(".") + 1)];
  if (loader === undefined) return next(url, context);
  const source = compiled(readFileSync(new URL(url), "utf8"), { loader, format: "esm", sourcefile: url });
  return { format: "module", source, shortCircuit: true };
}

/** Every test process loads about a thousand files, so their JavaScript is cached by content. */
function compiled(text, options) {
  const key = createHash("sha256").update(JSON.stringify([version, options, text]));
  const file = new URL(key.digest("hex"), cache);
  if (existsSync(file)) return readFileSync(file, "utf8");
  const { code } = transformSync(text, options);
  const partial = new URL(randomUUID(), cache);
  writeFileSync(partial, code);
  renameSync(partial, file);
  return code;
}

if (isMainThread) registerHooks({ resolve, load });
