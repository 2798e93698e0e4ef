// The playground keeps the user's work, is never green by mistake, and can be stopped, in Chromium.
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { toLink } from "../../../src/apps/web/playground/link.ts";
import { bank, bankWithoutOverdraft, pasteScript } from "./bank.ts";
import { hasBrowser, type OpenOptions, open } from "./browser.ts";
import { builtPlayground } from "./built-playground.ts";
import { serve } from "./serve.ts";

const violation = "Invariant NoOverdraft is violated after 4 steps.";

/** Opens the playground until the test ends. */
async function playground(options: OpenOptions & { isolated?: boolean } = {}) {
  const address = await serve(await builtPlayground(), options.isolated ?? false);
  const { page, complaints } = await open(address, { allowed: /^(blob:|data:|http:\/\/127\.0\.0\.1:)/, ...options });
  page.setDefaultTimeout(120_000);
  onTestFinished(() => page.context().close());
  return { page, complaints, address };
}

async function paste(page: Page, text: string): Promise<void> {
  await page.press(".cm-content", "Control+a");
  await page.evaluate(pasteScript(text));
}

const editor = (page: Page) => expect.poll(() => page.innerText(".cm-content"));
const showFile = (page: Page, name: string): Promise<void> => page.click(`.files [role=tab]:text-is("${name}")`);
const press = (page: Page, button: string): Promise<void> => page.click(`button:text-is("${button}")`);
const choose = (page: Page, label: string) => page.selectOption("[aria-label=Example]", { label });

/** Runs a command, and returns the headline of its result. */
async function run(page: Page, command: string): Promise<string> {
  await press(page, command);
  return page.innerText(".trace-view h1, .result strong");
}

