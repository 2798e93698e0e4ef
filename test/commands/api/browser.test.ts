// The browser bundle of the library is self-contained and runs in Chromium.
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, inject, test } from "vitest";
import { hasBrowser, open } from "../../apps/web/browser.ts";

const bundled = join(inject("dist"), "browser.js");

test("the bundle for browsers imports nothing", () => {
  const code = readFileSync(bundled, "utf8");
  expect(code.match(/\bimport\s*(?:[\w{*][^;]*?from\s*)?["'(]/g)).toBeNull();
});

/** Checks a counter. Writes the explanation, and then the verdict as a heading. */
const page = `<!doctype html><body><script type="module">
  import { check, explain, headline, memoryHost, readModel, toText } from "./browser.js";
  const host = memoryHost({ "Counter.tla": [
    "---- MODULE Counter ----", "EXTENDS Naturals", "VARIABLE n", "Init == n = 0", "Next == n < 5 /\\\\ n' = n + 1", "Small == n < 3", "====",
  ].join("\\n") });
  const write = (tag, text) => { document.body.appendChild(document.createElement(tag)).textContent = text; };
  try {
    const model = await readModel({ spec: "Counter.tla", invariants: ["Small"] }, host);
    const { verdict } = await check(model);
    write("pre", toText(await explain(model), { color: false, width: 100 }));
    write("h1", headline(verdict));
  } catch (error) { write("h1", error.stack); }
</script>`;

test.runIf(hasBrowser)("a page checks a spec in Chromium", async () => {
  const server = createServer((request, response) => {
    const isCode = request.url === "/browser.js";
    response
      .setHeader("content-type", isCode ? "text/javascript" : "text/html")
      .end(isCode ? readFileSync(bundled) : page);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo; // a TCP server that listens has an AddressInfo
  try {
    const { page: opened } = await open(`http://127.0.0.1:${port}/`);
    expect(await opened.textContent("h1")).toBe("Invariant Small is violated after 3 steps.");
    expect(await opened.textContent("pre")).toContain("fails  n < 3");
  } finally {
    server.close();
    server.closeAllConnections();
  }
});
