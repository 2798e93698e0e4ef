// The extension in a real VS Code.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { isInstalled, showInEditor, type Shown } from "./code-server.ts";
import { installed } from "../installed.ts";

const lock = `---- MODULE Lock ----
CONSTANT Clients
VARIABLE owner

Init == owner = {}

Acquire(c) ==
  /\\ c \\notin owner
  /\\ owner' = owner \\union {c}

Next == \\E c \\in Clients : Acquire(c)

Mutex == \\A a, b \\in owner : a = b
====
`;
const files = {
  "Lock.tla": lock,
  "Lock.cfg": 'CONSTANT Clients = {"ann", "bob"}\nINIT Init\nNEXT Next\nINVARIANT Mutex\n',
  // no engine finishes this one quickly
  "Slow.tla": `---- MODULE Slow ----
EXTENDS Integers
VARIABLES a, b, c
Init == a = 0 /\\ b = 1 /\\ c = 2
Next ==
  \\/ a' = (a * 7 + b) % 1009 /\\ b' = (b + c) % 997 /\\ UNCHANGED c
  \\/ c' = (c * a + 1) % 991 /\\ UNCHANGED <<a, b>>
Never == a * b * c # 1000003
====
`,
  "Slow.cfg": "INIT Init\nNEXT Next\nINVARIANT Never\n",
  "setup.cfg": "[section]\nname = value\n",
};

/** Returns the verdicts that the extension shows at the ends of lines. */
const verdicts = (page: Page): Promise<readonly string[]> =>
  page.evaluate(
    `[...document.querySelectorAll(".view-line span")]
      .map((part) => getComputedStyle(part, "::after").content)
      .filter((text) => text.startsWith('"'))`,
  );

const hasEditor = installed(isInstalled, "Chromium, and code-server on PATH (conda-forge: code-server)");

describe.runIf(hasEditor)("VS Code with the extension", () => {
  let shown: Shown;
  beforeAll(async () => {
    shown = await showInEditor(files, "Lock.tla");
    await shown.page.locator(".codelens-decoration").waitFor({ timeout: 200_000 });
  }, 300_000);
  afterAll(() => shown?.end());

  test("underlines an error until it is fixed", async () => {
    const { page } = shown;
    await page.locator(".view-line", { hasText: "Init ==" }).click();
    await page.keyboard.press("End");
    await page.keyboard.type(" \\union nobody");
    await page.locator(".squiggly-error").waitFor();
    for (const _ of " \\union nobody") await page.keyboard.press("Backspace");
    await expect.poll(() => page.locator(".squiggly-error").count()).toBe(0);
  });

  test("checks an invariant, and shows the counterexample as an interactive page with links to the source", async () => {
    const { page } = shown;
    await page.locator(".codelens-decoration a", { hasText: "check" }).click();
    const panel = page.frameLocator("iframe.webview").frameLocator("#active-frame");
    await panel.getByText("Invariant Mutex is violated after 2 steps.").waitFor();
    await expect.poll(() => verdicts(page)).toEqual(['"✗ violated after 2 steps"']);
    await panel.getByPlaceholder("an expression").fill("<<Clients, 7>>");
    await panel.getByRole("button", { name: "Evaluate" }).click();
    await panel.getByText('<<{"ann", "bob"}, 7>>').first().waitFor();
    await panel.getByRole("button", { name: "Lock.tla:13" }).click();
    await expect.poll(() => page.locator("#status\\.editor\\.selection").innerText()).toContain("Ln 13,");
  });

  test("ends a run whose notification is cancelled", async () => {
    const { page } = shown;
    await page.locator(".explorer-folders-view").getByText("Slow.tla").dblclick();
    await page.locator(".tab.active", { hasText: "Slow.tla" }).waitFor();
    await page.locator(".codelens-decoration a", { hasText: "check" }).click();
    await page.locator(".notification-toast").getByText("Cancel").click();
    // the explicit search may have covered the bound before the click
    const ended = expect.stringMatching(/Unknown: interrupted\.|holds up to \d+ steps/);
    await expect.poll(() => verdicts(page), { timeout: 30_000 }).toEqual([ended]);
  });

  test("recognizes a TLC configuration, and leaves other .cfg files alone", async () => {
    const { page } = shown;
    const open = (file: string): Promise<void> => page.locator(".explorer-folders-view").getByText(file).dblclick();
    const language = (): Promise<string> => page.locator("#status\\.editor\\.mode").innerText();
    await open("setup.cfg");
    await expect.poll(language).toBe("Properties");
    await open("Lock.cfg");
    await expect.poll(language).toBe("TLA+ configuration");
    await open("setup.cfg");
    await expect.poll(language).toBe("Properties");
  });
});