describe.runIf(hasBrowser)("the playground", () => {
  test("edits survive a reload, the history, links, examples, a second tab and a closed one", async () => {
    const { page, address, complaints } = await playground();
    await paste(page, `${bank}\nfirst`);
    await page.reload();
    await editor(page).toContain("first");
    await page.goto("about:blank");
    // Not by a script: its document could be gone before the script has answered.
    await page.goBack({ waitUntil: "commit" });
    await editor(page).toContain("first");

    const link = await toLink({ files: { "Bank.tla": `${bank}\nlinked` }, spec: "Bank.tla", config: "" });
    await page.evaluate(`location.hash = "${link}"`);
    await editor(page).toContain("linked");
    await page.evaluate("history.back()");
    await editor(page).toContain("first");
    await page.evaluate("history.forward()");
    await editor(page).toContain("linked");
    await paste(page, `${bank}\nsecond`);
    await page.reload();
    await editor(page).toContain("second");
    await choose(page, "Peterson");
    await press(page, "Back to your files");
    await editor(page).toContain("second");

    const other = await open(address, { beside: page });
    await editor(other.page).toContain("second");
    await paste(other.page, `${bank}\nthird`);
    await other.page.close();
    await page.reload();
    await editor(page).toContain("second");
    await press(page, "Recent");
    await expect.poll(() => page.locator("#recent li").count()).toBe(2);
    await page.click("#recent .place >> nth=0");
    await editor(page).toContain("third");
    expect(complaints).toEqual([]);
  });

  test("the configuration follows the spec until it is edited, and Undo restores it", async () => {
    const { page, complaints } = await playground();
    await choose(page, "BoundedQueue_Buggy");
    const description = await page.innerText(".about");
    await paste(page, bank);
    await page.waitForSelector("text=Bank.cfg is generated");
    await page.press(".cm-content", "Control+z");
    await expect.poll(() => page.innerText(".about")).toBe(description);

    await paste(page, bankWithoutOverdraft.replaceAll("----", "---"));
    await page.waitForSelector(".errors >> text=four dashes");
    await paste(page, bankWithoutOverdraft);
    expect(await run(page, "explore")).toContain("No error in any reachable state");
    expect(await page.innerText(".scope")).toBe(
      "Result of explore of Bank.tla with Bank.cfg. Checks: Total, deadlock freedom.",
    );
    expect(await page.locator(".result .holds").count()).toBe(1);
    await paste(page, bank);
    await page.waitForSelector(".stale");
    expect(await page.locator(".result .holds").count()).toBe(0);
    expect(await run(page, "check")).toBe(violation);

    await showFile(page, "Bank.cfg");
    await paste(page, "INIT Init NEXT Next");
    expect(await run(page, "explore")).toBe("No invariant or property was checked.");
    expect(await page.locator(".result .holds").count()).toBe(0);
    await press(page, "Generate config");
    await editor(page).toContain("NoOverdraft");
    await page.press(".cm-content", "Control+z");
    await editor(page).toBe("INIT Init NEXT Next");
    expect(complaints).toEqual([]);
  });

  test("an opened file gets a configuration, and replaces edits only after a question", async () => {
    const { page } = await playground();
    const file = { name: "Bank.tla", mimeType: "text/plain", buffer: Buffer.from(bank) };
    await page.setInputFiles("[type=file]", file);
    await editor(page).toContain("MODULE Bank");
    expect(await run(page, "explore")).toBe(violation);
    await paste(page, `${bank}\nmine`);
    for (const answer of ["dismiss", "accept"] as const) {
      await editor(page).toContain("mine");
      const [question] = await Promise.all([
        page.waitForEvent("dialog").then((dialog) => dialog[answer]().then(() => dialog.message())),
        page.setInputFiles("[type=file]", file),
      ]);
      expect(question).toBe("Replace your Bank.tla with the opened text?");
    }
    await editor(page).not.toContain("mine");
    await page.press(".cm-content", "Control+z");
    await editor(page).toContain("mine");
  });

  test("the link of a spec with an error gets its configuration after the repair", async () => {
    const { page } = await playground();
    await paste(page, bank.replace("Total ==", "Total ="));
    await page.waitForSelector(".errors li");
    await press(page, "Copy link");
    await page.waitForURL(/#./);
    const linked = await open(page.url());
    onTestFinished(() => linked.page.context().close());
    await paste(linked.page, bank);
    expect(await run(linked.page, "explore")).toBe(violation);
  });

  test("without storage the page says so, and asks before it is left", async () => {
    const forbid = `for (const name of ["localStorage", "sessionStorage"])
      Object.defineProperty(window, name, { get() { throw new DOMException("denied", "SecurityError"); } })`;
    const { page } = await playground({ prepare: (one) => one.addInitScript(forbid) });
    expect(await page.innerText("[role=alert]")).toContain("allows no storage");
    await page.click(".cm-content");
    await paste(page, bank);
    // Leaves by a navigation: Chromium may crash if a context is closed just after a page has refused to close.
    const [question] = await Promise.all([
      page.waitForEvent("dialog").then((dialog) => dialog.accept().then(() => dialog.type())),
      page.goto("about:blank"),
    ]);
    expect(question).toBe("beforeunload");
  });

  test("a violation beyond the length is shown, and another length or a repair outdates it", async () => {
    const { page } = await playground();
    await choose(page, "BoundedQueue_Buggy");
    await page.fill("[type=number]", "2");
    expect(await run(page, "check")).toBe("Invariant WithinCapacity is violated after 4 steps.");
    expect(await page.innerText(".scope")).toContain("beyond the Length of 2 steps");
    await page.fill("[type=number]", "3");
    await page.waitForSelector(".stale");
    expect(await page.innerText(".about")).toContain("Expected result");
    await page.press(".cm-content", "Enter");
    await expect.poll(() => page.innerText(".about")).not.toContain("Expected result");
  });

  test("a run shows its progress and a missing Z3, and says what it covered when it is stopped", async () => {
    const { page } = await playground();
    await choose(page, "Counter_Unbounded");
    await press(page, "check");
    expect(await page.innerText(".run-note")).toContain("Z3 cannot run");
    await choose(page, "Counter_Unbounded"); // ends the run
    await press(page, "explore");
    await page.waitForSelector(".progress >> text=/step \\d+.* distinct states/");
    await page.dblclick('button:text-is("Stop")');
    // on a busy machine, the search may be cut off before it has answered
    expect(await page.innerText("output.result:has(strong)")).toMatch(/^Stopped\b.*(up to|had reached step) \d/s);
    expect(await page.locator(".trace-view").count()).toBe(0);
  });

  test("failed downloads are reported, and tried again", async () => {
    const blocked = new Set(["examples.json", "engine.js", "z3-built.wasm"]);
    let status: Promise<string> | undefined;
    const prepare = async (page: Page): Promise<void> => {
      await page
        .context()
        .route(/\.(json|js|wasm)$/, (route) =>
          blocked.has(route.request().url().split("/").at(-1) ?? "")
            ? route.fulfill({ status: 503 })
            : route.continue(),
        );
      status = page.innerText("text=Trying again").finally(() => blocked.delete("examples.json"));
    };
    const { page } = await playground({ isolated: true, prepare });
    expect(await status).toBe("Cannot download examples.json (HTTP status 503). Trying again…");
    expect(await page.innerText("[role=alert]")).toContain("Cannot download engine.js");
    await choose(page, "Counter_Unbounded");
    expect(await run(page, "prove")).toBe("Cannot download engine.js (HTTP status 503).");
    await page.route("**/engine.js", (route) => route.fulfill({ contentType: "text/html", body: "<p>Sign in" }), {
      times: 1,
    });
    blocked.delete("engine.js");
    await page.waitForSelector("[role=alert]", { state: "detached" });
    await press(page, "prove");
    await page.waitForSelector(".run-note >> text=Z3 could not be downloaded");
    await choose(page, "Counter_Unbounded");
    blocked.clear();
    expect(await run(page, "prove")).toContain("proved without a bound");
  });

  test("stepping marks a violation, replaces a step only once, and goes on beside a slow expression", async () => {
    const { page, complaints } = await playground();
    await choose(page, "BoundedQueue_Buggy");
    await press(page, "Step through");
    await page.fill(".expressions input", "\\A a \\in 1..100000 : \\A b \\in 1..100000 : a + b > 0");
    await page.keyboard.press("Enter");
    await page.click(".options >> text=Put(p1)");
    await page.click(".evaluating button");
    expect(await page.innerText(".watches")).toContain("Stopped.");
    await page.selectOption("[aria-label='Branching point']", "instead");
    for (const producer of ["p2", "p1", "p2", "p1"]) await page.click(`.options >> text=Put(${producer})`);
    expect(await page.innerText(".violations")).toBe("Invariant WithinCapacity is violated in state 5.");
    expect(await page.locator(".steps li:has(.violated) .number").allInnerTexts()).toEqual(["5"]);
    expect([await page.locator(".evaluating").count(), complaints]).toEqual([0, []]);
  });

  test("slow successors can be stopped", async () => {
    const { page } = await playground();
    await paste(page, bank.replace("Pay == ", "Pay == (\\A a, b \\in 1..100000 : a + b > left - 9) /\\ "));
    await press(page, "Step through");
    await page.click(".computing button");
    expect(await page.innerText(".what-if")).toMatch(/Stopped\.\s*Try again/);
  });

  test("a run that does not listen is cut off", async () => {
    const { page } = await playground();
    await paste(page, bank.replace("Total == ", "Total == \\A a, b \\in 1..100000 : a + b > left - 9 /\\ "));
    await showFile(page, "Bank.cfg");
    await paste(page, "INIT Init NEXT Next INVARIANT Total");
    await press(page, "explore");
    await press(page, "Stop");
    expect(await page.innerText(".result strong")).toMatch(/^Stopped\b/);
    await paste(page, "INIT Init NEXT Next INVARIANT NoOverdraft");
    expect(await run(page, "explore")).toBe(violation);
  });

  test("beside the editor, no word of a value is broken, and the legend is whole", async () => {
    const { page } = await playground();
    await paste(
      page,
      `---- MODULE Wide ----
EXTENDS Naturals
VARIABLES phase, role
Init == phase = [p \\in 1..5 |-> "uninitialized"] /\\ role = [p \\in 1..5 |-> "coordinator"]
Start(p) == phase' = [phase EXCEPT ![p] = "running"] /\\ role' = role
Next == \\E p \\in 1..5 : Start(p)
Safe == phase[1] # "running"
====`,
    );
    await run(page, "explore");
    const lineCounts = `[...document.querySelectorAll(".state td:not(.changed) .value")].map((one) => one.getClientRects().length)`;
    expect(await page.evaluate(lineCounts)).toEqual(Array(9).fill(1));
    await choose(page, "ClusterMembership_Buggy");
    await run(page, "explore");
    expect(await page.innerText(".steps .caption")).toContain("only enables");
    expect(
      await page.evaluate(`((one) => one.scrollWidth - one.clientWidth)(document.querySelector(".steps .caption"))`),
    ).toBe(0);
  });

  test("on a dark phone, the page fits and selected text is readable", async () => {
    const { page } = await playground({ width: 390, dark: true });
    await page.press(".cm-content", "Control+a");
    await page.waitForSelector(".cm-selectionBackground");
    // the brightest channel of the selection, painted over the page
    const brightness = await page.evaluate(`{
      const canvas = new OffscreenCanvas(1, 1).getContext("2d");
      for (const selector of ["body", ".cm-selectionBackground"]) {
        canvas.fillStyle = getComputedStyle(document.querySelector(selector)).backgroundColor;
        canvas.fillRect(0, 0, 1, 1);
      }
      Math.max(...canvas.getImageData(0, 0, 1, 1).data.slice(0, 3));
    }`);
    expect(brightness).toBeLessThan(110);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  });
});
