import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { writePlayground } from "../../build.js";
import { hasBrowser, open } from "./browser.ts";
import { serve } from "./serve.ts";

const folder = mkdtempSync(join(tmpdir(), "talus-playground-"));
beforeAll(async () => {
  if (hasBrowser) await writePlayground(folder);
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

const own = { allowed: /^(blob:|data:|http:\/\/127\.0\.0\.1:)/ };

test.runIf(hasBrowser)("mistakes are underlined, a check shows its trace, and a link has all of it", async () => {
  const address = await serve(folder, false);
  const { page, complaints } = await open(address, own);
  await page.selectOption("select", { label: "BoundedQueue_Buggy" });
  await page.click(".cm-line >> nth=3");
  await page.keyboard.press("End");
  await page.keyboard.type(", Bogs");
  await page.waitForSelector(".cm-lintRange-error", { timeout: 30_000 });
  expect(await page.innerText(".files")).toContain("1 error");
  for (let i = 0; i < ", Bogs".length; i++) await page.keyboard.press("Backspace");
  await page.waitForSelector(".cm-lintRange-error", { state: "detached", timeout: 30_000 });

  await page.click("button.run >> text=check");
  await page.waitForSelector(".trace-view", { timeout: 60_000 });
  expect(await page.innerText(".trace-view h1")).toBe("Invariant WithinCapacity is violated after 4 steps.");
  await page.click("text=step by hand");
  await page.waitForSelector(".options li", { timeout: 60_000 });
  await page.click(".options >> text=Put(p1)");
  expect(await page.innerText("[aria-current=step]")).toContain("Put(p1)");

  await page.click("text=link");
  await page.waitForFunction("location.hash.length > 100");
  const linked = await open(page.url(), own);
  expect(await linked.page.innerText(".files")).toContain("BoundedQueue_Buggy.cfg");
  expect([...complaints, ...linked.complaints]).toEqual([]);
});

/** A spec with a counter, for the configuration of Peterson. */
const withCounter = `---- MODULE Peterson ----
EXTENDS Integers
CONSTANT OfferFirst
VARIABLES x, steps
Init == x = 0 /\\ steps = 0
Next == x' = 1 - x /\\ steps' = steps + 1
Spec == Init /\\ [][Next]_<<x, steps>>
TypeOK == x \\in {0, 1}
MutualExclusion == TypeOK
Inductive == TypeOK
====`;

test.runIf(hasBrowser)("only proofs about unbounded integers need Z3 and a page that can run it", async () => {
  const said = async (isolated: boolean, text: string | null): Promise<string> => {
    const { page } = await open(await serve(folder, isolated), own);
    await page.selectOption("select", { label: "Peterson" });
    if (text !== null) {
      await page.click(".cm-content");
      await page.keyboard.press("Control+A");
      await page.keyboard.insertText(text);
    }
    await page.click("button.run >> text=prove");
    await page.waitForSelector(".result strong", { timeout: 90_000 });
    return page.innerText(".result strong");
  };
  const proved = "No error in any reachable state (proved without a bound).";
  expect(await said(false, null)).toBe(proved);
  expect(await said(true, withCounter)).toBe(proved);
  expect(await said(false, withCounter)).toContain("but certificate validation did not finish");
});

test.runIf(hasBrowser).each(["check", "explain"])("%s finds a deep error without COOP and COEP", async (command) => {
  const { page, complaints } = await open(await serve(folder, false), own);
  await page.selectOption("select", { label: "Peterson" });
  await page.click(".cm-content");
  await page.keyboard.press("Control+A");
  await page.keyboard.insertText(withCounter.replace("Inductive == TypeOK", "Inductive == steps < 11"));
  await page.click(`button.run >> text=${command}`);
  await page.waitForSelector(".trace-view", { timeout: 90_000 });
  expect(await page.innerText(".trace-view h1")).toBe("Invariant Inductive is violated after 11 steps.");
  expect(complaints).toEqual([]);
});
