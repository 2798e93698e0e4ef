import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { deflateRawSync } from "node:zlib";
import { invariant } from "../../base/invariant.ts";

/** The parts of a page that the bundled command has beside it. */
export interface PageTemplate {
  readonly html: string;
  /** The library for browsers: raw deflate in Base64. */
  readonly engine: string;
}

let read: PageTemplate | null | undefined;

/** Null where the source itself is run, and in a browser, which gets `page-template.browser.ts` in place of this file. */
export function pageTemplate(): PageTemplate | null {
  return (read ??= readTemplate());
}

function readTemplate(): PageTemplate | null {
  const [page, engine] = ["trace-page.html", "browser.js"].map((name) =>
    fileURLToPath(new URL(`./${name}`, import.meta.url)),
  );
  if (!existsSync(page)) return null;
  return { html: readFileSync(page, "utf8"), engine: deflateRawSync(asScript(engine)).toString("base64") };
}

/** The library as a script in place of a module: pages that are opened from a disk cannot start modules. */
function asScript(path: string): string {
  const [head, exported, ...rest] = readFileSync(path, "utf8").split(/\bexport\{([^{}]*)\};/);
  invariant(exported !== undefined && rest.length === 1, "the bundle for browsers exports once");
  return `(()=>{"use strict";${head}${rest[0]}\n})()`;
}
