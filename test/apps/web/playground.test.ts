// The playground, in Chromium.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { hasBrowser, open } from "./browser.ts";
import { builtPlayground } from "./built-playground.ts";
import { serve } from "./serve.ts";

let folder: string;
beforeAll(async () => {
  if (hasBrowser) folder = await builtPlayground();
});

/** The page may request only its own files. */
const localOnly = { allowed: /^(blob:|data:|http:\/\/127\.0\.0\.1:)/ };

test.runIf(hasBrowser)(
  "errors are underlined, a check shows its trace, and a link restores the workspace",
  async () => {
    const address = await serve(folder, false);
    const { page, complaints } = await open(address, localOnly);
    await page.selectOption("select", { label: "BoundedQueue_Buggy" });
    // extend a module that does not exist, and undo that
    await page.click(".cm-line >> nth=3");
    await page.keyboard.press("End");
    await page.keyboard.type(", Bogs");
    await page.waitForSelector(".cm-lintRange-error", { timeout: 30_000 });
    expect(await page.innerText(".errors")).toContain("Bogs");
    for (let i = 0; i < ", Bogs".length; i++) await page.keyboard.press("Backspace");
    await page.waitForSelector(".cm-lintRange-error", { state: "detached", timeout: 30_000 });

    // check the model, then simulate one step
    await page.click("button.run >> text=check");
    await page.waitForSelector(".trace-view", { timeout: 60_000 });
    expect(await page.innerText(".trace-view h1")).toBe("Invariant WithinCapacity is violated after 4 steps.");
    await page.click("text=Step through");
    await page.waitForSelector(".options li", { timeout: 60_000 });
    await page.click(".options >> text=Put(p1)");
    expect(await page.textContent("[aria-current=step]")).toContain("Put(p1)");

    await page.click("text=Copy link");
    await page.waitForFunction("location.hash.length > 100");
    const linked = await open(page.url(), localOnly);
    expect(await linked.page.innerText(".files")).toContain("BoundedQueue_Buggy.cfg");
    expect([...complaints, ...linked.complaints]).toEqual([]);
  },
);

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
  /** Proves the example Peterson, or `text` in its place. Z3 needs a page that is cross-origin `isolated`. */
  const proveInPage = async (isolated: boolean, text: string | null): Promise<string> => {
    const { page } = await open(await serve(folder, isolated), localOnly);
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
  expect(await proveInPage(false, null)).toBe(proved);
  expect(await proveInPage(true, withCounter)).toBe(proved);
  expect(await proveInPage(false, withCounter)).toContain("but its certificate was not validated");
});

test.runIf(hasBrowser).each(["check", "explain"])("%s finds a deep error without COOP and COEP", async (command) => {
  const { page, complaints } = await open(await serve(folder, false), localOnly);
  await page.selectOption("select", { label: "Peterson" });
  await page.click(".cm-content");
  await page.keyboard.press("Control+A");
  await page.keyboard.insertText(withCounter.replace("Inductive == TypeOK", "Inductive == steps < 11"));
  await page.click(`button.run >> text=${command}`);
  await page.waitForSelector(".trace-view", { timeout: 90_000 });
  expect(await page.innerText(".trace-view h1")).toBe("Invariant Inductive is violated after 11 steps.");
  expect(complaints).toEqual([]);
});

const count = `---- MODULE Count ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Next == n' = (n + 1) % 20
Small == n < 11
====`;

test.runIf(hasBrowser)(
  "a pasted spec names its files, and its result says that the error is beyond the length",
  async () => {
    const { page, complaints } = await open(await serve(folder, false), localOnly);
    const paste = async (tab: number, text: string): Promise<void> => {
      await page.click(`.files [role=tab] >> nth=${tab}`);
      await page.press(".cm-content", "Control+A");
      await page.keyboard.insertText(text);
    };
    await paste(0, count);
    await page.waitForSelector("text=is generated");
    await paste(1, "INIT Init NEXT Next INVARIANT Small");
    expect(await page.locator(".files [role=tab]").allInnerTexts()).toEqual(["Count.tla", "Count.cfg"]);
    await page.fill("[type=number]", "3");
    await page.click("button.run >> text=check");
    expect(await page.innerText(".scope", { timeout: 90_000 })).toContain(
      "The error lies beyond the Length of 3 steps",
    );

    // undo survives the renaming and the change of tabs
    await page.click(".files >> text=Count.tla");
    await page.press(".cm-content", "Control+Z");
    expect(await page.innerText(".files")).toContain("BoundedQueue.cfg");
    expect(await page.innerText(".stale")).toContain("has changed");
    expect(complaints).toEqual([]);
  },
);

