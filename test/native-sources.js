// Node's module hook for the sources that vitest does not load itself (`vitest.config.ts`).
import { readFileSync } from "node:fs";
import { register } from "node:module";
import { isMainThread } from "node:worker_threads";
import { transform } from "esbuild";

if (isMainThread) register(import.meta.url); // hooks run in a thread of their own

const loaders = { ts: "ts", tla: "text" };

export async function load(url, context, next) {
  const loader = loaders[url.slice(url.lastIndexOf(".") + 1)];
  if (loader === undefined) return next(url, context);
  const options = { loader, format: "esm", sourcefile: url };
  const { code } = await transform(readFileSync(new URL(url), "utf8"), options);
  return { format: "module", source: code, shortCircuit: true };
}
