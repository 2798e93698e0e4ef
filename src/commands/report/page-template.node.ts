import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { invariant } from "../../base/invariant.ts";

/** The parts of an HTML page that are installed next to the bundled command. */
export interface PageTemplate {
  readonly html: string;
  /** The browser bundle of the library, compressed with raw deflate and encoded in Base64. */
  readonly engine: string;
}

let cachedTemplate: PageTemplate | null | undefined;

/** Returns the template, or null when Talus runs from source. Browser builds replace this file with
 *  `page-template.browser.ts`, which always returns null. */
export function pageTemplate(): PageTemplate | null {
  return (cachedTemplate ??= readTemplate());
}

function readTemplate(): PageTemplate | null {
  const [page, engine] = ["trace-page.html", "browser.js"].map((name) =>
    fileURLToPath(new URL(`./${name}`, import.meta.url)),
  );
  if (!existsSync(page)) return null;
  const { deflateRawSync } = process.getBuiltinModule("node:zlib"); // loaded late, since most runs write no page
  return { html: readFileSync(page, "utf8"), engine: deflateRawSync(asScript(engine)).toString("base64") };
}

/** Converts the bundle from an ES module to a classic script, because pages opened from disk cannot load modules. */
function asScript(path: string): string {
  // Cut out the one `export{...};` statement, and wrap the code around it in a function.
  const [before, exportList, ...after] = readFileSync(path, "utf8").split(/\bexport\{([^{}]*)\};/);
  invariant(exportList !== undefined && after.length === 1, "the bundle for browsers exports once");
  return `(()=>{"use strict";${before}${after[0]}\n})()`;
}
