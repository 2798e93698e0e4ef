// The loader of `dist/talus.bundle`, which holds the command, the library and the larger workers (`build.js`). Each of
// them is a file of one line that calls `loadEntry`.
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { compileCached } from "./code-cache.node.ts";

/** Defined by `build.js`. */
declare const TALUS_BUNDLE_HASH: string;

/** The value of the bundle's text. It returns a function for each entry, which initializes that entry's modules. */
type Bundle = (require: NodeJS.Require, url: string, saveCode: () => void) => Record<string, () => unknown>;

/** Runs an entry of the bundle, and returns its exports. */
export function loadEntry(name: string): unknown {
  const { node } = process.versions;
  const [major, minor] = node.split(".").map(Number);
  if (major < 26 || (major === 26 && minor < 8)) throw new Error(`Node ${node} is too old; install Node 26.8 or later`);
  const url = new URL("./talus.bundle", import.meta.url);
  const { script, save } = compileCached(fileURLToPath(url), `${name}-${TALUS_BUNDLE_HASH}`);
  process.once("exit", save);
  const bundle: Bundle = script.runInThisContext();
  return bundle(createRequire(url), url.href, save)[name]();
}
