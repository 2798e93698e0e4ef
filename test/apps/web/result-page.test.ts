// The page that `--html` writes for every answer, in Chromium.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { module, talus } from "../cli/talus.ts";
import { hasBrowser, open } from "./browser.ts";

const files = {
  "Latch.tla": module(
    "Latch",
    "CONSTANTS Label, Nil",
    "VARIABLES armed, fired",
    "Init == armed = FALSE /\\ fired = FALSE",
    "Next == (armed' = TRUE /\\ UNCHANGED fired) \\/ (armed /\\ fired' = TRUE /\\ UNCHANGED armed)",
    "Safe == fired => armed",
    "Quiet == ~fired",
  ),
  "Latch.cfg": 'CONSTANTS Label = "old" Nil = Nil INIT Init NEXT Next INVARIANT Safe',
};

async function resultOf(line: string, width = 1366) {
  const { directory } = await talus.run([...line.split(" "), "--html"], files);
  return open(pathToFileURL(join(directory, "Latch_Result.html")).href, { width });
}

test.runIf(hasBrowser)("a proof has its constants, its spec and its inductive invariant, also on a phone", async () => {
  const { page, complaints } = await resultOf('prove Latch.tla --const Label="<b>new</b>"', 390);
  expect(await page.locator(".constants li").allInnerTexts()).toEqual(
    expect.arrayContaining(['Label = "<b>new</b>"', "model values: Nil"]),
  );
  await page.getByLabel("Invariant of Safe").click();
  expect(await page.innerText(".invariant")).toContain("InductiveInvariant ==");
  expect(await page.innerText(".code .marked")).toBe("Safe == fired => armed");
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  expect(complaints).toEqual([]);
});

test.runIf(hasBrowser)("a violated check opens its trace", async () => {
  const { page, complaints } = await resultOf("explore Latch.tla --inv Safe,Quiet --workers 1");
  expect(await page.locator(".checks code").allInnerTexts()).toEqual(["Quiet", "Safe", "deadlock freedom"]);
  await page.getByLabel("Trace of Quiet").click();
  expect(await page.locator(".steps li").count()).toBe(3);
  await page.click("text=Back to the checks");
  await page.getByLabel("Definition of Safe").click();
  expect(await page.innerText(".chosen")).toContain("not checked");
  expect(complaints).toEqual([]);
});

test.each([
  ["explore Latch.tla --workers 1 --html --out .", ["Latch_Result.html"]],
  ["explore Latch.tla --workers 1 --out .", []],
  ["induct Latch.tla --inv Safe --html", ["Latch_Induction.html", "Latch_Result.html"]],
  ["explore Latch.tla --inv Missing --html", []],
])("talus %s writes %j", async (line, pages) => {
  const { directory } = await talus.run(line.split(" "), files);
  expect(readdirSync(directory).filter((name) => name.endsWith(".html"))).toEqual(pages);
});

test.runIf(hasBrowser)("a check that holds only up to a depth is not green", async () => {
  const { page } = await resultOf("explore Latch.tla --depth 1 --workers 1");
  const colorOf = (selector: string) => page.evaluate(`getComputedStyle(document.querySelector("${selector}")).color`);
  expect(await page.innerText(".checks tr")).toContain("holds up to 1 step");
  expect(await colorOf(".checks tr")).toBe(await colorOf(".checks"));
});