test.runIf(hasBrowser)("an example has a description, and a pasted spec gets a configuration", async () => {
  const { page, complaints } = await open(await serve(folder, false), localOnly);
  await page.selectOption("select", { label: "Peterson_Buggy" });
  expect(await page.innerText(".about")).toMatch(/^Peterson's .* MutualExclusion is violated\.$/);
  // the description is one line between the header and the editor
  const [header, about, editor] = await Promise.all(
    [".playground > header", ".about", ".editor-pane"].map((selector) => page.locator(selector).boundingBox()),
  );
  expect(about?.y).toBeCloseTo((header?.y ?? 0) + (header?.height ?? 0), 0);
  expect(editor?.y).toBeCloseTo((about?.y ?? 0) + (about?.height ?? 0), 0);
  expect(about?.height).toBeLessThan(32);

  // paste a spec with an error; the configuration is generated once that is fixed
  await page.press(".cm-content", "Control+A");
  await page.keyboard.insertText(count.replace("VARIABLE n", "CONSTANT Node\nVARIABLE n").replace("+ 1)", "+ one)"));
  expect(await page.innerText(".errors li")).toMatch(/^Count\.tla:6 .*one/);
  await page.click(".errors li button");
  await page.press(".cm-content", "Control+Delete");
  await page.keyboard.insertText("1");
  await page.waitForSelector(".errors li", { state: "detached" });
  await page.click("text=Review its constants and checks");
  expect(await page.locator(".files [role=tab]").allInnerTexts()).toEqual(["Count.tla", "Count.cfg"]);
  expect(await page.innerText(".cm-content")).toMatch(/Node = .*INIT Init.*INVARIANTS\s+Small/s);
  await page.click("button.run >> text=explore");
  expect(await page.innerText(".trace-view h1", { timeout: 90_000 })).toContain("Small is violated after 11 steps");
  expect(await page.evaluate("document.documentElement.scrollHeight - innerHeight")).toBe(0);
  expect(complaints).toEqual([]);
});

test.runIf(hasBrowser)("dropped files replace the example, and a missing module can be added", async () => {
  const { page, complaints } = await open(`${await serve(folder, false)}#truncated`, localOnly);
  expect(await page.innerText(".notice")).toContain("The link is damaged");
  const files = {
    "Count.tla": count,
    "MC.tla": "---- MODULE MC ----\r\nEXTENDS Count, Extra\r\n====",
    "MC.cfg": "INIT Init NEXT Next INVARIANT Small",
  };
  const dataTransfer = await page.evaluateHandle(`Object.entries(${JSON.stringify(files)}).reduce(
    (data, [name, text]) => (data.items.add(new File([text], name)), data), new DataTransfer())`);
  await page.dispatchEvent(".cm-content", "drop", { dataTransfer });
  expect(await page.innerText(".errors li")).toMatch(/^MC\.tla:2 .*Extra/);
  await page.click("button.run >> text=explore");
  expect(await page.innerText(".result pre")).toContain("EXTENDS Count, Extra");
  await page.click("text=New file");
  await page.keyboard.insertText("Extra.tla");
  await page.keyboard.press("Enter");
  expect(await page.locator(".files [role=tab]").allInnerTexts()).toEqual([...Object.keys(files), "Extra.tla"]);
  await page.click("button.run >> text=explore");
  expect(await page.innerText(".trace-view h1", { timeout: 90_000 })).toContain("Small is violated after 11 steps");
  expect(await page.evaluate("document.documentElement.scrollHeight - innerHeight")).toBe(0);

  // arrow keys in the editor do not move through the trace
  await page.press(".cm-content", "ArrowUp");
  expect(await page.innerText("[aria-current] .number")).toBe("12");
  expect(complaints).toEqual([]);
});

/** Has 64 million states, so it is worth compiling, but an error ends the search after some 200,000. */
const dials = `---- MODULE Dials ----
EXTENDS Naturals
VARIABLE dial
Init == dial = [d \\in 1..6 |-> 0]
Next == \\E d \\in 1..6 : dial' = [dial EXCEPT ![d] = (@ + 1) % 20]
Locked == dial[6] < 19
====`;

/** A preamble of the engine's script. It logs each attempt to start the kernel, which fails unless `isAvailable`. */
const watchKernel = (isAvailable: boolean): string => `
WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
  construct(Instance, [code, imports]) {
    if (WebAssembly.Module.exports(code).some(({ name }) => name === "openCircuit")) {
      console.log("kernel");
      if (!${isAvailable}) throw new RangeError("no address space");
    }
    return new Instance(code, imports);
  },
});`;

test.runIf(hasBrowser).each([
  ["compiles on a page with shared memory", true, true],
  ["compiles on a page without shared memory", false, true],
  ["goes on in the interpreter if the kernel cannot start", false, false],
])("a long search %s", async (_, isolated, isAvailable) => {
  const { page, complaints } = await open(await serve(folder, isolated), localOnly);
  const body = watchKernel(isAvailable) + readFileSync(join(folder, "engine.js"), "utf8");
  await page.route("**/engine.js", (route) => route.fulfill({ body }));
  let kernelStarts = 0;
  page.on("console", (message) => {
    if (message.text() === "kernel") kernelStarts++;
  });
  await page.reload();
  await page.press(".cm-content", "Control+A");
  await page.keyboard.insertText(dials);
  await page.waitForSelector("text=is generated");
  await page.click(".files [role=tab] >> nth=1");
  await page.press(".cm-content", "Control+A");
  await page.keyboard.insertText("INIT Init NEXT Next INVARIANT Locked");

  await page.click("button.run >> text=explore");
  expect(await page.innerText(".trace-view h1", { timeout: 90_000 })).toContain("Locked is violated after 19 steps");
  // the first start only tests the platform, and each further one gets a circuit
  if (isAvailable) expect(kernelStarts).toBeGreaterThan(1);
  else expect(kernelStarts).toBe(1);
  expect(complaints).toEqual([]);
});
