// The playground and the trace page in Debian's Firefox. Puppeteer drives it, since Playwright needs a newer one.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Browser, launch, type Page } from "puppeteer-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { toLink } from "../../../src/apps/web/playground/link.ts";
import { installed } from "../../installed.ts";
import { talus } from "../cli/talus.ts";
import { bank, bankWithoutOverdraft, pasteScript } from "./bank.ts";
import { builtPlayground } from "./built-playground.ts";
import { serve } from "./serve.ts";

const program = "/usr/bin/firefox-esr";
const hasFirefox = installed(
  existsSync(program) || process.env.CI !== undefined,
  "Firefox (Debian: apt-get install firefox-esr)",
);

/** Firefox resolves no host name, so only the test's own server on 127.0.0.1 is in reach. */
const offline = {
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.proxy.type": 0,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
};

/** Expects something of the text of all matching elements, sooner or later. */
const text = (page: Page, selector: string) =>
  expect.poll(
    () =>
      page.evaluate(
        `[...document.querySelectorAll(${JSON.stringify(selector)})].map((one) => one.innerText).join("|")`,
      ),
    { timeout: 120_000 },
  );

const press = (page: Page, label: string): Promise<void> =>
  page.locator(`::-p-xpath(//button[not(@disabled)][normalize-space()="${label}" or .//strong="${label}"])`).click();

async function withControl(page: Page, key: "a" | "z"): Promise<void> {
  await page.bringToFront();
  await page.focus(".cm-content");
  await page.keyboard.down("Control");
  await page.keyboard.press(key);
  await page.keyboard.up("Control");
}

async function paste(page: Page, spec: string): Promise<void> {
  await withControl(page, "a");
  await page.evaluate(pasteScript(spec));
}

describe.runIf(hasFirefox)("in Firefox", () => {
  let browser: Browser;
  beforeAll(async () => {
    const defaultViewport = { width: 1280, height: 800 };
    const options = { executablePath: program, extraPrefsFirefox: offline, defaultViewport, timeout: 120_000 };
    browser = await launch({ browser: "firefox", ...options });
  });
  afterAll(() => browser.close());

  async function open(address: string): Promise<Page> {
    const page = await browser.newPage();
    onTestFinished(() => (page.isClosed() ? undefined : page.close()));
    page.setDefaultTimeout(120_000);
    const errors: unknown[] = [];
    page.on("pageerror", (error) => void errors.push(error));
    await page.goto(address);
    expect(errors).toEqual([]);
    await page.waitForSelector("h1");
    return page;
  }

  test("edits survive a reload, a link, the history and a closed tab", async () => {
    const address = await serve(await builtPlayground(), false);
    const page = await open(address);
    await paste(page, `${bank}\nmine`);
    await page.reload();
    await text(page, ".cm-content").toContain("mine");
    const link = await toLink({ files: { "Bank.tla": `${bank}\nlinked` }, spec: "Bank.tla", config: "" });
    await page.evaluate(`location.hash = "${link}"`);
    await text(page, ".cm-content").toContain("linked");
    await page.evaluate("history.back()");
    await text(page, ".cm-content").toContain("mine");
    await page.close();
    await text(await open(address), ".cm-content").toContain("mine");
  });

  test("the configuration follows the spec", async () => {
    const page = await open(await serve(await builtPlayground(), true));
    await paste(page, bankWithoutOverdraft);
    await text(page, ".about").toContain("Bank.cfg is generated");
    await withControl(page, "z");
    await text(page, ".about").toContain("Expected result");
    await paste(page, bankWithoutOverdraft);
    await press(page, "explore");
    await text(page, ".result .holds").toContain("No error in any reachable state");
    await paste(page, bank);
    await press(page, "check");
    await text(page, ".trace-view h1").toBe("Invariant NoOverdraft is violated after 4 steps.");
  });

  test("a run can be stopped, and Z3 runs", async () => {
    const page = await open(await serve(await builtPlayground(), true));
    await page.select("[aria-label=Example]", "Counter_Unbounded");
    await press(page, "explore");
    await text(page, ".progress").toContain("distinct states");
    await press(page, "Stop");
    await text(page, ".result strong").toMatch(/^Stopped\b/);
    await press(page, "prove");
    await text(page, ".result .holds").toContain("proved without a bound");
  });

  test("a trace page from a file marks a violation, and stops an expression", async () => {
    const command = "explore Bank.tla --inv NoOverdraft --html --workers 1".split(" ");
    const { directory } = await talus.run(command, { "Bank.tla": bank });
    const page = await open(pathToFileURL(join(directory, "Bank_Trace1.html")).href);
    await page.type(".expressions input", "\\A a, b \\in 1..100000 : a + b > 0\n");
    await press(page, "What if");
    for (const [i, action] of ["Refund", "Pay", "Pay"].entries()) {
      await press(page, action);
      await text(page, "h1").toBe(`Modified trace: ${4 + i} steps.`);
    }
    await text(page, ".violations").toBe("Invariant NoOverdraft is violated in state 7.");
    await page.click(".evaluating button");
    await text(page, ".watches").toContain("Stopped.");
  });
});
